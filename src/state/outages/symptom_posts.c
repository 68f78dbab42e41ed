// SPDX-License-Identifier: Apache-2.0
#include "state/outages/symptom_posts.h"

#include <string.h>

#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/resources/things.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_rooms.h"
#include "state/outages/symptom_news.h"
#include "state/outages/outage_counts.h"

enum { EDIT_PAUSE_MS = 20000 }; // Slack allows about 50 edits a minute in all channels together

struct post {
    bool exists, editable;
    const char *shows;
    wf_unix_ms queued_at;
};

static struct post read_post(struct wf_op *op, int64_t cause, const char *team)
{
    struct post p = {.shows = ""};
    sqlite3_stmt *q = wf_db_query(
        &op->s->db,
        "SELECT shows, queued_at, message <> '' FROM symptom_posts WHERE cause = ? AND team = ?",
        "is", cause, team);

    if (wf_db_next(&op->s->db, q))
        p = (struct post){true, sqlite3_column_int(q, 2) != 0,
                          wf_arena_text(op->arena, wf_db_text(q, 0)), sqlite3_column_int64(q, 1)};
    wf_db_done(q);
    return p;
}

// Returns a text that changes whenever the post has to. Its first character says whether alerts wait.
static const char *shows_of(struct wf_op *op, const struct wf_cause_facts *cause,
                            const struct wf_symptom_sum *sum)
{
    const Wf__Alert *m = cause->alert;
    uint8_t hash[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];

    if (sum->waiting == 0)
        return wf_arena_printf(op->arena, "0 %u %u %u", sum->recovered, sum->released,
                               sum->elsewhere);
    const char *about =
        wf_arena_printf(op->arena, "%d %s %s %s", m ? m->resolved_at != NULL : cause->ended,
                        m ? m->merged_into : "", cause->worker, cause->incident_id);
    if (cause->row.extended_at != 0 || cause->row.planned)
        about = wf_arena_printf(op->arena, "%s %lld", about, (long long)cause->row.extended_at);
    wf_hash_pair(about, strlen(about), NULL, 0, hash); // so that no user's name is stored
    return wf_arena_printf(op->arena, "1 %u %s", sum->waiting, wf_hex(hash, 8, hex));
}

static const char *room_of(struct wf_op *op, const char *name)
{
    const Wf__Team *team = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_team, name);

    return team ? wf_room_named(op, team->chat_channel) : NULL;
}

// team "": the brief of the cause's incident.
static void follow_post(struct wf_op *op, const struct wf_cause_facts *cause, const char *team)
{
    int64_t number = cause->number;
    const char *room = *team ? room_of(op, team) : "";

    if (!room)
        return;
    const struct wf_symptom_sum sum = wf_symptom_sum(&op->s->db, number, *team ? team : NULL);
    const struct post was = read_post(op, number, team);
    const char *shows = shows_of(op, cause, &sum);
    if (strcmp(shows, was.shows) == 0 || (!was.exists && sum.waiting == 0) ||
        (*team && !was.editable && *shows == *was.shows))
        return;
    if (was.exists && was.queued_at <= op->time && op->time < was.queued_at + EDIT_PAUSE_MS) {
        wf_due_by(op, WF_DUE_SYMPTOM_NEWS, wf_due_id(op, number), was.queued_at + EDIT_PAUSE_MS);
        return;
    }
    if (!*team) {
        wf_chat_refresh_brief(op, wf_incident_number(cause->incident_id));
    } else if (!wf_chat_queue_symptoms(op, room, number, team)) {
        wf_due_by(op, WF_DUE_SYMPTOM_NEWS, wf_due_id(op, number), op->time + EDIT_PAUSE_MS);
        return;
    }
    wf_db_run(&op->s->db,
              "INSERT INTO symptom_posts VALUES(?1, ?2, ?3, ?4, '', '', '') ON CONFLICT DO UPDATE"
              " SET shows = ?3, queued_at = ?4",
              "issi", number, team, shows, op->time);
}

void wf_symptom_posts_follow(struct wf_op *op, const struct wf_cause_facts *cause)
{
    struct wf_db *db = &op->s->db;
    const char **teams = NULL;
    size_t n = 0;

    if (!op->s->chat)
        return;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT DISTINCT team FROM symptom_counts WHERE cause = ? AND team <> '' ORDER BY team",
        "i", cause->number);
    while (wf_db_next(db, q))
        teams = wf_arena_grow(op->arena, teams, n++, wf_arena_text(op->arena, wf_db_text(q, 0)));
    for (size_t i = 0; i < n; i++, op->work++)
        follow_post(op, cause, teams[i]);
    if (*cause->incident_id)
        follow_post(op, cause, "");
}

void wf_symptom_posts_refresh(struct wf_op *op, int64_t cause)
{
    wf_db_run(&op->s->db, "UPDATE symptom_posts SET shows = substr(shows, 1, 1) WHERE cause = ?",
              "i", cause);
    if (sqlite3_changes(op->s->db.conn) > 0)
        wf_symptom_news_look(op, cause);
}

void wf_symptom_post_aim(struct wf_op *op, const char *room, Wf__Page *p)
{
    sqlite3_stmt *q =
        wf_db_query(&op->s->db,
                    "SELECT provider, message FROM symptom_posts JOIN providers ON name = provider"
                    " WHERE cause = ? AND team = ? AND room = ? AND channel = ?",
                    "issi", (int64_t)p->post->cause, p->post->team, room, (int64_t)p->channel);

    if (wf_db_next(&op->s->db, q)) {
        p->provider = wf_arena_text(op->arena, wf_db_text(q, 0));
        p->post->message = wf_arena_text(op->arena, wf_db_text(q, 1));
    }
    wf_db_done(q);
}

void wf_symptom_post_over(struct wf_op *op, const char *room, const Wf__Page *p,
                          const char *provider, const char *message)
{
    int64_t cause = (int64_t)p->post->cause;

    wf_db_run(&op->s->db,
              "UPDATE symptom_posts SET room = ?, provider = ?, message = ?"
              " WHERE cause = ? AND team = ?",
              "sssis", room, *message ? provider : "", message, cause, p->post->team);
    if (*message && !*p->post->message) // what has changed meanwhile can now be edited
        wf_symptom_news_look(op, cause);
}
