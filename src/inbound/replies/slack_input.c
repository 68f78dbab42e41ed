// SPDX-License-Identifier: Apache-2.0
// Slack's commands, buttons, shortcuts, forms and events.
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/text/words.h"
#include "inbound/replies/chat_payload.h"
#include "inbound/replies/slack_form.h"
#include "inbound/replies/slash.h"

// Messages from before schema 4 have legacy buttons, with a name instead of an action_id.
static bool read_slack_button(struct wf_chat_input *in, struct wf_arena *a, const json_t *root)
{
    const json_t *action = json_array_get(json_object_get(root, "actions"), 0);
    const json_t *option = json_object_get(action, "selected_option");
    const char *id = wf_payload_name(a, action, "action_id");
    in->ignores_response = *id != '\0';
    if (wf_input_alert_button(in, wf_text_or(id, wf_payload_name(a, action, "name")),
                              wf_payload_name(a, action, "value")))
        return true;
    in->command.text = wf_payload_text(a, option ? option : action, "value");
    in->command.pressed = true;
    in->from_home = strcmp(wf_payload_name(a, json_object_get(root, "view"), "type"), "home") == 0;
    return strncmp(id, "command", strlen("command")) == 0 && *in->trigger;
}

static const char *slack_author(struct wf_arena *a, const json_t *message)
{
    const char *app =
        wf_text_or(wf_payload_name(a, json_object_get(message, "bot_profile"), "name"),
                   wf_payload_name(a, message, "username"));
    const char *user = wf_payload_name(a, message, "user");
    return !*app && wf_consists_of(user, WF_LETTERS_AND_DIGITS) ? wf_arena_printf(a, "<@%s>", user)
                                                                : wf_text_or(app, "An app");
}

static const char *quote_slack_message(struct wf_arena *a, const json_t *root, const char *channel)
{
    const json_t *message = json_object_get(root, "message");
    const json_t *attachment = json_array_get(json_object_get(message, "attachments"), 0);
    const char *domain = wf_payload_name(a, json_object_get(root, "team"), "domain");
    const char *ts =
        wf_arena_cut(a, wf_payload_text(a, message, "ts"), strlen("1341040500.000100"));
    const char *dot = strchr(ts, '.'), *link = "";
    const char *text =
        wf_text_or(wf_payload_text(a, message, "text"), wf_payload_text(a, attachment, "fallback"));
    if (dot && wf_consists_of(ts, "0123456789.") &&
        wf_consists_of(domain, WF_LETTERS_AND_DIGITS "-") &&
        wf_consists_of(channel, WF_LETTERS_AND_DIGITS))
        link = wf_arena_printf(a, "https://%s.slack.com/archives/%s/p%.*s%s", domain, channel,
                               (int)(dot - ts), ts, dot + 1);
    long long seconds = dot && dot - ts <= 10 ? strtoll(ts, NULL, 10) : 0;
    return wf_input_quotation(a, slack_author(a, message), "Slack", seconds * 1000,
                              wf_slack_text(a, text), link);
}

static bool read_shortcut(struct wf_chat_input *in, struct wf_arena *a, const json_t *root)
{
    const char *id = wf_payload_name(a, root, "callback_id");
    bool quotes = strcmp(id, "add_to_timeline") == 0;
    in->source = WF_CHAT_SHORTCUT;
    in->ignores_response = true;
    in->command.text = quotes ? "note" : "declare";
    if (quotes)
        wf_input_add_value(a, &in->command, "text",
                           quote_slack_message(a, root, in->command.channel_id));
    return (quotes || strcmp(id, "declare") == 0) && *in->trigger;
}

static void read_field(Wf__ChatCommand *c, struct wf_arena *a, const char *name,
                       const json_t *field)
{
    const json_t *several = json_object_get(field, "selected_options");
    const json_t *seconds = json_object_get(field, "selected_date_time");
    const char *member = wf_payload_name(a, field, "selected_user");
    wf_input_add_value(a, c, name, wf_payload_text(a, field, "value"));
    wf_input_add_value(a, c, name,
                       wf_payload_text(a, json_object_get(field, "selected_option"), "value"));
    for (size_t i = 0; i < json_array_size(several); i++)
        wf_input_add_value(a, c, name, wf_payload_text(a, json_array_get(several, i), "value"));
    if (wf_consists_of(member, WF_LETTERS_AND_DIGITS))
        wf_input_add_value(a, c, name, wf_arena_printf(a, "<@%s>", member));
    if (json_is_integer(seconds))
        wf_input_add_value(a, c, name,
                           wf_arena_printf(a, "%lld", (long long)json_integer_value(seconds)));
}

