// SPDX-License-Identifier: Apache-2.0
#include "net/tls/session.h"

#include <limits.h>
#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/x509v3.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/limits/api.h"
#include "net/tls/chain.h"
#include "net/tls/mesh.h"
#include "net/tls/revoked.h"
#include "net/tls/session_error.h"

// Limit for ciphertext that waits while its reader pauses, and for the output.
enum { STASH_MAX = 1024 * 1024, OUTPUT_MAX = WF_TLS_QUEUE_MAX + 1024 * 1024 };
// Key updates and tickets that a peer may send after the handshake, and the bytes of data that earn
// it one more. Each takes 27 bytes and much work. Usual peers update keys after gigabytes.
enum { EXTRAS_MAX = 32, EXTRA_BYTES = 64 * 1024 };

struct wf_session {
    SSL *ssl;
    struct wf_tls *tls;
    bool server;
    bool plain;                // bytes pass through unchanged
    bool held;                 // wait for wf_session_go_on() after the greeting
    enum wf_greeting greeting; // the kind of client while it waits
    bool split;                // it counts in split_hellos
    size_t received;           // bytes
    uint8_t first[9];          // of them: the heads of a record and of its message
    bool greeted;              // the first greeting is complete
    uint64_t data, extras;     // plaintext bytes both ways; handshake messages after the handshake
    bool handshaken;
    bool has_read; // the last read gave plaintext
    bool goodbye;
    bool renegotiates;   // the peer has tried to; nothing more is sent
    const uint8_t *lent; // the caller's bytes until wf_session_keep()
    size_t lent_len;
    struct wf_buf stash; // bytes kept from earlier, read before the lent ones
    size_t stash_at;
    struct wf_buf output;
    const struct wf_alpn *alpns;
    unsigned n_alpns;
    int alpn;
    struct wf_identity peer;
    struct wf_identity expect;  // kind WF_ID_NONE: no particular identity
    bool expect_node;           // expects any node of the cluster
    struct wf_err refusal;      // why the peer's certificate was refused
    struct wf_identity refused; // the identity in that certificate, if our CA signed it
    struct wf_cookies cookies;
};

static _Atomic unsigned split_hellos;

// Returns the bytes that the peer may send for its handshake. A server also names its CAs.
static size_t handshake_max(const struct wf_session *s)
{
    return s->server ? WF_HANDSHAKE_BYTES : 2 * WF_HANDSHAKE_BYTES;
}

// --- the BIO: our buffers as OpenSSL's source and sink ---

static int bio_write(BIO *bio, const char *data, int len)
{
    struct wf_session *s = BIO_get_data(bio);
    BIO_clear_retry_flags(bio);
    if (len <= 0 || s->renegotiates || wf_buf_append(&s->output, data, (size_t)len) != WF_OK)
        return -1;
    return len;
}

static int bio_read(BIO *bio, char *out, int cap)
{
    struct wf_session *s = BIO_get_data(bio);
    BIO_clear_retry_flags(bio);
    size_t n = s->stash.len - s->stash_at, room = cap > 0 ? (size_t)cap : 0;
    if (!s->handshaken && s->received - s->lent_len - n > handshake_max(s)) {
        BIO_set_retry_read(bio); // may_wait() refuses
        return -1;
    }
    if (n > 0) {
        n = n < room ? n : room;
        memcpy(out, s->stash.data + s->stash_at, n);
        s->stash_at += n;
        if (s->stash_at == s->stash.len) {
            wf_buf_free(&s->stash);
            s->stash_at = 0;
        }
    } else if (s->lent_len > 0) {
        n = s->lent_len < room ? s->lent_len : room;
        memcpy(out, s->lent, n);
        s->lent += n;
        s->lent_len -= n;
    } else {
        BIO_set_retry_read(bio);
        return -1;
    }
    return (int)n;
}

static long bio_ctrl(BIO *bio, int cmd, long num, void *ptr)
{
    (void)bio, (void)num, (void)ptr;
    return cmd == BIO_CTRL_FLUSH;
}

static BIO_METHOD *bio_method;

static void make_bio_method(void)
{
    bio_method = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "watchfire");
    if (!bio_method)
        return;
    BIO_meth_set_write(bio_method, bio_write);
    BIO_meth_set_read(bio_method, bio_read);
    BIO_meth_set_ctrl(bio_method, bio_ctrl);
}

