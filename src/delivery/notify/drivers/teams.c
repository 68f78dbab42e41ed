// SPDX-License-Identifier: Apache-2.0
// Microsoft Teams: an Adaptive Card, posted to a workflow's webhook.
#include <string.h>

#include "delivery/notify/chat_message.h"
#include "delivery/notify/teams/card_parts.h"
#include "delivery/notify/teams/page_card.h"

static void mention(const struct wf_letter *l, json_t *card, const char *user)
{
    const char *tag = wf_arena_printf(l->arena, "<at>%s</at>", user);

    json_array_append_new(json_object_get(card, "body"),
                          json_pack("{ss ss}", "type", "TextBlock", "text", tag));
    json_object_set_new(json_object_get(card, "msteams"), "entities",
                        json_pack("[{ss ss s{ss ss}}]", "type", "mention", "text", tag, "mentioned",
                                  "id", user, "name", user));
}

static void teams_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    json_t *card = wf_teams_one_way_card(l);

    if (strchr(wf_chat_user(l), '@'))
        mention(l, card, wf_chat_user(l));
    e->url = wf_chat_webhook(l, "", "", f);
    wf_dispatch_json(l, e,
                     json_pack("{ss s[{ss sn so}]}", "type", "message", "attachments",
                               "contentType", WF_TEAMS_CARD_TYPE, "contentUrl", "content", card),
                     f);
}

// A workflow answers 202. The older connectors answer 200, with "1" or with an error as text.
static void teams_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    static const char limited[] = "HTTP error 429";
    json_t *j = wf_dispatch_end_json(end), *error = json_object_get(j, "error");
    bool has_text = end->status == 200 && end->body.len > 1;
    wf_fate_by_status(end, f);
    if (has_text && memmem(end->body.data, end->body.len, limited, strlen(limited)))
        wf_fate_set(f, WF__OUTCOME__BUSY, "Teams reports a rate limit");
    else if (has_text || error)
        wf_fate_doubt(f);
    wf_fate_error_code(f, wf_provider_text(error, "code"));
    json_decref(j);
}

const struct wf_carrier wf_carrier_teams = {
    .send = teams_send,
    .sent = teams_sent,
    .check = wf_chat_webhook_check,
};
