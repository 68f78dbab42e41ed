// SPDX-License-Identifier: Apache-2.0
// One certificate order (RFC 8555) with a TLS-ALPN-01 challenge. All I/O goes through a blocking
// transport. One thread at a time.
#ifndef WF_ACME_ORDER_H
#define WF_ACME_ORDER_H

#include "daemon/acme/crypto.h"
#include "base/clock.h"

// The strings are NULL if absent. The order frees them with g_free().
struct wf_acme_response {
    long status;
    char *body, *location, *nonce;
    int64_t retry_after_ms;
};

struct wf_acme_transport {
    // Sends a POST, or a GET if body is NULL. Returns WF_OK for any HTTP response.
    int (*request)(void *ctx, const char *url, const char *body, struct wf_acme_response *out,
                   struct wf_err *err);
    // Sleeps. Returns false if the order has no time left for that, or is cancelled.
    bool (*wait)(void *ctx, int64_t ms);
    void *ctx;
};

struct wf_acme_order {
    // Set by the caller; the other members start as zeros.
    struct wf_acme_transport transport;
    const char *directory, *hostname;
    const char *email;     // may be NULL
    EVP_PKEY *account_key; // owned by the order

    // Results.
    char *key_authorization; // NULL: the account is already authorized for the hostname
    char *chain;
    char key[WF_ACME_KEY_SIZE];
    wf_unix_ms not_before, not_after;
    struct wf_acme_response response; // the last; after a failure, respect its retry_after_ms

    // Private.
    struct json_t *json; // of the response
    char *nonce_url, *account_url, *order_url, *authorization_url, *challenge_url;
};

// Registers the account if it is new, and places the order.
int wf_acme_order_begin(struct wf_acme_order *o, struct wf_err *err);
// Call once all servers answer the challenge. Has it validated, and downloads the certificate.
int wf_acme_order_finish(struct wf_acme_order *o, struct wf_err *err);
// Frees the contents, and zeroes the order.
void wf_acme_order_clear(struct wf_acme_order *o);

#endif
