// SPDX-License-Identifier: Apache-2.0
#include "state/paging/delivery/chat_cards.h"

#include <string.h>

#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/core/resources/things.h"
#include "state/paging/delivery/chat.h"
#include "state/paging/delivery/chat_incidents.h"
#include "state/paging/delivery/chat_queue.h"
#include "state/paging/delivery/chat_rooms.h"

enum { NAMES_SHOWN = 10 };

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
    wf_chat_invite(op, incident, c->user, c->n);
    for (size_t i = 0; i < r.n; i++) {
        const char *room = r.name[i];
        if (wf_chat_waits(op, room, WF_CHAT_CARD, a->number))
            continue; // it will show these people, too
        if (wf_db_int(db, 0, "SELECT 1 FROM chat_cards WHERE alert = ? AND room = ?", "is",
                      a->number, room))
            wf_chat_offer(op, room, WF_CHAT_REPLY, a->number, comes_to(op, a, c));
        else if (wf_chat_offer(op, room, WF_CHAT_CARD, a->number, ""))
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
        if (!wf_chat_waits(op, room, WF_CHAT_CARD, a->number) &&
            !wf_chat_waits(op, room, WF_CHAT_EDIT, a->number))
            wf_chat_put(op, room, WF_CHAT_EDIT, a->number, "");
    }
}

void wf_chat_card_aim(struct wf_op *op, const char *room, Wf__Page *p)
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
    if (!wf_chat_waits(op, room, WF_CHAT_EDIT, alert) &&
        !wf_chat_waits(op, room, WF_CHAT_REPLY, alert))
        wf_db_run(db,
                  "DELETE FROM chat_cards WHERE alert = ?1 AND room = ?2"
                  " AND NOT EXISTS(SELECT 1 FROM open_alerts WHERE id = ?1)",
                  "is", alert, room);
}
