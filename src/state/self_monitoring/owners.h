// SPDX-License-Identifier: Apache-2.0
// Alerts about the cluster itself, for its owners. The rules:
//
// - The service "watchfire" gets them, if it is live and has a policy. Only an admin makes it.
// - Otherwise they are calls to the admins. So is an urgent one if that policy can wake nobody.
//   So is the one that says that the alerts of that service reach nobody.
// - A key has one open alert.
// - From schema 5, the owner of the resource that an alert is about gets a notice.
// - While a problem is accepted (state/members/problem_alerts.h), its key opens no alert, unless the
//   problem becomes urgent. The acceptance ends with the problem, or at WF_DUE_ACCEPTED.
// - From schema 6, an alert that is resolved while its problem lasts opens again at the same timer. The doctor
//   reopens the alerts of its own findings.
#ifndef WF_STATE_OWNERS_H
#define WF_STATE_OWNERS_H

#include "domain/pager/cluster_settings.h"
#include "state/core/facts.h"
#include "state/escalation/escalation.h"

// The owner of the alerts that go to the admins. No user can have this name.
#define WF_OWNERS_CALLER "@the cluster"
// Begins the key of the alert that says that a service reaches nobody (state/escalation/deserted.h).
#define WF_OWNERS_DESERTED "deserted/"

// Opens the self-monitoring alert with that key, such as "region/fra", unless it is open. The key names a
// row of domain/wording/problem_table.inc, which says which facts it needs besides the ID in the key; they may be NULL.
// The summary is stored for programs, unless the row replaces it from schema 3 on.
void wf_owners_raise(struct wf_op *op, const char *key, bool urgent, const char *summary,
                     const Wf__MessageFacts *facts);
static inline void wf_owners_alert(struct wf_op *op, const char *key, bool urgent,
                                   const char *summary)
{
    wf_owners_raise(op, key, urgent, summary, NULL);
}
// Opens the alert for a complete signal, which is urgent unless it is a ticket. If the alert is new,
// the owners of the subjects, such as "service web" or "user ada", are told too.
void wf_owners_open(struct wf_op *op, const Wf__Signal *s, const Wf__MessageFacts *facts,
                    const char *const *subjects, size_t n_subjects);
// Lets the key open an alert again.
void wf_owners_end_acceptance(struct wf_op *op, const char *key);
// Call for each alert that is resolved. A self-monitoring alert returns, unless wf_owners_resolve() ends its problem.
void wf_owners_note_resolved(struct wf_op *op, const struct wf_alert *a);
// Returns a signal for wf_owners_open().
Wf__Signal wf_owners_new_signal(const char *key, bool urgent, const char *summary);
// Returns the number of the open alert with that key, or 0.
int64_t wf_owners_find(struct wf_db *db, const char *key);
// True if Watchfire has opened the alert about itself, and no integration has changed it.
bool wf_is_self_alert(const Wf__Alert *m);
// True for the alerts that no silence or maintenance suppresses: that nobody was woken, and the question after a restore.
bool wf_owners_must_hear(struct wf_db *db, const Wf__Service *service, const Wf__Signal *s);
// True if the doctor's alert for a problem with that cause is open or accepted.
bool wf_owners_have_problem(struct wf_op *op, const char *cause);
// Sends a self-monitoring alert to a given service instead.
void wf_owners_signal(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                      const Wf__Signal *s, const Wf__MessageFacts *facts);
// Resolves it, if it is open. why: "region fra is back".
void wf_owners_resolve(struct wf_op *op, const char *key, const char *why);

// True for a call to the admins.
bool wf_owners_call(const struct wf_alert *a);

// Returns the service that gets the alerts. If that is NULL, the admins are added to *admins.
const Wf__Service *wf_owners(struct wf_db *db, struct wf_arena *a, struct wf_chosen *admins);
void wf_owners_admins(struct wf_db *db, struct wf_arena *a, struct wf_chosen *admins);
// True if the alert with that key is acknowledged, or has no step to come.
bool wf_owners_are_quiet(struct wf_op *op, const char *key);
// An urgent alert for news. It replaces an open one with that key, unless that has just begun to page.
void wf_owners_wake(struct wf_op *op, const char *key, const char *summary,
                    const Wf__MessageFacts *facts);

// True if an alert whose key has that prefix is open or accepted.
bool wf_owners_have_alert_like(struct wf_op *op, const char *prefix);

// False in shadow mode, and in the stages before and after production. The problems of such a service
// wake no operator.
bool wf_service_is_live(const Wf__Service *s);
// True if the service exists and is not live, and none of its routes may lead to a live service.
bool wf_service_is_trial(struct wf_db *db, struct wf_arena *a, const char *name);

#endif
