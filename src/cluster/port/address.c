// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/address.h"

#include <glib.h>
#include <string.h>

#define HTTPS "https://"

bool wf_authority_is(const char *authority, const char *host)
{
    size_t n = host ? strlen(host) : 0;
    return host && g_ascii_strncasecmp(authority, host, n) == 0 &&
           (authority[n] == '\0' || authority[n] == ':');
}

bool wf_public_has_console(const struct wf_settings *s)
{
    return s->public_name && s->public_listen && g_strcmp0(s->public_console, "on") == 0;
}

// Returns ":PORT", or "" for the default port.
static const char *port_of(const char *address)
{
    const char *port = strrchr(address, ':');
    return port && !strchr(port, ']') && strcmp(port, ":443") != 0 ? port : "";
}

// A load balancer may map the port, so the public URL knows best. ACME needs port 443.
static const char *public_port(const struct wf_settings *s)
{
    const char *url = s->public_url && g_str_has_prefix(s->public_url, HTTPS)
                          ? s->public_url + strlen(HTTPS)
                          : "";
    if (wf_authority_is(url, s->public_name) && !strchr(url, '/'))
        return port_of(url);
    return s->acme_directory ? "" : port_of(s->public_listen);
}

char *wf_public_console_origin(const struct wf_settings *s, const char *api_address)
{
    return g_strconcat(HTTPS, s->public_name,
                       wf_public_has_console(s) ? public_port(s) : port_of(api_address), NULL);
}

char *wf_status_page_host(const char *url)
{
    const char *slash = strrchr(url, '/'), *host = slash ? slash + 1 : url;
    return g_strndup(host, strcspn(host, ":"));
}

bool wf_status_page_needs_acme(const struct wf_settings *s, const char *host)
{
    return s->public_name && s->public_listen && s->acme_directory &&
           !wf_authority_is(host, s->public_name) && strchr(host, '.') &&
           !g_str_has_suffix(host, ".localhost") && !g_hostname_is_ip_address(host);
}
