// SPDX-License-Identifier: Apache-2.0
#include "cluster/pki/renewal.h"

#include <errno.h>
#include <limits.h>
#include <openssl/err.h>
#include <pthread.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/file_write.h"
#include "cluster/pki/cluster_file.h"
#include "cluster/pki/pem.h"
#include "net/tls/chain.h"
#include "net/tls/revoked.h"
#include "net/tls/session.h"

static pthread_mutex_t files_lock = PTHREAD_MUTEX_INITIALIZER;

static const char *next_of(const char *path, char out[PATH_MAX])
{
    snprintf(out, PATH_MAX, "%s.next", path);
    return out;
}

static int put_in_place(const char *path, struct wf_err *err)
{
    char next[PATH_MAX];
    if (rename(next_of(path, next), path) != 0)
        return wf_fail_errno(err, errno, "cannot replace %s", path);
    return wf_file_sync_parent(path, err);
}

static bool is_node(const struct wf_identity *id, const char *name)
{
    return id->kind == WF_ID_NODE && strcmp(id->name, name) == 0;
}

int wf_renewal_prepare(const struct wf_tls_options *files, struct wf_buf *certificate,
                       struct wf_buf *public_key, struct wf_err *err)
{
    char next[PATH_MAX];
    wf_renewal_recover(files);
    pthread_mutex_lock(&files_lock);
    X509 *cert = wf_pem_load_cert(files->cert_file); // the file may also contain the private key
    int rc = cert ? wf_pki_cert_pem(cert, certificate, err)
                  : wf_fail(err, WF_FAILED_PRECONDITION, "cannot read %s", files->cert_file);
    if (rc == WF_OK && wf_pem_ensure_key(next_of(files->key_file, next), public_key, err) != WF_OK)
        rc = wf_wrap(err, WF_FAILED_PRECONDITION,
                     "the server needs write access to the directory of tls.key and tls.cert");
    pthread_mutex_unlock(&files_lock);
    X509_free(cert);
    return rc;
}

static int sign(const struct wf_pki_pair *ca, X509 *cert, const char *node, const char *address,
                const char *public_key, wf_unix_ms now, int days, struct wf_buf *out,
                struct wf_err *err)
{
    char host[WF_ADDRESS_MAX + 1];
    if (wf_cluster_host(address, host, err) != WF_OK)
        return WF_INVALID_ARGUMENT;
    EVP_PKEY *key = wf_pem_public_key(public_key);
    struct wf_identity id;
    int rc;
    if (cert && key && wf_certificate_identity(cert, &id, NULL) == WF_OK && is_node(&id, node)) {
        struct wf_pki_terms terms = wf_pki_renewal_terms(cert, now, days);
        terms.key = key;
        terms.host = host;
        rc = wf_pki_resign(ca, cert, &terms, err);
    } else {
        rc = wf_fail(err, WF_FAILED_PRECONDITION,
                     "the answer has no certificate and key of %s: check the member's address",
                     node);
    }
    EVP_PKEY_free(key);
    return rc == WF_OK ? wf_pki_cert_pem(cert, out, err) : rc;
}

int wf_renewal_sign(const struct wf_pki_pair *ca, const char *node, const char *address,
                    const char *certificate, const char *public_key, wf_unix_ms now, int days,
                    struct wf_buf *out, struct wf_err *err)
{
    X509 *cert = wf_chain_pem_is_usual(certificate) ? wf_pem_cert(certificate) : NULL;
    int rc = cert && !wf_pki_has_issued(ca->cert, cert)
                 ? wf_fail(err, WF_FAILED_PRECONDITION, "its certificate was issued by another CA")
                 : sign(ca, cert, node, address, public_key, now, days, out, err);
    X509_free(cert);
    return rc;
}

