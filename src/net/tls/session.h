// SPDX-License-Identifier: Apache-2.0
// One side of a TLS connection without a socket: ciphertext in and out, plaintext in and out. It
// uses no clock except for the dates of certificates. One thread at a time owns a session; it may
// move to another thread between calls.
//
// Order of calls: lend the received bytes, do the handshake or read until nothing more comes, keep
// the rest, and send the output. Send the output also after a failure, because it may contain an
// alert.
#ifndef WF_TLS_SESSION_H
#define WF_TLS_SESSION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/result.h"
#include "net/tls/identity.h"
#include "net/tls/tls.h"

struct wf_session;

// A protocol that a server accepts, by its ALPN name.
struct wf_alpn {
    const char *name;
    bool needs_node; // only for peers with a node's certificate of our cluster
    bool no_tickets;
};

// Makes the server's side. alpns is in order of preference and must stay valid until the handshake
// is done. Returns NULL if memory runs out.
struct wf_session *wf_session_server(struct wf_tls *t, const struct wf_alpn *alpns, unsigned n);
// Makes the client's side. It offers alpn. For expect see wf_conn_dial(). host is the name or
// address that was dialled.
struct wf_session *wf_session_client(struct wf_tls *t, const char *alpn, const char *host,
                                     const struct wf_identity *expect);
void wf_session_free(struct wf_session *s);

// Makes a server stop after it has read the client's greeting, which is cheap, and wait for
// wf_session_go_on() before the expensive part. Call this before the first handshake.
void wf_session_hold(struct wf_session *s);
// The kind of client that waits for wf_session_go_on(), according to its greeting. Nothing is
// proved yet.
enum wf_greeting { WF_GREETING_NONE, WF_GREETING_CLIENT, WF_GREETING_NODE };
enum wf_greeting wf_session_greeting(const struct wf_session *s);
void wf_session_go_on(struct wf_session *s);

// Makes a new server session pass bytes through unencrypted. Its peer has no identity.
void wf_session_skip_tls(struct wf_session *s);

// Gives the session ciphertext from the peer. data must stay valid until wf_session_keep(), which
// copies the bytes that were not read.
void wf_session_lend(struct wf_session *s, const uint8_t *data, size_t len);
int wf_session_keep(struct wf_session *s);

// Continues the handshake. *done is true when it is complete. A problem with a certificate of
// either side is WF_UNAUTHENTICATED with a reason CERTIFICATE_...; all other failures are
// WF_UNAVAILABLE.
int wf_session_handshake(struct wf_session *s, bool *done, struct wf_err *err);

// Reads plaintext. *n is 0 if more ciphertext is needed. *eof is true if the peer has sent the TLS
// goodbye.
int wf_session_read(struct wf_session *s, uint8_t *buf, size_t cap, size_t *n, bool *eof,
                    struct wf_err *err);
// Encrypts all bytes into the output.
int wf_session_write(struct wf_session *s, const uint8_t *data, size_t len, struct wf_err *err);
// Sends the TLS goodbye to the peer, once.
void wf_session_shutdown(struct wf_session *s);

// Returns the ciphertext for the peer. The caller consumes it.
struct wf_buf *wf_session_output(struct wf_session *s);

// Call this after the handshake. A server gets the index of the agreed protocol, or -1 if the
// client named none. A client gets 0, or -1 if the server named none.
int wf_session_alpn(const struct wf_session *s);
// Returns the peer's identity, which comes only from its verified certificate.
const struct wf_identity *wf_session_peer(const struct wf_session *s);
// Returns the identity in a certificate that the cluster's CA signed but that was refused (revoked,
// expired, not a node's); kind WF_ID_NONE if there is none. The peer may not have the key for that
// certificate.
const struct wf_identity *wf_session_refused(const struct wf_session *s);
// Returns how long the peer's certificate is still valid, by the cluster's time; INT64_MAX if the
// peer showed none.
int64_t wf_session_peer_left_ms(const struct wf_session *s);
// Checks again whether the peer's certificate was revoked since the handshake, or is not valid by a
// time that was not known then. If so, returns true, and the peer's identity is WF_ID_REVOKED from
// then on.
bool wf_session_review(struct wf_session *s);
// Returns the credentials that this side has shown.
const struct wf_tls *wf_session_tls(const struct wf_session *s);
// For tests, and for values that only OpenSSL has.
SSL *wf_session_ssl(struct wf_session *s);

// --- DTLS, for net/tls/mesh.h: lend one record at a time, and drop what is left of it ---

// The cookies that a client may show. It is given the first.
struct wf_cookies {
    uint8_t good[2][32];
};

// As wf_session_server() and wf_session_client(). No record is longer than fits a datagram.
struct wf_session *wf_session_datagram_server(struct wf_tls *t, const struct wf_alpn *alpns,
                                              unsigned n);
struct wf_session *wf_session_datagram_client(struct wf_tls *t, const char *alpn,
                                              const struct wf_identity *expect);
// Reads a greeting. True if it has a good cookie: the handshake may go on. Else the output may have a
// cookie, and the session can listen to another client.
bool wf_session_listen(struct wf_session *s, struct wf_bytes record, const struct wf_cookies *c);
// Writes the last flight of the handshake again if that is due. False if the handshake has failed.
bool wf_session_repeat(struct wf_session *s);
void wf_session_drop_input(struct wf_session *s);

// Callbacks for net/tls/tls.c, which builds the contexts. They find their session in the SSL object.
int wf_session_verify(X509_STORE_CTX *x, void *unused);
int wf_session_hello(SSL *ssl, int *alert, void *unused);
int wf_session_give_cookie(SSL *ssl, unsigned char *out, unsigned *len);
int wf_session_check_cookie(SSL *ssl, const unsigned char *cookie, unsigned len);
int wf_session_select(SSL *ssl, const unsigned char **out, unsigned char *out_len,
                      const unsigned char *in, unsigned in_len, void *unused);
// Reads the identity in a certificate's subject alternative name. Returns WF_NOT_FOUND if there is
// none or more than one.
int wf_certificate_identity(X509 *cert, struct wf_identity *out, struct wf_err *err);
// Converts a date of a certificate. Returns 0 if it is unreadable.
wf_unix_ms wf_certificate_time(const ASN1_TIME *t);

#endif
