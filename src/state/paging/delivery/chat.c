// SPDX-License-Identifier: Apache-2.0
#include "state/paging/delivery/chat.h"

#include <string.h>

#include "pager/delivery/channel.h"
#include "pager/delivery/channel_table.h"
#include "state/core/due.h"
#include "state/core/rows.h"
#include "state/core/things.h"
#include "state/incident/incident.h"
#include "state/paging/delivery/chat_refusals.h"
#include "state/paging/delivery/contacts.h"
#include "state/paging/delivery/incident_channel.h"
#include "state/paging/delivery/outbox.h"
#include "state/paging/delivery/provider.h"

// Kinds of rows in the queue. The numbers stand in the table.
enum row { LINE = 1, CARD = 2, REPLY = 3, EDIT = 4, MORE = 5, GROUP = 6 };
// A row of the kind ACTION + Wf__ChatAction has the incident in place of an alert, and an event as its n.
enum { ACTION = 100 };
enum { NAMES_SHOWN = 10, INVITED_AT_ONCE = 100 };
#define CHANNEL_VALUE(value, ...) WF__CHANNEL__##value,
static const Wf__Channel channels[] = {WF_CHANNELS(CHANNEL_VALUE)};
enum { CHANNELS = sizeof channels / sizeof *channels };
// A card in the channel of a team, and in each chat's for everything and for an incident.
enum { ROOMS_MAX = 1 + 2 * CHANNELS };

// --- rooms --------------------------------------------------------------------------------------

// A room is a chat's prefix and a channel there: "slack:#ops".
static const char *prefix_of(Wf__Channel chat)
{
    return wf_channel_of(chat)->chat_prefix;
}

struct rooms {
    const char *name[ROOMS_MAX];
    size_t n;
    const char *own; // an incident's channel, or NULL
};

bool wf_is_chat(Wf__Channel channel)
{
    return wf_channel_of(channel)->chat;
}

// True for a chat service that has an enabled provider.
static bool is_served(struct wf_db *db, Wf__Channel c)
{
    return prefix_of(c) &&
           wf_db_int(db, 0, "SELECT 1 FROM providers WHERE channel = ?", "i", (int64_t)c);
}

// Cards outlive their providers, and a node that has just started must follow them as the others do.
void wf_chat_load(struct wf_state *s)
{
    s->chat = wf_db_int(&s->db, 0, "SELECT 1 FROM chat_cards", "");
    for (int i = 0; i < CHANNELS; i++)
        s->chat = s->chat || is_served(&s->db, channels[i]);
}

// Schema 2 knows only the prefixes of Slack and Mattermost.
static Wf__Channel chat_of(struct wf_op *op, const char *room)
{
    for (int i = 0; i < CHANNELS; i++) {
        const char *prefix = prefix_of(channels[i]);
        if (prefix && strncmp(room, prefix, strlen(prefix)) == 0 &&
            (channels[i] <= WF__CHANNEL__MATTERMOST || wf_has_schema(op, WF_SCHEMA_3)))
            return channels[i];
    }
    return WF__CHANNEL__UNSPECIFIED;
}

static const char *room_in(struct wf_op *op, Wf__Channel c, const char *channel)
{
    return wf_arena_printf(op->arena, "%s%s", prefix_of(c), channel);
}

// True if a name without a prefix can be a channel of that chat.
static bool may_have(struct wf_op *op, Wf__Channel c, const char *channel)
{
    if (wf_channel_of(c)->per_webhook)
        return wf_db_int(&op->s->db, 0, "SELECT channel FROM providers WHERE name = ?", "s",
                         channel) == c;
    return wf_is_chat(c) || wf_channel_of(c)->valid(channel);
}

// Returns the room of a team's or a schedule's channel; NULL: it has none, or no provider.
static const char *room_named(struct wf_op *op, const char *channel)
{
    Wf__Channel chosen = chat_of(op, channel);

    channel += chosen ? strlen(prefix_of(chosen)) : 0;
    for (int i = 0; i < CHANNELS && channel[0] != '\0'; i++) {
        Wf__Channel c = channels[i];
        const char *name = channel + (wf_channel_of(c)->per_webhook && *channel == '#');
        if (is_served(&op->s->db, c) && (chosen ? chosen == c : may_have(op, c, name)))
            return room_in(op, c, name);
    }
    return NULL;
}

