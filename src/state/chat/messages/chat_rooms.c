// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_rooms.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_post.h"
#include "state/chat/messages/chat_places.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/private_texts.h"
#include "state/chat/messages/chat.h"
#include "state/providers/provider.h"

#define CHANNEL_VALUE(value, ...) WF__CHANNEL__##value,
static const Wf__Channel channels[] = {WF_CHANNELS(CHANNEL_VALUE)};
enum { CHANNELS = sizeof channels / sizeof *channels };

const char *wf_room_prefix(Wf__Channel chat)
{
    return wf_channel_of(chat)->chat_prefix;
}

bool wf_is_chat(Wf__Channel channel)
{
    return wf_channel_of(channel)->chat;
}

bool wf_room_is_served(struct wf_db *db, Wf__Channel c)
{
    return wf_room_prefix(c) &&
           wf_db_int(db, 0, "SELECT 1 FROM providers WHERE channel = ?", "i", (int64_t)c);
}

// Cards and pages outlive their providers, and a node that has just started must follow them as the others do.
void wf_chat_load(struct wf_state *s)
{
    s->chat = wf_db_int(&s->db, 0, "SELECT 1 FROM chat_cards", "") ||
              (wf_schema_version(&s->db) >= WF_SCHEMA_9 &&
               wf_db_int(&s->db, 0, "SELECT 1 FROM chat_pages", ""));
    for (int i = 0; i < CHANNELS; i++)
        s->chat = s->chat || wf_room_is_served(&s->db, channels[i]);
}

// Returns the first schema in which the service's prefix counts.
static int first_schema(Wf__Channel c)
{
    return c >= WF__CHANNEL__TEAMS_BOT   ? WF_SCHEMA_10
           : c > WF__CHANNEL__MATTERMOST ? WF_SCHEMA_3
                                         : 0;
}

Wf__Channel wf_room_chat(struct wf_op *op, const char *room)
{
    for (int i = 0; i < CHANNELS; i++) {
        const char *prefix = wf_room_prefix(channels[i]);
        if (prefix && strncmp(room, prefix, strlen(prefix)) == 0 &&
            wf_has_schema(op, first_schema(channels[i])))
            return channels[i];
    }
    return WF__CHANNEL__UNSPECIFIED;
}

const char *wf_room_in(struct wf_op *op, Wf__Channel c, const char *channel)
{
    return wf_arena_printf(op->arena, "%s%s", wf_room_prefix(c), channel);
}

// A channel has one room, however a setting names it.
static const char *room_of_setting(struct wf_op *op, Wf__Channel c, const char *channel)
{
    return wf_room_in(op, c, wf_chat_channel_id(&op->s->db, op->arena, c, channel));
}

const char *wf_room_general(struct wf_op *op, const Wf__Provider *p)
{
    return p ? room_of_setting(op, p->channel, p->chat_channel) : NULL;
}

const char *wf_room_title(struct wf_op *op, Wf__Channel c, const char *room)
{
    return wf_chat_channel_name(&op->s->db, op->arena, c, room + strlen(wf_room_prefix(c)));
}

// True if a name without a prefix can be a channel of that chat.
static bool may_have(struct wf_op *op, Wf__Channel c, const char *channel)
{
    if (wf_channel_of(c)->per_webhook)
        return wf_db_int(&op->s->db, 0, "SELECT channel FROM providers WHERE name = ?", "s",
                         channel) == c;
    return wf_is_chat(c) || wf_channel_of(c)->valid(channel);
}

const char *wf_room_named(struct wf_op *op, const char *channel)
{
    Wf__Channel chosen = wf_room_chat(op, channel);

    channel += chosen ? strlen(wf_room_prefix(chosen)) : 0;
    for (int i = 0; i < CHANNELS && channel[0] != '\0'; i++) {
        Wf__Channel c = channels[i];
        const char *name = channel + (wf_channel_of(c)->per_webhook && *channel == '#');
        if (wf_room_is_served(&op->s->db, c) && (chosen ? chosen == c : may_have(op, c, name)))
            return room_of_setting(op, c, name);
    }
    return NULL;
}

