// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/chat_input.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/clock.h"
#include "base/limits.h"
#include "base/limits/delivery.h"
#include "base/text/words.h"
#include "domain/pager/delivery/chat_command.h"
#include "inbound/replies/slack_form.h"
#include "inbound/replies/slash.h"
#include "net/rpc/json_tree.h"

#define BLANKS " \t\r\n"
#define WORD   "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"

enum {
    TREE_MAX = 16 * WF_BUTTON_BYTES_MAX,
    VALUES_MAX = 2 * WF_CHAT_CHOICES_MAX + 10, // a status update has two menus of components
    QUOTE_MAX = WF_CHAT_FIELD_MAX - 500,       // the rest is for its author and its link
    MATTERMOST_ID = 26,
};

// Returns a copy of a string member, or "". object may be NULL.
static const char *text_in(struct wf_arena *a, const json_t *object, const char *name)
{
    const char *s = json_string_value(json_object_get(object, name));
    return wf_arena_text(a, s ? s : "");
}

static const char *name_in(struct wf_arena *a, const json_t *object, const char *name)
{
    return wf_arena_cut(a, text_in(a, object, name), WF_CONTACT_ADDRESS_MAX);
}

static bool consists_of(const char *s, const char *characters)
{
    return *s && !s[strspn(s, characters)];
}

// NULL if the text is no JSON. Either way the caller frees the tree's arena.
static const json_t *parse(struct wf_arena *tree, const void *text, size_t len)
{
    json_error_t e;
    json_t *root;
    wf_arena_init(tree, TREE_MAX);
    return len > 0 && wf_json_tree(text, len, 0, tree, &root, &e) == WF_OK ? root : NULL;
}

static void add_value(struct wf_arena *a, Wf__ChatCommand *c, const char *name, const char *value)
{
    if (c->n_values < VALUES_MAX)
        wf_chat_value_add(a, &c->values, &c->n_values, name, value);
}

// --- the parts of a typed command ---

static const char *next_word(const char *s)
{
    s += strcspn(s, BLANKS);
    return s + strspn(s, BLANKS);
}

// Returns what follows the verb and the incident's ID. NULL if the command has another verb.
static const char *arguments_of(const char *text, const char *verb)
{
    text += strspn(text, BLANKS);
    if (strcspn(text, BLANKS) != strlen(verb) || strncasecmp(text, verb, strlen(verb)) != 0)
        return NULL;
    text = next_word(text);
    return strncasecmp(text, "INC-", 4) == 0 ? next_word(text) : text;
}

static void split_confirmation(Wf__ChatCommand *c)
{
    const char *text = c->text + strspn(c->text, BLANKS "-"); // also as in the CLI
    c->without_quorum = arguments_of(text, WF_CHAT_CONFIRM) != NULL;
    if (c->without_quorum)
        c->text = next_word(text);
}

// Splits "update KIND [next 30m] [anyway]: TEXT" into values, so that the wording check sees exactly
// the text that is posted. With any other word before the colon, everything is a draft without a kind.
static void split_update(struct wf_arena *a, Wf__ChatCommand *c)
{
    const char *body = arguments_of(c->text, "update"), *kind = "", *next = "", *anyway = "";
    if (!body)
        return;
    size_t n = strcspn(body, ":");
    char *options = wf_arena_copy(a, body, n), *rest = NULL;
    bool valid = body[n] == ':';
    for (char *w = strtok_r(options, BLANKS, &rest); w && valid;
         w = strtok_r(NULL, BLANKS, &rest)) {
        if (!*kind && wf_word_among(w, "investigating identified issue progress update resolved"))
            kind = w;
        else if (strcasecmp(w, "anyway") == 0)
            anyway = "yes";
        else
            valid = strcasecmp(w, "next") == 0 && (next = strtok_r(NULL, BLANKS, &rest));
    }
    if (valid && *kind) {
        body += n + 1 + strspn(body + n + 1, BLANKS);
        add_value(a, c, "kind", kind);
        add_value(a, c, "next", next);
        add_value(a, c, "anyway", anyway);
    }
    add_value(a, c, "body", wf_mentions_replace(a, body, NULL, NULL));
}