static void add_room(struct rooms *r, const char *room)
{
    for (size_t i = 0; room && i < r->n; i++)
        if (strcmp(r->name[i], room) == 0)
            return;
    if (room)
        r->name[r->n++] = room;
}

// 0: it is over; 1: a drill; 2: a real incident.
static int64_t need_of(struct wf_db *db, int64_t incident)
{
    return wf_db_int(db, 0,
                     "SELECT 2 - EXISTS(SELECT 1 FROM drills WHERE incident = ?1) FROM incidents"
                     " WHERE id = ?1 AND state <> ?2",
                     "ii", incident, (int64_t)WF__INCIDENT_STATE__RESOLVED);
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
        int64_t has = wf_mark(db, WF_MARK_INCIDENT, prefix_of(c), channel);
        if (has == incident)
            return channel;
        int64_t need = need_of(db, has);
        if (need < least || (best && need == least && has < oldest)) {
            least = need;
            oldest = has;
            best = channel;
        }
    }
    if (best)
        wf_mark_set(db, WF_MARK_INCIDENT, prefix_of(c), best, incident);
    return best || drill ? best : p->incident_channels[0];
}

// The providers whose channels count in a chat: the first that names some. Each may be NULL.
struct hosts {
    const Wf__Provider *general, *pool, *creator;
};

static struct hosts hosts_of(struct wf_op *op, Wf__Channel c)
{
    struct hosts h = {NULL, NULL, NULL};
    const Wf__Provider *p = NULL;

    while (prefix_of(c) && (p = wf_provider_next(&op->s->db, op->arena, c, p ? p->name : ""))) {
        h.general = !h.general && p->chat_channel[0] != '\0' ? p : h.general;
        h.pool = !h.pool && p->n_incident_channels > 0 ? p : h.pool;
        h.creator = !h.creator && p->create_incident_channels ? p : h.creator;
    }
    return h;
}

// Returns the room of the channel that is created for the incident, or NULL. Until Slack has created
// it, its messages wait in a room that is named after the incident.
static const char *created_room(struct wf_op *op, uint64_t incident,
                                struct wf_incident_channel *out)
{
    if (incident == 0 || !wf_has_schema(op, WF_SCHEMA_4) ||
        !wf_incident_channel_read(&op->s->db, op->arena, incident, out) ||
        !is_served(&op->s->db, WF__CHANNEL__SLACK))
        return NULL;
    return room_in(op, WF__CHANNEL__SLACK,
                   *out->id ? out->id
                            : wf_arena_printf(op->arena, "INC-%llu", (unsigned long long)incident));
}

// Lists the channels of an incident (0: none), and with general those for everything.
static struct rooms rooms_of(struct wf_op *op, uint64_t incident, bool general)
{
    struct rooms r = {.n = 0};
    const char *created = created_room(op, incident, &(struct wf_incident_channel){0});

    for (int i = 0; i < CHANNELS; i++) {
        Wf__Channel c = channels[i];
        struct hosts h = hosts_of(op, c);
        bool has_created = created && c == WF__CHANNEL__SLACK;
        const char *own = h.pool && incident != 0 && !has_created
                              ? channel_of(op, c, h.pool, (int64_t)incident)
                              : NULL;
        if (general && h.general)
            add_room(&r, room_in(op, c,
                                 wf_channel_of(c)->per_webhook ? h.general->name
                                                               : h.general->chat_channel));
        if (own || has_created)
            add_room(&r, own ? room_in(op, c, own) : created);
        r.own = r.own ? r.own : own;
    }
    return r;
}

bool wf_chat_has_channels(struct wf_op *op)
{
    for (int i = 0; op->s->chat && i < CHANNELS; i++) {
        struct hosts h = hosts_of(op, channels[i]);
        if (h.pool || h.creator)
            return true;
    }
    return false;
}

uint64_t wf_chat_incident(struct wf_op *op, Wf__Channel chat, const char *id, const char *name)
{
    const char *prefix = prefix_of(chat);

    return (uint64_t)wf_db_int(&op->s->db, 0,
                               "SELECT max(n) FROM marks WHERE kind = ?1 AND name = ?2"
                               " AND part IN (?3, ?4, '#' || ?4)",
                               "isss", (int64_t)WF_MARK_INCIDENT, prefix, id, name);
}

