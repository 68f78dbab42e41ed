// SPDX-License-Identifier: Apache-2.0
#include "daemon/serve/create.h"

#include <arpa/inet.h>
#include <string.h>
#include <uv.h>

#include "base/address.h"
#include "base/file_write.h"
#include "base/telemetry/log.h"
#include "base/text/host.h"
#include "base/text/name.h"
#include "daemon/admin/ask_peer.h"
#include "daemon/backup/recovery_bundle.h"
#include "daemon/serve/node_config.h"
#include "cluster/pki/cluster_dir.h"

enum { CERTIFICATE_DAYS = 365, PEER_TIMEOUT_MS = 3000 };

// For a wildcard, returns the first external IPv4 address, or else the hostname.
static char *default_advertise(const char *listen)
{
    g_autofree char *local = wf_serve_local_address(listen);
    uv_interface_address_t *all;
    char ip[INET_ADDRSTRLEN] = "";
    bool external = false;
    int n;
    if (strcmp(local, listen) == 0 || uv_interface_addresses(&all, &n) != 0)
        return g_strdup(local);
    for (int i = 0; i < n && !*ip; i++) {
        external |= !all[i].is_internal;
        if (!all[i].is_internal && all[i].address.address4.sin_family == AF_INET)
            uv_ip4_name(&all[i].address.address4, ip, sizeof ip);
    }
    uv_free_interface_addresses(all, n);
    return external ? g_strconcat(*ip ? ip : g_get_host_name(), strrchr(listen, ':'), NULL)
                    : g_strdup(local);
}

void wf_serve_describe_self(const struct wf_serve_options *o, struct wf_cluster_member *self)
{
    g_autofree char *hostname =
        g_ascii_strdown(g_get_host_name(), (gssize)strcspn(g_get_host_name(), "."));
    g_autofree char *address = default_advertise(o->listen ? o->listen : WF_SERVE_LISTEN);
    g_strlcpy(self->name,
              o->name                ? o->name
              : wf_name_ok(hostname) ? hostname
                                     : "node-1",
              sizeof self->name);
    g_strlcpy(self->region, o->region ? o->region : "local", sizeof self->region);
    g_strlcpy(self->address, o->advertise ? o->advertise : address, sizeof self->address);
}

// The first server's certificate has its advertised host, and the usual names of loopback.
static bool is_certified(const char *local, const char *advertise)
{
    return g_str_has_prefix(local, "127.0.0.1:") || g_str_has_prefix(local, "[::1]:") ||
           g_str_has_prefix(local, "localhost:") ||
           strncmp(local, advertise, (size_t)(strrchr(advertise, ':') - advertise) + 1) == 0;
}

// The local address comes first: it works behind NAT, and after the machine's IP address changes.
// It is left out if the node's certificate is not valid for it.
static int write_admin_config(const struct wf_serve_options *o, const char *address,
                              struct wf_err *err)
{
    g_autofree char *path = g_build_filename(o->dir, "admin", "config.yaml", NULL);
    g_autofree char *local = o->listen ? wf_serve_local_address(o->listen)
                                       : g_strconcat("127.0.0.1", strrchr(address, ':'), NULL);
    g_autoptr(GString) out = g_string_new(
        "# For watchfire(1). On another machine, copy this directory to ~/.config/watchfire.\n");
    const char *first = is_certified(local, address) ? local : address;
    g_string_append_printf(out, "endpoints: [\"%s\"", first);
    if (strcmp(first, address) != 0)
        g_string_append_printf(out, ", \"%s\"", address);
    g_string_append(out, "] # updated automatically\nca: ca.pem\ncert: user.pem\nkey: user.key\n");
    return wf_file_write(path, out->str, out->len, 0644, false, err);
}

static int add_recovery_key(struct wf_serve_node *node, const char *backup_secret,
                            struct wf_err *err)
{
    char public_key[WF_BECH32_MAX], key[WF_RECOVERY_KEY_SIZE];
    int rc = wf_recovery_key_derive(backup_secret, public_key, key, err);
    if (rc == WF_OK)
        snprintf(node->settings[node->n_settings++], sizeof *node->settings,
                 "backup.recovery_key=%s", key);
    return rc;
}

