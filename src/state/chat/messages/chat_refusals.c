// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_refusals.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_post.h"
#include "state/chat/messages/chat_places.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/core/queries/reader.h"
#include "state/core/streaks.h"
#include "state/incident/incident.h"
#include "state/chat/messages/chat_queue.h"
#include "state/chat/messages/chat_rooms.h"
#include "state/outbox/outbox.h"

// True if the channel itself has refused the page: it is archived or deleted, or the bot was removed.
// An edit can fail for reasons of its own, and the message after a failed edit is a new post.
// From schema 9, a refused reply does not count either, because a channel may forbid only threads.
static bool is_refused_by_channel(const struct wf_op *op, const Wf__Page *p)
{
    const Wf__ChatPost *post = p->post;
    bool in_thread = *post->message && wf_has_schema(op, WF_SCHEMA_9);
    bool posts = post->action == WF__CHAT_ACTION__BRIEF || post->card ? !*post->message
                 : post->action ? post->action == WF__CHAT_ACTION__EVENT
                                : !post->group && !in_thread;

    return posts && p->n_attempts > 0 && p->attempts[p->n_attempts - 1]->recipient_specific;
}

// Sends a refused post to the general channel, unless that gets it anyway, as it does cards and announcements.
static void forward(struct wf_op *op, const Wf__Page *p, const char *general)
{
    const Wf__ChatPost *post = p->post;

    if (post->action == WF__CHAT_ACTION__EVENT)
        wf_chat_put_action(op, general, post->action, post->incident, post->event, "");
    else if (!post->action && p->alert == 0 && post->event == 0)
        wf_chat_offer(op, general, WF_CHAT_LINE, 0, p->text);
}

// Moves an open incident from a channel that has refused the page to a prepared channel, with all
// that it has not shown. If there is none, the incident stays, and the general channel is told once.
// From schema 9, that channel also gets each refused post.
static void leave_lost_channel(struct wf_op *op, const Wf__Page *p, const char *room)
{
    struct wf_db *db = &op->s->db;
    Wf__Channel c = p->channel;
    uint64_t incident =
        p->post->incident ? p->post->incident : wf_room_holder(op, c, p->post->address);
    int64_t need = wf_room_need(db, (int64_t)incident);

    // Where incidents have threads, a channel is nobody's own.
    if (need == 0 ||
        (wf_channel_of(c)->incident_room == WF_ROOM_THREAD && !*wf_thread_root(p->post->address)))
        return;
    const char *to = wf_room_replace(op, c, p->post->address, incident);
    const char *general = wf_room_general(op, wf_room_hosts(op, c).general);
    bool forwards = !to && general && strcmp(general, room) != 0 &&
                    wf_has_schema(op, WF_SCHEMA_9) && !wf_incident_is_quiet(db, incident);
    if (forwards)
        forward(op, p, general);
    if (!to && wf_mark(db, WF_MARK_CHAT_LOST, room, "told") >= (int64_t)incident)
        return;
    wf_mark_set(db, WF_MARK_CHAT_LOST, room, "told", (int64_t)incident);
    const char *text = wf_arena_printf(
        op->arena, "%sThe %s of INC-%llu refuses posts (%s). %s%s", need == 1 ? WF_DRILL_MARK : "",
        *wf_thread_root(p->post->address) ? "thread" : "channel", (unsigned long long)incident,
        p->attempts[p->n_attempts - 1]->detail,
        to         ? "The incident continues in "
        : forwards ? "Its posts appear here until the channel is restored."
                   : "Restore the channel, or follow the incident in the console.",
        to ? wf_room_title(op, c, to) : "");
    if (to) {
        wf_chat_put_back(op, room, p);
        wf_db_run(db,
                  "DELETE FROM chat_queue WHERE room = ? AND (kind = ? OR kind > ? AND kind <> ?)",
                  "siii", room, (int64_t)WF_CHAT_EDIT, (int64_t)WF_CHAT_ACTION,
                  (int64_t)WF_CHAT_ACTION + WF__CHAT_ACTION__EVENT);
        wf_chat_move(op, room, to);
    }
    struct wf_rooms told = {.n = 0};
    wf_rooms_add(&told, to);
    wf_rooms_add(&told, general);
    for (size_t i = 0; i < told.n; i++)
        wf_chat_offer(op, told.name[i], WF_CHAT_LINE, 0, text);
}

// People archive the channels of resolved incidents.
static bool is_of_resolved_incident(struct wf_db *db, const char *channel)
{
    return wf_db_int(db, 0, "SELECT state FROM incidents WHERE id = ?", "i",
                     (int64_t)wf_incident_of_channel(db, channel)) == WF__INCIDENT_STATE__RESOLVED;
}

// True if the page shows whether its channel takes posts.
static bool tests_channel(const struct wf_op *op, const Wf__ChatPost *post)
{
    if (!wf_has_schema(op, WF_SCHEMA_9))
        return wf_has_schema(op, WF_SCHEMA_5) && !post->group &&
               post->action != WF__CHAT_ACTION__INVITE;
    return wf_post_is_new_message(post) && post->action != WF__CHAT_ACTION__PROMPT;
}

static bool is_channels_fault(struct wf_op *op, const Wf__Attempt *last)
{
    return last->outcome == WF__OUTCOME__REFUSED &&
           ((last->recipient_specific && wf_has_schema(op, WF_SCHEMA_9)) ||
            !wf_db_int(&op->s->db, 1, "SELECT failing FROM conditions WHERE provider = ?", "s",
                       last->provider));
}

void wf_chat_track_refusals(struct wf_op *op, const Wf__Page *p, const char *room, bool arrived)
{
    struct wf_db *db = &op->s->db;

    if (!arrived && is_refused_by_channel(op, p))
        leave_lost_channel(op, p, room);
    if (!tests_channel(op, p->post))
        return;
    if (arrived || wf_room_is_abandoned(db, room) || is_of_resolved_incident(db, p->post->address))
        wf_streak_forget(op, WF_STREAK_CHAT, room);
    else if (p->n_attempts > 0 && is_channels_fault(op, p->attempts[p->n_attempts - 1]))
        wf_streak_add_page(op, WF_STREAK_CHAT, room, (int64_t)p->number);
}

bool wf_chat_spares_provider(const struct wf_op *op, const Wf__Page *p, Wf__Outcome outcome)
{
    return p->post && !wf_post_is_new_message(p->post) && wf_has_schema(op, WF_SCHEMA_9) &&
           (outcome == WF__OUTCOME__REFUSED || outcome == WF__OUTCOME__BUSY);
}

const char *wf_state_chat_failure(struct wf_state_reader *r, struct wf_arena *a, int64_t page)
{
    const Wf__Page *p = wf_outbox_read(r->db, a, page);
    bool found = wf_reader_finish(r, WF_OK, NULL) == WF_OK && p && p->n_attempts > 0;

    return found ? p->attempts[p->n_attempts - 1]->detail : NULL;
}

const char *wf_state_chat_room_name(struct wf_state_reader *r, struct wf_arena *a, const char *room)
{
    const char *name = room;

    WF_EACH_CHAT (chat) {
        const char *prefix = wf_room_prefix(chat);
        if (strncmp(room, prefix, strlen(prefix)) == 0)
            name = wf_arena_printf(a, "%s%s", prefix,
                                   wf_chat_channel_name(r->db, a, chat, room + strlen(prefix)));
    }
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? name : room;
}
