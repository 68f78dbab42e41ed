// SPDX-License-Identifier: Apache-2.0
// From schema 10, the event of a team's update lists who has joined or left, and omits the other members. Otherwise a
// team that grows one user at a time would fill the log quadratically.
#ifndef WF_STATE_TEAM_EVENTS_H
#define WF_STATE_TEAM_EVENTS_H

#include "base/arena.h"
#include "watchfire/v1/log.pb-c.h"

// Sets c->members_changed, and replaces c->team with a copy that has no members.
void wf_team_event_abridge(struct wf_arena *a, Wf__ConfigChanged *c, const Wf__Team *old);

// Returns the names that others lacks, in their order, and sets *count. In the arena.
const char **wf_names_without(struct wf_arena *a, const char *const *names, size_t n,
                              const char *const *others, size_t n_others, size_t *count);

#endif
