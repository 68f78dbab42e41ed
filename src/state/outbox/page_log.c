// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/page_log.h"

#include "proto/names.h"
#include "state/alerts/alerts.h"
#include "state/alerts/ledger.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"
#include "state/outbox/page_about.h"
#include "state/outbox/bulk.h"
#include "state/degraded/alone.h"

void wf_page_log(struct wf_op *op, const Wf__Page *p, size_t attempt, int action, wf_unix_ms meant,
                 const char *words)
{
    if (wf_is_bulk(p) || (p->post && p->post->routine))
        return;
    Wf__PagerRecord *r = wf_ledger_record(op, action, meant);
    const char *user = p->post ? p->post->address : p->user;

    r->alert_id = p->alert != 0 ? wf_alert_id(op->arena, (int64_t)p->alert) : "";
    r->users = &user;
    r->n_users = !p->post;
    r->page_key = p->key;
    r->contact_id = p->post || *p->login_email ? "" : wf_contact_id(op->arena, (int64_t)p->contact);
    r->attempt = (uint32_t)attempt;
    if (attempt > 0) {
        r->provider = p->attempts[attempt - 1]->provider;
        r->node = p->attempts[attempt - 1]->node;
        r->repeat = p->attempts[attempt - 1]->repeat;
    }
    wf_figures_of_page(op, p, r);
    if (op->s->alone && attempt > 0)
        wf_alone_page_changed(op, p);
    wf_ledger_put(op, &wf_the_pager, -(int64_t)p->number, r,
                  wf_arena_printf(op->arena, "%s to %s by %s: %s", wf_page_about(op->arena, p),
                                  user, wf_enum_name(&wf__channel__descriptor, p->channel), words));
}

const char *wf_attempt_result(struct wf_arena *a, const Wf__Attempt *t)
{
    static const char *const words[] = {
        [WF__OUTCOME__UNSPECIFIED] = "is asked",   [WF__OUTCOME__SENT] = "has taken it",
        [WF__OUTCOME__DELIVERED] = "delivered it", [WF__OUTCOME__UNREACHABLE] = "was not reached",
        [WF__OUTCOME__UNKNOWN] = "may have it",    [WF__OUTCOME__BUSY] = "cannot take it now",
        [WF__OUTCOME__REFUSED] = "has failed"};

    return wf_arena_printf(a, t->detail[0] != '\0' ? "%s %s (%s)" : "%s %s%s", t->provider,
                           words[t->outcome], t->detail);
}

// The index has a contact method's pages by kind, so this looks at the newest page of each kind, and not at all pages.
int64_t wf_page_log_newest(struct wf_db *db, int64_t contact)
{
    int64_t newest = 0;

    for (int64_t kind = INT64_MAX;;) {
        sqlite3_stmt *q = wf_db_query(db,
                                      "SELECT kind, id FROM pages WHERE contact = ? AND kind < ?"
                                      " ORDER BY kind DESC, id DESC LIMIT 1",
                                      "ii", contact, kind);
        if (!wf_db_next(db, q))
            return newest;
        kind = sqlite3_column_int64(q, 0);
        int64_t id = sqlite3_column_int64(q, 1);
        newest = id > newest ? id : newest;
        wf_db_done(q);
    }
}

const char *wf_page_log_last_result(struct wf_db *db, struct wf_arena *a, int64_t contact)
{
    const Wf__Page *p = wf_outbox_read(db, a, wf_page_log_newest(db, contact));

    return !p                  ? ""
           : p->n_attempts > 0 ? wf_attempt_result(a, p->attempts[p->n_attempts - 1])
                               : "there was no provider";
}

void wf_page_log_outcome(struct wf_op *op, const Wf__Page *p, size_t attempt)
{
    const Wf__Attempt *t = p->attempts[attempt - 1];

    wf_page_log(op, p, attempt,
                t->outcome == WF__OUTCOME__SENT        ? WF__PAGER_ACTION__SENT
                : t->outcome == WF__OUTCOME__DELIVERED ? WF__PAGER_ACTION__DELIVERED
                                                       : WF__PAGER_ACTION__FAILED,
                0, wf_attempt_result(op->arena, t));
}
