// SPDX-License-Identifier: Apache-2.0
#include "daemon/serve/node_config.h"

#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/file_write.h"
#include "base/loopback.h"
#include "daemon/runtime/overlay.h"
#include "net/tls/listener.h"

char *wf_serve_local_address(const char *listen)
{
    bool wildcard = g_str_has_prefix(listen, "[::]:") || g_str_has_prefix(listen, "0.0.0.0:");
    return wildcard ? g_strconcat("127.0.0.1", strrchr(listen, ':'), NULL) : g_strdup(listen);
}

// Returns the port if it is free on loopback, and otherwise 0. For port 0, returns any free port.
static unsigned try_port(unsigned port)
{
    g_autofree char *address = g_strdup_printf("127.0.0.1:%u", port);
    struct sockaddr_in bound = {0};
    socklen_t len = sizeof bound;
    int fd;
    if (port > UINT16_MAX || wf_listener_bind(&fd, address, false, NULL) != WF_OK)
        return 0;
    (void)getsockname(fd, (struct sockaddr *)&bound, &len);
    close(fd);
    return ntohs(bound.sin_port);
}

// Keeps each port until all are bound, so that a clash between two of them also fails.
int wf_serve_check_ports(const char *tls, const char *http, const char *public, struct wf_err *err)
{
    const char *const ports[][2] = {
        {"--listen", tls}, {"--http-listen", http}, {"--public-listen", public}};
    int fds[G_N_ELEMENTS(ports)], n = 0, rc = WF_OK;
    for (size_t i = 0; rc == WF_OK && i < G_N_ELEMENTS(ports); i++) {
        if (!ports[i][1] || strcmp(ports[i][1], "off") == 0)
            continue;
        rc = wf_listener_bind(&fds[n], ports[i][1], false, err);
        if (rc == WF_OK)
            (void)listen(fds[n++], 1); // SO_REUSEADDR shares a port until a socket listens
        else
            rc = wf_wrap(err, rc, "%s", ports[i][0]);
    }
    while (n > 0)
        close(fds[--n]);
    return rc;
}

char *wf_serve_listen_address(const struct wf_serve_options *o, const char *advertise)
{
    if (o->listen)
        return g_strdup(o->listen);
    return wf_is_loopback(advertise) ? g_strdup(advertise)
                                     : g_strconcat("[::]", strrchr(advertise, ':'), NULL);
}

// The console's port is stored, so that links in pages survive a restart.
static void put_listeners(GString *out, const struct wf_serve_options *o,
                          const struct wf_serve_node *node)
{
    const char *address = node->self.address;
    g_autofree char *listen = wf_serve_listen_address(o, address);
    g_string_append_printf(out, "listen: \"%s\"\nadvertise: \"%s\"\n", listen, address);
    if (o->http_listen && wf_is_loopback(o->http_listen)) {
        g_string_append_printf(out, "http:\n  listen: \"%s\"\n", o->http_listen);
    } else if (!o->http_listen) {
        unsigned port =
            try_port((unsigned)strtoul(strrchr(listen, ':') + 1, NULL, 10) + WF_HTTP_PORT_OFFSET);
        g_string_append_printf(out, "http:\n  listen: \"127.0.0.1:%u\"\n",
                               port ? port : try_port(0));
    }
}

static void put_membership(GString *out, const struct wf_serve_node *node)
{
    const struct wf_cluster_member *self = &node->self;
    if (node->admin) {
        g_string_append_printf(out,
                               "bootstrap:\n  members:\n"
                               "    - {name: \"%s\", region: \"%s\", address: \"%s\"}\n"
                               "  admins: [\"%s\"]\n",
                               self->name, self->region, self->address, node->admin);
        return;
    }
    g_string_append(out, "join:\n  endpoints:\n");
    for (unsigned i = 0; i < node->cluster.n_members; i++)
        if (strcmp(node->cluster.members[i].address, self->address) != 0)
            g_string_append_printf(out, "    - \"%s\"\n", node->cluster.members[i].address);
}

static const char *setting_of(const struct wf_serve_node *node, const struct wf_config_key *key)
{
    g_autofree char *prefix = g_strconcat(key->section, ".", key->key, "=", NULL);
    if (strcmp(prefix, "pager.key_file=") == 0)
        return "pager.key";
    for (unsigned i = 0; i < node->n_settings; i++)
        if (g_str_has_prefix(node->settings[i], prefix))
            return node->settings[i] + strlen(prefix);
    return strcmp(prefix, "backup.key=") == 0 ? node->cluster.backup_key : "";
}

