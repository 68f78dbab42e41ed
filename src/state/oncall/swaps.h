// SPDX-License-Identifier: Apache-2.0
// Accepted swaps. A swap has the ID of its request, and is stored as two overrides, its halves. From schema 9, each half
// has the whole agreement in Override.swap and in_return, and only this module creates or ends the pair.
//
// - A swap holds while each half that is still to come can be worked, and keeps nine tenths of its agreed hours.
// - Otherwise it ends as a whole, for good, and both people are told.
// - Ending never moves the pager by surprise: a half that is being worked stays, as an ordinary override.
#ifndef WF_STATE_SWAPS_H
#define WF_STATE_SWAPS_H

#include "state/oncall/shifts.h"

// Returns the other half of an accepted swap, if it is in the list. Otherwise NULL.
Wf__Override *wf_swap_other_half(const Wf__Override *o, Wf__Override *const *list, size_t n);

// Stores both halves of a swap that has just been accepted. first is its request.
void wf_swap_put(struct wf_op *op, Wf__Override *first, Wf__Override *second);
// Makes a half that outlasts its swap an ordinary override.
void wf_swap_detach(struct wf_op *op, const Wf__Override *half);
// If id is a half that has ended, returns the ID of the swap's other half. Otherwise returns id.
const char *wf_swap_open_half(struct wf_op *op, const char *id);

// A swap that cannot hold. Its halves are as they were before.
struct wf_broken_swap {
    Wf__Override half; // the one that cannot be worked as agreed
    bool other_stays;  // the other half is being worked
};

// Takes the swaps that cannot hold out of a list of *n overrides, which c has evaluated, and adds them to c->broken, in
// keep. Stores nothing. False if all hold.
bool wf_swaps_remove_broken(struct wf_op *op, struct wf_arena *keep, struct wf_coverage *c,
                            Wf__Override **list, size_t *n);
// Ends the swaps in c->broken.
void wf_swaps_end_broken(struct wf_op *op, const struct wf_coverage *c);

// Call before a successor gets a leaver's overrides. Ends the leaver's swaps, except those that have begun: the
// successor, if there is one, inherits what is still owed.
void wf_swaps_user_leaves(struct wf_op *op, const char *schedule, const char *leaver,
                          const char *successor);
// Call before the overrides of a deleted schedule are dropped.
void wf_swaps_end_all(struct wf_op *op, const char *schedule);

// Call at the migration to schema 9. Joins the halves of stored swaps, and has the next ticks review their schedules.
void wf_swaps_migrated(struct wf_op *op);

#endif
