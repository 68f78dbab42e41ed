// SPDX-License-Identifier: Apache-2.0
// Causes and symptoms in a chat: the brief's list, and the commands `hold`, `release` and `undo`.
#ifndef WF_STATE_CHAT_OUTAGE_H
#define WF_STATE_CHAT_OUTAGE_H

#include "state/chat/commands/chat_typed.h"

// Adds what is broken, recovered and unknown, by team, to the brief of an open incident. summary may be NULL. A pinned
// brief's summary says no durations, so it gets a time instead.
void wf_chat_add_summary(struct wf_db *db, struct wf_arena *a, Wf__ChatCard *card,
                         const Wf__OutageSummary *summary, bool pinned);

void wf_verb_hold(struct wf_typed *t);
void wf_verb_release(struct wf_typed *t);
void wf_verb_undo(struct wf_typed *t);

#endif
