// SPDX-License-Identifier: Apache-2.0
// What ties alerts and calls to incidents. The rules:
//
// - An alert belongs to at most one incident. Both records say so. Neither ends with the other: the
//   alert's source knows when that is over, and the commander when the incident is.
// - A call to an incident carries its call_url, and ends when the incident is resolved.
// - Declaring from an alert acknowledges it. If it was escalated or reassigned, and is paging people other
//   than the declarer, they get a call instead (since schema 4).
// - An incident shows its newest WF_LINKED_MAX alerts, and as many calls. From schema 9, an older call stays in its
//   list while it is open, so that it ends with the incident.
#ifndef WF_STATE_MUSTER_H
#define WF_STATE_MUSTER_H

#include "base/limits/alerts.h"
#include "state/core/db/marks.h"
#include "state/core/facts.h"
#include "state/escalation/escalation.h"

struct wf_team_targets;

// A call to make.
struct wf_muster_call {
    const Wf__Actor *by;
    const char *whose; // a user or a thing: its calls are counted and bundled together
    const char *summary;
    Wf__AlertKind kind;                  // UNSPECIFIED: RESPONDER_REQUEST
    const Wf__MessageFacts *facts;       // for its title in domain/wording/alerts.c; may be NULL
    const char *url;                     // NULL or "": the incident's
    const Wf__Incident *incident;        // may be NULL
    bool low;                            // of low urgency
    wf_unix_ms escalates_at;             // to the next commander; 0: never
    const struct wf_team_targets *teams; // the teams among its people; may be NULL
};
// Pages these people, and returns the call.
Wf__Alert *wf_muster_call(struct wf_op *op, const struct wf_muster_call *call,
                          const struct wf_chosen *c);
// Lists the numbers of the incident's calls, newest first. Returns how many there are.
size_t wf_muster_calls(struct wf_db *db, const char *incident, int64_t out[WF_LINKED_MAX]);
// Returns the incident's first open call with a number above `after`, or 0.
int64_t wf_muster_next_open_call(struct wf_db *db, const char *incident, int64_t after);
// Shortens the incident's list of alerts or calls to its limit.
void wf_muster_trim(struct wf_db *db, enum wf_pager_mark kind, const char *incident);
// Makes an open call one of that incident, and stores it.
void wf_muster_move_call(struct wf_op *op, struct wf_alert *call, const Wf__Incident *inc);
// Ends the call with that number, if it is open. why: "INC-4 is resolved".
void wf_muster_dismiss(struct wf_op *op, int64_t call, const Wf__Actor *by, const char *why);
// Ends calls to a resolved incident. False if some are left for the next tick.
bool wf_muster_dismiss_all(struct wf_op *op, const Wf__Incident *inc);

// Checks that the incident is open and no drill.
bool wf_check_takes_alerts(struct wf_op *op, const Wf__Incident *inc);
// Returns the incident with that id if it is open and no drill, or NULL after refusing.
const Wf__Incident *wf_need_open_incident(struct wf_op *op, const char *id);
// Ties an open alert to the incident, and stores the alert.
void wf_muster_tie(struct wf_op *op, struct wf_alert *a, const Wf__Incident *inc);
// The alert takes another alert's place in its incident, if that is open and its own is not.
// A resolved incident keeps the alert in its list. The caller stores the alert.
void wf_muster_inherit(struct wf_op *op, struct wf_alert *a, const Wf__Alert *from);
void wf_muster_attach(struct wf_op *op, const Wf__AttachAlertRequest *r);

// Returns the alert's open incident, or the open incident into which that was merged; or NULL. The alert is
// looked at again when that incident is resolved or its command changes. Requires schema 4.
const Wf__Incident *wf_muster_incident(struct wf_op *op, const struct wf_alert *a);

// For declaring an incident from an alert. The first loads the alert and gives the incident the facts
// that it lacks; false after refusing. The second follows when the incident is there.
bool wf_muster_declaring(struct wf_op *op, const char *alert, Wf__Incident *inc,
                         struct wf_alert *a);
void wf_muster_declared(struct wf_op *op, const Wf__Incident *inc, struct wf_alert *a);

// Adds the incident's alerts, and who was called.
void wf_muster_brief(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                     Wf__GetBriefResponse *b);

// Gives a new incident the alert's title, severity and service, where it has none.
void wf_muster_fill_facts(struct wf_arena *a, Wf__Alert *m, Wf__Incident *inc);

#endif