static BIO *new_bio(struct wf_session *s)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, make_bio_method);
    BIO *bio = bio_method ? BIO_new(bio_method) : NULL;
    if (!bio)
        return NULL;
    BIO_set_data(bio, s);
    BIO_set_init(bio, 1);
    return bio;
}

// --- making one ---

// OpenSSL answers each attempt to renegotiate with a warning and reads on. A peer that does not read
// would fill the output with them, so the first attempt ends the session.
static void on_info(const SSL *ssl, int where, int alert)
{
    struct wf_session *s = SSL_get_app_data(ssl);
    if (where == SSL_CB_WRITE_ALERT && (alert & 0xff) == SSL_AD_NO_RENEGOTIATION)
        s->renegotiates = true;
}

// OpenSSL would wait a second for the answer to a flight, and then twice as long each time.
static unsigned next_wait_us(SSL *ssl, unsigned last)
{
    enum { FIRST = 200000, LONGEST = 1000000 };
    (void)ssl;
    return last == 0 ? FIRST : last * 3 / 2 < LONGEST ? last * 3 / 2 : LONGEST;
}

// OpenSSL takes any number of key updates in one read. The protocols never see them, so none of
// their limits counts them.
static void count_extra(struct wf_session *s)
{
    if (++s->extras <= EXTRAS_MAX + s->data / EXTRA_BYTES)
        return;
    wf_fail(&s->refusal, WF_RESOURCE_EXHAUSTED,
            "the peer sends too many TLS key updates or tickets: let it send fewer");
    SSL_set_shutdown(s->ssl, SSL_RECEIVED_SHUTDOWN); // ends the read
}

static void on_message(int sent, int version, int type, const void *bytes, size_t len, SSL *ssl,
                       void *unused)
{
    (void)version, (void)unused;
    if (sent || type != SSL3_RT_HANDSHAKE)
        return;
    struct wf_session *s = SSL_get_app_data(ssl);
    if (s->handshaken)
        count_extra(s);
    else if (!wf_chain_screen(ssl, bytes, len))
        wf_fail_reason(&s->refusal, WF_UNAUTHENTICATED, WF_WHY_CERTIFICATE_UNTRUSTED,
                       "the peer shows more than %d certificates, a key whose curve has no name, "
                       "or a CRL with a relative name: give it a usual chain",
                       WF_CHAIN_MAX);
}

static struct wf_session *new_session(struct wf_tls *t, bool server, bool datagrams)
{
    ERR_clear_error();
    struct wf_session *s = calloc(1, sizeof *s);
    if (!s)
        return NULL;
    s->server = server;
    s->alpn = -1;
    s->tls = wf_tls_ref(t);
    wf_buf_init(&s->stash, STASH_MAX);
    wf_buf_init(&s->output, OUTPUT_MAX);
    s->ssl = datagrams ? wf_tls_new_dtls(t) : wf_tls_new_ssl(t, server);
    BIO *bio = s->ssl ? new_bio(s) : NULL;
    if (!bio) {
        wf_session_free(s);
        return NULL;
    }
    SSL_set_bio(s->ssl, bio, bio);
    SSL_set_app_data(s->ssl, s);
    SSL_set_info_callback(s->ssl, on_info);
    if (datagrams) {
        SSL_set_mtu(s->ssl, WF_DATAGRAM_MAX - WF_MESH_TAG);
        DTLS_set_timer_cb(s->ssl, next_wait_us);
    }
    SSL_set_msg_callback(s->ssl, on_message);
    if (server)
        SSL_set_accept_state(s->ssl);
    else
        SSL_set_connect_state(s->ssl);
    return s;
}

static struct wf_session *as_server(struct wf_session *s, const struct wf_alpn *alpns, unsigned n)
{
    if (s) {
        s->alpns = alpns;
        s->n_alpns = n;
        SSL_set_max_cert_list(s->ssl, WF_HANDSHAKE_BYTES);
    }
    return s;
}

struct wf_session *wf_session_server(struct wf_tls *t, const struct wf_alpn *alpns, unsigned n)
{
    return as_server(new_session(t, true, false), alpns, n);
}

struct wf_session *wf_session_datagram_server(struct wf_tls *t, const struct wf_alpn *alpns,
                                              unsigned n)
{
    return as_server(new_session(t, true, true), alpns, n);
}

