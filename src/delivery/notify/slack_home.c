// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/slack_home.h"

#include <string.h>

#include "delivery/notify/chat_card.h"
#include "delivery/notify/chat_message.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/wording/times.h"

enum { NOTICE_MAX = 1000 };

// Slack shows it in the reader's time zone.
static const char *date_of(void *arena, wf_unix_ms at)
{
    return wf_arena_printf(
        arena, "<!date^%lld^{date_short_pretty} at {time}|%s>", (long long)(at / 1000),
        wf_describe_time(&(struct wf_audience){.arena = arena}, at, WF_TIME_FULL));
}

static json_t *plain(const char *text)
{
    return json_pack("{ss ss sb}", "type", "plain_text", "text", text, "emoji", false);
}

// Without verbatim, Slack would turn "@here" and "#name" in users' text into links.
static json_t *markup(const char *text)
{
    return json_pack("{ss ss sb}", "type", "mrkdwn", "text", text, "verbatim", true);
}

static void add_block(json_t *blocks, const char *type, json_t *text)
{
    json_array_append_new(blocks, strcmp(type, "context") == 0
                                      ? json_pack("{ss s[o]}", "type", type, "elements", text)
                                      : json_pack("{ss so}", "type", type, "text", text));
}

static void add_buttons(const struct wf_letter *l, json_t *blocks, const Wf__ChatCard *card)
{
    json_t *actions = wf_card_actions(l, card);

    if (json_array_size(actions) > 0)
        json_array_append_new(blocks, json_pack("{ss sO}", "type", "actions", "elements", actions));
    json_decref(actions);
}

// Users' text is never a link's label, where it could hide the address.
static void add_item(const struct wf_letter *l, json_t *blocks, const Wf__ChatItem *item)
{
    const char *detail =
        wf_chat_times_replace(l->arena, wf_card_escape(l, item->detail), date_of, l->arena);

    if (*item->channel)
        detail = wf_arena_printf(l->arena, "%s · <#%s>", detail, item->channel);
    if (l->console_url)
        detail = wf_arena_printf(l->arena, "%s · <%s%s|Open>", detail,
                                 wf_letter_xml(l, l->console_url), item->card->path);
    add_block(
        blocks, "section",
        markup(wf_arena_printf(l->arena, "*%s*\n%s", wf_card_escape(l, item->title), detail)));
    add_buttons(l, blocks, item->card);
}

json_t *wf_slack_home(const struct wf_letter *l, const Wf__ChatHome *home, const char *notice,
                      wf_unix_ms now)
{
    json_t *blocks = json_array();

    if (*notice)
        add_block(blocks, "section", plain(wf_arena_cut(l->arena, notice, NOTICE_MAX)));
    if (home)
        add_buttons(l, blocks, home->card);
    for (size_t i = 0; home && i < home->n_sections; i++) {
        const Wf__ChatSection *section = home->sections[i];
        add_block(blocks, "header", plain(section->title));
        for (size_t k = 0; k < section->n_items; k++)
            add_item(l, blocks, section->items[k]);
        if (*section->footer)
            add_block(blocks, "context", plain(section->footer));
    }
    add_block(blocks, "context",
              markup(wf_arena_printf(l->arena, "Updated %s", date_of(l->arena, now))));
    return json_pack("{ss so}", "type", "home", "blocks", blocks);
}
