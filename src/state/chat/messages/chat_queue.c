// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_queue.h"

#include "base/limits/delivery.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/chat/messages/chat.h"
#include "state/outbox/outbox.h"

static int64_t count(struct wf_op *op, const char *room, enum wf_chat_row kind)
{
    return wf_db_int(&op->s->db, 0, "SELECT count(*) FROM chat_queue WHERE room = ? AND kind = ?",
                     "si", room, (int64_t)kind);
}

bool wf_chat_waits(struct wf_op *op, const char *room, enum wf_chat_row kind, int64_t alert)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM chat_queue WHERE room = ? AND kind = ? AND alert = ?", "sii",
                     room, (int64_t)kind, alert);
}

// A row of what falls due that is there already is the pause behind the last message.
void wf_chat_wake(struct wf_op *op, const char *room)
{
    struct wf_db *db = &op->s->db;

    if (wf_mark(db, WF_MARK_POSTING, room, "") == 0 &&
        !wf_db_int(db, 0, "SELECT 1 FROM due WHERE kind = ? AND id = ?", "is", (int64_t)WF_DUE_CHAT,
                   room))
        wf_due_set(op, WF_DUE_CHAT, room, op->time + 1); // behind the pages to people
}

void wf_chat_put(struct wf_op *op, const char *room, enum wf_chat_row kind, int64_t alert,
                 const char *text)
{
    wf_db_run(&op->s->db, "INSERT INTO chat_queue VALUES(NULL, ?, ?, ?, 1, ?)", "siis", room,
              (int64_t)kind, alert, text);
    wf_chat_wake(op, room);
}

void wf_chat_put_action(struct wf_op *op, const char *room, Wf__ChatAction action,
                        uint64_t incident, uint64_t event, const char *user)
{
    struct wf_db *db = &op->s->db;
    int64_t kind = WF_CHAT_ACTION + (int64_t)action;

    if (op->s->alone && action != WF__CHAT_ACTION__EVENT)
        return;
    if (wf_db_int(db, 0,
                  "SELECT count(*) >= ? OR max(alert = ? AND n = ? AND text = ?) FROM chat_queue"
                  " WHERE room = ? AND kind = ?",
                  "iiissi", (int64_t)WF_CHAT_LINES_MAX, (int64_t)incident, (int64_t)event, user,
                  room, kind))
        return;
    wf_db_run(db, "INSERT INTO chat_queue VALUES(NULL, ?, ?, ?, ?, ?)", "siiis", room, kind,
              (int64_t)incident, (int64_t)event, user);
    wf_chat_wake(op, room);
}

bool wf_chat_offer(struct wf_op *op, const char *room, enum wf_chat_row kind, int64_t alert,
                   const char *text)
{
    bool fits =
        kind == WF_CHAT_LINE
            ? count(op, room, WF_CHAT_LINE) < WF_CHAT_LINES_MAX
            : count(op, room, WF_CHAT_CARD) + count(op, room, WF_CHAT_REPLY) < WF_CHAT_PAGES_MAX;

    if (fits)
        wf_chat_put(op, room, kind, alert, text);
    else if (wf_chat_waits(op, room, WF_CHAT_MORE, 0))
        wf_db_run(&op->s->db, "UPDATE chat_queue SET n = n + 1 WHERE room = ? AND kind = ?", "si",
                  room, (int64_t)WF_CHAT_MORE);
    else
        wf_chat_put(op, room, WF_CHAT_MORE, 0, "");
    return fits;
}

bool wf_chat_queue_symptoms(struct wf_op *op, const char *room, int64_t cause, const char *team)
{
    if (count(op, room, (enum wf_chat_row)(WF_CHAT_ACTION + WF__CHAT_ACTION__SYMPTOMS)) >=
        WF_CHAT_LINES_MAX)
        return false;
    wf_chat_put_action(op, room, WF__CHAT_ACTION__SYMPTOMS, (uint64_t)cause, 0, team);
    return true;
}

void wf_chat_move(struct wf_op *op, const char *from, const char *to)
{
    struct wf_db *db = &op->s->db;

    if (to)
        wf_db_run(db,
                  "UPDATE OR IGNORE chat_cards SET room = ?2 WHERE room = ?1 AND alert IN"
                  " (SELECT alert FROM chat_queue WHERE room = ?1 AND kind = ?3)",
                  "ssi", from, to, (int64_t)WF_CHAT_CARD);
    wf_db_run(db,
              "DELETE FROM chat_cards WHERE room = ?1 AND alert IN"
              " (SELECT alert FROM chat_queue WHERE room = ?1 AND kind = ?2)",
              "si", from, (int64_t)WF_CHAT_CARD);
    if (!to) {
        wf_db_run(db, "DELETE FROM chat_queue WHERE room = ?", "s", from);
        return;
    }
    wf_db_run(db, "UPDATE chat_queue SET room = ? WHERE room = ?", "ss", to, from);
    wf_chat_wake(op, to);
}

