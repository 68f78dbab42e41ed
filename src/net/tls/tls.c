// SPDX-License-Identifier: Apache-2.0
#include "net/tls/tls.h"

#include <errno.h>
#include <openssl/err.h>
#include <openssl/x509v3.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/limits/state.h"
#include "net/tls/chain.h"
#include "net/tls/managed.h"
#include "net/tls/revoked.h"
#include "net/tls/session.h"
#include "net/tls/ticket.h"
#include "base/memory.h"

// The least strength of our own key: that of P-256.
enum { OWN_KEY_BITS = 128 };

struct wf_tls {
    atomic_int refs;
    SSL_CTX *side[2];   // client, server
    SSL_CTX *datagrams; // both sides; only a node has it
    struct wf_ticket_keys *tickets;
    struct wf_identity identity;
    struct wf_identity expected; // of every server; kind WF_ID_NONE: none
    char cluster[WF_NODE_NAME_MAX + 1];
    wf_unix_ms begins, expires;
    bool ca_ends_first; // so those are its dates
    struct wf_revoked *revoked;
    struct wf_tls *public;      // or NULL
    struct wf_managed *managed; // of public credentials that have no files, or NULL
    enum wf_leniency leniency;
    bool takes_expired;
    char public_name[WF_ADDRESS_MAX + 1];
};

// Writes OpenSSL's last error, for the end of a message, and empties its queue.
static const char *openssl_says(char *out, size_t size)
{
    unsigned long e = ERR_peek_last_error();
    const char *reason = e ? ERR_reason_error_string(e) : NULL;
    snprintf(out, size, "%s", reason ? reason : "unknown reason");
    ERR_clear_error();
    return out;
}

// For an encrypted key OpenSSL would ask for the passphrase on the terminal, which a daemon does
// not have.
static int no_passphrase(char *buf, int size, int rwflag, void *u)
{
    (void)buf, (void)size, (void)rwflag, (void)u;
    return -1;
}

// Ignores "not before". wf_revoked_misses() checks it by the cluster's time, because it matters
// only for revocations. Our own clock may be behind and would refuse a new certificate.
static int on_chain(int ok, X509_STORE_CTX *x)
{
    if (ok || X509_STORE_CTX_get_error(x) != X509_V_ERR_CERT_NOT_YET_VALID)
        return ok;
    X509_STORE_CTX_set_error(x, X509_V_OK);
    return 1;
}

// Allows TLS 1.3, and 1.2 with forward secrecy and AEAD, which HTTP/2 requires (RFC 9113, 9.2).
static SSL_CTX *new_context(const SSL_METHOD *method)
{
    SSL_CTX *ctx = SSL_CTX_new(method);
    if (!ctx)
        return NULL;
    SSL_CTX_set_options(ctx, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_COMPRESSION |
                                 SSL_OP_CIPHER_SERVER_PREFERENCE | SSL_OP_PRIORITIZE_CHACHA);
    wf_chain_guard(ctx);
    SSL_CTX_set_mode(ctx, SSL_MODE_RELEASE_BUFFERS);
    SSL_CTX_set_read_ahead(ctx, 1);
    SSL_CTX_set_default_passwd_cb(ctx, no_passphrase);
    SSL_CTX_set_cert_verify_callback(ctx, wf_session_verify, NULL);
    SSL_CTX_set_verify(ctx, SSL_VERIFY_PEER, NULL);
    X509_STORE_set_verify_cb(SSL_CTX_get_cert_store(ctx), on_chain);
    if (SSL_CTX_set_min_proto_version(ctx, method == DTLS_method() ? DTLS1_2_VERSION
                                                                   : TLS1_2_VERSION) != 1 ||
        SSL_CTX_set_cipher_list(ctx, "ECDHE+AESGCM:ECDHE+CHACHA20:!aNULL") != 1 ||
        SSL_CTX_set_ciphersuites(ctx, "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:"
                                      "TLS_CHACHA20_POLY1305_SHA256") != 1 ||
        SSL_CTX_set1_groups_list(ctx, "X25519:P-256") != 1) {
        SSL_CTX_free(ctx);
        return NULL;
    }
    SSL_CTX_set_security_level(ctx, 2);
    return ctx;
}

