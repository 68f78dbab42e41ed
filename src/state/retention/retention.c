// SPDX-License-Identifier: Apache-2.0
#include "state/retention/retention.h"

#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/core/events/audit.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/outages/symptom_news.h"
#include "state/alerts/alerts.h"
#include "state/alerts/ledger.h"
#include "state/retention/archiving.h"

// The mark "days" is the setting. "alerts" and "pages" are the last numbers that the sweep has seen.
enum { DAY_MS = 86400000, PAUSE_MS = 50, ROWS = 1000 };
enum outcome { SEEN, HALF_GONE, YOUNG };

void wf_retention_set(struct wf_op *op, const Wf__SetRetentionRequest *r)
{
    if (r->days != 0 &&
        !wf_need_range(op, "days", r->days, WF_RETENTION_DAYS_MIN, WF_RETENTION_DAYS_MAX))
        return;
    const char *sentence =
        wf_arena_printf(op->arena, "%s has resolved alerts kept for %s", op->display,
                        r->days ? wf_arena_printf(op->arena, "%u days", r->days) : "ever");
    wf_marks_drop(&op->s->db, WF_MARK_OLD, "");
    wf_mark_set(&op->s->db, WF_MARK_OLD, "", "days", r->days);
    wf_due_set(op, WF_DUE_OLD, "alerts", r->days ? op->time : 0);
    wf_due_set(op, WF_DUE_OLD, "pages", 0);
    wf_ledger_put(op, op->actor, 0, wf_ledger_record(op, WF__PAGER_ACTION__RETENTION, 0), sentence);
    wf_audit_change(op, "retention", sentence, op->s->meta.last_seq);
    WF_ANSWER(op, Wf__SetRetentionResponse, wf__set_retention_response__init)->days = r->days;
}

int wf_query_retention(struct wf_state_reader *r, const Wf__GetRetentionRequest *q,
                       ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetRetentionResponse *answer =
        WF_NEW(&r->arena, Wf__GetRetentionResponse, wf__get_retention_response__init);

    (void)q, (void)err;
    answer->days = (uint32_t)wf_mark(r->db, WF_MARK_OLD, "", "days");
    answer->archive = wf_archiving_status(r->db, &r->arena);
    *out = &answer->base;
    return WF_OK;
}

// An alert that was open for a year has many rows. True if none is left.
static bool drop_some(struct wf_op *op, const char *sql, int64_t number)
{
    wf_db_run(&op->s->db, sql, "ii", number, (int64_t)ROWS);
    return wf_due_count_rows(op) < ROWS;
}

// Keeps an alert's facts for reports, if it has paged somebody or belongs to an incident.
static void keep_facts(struct wf_op *op, const Wf__Alert *m)
{
    if (!wf_has_schema(op, WF_SCHEMA_9) || m->shadow || (m->n_people == 0 && !*m->incident_id))
        return;
    wf_db_run(&op->s->db, "REPLACE INTO deleted_alerts VALUES(?, ?, ?, ?, ?)", "isiii",
              wf_alert_number(m->id), m->service, (int64_t)wf_incident_number(m->incident_id),
              wf_timestamp_ms(m->triggered_at), (int64_t)m->signal->test);
}

static enum outcome sweep_alert(struct wf_op *op, int64_t number, wf_unix_ms before)
{
    struct wf_db *db = &op->s->db;
    const Wf__Alert *m = wf_alert_read(db, op->arena, number);
    wf_unix_ms opened = m ? wf_timestamp_ms(m->triggered_at) : op->time;

    if (!m || (opened > before && opened <= op->time)) // else time was set back since
        return YOUNG;
    if (m->state != WF__ALERT_STATE__RESOLVED || wf_timestamp_ms(m->resolved_at) > before)
        return SEEN;
    if (!drop_some(op,
                   "DELETE FROM ledger WHERE subject = ?1 AND seq IN"
                   " (SELECT seq FROM ledger WHERE subject = ?1 ORDER BY seq LIMIT ?2)",
                   number) ||
        !drop_some(op,
                   "DELETE FROM told WHERE alert = ?1 AND page IN"
                   " (SELECT page FROM told WHERE alert = ?1 ORDER BY page LIMIT ?2)",
                   number))
        return HALF_GONE;
    wf_db_run(db, "DELETE FROM waiting WHERE alert = ?", "i", number);
    wf_db_run(db, "DELETE FROM chat_cards WHERE alert = ?", "i", number);
    if (wf_has_schema(op, WF_SCHEMA_3))
        wf_db_run(db, "DELETE FROM alert_notes WHERE alert = ?", "i", number);
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(db, "DELETE FROM primary_links WHERE alert = ?", "i", number);
    if (wf_has_schema(op, WF_SCHEMA_9)) {
        wf_db_run(db, "DELETE FROM symptoms WHERE alert = ?", "i", number);
        wf_symptom_news_forget(op, number);
        wf_db_run(db, "DELETE FROM outage_alerts WHERE alert = ?", "i", number);
    }
    keep_facts(op, m);
    wf_db_run(db, "DELETE FROM alerts WHERE id = ?", "i", number);
    return SEEN;
}

static enum outcome sweep_page(struct wf_op *op, int64_t number, wf_unix_ms before)
{
    struct wf_db *db = &op->s->db;

    if (wf_db_int(db, op->time, "SELECT made_at FROM pages WHERE id = ?", "i", number) > before)
        return YOUNG;
    if (wf_db_int(
            db, 0,
            "SELECT 1 FROM told WHERE page = ?1 UNION ALL SELECT 1 FROM outbox WHERE page = ?1",
            "i", number))
        return SEEN;
    wf_db_run(db,
              "DELETE FROM reply_codes WHERE page = ?1"
              " AND contact = (SELECT contact FROM pages WHERE id = ?1)",
              "i", number);
    wf_db_run(db, "DELETE FROM ledger WHERE subject = ?", "i", -number);
    wf_db_run(db, "DELETE FROM pages WHERE id = ?", "i", number);
    return SEEN;
}

#define NEXT(table)                                                                                \
    "SELECT min(id) FROM " table " WHERE id > ? AND id < (SELECT max(id) FROM " table ")"

void wf_retention_fall_due(struct wf_op *op, const char *table)
{
    struct wf_db *db = &op->s->db;
    wf_unix_ms before = op->time - wf_mark(db, WF_MARK_OLD, "", "days") * DAY_MS;
    int64_t seen = wf_mark(db, WF_MARK_OLD, "", table);
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    bool alerts = strcmp(table, "alerts") == 0;
    enum outcome last;

    do {
        int64_t next = wf_db_int(db, 0, alerts ? NEXT("alerts") : NEXT("pages"), "i", seen);
        last = next == 0 ? YOUNG : (alerts ? sweep_alert : sweep_page)(op, next, before);
        seen = last == SEEN ? next : seen;
        wf_arena_back(op->arena, mark);
    } while (last != YOUNG && ++op->work < WF_DUE_STEP);
    wf_mark_set(db, WF_MARK_OLD, "", table, last == YOUNG ? 0 : seen);
    if (last == YOUNG && !alerts)
        wf_due_set(op, WF_DUE_OLD, "alerts", op->time + DAY_MS);
    else
        wf_due_set(op, WF_DUE_OLD, last == YOUNG ? "pages" : table, op->time + PAUSE_MS);
}
