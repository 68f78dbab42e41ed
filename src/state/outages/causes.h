// SPDX-License-Identifier: Apache-2.0
// Causes and symptoms, from schema 9 (docs/spec/outages.md). An alert waits for another only while somebody is working on
// that cause, and for ten minutes after the cause ends. causes.c has the rules in this order:
//
// 1. Match: which alerts are symptoms of a cause.
// 2. Somebody is awake: for how long a cause holds them.
// 3. Late cause: when symptoms that already page stop.
// 4. Recovery: what happens when the cause ends.
// 5. Way out: what releases a symptom for good.
// 6. Naming the cause: which alerts a person can put behind it.
//
// From schema 10, a cause can also be a place that an incident holds (place_holds.h), or an alert under maintenance
// (planned_causes.h).
//
// The rules only read. state/outages/cause_tables.h stores their results, and looks again when those change.
#ifndef WF_STATE_PAGING_RULES_CAUSES_H
#define WF_STATE_PAGING_RULES_CAUSES_H

#include "domain/pager/match/place.h"
#include "state/outages/cause_ids.h"
#include "state/alert_rules/holds.h"

enum {
    WF_CAUSE_WINDOW_MS = 15 * 60 * 1000,   // a symptom opens this close to its cause
    WF_CAUSE_SENDING_MS = 30 * 1000,       // a page that is being sent counts as work
    WF_CAUSE_WOKEN_MS = 10 * 60 * 1000,    // a delivered page counts as work
    WF_CAUSE_ANSWERED_MS = 30 * 60 * 1000, // an answer or a commander's action counts as work
    WF_CAUSE_GRACE_MS = 10 * 60 * 1000,    // symptoms have this long to recover after their cause
    WF_KEEP_WAITING_MS = 30 * 60 * 1000,   // or this long after a commander has asked for more
    WF_LONE_SYMPTOM_MS = 30 * 60 * 1000,   // the limit if only one service has had symptoms
    WF_SYMPTOM_MAX_MS = 24 * 3600 * 1000,  // the limit otherwise
};

// The numbers are stored. A symptom prefers the lowest.
enum wf_cause_phase { WF_CAUSE_ANSWERED = 1, WF_CAUSE_PAGING, WF_CAUSE_ENDED, WF_CAUSE_IDLE };

// An alert that can hold others: a row of the table `causes`. Times that have not happened are 0.
struct wf_cause {
    int64_t alert; // or a place hold: see cause_ids.h
    const char *service;
    int64_t labels; // wf_cause_labels()
    enum wf_cause_phase phase;
    Wf__AlertSeverity severity;
    bool shadow;
    int64_t incident;
    wf_unix_ms opened_at;
    wf_unix_ms began_at;   // it opened or got worse
    wf_unix_ms paging_at;  // it opened, got worse or lost its answer
    wf_unix_ms sending_at; // since then, the first page that can wake somebody was due
    wf_unix_ms woken_at;   // and the first such page that has arrived was sent
    wf_unix_ms active_at;  // the last sign that a person works on it
    wf_unix_ms ended_at;   // it was resolved or merged
    wf_unix_ms until;      // it holds its symptoms until then
    wf_unix_ms expected;   // likewise, if nobody acts again and its pages arrive

    // From schema 10.
    struct wf_place place;
    bool planned;           // maintenance suppresses it, or did until it ended
    int64_t request;        // the alert that asks its planner, or the commander of a place hold
    wf_unix_ms extended_at; // a commander last kept its symptoms waiting after its end
};

// A person has made a service's alerts from one place depend on one cause: a row of the table `named_causes`.
struct wf_named_cause {
    const char *user; // "" for an admin, whom no team restricts
    uint64_t seq;     // the last event before it
    wf_unix_ms at;
    int64_t place; // wf_place_key(); 0 before schema 10, when it held all places
    bool insists;  // it also holds alerts that have outlasted an earlier cause
};

