// SPDX-License-Identifier: Apache-2.0
// The spool's part in merging declarations, notes, sitreps, status posts and changes of command. Their own
// rules share state/incident/spooled_post.h.
#ifndef WF_STATE_PAGING_SPOOL_POSTS_H
#define WF_STATE_PAGING_SPOOL_POSTS_H

#include "state/core/machine.h"

// True for the commands that are spooled only if their caller asks for that.
bool wf_is_post(int request_case);
// The same, if every member of a cluster with that schema can also merge the command.
bool wf_is_post_at(int request_case, int schema);

// Merges the accepted post of op->spooled, and returns its result or NULL. c is its command, or NULL.
const Wf__Result *wf_post_merge(struct wf_op *op, const Wf__Command *c);
// Rejects that post, tells its author and the operators, and has its recipients get the current state.
void wf_post_reject(struct wf_op *op, const Wf__Command *c, const char *reason);

// Returns the number of a spooled declaration's alert, or 0. Sets *incident if the alert has one.
int64_t wf_post_declared_alert(struct wf_op *op, const char *alert, uint64_t *incident);

#endif
