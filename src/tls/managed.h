// SPDX-License-Identifier: Apache-2.0
// A public certificate that is replaced while the server runs, and the certificate that answers a
// pending TLS-ALPN-01 challenge (RFC 8737). Any thread.
#ifndef WF_TLS_MANAGED_H
#define WF_TLS_MANAGED_H

#include <openssl/ssl.h>

#include "tls/keypair.h"

struct wf_managed;
struct wf_tls;

enum wf_managed_slot { WF_MANAGED_ISSUED, WF_MANAGED_CHALLENGE, WF_MANAGED_SLOTS };

// Like wf_tls_add_public(), with a managed certificate. Handshakes for name fail until it is set.
int wf_tls_add_managed(struct wf_tls *t, const char *name, struct wf_err *err);
// Makes reloaded credentials share the managed certificate of old, if any. Call before t is used.
void wf_tls_keep_managed(struct wf_tls *t, const struct wf_tls *old);
// Returns the managed certificate or NULL. It lives as long as any credentials that share it.
struct wf_managed *wf_tls_managed(const struct wf_tls *t);

// Takes ownership of pair, which may be empty. New handshakes use it.
void wf_managed_set(struct wf_managed *m, enum wf_managed_slot slot, struct wf_keypair pair);

// For tls.c. wf_managed_new() takes over the ALPN callback of ctx, and returns NULL without memory.
struct wf_managed *wf_managed_new(SSL_CTX *ctx);
void wf_managed_free(struct wf_managed *m);
// Gives the connection its certificate. Call from the ClientHello callback.
void wf_managed_present(struct wf_managed *m, SSL *ssl);

#endif
