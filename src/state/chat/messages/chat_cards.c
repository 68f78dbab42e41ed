// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_cards.h"

#include <string.h>

#include "domain/pager/match/signal.h"
#include "domain/pager/alert_status.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/private_texts.h"
#include "state/core/resources/things.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_edits.h"
#include "state/chat/messages/chat_incidents.h"
#include "state/chat/messages/chat_pages.h"
#include "state/chat/messages/chat_queue.h"
#include "state/chat/messages/chat_rooms.h"

enum {
    NAMES_SHOWN = 10,
    TEXT_DELAY_MS = 20000, // some sources change the text with every repeat
    HASH_BYTES = 8,
};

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
    bool only_for_commander =
        a->m->kind == WF__ALERT_KIND__SITREP_DUE && wf_has_schema(op, WF_SCHEMA_9);

    if (!op->s->chat || only_for_commander)
        return;
    uint64_t incident = wf_incident_number(a->m->incident_id);
    if (a->service && wf_incident_is_quiet(db, incident))
        incident = 0; // the alert still appears where it would without the incident
    struct wf_rooms r = wf_rooms_of(op, incident, true);
    const Wf__Team *team =
        a->service ? (void *)wf_thing_find(db, op->arena, &wf_kind_team, a->service->team) : NULL;
    if (team)
        wf_rooms_add(&r, wf_room_named(op, team->chat_channel));
    // An alert's card must not hide in a thread. A request belongs to its incident.
    if (a->service)
        wf_rooms_prefer_channels(&r);
    else
        wf_rooms_prefer_threads(&r);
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

// True if the room's queue has nothing more for the alert's card, so that the card is forgotten once it is resolved.
static bool is_done(struct wf_op *op, const char *room, int64_t alert)
{
    return !wf_chat_waits(op, room, WF_CHAT_EDIT, alert) &&
           !wf_chat_waits(op, room, WF_CHAT_REPLY, alert);
}

struct card {
    const char *provider, *message; // both are "" if the card cannot be edited, or not yet
};

static struct card card_in(struct wf_op *op, Wf__Channel chat, const char *room, int64_t alert)
{
    struct wf_db *db = &op->s->db;
    struct card c = {"", ""};
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT provider, message FROM chat_cards JOIN providers"
                    " ON name = provider WHERE alert = ? AND room = ? AND channel = ?",
                    "isi", alert, room, (int64_t)chat);

    if (wf_db_next(db, q))
        c = (struct card){wf_arena_text(op->arena, wf_db_text(q, 0)),
                          wf_arena_text(op->arena, wf_db_text(q, 1))};
    wf_db_done(q);
    return c;
}

// A new text alone is worth no new message where cards cannot be edited.
static void queue_edit(struct wf_op *op, const char *room, int64_t alert, const Wf__Alert *m,
                       bool only_text)
{
    if (wf_chat_waits(op, room, WF_CHAT_CARD, alert) ||
        wf_chat_waits(op, room, WF_CHAT_EDIT, alert))
        return;
    Wf__Channel chat = wf_room_chat(op, room);
    const struct card c = card_in(op, chat, room, alert);
    if (*c.message && wf_chat_has_edit_queue(op, chat)) {
        wf_chat_edit_queue(op,
                           &(struct wf_chat_edit){.chat = chat,
                                                  .subject = alert,
                                                  .text = "",
                                                  .address = room + strlen(wf_room_prefix(chat)),
                                                  .provider = c.provider,
                                                  .message = c.message,
                                                  .minor = only_text});
        if (m->state == WF__ALERT_STATE__RESOLVED && is_done(op, room, alert))
            wf_db_run(&op->s->db, "DELETE FROM chat_cards WHERE alert = ? AND room = ?", "is",
                      alert, room);
    } else if (*c.message || !only_text) {
        wf_chat_put(op, room, WF_CHAT_EDIT, alert, "");
    }
}