static int set_up_server(struct wf_tls *t, const char *ca_file, struct wf_err *err)
{
    SSL_CTX *ctx = t->side[1];
    static const unsigned char id_context[] = "watchfire";
    SSL_CTX_set_client_hello_cb(ctx, wf_session_hello, NULL);
    SSL_CTX_set_alpn_select_cb(ctx, wf_session_select, NULL);
    // Without this, a resumed session with a client certificate fails.
    if (SSL_CTX_set_session_id_context(ctx, id_context, sizeof id_context - 1) != 1)
        return wf_fail(err, WF_INTERNAL, "the session id context is refused");
    SSL_CTX_set_session_cache_mode(ctx, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_timeout(ctx, (long)(WF_TICKET_MS / 1000));
    SSL_CTX_set_num_tickets(ctx, 1);
    SSL_CTX_set_max_early_data(ctx, 0);
    wf_ticket_keys_use(t->tickets, ctx);
    if (!ca_file) {
        SSL_CTX_set_verify(ctx, SSL_VERIFY_NONE, NULL);
        return WF_OK;
    }
    STACK_OF(X509_NAME) *names = SSL_load_client_CA_file(ca_file);
    if (!names)
        return wf_fail(err, WF_FAILED_PRECONDITION, "%s has no certificate in it", ca_file);
    SSL_CTX_set_client_CA_list(ctx, names);
    return WF_OK;
}

// Gives a clear error for a missing file, which OpenSSL does not.
static int check_readable(const char *file, const char *what, struct wf_err *err)
{
    FILE *f = fopen(file, "re");
    if (!f)
        return wf_fail(err, wf_code_from_errno(errno), "cannot read the %s %s: %s", what, file,
                       strerror(errno));
    fclose(f);
    return WF_OK;
}

static int load_files(SSL_CTX *ctx, const struct wf_tls_options *o, struct wf_err *err)
{
    char why[160];
    if (o->ca_file && SSL_CTX_load_verify_file(ctx, o->ca_file) != 1)
        return wf_fail(err, WF_FAILED_PRECONDITION, "%s is not a file of PEM certificates: %s",
                       o->ca_file, openssl_says(why, sizeof why));
    if (!o->cert_file)
        return WF_OK;
    if (SSL_CTX_use_certificate_chain_file(ctx, o->cert_file) != 1)
        return wf_fail(err, WF_FAILED_PRECONDITION, "%s is not a PEM certificate: %s", o->cert_file,
                       openssl_says(why, sizeof why));
    // This fails if the key does not belong to the certificate, and if the file has no key.
    if (SSL_CTX_use_PrivateKey_file(ctx, o->key_file, SSL_FILETYPE_PEM) != 1 ||
        SSL_CTX_check_private_key(ctx) != 1)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "%s is not the unencrypted private key of %s: %s", o->key_file, o->cert_file,
                       openssl_says(why, sizeof why));
    return WF_OK;
}

// Notes the dates of the chain's certificate that ends first. A leaf that was cut to its CA's end has the CA's.
static void note_end(struct wf_tls *t, STACK_OF(X509) *chain)
{
    for (int i = 0; i < sk_X509_num(chain); i++) {
        const X509 *x = sk_X509_value(chain, i);
        if (wf_certificate_time(X509_get0_notAfter(x)) > t->expires)
            continue;
        t->begins = wf_certificate_time(X509_get0_notBefore(x));
        t->expires = wf_certificate_time(X509_get0_notAfter(x));
        t->ca_ends_first = i > 0;
    }
}

// A running node goes by the cluster's time, so that a wrong clock cannot block a renewal.
static bool verifies_now(X509_STORE_CTX *x, const struct wf_revoked *revoked)
{
    X509_STORE_CTX_set_time(x, 0, (time_t)(wf_revoked_time(revoked, false) / 1000));
    return X509_verify_cert(x) == 1;
}

static int check_chain(struct wf_tls *t, X509 *leaf, const struct wf_tls_options *o,
                       struct wf_err *err)
{
    SSL_CTX *ctx = t->side[0];
    STACK_OF(X509) *chain = NULL;
    SSL_CTX_get0_chain_certs(ctx, &chain);
    X509_STORE_CTX *x = X509_STORE_CTX_new();
    int rc = WF_OK;
    if (!x || X509_STORE_CTX_init(x, SSL_CTX_get_cert_store(ctx), leaf, chain) != 1)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory checking %s", o->cert_file);
    else if (!verifies_now(x, o->revoked)) {
        int e = X509_STORE_CTX_get_error(x);
        rc = wf_fail_reason(err, WF_FAILED_PRECONDITION,
                            e == X509_V_ERR_CERT_HAS_EXPIRED ? WF_WHY_CERTIFICATE_EXPIRED
                                                             : WF_WHY_CERTIFICATE_INVALID,
                            "the certificate %s does not verify against %s: %s", o->cert_file,
                            o->ca_file, X509_verify_cert_error_string(e));
    } else {
        note_end(t, X509_STORE_CTX_get0_chain(x));
    }
    X509_STORE_CTX_free(x);
    return rc;
}

