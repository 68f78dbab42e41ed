// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/teams/cards.h"

#include <jansson.h>
#include <stddef.h>
#include <string.h>

#include "base/arena.h"
#include "delivery/notify/chat_card.h"
#include "delivery/notify/chat_links.h"
#include "delivery/notify/chat_message.h"
#include "delivery/notify/provider.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/teams/card_parts.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/origin.h"
#include "domain/wording/describe.h"
#include "domain/wording/times.h"

enum {
    LINKS_IN_LINE_MAX = 3,
    SUMMARY_MAX = 200,
    BUTTONS_IN_ROW = 4,
    MENU_BUTTONS_MAX = 12, // a longer menu is a list to choose from
    CHOICE_MAX = 75,
};

// --- text ---

// Unlike a TextBlock, a TextRun is not Markdown. Teams still reads <at> and {{DATE()}} in it.
const char *wf_teams_escape(const struct wf_letter *l, const char *s)
{
    return wf_letter_escape(l, s, "<{", (const char *const[]){"<\u200b", "{\u200b"});
}

static json_t *text_run(const struct wf_letter *l, const char *text, bool bold)
{
    return json_pack("{ss ss ss*}", "type", "TextRun", "text", wf_teams_escape(l, text), "weight",
                     bold ? "bolder" : NULL);
}

// The link shows its own address. A screen reader reads the title.
static json_t *link_run(const struct wf_letter *l, const char *url)
{
    return json_pack("{ss ss ss s{ss ss ss}}", "type", "TextRun", "text", wf_teams_escape(l, url),
                     "color", "accent", "selectAction", "type", "Action.OpenUrl", "title",
                     wf_teams_escape(l, url), "url", url);
}

static bool leads_to_watchfire(const struct wf_letter *l, const char *url)
{
    return (l->public_url && wf_same_origin(url, l->public_url)) ||
           (l->console_url && wf_same_origin(url, l->console_url));
}

// Teams makes no links in a TextRun, so only the addresses of Watchfire itself become links.
static void add_runs(const struct wf_letter *l, json_t *runs, const char *line, bool bold)
{
    size_t n, links = 0;

    for (const char *from = line, *url;
         links < LINKS_IN_LINE_MAX && (url = wf_chat_find_url(from, &n)); from = url + n) {
        const char *address = wf_arena_copy(l->arena, url, n);
        if (!leads_to_watchfire(l, address))
            continue;
        if (url > line)
            json_array_append_new(
                runs, text_run(l, wf_arena_copy(l->arena, line, (size_t)(url - line)), bold));
        json_array_append_new(runs, link_run(l, address));
        line = url + n;
        links++;
    }
    if (*line)
        json_array_append_new(runs, text_run(l, line, bold));
}

static json_t *paragraph(json_t *runs, const char *spacing)
{
    return json_pack("{ss ss so}", "type", "RichTextBlock", "spacing", spacing, "inlines", runs);
}

void wf_teams_add_lines(const struct wf_letter *l, json_t *body, const char *text, size_t lines_max)
{
    char *rest = wf_arena_cut(l->arena, text, WF_TEAMS_TEXT_MAX);
    bool after_gap = false;

    for (size_t n = 0; rest && n < lines_max;) {
        const char *line = strsep(&rest, "\n");
        if (*line) {
            json_t *runs = json_array();
            add_runs(l, runs, line, false);
            json_array_append_new(body, paragraph(runs, after_gap ? "medium" : "small"));
            n++;
        }
        after_gap = !*line;
    }
    if ((rest && *rest) || strlen(text) > WF_TEAMS_TEXT_MAX)
        json_array_append_new(
            body,
            paragraph(json_pack("[o]", text_run(l, "… The rest is too long for Teams.", false)),
                      "small"));
}

void wf_teams_add_text(struct wf_arena *a, json_t *body, const char *text)
{
    wf_teams_add_lines(&(struct wf_letter){.arena = a}, body, text, WF_TEAMS_LINES_MAX);
}

