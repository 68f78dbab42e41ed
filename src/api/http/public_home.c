// SPDX-License-Identifier: Apache-2.0
#include "api/http/public_home.h"

#include <glib.h>

#include "api/core/context.h"
#include "api/http/site.h"
#include "api/http/standalone.h"
#include "cluster/port/address.h"
#include "html/site/edition.h"
#include "html/standalone/frame.h"

static bool has_public_name(const struct wf_settings *s, const struct wf_request *r)
{
    return r->ex && wf_authority_is(wf_exchange_authority(r->ex), s->public_name);
}

// This is no redirect, because a firewall may hide the console's port and the browser would hang.
void wf_on_console_elsewhere(void *api, struct wf_request *r, const char *const *parts)
{
    const struct wf_settings *s = wf_settings_now();
    (void)parts;
    if (!has_public_name(s, r)) {
        wf_request_reply_text(r, 404, "no such page\n");
        return;
    }
    const char *query = wf_exchange_query(r->ex);
    g_autofree char *origin =
        s->proxy_url ? g_strdup(s->proxy_url)
                     : wf_public_console_origin(s, ((struct wf_api *)api)->o.advertise);
    g_autofree char *escaped = g_uri_escape_string(query, "&=%", false);
    g_autofree char *url =
        g_strconcat(origin, wf_request_route(r)->path, *query ? "?" : "", escaped, NULL);
    g_autofree char *text =
        g_strdup_printf("The console is at %s. To serve it at this address too, an admin turns on "
                        "the setting public.console.",
                        origin);
    struct wf_buf *out = &((struct wf_api *)api)->scratch;
    wf_buf_reset(out);
    wf_standalone_message(out, "Watchfire", text, url, "Open the console");
    wf_standalone_reply(api, r, 200, "no-referrer");
}

void wf_on_public_home(void *api, struct wf_request *r, const char *const *parts)
{
    const struct wf_settings *s = wf_settings_now();
    if (!has_public_name(s, r)) {
        wf_on_site_file(api, r, parts);
    } else if (wf_stand_serves(((struct wf_api *)api)->o.stand, s->public_name)) {
        if (wf_public_has_console(s)) // a browser with a session gets the console at this path
            wf_request_set_header(r, "vary", "cookie");
        wf_on_site_file(api, r, parts);
    } else {
        wf_on_console_elsewhere(api, r, parts);
    }
}
