// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/chat_card.h"

#include <openssl/hmac.h>
#include <string.h>

#include "base/hash.h"
#include "documents/markdown/markdown.h"
#include "delivery/notify/chat_message.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/wording/times.h"

// Slack sends the whole message back with each press of a button.
enum { VALUE_MAX = 700, SHORT_VALUE = 40, LABEL_MAX = 75 };

static Wf__Channel chat_of(const struct wf_letter *l)
{
    return l->delivery ? l->delivery->page->channel : l->provider->channel;
}

static bool is_slack(const struct wf_letter *l)
{
    return chat_of(l) == WF__CHANNEL__SLACK;
}

const char *wf_chat_signing_secret(const char *secret)
{
    const char *space = strrchr(secret, ' ');
    return space && strncmp(space + 1, "xapp-", strlen("xapp-")) != 0 ? space + 1 : "";
}

const char *wf_card_proof(struct wf_arena *a, const char *token, const char *command)
{
    uint8_t mac[WF_HASH_SIZE];
    if (!*token || !HMAC(EVP_sha256(), token, (int)strlen(token), (const uint8_t *)command,
                         strlen(command), mac, NULL))
        return "";
    return wf_hex(mac, sizeof mac, wf_arena_alloc(a, WF_HASH_HEX_SIZE));
}

const char *wf_card_escape(const struct wf_letter *l, const char *s)
{
    return is_slack(l) ? wf_slack_unformatted(l, wf_slack_escape(l, s))
                       : wf_chat_markdown(l, s, "‹");
}

const char *wf_card_colour(Wf__ChatTone tone)
{
    return tone == WF__CHAT_TONE__URGENT    ? "#d0312d"
           : tone == WF__CHAT_TONE__AT_RISK ? "#e6a100"
           : tone == WF__CHAT_TONE__HEALTHY ? "#2e8540"
                                            : "#8a919c";
}

// --- buttons; inbound/replies/chat_input.h reads what comes back ---

static json_t *plain(const char *text)
{
    return json_pack("{ss ss}", "type", "plain_text", "text", text);
}

json_t *wf_slack_button(const char *action_id, const char *label, const char *value)
{
    return json_pack("{ss ss so ss}", "type", "button", "action_id", action_id, "text",
                     plain(label), "value", value);
}

static json_t *options_of(const struct wf_letter *l, const Wf__ChatCard *card, const char *command)
{
    json_t *options = json_array();
    for (size_t i = 0; i < card->n_choices; i++) {
        const char *label = wf_arena_cut(l->arena, card->choices[i]->label, LABEL_MAX);
        const char *value = card->choices[i]->value;
        json_array_append_new(
            options, is_slack(l) ? json_pack("{so ss}", "text", plain(label), "value",
                                             wf_chat_menu_command(l->arena, command, value))
                                 : json_pack("{ss ss}", "text", label, "value", value));
    }
    return options;
}

static json_t *slack_action(const struct wf_letter *l, const Wf__ChatCard *card,
                            const Wf__ChatButton *b, const char *id)
{
    if (b->menu)
        return json_pack("{ss ss so so}", "type", "static_select", "action_id", id, "placeholder",
                         plain(b->label), "options", options_of(l, card, b->command));
    json_t *button = wf_slack_button(id, b->label, b->command);
    if (b->primary)
        json_object_set_new(button, "style", json_string("primary"));
    enum { CONFIRM_MAX = 30 }; // Slack refuses the whole message for a longer label
    const char *yes = strlen(b->label) <= CONFIRM_MAX ? b->label : "Continue";
    if (*b->confirmation)
        json_object_set_new(button, "confirm",
                            json_pack("{so so so so}", "title", plain(b->label), "text",
                                      plain(b->confirmation), "confirm", plain(yes), "deny",
                                      plain("Cancel")));
    return button;
}

static json_t *mattermost_action(const struct wf_letter *l, const Wf__ChatCard *card,
                                 const Wf__ChatButton *b, const char *id)
{
    const char *proof = wf_card_proof(l->arena, wf_chat_signing_secret(l->secret), b->command);
    return json_pack("{ss ss ss ss* so* s{ss++ s{ss ss}}}", "type", b->menu ? "select" : "button",
                     "id", id, "name", b->label, "style", b->primary ? "primary" : NULL, "options",
                     b->menu ? options_of(l, card, b->command) : NULL, "integration", "url",
                     l->public_url, "/chat/command/", l->provider->name, "context", "command",
                     b->command, "value", proof);
}