static int check_own(struct wf_tls *t, const struct wf_tls_options *o, struct wf_err *err)
{
    X509 *leaf = SSL_CTX_get0_certificate(t->side[0]);
    WF_ASSERT(leaf);
    int rc = check_chain(t, leaf, o, err);
    if (rc != WF_OK)
        return rc;
    if (EVP_PKEY_get_security_bits(X509_get0_pubkey(leaf)) < OWN_KEY_BITS)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the key of %s is too weak: P-256, Ed25519 or RSA with 3072 bits is needed",
                       o->cert_file);
    rc = wf_certificate_identity(leaf, &t->identity, NULL);
    if (rc != WF_OK && !o->cluster)
        return WF_OK; // a client's certificate from another CA: the server decides
    if (rc != WF_OK)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the certificate %s has no single name spiffe://%s/... in it", o->cert_file,
                       o->cluster);
    if (o->cluster && strcmp(t->identity.cluster, o->cluster) != 0)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_CERTIFICATE_OTHER_CLUSTER,
                              "the certificate %s is of cluster '%s', not of '%s'", o->cert_file,
                              t->identity.cluster, o->cluster);
    return WF_OK;
}

// DTLS 1.2 with AES-GCM alone, so that every record has the same overhead. Nothing is resumed.
static int set_up_datagrams(struct wf_tls *t, struct wf_err *err)
{
    SSL_CTX *ctx = t->datagrams = new_context(DTLS_method()), *like = t->side[0];
    STACK_OF(X509) *chain = NULL;
    SSL_CTX_get0_chain_certs(like, &chain);
    if (!ctx || SSL_CTX_set_max_proto_version(ctx, DTLS1_2_VERSION) != 1 ||
        SSL_CTX_set_cipher_list(ctx, "ECDHE+AESGCM:!aNULL") != 1 ||
        SSL_CTX_use_cert_and_key(ctx, SSL_CTX_get0_certificate(like), SSL_CTX_get0_privatekey(like),
                                 chain, 1) != 1)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for DTLS");
    SSL_CTX_set1_cert_store(ctx, SSL_CTX_get_cert_store(like));
    SSL_CTX_set_options(ctx, SSL_OP_NO_QUERY_MTU | SSL_OP_NO_TICKET);
    SSL_CTX_clear_mode(ctx, SSL_MODE_RELEASE_BUFFERS);
    SSL_CTX_set_mode(ctx, SSL_MODE_NO_AUTO_CHAIN); // the peer has the CA
    SSL_CTX_set_session_cache_mode(ctx, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_max_cert_list(ctx, WF_HANDSHAKE_BYTES);
    SSL_CTX_set_alpn_select_cb(ctx, wf_session_select, NULL);
    SSL_CTX_set_cookie_generate_cb(ctx, wf_session_give_cookie);
    SSL_CTX_set_cookie_verify_cb(ctx, wf_session_check_cookie);
    return WF_OK;
}

static int load(struct wf_tls *t, const struct wf_tls_options *o, struct wf_err *err)
{
    int rc = check_readable(o->ca_file, "CA file", err);
    if (rc == WF_OK && o->cert_file)
        rc = check_readable(o->cert_file, "certificate", err);
    if (rc == WF_OK && o->cert_file)
        rc = check_readable(o->key_file, "private key", err);
    for (int side = 0; side < 2 && rc == WF_OK; side++) {
        t->side[side] = new_context(side == 1 ? TLS_server_method() : TLS_client_method());
        rc = t->side[side] ? load_files(t->side[side], o, err)
                           : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for TLS");
    }
    if (rc == WF_OK && o->cert_file)
        rc = check_own(t, o, err);
    if (rc == WF_OK && t->identity.kind == WF_ID_NODE)
        rc = set_up_datagrams(t, err);
    return rc == WF_OK ? set_up_server(t, o->ca_file, err) : rc;
}

static struct wf_tls *new_tls(void)
{
    ERR_clear_error();
    struct wf_tls *t = calloc(1, sizeof *t);
    if (t)
        t->tickets = wf_ticket_keys_new(wf_clock_mono_ns());
    if (!t || !t->tickets) {
        free(t);
        return NULL;
    }
    atomic_init(&t->refs, 1);
    t->expires = INT64_MAX;
    return t;
}

int wf_tls_load(struct wf_tls **out, const struct wf_tls_options *opts, struct wf_err *err)
{
    WF_ASSERT(opts->ca_file);
    WF_ASSERT((opts->cert_file == NULL) == (opts->key_file == NULL));
    if (opts->cluster && strlen(opts->cluster) > WF_NODE_NAME_MAX)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the cluster's name is longer than %d bytes",
                       WF_NODE_NAME_MAX);
    struct wf_tls *t = new_tls();
    if (!t)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for TLS");
    t->revoked = opts->revoked;
    if (opts->cluster)
        snprintf(t->cluster, sizeof t->cluster, "%s", opts->cluster);
    int rc = load(t, opts, err);
    if (rc != WF_OK) {
        wf_tls_unref(t);
        return rc;
    }
    *out = t;
    return WF_OK;
}

