// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/overlay.h"

#include <glib.h>
#include <stdlib.h>

#include "api/services/settings.h"
#include "domain/pager/cluster_settings.h"

#define SET(s, member, value, from) ((s)->member = (value), (s)->source.member = WF_SETTING_##from)

static const char *text_of(const struct wf_config *c, const char *name)
{
    const struct wf_config_key *key = wf_config_key_named(name);
    return key && key->type == WF_CONFIG_TEXT ? wf_config_text(c, key) : NULL;
}

static struct wf_settings local_values(const struct wf_config *c)
{
    struct wf_settings s = {0};
#define READ(member, key) s.member = text_of(c, key);
    WF_SETTINGS_TEXTS(READ)
    s.log_level = c->origins.log_level ? wf_log_level_name(c->log.level) : NULL;
    if (c->origins.default_acme_directory)
        s.acme_directory = NULL;
    if (c->origins.default_public_listen)
        s.public_listen = NULL;
    if (c->origins.default_http_listen)
        s.http_listen = NULL;
#define MARK(member, key) s.source.member = s.member ? WF_SETTING_LOCAL : WF_SETTING_UNSET;
    WF_SETTINGS_TEXTS(MARK)
    if (c->origins.no_public_listen)
        s.source.public_listen = WF_SETTING_LOCAL;
    if (c->origins.no_http_listen)
        s.source.http_listen = WF_SETTING_LOCAL;
    return s;
}

static void leave_out(struct wf_arena *a, struct wf_overlay *o, const char *key)
{
    o->unusable = o->unusable ? wf_arena_printf(a, "%s, %s", o->unusable, key) : key;
}

static void inherit(struct wf_arena *a, struct wf_overlay *o, const char *name, const char *shared,
                    const char **value, enum wf_setting_source *source)
{
    const struct wf_config_key *key = wf_config_key_named(name);
    if (!shared || *source == WF_SETTING_LOCAL)
        return;
    if (key && key->rule && key->rule(shared)) {
        leave_out(a, o, name);
        return;
    }
    *value = shared;
    *source = WF_SETTING_CLUSTER;
}

// Browsers send an origin in lower case and without the default port.
static const char *as_origin(struct wf_arena *a, const char *url)
{
    g_autofree char *lower = g_ascii_strdown(url, -1);
    return wf_arena_copy(a, lower,
                         strlen(lower) - (g_str_has_suffix(lower, ":443") ? strlen(":443") : 0));
}

static bool has_certificate_files(const struct wf_config *c)
{
    return c->public && c->public->cert;
}

// Removes the cluster's values that do not fit this node's own.
static void drop_misfits(struct wf_arena *a, struct wf_overlay *o, const struct wf_config *c,
                         struct wf_settings *shared)
{
    const struct wf_settings *own = &o->settings;
    if (has_certificate_files(c))
        shared->acme_directory = shared->acme_email = NULL;
    if (!own->public_name && shared->public_name &&
        wf_address_has_host(c->advertise, shared->public_name)) {
        leave_out(a, o, "public.name");
        shared->public_name = NULL;
    }
    // Without its endpoint, the bucket would be looked for at AWS.
    if (shared->s3_endpoint && wf_config_key_named("backup.s3_endpoint")->rule(shared->s3_endpoint))
        shared->s3_url = NULL;
    // Credentials belong to one server and account.
    bool own_server = own->s3_endpoint && g_strcmp0(own->s3_endpoint, shared->s3_endpoint) != 0;
    if (own_server || (own->s3_url && g_strcmp0(own->s3_url, shared->s3_url) != 0))
        shared->s3_endpoint = shared->s3_region = shared->s3_access_key_id = NULL;
    if (!shared->s3_access_key_id ||
        (own->s3_access_key_id && strcmp(own->s3_access_key_id, shared->s3_access_key_id) != 0))
        shared->s3_secret_access_key = NULL;
}

