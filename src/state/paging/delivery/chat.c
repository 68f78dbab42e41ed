// SPDX-License-Identifier: Apache-2.0
#include "state/paging/delivery/chat.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "state/core/due.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/paging/delivery/chat_refusals.h"
#include "state/paging/delivery/chat_rooms.h"
#include "state/paging/delivery/contacts.h"
#include "state/paging/delivery/incident_channel.h"
#include "state/paging/delivery/outbox.h"
#include "state/paging/delivery/symptom_posts.h"
#include "state/paging/spool/updates.h"

// Kinds of rows in the queue. The numbers stand in the table.
enum row { LINE = 1, CARD = 2, REPLY = 3, EDIT = 4, MORE = 5, GROUP = 6 };
// A row of the kind ACTION + Wf__ChatAction has the incident in place of an alert, and an event as its n.
// From schema 6, a LINE that announces an event has that event as its n, which is otherwise 1.
// A row for SYMPTOMS has the cause as its alert, and the team as its text.
enum { ACTION = 100 };
enum { NAMES_SHOWN = 10, INVITED_AT_ONCE = 100, DUPLICATES_TOLD = 100 };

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

bool wf_chat_queue_symptoms(struct wf_op *op, const char *room, int64_t cause, const char *team)
{
    if (count(op, room, (enum row)(ACTION + WF__CHAT_ACTION__SYMPTOMS)) >= WF_CHAT_LINES_MAX)
        return false;
    put_action(op, room, WF__CHAT_ACTION__SYMPTOMS, (uint64_t)cause, 0, team);
    return true;
}

// --- an incident's own channel ------------------------------------------------------------------

static void invite(struct wf_op *op, uint64_t incident, const char *const *users, size_t n)
{
    const char *room = wf_room_created(op, incident, &(struct wf_incident_channel){0});

    for (size_t i = 0; room && i < n && i < INVITED_AT_ONCE; i++)
        if (*wf_chat_members(&op->s->db, op->arena, users[i]))
            put_action(op, room, WF__CHAT_ACTION__INVITE, incident, 0, users[i]);
}

