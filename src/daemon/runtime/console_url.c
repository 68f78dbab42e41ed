// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/console_url.h"

#include <glib.h>

#include "cluster/port/address.h"

char *wf_console_url(const struct wf_config *c)
{
    const struct wf_settings *s = wf_settings_now();
    if (s->proxy_url)
        return g_strdup(s->proxy_url);
    if (s->public_name)
        return wf_public_console_origin(s, c->listen);
    return s->http_listen ? g_strconcat("http://", s->http_listen, NULL)
                          : g_strconcat("https://", c->advertise, NULL);
}
