// SPDX-License-Identifier: Apache-2.0
// Checks Host and Origin at the plain HTTP listener. No certificate ties that listener to a name, so
// without the check any website could reach it by DNS rebinding. Front thread.
#ifndef WF_DAEMON_THREADS_PLAIN_HTTP_H
#define WF_DAEMON_THREADS_PLAIN_HTTP_H

#include "net/http/exchange.h"
#include "html/site/edition.h"

#define WF_STATUS_PREVIEW_HOST "status.localhost"

enum wf_plain_target {
    WF_PLAIN_REFUSED, // the request has been answered
    WF_PLAIN_CONSOLE,
    WF_PLAIN_STATUS_PAGE,
};

// proxy_url is http.proxy_url, or NULL.
enum wf_plain_target wf_plain_http_admit(struct wf_exchange *ex, const char *proxy_url,
                                         struct wf_stand *site);

#endif
