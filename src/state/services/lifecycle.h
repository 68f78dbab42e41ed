// SPDX-License-Identifier: Apache-2.0
// The life of services (docs/guides/service-lifecycle.md, decision 0103). The rules:
//
// - A service's first stage is free to choose: it says what runs already. To enter any other stage,
//   each point of that stage's checklist needs evidence, or is computed (computed_points.h). A service never leaves the board.
// - Stage and checks are fields of the service. So the rule holds alike for AdvanceService,
//   UpdateService and a change set.
// - Whoever may change the service sets its checks. A check's owner sets that one.
// - A service that reaches Sunset is celebrated in chat.
#ifndef WF_STATE_LIFECYCLE_H
#define WF_STATE_LIFECYCLE_H

#include "state/core/machine.h"

// Refuses what does not fit in a service's stage, group and checks. Call before it is stored.
void wf_lifecycle_check(struct wf_op *op, const Wf__Service *s);
// As wf_kind.updating: records the waivers with which an update enters a stage.
const char *wf_lifecycle_updating(struct wf_op *op, const ProtobufCMessage *thing,
                                  const Google__Protobuf__FieldMask *mask);
// Keeps the board. old is NULL for a new service, s for a deleted one.
void wf_lifecycle_changed(struct wf_op *op, const Wf__Service *old, const Wf__Service *s);

// The checks of the requests below. They write nothing.
// Returns a copy of the service in its new stage, or NULL after refusing.
Wf__Service *wf_need_advance(struct wf_op *op, const Wf__AdvanceServiceRequest *r);
// True if the caller is the owner of that checklist item.
bool wf_owns_check(const struct wf_op *op, const Wf__Service *s, const char *point);
bool wf_need_check_right(struct wf_op *op, const Wf__Service *s, const char *point);

// The rules of the requests, and the queries.
void wf_lifecycle_advance(struct wf_op *op, const Wf__AdvanceServiceRequest *r);
void wf_lifecycle_set_check(struct wf_op *op, const Wf__SetCheckRequest *r);
int wf_query_readiness(struct wf_state_reader *r, const Wf__GetReadinessRequest *q,
                       ProtobufCMessage **out, struct wf_err *err);
int wf_query_board(struct wf_state_reader *r, const Wf__GetBoardRequest *q, ProtobufCMessage **out,
                   struct wf_err *err);

#endif
