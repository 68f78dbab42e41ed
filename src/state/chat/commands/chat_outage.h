// SPDX-License-Identifier: Apache-2.0
// Causes and symptoms in a chat: a team's post, the buttons, and the commands `hold` and `release`.
#ifndef WF_STATE_CHAT_OUTAGE_H
#define WF_STATE_CHAT_OUTAGE_H

#include "state/chat/commands/chat_typed.h"

// Completes a delivery that is a team's post or a notice about waiting alerts, or an alert's card.
void wf_chat_complete_outage(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d);

// Adds what is broken, recovered and unknown, by team, to the brief of an open incident. summary may be NULL. A pinned
// brief's summary says no durations, so it gets a time instead.
void wf_chat_add_summary(struct wf_db *db, struct wf_arena *a, Wf__ChatCard *card,
                         const Wf__OutageSummary *summary, bool pinned);
// Adds a button that names the incident's first open alert as the cause, if other services are alerting.
void wf_chat_offer_cause(struct wf_db *db, struct wf_arena *a, Wf__ChatCard *card,
                         const Wf__Incident *inc);

void wf_verb_hold(struct wf_typed *t);
void wf_verb_release(struct wf_typed *t);

#endif
