// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_incidents.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_post.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/responders/incident_commander.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_queue.h"
#include "state/chat/messages/chat_rooms.h"
#include "state/contact_methods/contacts.h"
#include "state/outages/symptom_posts.h"
#include "state/chat/messages/team_posts.h"

enum { DUPLICATES_TOLD = 100 };

void wf_chat_invite(struct wf_op *op, uint64_t incident, const char *const *users, size_t n)
{
    WF_EACH_CHAT (chat) {
        const char *room = wf_channel_of(chat)->incident_room == WF_ROOM_CHANNEL
                               ? wf_room_created(op, chat, incident)
                               : NULL;
        for (size_t i = 0; room && i < n && i < WF_CHAT_INVITED_AT_ONCE; i++)
            if (*wf_chat_members(&op->s->db, op->arena, chat, users[i]))
                wf_chat_put_action(op, room, WF__CHAT_ACTION__INVITE, incident, 0, users[i]);
    }
}

void wf_chat_refresh_brief(struct wf_op *op, uint64_t incident)
{
    WF_EACH_CHAT (chat) {
        const char *room = wf_room_created(op, chat, incident);
        if (room)
            wf_chat_put_action(op, room, WF__CHAT_ACTION__BRIEF, incident, 0, "");
    }
    wf_team_posts_look(op, incident);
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
    case WF__EVENT__WHAT_PLACE_HOLD:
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

// Returns the room for an incident's sitreps, status updates and tasks, or NULL. From schema 9, the general channel
// gets those of a real incident for which the service has not created a channel or thread.
static const char *room_for_events(struct wf_op *op, Wf__Channel chat, uint64_t incident)
{
    const char *own = wf_room_own(op, chat, incident);

    if (own || !wf_has_schema(op, WF_SCHEMA_9) || wf_room_need(&op->s->db, (int64_t)incident) < 2)
        return own;
    const struct wf_room_hosts h = wf_room_hosts(op, chat);
    return h.creator ? wf_room_general(op, h.general) : NULL;
}

// Asks each service that can for a channel or a thread. False if none can.
static bool request_rooms(struct wf_op *op, uint64_t incident)
{
    bool any = false;

    WF_EACH_CHAT (chat) {
        const Wf__Provider *creator = wf_room_hosts(op, chat).creator;
        if (creator)
            wf_incident_channel_store(&op->s->db, chat, incident,
                                      &(struct wf_incident_channel){"", creator->name, ""});
        any |= creator != NULL;
    }
    return any;
}

static void follow_incident(struct wf_op *op, uint64_t incident, const Wf__Event *e)
{
    if (!changes_brief(e))
        return;
    if (introduces_incident(e) && !op->s->alone && request_rooms(op, incident)) {
        wf_chat_invite(op, incident, &op->actor->name, 1);
        wf_commander_invite_all_askers(op, incident);
        for (size_t i = 0; e->what_case == WF__EVENT__WHAT_ANNOUNCED && i < e->announced->n_roles;
             i++)
            wf_chat_invite(op, incident, &e->announced->roles[i]->holder, 1);
    }
    if (e->what_case == WF__EVENT__WHAT_ROLE && (e->role->role->offer || *e->announcement))
        wf_chat_invite(op, incident, &e->role->to, 1);
    if (e->what_case == WF__EVENT__WHAT_TASK && !e->task->closed)
        wf_chat_invite(op, incident, &e->task->owner, 1);
    bool shown = is_shown(op, e);
    WF_EACH_CHAT (chat) {
        const char *room = shown ? room_for_events(op, chat, incident) : NULL;
        if (room)
            wf_chat_put_action(op, room, WF__CHAT_ACTION__EVENT, incident, e->seq, "");
    }
    wf_chat_refresh_brief(op, incident);
}

// True if the incident's thread is in the general channel, which then gets its messages only there.
static bool is_thread_in(struct wf_op *op, Wf__Channel chat, uint64_t incident, const char *general)
{
    const char *parent = wf_room_of_thread(op, chat, incident);

    return parent && general && strcmp(parent, general) == 0;
}

// The service has created no channel or thread, so the incident takes a prepared channel, or the general one.
static void fall_back(struct wf_op *op, const Wf__Page *p, const char *waiting)
{
    struct wf_db *db = &op->s->db;
    Wf__Channel chat = p->channel;
    const struct wf_channel_info *info = wf_channel_of(chat);
    uint64_t incident = p->post->incident;
    const char *general = wf_room_general(op, wf_room_hosts(op, chat).general);
    bool general_gets_all = is_thread_in(op, chat, incident, general);

    wf_incident_channel_store(db, chat, incident, NULL);
    wf_db_run(db, "DELETE FROM chat_queue WHERE room = ? AND kind IN (?, ?)", "sii", waiting,
              (int64_t)WF_CHAT_ACTION + WF__CHAT_ACTION__INVITE,
              (int64_t)WF_CHAT_ACTION + WF__CHAT_ACTION__BRIEF);
    const char *room = wf_room_own(op, chat, incident);
    const char *detail = p->n_attempts > 0 ? p->attempts[p->n_attempts - 1]->detail : "";
    const char *text =
        wf_arena_printf(op->arena, "%s%s did not create a %s for %s%s%s%s%s",
                        wf_room_need(db, (int64_t)incident) == 1 ? WF_DRILL_MARK : "",
                        info->service, info->incident_room == WF_ROOM_THREAD ? "thread" : "channel",
                        p->post->address, *detail ? ": " : "", detail,
                        room ? ". Its channel is " : "", room ? wf_room_title(op, chat, room) : "");
    const char *for_events = room || general_gets_all ? NULL : room_for_events(op, chat, incident);
    if (for_events) // it has had the cards and the announcements
        wf_db_run(db, "UPDATE chat_queue SET room = ? WHERE room = ? AND kind = ?", "ssi",
                  for_events, waiting, (int64_t)WF_CHAT_ACTION + WF__CHAT_ACTION__EVENT);
    wf_chat_move(op, waiting, general_gets_all ? general : room);
    if (general || room)
        wf_chat_offer(op, general ? general : room, WF_CHAT_LINE, 0, text);
}

// The service has created the channel or thread with that ID.
static void move_in(struct wf_op *op, const Wf__Page *p, const char *waiting,
                    struct wf_incident_channel own)
{
    Wf__Channel chat = p->channel;
    uint64_t incident = p->post->incident;
    const char *general = wf_room_general(op, wf_room_hosts(op, chat).general);

    if (wf_channel_of(chat)->incident_room == WF_ROOM_THREAD)
        own.brief = wf_thread_root(own.id);
    wf_incident_channel_store(&op->s->db, chat, incident, &own);
    wf_chat_move(op, waiting, wf_room_in(op, chat, own.id));
    wf_team_posts_look(op, incident);
    if (general && !is_thread_in(op, chat, incident, general))
        wf_chat_put_action(op, general, WF__CHAT_ACTION__LINK_CHANNEL, incident, 0, "");
}

void wf_chat_action_over(struct wf_op *op, const Wf__Page *p, const char *room, const char *message)
{
    uint64_t incident = p->post->incident;
    struct wf_incident_channel own;

    if (!wf_incident_channel_read(&op->s->db, op->arena, p->channel, incident, &own))
        return;
    if (p->post->action == WF__CHAT_ACTION__CREATE_CHANNEL && !*message) {
        fall_back(op, p, room);
    } else if (p->post->action == WF__CHAT_ACTION__CREATE_CHANNEL) {
        own.id = message;
        move_in(op, p, room, own);
    } else if (p->post->action == WF__CHAT_ACTION__BRIEF && strcmp(own.brief, message) != 0) {
        own.brief = message; // after a failed edit, the next change posts a new brief
        wf_incident_channel_store(&op->s->db, p->channel, incident, &own);
        if (*message && wf_channel_of(p->channel)->incident_room == WF_ROOM_CHANNEL)
            wf_chat_put_action(op, room, WF__CHAT_ACTION__PIN, incident, 0, "");
    }
}

// The channel of a duplicate hears how the incident that it was merged into has ended.
static void tell_duplicates(struct wf_op *op, const Wf__Event *e)
{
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
        WF_EACH_CHAT (chat) {
            const char *room = wf_room_own(op, chat, (uint64_t)all[i]);
            if (room)
                wf_chat_offer(op, room, WF_CHAT_LINE, 0,
                              wf_arena_printf(op->arena,
                                              "%s was merged into %s, which is now resolved.",
                                              inc->id, e->incident_id));
        }
    }
}

