// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/renewer.h"

#include <glib.h>
#include <pthread.h>
#include <stdatomic.h>
#include <string.h>

#include "base/file_write.h"
#include "base/telemetry/log.h"
#include "daemon/admin/ask_peer.h"
#include "pki/endpoints.h"
#include "pki/pem.h"
#include "pki/renewal.h"
#include "proto/time.h"
#include "state/members/members.h"
#include "tls/session.h"

enum {
    DUE_DAYS = 120, // before a certificate expires
    DAY_MS = 24 * 3600 * 1000,
    FIRST_CHECK_S = 3, // also the first retry; the delay then doubles
    CHECK_EVERY_S = 3600,
    REQUEST_TIMEOUT_MS = 3000,
    TICKS_PER_S = 4,
};

struct wf_renewer {
    const struct wf_config *config;
    const struct wf_enrollment *enrollment;
    struct wf_state_reader *reader;
    struct wf_cluster_file cluster; // only the members are set
    pthread_t thread;
    atomic_bool stopping;
};

// A certificate cannot outlast the CA, so renewing one that ends with the CA gains nothing.
static bool is_due(const struct wf_pki_pair *ca, wf_unix_ms expires)
{
    return expires < wf_clock_unix_ms() + (int64_t)DUE_DAYS * DAY_MS &&
           expires < wf_certificate_time(X509_get0_notAfter(ca->cert));
}

// Returns INT64_MAX if the file has no certificate.
static wf_unix_ms expiry_of(const char *path)
{
    X509 *cert = wf_pem_load_cert(path);
    wf_unix_ms expires = cert ? wf_certificate_time(X509_get0_notAfter(cert)) : INT64_MAX;
    X509_free(cert);
    return expires;
}

static bool lacks_address(const char *path, const char *address)
{
    char host[WF_ADDRESS_MAX + 1];
    struct wf_err ignored;
    X509 *cert = wf_pem_load_cert(path);
    bool lacks =
        cert && wf_cluster_host(address, host, &ignored) == WF_OK && !wf_pki_covers(cert, host);
    X509_free(cert);
    return lacks;
}

static bool report(const char *name, int rc, const struct wf_err *err)
{
    if (rc == WF_OK)
        wf_log(WF_LOG_INFO, "certificate renewed", "of", name, NULL);
    else
        wf_log(WF_LOG_WARN, "cannot renew a certificate", "of", name, "why", err->msg, NULL);
    return rc == WF_OK;
}

static bool renew_self(const struct wf_pki_pair *ca, const struct wf_tls_options *files,
                       const struct wf_config *config)
{
    const char *name = config->node.name;
    WF_SCOPED_BUF(old, WF_PEM_MAX);
    WF_SCOPED_BUF(key, WF_PEM_MAX);
    WF_SCOPED_BUF(renewed, WF_PEM_MAX);
    wf_unix_ms expires;
    struct wf_err err;
    int rc = wf_renewal_prepare(files, &old, &key, &err);
    if (rc == WF_OK)
        rc = wf_renewal_sign(ca, name, config->advertise, wf_buf_text(&old), wf_buf_text(&key),
                             WF_RENEWAL_DAYS, &renewed, &err);
    if (rc == WF_OK)
        rc = wf_renewal_install(files, name, wf_buf_text(&renewed), &expires, &err);
    return report(name, rc, &err);
}

void wf_renew_if_expired(const struct wf_config *config, const struct wf_enrollment *e)
{
    struct wf_pki_pair ca = {0};
    struct wf_err ignored; // the start then fails and names the expired certificate
    if (e->ca_dir && expiry_of(e->files.cert_file) <= wf_clock_unix_ms() &&
        wf_pem_load_private_ca(e->ca_dir, &ca, &ignored) == WF_OK)
        renew_self(&ca, &e->files, config);
    wf_pki_pair_free(&ca);
}