static const char *quotation(struct wf_arena *a, const char *author, const char *chat,
                             wf_unix_ms at, const char *text, const char *link)
{
    const wf_unix_ms year_10000 = 253402300800000;
    char time[WF_RFC3339_SIZE];
    const char *when =
        at > 0 && at < year_10000
            ? wf_arena_printf(a, " at %.5s UTC", wf_rfc3339(at, time) + strlen("2012-06-30T"))
            : "";
    return wf_arena_printf(a, "%s wrote in %s%s: %s%s%s%s", author, chat, when,
                           wf_arena_cut(a, wf_text_or(text, "(no text)"), QUOTE_MAX),
                           strlen(text) > QUOTE_MAX ? "…" : "", *link ? "\n\n" : "", link);
}

// --- buttons ---

static bool read_alert_button(struct wf_chat_input *in, const char *word, const char *token)
{
    in->answer = strcmp(word, "ack") == 0       ? WF__ANSWER__ACKNOWLEDGE
                 : strcmp(word, "resolve") == 0 ? WF__ANSWER__RESOLVE
                                                : WF__ANSWER__UNSPECIFIED;
    in->source = in->answer ? WF_CHAT_ALERT_BUTTON : WF_CHAT_BUTTON;
    in->token = token;
    return in->answer != WF__ANSWER__UNSPECIFIED;
}

// Mattermost adds a menu's choice to the context that the button was posted with.
static bool read_mattermost_button(struct wf_chat_input *in, struct wf_arena *a, const json_t *root)
{
    const json_t *context = json_object_get(root, "context");
    const char *choice = name_in(a, context, "selected_option");
    Wf__ChatCommand *c = &in->command;
    c->member = wf_arena_printf(a, "@%s", name_in(a, root, "user_name"));
    if (read_alert_button(in, name_in(a, context, "name"), name_in(a, context, "value")))
        return true;
    in->trigger = text_in(a, root, "trigger_id");
    in->command_in_proof = text_in(a, context, "command");
    c->id = wf_slash_id(a, in->trigger);
    c->channel_id = name_in(a, root, "channel_id");
    c->channel_name = name_in(a, root, "channel_name");
    c->text = wf_chat_menu_command(a, in->command_in_proof, choice);
    c->pressed = true;
    return *in->command_in_proof && *c->text && *in->trigger;
}

// Messages from before schema 4 have legacy buttons, with a name instead of an action_id.
static bool read_slack_button(struct wf_chat_input *in, struct wf_arena *a, const json_t *root)
{
    const json_t *action = json_array_get(json_object_get(root, "actions"), 0);
    const json_t *option = json_object_get(action, "selected_option");
    const char *id = name_in(a, action, "action_id");
    in->ignores_response = *id != '\0';
    if (read_alert_button(in, wf_text_or(id, name_in(a, action, "name")),
                          name_in(a, action, "value")))
        return true;
    in->command.text = text_in(a, option ? option : action, "value");
    in->command.pressed = true;
    in->from_home = strcmp(name_in(a, json_object_get(root, "view"), "type"), "home") == 0;
    return strncmp(id, "command", strlen("command")) == 0 && *in->trigger;
}

// --- Slack's shortcuts and forms ---

static const char *slack_author(struct wf_arena *a, const json_t *message)
{
    const char *app = wf_text_or(name_in(a, json_object_get(message, "bot_profile"), "name"),
                                 name_in(a, message, "username"));
    const char *user = name_in(a, message, "user");
    return !*app && consists_of(user, WORD) ? wf_arena_printf(a, "<@%s>", user)
                                            : wf_text_or(app, "An app");
}

static const char *quote_slack_message(struct wf_arena *a, const json_t *root, const char *channel)
{
    const json_t *message = json_object_get(root, "message");
    const json_t *attachment = json_array_get(json_object_get(message, "attachments"), 0);
    const char *domain = name_in(a, json_object_get(root, "team"), "domain");
    const char *ts = wf_arena_cut(a, text_in(a, message, "ts"), strlen("1341040500.000100"));
    const char *dot = strchr(ts, '.'), *link = "";
    const char *text = wf_text_or(text_in(a, message, "text"), text_in(a, attachment, "fallback"));
    if (dot && consists_of(ts, "0123456789.") && consists_of(domain, WORD "-") &&
        consists_of(channel, WORD))
        link = wf_arena_printf(a, "https://%s.slack.com/archives/%s/p%.*s%s", domain, channel,
                               (int)(dot - ts), ts, dot + 1);
    long long seconds = dot && dot - ts <= 10 ? strtoll(ts, NULL, 10) : 0;
    return quotation(a, slack_author(a, message), "Slack", seconds * 1000, wf_slack_text(a, text),
                     link);
}

