// SPDX-License-Identifier: Apache-2.0
#include "state/chat/forms/chat_menus.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "proto/names.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/commands/chat_verbs.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/oncall/time_off.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/cover_messages.h"
#include "state/chat/messages/shift_chat.h"

void wf_chat_alert_menu(struct wf_db *db, struct wf_arena *a, Wf__ChatCard *card,
                        const Wf__Alert *m)
{
    const struct wf_verb *v;

    for (size_t i = 0; (v = wf_verb_at(i)); i++) {
        if (!v->label || (v->applies && !v->applies(db, a, m)))
            continue;
        Wf__ChatChoice *choice = WF_NEW(a, Wf__ChatChoice, wf__chat_choice__init);
        choice->label = v->label;
        choice->value = v->name;
        card->choices = wf_arena_grow(a, card->choices, card->n_choices++, choice);
    }
    wf_chat_button(a, card, "More actions", "%s", m->id)->menu = true;
}

void wf_chat_cover_buttons(struct wf_arena *a, Wf__ChatCard *card, const char *request)
{
    wf_chat_button(a, card, "Accept", "accept %s", request)->primary = true;
    wf_chat_button(a, card, "Decline", "decline %s", request);
}

void wf_chat_note_button(struct wf_arena *a, Wf__ChatCard *card, const char *schedule)
{
    wf_chat_button(a, card, "Leave a note", "handoff %s note", schedule);
}

const Wf__Override *wf_chat_override(struct wf_db *db, struct wf_arena *a, const char *id,
                                     wf_unix_ms at)
{
    return wf_rows_doc(db, a, &wf__override__descriptor,
                       wf_db_query(db, "SELECT doc FROM overrides WHERE id = ? AND ends_at > ?",
                                   "ii", (int64_t)wf_id_number("ovr-", id), at));
}

static Wf__ChatCard *card_of(struct wf_arena *a, Wf__Delivery *d)
{
    if (!d->card)
        d->card = WF_NEW(a, Wf__ChatCard, wf__chat_card__init);
    return d->card;
}

// Several requests in one message are those of somebody's time off. A reminder is about one schedule.
static void complete_cover_request(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    const Wf__Page *p = d->page;
    bool several;
    const char *id = wf_cover_request_in(a, p->text, &several);
    const Wf__Override *o = id ? wf_chat_override(db, a, id, 0) : NULL;

    if (!o || !o->offered)
        return;
    const char *time_off = several ? wf_time_off_of(db, a, o) : "";
    if (*time_off && p->notice_kind == WF__NOTICE_KIND__COVER_REMINDER)
        time_off = wf_arena_printf(a, "%s %s", time_off, o->schedule);
    wf_chat_cover_buttons(a, card_of(a, d), *time_off ? time_off : o->id);
}

static bool is_leaving(const Wf__Page *p)
{
    if (p->notice_kind == WF__NOTICE_KIND__SHIFT_ENDING)
        return true;
    if (p->facts && p->facts->n_changed_periods > 0) {
        const Wf__ChangedPeriod *first = p->facts->changed_periods[0];
        return first->immediate && !first->gained && first->n_other_users > 0 &&
               strcmp(first->schedule, p->facts->id) == 0;
    }
    if (p->notice_kind != WF__NOTICE_KIND__SHIFT_CHANGE || !p->facts || p->facts->n_to_users == 0)
        return false;
    for (size_t i = 0; i < p->facts->n_from_users; i++)
        if (strcmp(p->facts->from_users[i], p->user) == 0)
            return true;
    return false;
}

void wf_chat_complete_menus(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    const Wf__Page *p = d->page;
    const Wf__Alert *m = d->alert;
    bool shows_alert = p->post ? p->post->card : p->kind == WF__PAGE_KIND__ALERT && p->alerts <= 1;

    if (!wf_is_chat(p->channel) || wf_schema_version(db) < WF_SCHEMA_9)
        return;
    if (m && shows_alert && *m->service && m->state != WF__ALERT_STATE__RESOLVED)
        wf_chat_alert_menu(db, a, card_of(a, d), m);
    else if (is_leaving(p) && wf_channel_of(p->channel)->page_buttons)
        wf_chat_note_button(a, card_of(a, d), p->facts->id);
    else if (wf_page_may_ask_for_cover(p))
        complete_cover_request(db, a, d);
}
