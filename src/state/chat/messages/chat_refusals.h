// SPDX-License-Identifier: Apache-2.0
// Chat channels that refuse posts, although their provider works.
#ifndef WF_STATE_CHAT_REFUSALS_H
#define WF_STATE_CHAT_REFUSALS_H

#include "state/core/machine.h"

// Call it when a post has arrived or is given up. A refusal counts for the channel's streak
// (state/core/streaks.h), unless the provider was blamed for it. An open incident leaves a channel that refuses.
void wf_chat_track_refusals(struct wf_op *op, const Wf__Page *p, const char *room, bool arrived);
// True if that outcome says nothing about the provider. Edits, pins, invitations, new channels and user groups have
// their own permissions and rate limits, and messages can be posted without them.
bool wf_chat_spares_provider(const struct wf_op *op, const Wf__Page *p, Wf__Outcome outcome);

// Returns why the last attempt of a page failed, or NULL if the page is no longer stored.
const char *wf_state_chat_failure(struct wf_state_reader *r, struct wf_arena *a, int64_t page);
// Returns the room as a setting would name it, such as "teams-bot:Ops/Alerts" in place of the channel's ID.
const char *wf_state_chat_room_name(struct wf_state_reader *r, struct wf_arena *a,
                                    const char *room);

#endif
