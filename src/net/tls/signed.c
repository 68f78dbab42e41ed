// SPDX-License-Identifier: Apache-2.0
#include "net/tls/signed.h"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/x509.h>
#include <string.h>

#include "base/limits.h"
#include "net/tls/chain.h"
#include "net/tls/revoked.h"
#include "net/tls/session.h"

// Comes before the signed bytes, so that a signature made for another purpose is not valid here.
static const char context[32] = "watchfire: words of a node";

// The SSL object gives access to the credentials, for signing and for checking.
struct signing {
    SSL *ssl;
    EVP_MD_CTX *md;
};

static int begin(struct signing *s, struct wf_tls *t, struct wf_err *err)
{
    s->ssl = wf_tls_new_ssl(t, false);
    s->md = EVP_MD_CTX_new();
    return s->ssl && s->md ? WF_OK : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for TLS");
}

static void end(struct signing *s)
{
    EVP_MD_CTX_free(s->md);
    SSL_free(s->ssl);
    ERR_clear_error();
}

// Joins the context and the signed bytes, because Ed25519 needs them in one piece.
static void put_context(struct wf_buf *b, const uint8_t *data, size_t len)
{
    wf_buf_init(b, sizeof context + WF_SIGNED_MAX);
    wf_buf_append(b, context, sizeof context);
    wf_buf_append(b, data, len);
}

// --- making --------------------------------------------------------------------------------------

static void put_certificate(struct wf_buf *b, X509 *cert)
{
    int len = i2d_X509(cert, NULL);
    uint8_t *room = len > 0 ? wf_buf_reserve(b, (size_t)len) : NULL;
    if (room && i2d_X509(cert, &room) == len)
        wf_buf_commit(b, (size_t)len);
    else
        b->failed = true;
}

static void put_certificates(struct wf_buf *out, SSL *ssl)
{
    STACK_OF(X509) *chain = NULL;
    WF_SCOPED_BUF(b, WF_SIGNED_MAX);
    put_certificate(&b, SSL_get_certificate(ssl));
    SSL_get0_chain_certs(ssl, &chain);
    for (int i = 0; i < sk_X509_num(chain); i++)
        put_certificate(&b, sk_X509_value(chain, i));
    wf_buf_put_u32(out, (uint32_t)b.len);
    wf_buf_append(out, b.data, b.len);
    out->failed |= b.failed;
}

static int sign(struct signing *s, struct wf_buf *b, struct wf_err *err)
{
    struct wf_buf whole;
    size_t len = 0;
    uint8_t *room = NULL;
    put_context(&whole, b->data, b->len);
    bool good = !b->failed && !whole.failed &&
                EVP_DigestSignInit(s->md, NULL, NULL, NULL, SSL_get_privatekey(s->ssl)) == 1 &&
                EVP_DigestSign(s->md, NULL, &len, whole.data, whole.len) == 1 &&
                (room = wf_buf_reserve(b, len)) &&
                EVP_DigestSign(s->md, room, &len, whole.data, whole.len) == 1;
    if (good)
        wf_buf_commit(b, len);
    wf_buf_free(&whole);
    return good ? WF_OK : wf_fail(err, WF_INTERNAL, "the node's key cannot sign %zu bytes", b->len);
}

int wf_signed_make(struct wf_tls *t, const uint8_t *words, size_t len, struct wf_buf *out,
                   struct wf_err *err)
{
    struct signing s;
    WF_SCOPED_BUF(b, WF_SIGNED_MAX);
    int rc = begin(&s, t, err);
    if (rc == WF_OK) {
        wf_buf_put_u32(&b, (uint32_t)len);
        wf_buf_append(&b, words, len);
        put_certificates(&b, s.ssl);
        rc = sign(&s, &b, err);
    }
    if (rc == WF_OK && wf_buf_append(out, b.data, b.len) != WF_OK)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    end(&s);
    return rc;
}

// --- reading -------------------------------------------------------------------------------------

struct letter {
    const uint8_t *words, *certificates;
    size_t words_len, certificates_len;
    size_t signed_len; // length of the signed part; the signature follows
};

static bool parse(const uint8_t *data, size_t len, struct letter *l)
{
    struct wf_reader r = wf_reader_of(data, len);
    l->words_len = wf_get_u32(&r);
    l->words = wf_get_bytes(&r, l->words_len);
    l->certificates_len = wf_get_u32(&r);
    l->certificates = wf_get_bytes(&r, l->certificates_len);
    l->signed_len = len - r.left;
    return len <= WF_SIGNED_MAX && !r.failed &&
           !wf_chain_has_own_curve(l->certificates, l->certificates_len);
}

