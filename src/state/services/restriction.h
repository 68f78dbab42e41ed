// SPDX-License-Identifier: Apache-2.0
// Who can resolve or silence the alerts of a restricted team's services (docs/guides/teams.md).
//
// - A service is restricted if its `team` or its `owner_team` is. Insiders are that team's members, the service's
//   owners and admins. Others have rights only for an open alert that has paged them, or whose incident they command.
// - Integration keys, monitors and answers to a page are never checked.
// - From schema 5, an outsider's alerts neither fill a restricted service nor suppress its alerts.
// - A node without a quorum decides when it accepts a command. The merge does not decide again.
//
// No team is restricted before schema 4, so the other rules need no version check.
#ifndef WF_STATE_RESTRICTION_H
#define WF_STATE_RESTRICTION_H

#include "state/core/alert_row.h"
#include "state/core/machine.h"

// True if some team is restricted.
bool wf_restrictions_exist(struct wf_db *db);

// Returns the team whose restriction keeps the user from resolving or silencing the alert, or NULL.
// The admin role does not count here. service may be NULL.
const char *wf_restricted_by(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                             const Wf__Alert *alert, const char *user);
// The same for somebody who acts in this command, with the role that they use.
const char *wf_restricts(struct wf_op *op, const struct wf_alert *alert, const Wf__Actor *by);
// Refuses with TEAM_RESTRICTED if wf_restricts(), unless a node without a quorum has accepted the command.
// verb is what they try to do to the alert, such as "snooze".
bool wf_need_unrestricted(struct wf_op *op, const struct wf_alert *alert, const Wf__Actor *by,
                          const char *verb);

// Returns how many more alerts the service "to" takes from this source: a signal that was sent to the service "from",
// by hand if by is not NULL. A restricted service keeps part of its room from outsiders.
int64_t wf_room_for(struct wf_db *db, struct wf_arena *a, const Wf__Service *to, const char *from,
                    const Wf__Actor *by, const Wf__Signal *s);
// True if the service is restricted, and the actor is neither an insider nor an admin.
bool wf_is_outsider(struct wf_db *db, const Wf__Service *s, const Wf__Actor *by);
// True if the open alert with that number may suppress an alert of the service, which may be NULL in a simulation.
// It is in that service, or in one on which the service depends.
bool wf_may_suppress(struct wf_db *db, struct wf_arena *a, int64_t leader,
                     const Wf__Service *service, const Wf__Alert *alert);

// Returns the author of a silence that this user would save now. service is the silence's, or "".
Wf__SilenceAuthor *wf_silence_author(struct wf_db *db, struct wf_arena *a, const char *user,
                                     bool admin, const char *service);
// Returns the team whose restriction makes the silence skip the service, or NULL.
const char *wf_silence_skips(struct wf_db *db, struct wf_arena *a, const Wf__Silence *silence,
                             const Wf__Service *service);
// Lists the services that the silence skips, whatever its matchers are. NULL: there are none.
Wf__SkippedServices *wf_silence_skipped(struct wf_db *db, struct wf_arena *a,
                                        const Wf__Silence *silence);

// Teams or services may have new owners. Has the next ticks look at the suppressed alerts.
void wf_restrictions_look(struct wf_op *op);

#endif
