// SPDX-License-Identifier: Apache-2.0
#include "state/paging/delivery/chat_refusals.h"

#include "state/core/queries/reader.h"
#include "state/core/streaks.h"
#include "state/paging/delivery/chat_rooms.h"
#include "state/paging/delivery/outbox.h"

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