// The handshake refuses a member whose certificate is revoked.
static bool renew_peer(const struct wf_pki_pair *ca, struct wf_tls *tls,
                       const struct wf_cluster_member *m)
{
    Wf__InstallCertificateRequest request = WF__INSTALL_CERTIFICATE_REQUEST__INIT;
    struct wf_peer_call prepare = {.address = m->address,
                                   .node = m->name,
                                   .path = WF_RENEWAL_PREPARE_PATH,
                                   .response_type = &wf__prepare_renewal_response__descriptor,
                                   .timeout_ms = REQUEST_TIMEOUT_MS};
    struct wf_peer_call install = prepare;
    install.path = WF_RENEWAL_INSTALL_PATH;
    install.request = &request.base;
    install.response_type = &wf__install_certificate_response__descriptor;
    WF_SCOPED_BUF(renewed, WF_PEM_MAX);
    struct wf_err err;
    int rc = wf_ask_peer(tls, &prepare, &err);
    const Wf__PrepareRenewalResponse *p = (const void *)prepare.response;
    if (rc == WF_OK)
        rc = wf_renewal_sign(ca, m->name, m->address, p->certificate, p->public_key,
                             WF_RENEWAL_DAYS, &renewed, &err);
    request.certificate = wf_buf_text(&renewed);
    if (rc == WF_OK)
        rc = wf_ask_peer(tls, &install, &err);
    protobuf_c_message_free_unpacked(prepare.response, NULL);
    protobuf_c_message_free_unpacked(install.response, NULL);
    return report(m->name, rc, &err);
}

// This and the following checks return false if they should be repeated soon.
static bool check_peer(const struct wf_pki_pair *ca, struct wf_tls *tls,
                       const struct wf_cluster_member *m)
{
    Wf__GetClusterStatusResponse *s = NULL;
    struct wf_err ignored; // self-monitoring reports members that are down
    if (wf_ask_status(tls, m->address, REQUEST_TIMEOUT_MS, &s, &ignored) != WF_OK)
        return false;
    bool due = s->certificate_expires_at && is_due(ca, wf_timestamp_ms(s->certificate_expires_at));
    wf__get_cluster_status_response__free_unpacked(s, NULL);
    return !due || renew_peer(ca, tls, m);
}

static bool check_self(const struct wf_renewer *r, const struct wf_pki_pair *ca)
{
    const struct wf_tls_options *files = &r->enrollment->files;
    bool due = is_due(ca, expiry_of(files->cert_file)) ||
               lacks_address(files->cert_file, r->config->advertise);
    if (!due || wf_pem_is_revoked(files->cert_file, files->revoked))
        return true;
    bool renewed = renew_self(ca, files, r->config);
    if (renewed)
        r->enrollment->reload();
    return renewed;
}

// The admin keeps the key, so that a running CLI never sees two files that do not match.
static bool check_admin(const struct wf_enrollment *e, const struct wf_pki_pair *ca)
{
    g_autofree char *path = g_build_filename(e->ca_dir, "admin", "user.pem", NULL);
    struct wf_err err;
    if (!is_due(ca, expiry_of(path)) || wf_pem_is_revoked(path, e->files.revoked))
        return true;
    X509 *cert = wf_pem_load_cert(path);
    if (!cert)
        return false;
    int rc = wf_pki_reissue(ca, cert, NULL, NULL, WF_RENEWAL_DAYS, &err);
    if (rc == WF_OK)
        rc = wf_pem_store_cert(path, cert, &err);
    X509_free(cert);
    return report(path, rc, &err);
}