bool wf_chat_is_shared(struct wf_op *op, Wf__Channel chat, uint64_t incident)
{
    struct wf_db *db = &op->s->db;
    const Wf__Provider *pool = hosts_of(op, chat).pool;

    if (!pool || wf_mark(db, WF_MARK_INCIDENT, prefix_of(chat), pool->incident_channels[0]) !=
                     (int64_t)incident)
        return false;
    return wf_db_int(db, 0,
                     "SELECT 1 FROM incidents WHERE state <> 4"
                     " AND NOT EXISTS(SELECT 1 FROM drills WHERE incident = incidents.id)"
                     " AND NOT EXISTS(SELECT 1 FROM marks WHERE kind = ? AND name = ?"
                     " AND n = incidents.id) AND NOT EXISTS(SELECT 1 FROM chat_incidents"
                     " WHERE incident = incidents.id AND ?)",
                     "isi", (int64_t)WF_MARK_INCIDENT, prefix_of(chat),
                     (int64_t)(chat == WF__CHANNEL__SLACK));
}

// --- the queue ----------------------------------------------------------------------------------

static int64_t count(struct wf_op *op, const char *room, enum row kind)
{
    return wf_db_int(&op->s->db, 0, "SELECT count(*) FROM chat_queue WHERE room = ? AND kind = ?",
                     "si", room, (int64_t)kind);
}

static bool waits(struct wf_op *op, const char *room, enum row kind, int64_t alert)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM chat_queue WHERE room = ? AND kind = ? AND alert = ?", "sii",
                     room, (int64_t)kind, alert);
}

// A row of what falls due that is there already is the pause behind the last message.
static void wake(struct wf_op *op, const char *room)
{
    struct wf_db *db = &op->s->db;

    if (wf_mark(db, WF_MARK_POSTING, room, "") == 0 &&
        !wf_db_int(db, 0, "SELECT 1 FROM due WHERE kind = ? AND id = ?", "is", (int64_t)WF_DUE_CHAT,
                   room))
        wf_due_set(op, WF_DUE_CHAT, room, op->time + 1); // behind the pages to people
}

static void put(struct wf_op *op, const char *room, enum row kind, int64_t alert, const char *text)
{
    wf_db_run(&op->s->db, "INSERT INTO chat_queue VALUES(NULL, ?, ?, ?, 1, ?)", "siis", room,
              (int64_t)kind, alert, text);
    wake(op, room);
}

// Queues an action, unless the same one waits, or too many do.
static void put_action(struct wf_op *op, const char *room, Wf__ChatAction action, uint64_t incident,
                       uint64_t event, const char *user)
{
    struct wf_db *db = &op->s->db;
    int64_t kind = ACTION + (int64_t)action;

    if (wf_db_int(db, 0,
                  "SELECT count(*) >= ? OR max(alert = ? AND n = ? AND text = ?) FROM chat_queue"
                  " WHERE room = ? AND kind = ?",
                  "iiissi", (int64_t)WF_CHAT_LINES_MAX, (int64_t)incident, (int64_t)event, user,
                  room, kind))
        return;
    wf_db_run(db, "INSERT INTO chat_queue VALUES(NULL, ?, ?, ?, ?, ?)", "siiis", room, kind,
              (int64_t)incident, (int64_t)event, user);
    wake(op, room);
}

// Like put(), but only counts a row that does not fit. False then.
static bool offer(struct wf_op *op, const char *room, enum row kind, int64_t alert,
                  const char *text)
{
    bool fits = kind == LINE ? count(op, room, LINE) < WF_CHAT_LINES_MAX
                             : count(op, room, CARD) + count(op, room, REPLY) < WF_CHAT_PAGES_MAX;

    if (fits)
        put(op, room, kind, alert, text);
    else if (waits(op, room, MORE, 0))
        wf_db_run(&op->s->db, "UPDATE chat_queue SET n = n + 1 WHERE room = ? AND kind = ?", "si",
                  room, (int64_t)MORE);
    else
        put(op, room, MORE, 0, "");
    return fits;
}

// --- an incident's own channel ------------------------------------------------------------------

static void invite(struct wf_op *op, uint64_t incident, const char *const *users, size_t n)
{
    const char *room = created_room(op, incident, &(struct wf_incident_channel){0});

    for (size_t i = 0; room && i < n && i < INVITED_AT_ONCE; i++)
        if (*wf_chat_members(&op->s->db, op->arena, users[i]))
            put_action(op, room, WF__CHAT_ACTION__INVITE, incident, 0, users[i]);
}

