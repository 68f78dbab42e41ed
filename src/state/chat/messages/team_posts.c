// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/team_posts.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/chat/messages/chat_queue.h"
#include "state/chat/messages/chat_rooms.h"
#include "state/outages/cause_facts.h"

enum {
    DELAY_MS = 3000, // the service has usually created the incident's channel by then
    HASH_BYTES = 8,
};

#define NAMED_BY_OUTAGE_POST "outage" // in place of what the post shows

void wf_team_posts_look(struct wf_op *op, uint64_t incident)
{
    if (incident != 0 && wf_has_schema(op, WF_SCHEMA_9) && !op->s->alone &&
        wf_db_int(&op->s->db, 0, "SELECT 1 FROM providers", ""))
        wf_due_by(op, WF_DUE_TEAM_POSTS, wf_due_id(op, (int64_t)incident), op->time + DELAY_MS);
}

static bool outage_post_names(struct wf_op *op, const Wf__Incident *inc, const char *room)
{
    struct wf_db *db = &op->s->db;
    struct wf_cause_facts cause;
    int64_t alert = wf_db_int(
        db, 0,
        "SELECT n FROM marks CROSS JOIN symptom_posts ON cause = n WHERE kind = ? AND name = ?"
        " AND room = ? AND message <> '' AND shows LIKE '1%' ORDER BY part",
        "iss", (int64_t)WF_MARK_ALERTS, inc->id, room);

    return wf_cause_facts(db, op->arena, alert, &cause) && *cause.worker &&
           !cause.alert->resolved_at && strcmp(cause.incident_id, inc->id) == 0;
}

static const char *room_of_service(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    const Wf__Service *service = (void *)wf_thing_find(db, op->arena, &wf_kind_service, name);
    const Wf__Team *team =
        service ? (void *)wf_thing_find(db, op->arena, &wf_kind_team, service->team) : NULL;

    return team ? wf_room_named(op, team->chat_channel) : NULL;
}

static bool gets_announcements(struct wf_op *op, uint64_t incident, const char *room)
{
    const struct wf_rooms all = wf_rooms_of(op, incident, true);

    return wf_rooms_have(&all, room) || wf_rooms_have_thread_in(&all, room);
}

static void add_rooms(struct wf_op *op, uint64_t incident, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;

    for (size_t i = 0; i < inc->n_services; i++, op->work++) {
        const char *room = room_of_service(op, inc->services[i]);
        if (room &&
            !wf_db_int(db, 0, "SELECT 1 FROM team_posts WHERE incident = ? AND room = ?", "is",
                       (int64_t)incident, room) &&
            !gets_announcements(op, incident, room))
            wf_db_run(db, "INSERT INTO team_posts VALUES(?, ?, ?, '', '')", "iss",
                      (int64_t)incident, room,
                      outage_post_names(op, inc, room) ? NAMED_BY_OUTAGE_POST : "");
    }
}

// Returns a text that changes whenever the post has to. Its first character says whether the incident is resolved.
static const char *shows_of(struct wf_op *op, uint64_t incident, const Wf__Incident *inc)
{
    uint8_t hash[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];
    struct wf_incident_channel own;
    const char *about = wf_arena_printf(op->arena, "%d %d %s %s ", (int)inc->state,
                                        (int)inc->severity, inc->commander, inc->duplicate_of);

    WF_EACH_CHAT (chat)
        if (wf_incident_channel_read(&op->s->db, op->arena, chat, incident, &own))
            about = wf_arena_printf(op->arena, "%s%s", about, own.id);
    for (size_t i = 0; i < inc->n_services; i++)
        about = wf_arena_printf(op->arena, "%s %s", about, inc->services[i]);
    wf_hash_pair(about, strlen(about), inc->title, strlen(inc->title), hash);
    return wf_arena_printf(op->arena, "%d %s", inc->resolved_at != NULL,
                           wf_hex(hash, HASH_BYTES, hex));
}

void wf_team_posts_fall_due(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    int64_t incident = wf_due_number(id);
    const Wf__Incident *inc = wf_incident_read(db, op->arena, (uint64_t)incident, false);
    const char *room = "";

    if (!inc || inc->visibility || inc->drill)
        return;
    if (!inc->resolved_at)
        add_rooms(op, (uint64_t)incident, inc);
    const char *shows = shows_of(op, (uint64_t)incident, inc);
    while ((room = wf_rows_text(
                db, op->arena,
                wf_db_query(db,
                            "SELECT room FROM team_posts WHERE incident = ?1 AND room > ?2"
                            " AND shows NOT IN (?3, '" NAMED_BY_OUTAGE_POST "') AND (message <> ''"
                            " OR substr(shows, 1, 1) <> substr(?3, 1, 1)) ORDER BY room",
                            "iss", incident, room, shows)))) {
        wf_db_run(db, "UPDATE team_posts SET shows = ? WHERE incident = ? AND room = ?", "sis",
                  shows, incident, room);
        wf_chat_put_action(op, room, WF__CHAT_ACTION__TEAM_POST, (uint64_t)incident, 0, "");
    }
}

void wf_team_post_aim(struct wf_op *op, const char *room, Wf__Page *p)
{
    sqlite3_stmt *q =
        wf_db_query(&op->s->db,
                    "SELECT provider, message FROM team_posts JOIN providers ON name = provider"
                    " WHERE incident = ? AND room = ? AND channel = ?",
                    "isi", (int64_t)p->post->incident, room, (int64_t)p->channel);

    if (wf_db_next(&op->s->db, q)) {
        p->provider = wf_arena_text(op->arena, wf_db_text(q, 0));
        p->post->message = wf_arena_text(op->arena, wf_db_text(q, 1));
    }
    wf_db_done(q);
}

void wf_team_post_over(struct wf_op *op, const char *room, const Wf__Page *p, const char *provider,
                       const char *message)
{
    wf_db_run(&op->s->db,
              "UPDATE team_posts SET provider = ?, message = ? WHERE incident = ? AND room = ?",
              "ssis", *message ? provider : "", message, (int64_t)p->post->incident, room);
    if (*message && !*p->post->message) // what has changed meanwhile can now be edited
        wf_team_posts_look(op, p->post->incident);
}
