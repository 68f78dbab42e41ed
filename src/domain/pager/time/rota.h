// SPDX-License-Identifier: Apache-2.0
// The rules of a layer, in local time, become turns in UTC. Pure functions, any thread.
//
// Decided here: all of it is counted on the clock on the wall, also turns of hours. So every
// hand-over is at the same local time all year, and the shift in which the clock changes is longer
// or shorter by that. A turn whose hours are all skipped does not take place.
#ifndef WF_PAGER_ROTA_H
#define WF_PAGER_ROTA_H

#include "base/arena.h"
#include "domain/pager/time/timeline.h"
#include "domain/pager/time/zone.h"
#include "watchfire/v1/schedule.pb-c.h"

// What is wrong with the times of a layer; NULL: nothing. field: the one at fault. The functions
// below need a layer without fault that has users.
const char *wf_rota_fault(const Wf__Layer *layer, const char **field);

// False if all its turns are those of nobody.
bool wf_rota_has_people(const Wf__Layer *layer);

// Write the turns from one time until another into *out, which is empty. Person i is users[i].
void wf_rota_turns(const Wf__Layer *layer, const struct wf_zone *zone, wf_unix_ms from,
                   wf_unix_ms until, struct wf_timeline *out);

// Writes into *out, which is empty, when the layer skips the day and when it does not. 0 while it has not begun or has
// ended.
enum { WF_ROTA_SKIPS = 1, WF_ROTA_WORKS = 2 };
void wf_rota_days(const Wf__Layer *layer, const struct wf_zone *zone, wf_unix_ms from,
                  wf_unix_ms until, struct wf_timeline *out);

// Returns whose turn it is at that time, whatever the layer's hours, or "". *ends is the next handoff.
const char *wf_rota_turn(const Wf__Layer *layer, const struct wf_zone *zone, wf_unix_ms at,
                         wf_unix_ms *ends);

// The value of "moved" with which the user who is on call now stays on call after a change. If that
// user is no longer listed, their successor takes over. For a user who is listed several times, the
// place with the most similar successors counts.
//
// Returns 0, so that the first user starts at the first handoff, if the change restarts the rotation.
// A new first handoff does that if it is in the future, if it is a handoff of the old rotation, or
// if it moves by a shift or more and comes with a different list of users.
uint32_t wf_rota_moved(const Wf__Layer *before, const struct wf_zone *zone_before,
                       const Wf__Layer *after, const struct wf_zone *zone, wf_unix_ms now);
// True if the change restarts the rotation whenever it is made.
bool wf_rota_restarts(const Wf__Layer *before, const Wf__Layer *after);

// Rewrites the same rotation so that its first shift is the one at that time. Monthly rotations, and
// those that skip days, stay.
void wf_rota_rebase(struct wf_arena *a, Wf__Layer *layer, wf_local_ms at);

#endif
