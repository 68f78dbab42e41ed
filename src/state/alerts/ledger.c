// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/ledger.h"

#include "base/limits/delivery.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/core/db/batch.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/alerts/alerts.h"
#include "state/outbox/not_notified.h"
#include "state/outbox/notified.h"
#include "state/outbox/slices.h"
#include "state/outbox/waiting.h"
#include "state/integrations/late.h"
#include "state/degraded/spooled.h"

Wf__PagerRecord *wf_ledger_record(struct wf_op *op, int action, wf_unix_ms meant)
{
    Wf__PagerRecord *r = WF_NEW(op->arena, Wf__PagerRecord, wf__pager_record__init);

    r->action = (Wf__PagerAction)action;
    r->meant_at = meant != 0 ? wf_arena_time(op->arena, meant) : NULL;
    return r;
}

void wf_ledger_put(struct wf_op *op, const Wf__Actor *by, int64_t subject, Wf__PagerRecord *r,
                   const char *sentence)
{
    static const struct wf_insert line =
        WF_INSERT(WF_TABLE_LEDGER, "ii", "INSERT OR FAIL INTO ledger VALUES", "(?, ?)", "");

    if (r->action == WF__PAGER_ACTION__ACKNOWLEDGED && r->took && by->kind == WF__ACTOR_KIND__USER)
        wf_notified_acknowledged(op, subject, by->name, r);
    if (op->spooled)
        sentence = wf_spooled_mark(op, r, sentence);
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_PAGER, "%s", sentence);
    const Wf__Actor *caller = op->actor;

    e->pager = r;
    op->actor = by;
    uint64_t seq = wf_event_append(op, 0, e);
    op->actor = caller;
    if (subject != 0)
        wf_db_insert(&op->s->db, &line, subject, (int64_t)seq);
}

static Wf__ProofLine *line_of(struct wf_db *db, struct wf_arena *a, int64_t alert,
                              const Wf__Event *e)
{
    Wf__ProofLine *l = WF_NEW(a, Wf__ProofLine, wf__proof_line__init);
    Wf__PagerRecord *r = l->record = e->pager;
    wf_unix_ms due = wf_notified_due(db, alert, r);

    l->seq = e->seq;
    l->at = r->spooled_at ? r->spooled_at : e->at;
    if (due != 0 &&
        wf_timestamp_ms(l->at) - due > WF_LATE_MS) // each alert of a page has its own time
        r->meant_at = wf_arena_time(a, due);
    l->text = e->text;
    l->fault = r->action == WF__PAGER_ACTION__NOBODY || r->action == WF__PAGER_ACTION__GIVEN_UP ||
               wf_figures_late(r, wf_timestamp_ms(e->at));
    return l;
}

// Returns when the alert, one of its pages or a contact that waits for it is due next.
static wf_unix_ms next_due(struct wf_db *db, int64_t alert)
{
    return wf_db_int(
        db, INT64_MAX,
        "SELECT min(at) FROM (SELECT ?2 AS kind, ?1 AS n"
        " UNION ALL SELECT ?3, page FROM told WHERE alert = ?1"
        " UNION ALL SELECT ?3, page FROM " WF_CLAIMS
        " UNION ALL SELECT ?4, contact FROM waiting WHERE alert = ?1" WF_UNCLAIMED ") x"
        " CROSS JOIN due d ON d.kind = x.kind AND d.id = printf('%d', n)",
        "iiii", alert, (int64_t)WF_DUE_ALERT, (int64_t)WF_DUE_PAGE, (int64_t)WF_DUE_CONTACT);
}