static bool read_form(struct wf_chat_input *in, struct wf_arena *a, const json_t *view)
{
    json_t *blocks = json_object_get(json_object_get(view, "state"), "values");
    const char *metadata = wf_payload_name(a, view, "private_metadata");
    size_t len = strcspn(metadata, " ");
    char *subject = wf_arena_copy(a, metadata, len), *read_seq = NULL;
    if (strncmp(subject, "INC-", strlen("INC-")) == 0) {
        read_seq = subject;
        subject = strsep(&read_seq, WF_SLACK_READ_SEQ);
    }
    in->from_home = strcmp(metadata + len, WF_SLACK_FROM_HOME) == 0;
    bool known = wf_input_begin_form(in, a, wf_payload_name(a, view, "callback_id"), subject,
                                     read_seq ? read_seq : "");
    for (void *it = json_object_iter(blocks); it; it = json_object_iter_next(blocks, it))
        read_field(&in->command, a, wf_arena_cut(a, json_object_iter_key(it), WF_NAME_MAX),
                   json_object_get(json_object_iter_value(it), "value"));
    return wf_input_end_form(in, a, wf_payload_name(a, view, "id")) && known;
}

// Socket Mode sends a slash command as JSON.
static bool read_slack_command(struct wf_chat_input *in, struct wf_arena *a, const json_t *root)
{
    Wf__ChatCommand *c = &in->command;
    c->member = wf_payload_name(a, root, "user_id");
    c->channel_id = wf_payload_name(a, root, "channel_id");
    c->channel_name = wf_payload_name(a, root, "channel_name");
    c->text = wf_slack_text(a, wf_payload_text(a, root, "text"));
    return *c->member && *in->trigger;
}

static bool read_home(struct wf_chat_input *in, const char *member)
{
    in->source = WF_CHAT_HOME;
    in->command.member = member;
    in->command.id = in->command.text = "home"; // it only reads, so it may be repeated
    return *member != '\0';
}

static bool read_event(struct wf_chat_input *in, struct wf_arena *a, const json_t *root)
{
    const json_t *event = json_object_get(root, "event");
    if (strcmp(wf_payload_name(a, event, "type"), "app_home_opened") == 0 &&
        strcmp(wf_payload_name(a, event, "tab"), "home") == 0)
        return read_home(in, wf_payload_name(a, event, "user"));
    in->source = WF_CHAT_EVENT;
    in->challenge = wf_payload_name(a, root, "challenge");
    return true;
}

static bool read_payload(struct wf_chat_input *in, struct wf_arena *a, const json_t *root)
{
    const json_t *channel = json_object_get(root, "channel");
    const char *type = wf_payload_name(a, root, "type");
    Wf__ChatCommand *c = &in->command;
    in->trigger = wf_payload_text(a, root, "trigger_id");
    in->response_url = wf_payload_text(a, root, "response_url");
    c->id = *in->trigger ? wf_slash_id(a, in->trigger) : "";
    if (json_object_get(root, "command"))
        return read_slack_command(in, a, root);
    if (wf_word_among(type, "event_callback url_verification app_rate_limited"))
        return read_event(in, a, root);
    if (strcmp(type, WF_CHAT_REFRESH) == 0) {
        in->notice = wf_payload_text(a, root, "notice");
        return read_home(in, wf_payload_name(a, root, "member"));
    }
    c->member = wf_payload_name(a, json_object_get(root, "user"), "id");
    c->channel_id = wf_payload_name(a, channel, "id");
    c->channel_name = wf_payload_name(a, channel, "name");
    if (strcmp(type, "view_submission") == 0)
        return read_form(in, a, json_object_get(root, "view"));
    if (strcmp(type, "shortcut") == 0 || strcmp(type, "message_action") == 0)
        return read_shortcut(in, a, root);
    return read_slack_button(in, a, root);
}

bool wf_slack_input_read(struct wf_chat_input *in, struct wf_arena *a, const char *body)
{
    const char *json = *body == '{' ? body : wf_slash_field(a, body, "payload");
    struct wf_arena tree;
    if (!*json)
        return wf_input_slash_command(in, a, WF__CHANNEL__SLACK, body);
    bool known = read_payload(in, a, wf_payload_parse(&tree, json, strlen(json)));
    wf_arena_free(&tree);
    return known;
}
