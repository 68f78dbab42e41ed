// SPDX-License-Identifier: Apache-2.0
#include "cluster/pki/pki.h"

#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/limits/api.h"
#include "base/text/host.h"
#include "net/tls/session.h"

enum { SERIAL_BITS = 127 };

static const char URI_SCHEME[] = "spiffe://";

// Fail with the text what and libcrypto's own reason.
static int crypto_fail(struct wf_err *err, const char *what)
{
    unsigned long e = ERR_peek_last_error();
    const char *why = e ? ERR_reason_error_string(e) : NULL;
    ERR_clear_error();
    return wf_fail(err, WF_INTERNAL, "%s: %s", what, why ? why : "out of memory");
}

void wf_pki_pair_free(struct wf_pki_pair *pair)
{
    EVP_PKEY_free(pair->key);
    X509_free(pair->cert);
    *pair = (struct wf_pki_pair){0};
}

// Set a random serial number. It must be positive and have at most 20 octets (RFC 5280 4.1.2.2).
// 127 random bits never repeat.
static bool set_serial(X509 *cert)
{
    BIGNUM *n = BN_new();
    bool ok = n && BN_rand(n, SERIAL_BITS, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) &&
              BN_to_ASN1_INTEGER(n, X509_get_serialNumber(cert));
    BN_free(n);
    return ok;
}

static bool add_extension(X509 *cert, X509V3_CTX *ctx, int nid, const char *value)
{
    X509_EXTENSION *ext = X509V3_EXT_nconf_nid(NULL, ctx, nid, value);
    bool ok = ext && X509_add_ext(cert, ext, -1);
    X509_EXTENSION_free(ext);
    return ok;
}

static bool push_name(GENERAL_NAMES *names, int type, const char *text)
{
    GENERAL_NAME *name = a2i_GENERAL_NAME(NULL, NULL, NULL, type, text, 0);
    if (name && sk_GENERAL_NAME_push(names, name) > 0)
        return true;
    GENERAL_NAME_free(name);
    return false;
}

// A host is an IP address if it reads as one, else a DNS name.
static bool push_host(GENERAL_NAMES *names, const char *host)
{
    bool ip = push_name(names, GEN_IPADD, host);
    ERR_clear_error();
    return ip || push_name(names, GEN_DNS, WF_HOST_ASCII(host));
}

static bool add_names(X509 *cert, const char *uri, const char *host, bool initial)
{
    // People who try a cluster on their own machine may use any of these names.
    static const char *const here[] = {"localhost", "127.0.0.1", "::1"};
    bool loopback = host && (initial || strncmp(host, "127.", 4) == 0 || strcmp(host, "::1") == 0 ||
                             strcmp(host, "localhost") == 0);
    GENERAL_NAMES *names = sk_GENERAL_NAME_new_null();
    bool ok = names && push_name(names, GEN_URI, uri) && (!host || push_host(names, host));
    for (size_t i = 0; ok && loopback && i < sizeof here / sizeof here[0]; i++)
        ok = strcmp(here[i], host) == 0 || push_host(names, here[i]);
    ok = ok && X509_add1_ext_i2d(cert, NID_subject_alt_name, names, 0, 0) == 1;
    sk_GENERAL_NAME_pop_free(names, GENERAL_NAME_free);
    return ok;
}

static bool set_subject(X509 *cert, const char *org, const char *common_name)
{
    X509_NAME *name = X509_get_subject_name(cert);
    return X509_NAME_add_entry_by_txt(name, "O", MBSTRING_UTF8, (const unsigned char *)org, -1, -1,
                                      0) &&
           X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_UTF8, (const unsigned char *)common_name,
                                      -1, -1, 0);
}

// Set the validity, but not beyond the end of the CA. A leaf that outlives its CA fails
// unexpectedly.
static bool set_validity(X509 *cert, const X509 *ca, wf_unix_ms start, wf_unix_ms end)
{
    if (!ASN1_TIME_set(X509_getm_notBefore(cert), (time_t)(start / 1000)) ||
        !ASN1_TIME_set(X509_getm_notAfter(cert), (time_t)(end / 1000)))
        return false;
    if (ca && ASN1_TIME_compare(X509_get0_notAfter(cert), X509_get0_notAfter(ca)) > 0)
        return X509_set1_notAfter(cert, X509_get0_notAfter(ca));
    return true;
}

struct profile {
    const char *basic, *usage, *extended;
};

// The one intermediate is the cross certificate of the next CA.
static const struct profile CA_PROFILE = {"critical,CA:TRUE,pathlen:1",
                                          "critical,keyCertSign,cRLSign", NULL};
