// SPDX-License-Identifier: Apache-2.0
// Old alerts and pages go, if an admin has said after how many days. The rules:
//
// - An alert goes so long after it was resolved. A page goes so long after it was made, once its
//   alerts are gone. Their events stay on the record.
// - The newest alert and the newest page stay, since the next numbers follow from theirs.
// - A sweep begins once a day, and when the setting changes. It goes on from tick to tick.
#ifndef WF_STATE_RETENTION_H
#define WF_STATE_RETENTION_H

#include "state/core/machine.h"

void wf_retention_set(struct wf_op *op, const Wf__SetRetentionRequest *r);
// table: "alerts" or "pages".
void wf_retention_fall_due(struct wf_op *op, const char *table);

int wf_query_retention(struct wf_state_reader *r, const Wf__GetRetentionRequest *q,
                       ProtobufCMessage **out, struct wf_err *err);

#endif