// Returns the plain listener's address behind the cluster's proxy, or NULL.
static const char *proxied_listen(struct wf_arena *a, const struct wf_config *c,
                                  const char *interface)
{
    const char *port_of = c->http.listen ? c->http.listen : c->listen;
    unsigned long port = strtoul(strrchr(port_of, ':') + 1, NULL, 10);
    const char *host = strcmp(interface, "loopback") == 0     ? "127.0.0.1:"
                       : strcmp(interface, "advertised") == 0 ? c->advertise
                                                              : c->listen;
    port += c->http.listen || port == 0 ? 0 : WF_HTTP_PORT_OFFSET;
    return port == 0 || port > UINT16_MAX
               ? NULL
               : wf_arena_printf(a, "%.*s:%lu", (int)(strrchr(host, ':') - host), host, port);
}

static void default_listeners(struct wf_arena *a, struct wf_settings *s, const struct wf_config *c,
                              const Wf__ClusterSettings *cluster)
{
    bool managed = s->public_name && !has_certificate_files(c);
    if (managed && !s->acme_directory)
        SET(s, acme_directory, WF_LETS_ENCRYPT, DEFAULT);
    if (managed && s->source.public_listen == WF_SETTING_UNSET &&
        (c->origins.serve || s->source.public_name == WF_SETTING_CLUSTER) &&
        !g_str_has_suffix(c->listen, ":443"))
        SET(s, public_listen, "[::]:443", DEFAULT);
    if (s->source.http_listen == WF_SETTING_LOCAL)
        return;
    const char *listen = s->source.proxy_url == WF_SETTING_CLUSTER
                             ? proxied_listen(a, c, cluster->proxy_listen)
                             : c->http.listen;
    if (listen)
        SET(s, http_listen, listen, DEFAULT);
}

static const char *own_url(struct wf_arena *a, const struct wf_settings *s,
                           const struct wf_config *c)
{
    return s->http_listen ? wf_arena_printf(a, "http://%s", s->http_listen)
                          : wf_arena_printf(a, "https://%s", c->advertise);
}

static const char *default_public_url(struct wf_arena *a, const struct wf_settings *s,
                                      const struct wf_config *c)
{
    if (s->proxy_url)
        return s->proxy_url;
    if (!s->public_name)
        return own_url(a, s, c);
    // ACME validates on port 443, whatever forwards it.
    const char *port = strrchr(s->public_listen ? s->public_listen : c->listen, ':');
    return wf_arena_printf(a, "https://%s%s", s->public_name, has_certificate_files(c) ? port : "");
}

static const char *console_url(struct wf_arena *a, const struct wf_settings *s,
                               const struct wf_config *c)
{
    if (s->public_url && !s->public_name)
        return s->public_url;
    if (s->proxy_url)
        return s->proxy_url;
    if (!s->public_name)
        return own_url(a, s, c);
    if (s->public_url && g_strcmp0(s->public_console, "on") == 0)
        return s->public_url;
    return wf_arena_printf(a, "https://%s%s", s->public_name, strrchr(c->listen, ':'));
}

struct wf_overlay wf_overlay(struct wf_arena *a, const struct wf_config *config,
                             const Wf__ClusterSettings *cluster, const char *s3_secret)
{
    struct wf_overlay o = {.settings = local_values(config)};
    struct wf_settings *s = &o.settings, shared = wf_settings_of_cluster(cluster);
    shared.s3_secret_access_key = *s3_secret ? s3_secret : NULL;
    if (shared.proxy_url)
        shared.proxy_url = as_origin(a, shared.proxy_url);
    drop_misfits(a, &o, config, &shared);
#define INHERIT(member, key) inherit(a, &o, key, shared.member, &s->member, &s->source.member);
    WF_SETTINGS_TEXTS(INHERIT)
    default_listeners(a, s, config, cluster);
    if (!s->public_url && (config->origins.serve || s->source.public_name == WF_SETTING_CLUSTER))
        SET(s, public_url, default_public_url(a, s, config), DEFAULT);
    if (!s->log_level)
        SET(s, log_level, "info", DEFAULT);
    s->console_url = console_url(a, s, config);
    return o;
}
