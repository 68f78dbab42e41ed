// SPDX-License-Identifier: Apache-2.0
#include "state/incident/activity.h"

#include <string.h>

#include "proto/names.h"
#include "proto/time.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/incident/incident.h"

// opens: the action declares or reopens the incident, whose row does not show that yet.
static void note(struct wf_op *op, uint64_t number, const Wf__Actor *by, bool opens)
{
    struct wf_db *db = &op->s->db;

    if (by->kind != WF__ACTOR_KIND__USER || number == 0 || !wf_has_schema(op, WF_SCHEMA_9))
        return;
    char text[WF_ID_SIZE];
    const char *id = wf_id_text("INC-", number, text);
    if (wf_mark(db, WF_MARK_ACTIVE, id, by->name) >= wf_when(op))
        return;
    Wf__Incident *inc = wf_incident_read(db, op->arena, number, false);
    bool is_open = inc && !inc->resolved_at;
    if (is_open || opens)
        wf_mark_set(db, WF_MARK_ACTIVE, id, by->name, wf_when(op));
    if (!is_open || strcmp(inc->commander, by->name) != 0)
        return;
    // The rule may hold its own copy of the incident. Storing that copy sets the same time.
    wf_activity_fill(db, op->arena, inc);
    struct wf_bytes doc = wf_row_pack(op->arena, &inc->base);
    wf_db_run(db, "UPDATE incidents SET doc = ? WHERE id = ?", "bi", doc.data, doc.len,
              (int64_t)number);
    // Its alerts that are causes hold their symptoms for longer now (state/outages/causes.h).
    wf_db_run(db,
              WF_DUE_INSERT
              "SELECT ?, alert, ? FROM causes WHERE incident = ? AND incident > 0" WF_DUE_SOONER,
              "iii", (int64_t)WF_DUE_CAUSE, op->time, (int64_t)number);
    if (sqlite3_changes(db->conn) > 0)
        wf_due_count_rows(op);
    if (wf_timestamp_ms(inc->next_sitrep_due_at) <= op->time) // the reminder may be ringing
        op->s->hooks->summons_look(op, inc);
}

void wf_activity_note(struct wf_op *op, uint64_t incident, const Wf__Actor *by)
{
    note(op, incident, by, false);
}

void wf_activity_note_event(struct wf_op *op, uint64_t incident, const Wf__Event *e)
{
    note(op, incident, e->actor,
         e->what_case == WF__EVENT__WHAT_DECLARED || e->what_case == WF__EVENT__WHAT_STATE_CHANGED);
}

wf_unix_ms wf_active_until(struct wf_db *db, const Wf__Incident *inc, const char *user)
{
    wf_unix_ms at = wf_mark(db, WF_MARK_ACTIVE, inc->id, user);

    return at != 0 ? at + WF_ACTIVE_MS : 0;
}

void wf_activity_fill(struct wf_db *db, struct wf_arena *a, Wf__Incident *inc)
{
    if (inc->resolved_at)
        return;
    wf_unix_ms at = wf_mark(db, WF_MARK_ACTIVE, inc->id, inc->commander);
    inc->commander_active_at = at != 0 ? wf_arena_time(a, at) : NULL;
}

void wf_activity_forget(struct wf_op *op, const Wf__Incident *inc)
{
    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_marks_drop(&op->s->db, WF_MARK_ACTIVE, inc->id);
}

void wf_activity_set_back(struct wf_op *op, int64_t by)
{
    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_db_run(&op->s->db, "UPDATE marks SET n = n - ? WHERE kind = ? AND n > ?", "iii", by,
                  (int64_t)WF_MARK_ACTIVE, op->time);
}
