// SPDX-License-Identifier: Apache-2.0
// The tables and timers behind the rules of state/outages/causes.h. Everything here requires schema 9, except the
// functions that take an op, which do nothing before it.
//
// - `causes` has the open urgent alerts on which a service depends, and ended ones until their holds are over.
//   From schema 10, it also has such alerts under maintenance, and place holds.
// - `named_causes` has the services that a person has made depend on a cause.
// - `symptoms` has a row for each alert and each cause that has held it, until retention deletes the alert. ended_at is 0
//   while the alert waits for that cause, as Alert.hold or Alert.ack_hold says.
//
// A symptom's own timer knows only its limit. When the work on a cause stops, the cause's timer looks at the symptoms.
#ifndef WF_STATE_PAGING_RULES_CAUSE_TABLES_H
#define WF_STATE_PAGING_RULES_CAUSE_TABLES_H

#include "state/outages/causes.h"

// False if no alert can be a cause or a symptom. It only saves queries.
static inline bool wf_causes_exist(const struct wf_op *op)
{
    return op->s->may_have.causes && wf_has_schema(op, WF_SCHEMA_9);
}

// --- causes ---

// True if the table has a row.
bool wf_has_causes(struct wf_op *op);
bool wf_cause_read(struct wf_db *db, struct wf_arena *a, int64_t alert, struct wf_cause *out);

// A service's causes that have these labels, are at least so severe, and may hold an alert from that place.
struct wf_cause_filter {
    const char *service;
    int64_t labels;
    Wf__AlertSeverity severity;
    const struct wf_place *place;
};
// Each of these writes at most max causes, and returns their number.
// The causes that began since then, and may hold alerts at that time.
size_t wf_causes_of(struct wf_db *db, struct wf_arena *a, const struct wf_cause_filter *wanted,
                    wf_unix_ms since, wf_unix_ms at, struct wf_cause *out, size_t max);
// The causes under maintenance. Requires schema 10.
size_t wf_planned_causes_of(struct wf_db *db, struct wf_arena *a,
                            const struct wf_cause_filter *wanted, struct wf_cause *out, size_t max);
// The place holds, the oldest first.
size_t wf_place_causes(struct wf_db *db, struct wf_arena *a, struct wf_cause *out, size_t max);
// The causes on which people have made the service depend in that place, the one that was named last first.
size_t wf_causes_named_for(struct wf_db *db, struct wf_arena *a, const char *service, int64_t place,
                           struct wf_cause *out, struct wf_named_cause *namings, size_t max);
// The causes that have held an alert that waits now, the current one first.
size_t wf_causes_that_held(struct wf_db *db, struct wf_arena *a, int64_t alert,
                           struct wf_cause *out, size_t max);
// True if the cause's timer is due at that time, and has not run yet.
bool wf_cause_is_due(struct wf_db *db, int64_t cause, wf_unix_ms at);

// True if another cause has that request too. Requires schema 10.
bool wf_cause_shares_request(struct wf_db *db, int64_t cause, int64_t request);

void wf_cause_write(struct wf_op *op, const struct wf_cause *cause);
// Returns the alert's row after bringing it up to date, and creates it if there is none.
struct wf_cause wf_cause_require(struct wf_op *op, const struct wf_alert *a);
// Makes the service depend on the cause, and has the next ticks look at its alerts.
void wf_cause_name(struct wf_op *op, int64_t cause, const char *service,
                   const struct wf_named_cause *naming);
// Returns the first service after that name that people have made depend on the cause, or NULL. Begin with "".
const char *wf_named_service_after(struct wf_db *db, struct wf_arena *a, int64_t cause,
                                   const char *after);
// Takes back the namings for the service, and returns the number of its alerts that wait for the cause.
int64_t wf_cause_unname(struct wf_op *op, int64_t cause, const char *service);
// Ends that naming when the caller's credential is revoked.
void wf_cause_note_namer(struct wf_op *op, int64_t cause, const Wf__Actor *by,
                         const struct wf_named_cause *naming);
// A person who has the cause has just worked on it. The caller then stores the alert.
void wf_cause_note_work(struct wf_op *op, const struct wf_alert *a);

// --- symptoms ---

// Returns the cause for which the alert waits, or 0.
int64_t wf_symptom_cause(struct wf_db *db, int64_t alert);
// True if alerts wait for the cause.
bool wf_has_symptoms(struct wf_db *db, int64_t cause);
// True if the cause has held urgent alerts of another service.
bool wf_has_symptoms_beside(struct wf_db *db, int64_t cause, const char *service);
// True if that holds for one of the causes that have held the alert, also one whose row is gone.
bool wf_waited_beside_others(struct wf_db *db, int64_t alert, const char *service);
// Returns the first service after that name with alerts that wait for the cause, or NULL. Begin with "".
const char *wf_symptom_service_after(struct wf_db *db, struct wf_arena *a, int64_t cause,
                                     const char *after);

// True if the alert does not wait, and has waited for a cause other than that one, which has ended.
bool wf_has_outlasted_cause(struct wf_db *db, int64_t alert, int64_t other_than);
// Has the next ticks look at the alerts that wait for the cause.
void wf_symptoms_look(struct wf_op *op, int64_t cause);

bool wf_symptom_is_released(struct wf_db *db, int64_t alert);
// Releases the alert for good, if it has waited for a cause or `always` is set. The caller stores the alert.
void wf_symptom_release(struct wf_op *op, int64_t alert, bool always);
// Releases the service's alerts that wait for the cause, and returns their number. The next ticks page for them.
int64_t wf_symptoms_release(struct wf_op *op, int64_t cause, const char *service);

// --- hooks ---

// Brings the tables in line with an alert that is about to be stored.
void wf_causes_store(struct wf_op *op, const struct wf_alert *a);
void wf_cause_fall_due(struct wf_op *op, const char *number);
void wf_symptoms_fall_due(struct wf_op *op, const char *id);
void wf_dependents_fall_due(struct wf_op *op, const char *service);
void wf_causes_set_back(struct wf_op *op, int64_t by);
// The state has just reached schema 9.
void wf_causes_migrated(struct wf_op *op);
// The state has just gone from schema 9 to 10 or later.
void wf_causes_get_places(struct wf_op *op);

#endif