static void refresh_brief(struct wf_op *op, uint64_t incident)
{
    const char *room = created_room(op, incident, &(struct wf_incident_channel){0});

    if (room)
        put_action(op, room, WF__CHAT_ACTION__BRIEF, incident, 0, "");
}

void wf_chat_refresh_briefs(struct wf_op *op, uint64_t incident)
{
    enum { NEWEST = 20 };
    struct wf_db *db = &op->s->db;
    int64_t open[NEWEST];
    size_t n = wf_rows_numbers(
        db, wf_db_query(db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", ""), open,
        NEWEST);

    refresh_brief(op, incident);
    for (size_t i = 0; i < n; i++)
        refresh_brief(op, (uint64_t)open[i]);
}

// Returns the incident's own room in that chat, or NULL. A resolved incident takes none.
static const char *own_room(struct wf_op *op, Wf__Channel c, uint64_t incident)
{
    struct wf_db *db = &op->s->db;
    const char *room = c == WF__CHANNEL__SLACK
                           ? created_room(op, incident, &(struct wf_incident_channel){0})
                           : NULL;
    const Wf__Provider *pool = room ? NULL : hosts_of(op, c).pool;
    const char *channel =
        pool && need_of(db, (int64_t)incident) ? channel_of(op, c, pool, (int64_t)incident) : NULL;

    for (size_t i = 0; pool && !channel && i < pool->n_incident_channels; i++)
        if (wf_mark(db, WF_MARK_INCIDENT, prefix_of(c), pool->incident_channels[i]) ==
            (int64_t)incident)
            channel = pool->incident_channels[i];
    return channel ? room_in(op, c, channel) : room;
}

// True for what the people in an incident's channel should see, although it is not announced. An offer
// usually has the card of its page, with the buttons.
static bool is_shown(struct wf_op *op, const Wf__Event *e)
{
    switch (e->what_case) {
    case WF__EVENT__WHAT_SITREP:
    case WF__EVENT__WHAT_STATUS:
    case WF__EVENT__WHAT_TASK:
    case WF__EVENT__WHAT_UPDATED:
        return true;
    case WF__EVENT__WHAT_ROLE:
        return e->role->action == WF__ROLE_ACTION__DECLINED ||
               e->role->action == WF__ROLE_ACTION__EXPIRED ||
               (e->role->action == WF__ROLE_ACTION__OFFERED &&
                !wf_contacts_reach(&op->s->db, op->arena, e->role->to, WF__URGENCY__HIGH));
    default:
        return false;
    }
}

// The post-mortem is not in the brief, and is often written after the channel was archived.
static bool changes_brief(const Wf__Event *e)
{
    switch (e->what_case) {
    case WF__EVENT__WHAT_DECLARED:
    case WF__EVENT__WHAT_STATE_CHANGED:
    case WF__EVENT__WHAT_UPDATED:
    case WF__EVENT__WHAT_ROLE:
    case WF__EVENT__WHAT_SITREP:
    case WF__EVENT__WHAT_STATUS:
    case WF__EVENT__WHAT_STATUS_CHANGED:
    case WF__EVENT__WHAT_TASK:
    case WF__EVENT__WHAT_IMPACT:
    case WF__EVENT__WHAT_CUSTOMERS:
    case WF__EVENT__WHAT_OUTREACH:
    case WF__EVENT__WHAT_TICKETS:
        return true;
    default:
        return false;
    }
}

static void follow_incident(struct wf_op *op, uint64_t incident, const Wf__Event *e)
{
    static const Wf__Channel chats[] = {WF__CHANNEL__SLACK, WF__CHANNEL__MATTERMOST};
    const Wf__Provider *creator =
        e->what_case == WF__EVENT__WHAT_DECLARED ? hosts_of(op, WF__CHANNEL__SLACK).creator : NULL;

    if (!changes_brief(e))
        return;
    if (creator) {
        wf_incident_channel_store(&op->s->db, incident,
                                  &(struct wf_incident_channel){"", creator->name, ""});
        invite(op, incident, &op->actor->name, 1);
    }
    if (e->what_case == WF__EVENT__WHAT_ROLE && (e->role->role->offer || *e->announcement))
        invite(op, incident, &e->role->to, 1);
    if (e->what_case == WF__EVENT__WHAT_TASK && !e->task->closed)
        invite(op, incident, &e->task->owner, 1);
    for (size_t i = 0; i < sizeof chats / sizeof *chats && is_shown(op, e); i++) {
        const char *room = own_room(op, chats[i], incident);
        if (room)
            put_action(op, room, WF__CHAT_ACTION__EVENT, incident, e->seq, "");
    }
    refresh_brief(op, incident);
}

// Moves what has waited for a channel to that room. NULL drops it.
static void move(struct wf_op *op, const char *from, const char *to)
{
    struct wf_db *db = &op->s->db;

    if (to)
        wf_db_run(db,
                  "UPDATE OR IGNORE chat_cards SET room = ?2 WHERE room = ?1 AND alert IN"
                  " (SELECT alert FROM chat_queue WHERE room = ?1 AND kind = ?3)",
                  "ssi", from, to, (int64_t)CARD);
    wf_db_run(db,
              "DELETE FROM chat_cards WHERE room = ?1 AND alert IN"
              " (SELECT alert FROM chat_queue WHERE room = ?1 AND kind = ?2)",
              "si", from, (int64_t)CARD);
    if (!to) {
        wf_db_run(db, "DELETE FROM chat_queue WHERE room = ?", "s", from);
        return;
    }
    wf_db_run(db, "UPDATE chat_queue SET room = ? WHERE room = ?", "ss", to, from);
    wake(op, to);
}

// Slack has not created the channel, so the incident takes a prepared one.
static void fall_back(struct wf_op *op, const Wf__Page *p, const char *waiting)
{
    struct wf_db *db = &op->s->db;
    uint64_t incident = p->post->incident;

    wf_incident_channel_store(db, incident, NULL);
    wf_db_run(db, "DELETE FROM chat_queue WHERE room = ? AND kind IN (?, ?)", "sii", waiting,
              (int64_t)ACTION + WF__CHAT_ACTION__INVITE, (int64_t)ACTION + WF__CHAT_ACTION__BRIEF);
    const char *room = own_room(op, WF__CHANNEL__SLACK, incident);
    const Wf__Provider *general = hosts_of(op, WF__CHANNEL__SLACK).general;
    const char *detail = p->n_attempts > 0 ? p->attempts[p->n_attempts - 1]->detail : "";
    const char *text =
        wf_arena_printf(op->arena, "%sSlack did not create a channel for %s%s%s%s%s",
                        need_of(db, (int64_t)incident) == 1 ? WF_DRILL_MARK : "", p->post->address,
                        *detail ? ": " : "", detail, room ? ". Its channel is " : "",
                        room ? room + strlen(prefix_of(WF__CHANNEL__SLACK)) : "");
    move(op, waiting, room);
    if (general || room)
        offer(op, general ? room_in(op, WF__CHANNEL__SLACK, general->chat_channel) : room, LINE, 0,
              text);
}

// An action's page is over. message is the ID that Slack has returned, or "".
static void follow_action(struct wf_op *op, const Wf__Page *p, const char *room,
                          const char *message)
{
    uint64_t incident = p->post->incident;
    struct wf_incident_channel own;

    if (!wf_incident_channel_read(&op->s->db, op->arena, incident, &own))
        return;
    if (p->post->action == WF__CHAT_ACTION__CREATE_CHANNEL && !*message) {
        fall_back(op, p, room);
    } else if (p->post->action == WF__CHAT_ACTION__CREATE_CHANNEL) {
        const Wf__Provider *general = hosts_of(op, WF__CHANNEL__SLACK).general;
        own.id = message;
        wf_incident_channel_store(&op->s->db, incident, &own);
        move(op, room, room_in(op, WF__CHANNEL__SLACK, message));
        if (general)
            put_action(op, room_in(op, WF__CHANNEL__SLACK, general->chat_channel),
                       WF__CHAT_ACTION__LINK_CHANNEL, incident, 0, "");
    } else if (p->post->action == WF__CHAT_ACTION__BRIEF && strcmp(own.brief, message) != 0) {
        own.brief = message; // after a failed edit, the next change posts a new brief
        wf_incident_channel_store(&op->s->db, incident, &own);
        if (*message)
            put_action(op, room, WF__CHAT_ACTION__PIN, incident, 0, "");
    }
}

bool wf_chat_gives_up(const Wf__Page *p, int64_t pause_ms)
{
    Wf__ChatAction action = p->post ? p->post->action : WF__CHAT_ACTION__UNSPECIFIED;

    return (action == WF__CHAT_ACTION__CREATE_CHANNEL || action == WF__CHAT_ACTION__INVITE ||
            action == WF__CHAT_ACTION__PIN) &&
           (p->n_attempts >= WF_ATTEMPTS_MINOR || pause_ms > WF_ATTEMPT_MS);
}

// --- what is said -------------------------------------------------------------------------------

static const char *comes_to(struct wf_op *op, const struct wf_alert *a, const struct wf_chosen *c)
{
    const char *s = wf_arena_printf(op->arena, "%s comes to", a->m->id);

    for (size_t i = 0; i < c->n && i < NAMES_SHOWN; i++)
        s = wf_arena_printf(op->arena, "%s%s %s (%s)", s, i > 0 ? "," : "", c->user[i], c->why[i]);
    if (c->n == 0)
        return wf_arena_printf(op->arena, "%s nobody", s);
    return c->n > NAMES_SHOWN ? wf_arena_printf(op->arena, "%s and %zu more", s, c->n - NAMES_SHOWN)
                              : s;
}

void wf_chat_paged(struct wf_op *op, const struct wf_alert *a, const struct wf_chosen *c)
{
    struct wf_db *db = &op->s->db;

    if (!op->s->chat)
        return;
    struct rooms r = rooms_of(op, wf_incident_number(a->m->incident_id), true);
    const Wf__Team *team =
        a->service ? (void *)wf_thing_find(db, op->arena, &wf_kind_team, a->service->team) : NULL;
    if (team)
        add_room(&r, room_named(op, team->chat_channel));
    op->work += (unsigned)r.n / 2;
    invite(op, wf_incident_number(a->m->incident_id), c->user, c->n);
    for (size_t i = 0; i < r.n; i++) {
        const char *room = r.name[i];
        if (waits(op, room, CARD, a->number))
            continue; // it will show these people, too
        if (wf_db_int(db, 0, "SELECT 1 FROM chat_cards WHERE alert = ? AND room = ?", "is",
                      a->number, room))
            offer(op, room, REPLY, a->number, comes_to(op, a, c));
        else if (offer(op, room, CARD, a->number, ""))
            wf_db_run(db, "INSERT INTO chat_cards VALUES(?, ?, '', '', '')", "is", a->number, room);
    }
}

void wf_chat_follow(struct wf_op *op, const struct wf_alert *a)
{
    struct wf_db *db = &op->s->db;
    const char *room = "";

    if (!op->s->chat)
        return;
    const char *shows = wf_arena_printf(op->arena, "%d %d %s %s %s", (int)a->m->state,
                                        (int)a->m->signal->severity, a->m->acknowledged_by,
                                        a->m->merged_into, a->m->hold ? a->m->hold->cause : "");
    while ((room = wf_rows_text(db, op->arena,
                                wf_db_query(db,
                                            "SELECT room FROM chat_cards WHERE alert = ?"
                                            " AND room > ? AND shows <> ? ORDER BY room",
                                            "iss", a->number, room, shows)))) {
        wf_db_run(db, "UPDATE chat_cards SET shows = ? WHERE alert = ? AND room = ?", "sis", shows,
                  a->number, room);
        if (!waits(op, room, CARD, a->number) && !waits(op, room, EDIT, a->number))
            put(op, room, EDIT, a->number, "");
    }
}

void wf_chat_announce(struct wf_op *op, uint64_t incident, const Wf__Event *e)
{
    bool declared = e->what_case == WF__EVENT__WHAT_DECLARED;

    if (op->s->chat && wf_has_schema(op, WF_SCHEMA_4))
        follow_incident(op, incident, e);
    if (!op->s->chat || (!declared && e->announcement[0] == '\0'))
        return;
    struct rooms r = rooms_of(op, incident, true);
    const char *text =
        declared ? wf_arena_printf(op->arena, "%sNew: %s%s%s", e->drill ? WF_DRILL_MARK : "",
                                   e->text, r.own ? ". Its channel is " : "", r.own ? r.own : "")
                 : wf_arena_printf(op->arena, "%s (%s)", e->announcement, e->incident_id);
    for (size_t i = 0; i < r.n; i++)
        offer(op, r.name[i], LINE, 0, text);
}

void wf_chat_say(struct wf_op *op, const char *channel, const char *text)
{
    const char *room = room_named(op, channel);

    if (room)
        offer(op, room, LINE, 0, text);
}

void wf_chat_tell_all(struct wf_op *op, const char *channel, const char *text)
{
    struct rooms r = rooms_of(op, 0, true);

    add_room(&r, room_named(op, channel));
    for (size_t i = 0; i < r.n; i++)
        offer(op, r.name[i], LINE, 0, text);
}

void wf_chat_say_in(struct wf_op *op, uint64_t incident, const char *text)
{
    if (!op->s->chat)
        return;
    struct rooms r = rooms_of(op, incident, false);
    for (size_t i = 0; i < r.n; i++)
        offer(op, r.name[i], LINE, 0, text);
}

void wf_chat_group(struct wf_op *op, const char *group, const char *users)
{
    const char *room = room_named(op, room_in(op, WF__CHANNEL__SLACK, group));

    if (!room)
        return;
    wf_db_run(&op->s->db, "DELETE FROM chat_queue WHERE room = ? AND kind = ?", "si", room,
              (int64_t)GROUP);
    put(op, room, GROUP, 0, users);
}

const char *wf_chat_members(struct wf_db *db, struct wf_arena *a, const char *users)
{
    const char *ids = "";

    for (char *rest = wf_arena_text(a, users), *user; (user = strsep(&rest, " "));) {
        Wf__Contact *all[WF_CONTACTS_MAX];
        size_t n = wf_contacts_of(db, a, user, all), i = 0;
        while (i < n && (all[i]->channel != WF__CHANNEL__SLACK || !strchr("UW", *all[i]->address)))
            i++;
        if (i < n)
            ids = wf_arena_printf(a, "%s%s%s", ids, *ids ? "," : "", all[i]->address);
    }
    return ids;
}

// --- pages --------------------------------------------------------------------------------------

// Takes the other invitations that wait in the room, and returns their users after the first.
static const char *take_invited(struct wf_op *op, const char *room, const char *users)
{
    struct wf_db *db = &op->s->db;
    int64_t kind = (int64_t)ACTION + WF__CHAT_ACTION__INVITE, last = 0;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT id, text FROM chat_queue WHERE room = ? AND kind = ? ORDER BY id LIMIT ?",
        "sii", room, kind, (int64_t)INVITED_AT_ONCE - 1);

    while (wf_db_next(db, q)) {
        last = sqlite3_column_int64(q, 0);
        users = wf_arena_printf(op->arena, "%s %s", users, wf_db_text(q, 1));
    }
    wf_db_run(db, "DELETE FROM chat_queue WHERE room = ? AND kind = ? AND id <= ?", "sii", room,
              kind, last);
    return users;
}