const char *wf_teams_add_headline(const struct wf_letter *l, json_t *body, const char *text,
                                  const char *status, Wf__ChatTone tone)
{
    enum { HEADLINE_MAX = 3000 };
    const char *style = tone == WF__CHAT_TONE__URGENT    ? "attention"
                        : tone == WF__CHAT_TONE__AT_RISK ? "warning"
                        : tone == WF__CHAT_TONE__HEALTHY ? "good"
                                                         : "emphasis";
    size_t n = strcspn(text, "\n");
    json_t *items = json_array(), *runs = json_array();

    add_runs(l, runs,
             n > 0 ? wf_arena_cut(l->arena, text, n < HEADLINE_MAX ? n : HEADLINE_MAX)
                   : "Watchfire",
             true);
    json_array_append_new(items, paragraph(runs, "small"));
    if (status)
        wf_teams_add_lines(l, items, status, 1);
    json_array_append_new(body, json_pack("{ss ss sb so}", "type", "Container", "style", style,
                                          "bleed", true, "items", items));
    return text + n + (text[n] == '\n');
}

// A FactSet would read users' text as Markdown. A value that is only a web address, such as a call's, is a link.
void wf_teams_add_facts(const struct wf_letter *l, json_t *body, const Wf__ChatCard *card,
                        struct wf_time_zone zone)
{
    enum { FACT_LINES_MAX = 10 };
    struct wf_audience reader = {.arena = l->arena, .zone = zone};

    for (size_t i = 0; i < card->n_facts; i++) {
        const Wf__ChatFact *fact = card->facts[i];
        const char *value = wf_card_fact_text(l, fact);
        char *rest = wf_arena_printf(
            l->arena, "%s%s%s", value, *value && fact->at_ms ? ", " : "",
            fact->at_ms ? wf_describe_time(&reader, fact->at_ms, WF_TIME_FULL) : "");
        const char *first = strsep(&rest, "\n");
        json_t *runs =
            json_pack("[o]", text_run(l, wf_arena_printf(l->arena, "%s: ", fact->name), true));
        if (!fact->markdown && !fact->at_ms && wf_is_web_url(fact->value))
            json_array_append_new(runs, link_run(l, fact->value));
        else
            add_runs(l, runs, first, false);
        json_array_append_new(body, paragraph(runs, "small"));
        if (rest)
            wf_teams_add_lines(l, body, rest, FACT_LINES_MAX);
    }
}

// --- buttons; inbound/replies reads what comes back ---

json_t *wf_teams_button(const char *label, const char *verb, json_t *data, bool primary)
{
    return json_pack("{ss ss ss so ss ss*}", "type", "Action.Execute", "title", label, "verb", verb,
                     "data", data, "associatedInputs", "none", "style",
                     primary ? "positive" : NULL);
}

static json_t *command_button(const char *label, const char *command, bool primary)
{
    return wf_teams_button(label, "command", json_pack("{ss}", "command", command), primary);
}

void wf_teams_add_buttons(json_t *body, json_t *buttons)
{
    json_t *row = NULL;

    for (size_t i = 0; i < json_array_size(buttons); i++) {
        if (i % BUTTONS_IN_ROW == 0) {
            json_t *set = json_pack("{ss s[]}", "type", "ActionSet", "actions");
            row = json_array_append_new(body, set) == 0 ? json_object_get(set, "actions") : NULL;
        }
        json_array_append(row, json_array_get(buttons, i));
    }
    json_decref(buttons);
}

// Returns a button that unfolds the body and these buttons.
static json_t *unfolding(const char *label, json_t *body, json_t *buttons)
{
    wf_teams_add_buttons(body, buttons);
    return json_pack("{ss ss s{ss so}}", "type", "Action.ShowCard", "title", label, "card", "type",
                     "AdaptiveCard", "body", body);
}

static json_t *short_menu(const struct wf_letter *l, const Wf__ChatCard *card,
                          const Wf__ChatButton *b)
{
    json_t *buttons = json_array();

    for (size_t i = 0; i < card->n_choices; i++)
        json_array_append_new(
            buttons,
            command_button(wf_arena_cut(l->arena, card->choices[i]->label, CHOICE_MAX),
                           wf_chat_menu_command(l->arena, b->command, card->choices[i]->value),
                           false));
    return unfolding(b->label, json_array(), buttons);
}

