// SPDX-License-Identifier: Apache-2.0
// Records that a rate limit delays a contact method's pages: see waiting.h.
#include "proto/names.h"
#include "state/core/actors.h"
#include "state/core/due.h"
#include "state/alerts/ledger.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/held_before_schema_8.h"
#include "state/outbox/waiting.h"

_Static_assert(WF__PAGE_KIND__ALERT == 1, "WF_HELD_EVENTS says so");

void wf_held_until(struct wf_op *op, const Wf__Contact *c, wf_unix_ms until)
{
    const char *id = wf_due_id(op, wf_contact_number(c->id)), *user = c->user;

    if (wf_mark(&op->s->db, WF_MARK_HELD, id, "") != 0)
        return;
    Wf__PagerRecord *r = wf_ledger_record(op, WF__PAGER_ACTION__HELD, 0);
    r->users = &user;
    r->n_users = 1;
    r->contact_id = c->id;
    wf_ledger_put(
        op, &wf_the_pager, 0, r,
        wf_arena_printf(op->arena,
                        "Pages to %s by %s wait %lld s for the limit on how often a phone rings",
                        user, wf_enum_name(&wf__channel__descriptor, c->channel),
                        (long long)(until - op->time + 999) / 1000));
    wf_mark_set(&op->s->db, WF_MARK_HELD, id, "", (int64_t)op->s->meta.last_seq);
}

void wf_held_end(struct wf_op *op, int64_t contact, int64_t page)
{
    struct wf_db *db = &op->s->db;
    int64_t seq = wf_mark(db, WF_MARK_HELD, wf_due_id(op, contact), "");

    if (seq == 0)
        return;
    if (page != 0)
        wf_db_run(db, "INSERT INTO ledger VALUES(?, ?)", "ii", -page, seq);
    wf_mark_set(db, WF_MARK_HELD, wf_due_id(op, contact), "", 0);
    wf_mark_set(db, WF_MARK_RESTS, wf_due_id(op, contact), "", 0);
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_mark_set(db, WF_MARK_LIMITED, wf_due_id(op, contact), "", 0);
}

void wf_held_leave(struct wf_op *op, int64_t alert)
{
    wf_db_run(&op->s->db, "INSERT OR IGNORE INTO ledger SELECT ?1, n FROM (" WF_HELD_EVENTS ")",
              "i", alert);
    wf_schema_7_alert_leaves(op, alert);
}