void wf_chat_refresh_brief(struct wf_op *op, uint64_t incident)
{
    const char *room = wf_room_created(op, incident, &(struct wf_incident_channel){0});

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

    wf_chat_refresh_brief(op, incident);
    for (size_t i = 0; i < n; i++)
        wf_chat_refresh_brief(op, (uint64_t)open[i]);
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
    case WF__EVENT__WHAT_ANNOUNCED:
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

static bool introduces_incident(const Wf__Event *e)
{
    return e->what_case == WF__EVENT__WHAT_DECLARED || e->what_case == WF__EVENT__WHAT_ANNOUNCED;
}

static void follow_incident(struct wf_op *op, uint64_t incident, const Wf__Event *e)
{
    static const Wf__Channel chats[] = {WF__CHANNEL__SLACK, WF__CHANNEL__MATTERMOST};
    const Wf__Provider *creator = introduces_incident(e) && !op->s->alone
                                      ? wf_room_hosts(op, WF__CHANNEL__SLACK).creator
                                      : NULL;

    if (!changes_brief(e))
        return;
    if (creator) {
        wf_incident_channel_store(&op->s->db, incident,
                                  &(struct wf_incident_channel){"", creator->name, ""});
        invite(op, incident, &op->actor->name, 1);
        for (size_t i = 0; e->what_case == WF__EVENT__WHAT_ANNOUNCED && i < e->announced->n_roles;
             i++)
            invite(op, incident, &e->announced->roles[i]->holder, 1);
    }
    if (e->what_case == WF__EVENT__WHAT_ROLE && (e->role->role->offer || *e->announcement))
        invite(op, incident, &e->role->to, 1);
    if (e->what_case == WF__EVENT__WHAT_TASK && !e->task->closed)
        invite(op, incident, &e->task->owner, 1);
    for (size_t i = 0; i < sizeof chats / sizeof *chats && is_shown(op, e); i++) {
        const char *room = wf_room_own(op, chats[i], incident);
        if (room)
            put_action(op, room, WF__CHAT_ACTION__EVENT, incident, e->seq, "");
    }
    wf_chat_refresh_brief(op, incident);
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
    const char *room = wf_room_own(op, WF__CHANNEL__SLACK, incident);
    const Wf__Provider *general = wf_room_hosts(op, WF__CHANNEL__SLACK).general;
    const char *detail = p->n_attempts > 0 ? p->attempts[p->n_attempts - 1]->detail : "";
    const char *text = wf_arena_printf(
        op->arena, "%sSlack did not create a channel for %s%s%s%s%s",
        wf_room_need(db, (int64_t)incident) == 1 ? WF_DRILL_MARK : "", p->post->address,
        *detail ? ": " : "", detail, room ? ". Its channel is " : "",
        room ? room + strlen(wf_room_prefix(WF__CHANNEL__SLACK)) : "");
    move(op, waiting, room);
    if (general || room)
        offer(op, general ? wf_room_in(op, WF__CHANNEL__SLACK, general->chat_channel) : room, LINE,
              0, text);
}

// True if the channel itself has refused the page: it is archived or deleted, or the bot was removed.
// An edit can fail for reasons of its own, and the message after a failed edit is a new post.
static bool is_refused_by_channel(const Wf__Page *p)
{
    const Wf__ChatPost *post = p->post;
    bool posts = post->action == WF__CHAT_ACTION__BRIEF || post->card ? !*post->message
                 : post->action ? post->action == WF__CHAT_ACTION__EVENT
                                : !post->group;

    return posts && p->n_attempts > 0 && p->attempts[p->n_attempts - 1]->recipient_specific;
}

// Puts a refused page back at the head of its room's queue.
static void put_back(struct wf_op *op, const char *room, const Wf__Page *p)
{
    struct wf_db *db = &op->s->db;
    const Wf__ChatPost *post = p->post;
    int64_t id = 1 + wf_db_int(db, 0, "SELECT max(id) FROM chat_queue", "");
    int64_t head = wf_db_int(db, 0, "SELECT min(id) FROM chat_queue WHERE room = ?", "s", room);
    int64_t kind = post->action    ? ACTION + (int64_t)post->action
                   : post->card    ? CARD
                   : p->alert != 0 ? REPLY
                                   : LINE;

    wf_db_run(db, "UPDATE chat_queue SET id = id + ? WHERE room = ?", "is", id + 1 - head, room);
    wf_db_run(db, "INSERT INTO chat_queue VALUES(?, ?, ?, ?, ?, ?)", "isiiis", id, room, kind,
              (int64_t)(post->action ? post->incident : p->alert), (int64_t)post->event, p->text);
}

// Moves an open incident from a channel that has refused the page to a prepared channel, with all
// that it has not shown. If there is none, the incident stays, and the general channel is told once.
static void leave_lost_channel(struct wf_op *op, const Wf__Page *p, const char *room)
{
    struct wf_db *db = &op->s->db;
    Wf__Channel c = p->channel;
    uint64_t incident =
        p->post->incident ? p->post->incident : wf_room_holder(op, c, p->post->address);
    int64_t need = wf_room_need(db, (int64_t)incident);

    if (need == 0)
        return;
    const char *to = wf_room_replace(op, c, p->post->address, incident);
    if (!to && wf_mark(db, WF_MARK_CHAT_LOST, room, "told") >= (int64_t)incident)
        return;
    wf_mark_set(db, WF_MARK_CHAT_LOST, room, "told", (int64_t)incident);
    const Wf__Provider *general = wf_room_hosts(op, c).general;
    const char *text =
        wf_arena_printf(op->arena, "%sThe channel of INC-%llu refuses posts (%s). %s%s",
                        need == 1 ? WF_DRILL_MARK : "", (unsigned long long)incident,
                        p->attempts[p->n_attempts - 1]->detail,
                        to ? "The incident continues in "
                           : "Restore the channel, or follow the incident in the console.",
                        to ? to + strlen(wf_room_prefix(c)) : "");
    if (to) {
        put_back(op, room, p);
        wf_db_run(
            db, "DELETE FROM chat_queue WHERE room = ? AND (kind = ? OR kind > ? AND kind <> ?)",
            "siii", room, (int64_t)EDIT, (int64_t)ACTION, (int64_t)ACTION + WF__CHAT_ACTION__EVENT);
        move(op, room, to);
    }
    struct wf_rooms told = {.n = 0};
    wf_rooms_add(&told, to);
    wf_rooms_add(&told, general ? wf_room_in(op, c, general->chat_channel) : NULL);
    for (size_t i = 0; i < told.n; i++)
        offer(op, told.name[i], LINE, 0, text);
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
        const Wf__Provider *general = wf_room_hosts(op, WF__CHANNEL__SLACK).general;
        own.id = message;
        wf_incident_channel_store(&op->s->db, incident, &own);
        move(op, room, wf_room_in(op, WF__CHANNEL__SLACK, message));
        if (general)
            put_action(op, wf_room_in(op, WF__CHANNEL__SLACK, general->chat_channel),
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
        s = wf_arena_printf(op->arena, "%s%s %s (%s)", s, i > 0 ? "," : "", c->user[i],
                            wf_page_reason_sentence(op->arena, c->why[i]));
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
    uint64_t incident = wf_incident_number(a->m->incident_id);
    if (a->service && wf_incident_is_quiet(db, incident))
        incident = 0; // the alert still appears where it would without the incident
    struct wf_rooms r = wf_rooms_of(op, incident, true);
    const Wf__Team *team =
        a->service ? (void *)wf_thing_find(db, op->arena, &wf_kind_team, a->service->team) : NULL;
    if (team)
        wf_rooms_add(&r, wf_room_named(op, team->chat_channel));
    op->work += (unsigned)r.n / 2;
    invite(op, incident, c->user, c->n);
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
    const Wf__Hold *hold = a->m->hold;
    if (!hold && a->m->ack_hold && a->m->ack_hold->kind == WF__HOLD_KIND__DEPENDENCY)
        hold = a->m->ack_hold;
    const char *shows =
        wf_arena_printf(op->arena, "%d %d %s %s %s", (int)a->m->state, (int)a->m->signal->severity,
                        a->m->acknowledged_by, a->m->merged_into, hold ? hold->cause : "");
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

// The channel of a duplicate hears how the incident that it was merged into has ended.
static void tell_duplicates(struct wf_op *op, const Wf__Event *e)
{
    static const Wf__Channel chats[] = {WF__CHANNEL__SLACK, WF__CHANNEL__MATTERMOST};
    const Wf__StateChanged *change = e->state_changed;
    struct wf_db *db = &op->s->db;
    int64_t all[DUPLICATES_TOLD];

    if (change->to != WF__INCIDENT_STATE__RESOLVED ||
        (*change->duplicate_of && !change->into_resolved))
        return;
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ? ORDER BY part", "is",
                    (int64_t)WF_MARK_DUPLICATES, e->incident_id),
        all, DUPLICATES_TOLD);
    for (size_t i = 0; i < n; i++) {
        const Wf__Incident *inc = wf_incident_read(db, op->arena, (uint64_t)all[i], false);
        if (!inc || inc->visibility || !*inc->duplicate_of ||
            strcmp(wf_incident_survivor(db, op->arena, inc)->id, e->incident_id) != 0)
            continue;
        for (size_t k = 0; k < sizeof chats / sizeof *chats; k++) {
            const char *room = wf_room_own(op, chats[k], (uint64_t)all[i]);
            if (room)
                offer(op, room, LINE, 0,
                      wf_arena_printf(op->arena, "%s was merged into %s, which is now resolved.",
                                      inc->id, e->incident_id));
        }
    }
}

void wf_chat_announce(struct wf_op *op, uint64_t incident, const Wf__Event *e)
{
    bool declared = introduces_incident(e);

    if ((e->no_quorum ? e->no_quorum->superseded : !op->s->chat) ||
        wf_incident_is_quiet(&op->s->db, incident))
        return;
    if (wf_has_schema(op, WF_SCHEMA_4))
        follow_incident(op, incident, e);
    if (e->what_case == WF__EVENT__WHAT_STATE_CHANGED)
        tell_duplicates(op, e);
    if (!declared && e->announcement[0] == '\0')
        return;
    struct wf_rooms r = wf_rooms_of(op, incident, true);
    const char *text =
        declared ? wf_arena_printf(op->arena, "%sNew: %s%s%s", e->drill ? WF_DRILL_MARK : "",
                                   e->text, r.own ? ". Its channel is " : "", r.own ? r.own : "")
                 : wf_arena_printf(op->arena, "%s (%s)", e->announcement, e->incident_id);
    for (size_t i = 0; i < r.n; i++)
        if (offer(op, r.name[i], LINE, 0, text) && wf_has_schema(op, WF_SCHEMA_6))
            wf_db_run(&op->s->db,
                      "UPDATE chat_queue SET n = ? WHERE id = (SELECT max(id) FROM chat_queue)",
                      "i", (int64_t)e->seq);
}

void wf_chat_say(struct wf_op *op, const char *channel, const char *text)
{
    const char *room = wf_room_named(op, channel);

    if (room)
        offer(op, room, LINE, 0, text);
}

void wf_chat_tell_all(struct wf_op *op, const char *channel, const char *text)
{
    struct wf_rooms r = wf_rooms_of(op, 0, true);

    wf_rooms_add(&r, wf_room_named(op, channel));
    for (size_t i = 0; i < r.n; i++)
        offer(op, r.name[i], LINE, 0, text);
}

void wf_chat_say_in(struct wf_op *op, uint64_t incident, const char *text)
{
    if (!op->s->chat)
        return;
    struct wf_rooms r = wf_rooms_of(op, incident, false);
    for (size_t i = 0; i < r.n; i++)
        offer(op, r.name[i], LINE, 0, text);
}

void wf_chat_group(struct wf_op *op, const char *group, const char *users)
{
    const char *room = wf_room_named(op, wf_room_in(op, WF__CHANNEL__SLACK, group));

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

    if (action == WF__CHAT_ACTION__SYMPTOMS) {
        p->post->cause = p->post->incident;
        p->post->incident = 0;
        p->post->team = p->text;
        wf_symptom_post_aim(op, room, p);
        return;
    }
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
    if (kind == LINE && sqlite3_column_int64(q, 3) > 1)
        p->post->event = (uint64_t)sqlite3_column_int64(q, 3);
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
                      p->post->action ? ACTION + (int64_t)p->post->action : (int64_t)LINE,
                      (int64_t)p->post->incident, (int64_t)p->post->event, p->text);
    }
    wf_db_run(db, "DELETE FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_POSTING);
    wf_db_run(db, "DELETE FROM chat_queue WHERE kind NOT IN (?, ?)", "ii", (int64_t)LINE,
              (int64_t)ACTION + WF__CHAT_ACTION__EVENT);
}