static bool read_shortcut(struct wf_chat_input *in, struct wf_arena *a, const json_t *root)
{
    const char *id = name_in(a, root, "callback_id");
    bool quotes = strcmp(id, "add_to_timeline") == 0;
    in->source = WF_CHAT_SHORTCUT;
    in->ignores_response = true;
    in->command.text = quotes ? "note" : "declare";
    if (quotes)
        add_value(a, &in->command, "text", quote_slack_message(a, root, in->command.channel_id));
    return (quotes || strcmp(id, "declare") == 0) && *in->trigger;
}

// Any other subject than an incident follows the verb, as if it were typed.
static void read_subject(struct wf_chat_input *in, struct wf_arena *a, const char *metadata)
{
    const char *subject = wf_arena_copy(a, metadata, strcspn(metadata, " "));
    in->from_home = strcmp(metadata + strlen(subject), WF_SLACK_FROM_HOME) == 0;
    if (strncmp(subject, "INC-", strlen("INC-")) == 0) {
        size_t len = strcspn(subject, WF_SLACK_READ_SEQ);
        add_value(a, &in->command, "incident", wf_arena_copy(a, subject, len));
        if (subject[len])
            add_value(a, &in->command, "read_seq", subject + len + 1);
    } else if (*subject) {
        in->command.text = wf_arena_printf(a, "%s %s", in->command.text, subject);
    }
}

static void read_field(Wf__ChatCommand *c, struct wf_arena *a, const char *name,
                       const json_t *field)
{
    const json_t *several = json_object_get(field, "selected_options");
    const json_t *seconds = json_object_get(field, "selected_date_time");
    const char *member = name_in(a, field, "selected_user");
    add_value(a, c, name, text_in(a, field, "value"));
    add_value(a, c, name, text_in(a, json_object_get(field, "selected_option"), "value"));
    for (size_t i = 0; i < json_array_size(several); i++)
        add_value(a, c, name, text_in(a, json_array_get(several, i), "value"));
    if (consists_of(member, WORD))
        add_value(a, c, name, wf_arena_printf(a, "<@%s>", member));
    if (json_is_integer(seconds))
        add_value(a, c, name, wf_arena_printf(a, "%lld", (long long)json_integer_value(seconds)));
}

// A person who gets no answer in time submits again, with a new trigger. So the ID is made of the
// view and its values.
static bool read_form(struct wf_chat_input *in, struct wf_arena *a, const json_t *view)
{
    json_t *blocks = json_object_get(json_object_get(view, "state"), "values");
    Wf__ChatCommand *c = &in->command;
    in->source = WF_CHAT_FORM;
    c->from_form = true;
    c->text = name_in(a, view, "callback_id");
    bool known = consists_of(c->text, WORD);
    read_subject(in, a, name_in(a, view, "private_metadata"));
    for (void *it = json_object_iter(blocks); it; it = json_object_iter_next(blocks, it))
        read_field(c, a, wf_arena_cut(a, json_object_iter_key(it), WF_NAME_MAX),
                   json_object_get(json_object_iter_value(it), "value"));
    c->id = name_in(a, view, "id");
    known &= *c->id != '\0';
    for (size_t i = 0; i < c->n_values; i++)
        c->id = wf_slash_id(
            a, wf_arena_printf(a, "%s %s=%s", c->id, c->values[i]->name, c->values[i]->value));
    return known;
}

// Socket Mode sends a slash command as JSON.
static bool read_slack_command(struct wf_chat_input *in, struct wf_arena *a, const json_t *root)
{
    Wf__ChatCommand *c = &in->command;
    c->member = name_in(a, root, "user_id");
    c->channel_id = name_in(a, root, "channel_id");
    c->channel_name = name_in(a, root, "channel_name");
    c->text = wf_slack_text(a, text_in(a, root, "text"));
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
    if (strcmp(name_in(a, event, "type"), "app_home_opened") == 0 &&
        strcmp(name_in(a, event, "tab"), "home") == 0)
        return read_home(in, name_in(a, event, "user"));
    in->source = WF_CHAT_EVENT;
    in->challenge = name_in(a, root, "challenge");
    return true;
}

