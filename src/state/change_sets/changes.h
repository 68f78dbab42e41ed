// SPDX-License-Identifier: Apache-2.0
// Change sets: many changes of what people configure, all or nothing (decision 0071).
//
// Decided here:
// - Each change becomes the request that a person would send, and that request's rule carries it
//   out, with the caller's rights at the index of ApplyChanges.
// - Revisions are compared first. Then changes are tried in their order. Refused ones are tried
//   again as long as others succeed, so nobody needs to know what depends on what.
// - Work is counted in changed rows, bytes and shifts. Who is no admin has little of it at once, and
//   a share of the time. Dry runs and refused sets count, too.
// - A caller who has too many parts loses their oldest change set.
// - A set that would delay pages is planned on a copy (query/preview/change_plan.h), then applied in batches.
#ifndef WF_STATE_CHANGES_H
#define WF_STATE_CHANGES_H

#include "state/core/machine.h"

// Collects the order in which the changes succeed on a scratch copy.
struct wf_change_order {
    struct wf_arena *arena;
    const struct wf_state_limit *limit;
    uint32_t *order;
    size_t n;
    const struct wf_principal *caller; // replaces the caller of each command; may be NULL
    const ProtobufCMessage *response;  // set by a command that succeeds; valid until the next
};

void wf_changes_stage(struct wf_op *op, const Wf__StageChangesCommand *c);
void wf_changes_apply(struct wf_op *op, const Wf__ApplyChangesRequest *r);

// Takes op->changes_work from the caller's share. Call it after a dry run was taken back.
void wf_changes_charge(struct wf_op *op);

// Drops a caller's change sets.
void wf_changes_fall_due(struct wf_op *op, const char *owner);

#endif
