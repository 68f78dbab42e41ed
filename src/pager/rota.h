// SPDX-License-Identifier: Apache-2.0
// The rules of a layer, in local time, become turns in UTC. Pure functions, any thread.
//
// Decided here: all of it is counted on the clock on the wall, also turns of hours. So every
// hand-over is at the same local time all year, and the shift in which the clock changes is longer
// or shorter by that. A turn whose hours are all skipped does not take place.
#ifndef WF_PAGER_ROTA_H
#define WF_PAGER_ROTA_H

#include "pager/timeline.h"
#include "pager/zone.h"
#include "watchfire/v1/schedule.pb-c.h"

// What is wrong with the times of a layer; NULL: nothing. field: the one at fault. The functions
// below need a layer without fault that has users.
const char *wf_rota_fault(const Wf__Layer *layer, const char **field);

// False if all its turns are those of nobody.
bool wf_rota_has_people(const Wf__Layer *layer);

// Write the turns from one time until another into *out, which is empty. Person i is users[i].
void wf_rota_turns(const Wf__Layer *layer, const struct wf_zone *zone, wf_unix_ms from,
                   wf_unix_ms until, struct wf_timeline *out);

// What "moved" has to be after a change, so that who has the turn now keeps it. If they are not in
// the list any more, it is who would have come after them. 0 if there is another first hand-over: then
// the first user begins there, as the rules say. Of several turns of one person it is the one that is
// followed by most of the same people.
uint32_t wf_rota_moved(const Wf__Layer *before, const Wf__Layer *after, const struct wf_zone *zone,
                       wf_unix_ms now);

#endif
