// SPDX-License-Identifier: Apache-2.0
// Limits what one user may add to the record, which is kept for ever. Otherwise a faulty script or
// a stolen token could fill every node's disk. The rules:
//
// - A user may write WF_DAY_BYTES of events in a day. A viewer, who writes only their tokens, may
//   write WF_DAY_BYTES_VIEWER. It refills steadily by the cluster's time, so a user who has used it up
//   can continue slowly (DAY_WRITTEN).
// - A user's certificates and full tokens share one allowance. Tokens with fewer rights share one for each
//   role, so that a dashboard's token cannot lock its owner out.
// - The log and its backups have each command, whatever comes of it. So it counts for its length and what is
//   remembered of it, if that is more than its events. So it does if its token has ended on the way.
// - Admins have no limit. Tokens can still be revoked, things deleted and alerts answered, for one MiB
//   more. An admin who sets a user's role again restores the user's whole allowance.
// - Not every event is counted, because that would cost each write another row: see allowance.c.
#ifndef WF_STATE_ALLOWANCE_H
#define WF_STATE_ALLOWANCE_H

#include "state/core/actors.h"
#include "state/core/machine.h"

// Returns the time at which the user may write again; 0: now.
wf_unix_ms wf_allowance_back(const struct wf_user_row *u);
// Returns the role and what is written of a token with fewer rights than its owner.
struct wf_user_row wf_allowance_of_lesser(struct wf_db *db, const char *owner, int role);

// Returns by how many bytes a command of that case may exceed a limit, because it ends something.
int64_t wf_allowance_grace(int command_case);

// Checks that somebody may write a command of that case (of Command.request) now. DAY_WRITTEN if not.
// Fronts ask, too, so that what is refused for this reason is not even in the log.
int wf_check_allowance(const struct wf_principal *who, int command_case, wf_unix_ms now,
                       struct wf_err *err);
bool wf_need_allowance(struct wf_op *op);

// Counts the newest event, which is the caller's and has len bytes. Its hash must be in meta.head.
void wf_allowance_spend(struct wf_op *op, size_t len);
// Counts what the command's events have left of len: its length, and what the state remembers of it.
void wf_allowance_spend_rest(struct wf_op *op, size_t len);
// The cluster's time was set back by so much.
void wf_allowance_set_back(struct wf_op *op, int64_t by);

#endif
