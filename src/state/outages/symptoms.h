// SPDX-License-Identifier: Apache-2.0
// What a reader learns about one alert as a symptom or a cause. Before schema 9, there is nothing to learn.
#ifndef WF_STATE_PAGING_TRIAGE_SYMPTOMS_H
#define WF_STATE_PAGING_TRIAGE_SYMPTOMS_H

#include "state/core/machine.h"

// Returns how the alert waits for its cause, or has waited for its last one; or NULL.
Wf__Symptom *wf_symptom_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);
// Returns the counts of the alerts that wait for the cause, or NULL if there are none.
Wf__SymptomCounts *wf_symptom_counts(struct wf_db *db, struct wf_arena *a, int64_t cause);
// Sets Alert.symptom and Alert.symptoms, and brings the end of a cause's hold up to date.
void wf_symptoms_fill(struct wf_db *db, struct wf_arena *a, Wf__Alert *m);

// Returns a place hold with the fields that are set when it is read, or NULL.
Wf__PlaceHold *wf_place_hold_of(struct wf_db *db, struct wf_arena *a, int64_t cause);
// Writes an incident's place holds likewise, the newest first, and returns their number.
size_t wf_place_holds_shown(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                            Wf__PlaceHold ***out);

#endif
