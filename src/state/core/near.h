// SPDX-License-Identifier: Apache-2.0
// Warnings from WF_NEAR_PERCENT of a limit on. The command's response has the warning, the record has
// the command that came near, and the overview has those limits that machines run into.
#ifndef WF_STATE_NEAR_H
#define WF_STATE_NEAR_H

#include "state/core/machine.h"

// Notes that a count goes from before to after if the command succeeds: "web has 16 of at most 20
// routing keys".
void wf_near(struct wf_op *op, const char *whose, int64_t before, int64_t after, int64_t max,
             const char *what);
// Gives the warning, if there is one. Call it after the rule.
void wf_near_tell(struct wf_op *op);

// Adds to the owner's count of open alerts. True if it then lacks room for a whole command.
bool wf_near_count(struct wf_db *db, const char *owner, int64_t more);
// These fall due. The owners have an alert while a service lacks room for a whole command, or a key has used up
// its day. Only a machine would see these refusals.
void wf_near_full(struct wf_op *op, const char *service);
void wf_near_spent(struct wf_op *op, const char *number);

void wf_near_overview(struct wf_db *db, struct wf_arena *a, Wf__GetOverviewResponse *o);

#endif
