// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/console_url.h"

#include <glib.h>
#include <string.h>

char *wf_console_url(const struct wf_config *c)
{
    if (c->http.proxy_url)
        return g_strdup(c->http.proxy_url);
    if (c->public && c->public->name)
        return g_strconcat("https://", c->public->name, strrchr(c->listen, ':'), NULL);
    return c->http.listen ? g_strconcat("http://", c->http.listen, NULL)
                          : g_strconcat("https://", c->advertise, NULL);
}
