// SPDX-License-Identifier: Apache-2.0
// The API worker's part in provisional sessions (state/accounts/provisional.h).
#ifndef WF_API_CORE_PROVISIONAL_H
#define WF_API_CORE_PROVISIONAL_H

#include "api/core/authorize.h"
#include "api/core/context.h"
#include "delivery/notify/key.h"

// Begins the secret of a provisional cookie or link. Other secrets have no dot.
#define WF_PROVISIONAL_PREFIX "p."

bool wf_is_provisional_secret(const void *secret, size_t len);
// Turns the hash of such a secret into the stored hash, which only this node computes.
void wf_provisional_bind(const char *node, uint8_t hash[WF_HASH_SIZE]);
// Draws the secret of a "cookie" or a "link", and computes its stored hash. If this node has the encryption key,
// a provisional secret ends with a signature over the node's name, and any other with the cluster's stamp.
enum { WF_LOGIN_SECRET_SIZE = sizeof WF_PROVISIONAL_PREFIX + WF_SECRET_TEXT + WF_PAGE_TOKEN_SIZE };
bool wf_login_secret_draw(const char *purpose, const struct wf_api *api, bool provisional,
                          char secret[WF_LOGIN_SECRET_SIZE], uint8_t hash[WF_HASH_SIZE]);
// True if the signature of a provisional secret shows that this member has issued it. It may have expired since.
bool wf_provisional_is_from(const struct wf_api *api, struct wf_bytes secret, const char *member);

// True if this node has looked for a quorum in vain, and its spool may take a login or a logout.
bool wf_spools_logins(const struct wf_api *api);
// True if it also opens provisional sessions.
bool wf_offers_provisional_logins(struct wf_api *api, struct wf_arena *a);
// True if a call asks for a provisional login link, and this node's spool decides about it.
bool wf_spools_login_link(const struct wf_api *api, int command_case,
                          const ProtobufCMessage *request);

// Like wf_state_token(), for a bound hash. The private copy decides until the cluster has merged the login.
// UNAVAILABLE: the quorum is back and the merge is not done, or the copy is busy.
int wf_provisional_token(struct wf_api *api, const uint8_t hash[WF_HASH_SIZE],
                         struct wf_principal *out, struct wf_err *err);

#endif
