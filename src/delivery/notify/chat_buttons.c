// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/chat_buttons.h"

#include "delivery/notify/chat_card.h"
#include "delivery/notify/chat_message.h"
#include "domain/pager/alert_kind.h"
#include "proto/arena.h"

static bool is_slack(const struct wf_letter *l)
{
    return l->delivery->page->channel == WF__CHANNEL__SLACK;
}

// inbound/replies/chat_input.h reads what comes back.
static json_t *button(const struct wf_letter *l, const char *word, const char *label)
{
    if (is_slack(l))
        return wf_slack_button(word, label, l->token);
    return json_pack("{ss ss ss s{ss+ s{ss ss}}}", "type", "button", "id", word, "name", label,
                     "integration", "url", l->public_url, "/chat/button", "context", "name", word,
                     "value", l->token);
}

static json_t *response_buttons(const struct wf_letter *l, bool heard)
{
    const Wf__Delivery *d = l->delivery;
    const Wf__Alert *a = d->alert;
    bool card = wf_page_is_card(d), call = !*a->service;
    bool direct = is_slack(l) && (*d->address == 'U' || *d->address == 'W');
    json_t *actions = json_array();
    if (!heard || !l->token || (!card && !l->words.button) || l->provider->one_way ||
        a->state == WF__ALERT_STATE__RESOLVED || !(card || direct))
        return actions;
    const char *all = wf_facts_scope(l->arena, &l->words.facts);
    const char *verb = wf_alert_is_request(a) ? "Accept"
                       : wf_alert_question(a) ? wf_alert_question(a)->yes
                                              : "Acknowledge";
    if (card ? call || a->state != WF__ALERT_STATE__ACKNOWLEDGED : !d->edit || !d->edit->answered)
        json_array_append_new(
            actions, button(l, "ack",
                            card ? wf_arena_printf(l->arena, "%s%s", verb, all) : l->words.button));
    if (!call && d->page->alerts <= 1)
        json_array_append_new(actions,
                              button(l, "resolve", wf_arena_printf(l->arena, "Resolve%s", all)));
    return actions;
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

json_t *wf_alert_buttons(const struct wf_letter *l, bool heard)
{
    const Wf__Delivery *d = l->delivery;
    json_t *actions = response_buttons(l, heard);
    const struct wf_alert_question *question = wf_alert_question(d->alert);
    const char *decline = question                        ? question->no
                          : wf_alert_is_request(d->alert) ? "Decline"
                                                          : NULL;
    bool can_accept = decline && json_array_size(actions) > 0 && d->page->alerts <= 1;
    json_t *commands = wf_card_actions(l, can_accept ? with_decline(l, decline) : d->card);
    json_array_extend(actions, commands);
    json_decref(commands);
    return actions;
}
