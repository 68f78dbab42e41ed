// SPDX-License-Identifier: Apache-2.0
// The roles of an incident, each with a holder, an epoch, an open offer and a waiting claim.
// state/incident/handoff.h has the requests that change them. The rules:
//
// - The epoch rises by one with every change of holder, also when the role becomes vacant. It is 0
//   for a role that was only offered; such a role is deleted if the offer ends without a holder.
// - A change of holder ends the offer and the claim on the role, because both concerned the old
//   holder.
// - Holders are people (users, not services) known to the cluster, with at least the responder
//   role; for command, with the role that may command (state/auth/access.h). One person may hold several
//   roles.
// - A person who loses the access for a role stays its holder by name, so that there is always
//   exactly one commander. All rights of the role end with the access. A new claim on such a role
//   takes effect at once, an old one with the next tick.
// - Any action of a holder in the incident ends the claims on their roles, because it shows that
//   they are present.
#ifndef WF_STATE_ROLES_H
#define WF_STATE_ROLES_H

#include "state/core/machine.h"

// Returns a role's label: "IC", "Comms", "Scribe", "Liaison", "Ops", "Ops (database)"; in the
// arena.
const char *wf_role_label(struct wf_arena *a, int role, const char *group);

// Finds a role of the incident. NULL if it was never held or offered.
Wf__RoleAssignment *wf_role_find(const Wf__Incident *inc, int role, const char *group);

// Adds a new, vacant role at the end of the list.
Wf__RoleAssignment *wf_role_add(struct wf_op *op, Wf__Incident *inc, int role, const char *group);

// Deletes a role that has neither holder, history, offer nor claim.
void wf_role_tidy(Wf__Incident *inc);

// Gives the role to holder; "" makes it vacant. Ends its offer and claim. Writes no event. Requires
// holder != "" for the commander.
void wf_role_give(struct wf_op *op, Wf__Incident *inc, Wf__RoleAssignment *role,
                  const char *holder);

// True if the caller holds that role and has the access for it. role may be NULL.
bool wf_holds(const struct wf_op *op, const Wf__RoleAssignment *role);

// Records that the caller did something in the incident with that number; 0: in none.
void wf_roles_heard(struct wf_op *op, uint64_t incident);

// Call after access has changed. Claims on roles whose holders have lost access take effect with the
// next ticks, since every open incident may have some.
void wf_roles_access_changed(struct wf_op *op);

// Appends the event of what happened to a role. It is announced if the role has a new holder.
void wf_role_event(struct wf_op *op, const Wf__Incident *inc, Wf__RoleAssignment *role, int action,
                   const char *from, const char *to, const char *reason);

// Ends all open offers and claims of the incident, with events.
void wf_roles_settle(struct wf_op *op, Wf__Incident *inc, const char *why);

// Returns when the incident's next offer lapses or claim takes effect; 0 if none is open.
wf_unix_ms wf_roles_due(const Wf__Incident *inc);

// Settle what is due in the incident with that id (state/core/due.h): offers lapse and claims take
// effect; or claims on roles whose holders have lost access take effect.
void wf_roles_fall_due(struct wf_op *op, const char *id);
void wf_roles_without_access(struct wf_op *op, const char *id);

// Ends an offer as lapsed, remembers that, and appends the event.
void wf_role_lapse(struct wf_op *op, const Wf__Incident *inc, Wf__RoleAssignment *role);

#endif