// From schema 9, a change of role mentions everybody only in the incident's own channel.
static const char *announcement_for(struct wf_op *op, const char *room, const Wf__Event *e,
                                    const char *text)
{
    static const char everybody[] = "@all: ";

    if (e->what_case != WF__EVENT__WHAT_ROLE || !wf_has_schema(op, WF_SCHEMA_9) ||
        strncmp(text, everybody, strlen(everybody)) != 0)
        return text;
    const struct wf_rooms own = wf_rooms_of(op, wf_incident_number(e->incident_id), false);
    return wf_rooms_have(&own, room) ? text : text + strlen(everybody);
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
    wf_rooms_prefer_threads(&r);
    const char *text =
        declared ? wf_arena_printf(op->arena, "%sNew: %s%s%s", e->drill ? WF_DRILL_MARK : "",
                                   e->text, r.own ? ". Its channel is " : "", r.own ? r.own : "")
                 : wf_arena_printf(op->arena, "%s (%s)", e->announcement, e->incident_id);
    for (size_t i = 0; i < r.n; i++)
        if (wf_chat_offer(op, r.name[i], WF_CHAT_LINE, 0,
                          announcement_for(op, r.name[i], e, text)) &&
            wf_has_schema(op, WF_SCHEMA_6))
            wf_db_run(&op->s->db,
                      "UPDATE chat_queue SET n = ? WHERE id = (SELECT max(id) FROM chat_queue)",
                      "i", (int64_t)e->seq);
}

// Only the bot that has created a channel is a member of it, and can edit its own brief.
void wf_chat_action_aim(struct wf_op *op, const char *room, Wf__Page *p)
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
        p->text = wf_chat_take_invited(op, room, p->text);
    if (action == WF__CHAT_ACTION__EVENT || action == WF__CHAT_ACTION__LINK_CHANNEL ||
        !wf_incident_channel_read(&op->s->db, op->arena, p->channel, p->post->incident, &own))
        return;
    if (wf_db_int(&op->s->db, 0, "SELECT channel FROM providers WHERE name = ?", "s",
                  own.provider) == p->channel)
        p->provider = own.provider;
    if (action == WF__CHAT_ACTION__BRIEF || action == WF__CHAT_ACTION__PIN)
        p->post->message = own.brief;
}

bool wf_chat_creates_channel(struct wf_op *op, Wf__Page *p)
{
    uint64_t incident = wf_incident_number(p->post->address);
    struct wf_incident_channel own;

    if (incident == 0 || !wf_has_schema(op, WF_SCHEMA_4) ||
        !wf_incident_channel_read(&op->s->db, op->arena, p->channel, incident, &own) || *own.id)
        return false;
    p->post->action = WF__CHAT_ACTION__CREATE_CHANNEL;
    p->post->incident = incident;
    return true;
}
