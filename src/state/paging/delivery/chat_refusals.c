// SPDX-License-Identifier: Apache-2.0
#include "state/paging/delivery/chat_refusals.h"

#include <string.h>

#include "state/core/db/rows.h"
#include "state/core/queries/reader.h"
#include "state/core/streaks.h"
#include "state/incident/incident.h"
#include "state/paging/delivery/chat_queue.h"
#include "state/paging/delivery/chat_rooms.h"
#include "state/paging/delivery/outbox.h"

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
        wf_chat_put_back(op, room, p);
        wf_db_run(db,
                  "DELETE FROM chat_queue WHERE room = ? AND (kind = ? OR kind > ? AND kind <> ?)",
                  "siii", room, (int64_t)WF_CHAT_EDIT, (int64_t)WF_CHAT_ACTION,
                  (int64_t)WF_CHAT_ACTION + WF__CHAT_ACTION__EVENT);
        wf_chat_move(op, room, to);
    }
    struct wf_rooms told = {.n = 0};
    wf_rooms_add(&told, to);
    wf_rooms_add(&told, general ? wf_room_in(op, c, general->chat_channel) : NULL);
    for (size_t i = 0; i < told.n; i++)
        wf_chat_offer(op, told.name[i], WF_CHAT_LINE, 0, text);
}

// People archive the channels of resolved incidents.
static bool is_of_resolved_incident(struct wf_db *db, const char *channel)
{
    return wf_db_int(db, 0, "SELECT state FROM incidents WHERE id = ?", "i",
                     (int64_t)wf_incident_of_channel(db, channel)) == WF__INCIDENT_STATE__RESOLVED;
}

void wf_chat_track_refusals(struct wf_op *op, const Wf__Page *p, const char *room, bool arrived)
{
    struct wf_db *db = &op->s->db;
    const Wf__Attempt *last = p->n_attempts > 0 ? p->attempts[p->n_attempts - 1] : NULL;

    if (!arrived && is_refused_by_channel(p))
        leave_lost_channel(op, p, room);
    if (!wf_has_schema(op, WF_SCHEMA_5) || p->post->group ||
        p->post->action == WF__CHAT_ACTION__INVITE)
        return;
    if (arrived || wf_room_is_abandoned(db, room) || is_of_resolved_incident(db, p->post->address))
        wf_streak_forget(op, WF_STREAK_CHAT, room);
    else if (last && last->outcome == WF__OUTCOME__REFUSED &&
             !wf_db_int(db, 1, "SELECT failing FROM conditions WHERE provider = ?", "s",
                        last->provider))
        wf_streak_add_page(op, WF_STREAK_CHAT, room, (int64_t)p->number);
}

const char *wf_state_chat_failure(struct wf_state_reader *r, struct wf_arena *a, int64_t page)
{
    const Wf__Page *p = wf_outbox_read(r->db, a, page);
    bool found = wf_reader_finish(r, WF_OK, NULL) == WF_OK && p && p->n_attempts > 0;

    return found ? p->attempts[p->n_attempts - 1]->detail : NULL;
}