static const struct profile LEAF_PROFILE = {"critical,CA:FALSE", "critical,digitalSignature",
                                            "serverAuth,clientAuth"};

static bool add_profile(X509 *cert, X509 *issuer, const struct profile *p)
{
    X509V3_CTX ctx;
    X509V3_set_ctx(&ctx, issuer, cert, NULL, NULL, 0);
    return add_extension(cert, &ctx, NID_basic_constraints, p->basic) &&
           add_extension(cert, &ctx, NID_key_usage, p->usage) &&
           (!p->extended || add_extension(cert, &ctx, NID_ext_key_usage, p->extended)) &&
           add_extension(cert, &ctx, NID_subject_key_identifier, "hash") &&
           add_extension(cert, &ctx, NID_authority_key_identifier, "keyid:always");
}

// Makes a key and its certificate, which ca signs. Without ca, the pair is a CA and signs itself.
static int make_pair(const struct wf_pki_pair *ca, const char *cluster, const char *name,
                     const char *uri, const struct wf_pki_terms *t, bool initial,
                     struct wf_pki_pair *out, struct wf_err *err)
{
    struct wf_pki_pair p = {.key = EVP_EC_gen("P-256"), .cert = X509_new()};
    const struct wf_pki_pair *issuer = ca ? ca : &p;
    bool ok = p.key && p.cert && X509_set_version(p.cert, X509_VERSION_3) && set_serial(p.cert) &&
              X509_set_pubkey(p.cert, p.key) && set_subject(p.cert, cluster, name) &&
              X509_set_issuer_name(p.cert, X509_get_subject_name(issuer->cert)) &&
              set_validity(p.cert, ca ? ca->cert : NULL, t->start, t->end) &&
              add_profile(p.cert, issuer->cert, ca ? &LEAF_PROFILE : &CA_PROFILE) &&
              add_names(p.cert, uri, t->host, initial) &&
              X509_sign(p.cert, issuer->key, EVP_sha256()) > 0;
    if (!ok) {
        wf_pki_pair_free(&p);
        return crypto_fail(err,
                           ca ? "cannot create a certificate" : "cannot create the cluster CA");
    }
    *out = p;
    return WF_OK;
}

static int make_ca(const char *cluster, const char *common_name, wf_unix_ms now, int days,
                   struct wf_pki_pair *out, struct wf_err *err)
{
    WF_ASSERT(days > 0);
    const struct wf_pki_terms t = {.start = now - WF_PKI_DAYS(365), .end = now + WF_PKI_DAYS(days)};
    char uri[200];
    snprintf(uri, sizeof uri, "%s%s", URI_SCHEME, cluster);
    return make_pair(NULL, cluster, common_name, uri, &t, true, out, err);
}

int wf_pki_make_ca(const char *cluster, int days, struct wf_pki_pair *out, struct wf_err *err)
{
    char common_name[WF_NODE_NAME_MAX + 32];
    snprintf(common_name, sizeof common_name, "%s cluster CA", cluster);
    return make_ca(cluster, common_name, wf_clock_unix_ms(), days, out, err);
}

int wf_pki_make_next_ca(const char *cluster, unsigned number, wf_unix_ms now,
                        struct wf_pki_pair *out, struct wf_err *err)
{
    char common_name[WF_NODE_NAME_MAX + 32];
    snprintf(common_name, sizeof common_name, "%.40s cluster CA %u", cluster, number);
    return make_ca(cluster, common_name, now, WF_PKI_CA_DAYS, out, err);
}

static int issue(const struct wf_pki_pair *ca, const struct wf_identity *id,
                 const struct wf_pki_terms *t, bool initial, struct wf_pki_pair *out,
                 struct wf_err *err)
{
    WF_ASSERT(ca->key && ca->cert);
    char uri[200];
    wf_identity_format(id, uri);
    return make_pair(ca, id->cluster, id->name, uri, t, initial, out, err);
}

int wf_pki_issue(const struct wf_pki_pair *ca, const struct wf_identity *id, const char *host,
                 int days, struct wf_pki_pair *out, struct wf_err *err)
{
    WF_ASSERT(days > 0);
    wf_unix_ms now = wf_clock_unix_ms();
    const struct wf_pki_terms t = {.start = now + (int64_t)WF_CERTIFICATE_AHEAD_S * 1000,
                                   .end = now + WF_PKI_DAYS(days),
                                   .host = host};
    return issue(ca, id, &t, false, out, err);
}

