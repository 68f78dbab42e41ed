// SPDX-License-Identifier: Apache-2.0
#include "cluster/pki/pem.h"

#include <errno.h>
#include <limits.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_write.h"
#include "base/volume.h"
#include "cluster/pki/pki.h"
#include "net/tls/revoked.h"
#include "net/tls/session.h"

static X509 *read_cert(BIO *bio)
{
    char no_password[] = "";
    X509 *cert = bio ? PEM_read_bio_X509(bio, NULL, NULL, no_password) : NULL;
    BIO_free(bio);
    ERR_clear_error();
    return cert;
}

X509 *wf_pem_cert(const char *text)
{
    return read_cert(BIO_new_mem_buf(text, -1));
}

X509 *wf_pem_load_cert(const char *path)
{
    return read_cert(BIO_new_file(path, "re"));
}

STACK_OF(X509) *wf_pem_load_certs(const char *path)
{
    char no_password[] = "";
    STACK_OF(X509) *all = sk_X509_new_null();
    BIO *bio = BIO_new_file(path, "re");
    for (X509 *cert; all && bio && (cert = PEM_read_bio_X509_AUX(bio, NULL, NULL, no_password));)
        if (sk_X509_push(all, cert) <= 0)
            X509_free(cert);
    BIO_free(bio);
    ERR_clear_error();
    return all;
}

X509 *wf_pem_load_issuer(const char *ca_file, const char *cert_file)
{
    STACK_OF(X509) *all = wf_pem_load_certs(ca_file);
    X509 *cert = wf_pem_load_cert(cert_file), *issuer = NULL;
    for (int i = 0; !issuer && i < sk_X509_num(all); i++)
        if (wf_pki_has_issued(sk_X509_value(all, i), cert))
            issuer = sk_X509_delete(all, i);
    sk_X509_pop_free(all, X509_free);
    X509_free(cert);
    return issuer;
}

EVP_PKEY *wf_pem_public_key(const char *text)
{
    // Every P-256 key starts like this. Other keys are not decoded, which can be slow (net/tls/chain.h).
    static const char p256[] = "-----BEGIN PUBLIC KEY-----\nMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE";
    enum { P256_PEM_SIZE = 178 };
    if (strncmp(text, p256, strlen(p256)) != 0 || strlen(text) > P256_PEM_SIZE)
        return NULL;
    BIO *bio = BIO_new_mem_buf(text, -1);
    EVP_PKEY *key = bio ? PEM_read_bio_PUBKEY(bio, NULL, NULL, NULL) : NULL;
    BIO_free(bio);
    ERR_clear_error();
    return key;
}

EVP_PKEY *wf_pem_load_key(const char *path)
{
    char no_password[] = "";
    BIO *bio = BIO_new_file(path, "re");
    EVP_PKEY *key = bio ? PEM_read_bio_PrivateKey(bio, NULL, NULL, no_password) : NULL;
    BIO_free(bio);
    ERR_clear_error();
    return key;
}

int wf_pem_load_ca(const char *dir, struct wf_pki_pair *ca, struct wf_err *err)
{
    char cert[PATH_MAX], key[PATH_MAX];
    snprintf(cert, sizeof cert, "%s/ca/ca.pem", dir);
    snprintf(key, sizeof key, "%s/ca/ca.key", dir);
    if (access(key, R_OK) != 0)
        return wf_fail_errno(err, errno, "cannot read %s", key);
    *ca = (struct wf_pki_pair){.key = wf_pem_load_key(key), .cert = wf_pem_load_cert(cert)};
    bool match = ca->key && ca->cert && X509_check_private_key(ca->cert, ca->key) == 1;
    if (match && X509_cmp_current_time(X509_get0_notAfter(ca->cert)) > 0)
        return WF_OK;
    wf_pki_pair_free(ca);
    ERR_clear_error();
    return wf_fail(err, WF_FAILED_PRECONDITION, "%s %s", cert,
                   match ? "has expired: see docs/operate/certificates.md"
                         : "is missing or does not match ca.key");
}

int wf_pem_load_private_ca(const char *dir, struct wf_pki_pair *ca, struct wf_err *err)
{
    char key[PATH_MAX];
    struct stat st;
    snprintf(key, sizeof key, "%s/ca/ca.key", dir);
    if (stat(key, &st) == 0 && (st.st_mode & (S_IROTH | S_IWOTH)) && !wf_is_mounted_secret(key))
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "all users can read or write %s: run `chmod o-rw` on it", key);
    return wf_pem_load_ca(dir, ca, err);
}

bool wf_pem_is_revoked(const char *path, struct wf_revoked *revoked)
{
    struct wf_identity id;
    X509 *cert = revoked ? wf_pem_load_cert(path) : NULL;
    bool listed = cert && wf_certificate_identity(cert, &id, NULL) == WF_OK &&
                  wf_revoked_has(revoked, cert, &id);
    X509_free(cert);
    return listed;
}

int wf_pem_store_cert(const char *path, const X509 *cert, struct wf_err *err)
{
    WF_SCOPED_BUF(pem, WF_PEM_MAX);
    int rc = wf_pki_cert_pem(cert, &pem, err);
    return rc == WF_OK ? wf_file_write(path, pem.data, pem.len, 0644, true, err) : rc;
}

static int write_key(const char *path, EVP_PKEY *key, bool replace, struct wf_err *err)
{
    WF_SCOPED_BUF(pem, WF_PEM_MAX);
    int rc = wf_pki_key_pem(key, &pem, err);
    if (rc != WF_OK)
        return rc;
    rc = wf_file_write(path, pem.data, pem.len, 0600, replace, err);
    OPENSSL_cleanse(pem.data, pem.len);
    return rc;
}

int wf_pem_store_key(const char *path, EVP_PKEY *key, struct wf_err *err)
{
    return write_key(path, key, true, err);
}

static int create_key(const char *path, EVP_PKEY **key, struct wf_err *err)
{
    *key = EVP_EC_gen("P-256");
    return *key ? write_key(path, *key, false, err)
                : wf_fail(err, WF_INTERNAL, "cannot create a key for %s", path);
}

int wf_pem_ensure_key(const char *path, struct wf_buf *out, struct wf_err *err)
{
    EVP_PKEY *key = wf_pem_load_key(path);
    int rc = key ? WF_OK : create_key(path, &key, err);
    BIO *bio = BIO_new(BIO_s_mem());
    char *data = NULL;
    long n =
        rc == WF_OK && bio && PEM_write_bio_PUBKEY(bio, key) ? BIO_get_mem_data(bio, &data) : 0;
    if (rc == WF_OK && (n <= 0 || wf_buf_append(out, data, (size_t)n) != WF_OK))
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    BIO_free(bio);
    EVP_PKEY_free(key);
    return rc;
}
