// SPDX-License-Identifier: Apache-2.0
// Checks the token of a request from Microsoft Teams with Microsoft's public keys, which each API worker fetches and
// keeps.
// Keys stay in use while newer ones are fetched, and if that fails. API worker thread.
#ifndef WF_API_CHAT_TEAMS_KEYS_H
#define WF_API_CHAT_TEAMS_KEYS_H

#include "api/core/visit.h"

struct wf_teams_keys;

// For begin(). Sets *service_url, in the visit's arena, to the URL that the token vouches for. Fails with
// UNAUTHENTICATED, or with UNAVAILABLE if there are no keys. If may_wait, the visit may then wait for them, and begin
// again.
int wf_teams_authenticate(struct wf_visit *v, const Wf__Provider *p, bool may_wait,
                          const char **service_url, struct wf_err *err);

// Requires that the API worker is idle. keys may be NULL.
void wf_teams_keys_free(struct wf_teams_keys *keys);

#endif
