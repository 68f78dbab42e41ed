// SPDX-License-Identifier: Apache-2.0
// TLS credentials and settings, for a server side and a client side. They never change after
// loading: a reload makes a new object and swaps the pointer, and live connections keep the old
// one. Reference counted; any thread.
#ifndef WF_TLS_TLS_H
#define WF_TLS_TLS_H

#include <openssl/ssl.h>
#include <stdbool.h>

#include "base/clock.h"
#include "base/certificate_end.h"
#include "base/result.h"
#include "net/tls/identity.h"

struct wf_revoked;
struct wf_tls;

struct wf_tls_options {
    const char *ca_file;   // PEM; required: the CA that we trust
    const char *cert_file; // PEM, leaf first; NULL: a client without a certificate
    const char *key_file;
    const char *cluster; // refuse certificates of other clusters; NULL: accept any (clients only)
    // Refuse certificates on this list; must outlive the wf_tls; NULL: no list.
    struct wf_revoked *revoked;
};

// Loads and checks the files: the key matches, the certificate has not expired by
// wf_revoked_time(), the key is as strong as P-256 or stronger, and the chain verifies against the CA.
// Then builds both sides: TLS
// 1.2 with AEAD and ECDHE, or 1.3; no renegotiation, no 0-RTT; a session id context. The server
// asks for a client certificate and verifies it if there is one. An error message names the file.
int wf_tls_load(struct wf_tls **out, const struct wf_tls_options *opts, struct wf_err *err);
struct wf_tls *wf_tls_ref(struct wf_tls *t);
void wf_tls_unref(struct wf_tls *t);

// Adds a certificate of a public CA, for clients that ask for that host name. They are not asked for
// a certificate. One that has expired is loaded: it must not keep a node from starting. Call at most
// once, before t is used.
int wf_tls_add_public(struct wf_tls *t, const char *name, const char *cert_file,
                      const char *key_file, struct wf_err *err);
// Returns credentials for a server that shows only that certificate, or NULL. t has a reference.
struct wf_tls *wf_tls_public(const struct wf_tls *t);
// Changes to the public certificate if the client's greeting names its host. Only for net/tls/session.h.
void wf_tls_choose(const struct wf_tls *t, SSL *ssl);

// Returns new credentials, only for dialling, that accept a peer whom only other nodes call revoked, or any revoked
// peer. Their user must look for that: wf_revoked_by().
enum wf_leniency { WF_TAKES_NO_REVOKED, WF_TAKES_TOLD_REVOKED, WF_TAKES_ALL_REVOKED };
struct wf_tls *wf_tls_lenient(const struct wf_tls *t, enum wf_leniency leniency);
enum wf_leniency wf_tls_leniency(const struct wf_tls *t);

// Returns the identity in the leaf certificate; kind WF_ID_NONE if there is none.
const struct wf_identity *wf_tls_identity(const struct wf_tls *t);
// Returns the leaf certificate, which t owns, or NULL.
X509 *wf_tls_certificate(const struct wf_tls *t);
// True if that CA was in the CA file.
bool wf_tls_trusts(const struct wf_tls *t, const X509 *ca);
// Makes a client accept only a server with this identity, whatever host it dials. Requires that t is
// not shared. wf_tls_expected() returns the identity, or NULL.
void wf_tls_expect(struct wf_tls *t, const struct wf_identity *server);
const struct wf_identity *wf_tls_expected(const struct wf_tls *t);
// Returns the cluster given at load, or "".
const char *wf_tls_cluster(const struct wf_tls *t);

// wf_tls_revoked() returns the list given at load, or NULL. wf_tls_is_revoked() returns true if our
// own certificate is on it.
struct wf_revoked *wf_tls_revoked(const struct wf_tls *t);
bool wf_tls_is_revoked(const struct wf_tls *t);

// Makes an SSL object for the server's or the client's side. Only for net/tls/session.h and
// net/tls/signed.h.
SSL *wf_tls_new_ssl(struct wf_tls *t, bool server);
// The same for either side of DTLS. Requires a node's certificate.
SSL *wf_tls_new_dtls(struct wf_tls *t);

// Returns when the certificate expires, or its CA if that is sooner; INT64_MAX if there is none.
wf_unix_ms wf_tls_expires(const struct wf_tls *t);
// Says how near that is, or the end of the public certificate if that is more urgent. A certificate with a short life
// gets the last quarter and the last twelfth of it.
struct wf_certificate_end wf_tls_end(const struct wf_tls *t, wf_unix_ms now);

// Makes signed messages (net/tls/signed.h) count whatever their certificate's dates are. Requires that t is not shared.
void wf_tls_take_expired_signers(struct wf_tls *t, bool take);
bool wf_tls_takes_expired_signers(const struct wf_tls *t);

#endif