int wf_query_proof(struct wf_state_reader *r, const Wf__ProveAlertRequest *req,
                   ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ProveAlertResponse *answer =
        WF_NEW(&r->arena, Wf__ProveAlertResponse, wf__prove_alert_response__init);
    int64_t number = wf_spooled_alert(r->db, wf_alert_number(req->alert_id));
    struct wf_page page;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc == WF_OK)
        rc = wf_alert_get(r, req->alert_id, &answer->alert, err);
    if (rc == WF_NOT_FOUND && number >= WF_PROVISIONAL)
        return wf_fail_reason(err, rc, WF_WHY_UNKNOWN_ALERT,
                              "ALT-%lld is not in the event log: if it was accepted without a "
                              "quorum, ask again when the cluster is back",
                              (long long)number);
    if (rc != WF_OK)
        return rc;
    answer->lines = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = wf_db_query(
        r->db,
        "SELECT seq FROM (SELECT seq FROM ledger WHERE subject IN"
        " (SELECT ?1 UNION ALL SELECT -page FROM told WHERE alert = ?1"
        " UNION ALL SELECT -page FROM " WF_CLAIMS ") AND seq > ?2"
        " ORDER BY seq LIMIT ?3) UNION " WF_HELD_EVENTS " AND n > ?2 ORDER BY 1 LIMIT ?3",
        "iii", number, page.below == INT64_MAX ? 0 : page.below, (int64_t)page.size + 1);
    while (wf_db_next(r->db, q)) {
        int64_t seq = sqlite3_column_int64(q, 0);
        const Wf__Event *e = wf_event_read(r->db, &r->arena, (uint64_t)seq);
        if (!e || e->what_case != WF__EVENT__WHAT_PAGER || !wf_page_take(&page, &e->base, seq))
            break;
        answer->lines[answer->n_lines++] = line_of(r->db, &r->arena, number, e);
    }
    wf_db_done(q);
    wf_not_notified_fill(r->db, &r->arena, answer->alert, &(int){WF_NOT_NOTIFIED_ROWS});
    wf_unix_ms due = next_due(r->db, number);
    for (size_t i = 0; i < answer->alert->n_people; i++) {
        const Wf__NotNotified *n = answer->alert->people[i]->not_notified;
        if (n && n->due_at && wf_timestamp_ms(n->due_at) < due)
            due = wf_timestamp_ms(n->due_at);
    }
    if (due < wf_timestamp_ms(req->at) - WF_LATE_MS)
        answer->overdue_at = wf_arena_time(&r->arena, due);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}

// --- figures for reports -------------------------------------------------------------------------

void wf_figures_of_alert(struct wf_op *op, const Wf__Alert *m, Wf__PagerRecord *r)
{
    int64_t took = wf_when(op) - wf_timestamp_ms(m->triggered_at);
    bool answer =
        r->action == WF__PAGER_ACTION__RESOLVED || (r->action == WF__PAGER_ACTION__ACKNOWLEDGED &&
                                                    !m->acknowledged_at && !wf_said_before(op, m));
    bool opening = r->action == WF__PAGER_ACTION__TRIGGERED && m->count == 1;

    r->shadow = m->shadow;
    r->low_urgency = m->urgency == WF__URGENCY__LOW;
    // Since schema 4 a page counts when its message leaves (state/outbox/notified.h).
    bool step =
        r->action == WF__PAGER_ACTION__ESCALATED && (m->shadow || !wf_has_schema(op, WF_SCHEMA_4));
    r->counted = (step && !m->drill) || (m->service[0] != '\0' && (opening || answer));
    r->test = r->counted && m->signal->test && wf_has_schema(op, WF_SCHEMA_5);
    if (!r->counted || !answer)
        return;
    r->no_action = m->no_action;
    r->took = wf_arena_alloc(op->arena, sizeof *r->took);
    wf_duration_init(r->took, took > 0 ? took : 0); // time may have been set back
    if (r->action == WF__PAGER_ACTION__ACKNOWLEDGED)
        wf_notified_time_since_page(op, m, r);
}

bool wf_figures_late(const Wf__PagerRecord *r, wf_unix_ms at)
{
    at = r->spooled_at ? wf_timestamp_ms(r->spooled_at) : at;
    return r->meant_at && at - wf_timestamp_ms(r->meant_at) > WF_LATE_MS;
}

void wf_figures_of_page(struct wf_op *op, const Wf__Page *p, Wf__PagerRecord *r)
{
    const Wf__Alert *m;

    if (r->action == WF__PAGER_ACTION__SENT || r->action == WF__PAGER_ACTION__DELIVERED)
        wf_notified_sent(op, p, r);
    r->counted = r->action == WF__PAGER_ACTION__ATTEMPT && p->kind == WF__PAGE_KIND__ALERT &&
                 (r->repeat || wf_figures_late(r, op->time));
    if (r->counted && (m = wf_alert_read(&op->s->db, op->arena, (int64_t)p->alert)))
        r->service = m->service;
}