void wf_chat_put_back(struct wf_op *op, const char *room, const Wf__Page *p)
{
    struct wf_db *db = &op->s->db;
    const Wf__ChatPost *post = p->post;
    int64_t id = 1 + wf_db_int(db, 0, "SELECT max(id) FROM chat_queue", "");
    int64_t head = wf_db_int(db, 0, "SELECT min(id) FROM chat_queue WHERE room = ?", "s", room);
    int64_t kind = post->action    ? WF_CHAT_ACTION + (int64_t)post->action
                   : post->card    ? WF_CHAT_CARD
                   : p->alert != 0 ? WF_CHAT_REPLY
                                   : WF_CHAT_LINE;

    wf_db_run(db, "UPDATE chat_queue SET id = id + ? WHERE room = ?", "is", id + 1 - head, room);
    wf_db_run(db, "INSERT INTO chat_queue VALUES(?, ?, ?, ?, ?, ?)", "isiiis", id, room, kind,
              (int64_t)(post->action ? post->incident : p->alert), (int64_t)post->event, p->text);
}

const char *wf_chat_take_invited(struct wf_op *op, const char *room, const char *users)
{
    struct wf_db *db = &op->s->db;
    int64_t kind = (int64_t)WF_CHAT_ACTION + WF__CHAT_ACTION__INVITE, last = 0;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT id, text FROM chat_queue WHERE room = ? AND kind = ? ORDER BY id LIMIT ?",
        "sii", room, kind, (int64_t)WF_CHAT_INVITED_AT_ONCE - 1);

    while (wf_db_next(db, q)) {
        last = sqlite3_column_int64(q, 0);
        users = wf_arena_printf(op->arena, "%s %s", users, wf_db_text(q, 1));
    }
    wf_db_run(db, "DELETE FROM chat_queue WHERE room = ? AND kind = ? AND id <= ?", "sii", room,
              kind, last);
    return users;
}

Wf__Page *wf_chat_page_new(struct wf_op *op, Wf__Channel chat)
{
    Wf__Contact nobody = WF__CONTACT__INIT;

    nobody.channel = chat;
    Wf__Page *p = wf_outbox_new(op, &nobody, WF__PAGE_KIND__CHAT);
    p->post = WF_NEW(op->arena, Wf__ChatPost, wf__chat_post__init);
    return p;
}

bool wf_chat_take(struct wf_op *op, const char *room, Wf__Page *p)
{
    struct wf_db *db = &op->s->db;
    int64_t goes_last = wf_has_schema(op, WF_SCHEMA_9) ? WF_CHAT_EDIT : 0;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT id, kind, alert, n, text FROM chat_queue WHERE id = coalesce("
                    "(SELECT min(id) FROM chat_queue WHERE room = ?1 AND kind = ?2 AND alert = 0),"
                    " (SELECT id FROM chat_queue WHERE room = ?1 AND kind <> ?3 ORDER BY id),"
                    " (SELECT min(id) FROM chat_queue WHERE room = ?1))",
                    "sii", room, (int64_t)WF_CHAT_LINE, goes_last);

    if (!wf_db_next(db, q))
        return false;
    int64_t id = sqlite3_column_int64(q, 0), kind = sqlite3_column_int64(q, 1);
    p->alert = (uint64_t)sqlite3_column_int64(q, 2);
    p->text = kind != WF_CHAT_MORE
                  ? wf_arena_text(op->arena, wf_db_text(q, 4))
                  : wf_arena_printf(op->arena,
                                    "Too much at once, %lld more not shown here: see "
                                    "watchfire overview",
                                    sqlite3_column_int64(q, 3));
    p->post->card = kind == WF_CHAT_CARD || kind == WF_CHAT_EDIT;
    p->post->group = kind == WF_CHAT_GROUP;
    p->post->routine = kind == WF_CHAT_GROUP && sqlite3_column_int64(q, 3) == 0;
    if (kind == WF_CHAT_LINE && sqlite3_column_int64(q, 3) > 1)
        p->post->event = (uint64_t)sqlite3_column_int64(q, 3);
    if (kind > WF_CHAT_ACTION) {
        p->post->action = (Wf__ChatAction)(kind - WF_CHAT_ACTION);
        p->post->incident = p->alert;
        p->post->event = (uint64_t)sqlite3_column_int64(q, 3);
        p->alert = 0;
    }
    wf_db_done(q);
    wf_db_run(db, "DELETE FROM chat_queue WHERE id = ?", "i", id);
    return true;
}

void wf_chat_take_over(struct wf_db *db, struct wf_arena *a)
{
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT doc, name FROM marks m CROSS JOIN pages ON id = n WHERE m.kind = ?",
                    "i", (int64_t)WF_MARK_POSTING);

    while (wf_db_next(db, q)) {
        const Wf__Page *p = wf_row_doc(db, a, &wf__page__descriptor, q);
        if (p && p->post && p->post->event != 0)
            wf_db_run(db, "INSERT INTO chat_queue VALUES(?, ?, ?, ?, ?, ?)", "isiiis",
                      -(int64_t)p->number, wf_db_text(q, 1),
                      p->post->action ? WF_CHAT_ACTION + (int64_t)p->post->action
                                      : (int64_t)WF_CHAT_LINE,
                      (int64_t)p->post->incident, (int64_t)p->post->event, p->text);
    }
    wf_db_run(db, "DELETE FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_POSTING);
    wf_db_run(db, "DELETE FROM chat_queue WHERE kind NOT IN (?, ?)", "ii", (int64_t)WF_CHAT_LINE,
              (int64_t)WF_CHAT_ACTION + WF__CHAT_ACTION__EVENT);
}
