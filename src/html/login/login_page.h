// SPDX-License-Identifier: Apache-2.0
// The page /login: plain HTML without scripts, with one blue button for the best way in that this
// browser has. Pure, any thread.
#ifndef WF_INTAKE_LOGIN_PAGE_H
#define WF_INTAKE_LOGIN_PAGE_H

#include "base/buf.h"
#include "html/standalone/server_links.h"
#include "watchfire/v1/session.pb-c.h"

// Why the browser has no session.
enum wf_login_cause {
    WF_LOGIN_NO_CAUSE,
    WF_LOGIN_LOGGED_OUT,
    WF_LOGIN_EXPIRED,
    WF_LOGIN_REVOKED,
    WF_LOGIN_ENDED,        // how is no longer known
    WF_LOGIN_UNKNOWN_HERE, // this server does not know the session, but another server may
    WF_LOGIN_ELSEWHERE,    // the session is provisional, on the first of `servers`
};

// What is not there is NULL. People are given by their display names.
struct wf_login_view {
    const char *next;        // a path that wf_browser_own_path() accepts
    const char *notice;      // what went wrong
    const char *link;        // whom the link of this page logs in; then no other way is shown
    const char *session;     // whom the browser is logged in as
    const char *certificate; // whose certificate it has shown
    const char *emailed;     // the address for which the browser has just requested a link
    const Wf__Oidc *oidc;
    struct wf_server_links servers; // where the browser's link or session works
    bool servers_open_link;         // they are for a link, and not for a session
    bool
        servers_may_be_down; // they are all other members, of which this server reaches no majority
    enum wf_login_cause cause;
    bool no_quorum;
    bool closed;                 // no new login works until the quorum is back
    bool provisional;            // a login here opens a provisional session
    bool session_is_provisional; // the browser's
    bool email;                  // login links can be emailed
    bool token_tried;            // the token's form stays open
};

void wf_login_page(struct wf_buf *out, const struct wf_login_view *v);

#endif
