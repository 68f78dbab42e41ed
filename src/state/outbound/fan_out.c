// SPDX-License-Identifier: Apache-2.0
#include "state/outbound/fan_out.h"

#include "base/limits/state.h"
#include "domain/pager/event_type.h"
#include "state/auth/grants.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/services/memo.h"
#include "state/outbound/filter.h"
#include "state/outbound/stakeholder.h"
#include "state/outbound/webhook.h"
#include "state/alerts/alerts.h"

enum { PAUSE_MS = 20, WORK = WF_DUE_STEP / 3 };

_Static_assert(WF_STAKEHOLDER + 1 == WF_WEBHOOK, "incident events go to both kinds, in this order");

// Returns the highest kind of subscription that exists, or 0.
static const void *read_last_kind(struct wf_db *db, struct wf_arena *a, const char *unused)
{
    int64_t *kind = wf_arena_alloc(a, sizeof *kind);

    (void)unused;
    *kind = wf_db_int(db, 0, "SELECT max(kind) FROM things WHERE kind BETWEEN ? AND ?", "ii",
                      (int64_t)WF_STAKEHOLDER, (int64_t)WF_WEBHOOK);
    return kind;
}

void wf_outbound_event(struct wf_op *op, const Wf__Event *e)
{
    struct wf_db *db = &op->s->db;
    bool follow_up = !wf_event_type(e); // or an event that nobody gets
    int64_t first =
        e->what_case == WF__EVENT__WHAT_PAGER || follow_up ? WF_WEBHOOK : WF_STAKEHOLDER;
    bool sent = e->no_quorum ? !e->no_quorum->superseded : !op->s->alone;
    int since =
        e->what_case == WF__EVENT__WHAT_STATUS_CHANGED || follow_up ? WF_SCHEMA_9 : WF_SCHEMA_3;

    if (!wf_has_schema(op, since) || !sent || !wf_webhook_event_type(e) ||
        *(const int64_t *)wf_memo_value(op, read_last_kind) < first ||
        wf_incident_is_quiet(db, wf_incident_number(e->incident_id)))
        return;
    wf_db_run(db, "REPLACE INTO outbound_events VALUES(?, ?, '')", "ii", (int64_t)e->seq, first);
    wf_due_by(op, WF_DUE_OUTBOUND, "", op->time + PAUSE_MS);
}

// Moves to the next subscription. False after the last.
static bool advance(struct wf_op *op, struct wf_subscription *s)
{
    struct wf_db *db = &op->s->db;

    for (; s->kind <= WF_WEBHOOK; s->kind++, s->name = "") {
        s->name = wf_rows_text(
            db, op->arena,
            wf_db_query(db, "SELECT name FROM things WHERE kind = ? AND name > ? ORDER BY name",
                        "is", s->kind, s->name));
        if (s->name)
            return true;
    }
    return false;
}

// Offers an event to the subscriptions after s, until op->work reaches the limit.
static void offer(struct wf_op *op, int64_t seq, struct wf_subscription s, unsigned limit)
{
    struct wf_db *db = &op->s->db;
    const Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)seq);
    const Wf__Incident *inc = e ? wf_incident_of_event(db, op->arena, e) : NULL;
    const Wf__Alert *alert = e && e->what_case == WF__EVENT__WHAT_PAGER
                                 ? wf_alert_read(db, op->arena, wf_alert_number(e->pager->alert_id))
                                 : NULL;

    while (op->work++ < limit) {
        if ((!inc && !alert) || !advance(op, &s)) {
            wf_db_run(db, "DELETE FROM outbound_events WHERE seq = ?", "i", seq);
            return;
        }
        if (wf_orphaned(db, wf_subscription_id(op->arena, s)))
            continue;
        if (s.kind == WF_WEBHOOK)
            wf_webhook_offer(op, s.name, e, alert, inc);
        else
            wf_stakeholder_offer(op, s.name, e, inc);
    }
    wf_db_run(db, "UPDATE outbound_events SET kind = ?, name = ? WHERE seq = ?", "isi", s.kind,
              s.name, seq);
}

void wf_outbound_fan_out(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    for (unsigned limit = op->work + WORK; op->work < limit;) {
        sqlite3_stmt *q = wf_db_query(
            db, "SELECT seq, kind, name FROM outbound_events WHERE seq > 0 ORDER BY seq", "");
        if (!wf_db_next(db, q))
            return;
        int64_t seq = sqlite3_column_int64(q, 0);
        struct wf_subscription after = {sqlite3_column_int64(q, 1),
                                        wf_arena_text(op->arena, wf_db_text(q, 2))};
        wf_db_done(q);
        offer(op, seq, after, limit);
    }
    wf_due_by(op, WF_DUE_OUTBOUND, "", op->time + PAUSE_MS);
}
