// SPDX-License-Identifier: Apache-2.0
#include "api/services/login_link.h"

#include <glib.h>
#include <openssl/crypto.h>
#include <stdio.h>
#include <string.h>

#include "api/core/authorize.h"
#include "api/core/provisional.h"
#include "api/core/write.h"
#include "base/loopback.h"
#include "delivery/notify/login_email.h"
#include "cluster/port/address.h"
#include "proto/wire.h"
#include "state/members/second_address.h"
#include "state/members/settings.h"
#include "state/degraded/page_origin.h"

// Unsets a value from the cluster unless the state vouches for it. The snapshot may be a second behind the state.
// The stored value may have capitals, or end with the default port.
static bool drop_suspended(const char **value, enum wf_setting_source source, const char *stored)
{
    bool drop = *value && source == WF_SETTING_CLUSTER &&
                g_ascii_strncasecmp(*value, stored, strlen(*value)) != 0;

    *value = drop ? NULL : *value;
    return drop;
}

// True if somebody has set a public URL that is the base of links to the console, and a login works
// there: it has no path, and does not send the link's secret over a network in the clear.
static bool logs_in_at_public_url(const struct wf_settings *s)
{
    g_autofree char *scheme = NULL, *host = NULL, *path = NULL;

    return s->public_url && s->source.public_url != WF_SETTING_DEFAULT &&
           g_strcmp0(s->public_url, s->console_url) == 0 &&
           g_uri_split(s->public_url, G_URI_FLAGS_ENCODED, &scheme, NULL, &host, NULL, &path, NULL,
                       NULL, NULL) &&
           host && !*path &&
           (g_strcmp0(scheme, "https") == 0 || wf_is_loopback(host) || strcmp(host, "::1") == 0);
}

// Spells a URL without a path as browsers do: in lower case, and without the default port.
static char *as_origin(const char *url)
{
    char *origin = g_ascii_strdown(url, -1);
    const char *port = g_str_has_prefix(origin, "https:") ? ":443" : ":80";

    if (g_str_has_suffix(origin, port))
        origin[strlen(origin) - strlen(port)] = '\0';
    return origin;
}

// Prefers an origin that another device opens without a certificate warning.
static char *origin_at(const struct wf_api *api, const char *host, bool cleartext)
{
    struct wf_err err;
    const Wf__ClusterSettings *stored = wf_state_login_settings(api->reader, &err);
    struct wf_settings trusted = *wf_settings_now(), *s = &trusted;
    bool suspended =
        drop_suspended(&s->proxy_url, s->source.proxy_url, stored ? stored->public_url : "");

    suspended |=
        drop_suspended(&s->public_name, s->source.public_name, stored ? stored->domain : "");
    (void)drop_suspended(&s->public_url, s->source.public_url, stored ? stored->public_url : "");
    if (suspended) { // the request may have come through that server, too
        host = api->o.advertise;
        cleartext = false;
        s->http_listen = NULL;
    }
    // The cluster's proxy_url is its public URL, as browsers spell it.
    if (!suspended && !(s->proxy_url && s->source.proxy_url == WF_SETTING_CLUSTER) &&
        logs_in_at_public_url(s))
        return as_origin(s->public_url);
    if (s->proxy_url)
        return g_strdup(s->proxy_url);
    if (s->public_name)
        return wf_public_console_origin(s, cleartext ? api->o.advertise : host);
    if (cleartext)
        return g_strconcat("http://", host, NULL);
    if (s->http_listen && wf_is_loopback(host))
        return g_strconcat("http://", s->http_listen, NULL);
    return g_strconcat("https://", host, NULL);
}

// Ignores ports, which tunnels and containers change.
static bool is_host_of(const char *host, const char *address)
{
    const char *port = strrchr(address, ':');
    g_autofree char *name = g_strndup(address, port ? (size_t)(port - address) : strlen(address));

    return *name && wf_authority_is(host, name);
}

static bool is_member_host(const struct wf_api *api, const char *host)
{
    struct wf_member_url members[WF_MEMBERS_MAX];
    struct wf_arena a;
    bool found = is_host_of(host, api->o.advertise);

    if (found || !wf_arena_try_sure(&a))
        return found;
    size_t n = wf_state_member_urls(api->reader, &a, members);
    for (size_t i = 0; i < n && !found; i++)
        found = is_host_of(host, members[i].url + strlen("https://")) ||
                is_host_of(host, wf_state_second_address(api->reader, &a, members[i].name));
    wf_arena_free(&a);
    return found;
}