static void put_settings(GString *out, const struct wf_serve_node *node)
{
    const char *section = "";
    for (const struct wf_config_key *key = wf_config_keys; key->key; key++) {
        g_autoptr(GString) value = g_string_new(setting_of(node, key));
        if (value->len == 0)
            continue;
        if (strcmp(section, key->section) != 0)
            g_string_append_printf(out, "%s:\n", key->section);
        section = key->section;
        g_string_replace(value, "'", "''", 0);
        g_string_append_printf(out, "  %s: '%s'\n", key->key, value->str);
    }
}

int wf_serve_config_write(const struct wf_serve_options *o, const struct wf_serve_node *node,
                          struct wf_err *err)
{
    g_autofree char *path = g_build_filename(o->dir, WF_SERVE_CONFIG, NULL);
    g_autofree char *ca =
        g_strconcat(", ca_dir: ., ca_storage: ", o->ca_storage ? o->ca_storage : "cluster", NULL);
    g_autoptr(GString) out = g_string_new(
        "# Written once by `watchfired serve`. You can edit it; flags take precedence.\n"
        "# `watchfired --sample-config` lists all keys. They override `watchfire settings`.\n");
    g_string_append_printf(out,
                           "cluster: {name: \"%s\", id: \"%s\"}\n"
                           "node: {name: \"%s\", region: \"%s\"}\n"
                           "data_dir: data\n"
                           "tls: {ca: ca.pem, cert: node.pem, key: node.key%s}\n",
                           node->cluster.name, node->cluster.id, node->self.name, node->self.region,
                           node->admin ? ca : "");
    put_listeners(out, o, node);
    put_membership(out, node);
    put_settings(out, node);
    return wf_file_write(path, out->str, out->len, 0600, false, err); // it has secrets
}

static bool is_overridden(const struct wf_serve_options *o, const char *prefix)
{
    for (char **setting = o->overrides; *setting; setting++)
        if (g_str_has_prefix(*setting, prefix))
            return true;
    return false;
}

// The loopback listener in the file only reserves a port: see put_listeners().
static void note_origins(const struct wf_serve_options *o, struct wf_config *c)
{
    bool http_flag = is_overridden(o, "http.listen=");
    c->origins.serve = true;
    c->origins.no_public_listen = g_strcmp0(o->public_listen, "off") == 0;
    c->origins.no_http_listen = http_flag && !c->http.listen;
    c->origins.default_http_listen =
        !http_flag && c->http.listen && g_str_has_prefix(c->http.listen, "127.0.0.1:");
}

static void warn_if_moved(const struct wf_serve_options *o, const char *path)
{
    struct wf_config *stored = NULL;
    struct wf_err ignored;
    if (o->listen && !o->advertise && wf_config_load(&stored, path, &ignored) == WF_OK &&
        strcmp(o->listen, stored->listen) != 0)
        wf_log(WF_LOG_WARN, "--listen has changed, but peers and the CLI still use the old address",
               "advertise", stored->advertise, "to_do",
               "pass --advertise, and correct the endpoints in admin/config.yaml", NULL);
    wf_config_free(stored);
}

int wf_serve_config_load(const struct wf_serve_options *o, struct wf_config **out,
                         struct wf_err *err)
{
    g_autofree char *path = g_build_filename(o->dir, WF_SERVE_CONFIG, NULL);
    int rc = wf_config_load_with(out, path, (const char *const *)o->overrides, err);
    if (rc != WF_OK)
        return rc;
    struct wf_config *c = *out;
    if ((o->name && strcmp(o->name, c->node.name) != 0) ||
        (o->region && strcmp(o->region, c->node.region) != 0))
        return wf_fail_reason(
            err, WF_FAILED_PRECONDITION, WF_WHY_WRONG_IDENTITY,
            "%s belongs to node %s in region %s: correct --name and --region, or use another --dir",
            o->dir, c->node.name, c->node.region);
    note_origins(o, c);
    c->origins.default_public_listen = c->public && c->public->name && !c->public->cert &&
                                       !c->public->listen && !o->public_listen &&
                                       !g_str_has_suffix(c->listen, ":443");
    if (c->origins.default_public_listen)
        c->public->listen = g_strdup("[::]:443");
    warn_if_moved(o, path);
    return WF_OK;
}
