// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_post.h"
#include "state/chat/messages/chat_places.h"
#include "state/chat/messages/incident_channel.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/chat/messages/chat_cards.h"
#include "state/chat/messages/chat_edits.h"
#include "state/chat/messages/chat_groups.h"
#include "state/chat/messages/chat_incidents.h"
#include "state/chat/messages/chat_matches.h"
#include "state/chat/messages/chat_prompts.h"
#include "state/chat/messages/chat_queue.h"
#include "state/chat/messages/chat_refusals.h"
#include "state/chat/messages/chat_rooms.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"
#include "state/outages/symptom_posts.h"
#include "state/chat/messages/team_posts.h"
#include "state/degraded/updates.h"

void wf_chat_say(struct wf_op *op, const char *channel, const char *text)
{
    const char *room = wf_room_named(op, channel);

    if (room)
        wf_chat_offer(op, room, WF_CHAT_LINE, 0, text);
}

void wf_chat_tell_all(struct wf_op *op, const char *channel, const char *text)
{
    struct wf_rooms r = wf_rooms_of(op, 0, true);

    wf_rooms_add(&r, wf_room_named(op, channel));
    for (size_t i = 0; i < r.n; i++)
        wf_chat_offer(op, r.name[i], WF_CHAT_LINE, 0, text);
}

void wf_chat_say_in(struct wf_op *op, uint64_t incident, const char *text)
{
    if (!op->s->chat)
        return;
    struct wf_rooms r = wf_rooms_of(op, incident, false);
    for (size_t i = 0; i < r.n; i++)
        wf_chat_offer(op, r.name[i], WF_CHAT_LINE, 0, text);
}

const char *wf_chat_members(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                            const char *users)
{
    const char *ids = "";

    for (char *rest = wf_arena_text(a, users), *user; (user = strsep(&rest, " "));) {
        const Wf__Contact *c = wf_chat_account_of(db, a, chat, user);
        if (c)
            ids = wf_arena_printf(a, "%s%s%s", ids, *ids ? "," : "", c->address);
    }
    return ids;
}

void wf_chat_locate(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    const Wf__Page *p = d->page;
    Wf__ChatAction action = p->post ? p->post->action : WF__CHAT_ACTION__UNSPECIFIED;

    if (!wf_channel_of(p->channel)->has_places || !d->provider)
        return;
    d->service_url = wf_chat_service_url(db, a, d->provider->name);
    if (action == WF__CHAT_ACTION__PROMPT) {
        const Wf__Contact *c = wf_contact_read(db, a, wf_contact_number(d->address));
        d->address = c ? c->address : "";
    } else if (action == WF__CHAT_ACTION__CREATE_CHANNEL) {
        d->address = wf_chat_channel_id(db, a, p->channel, wf_incident_threads_in(d->provider));
    } else if (p->contact == 0) {
        d->address = wf_chat_channel_id(db, a, p->channel, d->address);
    }
}

bool wf_chat_gives_up(const Wf__Page *p, int64_t pause_ms)
{
    Wf__ChatAction action = p->post ? p->post->action : WF__CHAT_ACTION__UNSPECIFIED;

    return (action == WF__CHAT_ACTION__CREATE_CHANNEL || action == WF__CHAT_ACTION__INVITE ||
            action == WF__CHAT_ACTION__PIN) &&
           (p->n_attempts >= WF_ATTEMPTS_MINOR || pause_ms > WF_ATTEMPT_MS);
}

// Completes a page that was taken from the room's queue. False if it is no longer wanted.
static bool aim(struct wf_op *op, const char *room, Wf__Page *p)
{
    if (p->post->action == WF__CHAT_ACTION__PROMPT)
        return wf_chat_prompt_aim(op, p);
    if (p->post->action == WF__CHAT_ACTION__TEAM_POST)
        wf_team_post_aim(op, room, p);
    else if (p->post->action)
        wf_chat_action_aim(op, room, p);
    if (p->alert != 0)
        wf_chat_card_aim(op, room, p);
    return true;
}

void wf_chat_fall_due(struct wf_op *op, const char *room)
{
    Wf__Channel c = wf_room_chat(op, room);

    if (!c)
        return;
    Wf__Page *p = wf_chat_page_new(op, c);
    p->post->address = room + strlen(wf_room_prefix(c));
    bool creates = wf_chat_creates_channel(op, p);
    if (creates ? op->s->alone != NULL : !wf_chat_take(op, room, p))
        return;
    if (!wf_update_prepare_event(op, p, p->post->event, room) || !aim(op, room, p)) {
        wf_chat_wake(op, room);
    } else if (wf_post_is_edit(p->post) && wf_chat_has_edit_queue(op, c)) {
        wf_chat_edit_queue_page(op, p);
        wf_chat_wake(op, room);
    } else {
        wf_mark_set(&op->s->db, WF_MARK_POSTING, room, "", (int64_t)p->number);
        wf_outbox_send(op, p, p->post->routine ? room : "", 0);
    }
}

void wf_chat_over(struct wf_op *op, const Wf__Page *p, const char *provider, const char *message)
{
    struct wf_db *db = &op->s->db;
    const char *room = wf_room_in(op, p->channel, p->post->address);
    int pause_ms = wf_channel_of(p->channel)->chat_pause_ms;

    if (wf_chat_edit_over(op, p, *provider != '\0'))
        return;
    if (wf_mark(db, WF_MARK_POSTING, room, "") != (int64_t)p->number)
        return; // a late report
    if (*provider)
        wf_update_arrived(op, p);
    wf_chat_track_refusals(op, p, room, *provider != '\0');
    // A card keeps its first ID. Matrix, for example, gives each edit an ID that cannot be edited.
    if (*provider && *p->post->message &&
        (!wf_is_chat(p->channel) || wf_has_schema(op, WF_SCHEMA_10)))
        message = p->post->message;
    // After an edit that has failed, the next one posts a new card: somebody may have deleted it.
    if (p->post->card)
        wf_db_run(db,
                  "UPDATE chat_cards SET provider = ?, message = ? WHERE alert = ? AND room = ?",
                  "ssis", *message ? provider : "", message, (int64_t)p->alert, room);
    wf_mark_set(db, WF_MARK_POSTING, room, "", 0);
    wf_due_set(op, WF_DUE_CHAT, room, op->time + (pause_ms ? pause_ms : WF_CHAT_PAUSE_MS));
    if (p->post->group)
        wf_chat_group_over(op, p, room, *provider != '\0');
    else if (p->post->action == WF__CHAT_ACTION__PROMPT)
        wf_chat_prompt_over(op, p, provider, message);
    else if (p->post->action == WF__CHAT_ACTION__TEAM_POST)
        wf_team_post_over(op, room, p, provider, message);
    else if (p->post->action == WF__CHAT_ACTION__SYMPTOMS)
        wf_symptom_post_over(op, room, p, provider, message);
    else if (p->post->action)
        wf_chat_action_over(op, p, room, message);
}