bool wf_rooms_have(const struct wf_rooms *r, const char *room)
{
    for (size_t i = 0; i < r->n; i++)
        if (strcmp(r->name[i], room) == 0)
            return true;
    return false;
}

static void add_room(struct wf_rooms *r, const char *room, const char *parent)
{
    if (!room || wf_rooms_have(r, room))
        return;
    r->name[r->n] = room;
    r->parent[r->n++] = parent;
}

void wf_rooms_add(struct wf_rooms *r, const char *room)
{
    add_room(r, room, NULL);
}

bool wf_rooms_have_thread_in(const struct wf_rooms *r, const char *room)
{
    for (size_t i = 0; i < r->n; i++)
        if (r->parent[i] && strcmp(r->parent[i], room) == 0)
            return true;
    return false;
}

void wf_rooms_prefer_threads(struct wf_rooms *r)
{
    const struct wf_rooms all = *r;

    r->n = 0;
    for (size_t i = 0; i < all.n; i++)
        if (!wf_rooms_have_thread_in(&all, all.name[i]))
            add_room(r, all.name[i], all.parent[i]);
}

void wf_rooms_prefer_channels(struct wf_rooms *r)
{
    const struct wf_rooms all = *r;

    r->n = 0;
    for (size_t i = 0; i < all.n; i++)
        if (!all.parent[i] || !wf_rooms_have(&all, all.parent[i]))
            add_room(r, all.name[i], all.parent[i]);
}

int64_t wf_room_need(struct wf_db *db, int64_t incident)
{
    return wf_db_int(db, 0,
                     "SELECT 2 - EXISTS(SELECT 1 FROM drills WHERE incident = ?1) FROM incidents"
                     " WHERE id = ?1 AND state <> ?2",
                     "ii", incident, (int64_t)WF__INCIDENT_STATE__RESOLVED);
}

// A channel that has refused posts is lost to the incidents that existed then. Later incidents try it
// again, because it may have been restored.
static bool is_lost(struct wf_op *op, Wf__Channel c, const char *channel, int64_t incident)
{
    return incident <= wf_mark(&op->s->db, WF_MARK_CHAT_LOST, wf_room_in(op, c, channel), "");
}

// Returns the channel that incidents share if none is free: the first that is not lost.
static const char *shared_channel(struct wf_op *op, Wf__Channel c, const Wf__Provider *p,
                                  int64_t incident)
{
    for (size_t i = 0; i < p->n_incident_channels; i++)
        if (!is_lost(op, c, p->incident_channels[i], incident))
            return p->incident_channels[i];
    return p->incident_channels[0];
}

// Returns the incident's channel. If it has none, it takes the free one with the oldest incident.
// If none is free, a real incident takes a drill's, or else is a guest in the first. A drill has none
// then: NULL.
static const char *channel_of(struct wf_op *op, Wf__Channel c, const Wf__Provider *p,
                              int64_t incident)
{
    struct wf_db *db = &op->s->db;
    bool drill = wf_db_int(db, 0, "SELECT 1 FROM drills WHERE incident = ?", "i", incident);
    const char *best = NULL;
    int64_t least = drill ? 1 : 2, oldest = 0;

    for (size_t i = 0; i < p->n_incident_channels; i++) {
        const char *channel = p->incident_channels[i];
        if (is_lost(op, c, channel, incident))
            continue;
        int64_t has = wf_mark(db, WF_MARK_INCIDENT, wf_room_prefix(c), channel);
        if (has == incident)
            return channel;
        int64_t need = wf_room_need(db, has);
        if (need < least || (best && need == least && has < oldest)) {
            least = need;
            oldest = has;
            best = channel;
        }
    }
    if (best)
        wf_mark_set(db, WF_MARK_INCIDENT, wf_room_prefix(c), best, incident);
    return best || drill ? best : shared_channel(op, c, p, incident);
}

struct wf_room_hosts wf_room_hosts(struct wf_op *op, Wf__Channel c)
{
    struct wf_room_hosts h = {NULL, NULL, NULL};
    const Wf__Provider *p = NULL;
    bool threads = wf_channel_of(c)->incident_room == WF_ROOM_THREAD;

