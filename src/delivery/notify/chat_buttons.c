// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/chat_buttons.h"

#include "delivery/notify/chat_alert.h"
#include "delivery/notify/chat_card.h"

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

json_t *wf_alert_buttons(const struct wf_letter *l, bool heard)
{
    const struct wf_alert_actions offered = wf_alert_actions(l, heard);
    json_t *actions = json_array(), *commands = wf_card_actions(l, offered.commands);

    if (offered.acknowledge)
        json_array_append_new(actions, button(l, "ack", offered.acknowledge));
    if (offered.resolve)
        json_array_append_new(actions, button(l, "resolve", offered.resolve));
    json_array_extend(actions, commands);
    json_decref(commands);
    return actions;
}
