// SPDX-License-Identifier: Apache-2.0
// The keys that encrypt session tickets. The present key encrypts and decrypts, and the one before
// still decrypts. They change with time. Any thread.
#ifndef WF_TLS_TICKET_H
#define WF_TLS_TICKET_H

#include <openssl/ssl.h>

#include "base/clock.h"

struct wf_ticket_keys;

// Returns NULL if memory or randomness runs out.
struct wf_ticket_keys *wf_ticket_keys_new(wf_mono_ns now);
void wf_ticket_keys_free(struct wf_ticket_keys *k);

// Makes ctx encrypt and decrypt its tickets with k, which must outlive ctx.
void wf_ticket_keys_use(struct wf_ticket_keys *k, SSL_CTX *ctx);

// Replaces the key if it is older than WF_TICKET_MS. Returns how many keys changed: 0, 1, or 2 if
// the earlier key has also expired.
int wf_ticket_keys_turn(struct wf_ticket_keys *k, wf_mono_ns now);

#endif
