// SPDX-License-Identifier: Apache-2.0
// The requests of AlertService. Every responder may act on every alert: at night whoever is awake
// does. Acknowledging what is acknowledged, and resolving what is resolved, changes nothing and is
// answered with the alert.
#ifndef WF_STATE_ALERT_REQUESTS_H
#define WF_STATE_ALERT_REQUESTS_H

#include "state/escalation/escalation.h"

// Loads an open alert of a service. Refuses: UNKNOWN_ALERT, ALERT_RESOLVED, IS_A_CALL.
bool wf_need_live_alert(struct wf_op *op, const char *id, struct wf_alert *out);

// The checks of the rules below, which write nothing. id is the loaded alert's ID as the caller has given it.
bool wf_check_live(struct wf_op *op, const char *id, const struct wf_alert *a);
// Also that no team's restriction keeps the caller from that verb, such as "move".
bool wf_check_control(struct wf_op *op, const char *id, const struct wf_alert *a, const char *verb);
bool wf_check_answer(struct wf_op *op, const char *id, const struct wf_alert *a, Wf__Answer what);
// Checks that reassigning the alert to this target, such as "team:db", would page somebody.
bool wf_check_assignee(struct wf_op *op, const struct wf_alert *a, const char *target);
// True if that answer has been given, so that it would change nothing.
bool wf_alert_has_answer(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by,
                         Wf__Answer answer);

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
