// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/teams/page_card.h"

#include <jansson.h>
#include <stddef.h>

#include "base/arena.h"
#include "delivery/notify/chat_alert.h"
#include "delivery/notify/chat_card.h"
#include "delivery/notify/chat_links.h"
#include "delivery/notify/chat_message.h"
#include "delivery/notify/message.h"
#include "delivery/notify/provider.h"
#include "delivery/notify/teams/card_parts.h"
#include "delivery/notify/teams/cards.h"
#include "delivery/notify/teams/connector.h"
#include "domain/pager/alert_status.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_post.h"
#include "domain/wording/describe.h"
#include "domain/wording/page_facts.h"

// A workflow's message has about 28 KB, of which escapes and each line's JSON take their share.
enum { ONE_WAY_TEXT_MAX = 4000, ONE_WAY_LINES_MAX = 30, TITLE_MAX = 1200 };

// True if the message shows an alert as it stands. A notice says in its own words what has happened.
static bool shows_alert(const struct wf_letter *l)
{
    return l->delivery->alert && (wf_page_is_card(l->delivery) || l->words.button);
}

// Returns "Acknowledged: disk full (ALT-4 Runtime, critical)".
static const char *headline_of(const struct wf_letter *l, bool with_state)
{
    const Wf__Alert *m = l->delivery->alert;
    const char *title = wf_arena_cut(l->arena, wf_chat_title(l), TITLE_MAX);

    if (!with_state || !shows_alert(l) || wf_alert_status(m) == WF_ALERT_PENDING)
        return title;
    return wf_arena_printf(l->arena, "%s: %s", wf_alert_status_word(m, true), title);
}

static const char *unescaped(const struct wf_letter *l, const char *text)
{
    (void)l;
    return text;
}

static const char *text_of(const struct wf_letter *l, bool with_state, unsigned without, size_t max)
{
    return wf_arena_printf(l->arena, "%s\n%s", headline_of(l, with_state),
                           wf_chat_lines(l, without, unescaped, WF_LINKS_BUTTONS, max));
}

static Wf__ChatTone tone_of(const struct wf_letter *l)
{
    const Wf__Delivery *d = l->delivery;

    return wf_chat_shows_card(l) ? d->card->tone
           : shows_alert(l) || (d->alert && wf_fact_find(&l->words.facts, WF_FACT_NEWS))
               ? wf_alert_tone(d)
               : WF__CHAT_TONE__UNSPECIFIED;
}

// Appends the page's own link with that label, and then the links to the console, the runbook and the source.
static void add_links(const struct wf_letter *l, json_t *links, const char *label)
{
    struct wf_chat_link console = wf_message_chat_link(l->arena, l->delivery, l->console_url);
    struct wf_named_links named = wf_chat_links(l);

    if (*l->words.link)
        wf_teams_add_link(links, l->words.duty ? l->words.duty : label, l->words.link);
    if (console.url)
        wf_teams_add_link(links, console.label, console.url);
    for (size_t i = 0; i < named.n; i++)
        wf_teams_add_link(links, named.at[i].name, named.at[i].url);
}

json_t *wf_teams_one_way_card(const struct wf_letter *l)
{
    json_t *body = json_array(), *links = json_array();

    wf_teams_add_lines(
        l, body,
        wf_teams_add_headline(l, body, text_of(l, true, 0, ONE_WAY_TEXT_MAX), NULL, tone_of(l)),
        ONE_WAY_LINES_MAX);
    add_links(l, links, l->words.button ? l->words.button : "Open");
    return wf_teams_card("1.2", body, links);
}

static void add_thread_link(const struct wf_letter *l, json_t *links)
{
    struct wf_arena *a = l->arena;
    const char *thread = l->delivery->incident_channel;
    const char *root = wf_teams_encode(a, wf_thread_root(thread));

    if (*root)
        wf_teams_add_link(
            links, "Open the thread",
            wf_arena_printf(
                a, "https://teams.microsoft.com/l/message/%s/%s?tenantId=%s&parentMessageId=%s",
                wf_teams_encode(a, wf_thread_channel(a, thread)), root,
                wf_teams_encode(a, l->provider->tenant_id), root));
}

static struct wf_alert_actions actions_of(const struct wf_letter *l)
{
    if (wf_chat_shows_card(l))
        return (struct wf_alert_actions){.commands = l->delivery->card};
    return shows_alert(l) ? wf_alert_actions(l, wf_card_has_actions(l))
                          : (struct wf_alert_actions){0};
}

static json_t *buttons_of(const struct wf_letter *l, struct wf_alert_actions actions)
{
    json_t *buttons = json_array();

    if (actions.acknowledge)
        json_array_append_new(buttons, wf_teams_button(actions.acknowledge, "ack",
                                                       json_pack("{ss}", "token", l->token), true));
    if (actions.resolve)
        json_array_append_new(buttons,
                              wf_teams_button(actions.resolve, "resolve",
                                              json_pack("{ss}", "token", l->token), false));
    wf_teams_add_commands(l, buttons, actions.commands);
    return buttons;
}

// A person's page has its status in a line of its own, and begins with the problem, which a lock screen shows.
json_t *wf_teams_bot_message(const struct wf_letter *l)
{
    const Wf__Delivery *d = l->delivery;
    const struct wf_alert_actions actions = actions_of(l);
    bool card = wf_page_is_card(d), page = shows_alert(l) && !card && !wf_chat_shows_card(l);
    bool needs_link = l->words.button && !actions.acknowledge && !(d->edit && d->edit->answered);
    const char *text = wf_chat_action(l)
                           ? wf_chat_action_text(l)
                           : text_of(l, card, needs_link && !*l->words.link ? 0 : WF_FACT_ANSWER,
                                     WF_TEAMS_TEXT_MAX);
    json_t *body = json_array(), *links = json_array();

    wf_teams_add_lines(
        l, body,
        wf_teams_add_headline(l, body, text, page ? wf_page_status_line(l) : NULL, tone_of(l)),
        WF_TEAMS_LINES_MAX);
    add_thread_link(l, links);
    add_links(l, links, needs_link ? l->words.button : WF_TEAMS_OPEN_LABEL);
    if (wf_chat_shows_card(l)) {
        wf_teams_add_facts(l, body, d->card, (struct wf_time_zone){0});
        wf_teams_add_card_link(l, links, d->card);
    }
    wf_teams_add_buttons(body, buttons_of(l, actions));
    json_t *activity = wf_teams_activity(l, text, wf_teams_card(WF_TEAMS_BOT_CARDS, body, links));
    if (l->words.urgent && !d->edit && wf_channel_of(d->page->channel)->is_member(d->address))
        json_object_set_new(activity, "channelData", // lists it in the person's activity feed too
                            json_pack("{s{sb}}", "notification", "alert", true));
    return activity;
}