// The plain HTTP port serves the console only to loopback names.
static bool is_own_host(const struct wf_api *api, const char *host, bool cleartext)
{
    return wf_is_loopback(host) ||
           (!cleartext &&
            (wf_authority_is(host, wf_settings_now()->public_name) || is_member_host(api, host)));
}

char *wf_console_origin(const struct wf_api *api, const struct wf_request *r)
{
    const char *host = wf_login_host(r);
    bool cleartext = host && wf_exchange_is_cleartext(r->ex);

    return host && is_own_host(api, host, cleartext) ? origin_at(api, host, cleartext)
                                                     : origin_at(api, api->o.advertise, false);
}

bool wf_console_origin_is_configured(void)
{
    const struct wf_settings *s = wf_settings_now();

    return s->proxy_url || s->public_name || logs_in_at_public_url(s);
}

char *wf_console_origin_trusted(const struct wf_api *api, const struct wf_request *r)
{
    const char *http_listen = wf_settings_now()->http_listen;
    bool cleartext = http_listen && r->ex && wf_exchange_is_cleartext(r->ex);

    return origin_at(api, cleartext ? http_listen : api->o.advertise, cleartext);
}

int wf_login_link_generate(struct wf_login_link *out, const struct wf_api *api, bool provisional,
                           const char *origin, const char *next, struct wf_err *err)
{
    g_autofree char *escaped = g_uri_escape_string(next, "/", false);
    char secret[WF_LOGIN_SECRET_SIZE];

    out->encrypted_len = 0;
    out->provisional = provisional;
    if (!wf_login_secret_draw("link", api, provisional, secret, out->hash))
        return wf_fail(err, WF_INTERNAL, "cannot generate a secret");
    int n = snprintf(out->url, sizeof out->url, "%s/login/link/%s%s%s", origin, secret,
                     *next ? "?next=" : "", escaped);
    OPENSSL_cleanse(secret, sizeof secret);
    return (size_t)n < sizeof out->url
               ? WF_OK
               : wf_fail(err, WF_INVALID_ARGUMENT, "the link is too long: use a shorter path");
}

int wf_login_link_encrypt(struct wf_login_link *link, const struct wf_api *api, struct wf_err *err)
{
    if (!api->o.pager_key)
        return wf_fail(
            err, WF_FAILED_PRECONDITION,
            "server %s cannot email links without the encryption key: set pager.key_file",
            api->o.node);
    link->encrypted_len =
        wf_pager_key_seal(api->o.pager_key, WF_LOGIN_LINK_CONTEXT, link->url, link->encrypted);
    OPENSSL_cleanse(link->url, sizeof link->url);
    return link->encrypted_len > 0 ? WF_OK : wf_fail(err, WF_INTERNAL, "out of memory");
}

static void reply_with_url(struct wf_api *api, struct wf_call *call, struct wf_bytes response,
                           bool repeated, void *url)
{
    wf_buf_reset(&api->scratch);
    wf_buf_append(&api->scratch, response.data, response.len);
    if (!repeated && wf_wire_put_bytes(&api->scratch, 2, url, strlen(url)) == WF_OK) {
        wf_call_reply_packed(call, api->scratch.data, api->scratch.len);
        OPENSSL_cleanse(api->scratch.data, api->scratch.len);
    } else {
        wf_call_refuse(call, WF_ALREADY_EXISTS, WF_WHY_SECRET_GONE,
                       "the link was created and cannot be shown again: create another link");
    }
    OPENSSL_cleanse(url, strlen(url));
}

void wf_login_link_write(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                         const ProtobufCMessage *command, struct wf_login_link *link)
{
    struct wf_write_extra write = {.body = command, .spooled = link->provisional};

    if (*link->url) {
        write.finish = reply_with_url;
        write.extra = strdup(link->url);
        OPENSSL_cleanse(link->url, sizeof link->url);
    }
    if (write.finish && !write.extra)
        wf_call_refuse(call, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY, "out of memory");
    else
        wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who, &write);
}
