// SPDX-License-Identifier: Apache-2.0
// The steps that a policy had before its last edits, from schema 9. An alert stores only the print of the steps that it
// follows. With the steps themselves, it can tell an edit from another policy, and see who is new.
#ifndef WF_STATE_PAGING_RULES_FORMER_STEPS_H
#define WF_STATE_PAGING_RULES_FORMER_STEPS_H

#include "state/core/machine.h"
#include "watchfire/v1/log.pb-c.h"

// The policy's steps are being replaced.
void wf_former_steps_keep(struct wf_op *op, const Wf__Policy *old);
// The policy is deleted.
void wf_former_steps_drop(struct wf_op *op, const char *policy);
// The service was changed. s is NULL if it was deleted.
void wf_former_steps_note_service(struct wf_op *op, const Wf__Service *old, const Wf__Service *s);

// Returns the steps with that print, if the service's policy has had them while it was the service's; otherwise NULL.
// routed: a route chose the policy, so the service's own does not matter.
const Wf__Policy *wf_former_steps(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                                  bool routed, int64_t print);

#endif
