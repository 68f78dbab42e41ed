// SPDX-License-Identifier: Apache-2.0
// The operators are the admins, and the people whom the self-monitoring policy pages now. From schema 6,
// they get a notice when somebody else suppresses self-monitoring alerts. No silence applies to a notice.
#ifndef WF_STATE_PAGING_ALERTS_OPERATORS_H
#define WF_STATE_PAGING_ALERTS_OPERATORS_H

#include "state/alerts/alerts.h"

bool wf_is_operator(struct wf_op *op, const Wf__Actor *actor);

// The user has "silenced", "snoozed" or "merged" an alert, which need not be a self-monitoring alert.
void wf_operators_note_suppression(struct wf_op *op, const Wf__Alert *m, const char *user,
                                   const char *action);
// The same for a new hold, if that is a silence.
void wf_operators_note_hold(struct wf_op *op, const Wf__Alert *m, const Wf__Hold *h);
// The caller has stored a silence that covers self-monitoring. A name of NULL stands for maintenance.
void wf_operators_note_silence(struct wf_op *op, const char *name,
                               Google__Protobuf__Timestamp *ends_at);

#endif
