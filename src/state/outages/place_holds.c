// SPDX-License-Identifier: Apache-2.0
#include "state/outages/place_holds.h"

#include <string.h>
#include <sys/param.h>

#include "domain/pager/match/matcher.h"
#include "proto/time.h"
#include "state/alerts/ledger.h"
#include "state/alerts/quiet.h"
#include "state/auth/access.h"
#include "state/contact_methods/contacts.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/incident/incident.h"
#include "state/integrations/sources.h"
#include "state/outages/cause_tables.h"
#include "state/outages/symptom_news.h"
#include "state/responders/muster.h"
#include "state/self_monitoring/distress.h"
#include "state/services/service_names.h"

enum { RECHECK_MS = 60 * 1000 };

// --- reading ------------------------------------------------------------------------------------

bool wf_place_hold_read(struct wf_db *db, struct wf_arena *a, int64_t cause,
                        struct wf_place_hold *out)
{
    *out = (struct wf_place_hold){.cause = cause};
    if (!wf_cause_is_place(cause) || wf_schema_version(db) < WF_SCHEMA_10)
        return false;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT doc, user, seq FROM place_holds WHERE cause = ?", "i", cause);
    if (wf_db_next(db, q) && (out->m = wf_row_doc(db, a, &wf__place_hold__descriptor, q)))
        out->naming = (struct wf_named_cause){.user = wf_arena_text(a, wf_db_text(q, 1)),
                                              .seq = (uint64_t)sqlite3_column_int64(q, 2),
                                              .at = wf_timestamp_ms(out->m->held_at)};
    wf_db_done(q);
    return out->m != NULL;
}

size_t wf_place_holds_of(struct wf_db *db, uint64_t incident, bool current, int64_t *out,
                         size_t max)
{
    _Static_assert(WF_CAUSE_ENDED == 3, "the statement says so");
    if (wf_schema_version(db) < WF_SCHEMA_10)
        return 0;
    return wf_rows_numbers(
        db,
        wf_db_query(db,
                    "SELECT cause FROM place_holds WHERE incident = ? AND (NOT ? OR EXISTS(SELECT 1"
                    " FROM causes WHERE alert = cause AND (phase <> 3 OR until > (SELECT time"
                    " FROM meta)))) ORDER BY cause DESC",
                    "ii", (int64_t)incident, (int64_t)current),
        out, max);
}

static wf_unix_ms kept_until(const struct wf_cause *cause, wf_unix_ms active_at)
{
    return MIN(cause->began_at + WF_SYMPTOM_MAX_MS,
               active_at + WF_CAUSE_ANSWERED_MS + WF_CAUSE_WOKEN_MS);
}

wf_unix_ms wf_place_hold_until(struct wf_db *db, struct wf_arena *a, const struct wf_cause *cause)
{
    const Wf__Incident *inc = cause->phase == WF_CAUSE_ANSWERED
                                  ? wf_incident_read(db, a, (uint64_t)cause->incident, false)
                                  : NULL;

    if (!inc || *inc->duplicate_of)
        return cause->until;
    if (inc->resolved_at)
        return wf_timestamp_ms(inc->resolved_at) + WF_CAUSE_GRACE_MS;
    return MAX(cause->until, kept_until(cause, wf_timestamp_ms(inc->commander_active_at)));
}

// --- which alerts wait --------------------------------------------------------------------------

bool wf_place_hold_matches(struct wf_case *c, const Wf__PlaceHold *hold)
{
    const struct wf_place place = wf_place_of(c->signal);
    struct wf_matcher m;

    for (size_t i = 0; i < hold->n_matchers; i++) {
        enum wf_place_part part = !wf_matcher_read(hold->matchers[i], &m) && !m.pattern
                                      ? wf_place_part_of(m.name)
                                      : WF_PLACE_PARTS;
        bool fits =
            part != WF_PLACE_PARTS
                ? place.part[part] >= 0 &&
                      (place.part[part] == wf_place_value(part, m.value)) != m.negated
                : wf_service_matchers_test(c->arena, &hold->matchers[i], 1, c->service, c->signal,
                                           WF_EVERY_RECIPIENT, &c->steps) == WF_MATCH_YES;
        if (!fits)
            return false;
    }
    return true;
}

const char *wf_place_hold_fault(struct wf_case *c, const struct wf_place_hold *hold)
{
    return wf_is_ordinary_alert(c->db, c->signal, c->alert) ? wf_way_out_fault(c, &hold->naming)
                                                            : "never waits";
}