// Only the bot that has created a channel is a member of it, and can edit its own brief.
static void aim_action(struct wf_op *op, const char *room, Wf__Page *p)
{
    Wf__ChatAction action = p->post->action;
    struct wf_incident_channel own;

    if (action == WF__CHAT_ACTION__INVITE)
        p->text = take_invited(op, room, p->text);
    if (action == WF__CHAT_ACTION__EVENT || action == WF__CHAT_ACTION__LINK_CHANNEL ||
        !wf_incident_channel_read(&op->s->db, op->arena, p->post->incident, &own))
        return;
    if (wf_db_int(&op->s->db, 0, "SELECT channel FROM providers WHERE name = ?", "s",
                  own.provider) == WF__CHANNEL__SLACK)
        p->provider = own.provider;
    if (action == WF__CHAT_ACTION__BRIEF || action == WF__CHAT_ACTION__PIN)
        p->post->message = own.brief;
}

// True if the page's room waits for its channel. The page then creates it.
static bool creates_channel(struct wf_op *op, Wf__Page *p)
{
    uint64_t incident = p->channel == WF__CHANNEL__SLACK ? wf_incident_number(p->post->address) : 0;
    struct wf_incident_channel own;

    if (incident == 0 || !wf_has_schema(op, WF_SCHEMA_4) ||
        !wf_incident_channel_read(&op->s->db, op->arena, incident, &own) || *own.id)
        return false;
    p->post->action = WF__CHAT_ACTION__CREATE_CHANNEL;
    p->post->incident = incident;
    return true;
}

