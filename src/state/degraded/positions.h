// SPDX-License-Identifier: Apache-2.0
// An alert's position is its round, its step, and when that step ends. From schema 8, a node without a quorum spools
// each position, and a merge never leaves a triggered alert behind it. The rules:
//
// - The merge takes the missing steps as of the node's times, so that the node's pages count for them.
// - A step ends at the earlier of the two times. An alert that is further ahead stays there.
// - A position that has reached nobody does not shorten a step that has. A node without any network fails every
//   page, and runs through the policy while the majority's first page works.
// - A position does not count if the alert has been reassigned or has started over, and the node did not know.
#ifndef WF_STATE_PAGING_SPOOL_POSITIONS_H
#define WF_STATE_PAGING_SPOOL_POSITIONS_H

#include "base/limits/alerts.h"
#include "state/alerts/alerts.h"

// A position's share of the WF_INTAKE_MAX of a command, since it can store its alert twice; and how many fit an item.
enum { WF_POSITION_COST = 2, WF_POSITIONS_MAX = WF_INTAKE_MAX / WF_POSITION_COST };

// Call when the alert's policy starts over as of that time, or the alert is reassigned.
void wf_position_restart(struct wf_op *op, const struct wf_alert *a, wf_unix_ms at);
// Call when the alert is stored.
void wf_position_stored(struct wf_op *op, const struct wf_alert *a);
// Call in a private copy when one of the alert's pages has changed.
void wf_position_recheck(struct wf_state *copy, int64_t alert);

// Adds up to WF_POSITIONS_MAX positions that the spool lacks to the item. False if there is none.
bool wf_state_changed_positions(struct wf_state *copy, struct wf_arena *a, Wf__SpoolItem *item);

// Merges the positions of op->spooled.
void wf_positions_merge(struct wf_op *op);

#endif
