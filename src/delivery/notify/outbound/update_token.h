// SPDX-License-Identifier: Apache-2.0
// The token in the link of an incident update, "/u/HOLDER-SEQ-SIGNATURE". HOLDER stands for the
// stakeholder (state/outbound/update_link.h), and the rest is a page's token (delivery/notify/key.h) with the
// event's sequence number. Pure functions, any thread.
#ifndef WF_NOTIFY_OUTBOUND_UPDATE_TOKEN_H
#define WF_NOTIFY_OUTBOUND_UPDATE_TOKEN_H

#include "delivery/notify/key.h"
#include "proto/arena.h"
#include "watchfire/v1/log.pb-c.h"
#include "watchfire/v1/stakeholder.pb-c.h"

// Returns the token for one of the stakeholder's recipients, in the arena.
const char *wf_update_token(struct wf_arena *a, const struct wf_pager_key *k, uint64_t holder,
                            const Wf__Stakeholder *s, const char *address, const Wf__Event *e);

// Reads the numbers that a text claims. False if it is not a token.
bool wf_update_token_parse(const char *token, uint64_t *holder, uint64_t *seq);

// True if the token was made for this event, and for a recipient that the stakeholder still has.
bool wf_update_token_ok(struct wf_arena *a, const struct wf_pager_key *k, const char *token,
                        const Wf__Stakeholder *s, const Wf__Event *e);

#endif
