// SPDX-License-Identifier: Apache-2.0
// Remembers who was told to stand down from an open alert. They get no update about it, such as "Resolved", unless it
// pages them again. Before schema 10, these functions do nothing.
#ifndef WF_STATE_OUTBOX_STOOD_DOWN_H
#define WF_STATE_OUTBOX_STOOD_DOWN_H

#include "state/core/machine.h"

void wf_stood_down_from_alert(struct wf_op *op, int64_t alert, const char *user);
// From the alerts of that service which wait for the cause.
void wf_stood_down_from_symptoms(struct wf_op *op, int64_t cause, const char *service,
                                 const char *user);
// From the incident's open alerts and requests, except those that are still paging somebody.
void wf_stood_down_from_incident(struct wf_op *op, const char *incident, const char *user);
// Call when the alert is resolved, and its last update is queued.
void wf_stood_down_forget(struct wf_op *op, int64_t alert);

#endif
