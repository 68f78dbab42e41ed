// SPDX-License-Identifier: Apache-2.0
#include "daemon/acme/crypto.h"

#include <cjose/cjose.h>
#include <glib.h>
#include <openssl/core_names.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <string.h>

#include "base/text/base64.h"

#define ACME_IDENTIFIER_OID "1.3.6.1.5.5.7.1.31"

enum { FIELD_SIZE = 32, DAY_SECONDS = 86400 };

static char *base64url(const uint8_t *data, size_t len)
{
    return wf_base64_url(data, len, g_malloc((4 * len + 2) / 3 + 1));
}

static EVP_PKEY *generate(void)
{
    return EVP_PKEY_Q_keygen(NULL, NULL, "EC", "P-256");
}

bool wf_acme_generate_key(char pem[WF_ACME_KEY_SIZE])
{
    EVP_PKEY *key = generate();
    BIO *out = BIO_new(BIO_s_secmem());
    memset(pem, 0, WF_ACME_KEY_SIZE);
    bool ok = key && out && PEM_write_bio_PrivateKey(out, key, NULL, NULL, 0, NULL, NULL) &&
              BIO_read(out, pem, WF_ACME_KEY_SIZE - 1) > 0;
    BIO_free(out);
    EVP_PKEY_free(key);
    return ok;
}

static bool get_parameter(const EVP_PKEY *key, const char *name, uint8_t out[FIELD_SIZE])
{
    BIGNUM *n = NULL;
    bool ok = EVP_PKEY_get_bn_param(key, name, &n) && BN_bn2binpad(n, out, FIELD_SIZE) > 0;
    BN_clear_free(n);
    return ok;
}

// The canonical form, from which the thumbprint is computed (RFC 7638).
static char *public_jwk(const EVP_PKEY *key)
{
    uint8_t x[FIELD_SIZE], y[FIELD_SIZE];
    if (!get_parameter(key, OSSL_PKEY_PARAM_EC_PUB_X, x) ||
        !get_parameter(key, OSSL_PKEY_PARAM_EC_PUB_Y, y))
        return NULL;
    g_autofree char *x_text = base64url(x, sizeof x);
    g_autofree char *y_text = base64url(y, sizeof y);
    return g_strdup_printf("{\"crv\":\"P-256\",\"kty\":\"EC\",\"x\":\"%s\",\"y\":\"%s\"}", x_text,
                           y_text);
}

static cjose_jwk_t *private_jwk(const EVP_PKEY *key)
{
    uint8_t d[FIELD_SIZE];
    cjose_jwk_ec_keyspec spec = {.crv = CJOSE_JWK_EC_P_256, .d = d, .dlen = sizeof d};
    cjose_jwk_t *jwk = get_parameter(key, OSSL_PKEY_PARAM_PRIV_KEY, d)
                           ? cjose_jwk_create_EC_spec(&spec, NULL)
                           : NULL;
    OPENSSL_cleanse(d, sizeof d);
    return jwk;
}

char *wf_acme_sign(const EVP_PKEY *key, const char *account_url, const char *url, const char *nonce,
                   const char *payload)
{
    g_autofree char *public_key = public_jwk(key);
    cjose_jwk_t *jwk = private_jwk(key);
    cjose_header_t *header = cjose_header_new(NULL);
    cjose_jws_t *jws = NULL;
    const char *compact;
    char *body = NULL;
    if (public_key && jwk && header && cjose_header_set(header, "alg", "ES256", NULL) &&
        cjose_header_set(header, "url", url, NULL) &&
        cjose_header_set(header, "nonce", nonce, NULL) &&
        (account_url ? cjose_header_set(header, "kid", account_url, NULL)
                     : cjose_header_set_raw(header, "jwk", public_key, NULL)))
        jws = cjose_jws_sign(jwk, header, (const uint8_t *)payload, strlen(payload), NULL);
    if (jws && cjose_jws_export(jws, &compact, NULL)) {
        g_auto(GStrv) parts = g_strsplit(compact, ".", 3);
        body = g_strdup_printf("{\"protected\":\"%s\",\"payload\":\"%s\",\"signature\":\"%s\"}",
                               parts[0], parts[1], parts[2]);
    }
    cjose_jws_release(jws);
    cjose_header_release(header);
    cjose_jwk_release(jwk);
    return body;
}

