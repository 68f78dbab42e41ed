// SPDX-License-Identifier: Apache-2.0
// The token with which Microsoft's Bot Connector proves a request to a bot, and the keys that sign it. Pure functions,
// any thread; the arena must be one that does not fail.
#ifndef WF_REPLIES_TEAMS_TOKEN_H
#define WF_REPLIES_TEAMS_TOKEN_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/clock.h"
#include "base/result.h"

// Returns the URL of the keys that the metadata names. NULL unless it is on the origin of the metadata's own URL.
const char *wf_teams_keys_url(struct wf_arena *a, struct wf_bytes metadata,
                              const char *metadata_url);
// Returns a JWK set with only the keys that are endorsed for Teams, and only for RS256. The caller frees it. NULL if
// there are none.
char *wf_teams_keys_read(struct wf_bytes body);

struct wf_teams_token {
    const char *text;
    const char *key_id;
};

// Reads an Authorization header, which may be NULL. UNAUTHENTICATED if it has no token that names its key.
int wf_teams_token_read(struct wf_teams_token *out, struct wf_arena *a, const char *authorization,
                        struct wf_err *err);
// Checks the signature with keys from wf_teams_keys_read(), and then the issuer, the audience and the lifetime. One of
// the two times must fit. NOT_FOUND if the token's key is unknown; any other fault is UNAUTHENTICATED. *service_url is
// what the token vouches for.
int wf_teams_token_check(const struct wf_teams_token *token, const char *keys,
                         const char *client_id, const wf_unix_ms now[static 2], struct wf_arena *a,
                         const char **service_url, struct wf_err *err);
// Compares two service URLs, whatever their case and their last slash. An empty URL equals none.
bool wf_teams_same_service(const char *a, const char *b);

// When the keys were fetched, in milliseconds of a monotonic clock. It begins as zeros.
struct wf_teams_key_schedule {
    bool have_keys;
    uint64_t next_ms;         // the next regular attempt
    uint64_t next_unknown_ms; // from when an unknown key causes an attempt
};

// True if the keys must be fetched now. The attempt then counts as made.
bool wf_teams_keys_attempt(struct wf_teams_key_schedule *s, uint64_t now_ms, bool key_is_unknown);
void wf_teams_keys_fetched(struct wf_teams_key_schedule *s, uint64_t now_ms);

#endif
