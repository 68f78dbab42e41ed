// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_groups.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/core/streaks.h"
#include "state/oncall/shifts.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_queue.h"
#include "state/chat/messages/chat_rooms.h"

enum { REPAIR_MS = 10 * 60000, RETRY_MS = 60000, QUICK_RETRIES = 10 };

#define SCHEDULE_PART "schedule "

// Returns the group's first schedule behind `after`, or NULL.
static const char *next_schedule(struct wf_db *db, struct wf_arena *a, const char *group,
                                 const char *after)
{
    const char *part = wf_rows_text(
        db, a,
        wf_db_query(db,
                    "SELECT part FROM marks WHERE kind = ? AND name = ? AND part > ? ORDER BY part",
                    "iss", (int64_t)WF_MARK_CHAT_GROUP, group,
                    wf_arena_printf(a, SCHEDULE_PART "%s", after)));

    return part ? part + strlen(SCHEDULE_PART) : NULL;
}

static int64_t hash_of(const char *text)
{
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(text, strlen(text), NULL, 0, hash);
    struct wf_reader r = wf_reader_of(hash, sizeof hash);
    return (int64_t)(wf_get_u64(&r) >> 1);
}

// --- what changes a group -----------------------------------------------------------------------

void wf_chat_groups_look_at(struct wf_op *op, const Wf__Schedule *s)
{
    if (*s->chat_group && wf_has_schema(op, WF_SCHEMA_9))
        wf_due_by(op, WF_DUE_CHAT_GROUP, s->chat_group, op->time);
}

static void set_member(struct wf_op *op, const Wf__Schedule *s, bool belongs)
{
    if (!s || !*s->chat_group || !wf_has_schema(op, WF_SCHEMA_9))
        return;
    wf_mark_set(&op->s->db, WF_MARK_CHAT_GROUP, s->chat_group,
                wf_arena_printf(op->arena, SCHEDULE_PART "%s", s->name), belongs);
    wf_chat_groups_look_at(op, s);
}

void wf_chat_groups_schedule_changed(struct wf_op *op, const Wf__Schedule *old,
                                     const Wf__Schedule *s)
{
    set_member(op, old, false);
    set_member(op, s, true);
}

void wf_chat_groups_look(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    const char *group = "";

    while ((group = wf_rows_text(
                db, op->arena,
                wf_db_query(db, "SELECT name FROM marks WHERE kind = ? AND name > ? ORDER BY name",
                            "is", (int64_t)WF_MARK_CHAT_GROUP, group))))
        wf_due_by(op, WF_DUE_CHAT_GROUP, group, op->time);
}

void wf_chat_groups_provider_changed(struct wf_op *op, Wf__Channel channel)
{
    if (!wf_channel_of(channel)->user_groups)
        return;
    wf_db_run(&op->s->db, "DELETE FROM marks WHERE kind = ? AND part = 'next'", "i",
              (int64_t)WF_MARK_CHAT_GROUP);
    wf_chat_groups_look(op);
}

void wf_chat_groups_migrated(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    for (const char *name = ""; (name = wf_thing_after(db, op->arena, &wf_kind_schedule, name));)
        set_member(op, (void *)wf_thing_find(db, op->arena, &wf_kind_schedule, name), true);
}

// --- writing it ---------------------------------------------------------------------------------

// Returns who is on call in the group's schedules, with spaces between the names.
static const char *on_call(struct wf_op *op, const char *group)
{
    const struct wf_shifts_asked now = {.from = op->time, .until = op->time + 1, .max = 1};
    struct wf_db *db = &op->s->db;
    const char *users = " ";

    for (const char *s = ""; (s = next_schedule(db, op->arena, group, s)); op->work++) {
        Wf__Shift **shift;
        size_t found = wf_shifts_find(db, op->arena, s, &now, &shift);
        for (size_t i = 0; found > 0 && i < shift[0]->n_users; i++)
            if (!strstr(users, wf_arena_printf(op->arena, " %s ", shift[0]->users[i])))
                users = wf_arena_printf(op->arena, "%s%s ", users, shift[0]->users[i]);
    }
    return users[1] ? wf_arena_copy(op->arena, users + 1, strlen(users) - 2) : "";
}