char *wf_acme_key_authorization(const EVP_PKEY *key, const char *token)
{
    g_autofree char *jwk = public_jwk(key);
    uint8_t digest[SHA256_DIGEST_LENGTH];
    if (!jwk || !SHA256((const uint8_t *)jwk, strlen(jwk), digest))
        return NULL;
    g_autofree char *thumbprint = base64url(digest, sizeof digest);
    return g_strconcat(token, ".", thumbprint, NULL);
}

// The order has the name in lower case, and Let's Encrypt compares the bytes.
static X509_EXTENSION *alternative_name(const char *hostname)
{
    g_autofree char *lower = g_ascii_strdown(hostname, -1);
    g_autofree char *value = g_strconcat("DNS:", lower, NULL);
    return X509V3_EXT_nconf(NULL, NULL, "subjectAltName", value);
}

char *wf_acme_csr(const char *key_pem, const char *hostname)
{
    EVP_PKEY *key = wf_keypair_parse_key(key_pem);
    X509_REQ *request = X509_REQ_new();
    X509_EXTENSION *name = alternative_name(hostname);
    STACK_OF(X509_EXTENSION) *extensions = NULL;
    uint8_t *der = NULL;
    bool ok = key && request && name && X509v3_add_ext(&extensions, name, -1) &&
              X509_REQ_add_extensions(request, extensions) && X509_REQ_set_pubkey(request, key) &&
              X509_REQ_sign(request, key, EVP_sha256()) > 0;
    int len = ok ? i2d_X509_REQ(request, &der) : 0;
    char *text = len > 0 ? base64url(der, (size_t)len) : NULL;
    OPENSSL_free(der);
    sk_X509_EXTENSION_pop_free(extensions, X509_EXTENSION_free);
    X509_EXTENSION_free(name);
    X509_REQ_free(request);
    EVP_PKEY_free(key);
    return text;
}

struct wf_keypair wf_acme_challenge_certificate(const char *hostname, const char *key_authorization)
{
    g_autofree char *digest =
        g_compute_checksum_for_string(G_CHECKSUM_SHA256, key_authorization, -1);
    g_autofree char *octet_string = g_strconcat("critical,DER:0420", digest, NULL);
    X509_EXTENSION *proof = X509V3_EXT_nconf(NULL, NULL, ACME_IDENTIFIER_OID, octet_string);
    X509_EXTENSION *name = alternative_name(hostname);
    X509 *cert = X509_new();
    struct wf_keypair pair = {.leaf = cert, .key = generate()};
    bool ok = proof && name && cert && pair.key && X509_set_version(cert, X509_VERSION_3) &&
              ASN1_INTEGER_set(X509_get_serialNumber(cert), 1) &&
              X509_NAME_add_entry_by_txt(X509_get_subject_name(cert), "CN", MBSTRING_ASC,
                                         (const uint8_t *)"ACME challenge", -1, -1, 0) &&
              X509_set_issuer_name(cert, X509_get_subject_name(cert)) &&
              X509_gmtime_adj(X509_getm_notBefore(cert), -DAY_SECONDS) &&
              X509_gmtime_adj(X509_getm_notAfter(cert), DAY_SECONDS) &&
              X509_set_pubkey(cert, pair.key) && X509_add_ext(cert, name, -1) &&
              X509_add_ext(cert, proof, -1) && X509_sign(cert, pair.key, EVP_sha256()) > 0;
    X509_EXTENSION_free(proof);
    X509_EXTENSION_free(name);
    if (!ok)
        wf_keypair_clear(&pair);
    return pair;
}
