// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/held_before_schema_8.h"

#include <sys/param.h>

#include "domain/pager/delivery/way.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/outbox/overrun.h"
#include "state/outbox/slices.h"
#include "state/outbox/waiting.h"

static bool is_schema_4_to_7(const struct wf_op *op)
{
    return wf_has_schema(op, WF_SCHEMA_4) && !wf_has_schema(op, WF_SCHEMA_8);
}

static bool is_schema_7(const struct wf_op *op)
{
    return wf_has_schema(op, WF_SCHEMA_7) && !wf_has_schema(op, WF_SCHEMA_8);
}

static void look_soon(struct wf_op *op, int64_t contact)
{
    wf_due_by(op, WF_DUE_CONTACT, wf_due_id(op, contact), op->time);
}

static void look_in_this_entry(struct wf_op *op, int64_t contact)
{
    look_soon(op, contact);
    op->pages = true;
}

// --- schemas 4 to 7 ---

void wf_before_schema_8_page_stored(struct wf_op *op, const Wf__Page *p)
{
    int64_t contact = (int64_t)p->contact;

    if (is_schema_4_to_7(op) && p->kind == WF__PAGE_KIND__ALERT && wf_way_lost(p) &&
        wf_mark(&op->s->db, WF_MARK_LIMITED, wf_due_id(op, contact), "") != 0)
        look_in_this_entry(op, contact);
}

void wf_before_schema_8_passed_to(struct wf_op *op, const Wf__Page *p, int64_t contact)
{
    if (!is_schema_4_to_7(op))
        return;
    wf_db_run(
        &op->s->db,
        "UPDATE waiting INDEXED BY waiting_alert SET ends_at = 1 WHERE contact = ? AND kind = 1"
        " AND ends_at = 0 AND alert IN (SELECT alert FROM told WHERE page = ? AND live)",
        "ii", contact, (int64_t)p->number);
    if (wf_due_count_rows(op) > 0)
        look_in_this_entry(op, contact);
}

void wf_before_schema_8_renew_row(struct wf_op *op, int64_t alert, int64_t contact,
                                  wf_unix_ms ends_at, wf_unix_ms held_until, wf_unix_ms deadline)
{
    if (is_schema_4_to_7(op) && ends_at == 0 && held_until <= deadline)
        wf_overrun_set_ends(op, alert, contact, deadline);
    if (is_schema_7(op) && ends_at > deadline) {
        wf_overrun_set_ends(op, alert, contact, deadline);
        look_soon(op, contact);
    }
}

// --- schema 7 ---

void wf_schema_7_step_taken(struct wf_op *op, const struct wf_alert *a)
{
    if (is_schema_7(op) &&
        wf_db_int(&op->s->db, 0,
                  "SELECT 1 FROM waiting INDEXED BY waiting_alert"
                  " WHERE alert = ? AND kind = 1 AND (ends_at > ? OR ends_at = 0)",
                  "ii", a->number, MAX(op->time, wf_timestamp_ms(a->m->escalates_at))))
        wf_due_by(op, WF_DUE_OVERRUN, wf_due_id(op, a->number), op->time);
}

#define ENDING_LATER " WHERE alert = ?1 AND kind = 1 AND ends_at > ?2"

void wf_schema_7_step_shortened(struct wf_op *op, const struct wf_alert *a)
{
    struct wf_db *db = &op->s->db;
    wf_unix_ms end = wf_timestamp_ms(a->m->escalates_at);

    if (!is_schema_7(op))
        return;
    wf_db_run(
        db,
        WF_DUE_INSERT
        "SELECT ?3, contact, ?4 FROM waiting INDEXED BY waiting_alert" ENDING_LATER WF_DUE_SOONER,
        "iiii", a->number, end, (int64_t)WF_DUE_CONTACT, op->time);
    wf_due_count_rows(op);
    wf_db_run(db, "UPDATE waiting INDEXED BY waiting_alert SET ends_at = ?2" ENDING_LATER, "ii",
              a->number, end);
}

void wf_schema_7_page_failed(struct wf_op *op, const Wf__Page *p)
{
    if (!is_schema_7(op))
        return;
    wf_db_run(
        &op->s->db,
        WF_DUE_INSERT
        "SELECT ?, alert, ? FROM told t WHERE page = ? AND live AND rank < ? AND EXISTS(SELECT 1"
        " FROM waiting w INDEXED BY waiting_alert CROSS JOIN contacts c ON c.id = w.contact"
        " WHERE w.alert = t.alert AND w.kind = 1 AND ends_at = 0 AND user = ?)" WF_DUE_SOONER,
        "iiiis", (int64_t)WF_DUE_OVERRUN, op->time, (int64_t)p->number, (int64_t)WF_RANK_LOW,
        p->user);
    wf_due_count_rows(op);
}

void wf_schema_7_alert_leaves(struct wf_op *op, int64_t alert)
{
    if (!is_schema_7(op))
        return;
    wf_db_run(&op->s->db,
              WF_DUE_INSERT "SELECT ?2, contact, ?3 FROM waiting w INDEXED BY waiting_alert"
                            " WHERE alert = ?1 AND kind = 1 AND NOT EXISTS(SELECT 1 FROM waiting"
                            " WHERE contact = w.contact AND kind = 1 AND may_pass = w.may_pass"
                            " AND owner = w.owner AND alert <> ?1)" WF_DUE_SOONER,
              "iii", alert, (int64_t)WF_DUE_CONTACT, op->time);
    wf_due_count_rows(op);
}

void wf_schema_7_contact_changed(struct wf_op *op, int64_t contact)
{
    if (is_schema_7(op) && wf_mark(&op->s->db, WF_MARK_HELD, wf_due_id(op, contact), "") != 0)
        look_soon(op, contact);
}