void wf_chat_fall_due(struct wf_op *op, const char *room)
{
    Wf__Channel c = wf_room_chat(op, room);
    Wf__Contact nobody = WF__CONTACT__INIT;

    if (!c)
        return;
    nobody.channel = c;
    Wf__Page *p = wf_outbox_new(op, &nobody, WF__PAGE_KIND__CHAT);
    p->post = WF_NEW(op->arena, Wf__ChatPost, wf__chat_post__init);
    p->post->address = room + strlen(wf_room_prefix(c));
    bool creates = creates_channel(op, p);
    if (creates ? op->s->alone != NULL : !take(op, room, p))
        return;
    if (!wf_update_prepare_event(op, p, p->post->event, room)) {
        wake(op, room);
        return;
    }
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
    const char *room = wf_room_in(op, p->channel, p->post->address);
    int pause_ms = wf_channel_of(p->channel)->chat_pause_ms;

    if (wf_mark(db, WF_MARK_POSTING, room, "") != (int64_t)p->number)
        return; // a late report
    if (*provider)
        wf_update_arrived(op, p);
    if (!*provider && is_refused_by_channel(p))
        leave_lost_channel(op, p, room);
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
    if (p->post->action == WF__CHAT_ACTION__SYMPTOMS)
        wf_symptom_post_over(op, room, p, provider, message);
    else if (p->post->action)
        follow_action(op, p, room, message);
}