// Microsoft's keys verify the requests of Teams, and the secret's further words verify the others'. Only Slack has a
// socket.
bool wf_card_has_actions(const struct wf_letter *l)
{
    bool verifiable = chat_of(l) == WF__CHANNEL__TEAMS_BOT || strchr(l->secret, ' ');
    return !l->provider->one_way && verifiable && (is_slack(l) || l->public_url);
}

json_t *wf_card_actions(const struct wf_letter *l, const Wf__ChatCard *card)
{
    json_t *actions = json_array();
    if (!card || !wf_card_has_actions(l))
        return actions;
    for (size_t i = 0; i < card->n_buttons; i++) {
        const char *id = wf_arena_printf(l->arena, "command%zu", i); // Mattermost allows no "-"
        json_array_append_new(actions, (is_slack(l) ? slack_action : mattermost_action)(
                                           l, card, card->buttons[i], id));
    }
    return actions;
}

// --- attachments ---

// Socket Mode delivers only Block Kit buttons, and an attachment with blocks can have no text.
json_t *wf_chat_attachments(const struct wf_letter *l, Wf__ChatTone tone, json_t *content,
                            json_t *actions)
{
    json_t *all = json_array();
    bool any = json_array_size(actions) > 0;
    if (!is_slack(l) && any && !content)
        content = json_object();
    if (!is_slack(l) && content)
        json_object_set(content, "actions", actions);
    if (content) {
        json_object_set_new(content, "color", json_string(wf_card_colour(tone)));
        json_array_append_new(all, content);
    }
    if (is_slack(l) && any)
        json_array_append_new(all, json_pack("{ss ss s[{ss sO}]}", "color", wf_card_colour(tone),
                                             "fallback", "Buttons", "blocks", "type", "actions",
                                             "elements", actions));
    json_decref(actions);
    return all;
}

const char *wf_card_fact_text(const struct wf_letter *l, const Wf__ChatFact *fact)
{
    WF_SCOPED_BUF(out, WF_MARKDOWN_OUTPUT_MAX(strlen(fact->value)));
    if (fact->markdown)
        wf_markdown_plain(&out, fact->value);
    const char *text = fact->markdown && !out.failed ? wf_buf_text(&out) : fact->value;
    return wf_arena_printf(l->arena, "%s%s", wf_arena_cut(l->arena, text, VALUE_MAX),
                           strlen(text) > VALUE_MAX ? "…" : "");
}

static const char *time_of(const struct wf_letter *l, wf_unix_ms at, struct wf_time_zone zone)
{
    const char *text =
        wf_describe_time(&(struct wf_audience){.arena = l->arena, .zone = zone}, at, WF_TIME_FULL);
    return is_slack(l) ? wf_arena_printf(l->arena, "<!date^%lld^{date_short_pretty} at {time}|%s>",
                                         (long long)(at / 1000), text)
                       : text;
}

static json_t *field(const char *name, const char *value, bool narrow)
{
    return json_pack("{ss ss sb}", "title", name, "value", value, "short", narrow);
}

json_t *wf_card_attachments(const struct wf_letter *l, const Wf__ChatCard *card,
                            struct wf_time_zone zone)
{
    json_t *fields = json_array(), *content = NULL;
    for (size_t i = 0; i < card->n_facts; i++) {
        const Wf__ChatFact *fact = card->facts[i];
        const char *value = wf_card_escape(l, wf_card_fact_text(l, fact));
        bool narrow = !fact->markdown && strlen(value) <= SHORT_VALUE;
        if (fact->at_ms)
            value = wf_arena_printf(l->arena, "%s%s%s", value, *value ? ", " : "",
                                    time_of(l, fact->at_ms, zone));
        json_array_append_new(fields, field(is_slack(l) ? wf_letter_xml(l, fact->name)
                                                        : wf_card_escape(l, fact->name),
                                            value, narrow));
    }
    if (*card->path && l->console_url)
        json_array_append_new(
            fields,
            field("In Watchfire",
                  wf_card_escape(l, wf_arena_printf(l->arena, "%s%s", l->console_url, card->path)),
                  false));
    if (json_array_size(fields) > 0)
        content = json_pack("{ss sO}", "fallback", "Details", "fields", fields);
    json_decref(fields);
    return wf_chat_attachments(l, card->tone, content, wf_card_actions(l, card));
}
