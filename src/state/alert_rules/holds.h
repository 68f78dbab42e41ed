// SPDX-License-Identifier: Apache-2.0
// What keeps an alert from paging (docs/guides/alert-rules.md). It is worked out anew whenever the alert is looked
// at. The rules:
//
// - A silence holds any alert. Maintenance and a group stop none that is paging, and a cause only once it is answered.
// - Since schema 4, maintenance also holds an alert that was quiet and would page again.
// - Escalating or reassigning overrules all of them, except a silence that is made or changed later.
// - Matching has a number of steps. When they are used up, the alert pages.
#ifndef WF_STATE_HOLDS_H
#define WF_STATE_HOLDS_H

#include "state/alerts/alerts.h"

// An alert, or one that is imagined, before the rules.
struct wf_case {
    struct wf_db *db;
    struct wf_arena *arena;
    const Wf__Service *service;
    const Wf__Signal *signal;
    wf_unix_ms at;
    int64_t steps;            // that are left
    const char *policy;       // that a route chose; NULL or "": none
    bool time_in_doubt;       // in degraded mode: at may be far off
    int64_t waited_ms;        // Alert.waited_before
    const Wf__Actor *by;      // who triggers the alert by hand, or NULL
    const Wf__Alert *alert;   // NULL while it is routed or simulated
    const char *wait_route;   // the route whose wait the service has; NULL or "": none
    bool without_causes;      // no service has a dependency or a named cause; it only saves queries
    bool without_maintenance; // no Maintenance has a service; it only saves queries
};
enum { WF_ROW_STEPS = 128 }; // what reading a row counts as

// Returns the next rule of a query. NULL: the rows or the steps are used up, and the query has ended.
const void *wf_case_next(struct wf_case *c, const ProtobufCMessageDescriptor *d, sqlite3_stmt *q);

// leader and ends may be 0.
Wf__Hold *wf_hold_new(struct wf_case *c, Wf__HoldKind kind, const char *name, int64_t leader,
                      wf_unix_ms ends);

// True for maintenance and silences.
static inline bool wf_hold_is_planned(const Wf__Hold *h)
{
    return h->kind == WF__HOLD_KIND__MAINTENANCE || h->kind == WF__HOLD_KIND__SILENCE;
}

// Returns what holds a service's alert back now, or NULL. A new cause goes on the record.
Wf__Hold *wf_holds_find(struct wf_op *op, const struct wf_alert *a);
// Returns the maintenance of the alert's service at that time, or NULL. Always NULL before schema 4.
Wf__Hold *wf_holds_maintenance(struct wf_op *op, const struct wf_alert *a, wf_unix_ms at);
// Returns the maintenance that an alert must wait for before it pages again, and records it; or NULL.
Wf__Hold *wf_holds_restart(struct wf_op *op, const struct wf_alert *a);
// As wf_service_urgency(), but no support hours count if the time is in doubt.
Wf__Urgency wf_holds_urgency(struct wf_op *op, const Wf__Service *service, const Wf__Signal *s,
                             wf_unix_ms at, wf_unix_ms *rises);

// Counts steps of matching as work of this entry.
void wf_holds_count(struct wf_op *op, int64_t steps);

// Has the next ticks look at the open alerts of a service; "": of all.
void wf_holds_look(struct wf_op *op, const char *service);

// Brings the tables of the rules in line with an alert that is about to be stored.
void wf_holds_store(struct wf_op *op, const struct wf_alert *a);

// The cluster's time was set back. Each maintenance and silence that had begun keeps the time that it had left, and one that
// had ended stays over. Nobody knows which of the two times is right, and neither may keep a page back.
void wf_holds_set_back(struct wf_op *op, wf_unix_ms before);

// Looks s->may_have up.
void wf_holds_load(struct wf_state *s);

// Each returns a hold of an alert that has not paged yet, or NULL. The first is only the wait before
// paging; the second also maintenance, groups and dependencies. alert is 0 for a forecast.
Wf__Hold *wf_holds_wait(struct wf_case *c, wf_unix_ms since);
Wf__Hold *wf_holds_early(struct wf_case *c, int64_t alert, wf_unix_ms since, Wf__Urgency urgency);
// Returns "is held back by ...".
const char *wf_hold_words(struct wf_arena *a, const Wf__Hold *h);

#endif
