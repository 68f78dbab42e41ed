// SPDX-License-Identifier: Apache-2.0
#include "net/tls/pinned.h"

#include <errno.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

enum { DAY_S = 86400, VALID_DAYS = 30 };

static bool sign_for_localhost(X509 *cert, EVP_PKEY *key)
{
    X509_NAME *name = X509_get_subject_name(cert);
    X509_EXTENSION *host = X509V3_EXT_conf_nid(NULL, NULL, NID_subject_alt_name, "DNS:localhost");
    bool ok = host && X509_set_version(cert, X509_VERSION_3) &&
              ASN1_INTEGER_set(X509_get_serialNumber(cert), 1) &&
              X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, (const uint8_t *)"watchfire", -1,
                                         -1, 0) &&
              X509_set_issuer_name(cert, name) &&
              X509_gmtime_adj(X509_getm_notBefore(cert), -DAY_S) &&
              X509_gmtime_adj(X509_getm_notAfter(cert), VALID_DAYS * DAY_S) &&
              X509_set_pubkey(cert, key) && X509_add_ext(cert, host, -1) &&
              X509_sign(cert, key, EVP_sha256());
    X509_EXTENSION_free(host);
    return ok;
}

// wf_tls_load() verifies our own certificate, so it is among the trusted ones.
static bool write_credentials(int own_fd, int trusted_fd, const char *client_pem)
{
    BIO *own = BIO_new_fd(own_fd, BIO_NOCLOSE), *trusted = BIO_new_fd(trusted_fd, BIO_NOCLOSE);
    EVP_PKEY *key = EVP_EC_gen("P-256");
    X509 *cert = X509_new();
    bool ok = own && trusted && key && cert && sign_for_localhost(cert, key) &&
              PEM_write_bio_X509(own, cert) &&
              PEM_write_bio_PrivateKey(own, key, NULL, NULL, 0, NULL, NULL) &&
              PEM_write_bio_X509(trusted, cert) && BIO_puts(trusted, client_pem) > 0;
    X509_free(cert);
    EVP_PKEY_free(key);
    BIO_free(own);
    BIO_free(trusted);
    return ok;
}

static int load(struct wf_tls **out, int own_fd, int trusted_fd, struct wf_err *err)
{
    char own[32], trusted[32];
    snprintf(own, sizeof own, "/proc/self/fd/%d", own_fd);
    snprintf(trusted, sizeof trusted, "/proc/self/fd/%d", trusted_fd);
    const struct wf_tls_options options = {.ca_file = trusted, .cert_file = own, .key_file = own};
    int rc = wf_tls_load(out, &options, err);
    if (rc != WF_OK)
        return rc;
    SSL *ssl = wf_tls_new_ssl(*out, true);
    if (!ssl) {
        wf_tls_unref(*out);
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for TLS");
    }
    SSL_CTX_set_verify(SSL_get_SSL_CTX(ssl), SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT,
                       NULL);
    SSL_free(ssl);
    return WF_OK;
}

int wf_tls_pinned(struct wf_tls **out, const char *client_pem, struct wf_err *err)
{
    int own = memfd_create("own", MFD_CLOEXEC), trusted = memfd_create("trusted", MFD_CLOEXEC), rc;
    if (own < 0 || trusted < 0)
        rc = wf_fail_errno(err, errno, "cannot create a file in memory");
    else if (!write_credentials(own, trusted, client_pem))
        rc = wf_fail(err, WF_INTERNAL, "cannot create a certificate for localhost");
    else
        rc = load(out, own, trusted, err);
    if (own >= 0)
        close(own);
    if (trusted >= 0)
        close(trusted);
    return rc;
}
