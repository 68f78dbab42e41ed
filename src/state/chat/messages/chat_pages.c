// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_pages.h"

#include <string.h>

#include "domain/pager/alert_kind.h"
#include "state/core/db/rows.h"
#include "state/alerts/alerts.h"
#include "state/chat/messages/chat_edits.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"

enum {
    ALERTS_FOLLOWED =
        100, // of one page. They are its newest, which an answer to the whole page reaches last
    PAGES_FOLLOWED =
        10, // the newest to one person about one alert; older messages have scrolled away
};

static const char open_page[] = "0 "; // what a new message shows

static enum wf_page_state answer_to_request(Wf__Answer answer)
{
    return answer == WF__ANSWER__ESCALATE ? WF_PAGE_DECLINED
           : answer == WF__ANSWER__SNOOZE ? WF_PAGE_POSTPONED
                                          : WF_PAGE_ACCEPTED;
}

struct wf_page_status wf_page_status_of(const Wf__Alert *m, const char *user)
{
    const Wf__PagedPerson *p = wf_alert_person(m, user);
    bool still_asked = p && !p->answer && (p->rules_done_at || p->needed);

    if (m->state == WF__ALERT_STATE__RESOLVED)
        return (struct wf_page_status){WF_PAGE_RESOLVED, m->resolved_by};
    if (*m->merged_into)
        return (struct wf_page_status){WF_PAGE_MERGED, m->merged_into};
    if (p && p->answer && wf_alert_is_request(m))
        return (struct wf_page_status){answer_to_request(p->answer), ""};
    if (p && p->relieved)
        return (struct wf_page_status){WF_PAGE_REASSIGNED, ""};
    if (m->hold)
        return (struct wf_page_status){WF_PAGE_SUPPRESSED, ""};
    if (m->state == WF__ALERT_STATE__ACKNOWLEDGED && !still_asked)
        return (struct wf_page_status){m->snoozed ? WF_PAGE_SNOOZED : WF_PAGE_ACKNOWLEDGED,
                                       m->acknowledged_by};
    return (struct wf_page_status){
        p && p->answer == WF__ANSWER__ESCALATE ? WF_PAGE_ESCALATED : WF_PAGE_OPEN, ""};
}

struct row {
    int64_t page;
    const char *user, *shows, *provider, *message;
};

// An edit has the alert's latest text, so somebody who has lost access gets none.
static void queue_edit(struct wf_op *op, const struct row *r)
{
    struct wf_db *db = &op->s->db;
    const Wf__Contact *c = wf_contact_read(
        db, op->arena, wf_db_int(db, 0, "SELECT contact FROM pages WHERE id = ?", "i", r->page));

    if (wf_contact_usable(db, c))
        wf_chat_edit_queue(op, &(struct wf_chat_edit){c->channel, WF__CHAT_ACTION__EDIT_PAGE,
                                                      r->page, "", c->id, r->provider, r->message,
                                                      .minor = false});
}

void wf_chat_pages_follow(struct wf_op *op, int64_t alert, const Wf__Alert *m)
{
    struct wf_db *db = &op->s->db;
    struct row **changed = NULL;
    size_t n = 0, all = 0;

    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT page, user, shows, provider, message FROM chat_pages "
                                  "WHERE alert = ? ORDER BY user, page",
                                  "i", alert);
    for (; wf_db_next(db, q); all++) {
        const struct wf_page_status s = wf_page_status_of(m, wf_db_text(q, 1));
        const char *shows = wf_arena_printf(op->arena, "%d %s", (int)s.state, s.name);
        if (strcmp(shows, wf_db_text(q, 2)) == 0)
            continue;
        struct row *r = wf_arena_alloc(op->arena, sizeof *r);
        *r = (struct row){sqlite3_column_int64(q, 0), wf_arena_text(op->arena, wf_db_text(q, 1)),
                          shows, wf_arena_text(op->arena, wf_db_text(q, 3)),
                          wf_arena_text(op->arena, wf_db_text(q, 4))};
        changed = wf_arena_grow(op->arena, changed, n++, r);
    }
    for (size_t i = 0; i < n; i++) {
        wf_db_run(db, "UPDATE chat_pages SET shows = ? WHERE alert = ? AND user = ? AND page = ?",
                  "sisi", changed[i]->shows, alert, changed[i]->user, changed[i]->page);
        queue_edit(op, changed[i]);
    }
    if (all > 0 && m->state == WF__ALERT_STATE__RESOLVED)
        wf_db_run(db, "DELETE FROM chat_pages WHERE alert = ?", "i", alert);
}

static void watch(struct wf_op *op, int64_t alert, const struct row *r)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const Wf__Alert *m = wf_alert_read(db, op->arena, alert);

    if (m) {
        wf_db_run(db, "INSERT OR IGNORE INTO chat_pages VALUES(?, ?, ?, ?, ?, ?)", "isisss", alert,
                  r->user, r->page, r->shows, r->provider, r->message);
        wf_db_run(db,
                  "DELETE FROM chat_pages WHERE alert = ?1 AND user = ?2 AND page = (SELECT page "
                  "FROM chat_pages"
                  " WHERE alert = ?1 AND user = ?2 ORDER BY page DESC LIMIT 1 OFFSET ?3)",
                  "isi", alert, r->user, (int64_t)PAGES_FOLLOWED);
        if (wf_page_status_of(m, r->user).state !=
            WF_PAGE_OPEN) // it has changed while the page was on its way
            wf_chat_pages_follow(op, alert, m);
    }
    wf_arena_back(op->arena, mark);
}

void wf_chat_page_arrived(struct wf_op *op, const Wf__Page *p, const char *provider,
                          const char *message)
{
    struct wf_db *db = &op->s->db;
    const struct row r = {(int64_t)p->number, p->user, open_page, provider, message};
    int64_t alerts[ALERTS_FOLLOWED];

    if (p->kind != WF__PAGE_KIND__ALERT || !*message || !wf_chat_has_edit_queue(op, p->channel))
        return;
    size_t n = wf_rows_numbers(db,
                               wf_db_query(db,
                                           "SELECT alert FROM told INDEXED BY told_page WHERE page "
                                           "= ? AND alert <> ? ORDER BY alert DESC",
                                           "ii", r.page, (int64_t)p->alert),
                               alerts, ALERTS_FOLLOWED);
    op->s->chat = true; // also if the provider was deleted while the page was on its way
    watch(op, (int64_t)p->alert, &r);
    for (size_t i = 0; i < n; i++)
        watch(op, alerts[i], &r);
}

bool wf_chat_pages_outdate(struct wf_op *op, int64_t alert)
{
    if (!wf_has_schema(op, WF_SCHEMA_9))
        return false;
    wf_db_run(&op->s->db, "UPDATE chat_pages SET shows = '' WHERE alert = ?", "i", alert);
    return sqlite3_changes(op->s->db.conn) > 0;
}