static struct wf_session *as_client(struct wf_session *s, const char *alpn, const char *host,
                                    const struct wf_identity *expect)
{
    if (!s)
        return NULL;
    if (!expect)
        expect = wf_tls_expected(s->tls);
    if (expect)
        s->expect = *expect;
    s->expect_node = !expect && *wf_tls_cluster(s->tls);
    unsigned char wire[64];
    size_t n = strlen(alpn);
    WF_ASSERT(n > 0 && n < sizeof wire);
    wire[0] = (unsigned char)n;
    memcpy(wire + 1, alpn, n);
    if (SSL_set_alpn_protos(s->ssl, wire, (unsigned)n + 1) != 0 ||
        (host && !wf_chain_expect_host(s->ssl, host, !expect && !s->expect_node))) {
        wf_session_free(s);
        return NULL;
    }
    return s;
}

struct wf_session *wf_session_client(struct wf_tls *t, const char *alpn, const char *host,
                                     const struct wf_identity *expect)
{
    return as_client(new_session(t, false, false), alpn, host, expect);
}

struct wf_session *wf_session_datagram_client(struct wf_tls *t, const char *alpn,
                                              const struct wf_identity *expect)
{
    return as_client(new_session(t, false, true), alpn, NULL, expect);
}

void wf_session_free(struct wf_session *s)
{
    if (!s)
        return;
    split_hellos -= s->split;
    SSL_free(s->ssl);
    wf_buf_free(&s->stash);
    wf_buf_free(&s->output);
    wf_tls_unref(s->tls);
    free(s);
}

// --- whom we talk to ---

static bool is_revoked(const struct wf_session *s, const X509 *leaf, const struct wf_identity *id)
{
    struct wf_revoked *list = wf_tls_revoked(s->tls);
    enum wf_leniency leniency = wf_tls_leniency(s->tls);
    return list && leniency != WF_TAKES_ALL_REVOKED && wf_revoked_has(list, leaf, id) &&
           !(leniency == WF_TAKES_TOLD_REVOKED && wf_revoked_by(list, id) == WF_REVOKED_TOLD);
}

static bool must_be_node(const struct wf_session *s)
{
    return s->server ? s->alpn >= 0 && s->alpns[s->alpn].needs_node : s->expect_node;
}

static bool is_node_link(const struct wf_session *s)
{
    return must_be_node(s) || s->expect.kind == WF_ID_NODE;
}

static wf_unix_ms now_of(const struct wf_session *s)
{
    return wf_revoked_time(wf_tls_revoked(s->tls), is_node_link(s));
}

// Notes the identity in a refused certificate, but only if it is of our cluster: the same name in
// another cluster is someone else.
static void note_refused(struct wf_session *s, const struct wf_identity *id)
{
    if (id->kind != WF_ID_NONE && strcmp(id->cluster, wf_tls_cluster(s->tls)) == 0)
        s->refused = *id;
}

// Returns true if a certificate that the CA has signed is acceptable here. Otherwise fills
// s->refusal.
static bool acceptable(struct wf_session *s, X509 *leaf, struct wf_identity *id)
{
    const char *cluster = wf_tls_cluster(s->tls);
    char is[200] = "not a Watchfire identity", want[200];
    int rc = wf_certificate_identity(leaf, id, NULL);
    if (rc == WF_OK)
        wf_identity_format(id, is);
    if (*cluster && (rc != WF_OK || strcmp(id->cluster, cluster) != 0))
        wf_fail_reason(&s->refusal, WF_UNAUTHENTICATED, WF_WHY_CERTIFICATE_OTHER_CLUSTER,
                       "the certificate is for %s, which is not of cluster '%s'", is, cluster);
    else if (must_be_node(s) && id->kind != WF_ID_NODE)
        wf_fail_reason(&s->refusal, WF_UNAUTHENTICATED, WF_WHY_CERTIFICATE_NOT_NODE,
                       "the certificate is for %s, which is not a node", is);
    else if (s->expect.kind != WF_ID_NONE &&
             (id->kind != s->expect.kind || strcmp(id->name, s->expect.name) != 0 ||
              strcmp(id->cluster, s->expect.cluster) != 0)) {
        wf_identity_format(&s->expect, want);
        wf_fail_reason(&s->refusal, WF_UNAUTHENTICATED, WF_WHY_CERTIFICATE_OTHER_NAME,
                       "the certificate is for %s, expected was %s", is, want);
    } else if (is_revoked(s, leaf, id)) {
        wf_fail_reason(&s->refusal, WF_UNAUTHENTICATED, WF_WHY_CERTIFICATE_REVOKED,
                       "the certificate for %s was revoked: it needs a new one", is);
    } else if (wf_revoked_misses(wf_tls_revoked(s->tls), leaf, is_node_link(s))) {
        wf_fail_reason(&s->refusal, WF_UNAUTHENTICATED, WF_WHY_CERTIFICATE_NOT_YET_VALID,
                       "the certificate for %s is dated ahead of the cluster's time: set the "
                       "nodes' clocks, or fix the issuing machine's clock and issue it again",
                       is);
    }
    if (s->refusal.code != WF_OK)
        note_refused(s, id);
    return s->refusal.code == WF_OK;
}