// --- recovery -----------------------------------------------------------------------------------

void wf_place_holds_note_resolved(struct wf_op *op, const struct wf_alert *a)
{
    struct wf_db *db = &op->s->db;
    int64_t cause = WF_PLACE_CAUSE;

    while (
        (cause = wf_db_int(db, 0, "SELECT min(cause) FROM symptoms WHERE alert = ? AND cause > ?",
                           "ii", a->number, cause)) != 0) {
        wf_db_run(db,
                  "UPDATE symptom_counts SET recovered_at = ?4, last_alert = ?3 WHERE cause = ?1"
                  " AND service = ?2 AND waiting = 0 AND NOT EXISTS(SELECT 1 FROM open_alerts"
                  " WHERE owner = ?2 AND id <> ?3 AND EXISTS(SELECT 1 FROM symptoms"
                  " WHERE alert = id AND cause = ?1))",
                  "isii", cause, a->m->service, a->number, op->time);
        if (sqlite3_changes(db->conn) > 0)
            wf_symptom_news_look(op, cause);
    }
}

// That may change after the alert's end, when its source turns out to be silent.
static bool was_recovery(struct wf_db *db, struct wf_arena *a, int64_t alert)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    const Wf__Alert *m = wf_alert_read(db, a, alert);
    bool recovered = !m || wf_alert_has_recovered(db, a, m);

    wf_arena_back(a, mark);
    return recovered;
}

struct wf_place_recovery wf_place_recovery_at(struct wf_db *db, struct wf_arena *a, int64_t cause,
                                              wf_unix_ms at)
{
    struct wf_place_recovery r = {};
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT count(*), sum(recovered_at BETWEEN 1 AND ?)"
                                  " FROM symptom_counts WHERE cause = ?",
                                  "ii", at - WF_PLACE_RECOVERED_MS, cause);

    if (wf_db_next(db, q))
        r = (struct wf_place_recovery){.services = (unsigned)sqlite3_column_int(q, 0),
                                       .recovered = (unsigned)sqlite3_column_int(q, 1)};
    wf_db_done(q);
    if (r.recovered == 0 || 5 * r.recovered < 4 * r.services)
        return r;
    q = wf_db_query(
        db,
        "SELECT last_alert FROM symptom_counts WHERE cause = ? AND recovered_at BETWEEN 1 AND ?",
        "ii", cause, at - WF_PLACE_RECOVERED_MS);
    while (wf_db_next(db, q))
        r.recovered -= !was_recovery(db, a, sqlite3_column_int64(q, 0));
    r.most = 5 * r.recovered >= 4 * r.services;
    return r;
}

bool wf_place_has_recovered_for(struct wf_case *c, const struct wf_cause *cause, wf_unix_ms opened)
{
    if (opened < cause->began_at + WF_PLACE_RECOVERED_MS ||
        (c->alert && wf_db_int(c->db, 0, "SELECT 1 FROM symptoms WHERE alert = ? AND cause = ?",
                               "ii", wf_alert_number(c->alert->id), cause->alert)))
        return false;
    int64_t last = wf_db_int(c->db, 0,
                             "SELECT last_alert FROM symptom_counts WHERE cause = ? AND service = ?"
                             " AND recovered_at BETWEEN 1 AND ?",
                             "isi", cause->alert, c->service->name, opened - WF_PLACE_RECOVERED_MS);
    return (last != 0 && was_recovery(c->db, c->arena, last)) ||
           wf_place_recovery_at(c->db, c->arena, cause->alert, opened).most;
}

// --- changes ------------------------------------------------------------------------------------

// Stores the hold, and adds its state to its incident's timeline.
static void record(struct wf_op *op, const Wf__Actor *by, const struct wf_place_hold *hold)
{
    const Wf__Actor *caller = op->actor;
    uint64_t incident = wf_incident_number(hold->m->incident_id);
    struct wf_bytes doc = wf_row_pack(op->arena, &hold->m->base);

    wf_db_run(&op->s->db, "REPLACE INTO place_holds VALUES(?, ?, ?, ?, ?)", "iisib", hold->cause,
              (int64_t)incident, hold->naming.user, (int64_t)hold->naming.seq, doc.data, doc.len);
    wf_symptom_news_look(op, hold->cause);
    if (op->s->alone) // the cluster comes to its own result
        return;
    Wf__Event *e = by != &wf_the_pager && !hold->m->ended_at
                       ? wf_event_new(op, WF__EVENT__WHAT_PLACE_HOLD, "%s holds %s",
                                      wf_display_name(op, by->name), hold->m->place)
                       : wf_event_new(op, WF__EVENT__WHAT_PLACE_HOLD, "The hold of %s has changed",
                                      hold->m->place);
    e->place_hold = hold->m;
    op->actor = by;
    wf_event_append(op, incident, e);
    op->actor = caller;
}