// Takes the room's next row off the queue, into the page. Lines go first. False: there is none.
static bool take(struct wf_op *op, const char *room, Wf__Page *p)
{
    struct wf_db *db = &op->s->db;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT id, kind, alert, n, text FROM chat_queue WHERE id = coalesce("
                    "(SELECT min(id) FROM chat_queue WHERE room = ?1 AND kind = ?2 AND alert = 0),"
                    " (SELECT min(id) FROM chat_queue WHERE room = ?1))",
                    "si", room, (int64_t)LINE);

    if (!wf_db_next(db, q))
        return false;
    int64_t id = sqlite3_column_int64(q, 0), kind = sqlite3_column_int64(q, 1);
    p->alert = (uint64_t)sqlite3_column_int64(q, 2);
    p->text = kind != MORE ? wf_arena_text(op->arena, wf_db_text(q, 4))
                           : wf_arena_printf(op->arena,
                                             "Too much at once, %lld more not shown here: see "
                                             "watchfire overview",
                                             sqlite3_column_int64(q, 3));
    p->post->card = kind == CARD || kind == EDIT;
    p->post->group = kind == GROUP;
    if (kind > ACTION) {
        p->post->action = (Wf__ChatAction)(kind - ACTION);
        p->post->incident = p->alert;
        p->post->event = (uint64_t)sqlite3_column_int64(q, 3);
        p->alert = 0;
    }
    wf_db_done(q);
    wf_db_run(db, "DELETE FROM chat_queue WHERE id = ?", "i", id);
    return true;
}

