// SPDX-License-Identifier: Apache-2.0
// What the state has stored from the servers' time zone databases. The reader's messages stay valid.
#ifndef WF_STATE_ZONE_USE_H
#define WF_STATE_ZONE_USE_H

#include "base/arena.h"
#include "state/state.h"

// Returns a schedule's stored plan and sets *rules, or returns NULL. Both last until the next query.
const Wf__SchedulePlan *wf_state_stored_plan(struct wf_state_reader *r, const char *name,
                                             const Wf__Schedule **rules);

// Returns the newest tzdata version that was used for a zone other than UTC, or "" if there is no
// such zone. Reads only the first schedules.
const char *wf_state_tzdata_in_use(struct wf_state_reader *r, struct wf_arena *a);

// Returns the time zone of whoever has that time off, or else of the user. NULL if they have none. It lasts until the
// next query.
const char *wf_state_absentee_zone(struct wf_state_reader *r, const char *user,
                                   const char *time_off);

#endif
