// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/chat_alert.h"

#include <stddef.h>

#include "base/arena.h"
#include "delivery/notify/chat_card.h"
#include "delivery/notify/provider.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_post.h"
#include "domain/pager/outage_text.h"
#include "domain/wording/page_facts.h"
#include "proto/arena.h"

static struct wf_alert_actions answers(const struct wf_letter *l, bool heard)
{
    const Wf__Delivery *d = l->delivery;
    const Wf__Alert *a = d->alert;
    bool card = wf_page_is_card(d), call = !*a->service;
    const struct wf_channel_info *chat = wf_channel_of(d->page->channel);
    bool direct = chat->page_buttons && chat->is_member(d->address);
    struct wf_alert_actions out = {.commands = d->card};

    if (!heard || !l->token || (!card && !l->words.button) || l->provider->one_way ||
        a->state == WF__ALERT_STATE__RESOLVED || !(card || direct))
        return out;
    const char *all = wf_facts_scope(l->arena, &l->words.facts);
    const char *verb = wf_alert_is_request(a) ? "Accept"
                       : wf_alert_question(a) ? wf_alert_question(a)->yes
                                              : "Acknowledge";
    if (card ? call || a->state != WF__ALERT_STATE__ACKNOWLEDGED : !d->edit || !d->edit->answered)
        out.acknowledge = card ? wf_arena_printf(l->arena, "%s%s", verb, all) : l->words.button;
    if (!call && d->page->alerts <= 1)
        out.resolve = wf_arena_printf(l->arena, "Resolve%s", all);
    return out;
}

// Returns the delivery's card with Decline as its first button. Escalating a request declines it.
static const Wf__ChatCard *with_decline(const struct wf_letter *l, const char *label)
{
    const Wf__Delivery *d = l->delivery;
    Wf__ChatCard *card = wf_arena_message(l->arena, &wf__chat_card__descriptor);
    Wf__ChatButton *decline = wf_arena_message(l->arena, &wf__chat_button__descriptor);

    if (d->card)
        *card = *d->card;
    decline->label = label;
    decline->command = wf_arena_printf(l->arena, "escalate %s", d->alert->id);
    card->buttons = wf_arena_grow(l->arena, NULL, 0, decline);
    for (card->n_buttons = 1; d->card && card->n_buttons <= d->card->n_buttons; card->n_buttons++)
        card->buttons = wf_arena_grow(l->arena, card->buttons, card->n_buttons,
                                      d->card->buttons[card->n_buttons - 1]);
    return card;
}

struct wf_alert_actions wf_alert_actions(const struct wf_letter *l, bool heard)
{
    const Wf__Delivery *d = l->delivery;
    struct wf_alert_actions out = answers(l, heard);
    const struct wf_alert_question *question = wf_alert_question(d->alert);
    const char *decline = question                        ? question->no
                          : wf_alert_is_request(d->alert) ? "Decline"
                                                          : NULL;

    if (decline && (out.acknowledge || out.resolve) && d->page->alerts <= 1)
        out.commands = with_decline(l, decline);
    return out;
}

Wf__ChatTone wf_alert_tone(const Wf__Delivery *d)
{
    Wf__ChatTone tone = d->edit                                         ? d->edit->tone
                        : wf_alert_end_is_in_doubt(d->alert)            ? WF__CHAT_TONE__UNSPECIFIED
                        : d->alert->state == WF__ALERT_STATE__RESOLVED  ? WF__CHAT_TONE__HEALTHY
                        : d->alert->state != WF__ALERT_STATE__TRIGGERED ? WF__CHAT_TONE__AT_RISK
                                                                        : WF__CHAT_TONE__URGENT;

    return d->alert->urgency == WF__URGENCY__LOW && tone != WF__CHAT_TONE__HEALTHY
               ? WF__CHAT_TONE__UNSPECIFIED
               : tone;
}

const char *wf_page_status_line(const struct wf_letter *l)
{
    const Wf__PageEdit *edit = l->delivery->edit;

    return edit ? edit->status : l->words.urgent ? NULL : "Low urgency";
}

Wf__ChatAction wf_chat_action(const struct wf_letter *l)
{
    const Wf__ChatPost *post = l->delivery->page->post;

    return post ? post->action : WF__CHAT_ACTION__UNSPECIFIED;
}

// Where buttons are missing, the text has the commands to type.
const char *wf_chat_action_text(const struct wf_letter *l)
{
    const Wf__Page *p = l->delivery->page;
    const char *title = l->words.title, *command = wf_channel_of(p->channel)->command;
    unsigned long long incident = p->post->incident;

    switch (p->post->action) {
    case WF__CHAT_ACTION__SYMPTOMS:
        return *l->words.text && !wf_card_has_actions(l)
                   ? wf_arena_printf(l->arena, "%s\n%s", title, l->words.text)
                   : title;
    case WF__CHAT_ACTION__PROMPT:
        return wf_card_has_actions(l) || *p->post->message
                   ? title
                   : wf_arena_printf(l->arena, "%s\n%s answer INC-%llu TEXT, or %s later INC-%llu",
                                     title, command, incident, command, incident);
    case WF__CHAT_ACTION__LINK_CHANNEL:
    case WF__CHAT_ACTION__CREATE_CHANNEL: // a thread begins with the brief
    case WF__CHAT_ACTION__BRIEF:          // it is edited, so it is no repeat
        return p->text;
    default:
        return title;
    }
}

bool wf_chat_shows_card(const struct wf_letter *l)
{
    return l->delivery->card && (wf_chat_action(l) || !l->delivery->alert);
}

const char *wf_chat_earlier(const struct wf_letter *l)
{
    const Wf__ChatPost *post = l->delivery->page->post;
    const char *id = l->delivery->edit ? l->delivery->edit->message : post ? post->message : "";

    return *id ? id : NULL;
}

bool wf_chat_is_edit(const struct wf_letter *l)
{
    return l->delivery->edit || wf_post_is_edit(l->delivery->page->post);
}

// query/wording/page_edit.h has replaced any other EDIT_PAGE.
bool wf_chat_edit_is_lost(const struct wf_letter *l, struct wf_fate *f)
{
    if (wf_chat_action(l) != WF__CHAT_ACTION__EDIT_PAGE)
        return false;
    wf_fate_set(f, WF__OUTCOME__REFUSED, "the page is no longer stored");
    return true;
}
