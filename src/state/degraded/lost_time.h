// SPDX-License-Identifier: Apache-2.0
// The time between a backup and its restore, or what a recovery by force has cut off. The cluster
// does not know what it sent then (decision 0078).
#ifndef WF_STATE_LOST_TIME_H
#define WF_STATE_LOST_TIME_H

#include "state/state.h"

struct wf_db;
struct wf_op;

// Marks a state from which that incarnation is restored, before its first entry. Every founder must
// do it. Index and digest stay.
int wf_state_lose_time(struct wf_state *s, uint64_t incarnation, struct wf_err *err);
// The record says now that the cluster was restored or recovered.
void wf_lost_time_end(struct wf_op *op);

// True if a page was due in the lost time. meant: when its next attempt could have left.
bool wf_lost_time_had(struct wf_op *op, const Wf__Page *p, wf_unix_ms meant);
// True if the number of an "alert" or a "page" was one of the lost time when it was said. Another one
// may have it by now.
bool wf_lost_time_gave(struct wf_op *op, const char *what, uint64_t number, wf_unix_ms said);
// True if the cluster was restored or recovered after that time, and within the last day.
bool wf_lost_time_ended_after(struct wf_op *op, wf_unix_ms at);
// Returns the least reply code that no page of the lost time can have.
int64_t wf_lost_time_first_code(struct wf_op *op);

// True if that time is before the end of the backup from which the cluster was restored. False before schema 6.
bool wf_is_from_backup(struct wf_op *op, wf_unix_ms at);

// True if the cluster was ever restored or recovered.
bool wf_lost_time_exists(struct wf_db *db);

#endif
