// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_edits.h"

#include <sys/param.h>

#include "domain/pager/delivery/channel.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_queue.h"
#include "state/chat/messages/chat_rooms.h"
#include "state/outbox/outbox.h"

bool wf_chat_has_edit_queue(const struct wf_op *op, Wf__Channel chat)
{
    return wf_has_schema(op, WF_SCHEMA_9) && wf_is_chat(chat) && !op->s->alone;
}

void wf_chat_edit_queue(struct wf_op *op, const struct wf_chat_edit *e)
{
    const char *prefix = wf_room_prefix(e->chat);

    wf_db_run(&op->s->db,
              "INSERT INTO chat_edits VALUES(NULL, ?, ?, ?, ?, ?, ?, ?, ?)"
              " ON CONFLICT DO UPDATE SET minor = min(minor, excluded.minor)",
              "iiiissss", (int64_t)e->chat, (int64_t)e->minor, (int64_t)e->action, e->subject,
              e->text, e->address, e->provider, e->message);
    if (wf_mark(&op->s->db, WF_MARK_POSTING, prefix, "") == 0 &&
        wf_due_at(&op->s->db, WF_DUE_CHAT_EDIT, prefix) == 0)
        wf_due_set(op, WF_DUE_CHAT_EDIT, prefix, op->time + 1); // behind the pages to people
}

static int64_t subject_of(const Wf__Page *p)
{
    const Wf__ChatPost *post = p->post;

    return (int64_t)(post->card    ? p->alert
                     : post->page  ? post->page
                     : post->cause ? post->cause
                                   : post->incident);
}

void wf_chat_edit_queue_page(struct wf_op *op, const Wf__Page *p)
{
    wf_chat_edit_queue(op, &(struct wf_chat_edit){p->channel, p->post->action, subject_of(p),
                                                  p->text, p->post->address, p->provider,
                                                  p->post->message, .minor = false});
}

static void set_subject(struct wf_op *op, Wf__Page *p, uint64_t subject)
{
    Wf__ChatPost *post = p->post;
    const Wf__Page *edited;

    switch (post->action) {
    case WF__CHAT_ACTION__UNSPECIFIED:
        post->card = true;
        p->alert = subject;
        break;
    case WF__CHAT_ACTION__EDIT_PAGE:
        post->page = subject;
        edited = wf_outbox_read(&op->s->db, op->arena, (int64_t)subject);
        p->alert = edited ? edited->alert : 0;
        break;
    case WF__CHAT_ACTION__SYMPTOMS:
        post->cause = subject;
        post->team = p->text;
        break;
    default:
        post->incident = subject;
    }
}

// Takes the next edit off the queue. NULL if there is none.
static Wf__Page *take(struct wf_op *op, Wf__Channel chat)
{
    struct wf_db *db = &op->s->db;
    Wf__Page *p = wf_chat_page_new(op, chat);
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT id, action, subject, text, address, provider, message"
                                  " FROM chat_edits WHERE chat = ? ORDER BY minor, id LIMIT 1",
                                  "i", (int64_t)chat);

    if (!wf_db_next(db, q))
        return NULL;
    int64_t id = sqlite3_column_int64(q, 0), subject = sqlite3_column_int64(q, 2);
    p->post->action = (Wf__ChatAction)sqlite3_column_int(q, 1);
    p->text = wf_arena_text(op->arena, wf_db_text(q, 3));
    p->post->address = wf_arena_text(op->arena, wf_db_text(q, 4));
    p->provider = wf_arena_text(op->arena, wf_db_text(q, 5));
    p->post->message = wf_arena_text(op->arena, wf_db_text(q, 6));
    wf_db_done(q);
    wf_db_run(db, "DELETE FROM chat_edits WHERE id = ?", "i", id);
    set_subject(op, p, (uint64_t)subject);
    return p;
}

void wf_chat_edits_fall_due(struct wf_op *op, const char *prefix)
{
    struct wf_db *db = &op->s->db;
    Wf__Channel chat = wf_room_chat(op, prefix);
    int64_t interval = wf_channel_of(chat)->edit_interval_ms,
            burst = wf_channel_of(chat)->edit_burst;
    wf_unix_ms used_until = MAX(wf_mark(db, WF_MARK_CHAT_EDITS, prefix, ""), op->time);

    if (used_until > op->time + burst * interval) // time was set back
        used_until = op->time;
    wf_unix_ms allowed_at = used_until - (burst - 1) * interval;
    if (allowed_at > op->time) {
        wf_due_set(op, WF_DUE_CHAT_EDIT, prefix, allowed_at);
        return;
    }
    Wf__Page *p = take(op, chat);
    if (!p)
        return;
    wf_mark_set(db, WF_MARK_CHAT_EDITS, prefix, "", used_until + interval);
    wf_mark_set(db, WF_MARK_POSTING, prefix, "", (int64_t)p->number);
    wf_outbox_send(op, p, "", 0);
}

// A page's message and a question are never posted again, so they have no statement.
static void forget_message(struct wf_op *op, const Wf__Page *p)
{
    static const char *const statements[] = {
        [WF__CHAT_ACTION__UNSPECIFIED] =
            "UPDATE chat_cards SET provider = '', message = '' WHERE alert = ? AND message = ?",
        [WF__CHAT_ACTION__BRIEF] =
            "UPDATE chat_incidents SET brief = '' WHERE incident = ? AND brief = ?",
        [WF__CHAT_ACTION__SYMPTOMS] =
            "UPDATE symptom_posts SET provider = '', message = '' WHERE cause = ? AND message = ?",
        [WF__CHAT_ACTION__TEAM_POST] =
            "UPDATE team_posts SET provider = '', message = '' WHERE incident = ? AND message = ?"};
    size_t action = (size_t)p->post->action;

    if (action < sizeof statements / sizeof *statements && statements[action])
        wf_db_run(&op->s->db, statements[action], "is", subject_of(p), p->post->message);
}

bool wf_chat_edit_over(struct wf_op *op, const Wf__Page *p, bool arrived)
{
    const char *prefix = wf_room_prefix(p->channel);
    Wf__Outcome last =
        p->n_attempts > 0 ? p->attempts[p->n_attempts - 1]->outcome : WF__OUTCOME__REFUSED;

    if (!wf_chat_has_edit_queue(op, p->channel) ||
        wf_mark(&op->s->db, WF_MARK_POSTING, prefix, "") != (int64_t)p->number)
        return false;
    if (!arrived && (last == WF__OUTCOME__BUSY || last == WF__OUTCOME__UNREACHABLE))
        wf_chat_edit_queue_page(op,
                                p); // it has used up its attempts, and the message is not at fault
    else if (!arrived)
        forget_message(op, p);
    wf_mark_set(&op->s->db, WF_MARK_POSTING, prefix, "", 0);
    wf_due_set(op, WF_DUE_CHAT_EDIT, prefix, op->time + 1);
    return true;
}