// The holds of an incident share one page to its commander.
static void stop_reminder(struct wf_op *op, struct wf_cause *cause)
{
    int64_t request = cause->request;

    cause->request = 0;
    if (request != 0 && !wf_cause_shares_request(&op->s->db, cause->alert, request))
        wf_muster_dismiss(op, request, &wf_the_pager, "the hold needs no answer any more");
}

static void remind(struct wf_op *op, const Wf__Incident *inc, const Wf__PlaceHold *hold,
                   struct wf_cause *cause)
{
    struct wf_db *db = &op->s->db;

    cause->request = wf_db_int(db, 0,
                               "SELECT request FROM causes WHERE incident = ? AND incident > 0"
                               " AND alert > ? AND until = ? AND request > 0",
                               "iii", cause->incident, WF_PLACE_CAUSE, cause->until);
    if (cause->request != 0 || !wf_contacts_reach(db, op->arena, inc->commander, WF__URGENCY__HIGH))
        return;
    if (op->s->alone) { // the cluster would not know the alert, nor its acknowledgement
        wf_distress_page(op, inc->commander, wf_arena_printf(op->arena, "the holds of %s", inc->id),
                         wf_arena_printf(op->arena,
                                         "Are you still working on %s? The alerts of %s page their "
                                         "teams within 10 minutes, unless you add a note to it",
                                         inc->id, hold->place),
                         cause->until - WF_CAUSE_WOKEN_MS);
        return;
    }
    const struct wf_muster_call call = {
        .by = &wf_the_pager,
        .whose = inc->id,
        .summary = wf_arena_printf(op->arena, "The hold of %s ends in 10 minutes", hold->place),
        .kind = WF__ALERT_KIND__HOLD_ENDING,
        .facts = WF_FACTS(.id = hold->id, .other_id = inc->id, .text = hold->place,
                          .ends_at = wf_arena_time(op->arena, cause->until),
                          .number = cause->until == cause->began_at + WF_SYMPTOM_MAX_MS),
        .incident = inc};
    cause->request = wf_alert_number(
        wf_muster_call(op, &call,
                       &WF_ONE_CHOSEN(inc->commander, WF_PAGE_REASON(op->arena, COMMANDER)))
            ->id);
}

// Its alerts page at `until`.
static void end(struct wf_op *op, const Wf__Actor *by, struct wf_place_hold *hold,
                Wf__PlaceHoldState state, wf_unix_ms until)
{
    struct wf_cause cause;

    if (!wf_cause_read(&op->s->db, op->arena, hold->cause, &cause))
        return;
    stop_reminder(op, &cause);
    cause.phase = WF_CAUSE_ENDED;
    cause.ended_at = op->time;
    cause.until = cause.expected = until;
    if (until > op->time) // wf_cause_has_grace()
        cause.active_at = cause.ended_at;
    wf_cause_write(op, &cause);
    wf_due_set(op, WF_DUE_CAUSE, wf_due_id(op, hold->cause), MAX(until, op->time));
    wf_quiet_forget(op, &(struct wf_alert){.number = hold->cause});
    hold->m->state = state;
    hold->m->ended_at = wf_arena_time(op->arena, wf_when(op));
    record(op, by, hold);
}

void wf_place_hold_begin(struct wf_op *op, const Wf__Actor *by, struct wf_place_hold *hold)
{
    wf_unix_ms until = op->time + WF_CAUSE_ANSWERED_MS + WF_CAUSE_WOKEN_MS;

    hold->cause =
        MAX(wf_db_int(&op->s->db, 0, "SELECT max(cause) FROM place_holds", ""), WF_PLACE_CAUSE) + 1;
    hold->m->id = wf_cause_id(op->arena, hold->cause);
    wf_cause_write(op,
                   &(struct wf_cause){.alert = hold->cause,
                                      .service = "",
                                      .labels = -1,
                                      .phase = WF_CAUSE_ANSWERED,
                                      .incident = (int64_t)wf_incident_number(hold->m->incident_id),
                                      .opened_at = op->time,
                                      .began_at = op->time,
                                      .active_at = op->time,
                                      .until = until,
                                      .expected = until});
    op->s->may_have.causes = true;
    wf_cause_note_namer(op, hold->cause, by, &hold->naming);
    wf_due_set(op, WF_DUE_CAUSE, wf_due_id(op, hold->cause), op->time);
    wf_holds_look(op, "");
    record(op, by, hold);
}