int wf_session_verify(X509_STORE_CTX *x, void *unused)
{
    (void)unused;
    SSL *ssl = X509_STORE_CTX_get_ex_data(x, SSL_get_ex_data_X509_STORE_CTX_idx());
    struct wf_session *s = SSL_get_app_data(ssl);
    WF_ASSERT(s);
    X509 *leaf = X509_STORE_CTX_get0_cert(x);
    struct wf_identity id;
    X509_STORE_CTX_set_time(x, 0, (time_t)(now_of(s) / 1000));
    if (X509_verify_cert(x) != 1) {
        int e = X509_STORE_CTX_get_error(x);
        wf_session_chain_refused(e, leaf, &s->refusal);
        // OpenSSL checks the leaf's dates last, so all signatures are right.
        if (e == X509_V_ERR_CERT_HAS_EXPIRED && X509_STORE_CTX_get_error_depth(x) == 0 &&
            wf_certificate_identity(leaf, &id, NULL) == WF_OK)
            note_refused(s, &id);
        return 0;
    }
    if (!acceptable(s, leaf, &id)) {
        bool revoked = wf_reason_is(s->refusal.reason, WF_WHY_CERTIFICATE_REVOKED);
        X509_STORE_CTX_set_error(x, revoked ? X509_V_ERR_CERT_REVOKED : X509_V_ERR_CERT_REJECTED);
        return 0;
    }
    // A client may send anything behind its certificate, and OpenSSL would keep a megabyte of it.
    STACK_OF(X509) *sent = X509_STORE_CTX_get0_untrusted(x);
    while (s->server && sk_X509_num(sent) > 1)
        X509_free(sk_X509_pop(sent));
    return 1;
}

int64_t wf_session_peer_left_ms(const struct wf_session *s)
{
    const X509 *leaf = SSL_get0_peer_certificate(s->ssl);
    wf_unix_ms now = now_of(s), end = leaf ? wf_certificate_time(X509_get0_notAfter(leaf)) : 0;
    return !leaf ? INT64_MAX : end > now ? end - now : 0;
}

// Reads and checks the peer's identity after the handshake. This includes resumed sessions: a
// ticket must not outlive a certificate or a rule.
static int read_peer(struct wf_session *s, struct wf_err *err)
{
    X509 *leaf = SSL_get0_peer_certificate(s->ssl);
    if (!leaf && !must_be_node(s))
        return WF_OK;
    if (!leaf)
        return wf_fail_reason(err, WF_UNAUTHENTICATED, WF_WHY_CERTIFICATE_REQUIRED,
                              "the peer showed no certificate and a node's is needed");
    int rc = WF_OK;
    if (SSL_get_verify_result(s->ssl) != X509_V_OK)
        rc = wf_fail_reason(err, WF_UNAUTHENTICATED, WF_WHY_CERTIFICATE_UNTRUSTED,
                            "the peer's certificate was not verified");
    else if (wf_session_peer_left_ms(s) == 0)
        wf_session_chain_refused(X509_V_ERR_CERT_HAS_EXPIRED, leaf, &s->refusal);
    else
        (void)acceptable(s, leaf, &s->peer);
    if (s->refusal.code != WF_OK) {
        s->peer = (struct wf_identity){0};
        rc = s->refusal.code;
        if (err)
            *err = s->refusal;
    }
    return rc;
}

// Returns true if the peer's certificate has expired. A link between nodes stays open after that,
// because the certificates of many nodes may expire at the same time.
static bool has_ended(const struct wf_session *s)
{
    return s->peer.kind != WF_ID_NODE && wf_session_peer_left_ms(s) == 0;
}

