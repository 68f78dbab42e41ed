// SPDX-License-Identifier: Apache-2.0
// The members of private incidents. Whoever holds a role or is offered one is a member. Adding a team adds the
// people who are in it at that moment, so that editing a team gives nobody access.
#ifndef WF_STATE_INCIDENT_MEMBERSHIP_H
#define WF_STATE_INCIDENT_MEMBERSHIP_H

#include "state/core/machine.h"

// Returns the number of members, and their names in order, in the arena. An incident that is not private has none.
size_t wf_incident_members(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                           const char ***out);

// Adds existing users if inc is private, and records that. inc may be NULL. The members are notified if
// the caller is an admin who is not one of them.
void wf_incident_admit(struct wf_op *op, const Wf__Incident *inc, const char *const *users,
                       size_t n);

// Creates an event for the caller to append.
Wf__Event *wf_privacy_event(struct wf_op *op, Wf__PrivacyAction action, const char *sentence);
// Refuses an incident that is not private (NOT_PRIVATE).
bool wf_need_private(struct wf_op *op, const Wf__Incident *inc);

void wf_incident_add_members(struct wf_op *op, const Wf__AddIncidentMembersRequest *r);
void wf_incident_remove_member(struct wf_op *op, const Wf__RemoveIncidentMemberRequest *r);

// Their preconditions, which write nothing. The first returns the incident, or NULL after refusing. The second is for a
// private incident.
const Wf__Incident *wf_check_add_members(struct wf_op *op, const Wf__AddIncidentMembersRequest *r);
bool wf_check_member_removal(struct wf_op *op, const Wf__Incident *inc, const char *user);

#endif
