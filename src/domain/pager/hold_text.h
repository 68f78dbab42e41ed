// SPDX-License-Identifier: Apache-2.0
// Words what holding alerts or a place has done, for the CLI, chat and links. Pure functions, any thread; the arena must
// be one that does not fail.
#ifndef WF_PAGER_HOLD_TEXT_H
#define WF_PAGER_HOLD_TEXT_H

#include "base/arena.h"
#include "watchfire/v1/alert.pb-c.h"
#include "watchfire/v1/incident.pb-c.h"

// Returns "14 alerts of 5 teams", or "1 alert" if no team owns its service.
const char *wf_alerts_of_teams(struct wf_arena *a, unsigned alerts, unsigned teams);

// The alerts of the rows of GetOutage that are selected, and their teams.
struct wf_hold_count {
    unsigned alerts, teams;
};
struct wf_hold_count wf_selected_count(Wf__AlertingService *const *rows, size_t n);

// True if the hold has not ended. Its alerts may page for now, until its commander acts again.
bool wf_place_hold_lasts(const Wf__PlaceHold *h);
// Returns "eu-west-1 and eu-west-2" for the holds that last, or "".
const char *wf_held_places(struct wf_arena *a, Wf__PlaceHold *const *holds, size_t n);

// Returns "INC-2 holds eu-west-1. 23 alerts of 9 teams wait: cart, checkout and 12 more services."
const char *wf_held_place_text(struct wf_arena *a, const Wf__HoldPlaceResponse *r, bool dry_run);
// Returns a sentence if the hold may be mistyped or may hold every alert, and otherwise "".
const char *wf_held_place_warning(struct wf_arena *a, const Wf__HoldPlaceResponse *r);
// Returns "INC-2 no longer holds eu-west-1. 23 alerts page now, unless they also wait for a cause."
const char *wf_released_places_text(struct wf_arena *a, const Wf__ReleasePlaceResponse *r);

#endif
