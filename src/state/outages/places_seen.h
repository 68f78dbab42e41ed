// SPDX-License-Identifier: Apache-2.0
// The values of place labels that alerts have had lately, as hashes. They tell a company with several regions from one
// where holding the only region would hold everything. Requires schema 10.
#ifndef WF_STATE_PLACES_SEEN_H
#define WF_STATE_PLACES_SEEN_H

#include "domain/pager/match/place.h"
#include "state/core/machine.h"

// Call it for an alert that has just opened.
void wf_places_note(struct wf_op *op, const Wf__Signal *signal);
// Notes the places of the newest alerts.
void wf_places_migrated(struct wf_op *op);

// True if an alert of the last 90 days has had that value.
bool wf_place_was_seen(struct wf_db *db, enum wf_place_part part, const char *value);
// True if such an alert, or a monitor, has another value for that label.
bool wf_place_has_alternative(struct wf_db *db, struct wf_arena *a, enum wf_place_part part,
                              const char *value);

#endif
