// SPDX-License-Identifier: Apache-2.0
// Changes of an incident's roles, state and severity without a quorum. Requires schema 7. The rules:
//
// - Such a change is a post (state/incident/spooled_post.h). The usual rule checks its draft. What it does is then
//   stored as a CommandChange, and every merge applies that instead of the command.
// - A claim takes the role at once, because the private copy has no timer for it. The new holder is "acting".
// - The state and the severity can only rise.
// - A change of a role or the state applies if the incident is open, and if command and that role have the
//   holders and epochs that its author saw. A higher severity applies to any open incident.
// - From schema 8, a takeover does not apply if the role's holder has worked on the incident elsewhere since. With a
//   quorum, that would have cancelled the claim.
// - Any other change is superseded. Its event is a note, so that every role event in the log is a real change.
#ifndef WF_STATE_INCIDENT_ACTING_H
#define WF_STATE_INCIDENT_ACTING_H

#include "state/core/machine.h"

// True for the commands that can be such a change.
bool wf_is_command_change(int request_case);

// True if a server without a quorum accepts that change of the incident.
bool wf_acting_takes_state(const Wf__Incident *inc, Wf__IncidentState to);
bool wf_acting_takes_severity(const Wf__Incident *inc, Wf__Severity to);

// Carries out a spooled command of that kind. rule is its usual rule.
void wf_acting_apply(struct wf_op *op, void (*rule)(struct wf_op *op));
// Merges the change of an accepted post, whatever its command is.
void wf_acting_merge(struct wf_op *op);

// False for a change that no node would have accepted. The functions below require a valid change.
bool wf_acting_is_valid(const Wf__CommandChange *change);
// True if the incident already is as the change would leave it, or has a higher state or severity.
bool wf_acting_is_fulfilled(const Wf__Incident *inc, const Wf__CommandChange *change);
// Returns what its author did, such as "took IC from ada".
const char *wf_acting_describe(struct wf_arena *a, const Wf__CommandChange *change);
// For a change that does not apply: whoever was told of its higher severity follows the incident to its end.
void wf_acting_keep_audience(struct wf_op *op, const Wf__Incident *inc,
                             const Wf__CommandChange *change);

#endif
