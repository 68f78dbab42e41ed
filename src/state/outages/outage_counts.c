// SPDX-License-Identifier: Apache-2.0
#include "state/outages/outage_counts.h"

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/resources/display_names.h"
#include "state/alerts/alerts.h"

enum { NAMES_SHOWN = 3 };

// --- services that began alerting ---------------------------------------------------------------

void wf_alerting_note(struct wf_op *op, const struct wf_alert *a)
{
    struct wf_db *db = &op->s->db;
    const Wf__Alert *m = a->m;
    wf_unix_ms opened = wf_timestamp_ms(m->triggered_at), since = op->time - WF_CAUSE_WINDOW_MS;

    if (opened <= since || opened > op->time || m->state == WF__ALERT_STATE__RESOLVED ||
        m->urgency != WF__URGENCY__HIGH || m->shadow || (m->hold && wf_hold_is_planned(m->hold)) ||
        !wf_is_ordinary_alert(db, m->signal, m))
        return;
    // A storm writes its row once a second.
    wf_db_run(db,
              "INSERT INTO alerting_services VALUES(?1, ?2) ON CONFLICT DO UPDATE SET began_at = ?2"
              " WHERE began_at <= ?2 - 1000",
              "si", m->service, opened);
    if (sqlite3_changes(db->conn) > 0)
        wf_db_run(db, "DELETE FROM alerting_services WHERE began_at <= ?", "i", since);
}

unsigned wf_alerting_beside(struct wf_db *db, const Wf__Alert *m, wf_unix_ms now)
{
    return (unsigned)wf_db_int(
        db, 0,
        "SELECT count(*) FROM alerting_services s WHERE began_at > ? AND service <> ?"
        " AND EXISTS(SELECT 1 FROM open_alerts WHERE owner = s.service) AND NOT EXISTS(SELECT 1"
        " FROM symptom_counts WHERE cause = ? AND service = s.service AND waiting > 0)",
        "isi", now - WF_CAUSE_WINDOW_MS, m->service, wf_alert_number(m->id));
}

// --- symptoms -----------------------------------------------------------------------------------

// An alert that waits again for the same cause counts once. taken_over: it has waited for another one meanwhile.
static void take_back_end(struct wf_db *db, const struct wf_alert *a, int64_t cause,
                          bool taken_over)
{
    wf_db_run(db,
              "UPDATE symptom_counts SET released = released - (released > 0 AND (NOT ?4 OR"
              " elsewhere = 0)), elsewhere = elsewhere - (elsewhere > 0 AND (?4 OR released = 0))"
              " WHERE cause = ?1 AND service = ?2 AND EXISTS(SELECT 1 FROM symptoms"
              " WHERE alert = ?3 AND cause = ?1 AND ended_at <> 0)",
              "isii", cause, a->m->service, a->number, (int64_t)taken_over);
}

void wf_symptom_count_begin(struct wf_op *op, const struct wf_alert *a, int64_t cause,
                            bool taken_over)
{
    if (wf_has_schema(op, WF_SCHEMA_10))
        take_back_end(&op->s->db, a, cause, taken_over);
    wf_db_run(&op->s->db,
              "INSERT INTO symptom_counts(cause, service, team, waiting, recovered, released,"
              " elsewhere, unreported) VALUES(?1, ?2, ?3, 1, 0, 0, 0, ?4) ON CONFLICT DO UPDATE"
              " SET team = ?3, waiting = waiting + 1, unreported = ?4",
              "issi", cause, a->m->service, a->service->team, a->number);
    if (wf_cause_is_place(cause))
        wf_db_run(&op->s->db,
                  "UPDATE symptom_counts SET recovered_at = 0 WHERE cause = ? AND service = ?",
                  "is", cause, a->m->service);
}

void wf_symptom_count_end(struct wf_op *op, const struct wf_alert *a, int64_t cause,
                          const char *service)
{
    const Wf__Alert *m = a->m;
    bool merged = *m->merged_into, recovered = m->state == WF__ALERT_STATE__RESOLVED && !merged;
    bool held = m->hold || (m->ack_hold && m->ack_hold->kind == WF__HOLD_KIND__DEPENDENCY);
    const Wf__Hold *h = m->hold ? m->hold : m->ack_hold;
    // An alert whose service was renamed goes on waiting, and is counted under the new name.
    bool renamed = held && (wf_cause_is_place(cause) ? wf_cause_of_hold(h)
                                                     : wf_alert_number(h->alert_id)) == cause;
    bool elsewhere = !recovered && !renamed && (held || merged);

    wf_db_run(&op->s->db,
              "UPDATE symptom_counts SET waiting = waiting - 1, recovered = recovered + ?,"
              " released = released + ?, elsewhere = elsewhere + ?"
              " WHERE cause = ? AND service = ? AND waiting > 0",
              "iiiis", (int64_t)recovered, (int64_t)(!recovered && !held && !merged),
              (int64_t)elsewhere, cause, service);
}

struct wf_symptom_sum wf_symptom_sum(struct wf_db *db, int64_t cause, const char *team)
{
    struct wf_symptom_sum sum = {0};
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT sum(waiting), sum(recovered), sum(released),"
                                  " sum(elsewhere) FROM symptom_counts"
                                  " WHERE cause = ? AND (? OR team = ?)",
                                  "iis", cause, (int64_t)!team, team ? team : "");

    if (wf_db_next(db, q))
        sum = (struct wf_symptom_sum){
            (unsigned)sqlite3_column_int(q, 0), (unsigned)sqlite3_column_int(q, 1),
            (unsigned)sqlite3_column_int(q, 2), (unsigned)sqlite3_column_int(q, 3)};
    wf_db_done(q);
    return sum;
}

const char *wf_service_list(struct wf_db *db, struct wf_arena *a, const char *const *names,
                            size_t n)
{
    enum { NAME_SHOWN = 40 };
    size_t shown = n <= NAMES_SHOWN ? n : NAMES_SHOWN - 1;
    const char *text = "";

    for (size_t i = 0; i < shown; i++)
        text = wf_arena_printf(
            a, "%s%s%s", text,
            i == 0       ? ""
            : i + 1 == n ? " and "
                         : ", ",
            wf_arena_cut(a, wf_display_name_of(db, a, "service", names[i]), NAME_SHOWN));
    return shown < n ? wf_arena_printf(a, "%s and %zu more services", text, n - shown) : text;
}

const char *wf_symptom_services(struct wf_db *db, struct wf_arena *a, int64_t cause,
                                const char *team)
{
    const char *names[NAMES_SHOWN];
    size_t n = 0;
    bool any_waits = false;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT service, waiting FROM symptom_counts"
                    " WHERE cause = ? AND (? OR team = ?) ORDER BY waiting DESC, service",
                    "iis", cause, (int64_t)!team, team ? team : "");

    for (; wf_db_next(db, q); n++) {
        bool waits = sqlite3_column_int(q, 1) > 0;
        if (any_waits && !waits)
            break;
        any_waits = waits;
        if (n < NAMES_SHOWN)
            names[n] = wf_arena_text(a, wf_db_text(q, 0));
    }
    wf_db_done(q);
    return n > 0 ? wf_service_list(db, a, names, n) : "";
}
