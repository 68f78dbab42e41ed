// SPDX-License-Identifier: Apache-2.0
// What chat messages and replies say about causes and held places, and their buttons. A button's command lists what its
// label has counted, so it holds no more when it is pressed later. For a reader's thread.
#ifndef WF_QUERY_CHAT_OUTAGE_CARDS_H
#define WF_QUERY_CHAT_OUTAGE_CARDS_H

#include "state/core/machine.h"

// Completes a team's post, a notice about an outage, an alert's card, a pinned brief or the offer of command. Call it
// after wf_chat_complete().
void wf_outage_cards_complete(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d);

// Returns a brief's card with the incident's held places and its commander's choices, in the arena.
const Wf__ChatCard *wf_state_chat_outage_choices(struct wf_state_reader *r, struct wf_arena *a,
                                                 const Wf__ChatCard *card, const Wf__Incident *inc);

// Adds the text and the buttons for what a command has held or released.
void wf_outage_cards_complete_reply(struct wf_db *db, struct wf_arena *a, Wf__AnswerResult *reply);

#endif
