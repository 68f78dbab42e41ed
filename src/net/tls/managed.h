// SPDX-License-Identifier: Apache-2.0
// Public certificates that are replaced while the server runs, and the certificates that answer
// pending TLS-ALPN-01 challenges (RFC 8737). The client's SNI chooses among them. Any thread.
#ifndef WF_TLS_MANAGED_H
#define WF_TLS_MANAGED_H

#include <openssl/ssl.h>

#include "net/tls/keypair.h"

struct wf_managed;
struct wf_tls;

// A client whose SNI matches no name gets the certificate of WF_MANAGED_MAIN.
enum wf_managed_host { WF_MANAGED_MAIN, WF_MANAGED_STATUS_PAGE, WF_MANAGED_HOSTS };
enum { WF_MANAGED_OLD_NAMES = 8 };
// FORMER stands in for ISSUED until that exists: it is from an earlier CA, or for an earlier hostname.
// The slots from OLD_NAME on are for clients that still ask for an earlier hostname.
enum wf_managed_slot {
    WF_MANAGED_ISSUED,
    WF_MANAGED_FORMER,
    WF_MANAGED_OLD_NAME,
    WF_MANAGED_CHALLENGE = WF_MANAGED_OLD_NAME + WF_MANAGED_OLD_NAMES,
    WF_MANAGED_SLOTS
};

// Like wf_tls_add_public(), with managed certificates. The API port presents those of
// WF_MANAGED_MAIN for their names, but never for the host of own_address.
int wf_tls_add_managed(struct wf_tls *t, const char *own_address, struct wf_err *err);
// Makes reloaded credentials share the managed certificate of old, if any. Call before t is used.
void wf_tls_keep_managed(struct wf_tls *t, const struct wf_tls *old);
// Returns the managed certificate or NULL. It lives as long as any credentials that share it.
struct wf_managed *wf_tls_managed(const struct wf_tls *t);

// Takes ownership of pair. New handshakes use it. If it is empty, handshakes for name fail, unless
// another slot has a certificate. name may be NULL.
void wf_managed_set(struct wf_managed *m, enum wf_managed_host host, enum wf_managed_slot slot,
                    const char *name, struct wf_keypair pair);

// For tls.c. wf_managed_new() takes over the ALPN callback of ctx, and returns NULL without memory.
struct wf_managed *wf_managed_new(SSL_CTX *ctx, const char *own_address);
void wf_managed_free(struct wf_managed *m);
// True if the API port presents a managed certificate to a client with that SNI.
bool wf_managed_claims(struct wf_managed *m, const char *sni);
// Gives the connection its certificate. Call from the ClientHello callback.
void wf_managed_present(struct wf_managed *m, SSL *ssl, const char *sni);

#endif