static bool read_slack(struct wf_chat_input *in, struct wf_arena *a, const json_t *root)
{
    const json_t *channel = json_object_get(root, "channel");
    const char *type = name_in(a, root, "type");
    Wf__ChatCommand *c = &in->command;
    in->trigger = text_in(a, root, "trigger_id");
    in->response_url = text_in(a, root, "response_url");
    c->id = *in->trigger ? wf_slash_id(a, in->trigger) : "";
    if (json_object_get(root, "command"))
        return read_slack_command(in, a, root);
    if (wf_word_among(type, "event_callback url_verification app_rate_limited"))
        return read_event(in, a, root);
    if (strcmp(type, WF_CHAT_REFRESH) == 0) {
        in->notice = text_in(a, root, "notice");
        return read_home(in, name_in(a, root, "member"));
    }
    c->member = name_in(a, json_object_get(root, "user"), "id");
    c->channel_id = name_in(a, channel, "id");
    c->channel_name = name_in(a, channel, "name");
    if (strcmp(type, "view_submission") == 0)
        return read_form(in, a, json_object_get(root, "view"));
    if (strcmp(type, "shortcut") == 0 || strcmp(type, "message_action") == 0)
        return read_shortcut(in, a, root);
    return read_slack_button(in, a, root);
}

int wf_chat_input_read(struct wf_chat_input *in, struct wf_arena *a, Wf__Channel chat,
                       const char *body, struct wf_err *err)
{
    bool slack = chat == WF__CHANNEL__SLACK, known;
    const char *json = *body == '{' ? body : slack ? wf_slash_field(a, body, "payload") : "";
    *in = (struct wf_chat_input){.command = WF__CHAT_COMMAND__INIT,
                                 .trigger = "",
                                 .response_url = "",
                                 .token = "",
                                 .command_in_proof = "",
                                 .notice = "",
                                 .challenge = ""};
    if (*json) {
        struct wf_arena tree;
        const json_t *root = parse(&tree, json, strlen(json));
        known = slack ? read_slack(in, a, root) : read_mattermost_button(in, a, root);
        wf_arena_free(&tree);
    } else {
        known = wf_slash_read(&in->command, a, chat, body, NULL) == WF_OK;
        in->trigger = wf_slash_field(a, body, "trigger_id");
        in->response_url = wf_slash_field(a, body, "response_url");
    }
    if (!known)
        return wf_fail(err, WF_INVALID_ARGUMENT, "this is no command, button or form of Watchfire");
    if (in->source != WF_CHAT_FORM) {
        split_confirmation(&in->command);
        split_update(a, &in->command);
    }
    return WF_OK;
}

// --- a Mattermost post in a note ---

const char *wf_linked_post(struct wf_arena *a, const Wf__ChatCommand *c, const char **link)
{
    const char *rest = arguments_of(c->text, "note");
    if (!rest || strncmp(rest, "http", 4) != 0 || *next_word(rest))
        return NULL;
    *link = wf_arena_copy(a, rest, strcspn(rest, BLANKS));
    const char *path = strstr(*link, "/pl/"), *id = path ? path + strlen("/pl/") : "";
    return strlen(id) == MATTERMOST_ID && consists_of(id, WORD) ? id : NULL;
}

const char *wf_post_author(struct wf_arena *a, const Wf__ChatCommand *c, struct wf_bytes post)
{
    struct wf_arena tree;
    const json_t *root = parse(&tree, post.data, post.len);
    const char *author = name_in(a, root, "user_id");
    bool here = *c->channel_id && strcmp(name_in(a, root, "channel_id"), c->channel_id) == 0;
    wf_arena_free(&tree);
    return here && consists_of(author, WORD) ? author : NULL;
}

void wf_quote_post(struct wf_arena *a, Wf__ChatCommand *c, const char *link, struct wf_bytes post,
                   struct wf_bytes user)
{
    struct wf_arena tree;
    const char *name = name_in(a, parse(&tree, user.data, user.len), "username");
    wf_arena_free(&tree);
    // The address of a Mattermost contact method begins with "@", too.
    const char *author =
        consists_of(name, WORD ".-_") ? wf_arena_printf(a, "<@@%s|%s>", name, name) : "Someone";
    const json_t *root = parse(&tree, post.data, post.len);
    add_value(a, c, "text",
              quotation(a, author, "Mattermost",
                        json_integer_value(json_object_get(root, "create_at")),
                        text_in(a, root, "message"), link));
    wf_arena_free(&tree);
}
