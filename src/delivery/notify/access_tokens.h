// SPDX-License-Identifier: Apache-2.0
// Reads the responses of OAuth2 token endpoints (RFC 6749, section 5), and caches their access tokens.
// No I/O. One thread at a time.
#ifndef WF_NOTIFY_ACCESS_TOKENS_H
#define WF_NOTIFY_ACCESS_TOKENS_H

#include "base/arena.h"
#include "base/hash.h"
#include "delivery/notify/dispatch.h"
#include "delivery/notify/refresh_tokens.h"

// Returns the form that asks for an access token (RFC 6749, sections 4.4 and 6).
// First updates the secret to this node's latest refresh token.
const char *wf_access_token_form(struct wf_arena *a, const char *client_id, const char *scope,
                                 struct wf_oauth_secret *secret);
// Computes the ID under which a dispatch's access token is cached. A rotation does not change it.
void wf_access_token_id(const struct wf_dispatch *e, uint8_t id[WF_HASH_SIZE]);

// All zeros is an empty cache. Times are monotonic milliseconds.
struct wf_access_tokens {
    struct wf_access_token {
        uint8_t id[WF_HASH_SIZE];
        uint64_t expires;
        char *text;
    } slots[WF_PROVIDERS_MAX];
};

// Returns a token that has not expired, or NULL. It is valid until the cache changes.
const char *wf_access_tokens_get(const struct wf_access_tokens *cache,
                                 const uint8_t id[WF_HASH_SIZE], uint64_t now);
// Stores the token of a response, so that it can be read at least at the time now, and returns NULL.
// Otherwise returns a constant text that says what has failed. Also keeps a new refresh token for
// the secret that the request has used.
const char *wf_access_tokens_put(struct wf_access_tokens *cache, const uint8_t id[WF_HASH_SIZE],
                                 const struct wf_oauth_secret *used,
                                 const struct wf_dispatch_end *response, uint64_t now);
// Erases and frees one token, or all if id is NULL.
void wf_access_tokens_drop(struct wf_access_tokens *cache, const uint8_t *id);

#endif