static json_t *long_menu(const struct wf_letter *l, const Wf__ChatCard *card,
                         const Wf__ChatButton *b, const char *id)
{
    json_t *choices = json_array();
    json_t *button = wf_teams_button("Confirm", "command",
                                     json_pack("{ss ss}", "command", b->command, "menu", id), true);

    json_object_del(button, "associatedInputs");
    for (size_t i = 0; i < card->n_choices; i++)
        json_array_append_new(choices,
                              json_pack("{ss ss}", "title",
                                        wf_arena_cut(l->arena, card->choices[i]->label, CHOICE_MAX),
                                        "value", card->choices[i]->value));
    return unfolding(b->label,
                     json_pack("[{ss ss ss sb ss so}]", "type", "Input.ChoiceSet", "id", id,
                               "label", "Choose one", "isRequired", true, "errorMessage",
                               "Nothing is chosen.", "choices", choices),
                     json_pack("[o]", button));
}

static json_t *confirmed_button(const struct wf_letter *l, const Wf__ChatButton *b)
{
    json_t *body = json_array();

    wf_teams_add_lines(l, body, b->confirmation, WF_TEAMS_LINES_MAX);
    return unfolding(b->label, body, json_pack("[o]", command_button("Confirm", b->command, true)));
}

void wf_teams_add_commands(const struct wf_letter *l, json_t *buttons, const Wf__ChatCard *card)
{
    for (size_t i = 0; card && wf_card_has_actions(l) && i < card->n_buttons; i++) {
        const Wf__ChatButton *b = card->buttons[i];
        if (b->menu && card->n_choices > MENU_BUTTONS_MAX)
            json_array_append_new(buttons,
                                  long_menu(l, card, b, wf_arena_printf(l->arena, "choice%zu", i)));
        else if (b->menu && card->n_choices > 0)
            json_array_append_new(buttons, short_menu(l, card, b));
        else if (!b->menu)
            json_array_append_new(buttons, *b->confirmation
                                               ? confirmed_button(l, b)
                                               : command_button(b->label, b->command, b->primary));
    }
}

void wf_teams_add_link(json_t *links, const char *label, const char *url)
{
    for (size_t i = 0; i < json_array_size(links); i++)
        if (strcmp(wf_provider_text(json_array_get(links, i), "url"), url) == 0)
            return;
    json_array_append_new(
        links, json_pack("{ss ss ss}", "type", "Action.OpenUrl", "title", label, "url", url));
}

void wf_teams_add_card_link(const struct wf_letter *l, json_t *links, const Wf__ChatCard *card)
{
    if (*card->path && l->console_url)
        wf_teams_add_link(links, WF_TEAMS_OPEN_LABEL,
                          wf_arena_printf(l->arena, "%s%s", l->console_url, card->path));
}

// --- whole cards ---

json_t *wf_teams_card(const char *version, json_t *body, json_t *links)
{
    json_t *card =
        json_pack("{ss ss so sO* s{ss}}", "type", "AdaptiveCard", "version", version, "body", body,
                  "actions", json_array_size(links) > 0 ? links : NULL, "msteams", "width", "Full");

    json_decref(links);
    return card;
}

json_t *wf_teams_reply_card(const struct wf_letter *l, const char *text, const Wf__ChatCard *card,
                            struct wf_time_zone zone)
{
    json_t *body = json_array(), *buttons = json_array(), *links = json_array();

    if (card && card->tone)
        text = wf_teams_add_headline(l, body, text, NULL, card->tone);
    wf_teams_add_lines(l, body, text, WF_TEAMS_LINES_MAX);
    if (card) {
        wf_teams_add_facts(l, body, card, zone);
        wf_teams_add_commands(l, buttons, card);
        wf_teams_add_card_link(l, links, card);
    }
    wf_teams_add_buttons(body, buttons);
    return wf_teams_card(WF_TEAMS_BOT_CARDS, body, links);
}

json_t *wf_teams_activity(const struct wf_letter *l, const char *summary, json_t *card)
{
    size_t n = strcspn(summary, "\n");

    summary =
        wf_teams_escape(l, wf_arena_cut(l->arena, summary, n < SUMMARY_MAX ? n : SUMMARY_MAX));
    return json_pack("{ss ss* s[{ss so}]}", "type", "message", "summary", *summary ? summary : NULL,
                     "attachments", "contentType", WF_TEAMS_CARD_TYPE, "content", card);
}
