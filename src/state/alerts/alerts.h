// SPDX-License-Identifier: Apache-2.0
// The table of alerts. What happens to them is in state/escalation/escalation.h.
//
// An alert is one document with one row of what falls due: the earliest of its next step, its
// people's next rule, and the ends of its acknowledgement, its hold and its life. Whatever
// may change one of these only makes the row due, and the next ticks look.
#ifndef WF_STATE_ALERTS_H
#define WF_STATE_ALERTS_H

#include "state/core/alert_row.h"
#include "state/core/machine.h"

// Two indexes begin with the era: 4,096 alerts in a row. So the alerts of a storm share a few pages
// of them, where each would change a page of its own (decision 0118). A query asks era by era.
#define WF_IN_ERAS(table, id)                                                                      \
    table " WHERE " id " >> 12 IN (WITH RECURSIVE eras(n) AS (SELECT min(" id                      \
          ") >> 12 FROM " table " UNION ALL SELECT (SELECT min(" id ") >> 12 FROM " table          \
          " WHERE " id " >= (n + 1) << 12)"                                                        \
          " FROM eras WHERE n NOT NULL) SELECT n FROM eras)"
// For FROM: the alerts of the owner ?, and the open alerts that have come to the user ?.
#define WF_ALERTS_OF    WF_IN_ERAS("alerts", "id") " AND owner = ?"
#define WF_NEWEST_FIRST " ORDER BY id >> 12 DESC, id DESC"
#define WF_PAGED_TO     WF_IN_ERAS("paged", "alert") " AND user = ?"

// Returns the number in "ALT-42"; 0 for other texts.
int64_t wf_alert_number(const char *id);
const char *wf_alert_id(struct wf_arena *a, int64_t number);

// Returns the number of the service's open alert with that key, or 0.
int64_t wf_alert_open(struct wf_db *db, const char *service, const char *key);

// Checks that an owner may have so many more open alerts (TOO_MANY).
bool wf_need_alert_room(struct wf_op *op, const char *owner, int64_t more);

// Makes an alert of a signal that fits. It is in the table once it is stored.
void wf_alert_new(struct wf_op *op, const char *owner, const Wf__Service *service, Wf__Signal *s,
                  struct wf_alert *out);
// False if there is no such alert. wf_need_alert() refuses then (UNKNOWN_ALERT).
bool wf_alert_load(struct wf_op *op, int64_t number, struct wf_alert *out);
bool wf_need_alert(struct wf_op *op, const char *id, struct wf_alert *out);
// due: when to look at it again; INT64_MAX: never. Store a resolved alert only once.
void wf_alert_store(struct wf_op *op, const struct wf_alert *a, wf_unix_ms due);

// Changes the owner in the rows of an open alert and its pages, but not in its document or in the counts.
void wf_alert_change_owner(struct wf_op *op, int64_t number, const char *from, const char *to);

// Gives the user a new place at the end. If the list is full, its first person leaves it.
Wf__PagedPerson *wf_alert_add_person(struct wf_op *op, Wf__Alert *m, const char *user);

// Returns the user's place in the alert, or NULL.
Wf__PagedPerson *wf_alert_person(const Wf__Alert *m, const char *user);
// Returns the time from which the person's notification rules count.
wf_unix_ms wf_person_rules_from(const Wf__PagedPerson *p);
// Notes that the user's rules count for the alert.
void wf_alert_follows(struct wf_op *op, const struct wf_alert *a, const char *user);

// Have the next ticks look at the open alerts of a service ("*": of all), or at those that have
// come to a user. "#INC-4" as the service means those of wf_muster_incident(), and "#" those of all incidents.
void wf_alerts_look(struct wf_op *op, const char *service);
void wf_alerts_look_for(struct wf_op *op, const char *user);
void wf_alerts_fall_due(struct wf_op *op, const char *whose);

// The cluster's time was set back by so much. Alerts and pages keep the time that they had left.
void wf_alerts_set_back(struct wf_op *op, int64_t by);

// Returns an alert for reading, or NULL. wf_alert_get() returns NOT_FOUND then.
Wf__Alert *wf_alert_read(struct wf_db *db, struct wf_arena *a, int64_t number);
// Returns the newest alert with that key among the service's last 200, or NULL.
Wf__Alert *wf_alert_last(struct wf_db *db, struct wf_arena *a, const char *service,
                         const char *key);
// True if the alert's resolve also ends an earlier firing with that signal. A time-out has only not heard of it,
// and who resolves a milder alert or a decoy says nothing of it. Only its source speaks for a firing in other words.
bool wf_alert_settles(struct wf_op *op, const Wf__Alert *resolved, const Wf__Signal *s);
int wf_alert_get(struct wf_state_reader *r, const char *id, Wf__Alert **out, struct wf_err *err);

// What has become of a person's pages since the alert came to them last.
enum wf_pages_fate {
    WF_FATE_OPEN,    // there is none yet, or one has not been to every provider
    WF_FATE_ARRIVED, // one is on their phone
    WF_FATE_FAILING, // every provider has failed on each, and some are still tried after WF_FAILING_MS
    WF_FATE_FAILED, // all are over
};
enum { WF_FAILING_MS = 2 * 60 * 1000 }; // a shorter outage of a provider changes nothing
// now may be 0: then none is FAILING. Emails count only as state/outbox/waking.h says.
enum wf_pages_fate wf_alert_fate(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                 const Wf__PagedPerson *who, wf_unix_ms now);

int wf_query_alert(struct wf_state_reader *r, const Wf__GetAlertRequest *q, ProtobufCMessage **out,
                   struct wf_err *err);

#endif
