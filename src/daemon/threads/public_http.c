// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/public_http.h"

#include <string.h>

#include "api/core/authorize.h"
#include "api/http/pages.h"
#include "base/limits/api.h"
#include "net/http/browser.h"
#include "cluster/port/address.h"
#include "html/site/edition.h"

bool wf_public_http_init(struct wf_public_http *p, struct wf_api *api, uv_loop_t *loop,
                         struct wf_metrics *metrics)
{
    p->routes = p->alerts = wf_api_public(api, wf_requests_new(loop, metrics));
    p->console = wf_api_public(api, wf_requests_new(loop, metrics));
    p->alerts.on = p->console.on = WF_ON_PUBLIC | WF_ON_CONSOLE;
    if (p->console.requests)
        wf_requests_set_secondary(p->console.requests);
    return p->routes.requests && p->console.requests;
}

void wf_public_http_set_limits(struct wf_public_http *p, unsigned connections, unsigned per_address)
{
    p->console_connections.max = connections / 3; // many addresses together get half as much again
    p->console_per_address = MAX((per_address ? per_address : WF_CONNECTIONS_PER_ADDRESS) / 2, 1);
}

static void begin_console(struct wf_public_http *p, struct wf_exchange *ex)
{
    static const char full[] = "too many console connections, from your address or in total\n";
    if (!wf_exchange_admit_secondary(ex, &p->console_connections, p->console_per_address))
        wf_exchange_reply(ex, 429, "text/plain; charset=utf-8", full, sizeof full - 1, NULL, 0);
    else if (!wf_rpc_server_begin_in(p->rpc, p->console.requests, ex))
        wf_routes_begin(&p->console, ex);
}

// A status page that shares the console's hostname keeps all its paths, except "/" for a browser
// with a session.
static bool wants_dashboard(const struct wf_exchange *ex)
{
    return strcmp(wf_exchange_path(ex), "/") == 0 &&
           wf_browser_cookie(ex, WF_SESSION_COOKIE).len > 0;
}

void wf_public_http_begin(struct wf_public_http *p, struct wf_exchange *ex)
{
    const struct wf_settings *s = wf_settings_now();
    const char *host = wf_exchange_authority(ex);
    bool console = wf_public_has_console(s), site = console && wf_stand_serves(p->stand, host);
    if (!console || (site && !wf_authority_is(host, s->public_name))) {
        wf_routes_begin(&p->routes, ex);
        return;
    }
    const struct wf_http_route *row = wf_routes_find(&p->routes, ex);
    if (row && (row->on & WF_ON_PUBLIC))
        wf_routes_begin(&p->alerts, ex);
    else if (row && (row->on & WF_ON_SITE) && site && !wants_dashboard(ex))
        wf_routes_begin(&p->routes, ex);
    else
        begin_console(p, ex);
}

void wf_public_http_free(struct wf_public_http *p)
{
    wf_requests_free(p->routes.requests);
    wf_requests_free(p->console.requests);
}
