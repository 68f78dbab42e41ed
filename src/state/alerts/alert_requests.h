// SPDX-License-Identifier: Apache-2.0
// The requests of AlertService. Every responder may act on every alert: at night whoever is awake
// does. Acknowledging what is acknowledged, and resolving what is resolved, changes nothing and is
// answered with the alert.
#ifndef WF_STATE_ALERT_REQUESTS_H
#define WF_STATE_ALERT_REQUESTS_H

#include "state/escalation/escalation.h"

// Loads an open alert of a service. Refuses: UNKNOWN_ALERT, ALERT_RESOLVED, IS_A_CALL.
bool wf_need_live_alert(struct wf_op *op, const char *id, struct wf_alert *out);
// Checks that one of these people can be paged (NOBODY_TO_PAGE).
bool wf_need_somebody(struct wf_op *op, const struct wf_chosen *c, Wf__Urgency urgency);
// Restarts the escalation of an acknowledged alert. by is a name for the log.
void wf_alert_withdraw_ack(struct wf_op *op, struct wf_alert *a, const char *by);

void wf_alert_trigger(struct wf_op *op, const Wf__TriggerAlertRequest *r);
void wf_people_call(struct wf_op *op, const Wf__CallPeopleRequest *r);
void wf_alert_acknowledge(struct wf_op *op, const Wf__AcknowledgeAlertRequest *r);
void wf_alert_unacknowledge(struct wf_op *op, const Wf__UnacknowledgeAlertRequest *r);
void wf_alert_snooze(struct wf_op *op, const Wf__SnoozeAlertRequest *r);
void wf_alert_escalate(struct wf_op *op, const Wf__EscalateAlertRequest *r);
void wf_alert_reassign(struct wf_op *op, const Wf__ReassignAlertRequest *r);
void wf_alert_resolve(struct wf_op *op, const Wf__ResolveAlertRequest *r);

#endif