static int validate(const struct wf_tls_options *files, const char *node, wf_unix_ms *expires,
                    struct wf_err *err)
{
    struct wf_tls *tls = NULL;
    if (wf_tls_load(&tls, files, err) != WF_OK)
        return wf_wrap(err, WF_INVALID_ARGUMENT, "the server keeps its old certificate");
    bool usable = is_node(wf_tls_identity(tls), node) && !wf_tls_is_revoked(tls);
    *expires = wf_tls_expires(tls);
    bool early = wf_pki_is_early(wf_tls_certificate(tls), wf_revoked_time(files->revoked, false));
    wf_tls_unref(tls);
    if (early)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "the new certificate is not valid yet: correct the clock of the machine "
                       "that issued it");
    return usable ? WF_OK
                  : wf_fail(err, WF_INVALID_ARGUMENT,
                            "the new certificate is revoked, or is not for server %s", node);
}

int wf_renewal_install(const struct wf_tls_options *files, const char *node,
                       const char *certificate, wf_unix_ms *expires, struct wf_err *err)
{
    char cert[PATH_MAX], key[PATH_MAX];
    struct wf_tls_options next = *files;
    next.cert_file = next_of(files->cert_file, cert);
    next.key_file = next_of(files->key_file, key);
    if (!*certificate || !wf_chain_pem_is_usual(certificate))
        return wf_fail(err, WF_INVALID_ARGUMENT, "certificate must be a certificate in PEM format");
    pthread_mutex_lock(&files_lock);
    int rc =
        access(key, F_OK) == 0
            ? wf_file_write(cert, certificate, strlen(certificate), 0644, true, err)
            : wf_fail(err, WF_FAILED_PRECONDITION, "no renewal is in progress: start it again");
    if (rc == WF_OK) {
        rc = validate(&next, node, expires, err);
        if (rc != WF_OK)
            unlink(cert);
    }
    if (rc == WF_OK)
        rc = put_in_place(files->key_file, err);
    if (rc == WF_OK)
        rc = put_in_place(files->cert_file, err);
    pthread_mutex_unlock(&files_lock);
    return rc;
}

int wf_renewal_renew(const struct wf_tls_options *files, const struct wf_pki_pair *ca,
                     const char *chain, const char *node, const char *address, wf_unix_ms now,
                     int days, struct wf_err *err)
{
    char next[PATH_MAX];
    WF_SCOPED_BUF(old, WF_PEM_MAX);
    WF_SCOPED_BUF(key, WF_PEM_MAX);
    WF_SCOPED_BUF(renewed, WF_PEM_MAX);
    wf_unix_ms expires;
    // A key that an earlier attempt has left may be on a stolen copy of the disk.
    pthread_mutex_lock(&files_lock);
    if (access(next_of(files->key_file, next), F_OK) == 0) {
        (void)unlink(next_of(files->cert_file, next));
        (void)unlink(next_of(files->key_file, next));
    }
    pthread_mutex_unlock(&files_lock);
    int rc = wf_renewal_prepare(files, &old, &key, err);
    if (rc != WF_OK)
        return rc;
    X509 *cert = wf_pem_cert(wf_buf_text(&old));
    rc = sign(ca, cert, node, address, wf_buf_text(&key), now, days, &renewed, err);
    X509_free(cert);
    wf_buf_puts(&renewed, chain);
    return rc == WF_OK ? wf_renewal_install(files, node, wf_buf_text(&renewed), &expires, err) : rc;
}

void wf_renewal_recover(const struct wf_tls_options *files)
{
    char next[PATH_MAX];
    struct wf_err ignored; // loading the files reports the mismatch
    pthread_mutex_lock(&files_lock);
    bool key_installed = access(next_of(files->key_file, next), F_OK) != 0;
    X509 *cert = key_installed ? wf_pem_load_cert(next_of(files->cert_file, next)) : NULL;
    EVP_PKEY *key = cert ? wf_pem_load_key(files->key_file) : NULL;
    if (key && X509_check_private_key(cert, key) == 1)
        (void)put_in_place(files->cert_file, &ignored);
    pthread_mutex_unlock(&files_lock);
    ERR_clear_error();
    X509_free(cert);
    EVP_PKEY_free(key);
}
