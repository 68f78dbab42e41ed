// SPDX-License-Identifier: Apache-2.0
#include "daemon/serve/join.h"

#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/file_write.h"
#include "base/hash.h"
#include "base/telemetry/log.h"
#include "daemon/admin/ask_peer.h"
#include "cluster/pki/join_token.h"
#include "cluster/pki/pem.h"
#include "cluster/pki/pki.h"

enum { REQUEST_TIMEOUT_MS = 10000, PATIENCE_S = 20, MEMBERSHIP_PATIENCE_S = 60 };

struct joining {
    const struct wf_serve_options *o;
    const Wf__JoinToken *token;
    const char *ca_path, *key_path;
    bool maybe_redeemed; // the cluster may have tied the token to node.key
    struct wf_err *err;
};

static bool differs(const char *given, const char *invited)
{
    return given && strcmp(given, invited) != 0;
}

static int check_flags(const struct joining *j)
{
    const Wf__JoinToken *t = j->token;
    if (differs(j->o->name, t->name) || differs(j->o->region, t->region) ||
        differs(j->o->advertise, t->address))
        return wf_fail_reason(j->err, WF_INVALID_ARGUMENT, WF_WHY_CONFIG,
                              "the join token is for %s@%s=%s: omit --name, --region and "
                              "--advertise, or use another token",
                              t->name, t->region, t->address);
    g_autofree char *listen = wf_serve_listen_address(j->o, t->address);
    return wf_serve_check_ports(listen, j->o->http_listen, j->o->public_listen, j->err);
}

// The credentials accept only a node with a certificate from the token's CA.
static int pin_ca(const struct joining *j, char cluster[WF_NODE_NAME_MAX + 1], struct wf_tls **tls)
{
    const uint8_t *der = j->token->ca.data;
    X509 *ca = d2i_X509(NULL, &der, (long)j->token->ca.len);
    int rc = ca ? wf_pki_cluster(ca, cluster, j->err)
                : wf_fail_reason(j->err, WF_INVALID_ARGUMENT, WF_WHY_CONFIG,
                                 "the join token contains no CA certificate");
    if (rc == WF_OK)
        rc = wf_pem_store_cert(j->ca_path, ca, j->err);
    X509_free(ca);
    const struct wf_tls_options options = {.ca_file = j->ca_path, .cluster = cluster};
    return rc == WF_OK ? wf_tls_load(tls, &options, j->err) : rc;
}

static int send_until_answered(struct joining *j, struct wf_tls *tls, struct wf_peer_call *call)
{
    gint64 deadline = g_get_monotonic_time() + (gint64)PATIENCE_S * G_USEC_PER_SEC;
    struct wf_err why;
    while (wf_ask_peer(tls, call, &why) != WF_OK) {
        if (call->status / 100 == 4 && call->status != 408 && call->status != 429)
            return wf_fail_reason(j->err, WF_FAILED_PRECONDITION, WF_WHY_NOT_A_MEMBER, "%s",
                                  why.msg);
        if (wf_reason_is(why.reason, WF_WHY_CERTIFICATE_UNKNOWN_CA))
            return wf_fail_reason(
                j->err, WF_FAILED_PRECONDITION, WF_WHY_NOT_A_MEMBER,
                "the join token belongs to another cluster: the server at %s does "
                "not have the token's CA. Create a new token with `watchfire "
                "cluster invite`",
                call->address);
        j->maybe_redeemed |= call->peer.kind != WF_ID_NONE;
        if (g_get_monotonic_time() > deadline)
            return wf_fail(j->err, WF_UNAVAILABLE,
                           "cannot redeem the join token at %s, the server that issued it: %s. "
                           "Run the same command again when that server is reachable",
                           call->address, why.msg);
        wf_log(WF_LOG_WARN, "cannot join yet, retrying", "server", call->address, "why", why.msg,
               NULL);
        sleep(2);
    }
    j->maybe_redeemed = true;
    return WF_OK;
}

static int redeem(struct joining *j, struct wf_tls *tls, Wf__JoinResponse **response)
{
    static const char purpose[] = "watchfire join retry";
    Wf__JoinRequest request = WF__JOIN_REQUEST__INIT;
    uint8_t retry_secret[WF_HASH_SIZE];
    WF_SCOPED_BUF(public_key, WF_PEM_MAX);
    WF_SCOPED_BUF(private_key, WF_PEM_MAX);
    int rc = wf_pem_ensure_key(j->key_path, &public_key, j->err);
    if (rc == WF_OK)
        rc = wf_file_load(j->key_path, &private_key, j->err);
    if (rc != WF_OK)
        return rc;
    wf_hash_pair(purpose, sizeof purpose, private_key.data, private_key.len, retry_secret);
    OPENSSL_cleanse(private_key.data, private_key.len);
    request.token = j->o->join;
    request.public_key = wf_buf_text(&public_key);
    request.retry_secret = (ProtobufCBinaryData){sizeof retry_secret, retry_secret};
    struct wf_peer_call call = {.address = j->token->issuer,
                                .path = WF_JOIN_PATH,
                                .request = &request.base,
                                .response_type = &wf__join_response__descriptor,
                                .timeout_ms = REQUEST_TIMEOUT_MS};
    wf_log(WF_LOG_INFO, "joining: requesting a certificate", "name", j->token->name, "server",
           call.address, NULL);
    rc = send_until_answered(j, tls, &call);
    *response = (Wf__JoinResponse *)call.response;
    return rc;
}

static int store_file(const struct joining *j, const char *name, const char *text, mode_t mode)
{
    g_autofree char *path = g_build_filename(j->o->dir, name, NULL);
    return wf_file_write(path, text, strlen(text), mode, true, j->err);
}