// Returns a text that changes whenever the alert's cards must be edited at once.
static const char *state_shown(struct wf_op *op, const Wf__Alert *m)
{
    const Wf__Hold *hold = m->hold;
    bool snoozed = wf_has_schema(op, WF_SCHEMA_10) && wf_alert_status(m) == WF_ALERT_SNOOZED;

    if (!hold && m->ack_hold && m->ack_hold->kind == WF__HOLD_KIND__DEPENDENCY)
        hold = m->ack_hold;
    return wf_arena_printf(op->arena, "%d %d %s %s %s%s", (int)m->state, (int)m->signal->severity,
                           m->acknowledged_by, m->merged_into, hold ? hold->cause : "",
                           snoozed ? " snoozed" : "");
}

// Returns that text, and from schema 9 also "|" and a hash of the rest that a card shows.
static const char *all_shown(struct wf_op *op, const Wf__Alert *m, const char *state)
{
    char hex[WF_HASH_HEX_SIZE];
    uint8_t hash[WF_HASH_SIZE];

    if (!wf_has_schema(op, WF_SCHEMA_9))
        return state;
    const Wf__Signal s = wf_signal_current(m);
    const char *head =
        wf_arena_printf(op->arena, "%d %s %s\n", (int)m->urgency, m->service, s.summary);
    wf_hash_pair(head, strlen(head), s.details, strlen(s.details), hash);
    return wf_arena_printf(op->arena, "%s|%s", state, wf_hex(hash, HASH_BYTES, hex));
}

// with_text: the cards get the alert's new text now. Otherwise that waits for the timer.
static void follow_cards(struct wf_op *op, int64_t alert, const Wf__Alert *m, bool with_text)
{
    static const char next[] =
        "SELECT room, shows FROM chat_cards WHERE alert = ? AND room > ? ORDER BY room";
    struct wf_db *db = &op->s->db;
    const char *room = "", *state = NULL, *shows = NULL;

    for (sqlite3_stmt *q; wf_db_next(db, q = wf_db_query(db, next, "is", alert, room));) {
        room = wf_arena_text(op->arena, wf_db_text(q, 0));
        const char *was = wf_arena_text(op->arena, wf_db_text(q, 1));
        wf_db_done(q);
        if (!shows) {
            state = state_shown(op, m);
            shows = all_shown(op, m, state);
        }
        if (strcmp(was, shows) == 0)
            continue;
        size_t n = strlen(state);
        bool only_text = wf_has_schema(op, WF_SCHEMA_9) && strncmp(was, state, n) == 0 &&
                         (!was[n] || was[n] == '|');
        if (only_text && !with_text) {
            wf_due_by(op, WF_DUE_CHAT_TEXT, wf_due_id(op, alert), op->time + TEXT_DELAY_MS);
            continue;
        }
        wf_db_run(db, "UPDATE chat_cards SET shows = ? WHERE alert = ? AND room = ?", "sis", shows,
                  alert, room);
        queue_edit(op, room, alert, m, only_text);
    }
}

void wf_chat_follow(struct wf_op *op, const struct wf_alert *a)
{
    if (!op->s->chat)
        return;
    follow_cards(op, a->number, a->m, false);
    wf_chat_pages_follow(op, a->number, a->m);
}

void wf_chat_text_fall_due(struct wf_op *op, const char *id)
{
    const Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, wf_due_number(id));

    if (m)
        follow_cards(op, wf_due_number(id), m, true);
}

void wf_chat_card_aim(struct wf_op *op, const char *room, Wf__Page *p)
{
    const struct card c = card_in(op, p->channel, room, (int64_t)p->alert);

    p->provider = c.provider;
    p->post->message = c.message;
    if (is_done(op, room, (int64_t)p->alert))
        wf_db_run(&op->s->db,
                  "DELETE FROM chat_cards WHERE alert = ?1 AND room = ?2"
                  " AND NOT EXISTS(SELECT 1 FROM open_alerts WHERE id = ?1)",
                  "is", (int64_t)p->alert, room);
}
