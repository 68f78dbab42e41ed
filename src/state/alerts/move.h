// SPDX-License-Identifier: Apache-2.0
// Gives an open alert to another service, from schema 8.
//
// - The alert starts the escalation policy of that service. Its urgency settings, silences and maintenance apply.
// - The alert's key stays with the service that its sender uses, as if a route had been taken. So repeats and the
//   recovery still find it. A repeat with a higher severity is not routed again.
// - The alerts that it suppresses as a group follow it.
#ifndef WF_STATE_PAGING_ALERTS_MOVE_H
#define WF_STATE_PAGING_ALERTS_MOVE_H

#include "state/core/actors.h"
#include "state/alerts/alerts.h"

void wf_alert_move(struct wf_op *op, const Wf__MoveAlertRequest *r);

// The checks of that rule, which write nothing. The first does not refuse, and fits a chat menu's row.
bool wf_alert_is_movable(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);
bool wf_check_movable(struct wf_op *op, const Wf__Alert *m);
// True if that is another service, and would take the alert. It may refuse.
bool wf_can_move_to(struct wf_op *op, const struct wf_alert *a, const char *service);

// Moves the alert if the first alert of its group was moved. Returns true then, and the caller stores it.
bool wf_alert_move_along(struct wf_op *op, struct wf_alert *a, const Wf__Alert *leader);

// True if the alert was urgent when it was moved, from schema 9. It stays urgent, and its service's maintenance and wait
// before paging do not hold it back.
static inline bool wf_move_keeps_paging(const struct wf_op *op, const Wf__Alert *m)
{
    return m->moved && m->escalated_seq != 0 && wf_has_schema(op, WF_SCHEMA_9);
}

// Adds who has moved the alert, if anybody has, to the reasons of a step's people.
void wf_move_mark_reasons(struct wf_arena *a, const Wf__Alert *m, struct wf_chosen *c);

// True if the service would page for an alert that is moved to it.
bool wf_can_take_alerts(struct wf_db *db, struct wf_arena *a, const Wf__Service *s);

#endif