    while (wf_room_prefix(c) &&
           (p = wf_provider_next(&op->s->db, op->arena, c, p ? p->name : ""))) {
        h.general = !h.general && p->chat_channel[0] != '\0' ? p : h.general;
        h.pool = !h.pool && !threads && p->n_incident_channels > 0 ? p : h.pool;
        h.creator = !h.creator && (p->create_incident_channels || *wf_incident_threads_in(p))
                        ? p
                        : h.creator;
    }
    return h;
}

static bool read_created(struct wf_op *op, Wf__Channel c, uint64_t incident,
                         struct wf_incident_channel *out)
{
    return incident != 0 && wf_has_schema(op, WF_SCHEMA_4) &&
           wf_incident_channel_read(&op->s->db, op->arena, c, incident, out);
}

const char *wf_room_created(struct wf_op *op, Wf__Channel c, uint64_t incident)
{
    struct wf_incident_channel own;

    if (!read_created(op, c, incident, &own) || !wf_room_is_served(&op->s->db, c))
        return NULL;
    return wf_room_in(
        op, c,
        *own.id ? own.id : wf_arena_printf(op->arena, "INC-%llu", (unsigned long long)incident));
}

const char *wf_room_of_thread(struct wf_op *op, Wf__Channel c, uint64_t incident)
{
    struct wf_incident_channel own;

    if (wf_channel_of(c)->incident_room != WF_ROOM_THREAD || !read_created(op, c, incident, &own))
        return NULL;
    if (*own.id)
        return wf_room_in(op, c, wf_thread_channel(op->arena, own.id));
    const Wf__Provider *creator = wf_room_hosts(op, c).creator;
    return creator ? room_of_setting(op, c, wf_incident_threads_in(creator)) : NULL;
}

struct wf_rooms wf_rooms_of(struct wf_op *op, uint64_t incident, bool general)
{
    struct wf_rooms r = {.n = 0};

    if (wf_incident_is_quiet(&op->s->db, incident))
        return r;
    for (int i = 0; i < CHANNELS; i++) {
        Wf__Channel c = channels[i];
        struct wf_room_hosts h = wf_room_hosts(op, c);
        const char *created = wf_room_created(op, c, incident);
        const char *own = h.pool && incident != 0 && !created
                              ? channel_of(op, c, h.pool, (int64_t)incident)
                              : NULL;
        if (general && h.general)
            wf_rooms_add(&r, wf_channel_of(c)->per_webhook ? wf_room_in(op, c, h.general->name)
                                                           : wf_room_general(op, h.general));
        if (own)
            wf_rooms_add(&r, wf_room_in(op, c, own));
        else if (created)
            add_room(&r, created, wf_room_of_thread(op, c, incident));
        r.own = r.own ? r.own : own;
    }
    return r;
}

bool wf_chat_has_channels(struct wf_op *op)
{
    for (int i = 0; op->s->chat && i < CHANNELS; i++) {
        struct wf_room_hosts h = wf_room_hosts(op, channels[i]);
        if (h.pool || h.creator)
            return true;
    }
    return false;
}

uint64_t wf_chat_incident(struct wf_op *op, Wf__Channel chat, const char *id, const char *name)
{
    const char *prefix = wf_room_prefix(chat);

    return (uint64_t)wf_db_int(&op->s->db, 0,
                               "SELECT max(n) FROM marks WHERE kind = ?1 AND name = ?2"
                               " AND part IN (?3, ?4, '#' || ?4)",
                               "isss", (int64_t)WF_MARK_INCIDENT, prefix, id, name);
}

