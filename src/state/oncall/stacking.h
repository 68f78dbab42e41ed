// SPDX-License-Identifier: Apache-2.0
// Works out who is on call from a schedule's layers, its kept shifts, its overrides and who has access. Only shifts.c,
// which stores the result, includes this. shifts.h declares the functions that evaluate a schedule for others.
#ifndef WF_STATE_STACKING_H
#define WF_STATE_STACKING_H

#include "domain/pager/time/follow.h"
#include "domain/pager/time/timeline.h"
#include "state/core/machine.h"

// The people of a timeline by number.
struct wf_shift_roster {
    const char *names[WF_PEOPLE_MAX];
    // Somebody without access has one more number for each override that puts them in another's
    // place. Later overrides take hours from that number, and the rest goes back.
    struct {
        const Wf__Override *by; // NULL: an ordinary number
        wf_people back;
    } lent[WF_PEOPLE_MAX];
    unsigned n;
};

// The person's numbers, and those whose hours go back to them.
wf_people wf_roster_person(const struct wf_shift_roster *r, const char *name);

// Fills the empty roster and timeline. list has the schedule's overrides, in the order in which they apply.
void wf_shifts_stack(struct wf_op *op, struct wf_planned_schedule rules, Wf__Override *const *list,
                     size_t n, struct wf_shift_roster *r, struct wf_timeline *t);

#endif