bool wf_session_review(struct wf_session *s)
{
    X509 *leaf = s->handshaken ? SSL_get0_peer_certificate(s->ssl) : NULL;
    if (leaf && s->peer.kind != WF_ID_REVOKED &&
        (is_revoked(s, leaf, &s->peer) ||
         wf_revoked_misses(wf_tls_revoked(s->tls), leaf, is_node_link(s)) || has_ended(s)))
        s->peer.kind = WF_ID_REVOKED;
    return s->peer.kind == WF_ID_REVOKED;
}

const struct wf_tls *wf_session_tls(const struct wf_session *s)
{
    return s->tls;
}

// Returns true if the list of protocols (a length byte before each name) has that name.
static bool lists(const unsigned char *in, size_t in_len, const char *name)
{
    size_t n = strlen(name);
    for (size_t at = 0; at < in_len; at += 1u + in[at])
        if (in[at] == n && n <= in_len - at - 1 && memcmp(in + at + 1, name, n) == 0)
            return true;
    return false;
}

void wf_session_hold(struct wf_session *s)
{
    WF_ASSERT(s->server && !s->handshaken);
    s->held = true;
}

void wf_session_skip_tls(struct wf_session *s)
{
    WF_ASSERT(s->server && !s->handshaken);
    s->plain = s->handshaken = true;
}

enum wf_greeting wf_session_greeting(const struct wf_session *s)
{
    return s->greeting;
}

void wf_session_go_on(struct wf_session *s)
{
    s->held = false;
    s->greeting = WF_GREETING_NONE;
}

// OpenSSL decodes the lists of a greeting and keeps them with the connection, names of CAs and of
// OCSP responders in up to 50 times their size. Usual clients send no such names.
static bool has_long_list(SSL *ssl)
{
    static const unsigned kept[] = {
        TLSEXT_TYPE_certificate_authorities, TLSEXT_TYPE_status_request,
        TLSEXT_TYPE_signature_algorithms,    TLSEXT_TYPE_signature_algorithms_cert,
        TLSEXT_TYPE_supported_groups,        TLSEXT_TYPE_application_layer_protocol_negotiation};
    const unsigned char *in;
    size_t len;
    for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++)
        if (SSL_client_hello_get0_ext(ssl, kept[i], &in, &len) == 1 && len > WF_HELLO_LIST_MAX)
            return true;
    return SSL_client_hello_get0_ciphers(ssl, &in) > WF_HELLO_LIST_MAX;
}

// OpenSSL calls this when the client's greeting is complete and well-formed. No keys or signatures
// have been computed yet.
int wf_session_hello(SSL *ssl, int *alert, void *unused)
{
    enum { LIST_LENGTH = 2 }; // bytes before the list of protocols
    struct wf_session *s = SSL_get_app_data(ssl);
    const unsigned char *in;
    size_t len;
    (void)unused;
    s->greeted = true;
    if (has_long_list(ssl)) {
        wf_fail(&s->refusal, WF_RESOURCE_EXHAUSTED,
                "the ClientHello lists too many CAs, OCSP responders, algorithms or protocols: let "
                "it list fewer");
        *alert = SSL_AD_ILLEGAL_PARAMETER;
        return SSL_CLIENT_HELLO_ERROR;
    }
    bool node = false;
    if (SSL_client_hello_get0_ext(ssl, TLSEXT_TYPE_application_layer_protocol_negotiation, &in,
                                  &len) == 1 &&
        len > LIST_LENGTH)
        for (unsigned i = 0; i < s->n_alpns; i++)
            if (s->alpns[i].needs_node &&
                lists(in + LIST_LENGTH, len - LIST_LENGTH, s->alpns[i].name))
                node = true;
    if (s->held) {
        s->greeting = node ? WF_GREETING_NODE : WF_GREETING_CLIENT;
        return SSL_CLIENT_HELLO_RETRY;
    }
    if (!node)
        wf_tls_choose(s->tls, ssl);
    return SSL_CLIENT_HELLO_SUCCESS;
}