int wf_pki_issue_initial(const struct wf_pki_pair *ca, const struct wf_identity *id,
                         const char *host, int days, struct wf_pki_pair *out, struct wf_err *err)
{
    wf_unix_ms now = wf_clock_unix_ms();
    const struct wf_pki_terms t = {
        .start = now - WF_PKI_BACKDATE_MS, .end = now + WF_PKI_DAYS(days), .host = host};
    return issue(ca, id, &t, true, out, err);
}

int wf_pki_issue_with(const struct wf_pki_pair *ca, const struct wf_identity *id,
                      const struct wf_pki_terms *terms, struct wf_pki_pair *out, struct wf_err *err)
{
    int rc = issue(ca, id, terms, false, out, err);
    if (rc == WF_OK && terms->key && (rc = wf_pki_resign(ca, out->cert, terms, err)) != WF_OK)
        wf_pki_pair_free(out);
    return rc;
}

static bool replace_key(X509 *cert, X509 *issuer, EVP_PKEY *key)
{
    X509V3_CTX ctx;
    X509V3_set_ctx(&ctx, issuer, cert, NULL, NULL, 0);
    X509_EXTENSION_free(
        X509_delete_ext(cert, X509_get_ext_by_NID(cert, NID_subject_key_identifier, -1)));
    return X509_set_pubkey(cert, key) &&
           add_extension(cert, &ctx, NID_subject_key_identifier, "hash");
}

static bool replace_issuer(X509 *cert, X509 *issuer)
{
    X509V3_CTX ctx;
    X509V3_set_ctx(&ctx, issuer, cert, NULL, NULL, 0);
    X509_EXTENSION_free(
        X509_delete_ext(cert, X509_get_ext_by_NID(cert, NID_authority_key_identifier, -1)));
    return X509_set_issuer_name(cert, X509_get_subject_name(issuer)) &&
           add_extension(cert, &ctx, NID_authority_key_identifier, "keyid:always");
}

bool wf_pki_has_issued(const X509 *ca, X509 *cert)
{
    bool issued = ca && cert && X509_verify(cert, X509_get0_pubkey(ca)) == 1;
    ERR_clear_error();
    return issued;
}

bool wf_pki_covers(X509 *cert, const char *host)
{
    return X509_check_ip_asc(cert, host, 0) == 1 ||
           X509_check_host(cert, WF_HOST_ASCII(host), 0, X509_CHECK_FLAG_NEVER_CHECK_SUBJECT,
                           NULL) == 1;
}

static bool add_host(X509 *cert, const char *host)
{
    GENERAL_NAMES *names = X509_get_ext_d2i(cert, NID_subject_alt_name, NULL, NULL);
    bool ok = names && push_host(names, host) &&
              X509_add1_ext_i2d(cert, NID_subject_alt_name, names, 0, X509V3_ADD_REPLACE) == 1;
    sk_GENERAL_NAME_pop_free(names, GENERAL_NAME_free);
    return ok;
}

int wf_pki_resign(const struct wf_pki_pair *ca, X509 *cert, const struct wf_pki_terms *t,
                  struct wf_err *err)
{
    bool ok = (!t->host || wf_pki_covers(cert, t->host) || add_host(cert, t->host)) &&
              (t->same_serial || set_serial(cert)) &&
              set_validity(cert, ca->cert, t->start, t->end) &&
              (!t->key || replace_key(cert, ca->cert, t->key)) && replace_issuer(cert, ca->cert) &&
              X509_sign(cert, ca->key, EVP_sha256()) > 0;
    return ok ? WF_OK : crypto_fail(err, "cannot sign a certificate");
}

static struct wf_pki_terms dates_of(const X509 *cert)
{
    return (struct wf_pki_terms){.start = wf_certificate_time(X509_get0_notBefore(cert)),
                                 .end = wf_certificate_time(X509_get0_notAfter(cert))};
}

int wf_pki_cross_sign(const struct wf_pki_pair *ca, const X509 *next, struct wf_buf *out,
                      struct wf_err *err)
{
    const struct wf_pki_terms t = dates_of(next);
    X509 *copy = X509_dup(next);
    int rc = copy ? wf_pki_resign(ca, copy, &t, err) : crypto_fail(err, "cannot copy the new CA");
    if (rc == WF_OK)
        rc = wf_pki_cert_pem(copy, out, err);
    X509_free(copy);
    return rc;
}

bool wf_pki_is_early(const X509 *cert, wf_unix_ms now)
{
    return dates_of(cert).start > now + WF_CLOCK_SKEW_MS;
}

bool wf_pki_has_expired(const X509 *cert, wf_unix_ms now)
{
    return dates_of(cert).end <= now;
}

