// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/cover_messages.h"

#include <string.h>

#include "proto/time.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/oncall/overrides.h"
#include "state/oncall/time_off.h"
#include "state/chat/messages/chat_edits.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"
#include "state/chat/messages/shift_chat.h"

enum { READ_AT_ONCE = 2000 }; // messages of one user: 60 recipients of 30 requests

struct message {
    int64_t page;
    const char *request, *time_off; // time_off: "" if it is about one request
    const char *provider, *id;
};

bool wf_page_may_ask_for_cover(const Wf__Page *p)
{
    return p->notice_kind == WF__NOTICE_KIND__COVER_REQUESTED ||
           p->notice_kind == WF__NOTICE_KIND__COVER_REMINDER ||
           (p->post && p->alert == 0 && !p->post->action);
}

// True if hours next to an accepted part are still requested.
static bool has_open_rest(struct wf_op *op, const Wf__Override *part)
{
    Wf__Override **list;
    size_t n = wf_overrides_between(&op->s->db, op->arena, part->schedule,
                                    wf_timestamp_ms(part->starts_at) - 1,
                                    wf_timestamp_ms(part->ends_at) + 1, &list);

    for (size_t i = 0; i < n; i++)
        if (list[i]->offered && list[i]->revision > part->revision &&
            strcmp(list[i]->instead_of, part->instead_of) == 0)
            return true;
    return false;
}

// Returns what the message says in place of its buttons. Or returns NULL, and sets when they expire.
static const char *outcome_of(struct wf_op *op, const struct message *m, wf_unix_ms *expires)
{
    const Wf__TimeOff *t =
        *m->time_off ? wf_time_off_find(&op->s->db, op->arena, m->time_off) : NULL;
    const Wf__Override *o = wf_override_find(op, m->request);
    Wf__Override **pending;

    *expires = 0;
    if (t)
        for (size_t i = 0, n = wf_time_off_requests(op, t, &pending); i < n; i++)
            if (wf_timestamp_ms(pending[i]->ends_at) > *expires)
                *expires = wf_timestamp_ms(pending[i]->ends_at);
    if (!*m->time_off && o && o->offered)
        *expires = wf_timestamp_ms(o->ends_at);
    if (*expires > op->time)
        return NULL;
    if (*m->time_off)
        return t ? "Closed: none of these requests is open any more"
                 : "Closed: the time off was deleted";
    if (!o)
        return "Closed: it was declined or cancelled, or is no longer needed";
    if (o->offered)
        return "Closed: the shift is over";
    return wf_arena_printf(op->arena, "Accepted by %s%s", wf_display_name(op, o->user),
                           has_open_rest(op, o)
                               ? " in part. The other hours are open under On-call in the console"
                               : "");
}

static void queue_edit(struct wf_op *op, const struct message *m, const char *outcome)
{
    struct wf_db *db = &op->s->db;
    const Wf__Page *p = wf_outbox_read(db, op->arena, m->page);
    const Wf__Contact *c =
        p && !p->post ? wf_contact_read(db, op->arena, (int64_t)p->contact) : NULL;

    if (p && (p->post || wf_contact_usable(db, c)))
        wf_chat_edit_queue(op,
                           &(struct wf_chat_edit){p->channel, WF__CHAT_ACTION__EDIT_PAGE, m->page,
                                                  outcome, p->post ? p->post->address : c->id,
                                                  m->provider, m->id, .minor = true});
}

void wf_cover_message_arrived(struct wf_op *op, const Wf__Page *p, const char *provider,
                              const char *message)
{
    struct message m = {(int64_t)p->number, NULL, "", provider, message};
    wf_unix_ms expires;
    bool several;

    if (!*message || !wf_chat_has_edit_queue(op, p->channel) || !wf_page_may_ask_for_cover(p) ||
        !(m.request = wf_cover_request_in(op->arena, p->text, &several)))
        return;
    const Wf__Override *o = wf_override_find(op, m.request);
    if (o && several)
        m.time_off = wf_time_off_of(&op->s->db, op->arena, o);
    const char *outcome = outcome_of(op, &m, &expires);
    if (outcome) { // it was settled while the message was on its way
        queue_edit(op, &m, outcome);
    } else if (o) {
        wf_db_run(&op->s->db, "REPLACE INTO cover_messages VALUES(?, ?, ?, ?, ?, ?)", "sissss",
                  o->instead_of, m.page, m.request, m.time_off, provider, message);
        wf_due_by(op, WF_DUE_COVER_MESSAGES, o->instead_of, expires);
    }
}

static size_t read_messages(struct wf_op *op, const char *user, struct message ***out)
{
    struct wf_arena *a = op->arena;
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(&op->s->db,
                                  "SELECT page, request, time_off, provider, message"
                                  " FROM cover_messages WHERE user = ? ORDER BY page LIMIT ?",
                                  "si", user, (int64_t)READ_AT_ONCE);

    *out = NULL;
    while (wf_db_next(&op->s->db, q)) {
        struct message *m = wf_arena_alloc(a, sizeof *m);
        *m =
            (struct message){sqlite3_column_int64(q, 0), wf_arena_text(a, wf_db_text(q, 1)),
                             wf_arena_text(a, wf_db_text(q, 2)), wf_arena_text(a, wf_db_text(q, 3)),
                             wf_arena_text(a, wf_db_text(q, 4))};
        *out = wf_arena_grow(a, *out, n++, m);
    }
    return n;
}

void wf_cover_messages_fall_due(struct wf_op *op, const char *user)
{
    struct message **list;
    size_t n = read_messages(op, user, &list);
    const char *outcome = NULL;
    wf_unix_ms expires = 0;

    for (size_t i = 0; i < n; i++) {
        const struct message *m = list[i];
        // The messages about one request follow each other.
        if (i == 0 || strcmp(m->request, list[i - 1]->request) != 0 ||
            strcmp(m->time_off, list[i - 1]->time_off) != 0) {
            outcome = outcome_of(op, m, &expires);
            op->work++;
        }
        if (!outcome) {
            wf_due_by(op, WF_DUE_COVER_MESSAGES, user, expires);
            continue;
        }
        queue_edit(op, m, outcome);
        wf_db_run(&op->s->db, "DELETE FROM cover_messages WHERE user = ? AND page = ?", "si", user,
                  m->page);
    }
}