// Returns NULL if the bytes are not certificates.
static STACK_OF(X509) *parse_certificates(const struct letter *l)
{
    STACK_OF(X509) *all = sk_X509_new_null();
    const uint8_t *at = l->certificates, *last = at + l->certificates_len;
    while (all && at < last) {
        X509 *cert = sk_X509_num(all) < WF_CHAIN_MAX ? d2i_X509(NULL, &at, last - at) : NULL;
        if (cert && !wf_chain_has_relative_crl(cert) && sk_X509_push(all, cert) > 0)
            continue;
        X509_free(cert);
        sk_X509_pop_free(all, X509_free);
        return NULL;
    }
    return all;
}

static bool is_signed(struct signing *s, const struct letter *l, const uint8_t *data, size_t len,
                      const X509 *by)
{
    struct wf_buf whole;
    put_context(&whole, data, l->signed_len);
    bool good =
        !whole.failed && EVP_DigestVerifyInit(s->md, NULL, NULL, NULL, X509_get0_pubkey(by)) == 1 &&
        EVP_DigestVerify(s->md, data + l->signed_len, len - l->signed_len, whole.data, whole.len) ==
            1;
    wf_buf_free(&whole);
    return good;
}

static bool is_valid(const struct wf_tls *t, const struct signing *s, STACK_OF(X509) *all,
                     bool by_dates)
{
    X509_STORE_CTX *x = X509_STORE_CTX_new();
    X509_STORE *store = SSL_CTX_get_cert_store(SSL_get_SSL_CTX(s->ssl));
    bool good = x && X509_STORE_CTX_init(x, store, sk_X509_value(all, 0), all) == 1;
    if (good) {
        if (by_dates)
            X509_STORE_CTX_set_time(x, 0,
                                    (time_t)(wf_revoked_time(wf_tls_revoked(t), false) / 1000));
        else
            X509_STORE_CTX_set_flags(x, X509_V_FLAG_NO_CHECK_TIME);
        good = X509_verify_cert(x) == 1;
    }
    X509_STORE_CTX_free(x);
    return good;
}

static const char expired[] = "their certificate has expired, or is not valid yet";

// Returns the reason why the message is not valid, or NULL. Checks the certificate before the
// signature: a stranger could choose a key that is slow to check.
static const char *judge(struct wf_tls *t, struct signing *s, const struct letter *l,
                         const uint8_t *data, size_t len, struct wf_identity *by)
{
    const char *wrong = NULL;
    STACK_OF(X509) *all = parse_certificates(l);
    X509 *leaf = all && sk_X509_num(all) > 0 ? sk_X509_value(all, 0) : NULL;
    if (!leaf || wf_certificate_identity(leaf, by, NULL) != WF_OK || by->kind != WF_ID_NODE ||
        strcmp(by->cluster, wf_tls_cluster(t)) != 0)
        wrong = "their certificate is no node's of this cluster";
    else if (!is_valid(t, s, all, false))
        wrong = "their certificate is not valid";
    else if (wf_tls_revoked(t) && wf_revoked_has(wf_tls_revoked(t), leaf, by))
        wrong = "their certificate was revoked";
    else if (!is_signed(s, l, data, len, leaf))
        wrong = "their signature is wrong";
    else if (!wf_tls_takes_expired_signers(t) && !is_valid(t, s, all, true))
        wrong = expired;
    sk_X509_pop_free(all, X509_free);
    return wrong;
}

int wf_signed_read(struct wf_tls *t, const uint8_t *data, size_t len, const uint8_t **words,
                   size_t *words_len, struct wf_identity *by, struct wf_err *err)
{
    struct signing s;
    struct letter l = {0};
    int rc = begin(&s, t, err);
    if (rc == WF_OK) {
        const char *wrong =
            parse(data, len, &l) ? judge(t, &s, &l, data, len, by) : "they are malformed";
        if (wrong == expired)
            rc = wf_fail_reason(err, WF_UNAUTHENTICATED, WF_WHY_CERTIFICATE_EXPIRED,
                                "the signed notice is rejected: %s", wrong);
        else if (wrong)
            rc = wf_fail(err, WF_PERMISSION_DENIED, "the signed notice is rejected: %s", wrong);
    }
    end(&s);
    *words = l.words;
    *words_len = l.words_len;
    return rc;
}