int wf_session_select(SSL *ssl, const unsigned char **out, unsigned char *out_len,
                      const unsigned char *in, unsigned in_len, void *unused)
{
    (void)unused;
    struct wf_session *s = SSL_get_app_data(ssl);
    for (unsigned i = 0; i < s->n_alpns; i++) {
        const struct wf_alpn *a = &s->alpns[i];
        if (!lists(in, in_len, a->name))
            continue;
        *out = (const unsigned char *)a->name; // OpenSSL copies the name
        *out_len = (unsigned char)strlen(a->name);
        s->alpn = (int)i;
        if (a->no_tickets)
            SSL_set_num_tickets(ssl, 0);
        if (a->needs_node)
            SSL_set_verify(ssl, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, NULL);
        return SSL_TLSEXT_ERR_OK;
    }
    return SSL_TLSEXT_ERR_ALERT_FATAL;
}

// --- bytes ---

void wf_session_lend(struct wf_session *s, const uint8_t *data, size_t len)
{
    WF_ASSERT(s->lent_len == 0);
    s->lent = data;
    s->lent_len = len;
    for (size_t i = 0; i < len && s->received + i < sizeof s->first; i++)
        s->first[s->received + i] = data[i];
    s->received += len;
}

int wf_session_keep(struct wf_session *s)
{
    int rc = WF_OK;
    if (s->lent_len > 0) {
        wf_buf_consume(&s->stash, s->stash_at);
        s->stash_at = 0;
        rc = wf_buf_append(&s->stash, s->lent, s->lent_len);
    }
    s->lent = NULL;
    s->lent_len = 0;
    return rc;
}

// Fills err with the reason of the last failure: our refusal, the peer's alert, or OpenSSL's error.
static int explain(struct wf_session *s, struct wf_err *err)
{
    if (s->refusal.code != WF_OK) {
        ERR_clear_error();
        if (err)
            *err = s->refusal;
        return s->refusal.code;
    }
    return wf_session_explain(s->server, err);
}

// True if the greeting that is coming is known to fit the buffer that every handshake has.
static bool announces_little(const struct wf_session *s)
{
    const uint8_t *p = s->first;
    int record = p[3] << 8 | p[4], message = p[6] << 16 | p[7] << 8 | p[8];
    return !s->greeted && p[0] == SSL3_RT_HANDSHAKE && record >= SSL3_HM_HEADER_LENGTH &&
           p[5] == SSL3_MT_CLIENT_HELLO && message < WF_HANDSHAKE_BYTES;
}

// True if an unfinished handshake holds little enough. why is what OpenSSL waits for.
static bool may_wait(struct wf_session *s, int why)
{
    bool split = why == SSL_ERROR_WANT_READ && SSL_get_state(s->ssl) == TLS_ST_SR_CLNT_HELLO &&
                 !announces_little(s);
    split_hellos += (unsigned)(split - s->split);
    if (split && !s->split && split_hellos > WF_SPLIT_HELLOS_MAX)
        wf_fail(&s->refusal, WF_RESOURCE_EXHAUSTED,
                "too many clients greet in several TLS records: let this one greet in one");
    else if (s->received > handshake_max(s))
        wf_fail(&s->refusal, WF_RESOURCE_EXHAUSTED,
                "the %s's TLS handshake is longer than %zu bytes: let it send less",
                s->server ? "client" : "server", handshake_max(s));
    s->split = split;
    return s->refusal.code == WF_OK;
}

void wf_session_drop_input(struct wf_session *s)
{
    s->lent_len = s->stash_at = 0;
    wf_buf_free(&s->stash);
}

// The connection lingers after a failed handshake. What the peer has sent is freed now.
static int give_up(struct wf_session *s, struct wf_err *err)
{
    int rc = explain(s, err);
    wf_session_drop_input(s);
    SSL *empty = SSL_new(SSL_get_SSL_CTX(s->ssl)); // SSL_clear() would keep the greeting
    if (empty) {
        SSL_free(s->ssl);
        s->ssl = empty;
    }
    return rc;
}

int wf_session_handshake(struct wf_session *s, bool *done, struct wf_err *err)
{
    *done = s->handshaken;
    if (s->handshaken)
        return WF_OK;
    ERR_clear_error();
    int rc = SSL_do_handshake(s->ssl), why = SSL_get_error(s->ssl, rc);
    if ((why == SSL_ERROR_WANT_READ || why == SSL_ERROR_WANT_CLIENT_HELLO_CB) && may_wait(s, why))
        return WF_OK;
    if (rc != 1)
        return give_up(s, err);
    s->handshaken = true;
    const unsigned char *name;
    unsigned len;
    SSL_get0_alpn_selected(s->ssl, &name, &len);
    if (!s->server)
        s->alpn = len > 0 ? 0 : -1;
    *done = true;
    return read_peer(s, err);
}

