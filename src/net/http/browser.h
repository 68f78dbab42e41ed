// SPDX-License-Identifier: Apache-2.0
// What a browser adds to a request: cookies, the page that made it, its own name. Loop thread.
#ifndef WF_HTTP_BROWSER_H
#define WF_HTTP_BROWSER_H

#include "base/buf.h"
#include "net/http/exchange.h"

const char *wf_browser_scheme(const struct wf_exchange *ex); // "http://" or "https://"

// Removes "__Host-" and "Secure" from a Set-Cookie value. Not all browsers accept them from
// http://localhost. wf_browser_cookie() finds such a cookie by its full name.
void wf_browser_relax_cookie(char *cookie);

// Finds a cookie's value, in whichever cookie header it is. Empty if there is none. Valid while the
// exchange is.
struct wf_bytes wf_browser_cookie(const struct wf_exchange *ex, const char *name);

enum wf_browser_origin {
    WF_ORIGIN_UNKNOWN, // a program, or an address that a person has opened
    WF_ORIGIN_OWN,     // a page of this host and port
    WF_ORIGIN_FOREIGN, // any other page
};
enum wf_browser_origin wf_browser_origin(const struct wf_exchange *ex);

// Checks a request whose credential a browser would send by itself. Another site's page may only
// link here. With strict, whatever is no GET must also show that it comes from an own page. Returns
// PERMISSION_DENIED with the reason CROSS_SITE.
int wf_browser_check(const struct wf_exchange *ex, bool strict, struct wf_err *err);

// Names the browser by its user-agent header, which may be NULL: "Firefox on Linux". The words are
// ours, never the header's. Pure.
enum { WF_BROWSER_NAME_SIZE = 40 };
const char *wf_browser_name(const char *agent, char out[WF_BROWSER_NAME_SIZE]);

// True if the text is a path on this host, with or without a query, to which a browser may be sent.
// Pure.
bool wf_browser_own_path(const char *path);

#endif