bool wf_chat_is_shared(struct wf_op *op, Wf__Channel chat, uint64_t incident)
{
    struct wf_db *db = &op->s->db;
    const Wf__Provider *pool = wf_room_hosts(op, chat).pool;

    if (!pool || wf_mark(db, WF_MARK_INCIDENT, wf_room_prefix(chat),
                         shared_channel(op, chat, pool, (int64_t)incident)) != (int64_t)incident)
        return false;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT id FROM incidents WHERE state <> 4"
                    " AND NOT EXISTS(SELECT 1 FROM drills WHERE incident = incidents.id)"
                    " AND NOT EXISTS(SELECT 1 FROM marks WHERE kind = ? AND name = ?"
                    " AND n = incidents.id)",
                    "is", (int64_t)WF_MARK_INCIDENT, wf_room_prefix(chat));
    bool shared = false;
    while (!shared && wf_db_next(db, q)) {
        uint64_t other = (uint64_t)sqlite3_column_int64(q, 0);
        shared = !wf_incident_is_quiet(db, other) &&
                 !read_created(op, chat, other, &(struct wf_incident_channel){0});
    }
    wf_db_done(q);
    return shared;
}

const char *wf_room_own(struct wf_op *op, Wf__Channel c, uint64_t incident)
{
    struct wf_db *db = &op->s->db;
    const char *room = wf_room_created(op, c, incident);
    const Wf__Provider *pool = room ? NULL : wf_room_hosts(op, c).pool;
    const char *channel = pool && wf_room_need(db, (int64_t)incident)
                              ? channel_of(op, c, pool, (int64_t)incident)
                              : NULL;

    for (size_t i = 0; pool && !channel && i < pool->n_incident_channels; i++)
        if (wf_mark(db, WF_MARK_INCIDENT, wf_room_prefix(c), pool->incident_channels[i]) ==
            (int64_t)incident)
            channel = pool->incident_channels[i];
    return channel ? wf_room_in(op, c, channel) : room;
}

// Returns the incident for which the service has created the channel, or 0.
static uint64_t created_for(struct wf_db *db, Wf__Channel c, const char *channel)
{
    return wf_channel_of(c)->incident_room != WF_ROOM_PREPARED ? wf_incident_of_channel(db, channel)
                                                               : 0;
}

uint64_t wf_room_holder(struct wf_op *op, Wf__Channel c, const char *channel)
{
    uint64_t created = created_for(&op->s->db, c, channel);

    return created != 0
               ? created
               : (uint64_t)wf_mark(&op->s->db, WF_MARK_INCIDENT, wf_room_prefix(c), channel);
}

// False if the channel was not created for that incident.
static bool abandon(struct wf_op *op, Wf__Channel c, const char *channel, uint64_t incident)
{
    struct wf_db *db = &op->s->db;

    if (created_for(db, c, channel) != incident)
        return false;
    wf_incident_channel_store(db, c, incident, NULL);
    wf_mark_set(db, WF_MARK_CHAT_LOST, wf_room_in(op, c, channel), "abandoned", 1);
    return true;
}

const char *wf_room_replace(struct wf_op *op, Wf__Channel c, const char *channel, uint64_t incident)
{
    struct wf_db *db = &op->s->db;
    const struct wf_room_hosts hosts = wf_room_hosts(op, c);
    const Wf__Provider *pool = hosts.pool;
    const char *room = wf_room_in(op, c, channel);
    int64_t before = wf_mark(db, WF_MARK_CHAT_LOST, room, "");

    if (wf_channel_of(c)->incident_room == WF_ROOM_THREAD)
        return hosts.general && abandon(op, c, channel, incident)
                   ? wf_room_general(op, hosts.general)
                   : NULL;
    if (!pool)
        return NULL;
    wf_mark_set(db, WF_MARK_CHAT_LOST, room, "",
                wf_db_int(db, 0, "SELECT max(id) FROM incidents", ""));
    const char *other = channel_of(op, c, pool, (int64_t)incident);
    if (!other || is_lost(op, c, other, (int64_t)incident)) {
        wf_mark_set(db, WF_MARK_CHAT_LOST, room, "", before);
        return NULL;
    }
    wf_mark_set(db, WF_MARK_INCIDENT, wf_room_prefix(c), channel, 0);
    (void)abandon(op, c, channel, incident);
    return wf_room_in(op, c, other);
}

bool wf_room_is_abandoned(struct wf_db *db, const char *room)
{
    return wf_mark(db, WF_MARK_CHAT_LOST, room, "abandoned") != 0;
}