int wf_session_read(struct wf_session *s, uint8_t *buf, size_t cap, size_t *n, bool *eof,
                    struct wf_err *err)
{
    WF_ASSERT(s->handshaken && cap > 0);
    *n = 0;
    *eof = false;
    if (s->plain) {
        int got = bio_read(SSL_get_rbio(s->ssl), (char *)buf, cap < INT_MAX ? (int)cap : INT_MAX);
        *n = got > 0 ? (size_t)got : 0;
        return WF_OK;
    }
    // OpenSSL would allocate a buffer, only to find that the last read has used up the input.
    if (s->has_read && s->lent_len == 0 && s->stash.len == 0 && s->refusal.code == WF_OK &&
        SSL_pending(s->ssl) == 0 && !SSL_has_pending(s->ssl))
        return WF_OK;
    ERR_clear_error();
    s->has_read = SSL_read_ex(s->ssl, buf, cap, n) == 1 && !s->renegotiates;
    if (s->has_read) {
        s->data += *n;
        return WF_OK;
    }
    *n = 0;
    if (s->refusal.code != WF_OK) {
        wf_session_drop_input(s);
        return explain(s, err);
    }
    if (s->renegotiates)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the peer renegotiates TLS: let it open a new connection instead");
    switch (SSL_get_error(s->ssl, 0)) {
    case SSL_ERROR_WANT_READ:
        return WF_OK;
    case SSL_ERROR_ZERO_RETURN:
        *eof = true;
        wf_session_drop_input(s); // nothing counts after a goodbye
        return WF_OK;
    default:
        return explain(s, err);
    }
}

int wf_session_write(struct wf_session *s, const uint8_t *data, size_t len, struct wf_err *err)
{
    WF_ASSERT(s->handshaken && !s->goodbye);
    if (s->plain)
        return wf_buf_append(&s->output, data, len) == WF_OK
                   ? WF_OK
                   : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    s->data += len;
    while (len > 0) {
        size_t n = 0;
        ERR_clear_error();
        if (SSL_write_ex(s->ssl, data, len, &n) != 1)
            return explain(s, err);
        data += n;
        len -= n;
    }
    return WF_OK;
}

void wf_session_shutdown(struct wf_session *s)
{
    if (!s->handshaken || s->goodbye || s->plain)
        return;
    s->goodbye = true;
    ERR_clear_error();
    (void)SSL_shutdown(
        s->ssl); // 0: sent, and the peer's goodbye has not arrived yet; an error can be ignored
    ERR_clear_error();
}

struct wf_buf *wf_session_output(struct wf_session *s)
{
    return &s->output;
}

int wf_session_alpn(const struct wf_session *s)
{
    return s->alpn;
}

const struct wf_identity *wf_session_peer(const struct wf_session *s)
{
    return &s->peer;
}

const struct wf_identity *wf_session_refused(const struct wf_session *s)
{
    return &s->refused;
}

SSL *wf_session_ssl(struct wf_session *s)
{
    return s->ssl;
}

// --- DTLS ---

int wf_session_give_cookie(SSL *ssl, unsigned char *out, unsigned *len)
{
    const struct wf_session *s = SSL_get_app_data(ssl);
    *len = sizeof s->cookies.good[0];
    memcpy(out, s->cookies.good[0], *len);
    return 1;
}

int wf_session_check_cookie(SSL *ssl, const unsigned char *cookie, unsigned len)
{
    const struct wf_session *s = SSL_get_app_data(ssl);
    return len == sizeof s->cookies.good[0] &&
           (CRYPTO_memcmp(cookie, s->cookies.good[0], len) == 0 ||
            CRYPTO_memcmp(cookie, s->cookies.good[1], len) == 0);
}

bool wf_session_listen(struct wf_session *s, struct wf_bytes record, const struct wf_cookies *c)
{
    BIO_ADDR *unused = BIO_ADDR_new();
    s->cookies = *c;
    s->received = 0;
    wf_session_lend(s, record.data, record.len);
    bool good = unused && DTLSv1_listen(s->ssl, unused) == 1;
    wf_session_drop_input(s);
    BIO_ADDR_free(unused);
    ERR_clear_error();
    return good;
}

bool wf_session_repeat(struct wf_session *s)
{
    return DTLSv1_handle_timeout(s->ssl) >= 0;
}