static int store(const struct joining *j, const Wf__JoinResponse *r, struct wf_serve_node *node)
{
    const Wf__JoinToken *t = j->token;
    struct wf_cluster_file *cluster = &node->cluster;
    g_strlcpy(node->self.name, t->name, sizeof node->self.name);
    g_strlcpy(node->self.region, t->region, sizeof node->self.region);
    g_strlcpy(node->self.address, t->address, sizeof node->self.address);
    g_strlcpy(cluster->id, t->cluster_id, sizeof cluster->id);
    g_strlcpy(cluster->backup_key, r->backup_key, sizeof cluster->backup_key);
    g_strlcpy(cluster->members[0].address, t->issuer, sizeof cluster->members[0].address);
    cluster->n_members = 1;
    for (size_t i = 0; i < r->n_settings && i < G_N_ELEMENTS(node->settings); i++)
        g_strlcpy(node->settings[node->n_settings++], r->settings[i], sizeof *node->settings);
    int rc = store_file(j, "ca.pem", r->ca, 0644);
    if (rc == WF_OK)
        rc = store_file(j, "node.pem", r->certificate, 0644);
    return rc == WF_OK && *r->pager_key ? store_file(j, "pager.key", r->pager_key, 0600) : rc;
}

static bool is_member(struct wf_tls *tls, const Wf__JoinToken *t)
{
    Wf__GetClusterStatusResponse *s = NULL;
    struct wf_err ignored;
    bool listed = false;
    if (wf_ask_status(tls, t->issuer, REQUEST_TIMEOUT_MS, &s, &ignored) != WF_OK)
        return false;
    for (size_t i = 0; i < s->n_members && s->membership_index != 0; i++)
        listed |= strcmp(s->members[i]->name, t->name) == 0;
    wf__get_cluster_status_response__free_unpacked(s, NULL);
    return listed;
}

// The leader adds the node a moment after the token is used.
static int await_membership(const struct joining *j, const char *cluster)
{
    g_autofree char *cert_path = g_build_filename(j->o->dir, "node.pem", NULL);
    const struct wf_tls_options options = {j->ca_path, cert_path, j->key_path, cluster, NULL};
    gint64 deadline = g_get_monotonic_time() + (gint64)MEMBERSHIP_PATIENCE_S * G_USEC_PER_SEC;
    struct wf_tls *tls = NULL;
    int rc = wf_tls_load(&tls, &options, j->err);
    wf_log(WF_LOG_INFO, "joining: waiting for the leader to add this node", NULL);
    while (rc == WF_OK && !is_member(tls, j->token)) {
        if (g_get_monotonic_time() > deadline)
            rc = wf_fail(j->err, WF_UNAVAILABLE,
                         "the cluster accepted the token, but has not added %s yet. Check "
                         "`watchfire cluster status`, then run the same command again",
                         j->token->name);
        g_usleep(G_USEC_PER_SEC / 4);
    }
    wf_tls_unref(tls);
    return rc;
}

int wf_serve_join(const struct wf_serve_options *o, struct wf_serve_node *node, struct wf_err *err)
{
    g_autofree char *ca_path = g_build_filename(o->dir, "ca.pem", NULL);
    g_autofree char *key_path = g_build_filename(o->dir, "node.key", NULL);
    Wf__JoinResponse *response = NULL;
    struct wf_tls *tls = NULL;
    struct wf_arena arena;
    wf_arena_init_sure(&arena);
    struct joining j = {.o = o,
                        .token = wf_join_token_parse(&arena, o->join, err),
                        .ca_path = ca_path,
                        .key_path = key_path,
                        .maybe_redeemed = access(key_path, F_OK) == 0,
                        .err = err};
    int rc = j.token ? check_flags(&j) : WF_INVALID_ARGUMENT;
    if (rc == WF_OK)
        rc = pin_ca(&j, node->cluster.name, &tls);
    if (rc == WF_OK)
        rc = redeem(&j, tls, &response);
    if (rc == WF_OK)
        rc = store(&j, response, node);
    if (rc == WF_OK)
        rc = await_membership(&j, node->cluster.name);
    if (rc != WF_OK && !j.maybe_redeemed) {
        unlink(ca_path);
        unlink(key_path);
    }
    wf__join_response__free_unpacked(response, NULL);
    wf_tls_unref(tls);
    wf_arena_free(&arena);
    return rc;
}

// A token that cannot be read is ignored: its file or secret may be gone since the node joined.
int wf_serve_check_token(const struct wf_serve_options *o, const struct wf_config *config,
                         struct wf_err *err)
{
    g_autofree char *text = NULL;
    struct wf_err ignored;
    struct wf_arena arena;
    int rc = WF_OK;
    if (o->join && *o->join == '@')
        (void)g_file_get_contents(o->join + 1, &text, NULL, NULL);
    else
        text = g_strdup(o->join);
    wf_arena_init_sure(&arena);
    const Wf__JoinToken *t = text ? wf_join_token_parse(&arena, g_strstrip(text), &ignored) : NULL;
    bool foreign = t && differs(config->cluster.id, t->cluster_id);
    if (foreign || (t && differs(config->node.name, t->name)))
        rc = wf_fail_reason(
            err, WF_FAILED_PRECONDITION, WF_WHY_WRONG_IDENTITY,
            "%s belongs to node %s, but the join token is for node %s%s. Nothing was "
            "changed. Join with an empty --dir, or omit --join",
            o->dir, config->node.name, t->name, foreign ? " of another cluster" : "");
    wf_arena_free(&arena);
    return rc;
}