struct wf_pki_terms wf_pki_renewal_terms(const X509 *cert, wf_unix_ms now, int days)
{
    enum {
        LIFETIME_DAYS = 824
    }; // Apple's clients reject server certificates of more than 825 days
    const struct wf_pki_terms old = dates_of(cert);
    wf_unix_ms end = now + WF_PKI_DAYS(days), backdated = now - WF_PKI_BACKDATE_MS;
    if (wf_pki_is_early(cert, now)) // now may be the time that is wrong, so the end stays
        return (struct wf_pki_terms){.start = backdated, .end = MAX(end, old.end)};
    wf_unix_ms start = MIN(backdated, end - WF_PKI_DAYS(LIFETIME_DAYS));
    return (struct wf_pki_terms){.start = MAX(old.start, start), .end = end};
}

struct wf_pki_terms wf_pki_interim_terms(const X509 *cert, wf_unix_ms now)
{
    enum { INTERIM_DAYS = 30 };
    const wf_unix_ms before_any_revocation = 946684800000; // 2000-01-01
    struct wf_pki_terms t = dates_of(cert);
    t.same_serial = true;
    t.end = MAX(t.end, now + WF_PKI_DAYS(INTERIM_DAYS));
    if (wf_pki_is_early(cert, now))
        t.start = before_any_revocation;
    return t;
}

int wf_pki_cluster(const X509 *ca, char out[WF_NODE_NAME_MAX + 1], struct wf_err *err)
{
    GENERAL_NAMES *names = X509_get_ext_d2i(ca, NID_subject_alt_name, NULL, NULL);
    bool found = false;
    for (int i = 0; !found && i < sk_GENERAL_NAME_num(names); i++) {
        const GENERAL_NAME *name = sk_GENERAL_NAME_value(names, i);
        if (name->type != GEN_URI)
            continue;
        const char *uri = (const char *)ASN1_STRING_get0_data(name->d.ia5);
        size_t len = (size_t)ASN1_STRING_length(name->d.ia5), scheme = strlen(URI_SCHEME);
        if (len <= scheme || len - scheme > WF_NODE_NAME_MAX ||
            memcmp(uri, URI_SCHEME, scheme) != 0)
            continue;
        memcpy(out, uri + scheme, len - scheme);
        out[len - scheme] = '\0';
        found = strlen(out) == len - scheme && !strchr(out, '/');
    }
    sk_GENERAL_NAME_pop_free(names, GENERAL_NAME_free);
    if (!found)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "this CA names no cluster: it was not made by `watchfire init`");
    return WF_OK;
}

static int take_pem(BIO *bio, bool ok, struct wf_buf *out, struct wf_err *err)
{
    char *data = NULL;
    long len = ok ? BIO_get_mem_data(bio, &data) : 0;
    if (ok && wf_buf_append(out, data, (size_t)len) != WF_OK)
        ok = false;
    BIO_free(bio);
    return ok ? WF_OK : crypto_fail(err, "cannot write PEM");
}

int wf_pki_cert_pem(const X509 *cert, struct wf_buf *out, struct wf_err *err)
{
    BIO *bio = BIO_new(BIO_s_mem());
    return take_pem(bio, bio && PEM_write_bio_X509(bio, cert), out, err);
}

int wf_pki_key_pem(EVP_PKEY *key, struct wf_buf *out, struct wf_err *err)
{
    BIO *bio = BIO_new(BIO_s_secmem() ? BIO_s_secmem() : BIO_s_mem());
    return take_pem(bio, bio && PEM_write_bio_PKCS8PrivateKey(bio, key, NULL, NULL, 0, NULL, NULL),
                    out, err);
}

int wf_pki_parse(const struct wf_buf *cert_pem, const struct wf_buf *key_pem,
                 struct wf_pki_pair *out, struct wf_err *err)
{
    BIO *cert = BIO_new_mem_buf(cert_pem->data, (int)cert_pem->len);
    BIO *key = BIO_new_mem_buf(key_pem->data, (int)key_pem->len);
    struct wf_pki_pair pair = {0};
    if (cert && key) {
        pair.cert = PEM_read_bio_X509(cert, NULL, NULL, NULL);
        pair.key = PEM_read_bio_PrivateKey(key, NULL, NULL, NULL);
    }
    BIO_free(cert);
    BIO_free(key);
    if (pair.cert && pair.key && X509_check_private_key(pair.cert, pair.key) == 1) {
        *out = pair;
        return WF_OK;
    }
    int rc = crypto_fail(err, "cannot read certificate and key");
    wf_pki_pair_free(&pair);
    return rc;
}
