// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/interim.h"

#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "api/services/authority.h"
#include "api/services/enrollment.h"
#include "base/file_write.h"
#include "daemon/admin/ask_peer.h"
#include "daemon/runtime/credentials.h"
#include "daemon/runtime/node_dir.h"
#include "delivery/notify/key_files.h"
#include "cluster/pki/endpoints.h"
#include "cluster/pki/pem.h"
#include "state/members/members.h"
#include "net/tls/session.h"

enum { REQUEST_TIMEOUT_MS = 3000, PATIENCE_S = 20 };

struct attempt {
    const struct wf_config *config;
    X509 *cert;
    wf_unix_ms now;
    struct wf_arena arena;
    struct wf_state_reader *reader; // NULL: the node has no state
    struct wf_ca_state ca;
    struct wf_cluster_file cluster; // only the members are set
    struct wf_buf pem;              // the result
    struct wf_err why;
};

static int sign_here(struct attempt *a)
{
    const char *key_file = a->config->pager.key_file;
    struct wf_pager_key key;
    WF_SCOPED_PAIR(ca);
    bool has_key = key_file && wf_pager_key_load(&key, key_file, &a->why) == WF_OK;
    if (has_key) // a missing key shows as the next error
        (void)wf_pager_key_load_stored(&key, key_file, a->config->data_dir, &a->why);
    int rc = wf_authority_load(a->ca.for_nodes, has_key ? &key : NULL, a->config->tls.ca_dir, &ca,
                               &a->why);
    OPENSSL_cleanse(&key, sizeof key);
    return rc == WF_OK
               ? wf_authority_interim(a->reader, &a->ca, &ca, a->cert, a->now, &a->pem, &a->why)
               : rc;
}

static bool can_sign(const struct attempt *a, const char *node)
{
    const Wf__MemberCertificate *m = wf_ca_member(&a->ca, node);
    return strcmp(node, a->config->node.name) != 0 && m && (a->ca.newest || m->holds_key);
}

static int ask_member(struct attempt *a, struct wf_tls *tls, const struct wf_cluster_member *m)
{
    Wf__InstallCertificateRequest request = WF__INSTALL_CERTIFICATE_REQUEST__INIT;
    WF_SCOPED_BUF(pem, WF_PEM_MAX);
    struct wf_peer_call call = {.address = m->address,
                                .node = m->name,
                                .path = WF_RENEWAL_INTERIM_PATH,
                                .request = &request.base,
                                .response_type = &wf__prepare_renewal_response__descriptor,
                                .timeout_ms = REQUEST_TIMEOUT_MS};
    int rc = wf_pki_cert_pem(a->cert, &pem, &a->why);
    request.certificate = wf_buf_text(&pem);
    if (rc == WF_OK)
        rc = wf_ask_peer(tls, &call, &a->why);
    if (rc == WF_OK)
        wf_buf_puts(&a->pem, ((const Wf__PrepareRenewalResponse *)call.response)->certificate);
    protobuf_c_message_free_unpacked(call.response, NULL);
    if (rc != WF_OK && call.status / 100 == 4)
        rc = call.status == 403 ? WF_PERMISSION_DENIED : WF_FAILED_PRECONDITION;
    else if (rc != WF_OK)
        rc = WF_UNAVAILABLE;
    return rc == WF_OK ? rc : wf_wrap(&a->why, rc, "asking %s", m->name);
}

// After a long outage the holder may be starting too. Returns rc if there is nobody to ask.
static int ask_members(struct attempt *a, int rc, int patience_s)
{
    const struct wf_tls_options options = {.ca_file = a->config->tls.ca,
                                           .cluster = a->config->cluster.name};
    gint64 deadline = g_get_monotonic_time() + (gint64)patience_s * G_USEC_PER_SEC;
    struct wf_tls *tls = NULL;
    if (wf_tls_load(&tls, &options, &a->why) != WF_OK)
        return WF_FAILED_PRECONDITION;
    for (;; sleep(1)) {
        for (unsigned i = 0; i < a->cluster.n_members && rc != WF_OK && rc != WF_PERMISSION_DENIED;
             i++)
            if (can_sign(a, a->cluster.members[i].name))
                rc = ask_member(a, tls, &a->cluster.members[i]);
        if (rc != WF_UNAVAILABLE || g_get_monotonic_time() >= deadline)
            break;
    }
    wf_tls_unref(tls);
    return rc;
}