static int load_public(struct wf_tls *t, const char *name, const struct wf_tls_options *o,
                       struct wf_err *err)
{
    int rc = check_readable(o->cert_file, "public certificate", err);
    if (rc == WF_OK)
        rc = check_readable(o->key_file, "private key", err);
    if (rc == WF_OK)
        rc = load_files(t->side[1], o, err);
    if (rc != WF_OK)
        return rc;
    X509 *leaf = SSL_CTX_get0_certificate(t->side[1]);
    if (X509_check_host(leaf, name, 0, 0, NULL) != 1)
        return wf_fail(err, WF_FAILED_PRECONDITION, "the certificate %s is not for the name %s",
                       o->cert_file, name);
    t->begins = wf_certificate_time(X509_get0_notBefore(leaf));
    t->expires = wf_certificate_time(X509_get0_notAfter(leaf));
    return set_up_server(t, NULL, err);
}

int wf_tls_add_public(struct wf_tls *t, const char *name, const char *cert_file,
                      const char *key_file, struct wf_err *err)
{
    const struct wf_tls_options o = {.cert_file = cert_file, .key_file = key_file};
    struct wf_tls *p = new_tls();
    WF_ASSERT(!t->public);
    int rc = p && (p->side[1] = new_context(TLS_server_method()))
                 ? load_public(p, name, &o, err)
                 : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for TLS");
    if (rc != WF_OK) {
        wf_tls_unref(p);
        return rc;
    }
    t->public = p;
    snprintf(t->public_name, sizeof t->public_name, "%s", name);
    return WF_OK;
}

int wf_tls_add_managed(struct wf_tls *t, const char *own_address, struct wf_err *err)
{
    struct wf_tls *p = new_tls();
    WF_ASSERT(!t->public);
    if (!p || !(p->side[1] = new_context(TLS_server_method())) ||
        set_up_server(p, NULL, err) != WF_OK ||
        !(p->managed = wf_managed_new(p->side[1], own_address))) {
        wf_tls_unref(p);
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for TLS");
    }
    t->public = p;
    return WF_OK;
}

struct wf_managed *wf_tls_managed(const struct wf_tls *t)
{
    return t->public ? t->public->managed : NULL;
}

void wf_tls_keep_managed(struct wf_tls *t, const struct wf_tls *old)
{
    if (!wf_tls_managed(old))
        return;
    wf_tls_unref(t->public);
    t->public = wf_tls_ref(old->public);
}

struct wf_tls *wf_tls_public(const struct wf_tls *t)
{
    return t->public;
}

// This comes before OpenSSL reads a ticket, so no session of one certificate resumes with the other.
void wf_tls_choose(const struct wf_tls *t, SSL *ssl)
{
    enum { HEAD = 5 }; // two lengths and a type before the one name (RFC 6066, 3)
    const unsigned char *in;
    size_t len;
    char sni[WF_ADDRESS_MAX + 1] = "";
    if (SSL_client_hello_get0_ext(ssl, TLSEXT_TYPE_server_name, &in, &len) == 1 && len > HEAD &&
        len - HEAD < sizeof sni)
        memcpy(sni, in + HEAD, len - HEAD);
    if (t->public && *sni &&
        (t->public->managed ? wf_managed_claims(t->public->managed, sni)
                            : strcasecmp(sni, t->public_name) == 0) &&
        SSL_set_SSL_CTX(ssl, t->public->side[1])) {
        SSL_set_verify(ssl, SSL_VERIFY_NONE, NULL);
        t = t->public;
    }
    if (t->managed)
        wf_managed_present(t->managed, ssl, sni);
}