// A schedule's group has no prefix, so only one service can have groups.
static Wf__Channel chat_of_groups(void)
{
    WF_EACH_CHAT (chat)
        if (wf_channel_of(chat)->user_groups)
            return chat;
    return WF__CHANNEL__UNSPECIFIED;
}

static const char *room_of(struct wf_op *op, const char *group)
{
    return wf_room_named(op, wf_room_in(op, chat_of_groups(), group));
}

// It replaces a write that is still waiting.
static void queue_write(struct wf_op *op, const char *room, const char *users, bool routine)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(db, "DELETE FROM chat_queue WHERE room = ? AND kind = ?", "si", room,
              (int64_t)WF_CHAT_GROUP);
    wf_db_run(db, "INSERT INTO chat_queue VALUES(NULL, ?, ?, 0, ?, ?)", "siis", room,
              (int64_t)WF_CHAT_GROUP, (int64_t)!routine, users);
    wf_chat_wake(op, room);
}

void wf_chat_group_before_schema_9(struct wf_op *op, const char *group, const char *users)
{
    const char *room = room_of(op, group);

    if (room)
        queue_write(op, room, users, false);
}

// Slack allows 20 writes a minute in all groups together, so each group has its own moment in the period.
static wf_unix_ms next_repair(const struct wf_op *op, const char *group)
{
    return op->time + REPAIR_MS - (op->time + hash_of(group) % REPAIR_MS) % REPAIR_MS;
}

void wf_chat_group_fall_due(struct wf_op *op, const char *group)
{
    struct wf_db *db = &op->s->db;
    const char *room = room_of(op, group);
    bool in_use = next_schedule(db, op->arena, group, "") != NULL;

    if (!in_use)
        wf_marks_drop(db, WF_MARK_CHAT_GROUP, group);
    if (!in_use || !room) {
        wf_streak_forget(op, WF_STREAK_CHAT_GROUP, group);
        return;
    }
    const char *users = on_call(op, group);
    if (!*users)
        return;
    int64_t members = hash_of(wf_chat_members(db, op->arena, chat_of_groups(), users));
    wf_unix_ms next = wf_mark(db, WF_MARK_CHAT_GROUP, group, "next");
    bool changed = members != wf_mark(db, WF_MARK_CHAT_GROUP, group, "members");
    bool time_set_back = next > op->time + REPAIR_MS;
    if (changed || next <= op->time || time_set_back) {
        if (changed || !wf_chat_waits(op, room, WF_CHAT_GROUP, 0))
            queue_write(op, room, users, !changed);
        next = next_repair(op, group);
        wf_mark_set(db, WF_MARK_CHAT_GROUP, group, "members", members);
        wf_mark_set(db, WF_MARK_CHAT_GROUP, group, "next", next);
    }
    wf_due_set(op, WF_DUE_CHAT_GROUP, group, next);
}

void wf_chat_group_over(struct wf_op *op, const Wf__Page *p, const char *room, bool arrived)
{
    struct wf_db *db = &op->s->db;
    const char *group = p->post->address;

    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    // Routine writes have the room as their subject. No event refers to them, so only the newest is kept.
    wf_db_run(db, "DELETE FROM pages WHERE subject = ? AND contact = 0 AND id < ?", "si", room,
              (int64_t)p->number);
    if (arrived || !next_schedule(db, op->arena, group, "")) {
        wf_streak_forget(op, WF_STREAK_CHAT_GROUP, group);
        return;
    }
    if (p->n_attempts > 0 && p->attempts[p->n_attempts - 1]->outcome == WF__OUTCOME__REFUSED)
        wf_streak_add_page(op, WF_STREAK_CHAT_GROUP, group, (int64_t)p->number);
    if (wf_streak_count(db, WF_STREAK_CHAT_GROUP, group) <= QUICK_RETRIES) {
        wf_mark_set(db, WF_MARK_CHAT_GROUP, group, "next", op->time + RETRY_MS);
        wf_due_by(op, WF_DUE_CHAT_GROUP, group, op->time + RETRY_MS);
    }
}

const char *wf_state_chat_group_schedules(struct wf_state_reader *r, struct wf_arena *a,
                                          const char *group)
{
    const char *names = "";

    for (const char *s = ""; (s = next_schedule(r->db, a, group, s));)
        names = wf_arena_printf(a, "%s%s%s", names, *names ? ", " : "", s);
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? names : "";
}