// Points the page to its alert's card, if the provider that made it is still there. The card of a
// resolved alert is forgotten with its last page.
static void aim(struct wf_op *op, const char *room, Wf__Page *p)
{
    struct wf_db *db = &op->s->db;
    int64_t alert = (int64_t)p->alert;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT provider, message FROM chat_cards JOIN providers"
                    " ON name = provider WHERE alert = ? AND room = ? AND channel = ?",
                    "isi", alert, room, (int64_t)p->channel);

    if (wf_db_next(db, q)) {
        p->provider = wf_arena_text(op->arena, wf_db_text(q, 0));
        p->post->message = wf_arena_text(op->arena, wf_db_text(q, 1));
    }
    wf_db_done(q);
    if (!waits(op, room, EDIT, alert) && !waits(op, room, REPLY, alert))
        wf_db_run(db,
                  "DELETE FROM chat_cards WHERE alert = ?1 AND room = ?2"
                  " AND NOT EXISTS(SELECT 1 FROM open_alerts WHERE id = ?1)",
                  "is", alert, room);
}

void wf_chat_fall_due(struct wf_op *op, const char *room)
{
    Wf__Channel c = chat_of(op, room);
    Wf__Contact nobody = WF__CONTACT__INIT;

    if (!c)
        return;
    nobody.channel = c;
    Wf__Page *p = wf_outbox_new(op, &nobody, WF__PAGE_KIND__CHAT);
    p->post = WF_NEW(op->arena, Wf__ChatPost, wf__chat_post__init);
    p->post->address = room + strlen(prefix_of(c));
    if (!creates_channel(op, p) && !take(op, room, p))
        return;
    if (p->post->action)
        aim_action(op, room, p);
    if (p->alert != 0)
        aim(op, room, p);
    wf_mark_set(&op->s->db, WF_MARK_POSTING, room, "", (int64_t)p->number);
    wf_outbox_send(op, p, "", 0);
}

void wf_chat_over(struct wf_op *op, const Wf__Page *p, const char *provider, const char *message)
{
    struct wf_db *db = &op->s->db;
    const char *room = room_in(op, p->channel, p->post->address);
    int pause_ms = wf_channel_of(p->channel)->chat_pause_ms;

    if (wf_mark(db, WF_MARK_POSTING, room, "") != (int64_t)p->number)
        return; // a late report
    wf_chat_track_refusals(op, p, room, *provider != '\0');
    // A card keeps its first ID. Matrix, for example, gives each edit an ID that cannot be edited.
    if (*provider && *p->post->message && !wf_is_chat(p->channel))
        message = p->post->message;
    // After an edit that has failed, the next one posts a new card: somebody may have deleted it.
    if (p->post->card)
        wf_db_run(db,
                  "UPDATE chat_cards SET provider = ?, message = ? WHERE alert = ? AND room = ?",
                  "ssis", *message ? provider : "", message, (int64_t)p->alert, room);
    wf_mark_set(db, WF_MARK_POSTING, room, "", 0);
    wf_due_set(op, WF_DUE_CHAT, room, op->time + (pause_ms ? pause_ms : WF_CHAT_PAUSE_MS));
    if (p->post->action)
        follow_action(op, p, room, message);
}