struct wf_tls *wf_tls_ref(struct wf_tls *t)
{
    int before = atomic_fetch_add_explicit(&t->refs, 1, memory_order_relaxed);
    WF_ASSERT(before > 0);
    return t;
}

void wf_tls_unref(struct wf_tls *t)
{
    if (!t)
        return;
    int before = atomic_fetch_sub_explicit(&t->refs, 1, memory_order_acq_rel);
    WF_ASSERT(before > 0);
    if (before > 1)
        return;
    wf_tls_unref(t->public);
    wf_managed_free(t->managed);
    SSL_CTX_free(t->side[0]);
    SSL_CTX_free(t->side[1]);
    SSL_CTX_free(t->datagrams);
    wf_ticket_keys_free(t->tickets);
    free(t);
}

struct wf_tls *wf_tls_lenient(const struct wf_tls *t, enum wf_leniency leniency)
{
    struct wf_tls *d = wf_need(calloc(1, sizeof *d), "credentials");
    atomic_init(&d->refs, 1);
    SSL_CTX_up_ref(d->side[0] = t->side[0]);
    d->identity = t->identity;
    strcpy(d->cluster, t->cluster);
    d->begins = t->begins;
    d->expires = t->expires;
    d->revoked = t->revoked;
    d->leniency = leniency;
    return d;
}

enum wf_leniency wf_tls_leniency(const struct wf_tls *t)
{
    return t->leniency;
}

const struct wf_identity *wf_tls_identity(const struct wf_tls *t)
{
    return &t->identity;
}

X509 *wf_tls_certificate(const struct wf_tls *t)
{
    return SSL_CTX_get0_certificate(t->side[0]);
}

bool wf_tls_trusts(const struct wf_tls *t, const X509 *ca)
{
    STACK_OF(X509) *all = X509_STORE_get1_all_certs(SSL_CTX_get_cert_store(t->side[0]));
    bool found = false;
    for (int i = 0; i < sk_X509_num(all); i++)
        found |= X509_cmp(sk_X509_value(all, i), ca) == 0;
    sk_X509_pop_free(all, X509_free);
    return found;
}

void wf_tls_expect(struct wf_tls *t, const struct wf_identity *server)
{
    t->expected = *server;
}

const struct wf_identity *wf_tls_expected(const struct wf_tls *t)
{
    return t->expected.kind != WF_ID_NONE ? &t->expected : NULL;
}

const char *wf_tls_cluster(const struct wf_tls *t)
{
    return t->cluster;
}

struct wf_revoked *wf_tls_revoked(const struct wf_tls *t)
{
    return t->revoked;
}

bool wf_tls_is_revoked(const struct wf_tls *t)
{
    const X509 *own = SSL_CTX_get0_certificate(t->side[0]);
    return t->revoked && own && wf_revoked_has(t->revoked, own, &t->identity);
}

SSL *wf_tls_new_ssl(struct wf_tls *t, bool server)
{
    return SSL_new(t->side[server ? 1 : 0]);
}

SSL *wf_tls_new_dtls(struct wf_tls *t)
{
    WF_ASSERT(t->datagrams);
    return SSL_new(t->datagrams);
}

wf_unix_ms wf_tls_expires(const struct wf_tls *t)
{
    return t->expires;
}

static enum wf_nearness nearness(const struct wf_tls *t, wf_unix_ms now)
{
    int64_t left = t->expires - now, life = t->expires - t->begins;
    if (left < WF_CERTIFICATE_URGENT_MS && left < life / 12)
        return WF_ENDS_NOW;
    return left < WF_CERTIFICATE_SOON_MS && left < life / 4 ? WF_ENDS_SOON : WF_ENDS_LATER;
}

struct wf_certificate_end wf_tls_end(const struct wf_tls *t, wf_unix_ms now)
{
    enum wf_nearness own = nearness(t, now);
    if (t->public && nearness(t->public, now) > own)
        return (struct wf_certificate_end){nearness(t->public, now), WF_PUBLIC_CERTIFICATE};
    return (struct wf_certificate_end){own, own && t->ca_ends_first ? WF_CA_CERTIFICATE
                                                                    : WF_NODE_CERTIFICATE};
}

void wf_tls_take_expired_signers(struct wf_tls *t, bool take)
{
    t->takes_expired = take;
}

bool wf_tls_takes_expired_signers(const struct wf_tls *t)
{
    return t->takes_expired;
}