// Without a readable state, only the key in tls.ca_dir can help. The start reports the state's error.
static int obtain(struct attempt *a, bool expired)
{
    struct wf_node_dir dir = {.dir = {.lock = -1}};
    struct wf_state *state = NULL;
    g_autofree char *log = g_build_filename(a->config->data_dir, "log.db", NULL);
    a->ca.chain = "";
    if (access(log, F_OK) != 0)
        return wf_fail(&a->why, WF_NOT_FOUND, "the server has no data");
    if (wf_node_dir_open(&dir, a->config->data_dir, &a->why) == WF_OK &&
        wf_node_dir_open_state(&dir, &state, &a->why) == WF_OK &&
        wf_state_reader_open(&a->reader, state, &a->why) == WF_OK &&
        wf_state_ca(a->reader, &a->arena, &a->ca, &a->why) == WF_OK)
        (void)wf_peers_read(a->reader, &a->cluster, &a->why);
    int rc = sign_here(a);
    if (a->reader)
        wf_state_reader_close(a->reader);
    wf_state_close(state);
    wf_node_dir_close(&dir);
    return rc == WF_OK || rc == WF_PERMISSION_DENIED ? rc
                                                     : ask_members(a, rc, expired ? PATIENCE_S : 0);
}

static int explain(const struct attempt *a, int rc, wf_unix_ms end, struct wf_err *err)
{
    const char *name = a->config->node.name;
    char when[WF_RFC3339_SIZE];
    g_autofree char *step =
        rc == WF_UNAVAILABLE
            ? g_strdup("Start a server that holds the CA key, then start this server again")
        : rc == WF_PERMISSION_DENIED
            ? g_strdup("Replace this server: run `watchfire cluster invite` with a new name")
            : g_strdup_printf("Where the CA key is, run `watchfire init --ca DIR --renew %s`, and "
                              "copy node.pem and node.key from DIR/nodes/%s",
                              name, name);
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_TLS,
                          "%s: the certificate has expired (%.10s), unless this machine's clock is "
                          "wrong. %s. It was not extended: %s",
                          a->config->tls.cert, wf_rfc3339(end, when), step, a->why.msg);
}

int wf_interim_prepare(const struct wf_config *config, struct wf_err *err)
{
    char path[PATH_MAX];
    g_autoptr(X509) cert = wf_pem_load_cert(config->tls.cert);
    wf_unix_ms now = wf_clock_unix_ms();
    (void)unlink(wf_credentials_interim_path(config, path));
    if (!cert || (!wf_pki_has_expired(cert, now) && !wf_pki_is_early(cert, now)))
        return WF_OK;
    wf_unix_ms end = wf_certificate_time(X509_get0_notAfter(cert));
    bool expired = end <= now;
    const char *fault = expired ? "has expired" : "is not valid yet";
    g_autofree struct attempt *a = g_new(struct attempt, 1);
    *a = (struct attempt){.config = config, .cert = cert, .now = now};
    wf_arena_init_sure(&a->arena);
    wf_buf_init(&a->pem, WF_PEM_MAX);
    int rc = obtain(a, expired);
    if (rc == WF_OK)
        rc = wf_file_write(path, a->pem.data, a->pem.len, 0600, true, &a->why);
    if (rc == WF_OK)
        wf_log(WF_LOG_WARN, "using an interim certificate until the cluster has a quorum",
               "by_this_clock_the_certificate", fault, NULL);
    else if (!expired)
        wf_log(WF_LOG_WARN,
               "the node's certificate is not valid yet: correct this machine's clock, or issue "
               "the certificate again",
               "file", config->tls.cert, NULL);
    wf_buf_free(&a->pem);
    wf_arena_free(&a->arena);
    return rc == WF_OK || !expired ? WF_OK : explain(a, rc, end, err);
}