static bool check_all(const struct wf_renewer *r)
{
    struct wf_pki_pair ca = {0};
    struct wf_tls *tls = NULL;
    struct wf_err err;
    if (wf_pem_load_private_ca(r->enrollment->ca_dir, &ca, &err) != WF_OK) {
        wf_log(WF_LOG_WARN, "certificates are not renewed automatically", "why", err.msg, NULL);
        return false;
    }
    bool done = check_self(r, &ca);
    done &= check_admin(r->enrollment, &ca);
    done &= wf_tls_load(&tls, &r->enrollment->files, &err) == WF_OK;
    for (unsigned i = 0; tls && i < r->cluster.n_members && !r->stopping; i++)
        if (strcmp(r->cluster.members[i].name, r->config->node.name) != 0)
            done &= check_peer(&ca, tls, &r->cluster.members[i]);
    wf_tls_unref(tls);
    wf_pki_pair_free(&ca);
    return done;
}

// `watchfire init --ca DIR --user NAME` takes the endpoints from this file.
static int update_cluster_file(const struct wf_renewer *r, struct wf_err *err)
{
    g_autofree char *path = g_build_filename(r->enrollment->ca_dir, "cluster.yaml", NULL);
    struct wf_cluster_file file;
    WF_SCOPED_BUF(text, WF_PEM_MAX);
    int rc = wf_cluster_file_load(&file, path, err);
    if (rc != WF_OK)
        return rc;
    unsigned before = file.n_members;
    for (unsigned i = 0; i < r->cluster.n_members; i++)
        (void)wf_cluster_file_add(&file, &r->cluster.members[i], false, err); // unless it is listed
    wf_cluster_file_write(&file, &text);
    return file.n_members == before || text.failed
               ? WF_OK
               : wf_file_write(path, text.data, text.len, 0644, true, err);
}

static void add_member(void *cluster, const Wf__Member *m)
{
    wf_endpoints_add(cluster, m->name, m->region, m->address);
}

static void follow_members(struct wf_renewer *r)
{
    struct wf_cluster_file now = {0};
    struct wf_err err;
    if (wf_state_read_members(r->reader, add_member, &now, &err) != WF_OK ||
        memcmp(now.members, r->cluster.members, sizeof now.members) == 0)
        return;
    r->cluster = now;
    g_autofree char *path = g_build_filename(r->enrollment->ca_dir, "admin", "config.yaml", NULL);
    if (wf_endpoints_update(path, &now, &err) != WF_OK || update_cluster_file(r, &err) != WF_OK)
        wf_log(WF_LOG_WARN, "cannot update the list of endpoints", "why", err.msg, NULL);
}

static void *run(void *arg)
{
    struct wf_renewer *r = arg;
    unsigned retry_s = FIRST_CHECK_S, ticks_left = FIRST_CHECK_S * TICKS_PER_S;
    for (; !r->stopping; g_usleep(G_USEC_PER_SEC / TICKS_PER_S)) {
        follow_members(r);
        if (--ticks_left > 0)
            continue;
        bool done = check_all(r) && r->cluster.n_members > 0;
        ticks_left = (done ? CHECK_EVERY_S : retry_s) * TICKS_PER_S;
        retry_s = done ? FIRST_CHECK_S : MIN(2 * retry_s, CHECK_EVERY_S);
    }
    return NULL;
}

int wf_renewer_start(struct wf_renewer **out, const struct wf_config *config,
                     const struct wf_enrollment *e, const struct wf_state *state,
                     struct wf_err *err)
{
    if (!e->ca_dir)
        return WF_OK;
    g_autofree struct wf_renewer *r = g_new0(struct wf_renewer, 1);
    r->config = config;
    r->enrollment = e;
    int rc = wf_state_reader_open(&r->reader, state, err);
    if (rc != WF_OK)
        return rc;
    int failure = pthread_create(&r->thread, NULL, run, r);
    if (failure != 0) {
        wf_state_reader_close(r->reader);
        return wf_fail_errno(err, failure, "cannot start the certificate renewal thread");
    }
    *out = g_steal_pointer(&r);
    return WF_OK;
}

void wf_renewer_stop(struct wf_renewer *r)
{
    if (!r)
        return;
    r->stopping = true;
    pthread_join(r->thread, NULL);
    wf_state_reader_close(r->reader);
    g_free(r);
}