int wf_serve_create(const struct wf_serve_options *o, char backup_secret[WF_BECH32_MAX],
                    struct wf_err *err)
{
    struct wf_serve_node node = {.admin = o->admin ? o->admin : "admin"};
    struct wf_cluster_dir d;
    char host[WF_ADDRESS_MAX + 1];
    wf_serve_describe_self(o, &node.self);
    wf_cluster_dir_init(&d, o->dir, CERTIFICATE_DAYS, err);
    d.first_server = true;
    g_strlcpy(d.cluster.name, o->cluster ? o->cluster : "watchfire", sizeof d.cluster.name);
    d.cluster.members[d.cluster.n_members++] = node.self;
    int rc = wf_cluster_host(node.self.address, host, err);
    if (rc == WF_OK)
        rc = wf_cluster_dir_begin(&d, NULL);
    if (rc == WF_OK)
        rc = wf_seal_new_keys(d.cluster.backup_key, backup_secret, err);
    if (rc == WF_OK)
        rc = add_recovery_key(&node, backup_secret, err);
    if (rc == WF_OK)
        rc = wf_cluster_dir_identity(&d, "", WF_ID_NODE, node.self.name, host);
    if (rc == WF_OK)
        rc = wf_cluster_dir_identity(&d, "admin", WF_ID_USER, node.admin, NULL);
    if (rc == WF_OK)
        rc = write_admin_config(o, node.self.address, err);
    if (rc == WF_OK)
        rc = wf_cluster_dir_save(&d, false);
    node.cluster = d.cluster;
    wf_cluster_dir_free(&d);
    return rc == WF_OK ? wf_serve_config_write(o, &node, err) : rc;
}

int wf_serve_recreate(const struct wf_serve_options *o, const struct wf_serve_node *node,
                      const char *admin, struct wf_err *err)
{
    struct wf_cluster_dir d;
    char host[WF_ADDRESS_MAX + 1];
    wf_cluster_dir_init(&d, o->dir, CERTIFICATE_DAYS, err);
    d.first_server = d.force = true;
    d.cluster = node->cluster;
    int rc = wf_cluster_host(node->self.address, host, err);
    if (rc == WF_OK)
        rc = wf_cluster_dir_begin(&d, o->dir);
    if (rc == WF_OK)
        rc = wf_cluster_dir_identity(&d, "", WF_ID_NODE, node->self.name, host);
    if (rc == WF_OK)
        rc = wf_cluster_dir_identity(&d, "admin", WF_ID_USER, admin, NULL);
    if (rc == WF_OK)
        rc = write_admin_config(o, node->self.address, err);
    if (rc == WF_OK)
        rc = wf_cluster_dir_save(&d, false);
    wf_cluster_dir_free(&d);
    return rc;
}

// A running peer has another CA, so the handshake fails. A peer that accepts the connection and hangs
// also counts. A load balancer without backends, which closes the connection, does not.
static bool is_running(struct wf_tls *tls, const char *address)
{
    Wf__GetClusterStatusResponse *status = NULL;
    struct wf_err why;
    int rc = wf_ask_status(tls, address, PEER_TIMEOUT_MS, &status, &why);
    wf__get_cluster_status_response__free_unpacked(status, NULL);
    if (rc == WF_OK || (rc != WF_UNAVAILABLE && !wf_reason_is(why.reason, WF_WHY_CONNECT_FAILED)))
        return true;
    wf_log(WF_LOG_INFO, "peer is not running", "why", why.msg, NULL);
    return false;
}

int wf_serve_check_peers(const struct wf_serve_options *o, const char *self, struct wf_tls *tls,
                         struct wf_err *err)
{
    g_auto(GStrv) peers = g_strsplit_set(o->peers ? o->peers : "", ", ", 0);
    for (char **peer = peers; *peer; peer++) {
        if (!**peer || strcmp(WF_HOST_ASCII(*peer), self) == 0)
            continue;
        if (!wf_address_ok(*peer, 1))
            return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_CONFIG,
                                  "--peers must list HOST:PORT, not \"%s\"", *peer);
        if (is_running(tls, *peer))
            return wf_fail_reason(
                err, WF_FAILED_PRECONDITION, WF_WHY_CLUSTER_RUNNING,
                "%s is empty, but peer %s is running: refusing to create a second cluster. "
                "Mount this server's disk, or join under a new name with --join",
                o->dir, *peer);
    }
    return WF_OK;
}
