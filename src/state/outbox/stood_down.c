// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/stood_down.h"

#include "state/core/db/marks.h"
#include "state/core/db/schema.h"
#include "state/core/due.h"

enum { ROWS_PER_STEP = 50 }; // take about as long as one timer

// Marks the user ?2 at the time ?3, for the rows of `paged` that the rest of the statement selects.
#define MARK "REPLACE INTO marks SELECT ?1, printf('%d', p.alert), ?2, ?3"

void wf_stood_down_from_alert(struct wf_op *op, int64_t alert, const char *user)
{
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_mark_set(&op->s->db, WF_MARK_STOOD_DOWN, wf_due_id(op, alert), user, op->time);
}

void wf_stood_down_from_symptoms(struct wf_op *op, int64_t cause, const char *service,
                                 const char *user)
{
    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    wf_db_run(&op->s->db,
              MARK " FROM symptoms s INDEXED BY symptoms_waiting CROSS JOIN paged p"
                   " ON p.alert = s.alert AND p.user = ?2"
                   " WHERE cause = ?4 AND s.service = ?5 AND ended_at = 0",
              "isiis", (int64_t)WF_MARK_STOOD_DOWN, user, op->time, cause, service);
    op->work += (unsigned)sqlite3_changes(op->s->db.conn) / ROWS_PER_STEP;
}

void wf_stood_down_from_incident(struct wf_op *op, const char *incident, const char *user)
{
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_db_run(&op->s->db,
                  MARK " FROM marks m CROSS JOIN open_alerts o ON o.id = m.n"
                       " CROSS JOIN paged p ON p.alert = m.n AND p.user = ?2"
                       " WHERE m.kind IN (?4, ?5) AND m.name = ?6 AND NOT EXISTS(SELECT 1 FROM told"
                       " INDEXED BY told_alive WHERE alert = m.n AND live)",
                  "isiiis", (int64_t)WF_MARK_STOOD_DOWN, user, op->time, (int64_t)WF_MARK_ALERTS,
                  (int64_t)WF_MARK_CALLS, incident);
}

void wf_stood_down_forget(struct wf_op *op, int64_t alert)
{
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_marks_drop(&op->s->db, WF_MARK_STOOD_DOWN, wf_due_id(op, alert));
}
