// SPDX-License-Identifier: Apache-2.0
// Follows the teams that a request pages, or to which an alert is reassigned (Alert.team_pages). Requires schema 9.
// state/responders/team_choice.h says who is paged first.
//
// - The rest of a team is paged once everybody on call for it has declined, cannot be reached, or has had five minutes.
//   "Later" is no acceptance. An alert of low urgency stays with whoever is on call.
// - A request needs one acceptance from each team. It counts for a team if the person was paged for that team, or is a
//   member who joins without having been paged.
// - An acceptance stops the pages of the team's other people, unless the request also names them in another way, or
//   another team still needs them. Whoever has already had a message is told to stand down.
// - If that person backs out, the whole team is paged.
// - A reassigned alert needs only one acknowledgement, and its escalation policy goes on as after any reassignment.
#ifndef WF_STATE_PAGING_ALERTS_TEAM_PAGES_H
#define WF_STATE_PAGING_ALERTS_TEAM_PAGES_H

#include "base/limits/alerts.h"
#include "state/core/actors.h"
#include "state/core/machine.h"

// The teams among a command's targets. Begins as {0}.
struct wf_team_targets {
    size_t n;
    const char *name[WF_TARGETS_MAX];
    bool everybody[WF_TARGETS_MAX];
    Wf__TeamPage **pages; // set by wf_team_targets_choose()
};

// Adds a team that exists. A team that is named twice is paged once.
void wf_team_targets_add(struct wf_team_targets *teams, const char *name, bool everybody);
// Adds the teams' people to c. Call it after the other targets are in c, whose people keep their reasons.
// inc is the incident that they are asked to join, or NULL.
void wf_team_targets_choose(struct wf_op *op, struct wf_team_targets *teams,
                            const Wf__Incident *inc, Wf__Urgency urgency, struct wf_chosen *c);
// Gives an alert these teams in place of any earlier ones. The caller pages the people, and stores the alert.
void wf_team_pages_begin(struct wf_op *op, Wf__Alert *m, const struct wf_team_targets *teams);

// Somebody has acted on the alert. The next tick looks at its teams.
void wf_team_pages_look(struct wf_op *op, const Wf__Alert *m);
// The pages of the alert with that number may be failing.
void wf_team_pages_unreached(struct wf_op *op, const char *number);
// The handler of WF_DUE_TEAM_PAGES. It may be called at any time.
void wf_team_pages_fall_due(struct wf_op *op, const char *number);

#endif
