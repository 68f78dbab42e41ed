// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/call_link.h"

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/way.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/alerts/alerts.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"
#include "state/contact_methods/quiet_contact.h"
#include "state/outbox/slices.h"

enum {
    // A call that ends without a key press is passed on to the next contact method, which then has the link.
    DELAY_MS = 1000,
    // An older link would expire while its reader works on the alert.
    FRESH_MS = WF_ANSWER_MS / 2,
    PAGES_SEARCHED = 50, // the newest, for each contact method
    SUMMARY_SHOWN = 200,
};

static bool is_answered_call(const Wf__Page *p)
{
    bool answered = p->answers != 0;

    for (size_t i = 0; i < p->n_attempts; i++)
        answered |= p->attempts[i]->outcome == WF__OUTCOME__DELIVERED;
    return answered && p->kind == WF__PAGE_KIND__ALERT && wf_channel_of(p->channel)->spoken;
}

void wf_call_link_watch(struct wf_op *op, const Wf__Page *p)
{
    if (is_answered_call(p) && !op->s->alone && wf_has_schema(op, WF_SCHEMA_8))
        wf_due_by(op, WF_DUE_CALL_LINK, wf_due_id(op, (int64_t)p->number), op->time + DELAY_MS);
}

// True if the query finds a page with a link to the alert that has arrived, or is on its way.
static bool finds_link(struct wf_op *op, sqlite3_stmt *q, uint64_t alert)
{
    int64_t pages[PAGES_SEARCHED];
    size_t n = wf_rows_numbers(&op->s->db, q, pages, PAGES_SEARCHED);

    for (size_t i = 0; i < n; i++) {
        const Wf__Page *p = wf_outbox_read(&op->s->db, op->arena, pages[i]);
        bool links =
            p && (p->kind == WF__PAGE_KIND__ALERT || (p->call_page != 0 && p->alert == alert));
        if (links && !wf_way_lost(p) && (wf_way_left(p) || wf_outbox_pending(op, p)))
            return true;
    }
    return false;
}

static bool contact_has_link(struct wf_op *op, int64_t contact, int64_t alert)
{
    struct wf_db *db = &op->s->db;
    int64_t since = op->time - FRESH_MS;

    if (finds_link(op,
                   wf_db_query(db,
                               "SELECT page FROM told WHERE alert = ? AND contact = ? AND at > ?"
                               " ORDER BY at DESC",
                               "iii", alert, contact, since),
                   (uint64_t)alert))
        return true;
    return finds_link(
        op,
        wf_db_query(db,
                    "SELECT id FROM (SELECT id, made_at FROM pages WHERE contact = ? AND kind = ?"
                    " ORDER BY id DESC LIMIT ?) WHERE made_at > ?",
                    "iiii", contact, (int64_t)WF__PAGE_KIND__UPDATE, (int64_t)PAGES_SEARCHED,
                    since),
        (uint64_t)alert);
}

static bool user_has_link(struct wf_op *op, const Wf__Page *call)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(&op->s->db, op->arena, call->user, all);

    wf_slices_before_alert(op, (int64_t)call->alert);
    for (size_t i = 0; i < n; i++)
        if (!wf_channel_of(all[i]->channel)->spoken &&
            contact_has_link(op, wf_contact_number(all[i]->id), (int64_t)call->alert))
            return true;
    return false;
}

void wf_call_link_fall_due(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    const Wf__Page *call = wf_outbox_read(db, op->arena, wf_due_number(id));
    const Wf__Alert *m = call ? wf_alert_read(db, op->arena, (int64_t)call->alert) : NULL;

    // The other alerts of a call may be open, whatever became of its worst.
    if (!m || (m->resolved_at && (call->alerts <= 1 || call->answers & 1U << WF__ANSWER__RESOLVE)))
        return;
    const Wf__Contact *c = wf_quiet_contact(op, call->user);
    op->work++;
    if (!c || wf_outbox_answerable(db, call) <= op->time || user_has_link(op, call))
        return;
    Wf__Page *p = wf_outbox_new(op, c, WF__PAGE_KIND__UPDATE);
    p->reminder = true;
    p->call_page = call->number;
    p->alert = call->alert;
    p->alerts = 1;
    p->text = wf_arena_printf(
        op->arena, "You were called for %s%s: %s", m->id,
        call->alerts > 1 ? wf_arena_printf(op->arena, " and %u more", call->alerts - 1) : "",
        wf_arena_cut(op->arena, m->signal->summary, SUMMARY_SHOWN));
    wf_outbox_send(op, p, "", op->due_at);
}

Wf__Page *wf_page_behind_link(struct wf_db *db, struct wf_arena *a, Wf__Page *p)
{
    Wf__Page *call = p->call_page != 0 ? wf_outbox_read(db, a, (int64_t)p->call_page) : NULL;

    return call ? call : p;
}

void wf_link_paged_commander(struct wf_op *op, Wf__Page *p)
{
    if (!wf_has_schema(op, WF_SCHEMA_8))
        return;
    p->paged_commander = true;
    wf_outbox_store(op, p);
}
