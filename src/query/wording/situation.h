// SPDX-License-Identifier: Apache-2.0
// What an urgent page says about the rest of an outage (docs/spec/page-text.md). The work does not grow with the number of
// open alerts, and what cannot be read is left out.
#ifndef WF_STATE_WORDING_SITUATION_H
#define WF_STATE_WORDING_SITUATION_H

#include "state/core/machine.h"

// Sets situation, situation_id and waiting, if the delivery is an urgent page or an alert's card. For a card of a
// symptom, it also words the hold's cause.
void wf_word_situation(struct wf_db *db, struct wf_arena *a, wf_unix_ms now, Wf__Delivery *d);

// The same for a delivery that the reader has returned.
void wf_state_word_situation(struct wf_state_reader *r, wf_unix_ms now, Wf__Delivery *d);

#endif