void wf_place_hold_release(struct wf_op *op, const Wf__Actor *by, struct wf_place_hold *hold)
{
    hold->m->released_by = by->name;
    end(op, by, hold, WF__PLACE_HOLD_STATE__RELEASED, wf_when(op));
}

void wf_place_hold_revoked(struct wf_op *op, int64_t cause)
{
    struct wf_place_hold hold;

    if (wf_place_hold_read(&op->s->db, op->arena, cause, &hold) && !hold.m->ended_at)
        end(op, &wf_the_pager, &hold, WF__PLACE_HOLD_STATE__REVOKED, op->time);
}

// Sets how long the commander's work keeps the hold, and returns when to look again.
static wf_unix_ms follow_commander(struct wf_op *op, const Wf__Incident *inc,
                                   const Wf__PlaceHold *hold, struct wf_cause *cause)
{
    wf_unix_ms last = cause->began_at + WF_SYMPTOM_MAX_MS;

    cause->active_at =
        MAX(cause->active_at, MIN(op->time, wf_timestamp_ms(inc->commander_active_at)));
    cause->until = wf_may_hold(op, inc->commander, WF__INCIDENT_ROLE__COMMANDER)
                       ? kept_until(cause, cause->active_at)
                       : MIN(cause->until, op->time);
    cause->expected = cause->until;
    cause->phase = cause->until > op->time ? WF_CAUSE_ANSWERED : WF_CAUSE_IDLE;
    wf_unix_ms reminder = cause->until - WF_CAUSE_WOKEN_MS;
    if (cause->phase == WF_CAUSE_IDLE)
        return last;
    if (op->time < reminder) {
        stop_reminder(op, cause);
        return reminder;
    }
    if (cause->request == 0 && wf_has_symptoms(&op->s->db, cause->alert))
        remind(op, inc, hold, cause);
    return cause->request != 0 ? cause->until : MIN(cause->until, op->time + RECHECK_MS);
}

bool wf_place_hold_follow(struct wf_op *op, int64_t number)
{
    struct wf_db *db = &op->s->db;
    struct wf_place_hold hold;
    struct wf_cause cause;

    if (!wf_place_hold_read(db, op->arena, number, &hold) || hold.m->ended_at ||
        !wf_cause_read(db, op->arena, number, &cause))
        return false;
    const Wf__Incident *inc = wf_incident_read(db, op->arena, (uint64_t)cause.incident, false);
    inc = inc ? wf_incident_survivor(db, op->arena, inc) : NULL;
    if (op->time >= cause.began_at + WF_SYMPTOM_MAX_MS) {
        end(op, &wf_the_pager, &hold, WF__PLACE_HOLD_STATE__EXPIRED, cause.until);
        return false;
    }
    if (!inc || inc->resolved_at) {
        end(op, &wf_the_pager, &hold, WF__PLACE_HOLD_STATE__RESOLVED,
            cause.until > op->time ? op->time + WF_CAUSE_GRACE_MS : cause.until);
        return false;
    }
    bool merged = strcmp(inc->id, hold.m->incident_id) != 0;
    bool held = cause.phase == WF_CAUSE_ANSWERED;
    if (merged)
        stop_reminder(op, &cause);
    hold.m->incident_id = inc->id;
    cause.incident = (int64_t)wf_incident_number(inc->id);
    wf_unix_ms again = follow_commander(op, inc, hold.m, &cause);
    bool holds = cause.phase == WF_CAUSE_ANSWERED;
    wf_cause_write(op, &cause);
    wf_due_set(op, WF_DUE_CAUSE, wf_due_id(op, number), again);
    if (holds && !held)
        wf_holds_look(op, "");
    if (!holds)
        wf_symptoms_look(op, number);
    hold.m->state = holds ? WF__PLACE_HOLD_STATE__ACTIVE : WF__PLACE_HOLD_STATE__UNATTENDED;
    if (merged || holds != held)
        record(op, &wf_the_pager, &hold);
    else // the teams' posts name the commander
        wf_symptom_news_look(op, number);
    return true;
}