// The cause that holds an alert.
struct wf_cause_match {
    struct wf_cause cause;
    wf_unix_ms limit;     // the alert pages then, whatever happens to the cause
    wf_unix_ms review_at; // that cause's own limit. The other causes may hold it no longer by then
    wf_unix_ms pages_at;  // if nobody acts again
};

// False for tests, drills, hotline calls, requests and Watchfire's own alerts. alert is NULL in a forecast.
bool wf_is_ordinary_alert(struct wf_db *db, const Wf__Signal *signal, const Wf__Alert *alert);
// True if the alert is urgent and genuine, whether or not anybody works on it.
bool wf_can_be_cause(struct wf_op *op, const Wf__Alert *m);
// Returns a hash of the signal's values for the service's inhibit_equal. 0: it has no such setting. -1: a value is missing.
int64_t wf_cause_labels(struct wf_db *db, const Wf__Service *of_cause, const char *service,
                        const Wf__Signal *signal);

// Returns what decides which alerts an open alert could hold. The phase and the times of its holds are not set.
struct wf_cause wf_cause_proposed(struct wf_db *db, const Wf__Service *service, const Wf__Alert *m);
// Returns the cause after a change of its alert. before is its stored row, or has only zeros.
struct wf_cause wf_cause_update(struct wf_op *op, const struct wf_alert *a,
                                const struct wf_cause *before);
// True if the cause has ended while a person had it.
bool wf_cause_has_grace(const struct wf_cause *cause);
// True if alerts wait for this acknowledged alert, and nobody has worked on it for WF_CAUSE_ANSWERED_MS.
bool wf_cause_is_neglected(struct wf_op *op, const struct wf_alert *a);

// Finds the cause for an alert that opened at that time. paging: the alert has paged somebody, and does not wait yet.
bool wf_cause_find(struct wf_case *c, wf_unix_ms opened, Wf__Urgency urgency, bool paging,
                   struct wf_cause_match *out);
// Returns the hold of an alert that has not paged, or already waits; or NULL.
Wf__Hold *wf_cause_hold(struct wf_case *c, wf_unix_ms opened, Wf__Urgency urgency);
// Returns the hold of an alert that is paging or acknowledged, or NULL.
Wf__Hold *wf_cause_hold_late(struct wf_op *op, const struct wf_alert *a);
// Returns when the alert's hold `was`, of the kind DEPENDENCY, has ended. Call before the alert is stored.
wf_unix_ms wf_cause_hold_ended(struct wf_op *op, const struct wf_alert *a, const Wf__Hold *was);

// Returns why the alert cannot wait for that named cause, in words that follow its ID; or NULL if it can.
const char *wf_naming_fault(struct wf_case *c, const struct wf_cause *cause,
                            const struct wf_named_cause *naming, wf_unix_ms opened);
// The same for the part of it that also applies to a place hold: the way out, and a team's restriction.
const char *wf_way_out_fault(struct wf_case *c, const struct wf_named_cause *naming);

// Why an alert waits for a named cause only if the person has chosen it.
struct wf_naming_doubt {
    const char *reason; // words that follow its ID; NULL: there is no doubt
    bool outlasted;     // it has outlasted an earlier cause
    bool kept_apart;    // only its environment or place keeps it from waiting by itself
};
// Requires schema 10, and an alert without wf_naming_fault().
struct wf_naming_doubt wf_naming_doubt(struct wf_case *c, const struct wf_cause *cause);
// So many alerts of one service and place are judged with those two functions. The others are like them, except for this:
enum { WF_NAMING_CHECKED = 20 };
// True if a naming of the alert's service and place would stop it from paging.
bool wf_naming_takes(struct wf_db *db, const Wf__Alert *m, const struct wf_cause *cause,
                     bool insists);

// True if a waiting alert's repeat comes from another environment or place. The repeat, which gets the alert's
// severity, must then replace its signal, so that it is judged anew.
bool wf_symptom_has_moved(struct wf_op *op, const struct wf_alert *a, Wf__Signal *repeat);

#endif
