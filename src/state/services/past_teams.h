// SPDX-License-Identifier: Apache-2.0
// Keeps the teams that services and people had, so that a reorganisation does not change past reports. Before
// schema 9, these functions do nothing. Retention deletes none of it.
#ifndef WF_STATE_PAGING_RULES_PAST_TEAMS_H
#define WF_STATE_PAGING_RULES_PAST_TEAMS_H

#include "state/core/machine.h"

// Call when a service changes. old is NULL for a new service, and s for a deleted service.
// A row of `past_teams` has the teams that the service had until its time, under the name that it had then.
void wf_past_teams_keep(struct wf_op *op, const Wf__Service *old, const Wf__Service *s);

// Call when a request is assigned to a user. `request_teams` gets the user's teams, and a row with an empty team,
// which tells a user without teams from a request that is older than the table.
void wf_past_teams_note_request(struct wf_op *op, int64_t request, const char *user);

#endif
