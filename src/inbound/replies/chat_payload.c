// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/chat_payload.h"

#include <string.h>
#include <strings.h>

#include "base/limits/delivery.h"
#include "base/text/words.h"
#include "domain/pager/delivery/chat_command.h"
#include "inbound/replies/slash.h"
#include "net/rpc/json_tree.h"

#define BLANKS " \t\r\n"

enum {
    TREE_MAX = 16 * WF_BUTTON_BYTES_MAX,
    VALUES_MAX = 2 * WF_CHAT_CHOICES_MAX + 10, // a status update has two menus of components
    QUOTE_MAX = WF_CHAT_FIELD_MAX - 500,       // the rest is for its author and its link
};

const char *wf_payload_text(struct wf_arena *a, const json_t *object, const char *name)
{
    const char *s = json_string_value(json_object_get(object, name));
    return wf_arena_text(a, s ? s : "");
}

const char *wf_payload_name(struct wf_arena *a, const json_t *object, const char *name)
{
    const char *s = json_string_value(json_object_get(object, name));
    return wf_arena_cut(a, s ? s : "", WF_CONTACT_ADDRESS_MAX);
}

bool wf_consists_of(const char *s, const char *characters)
{
    return *s && !s[strspn(s, characters)];
}

const json_t *wf_payload_parse(struct wf_arena *tree, const void *text, size_t len)
{
    json_error_t e;
    json_t *root;
    wf_arena_init(tree, TREE_MAX);
    return len > 0 && wf_json_tree(text, len, 0, tree, &root, &e) == WF_OK ? root : NULL;
}

void wf_input_add_value(struct wf_arena *a, Wf__ChatCommand *c, const char *name, const char *value)
{
    if (c->n_values < VALUES_MAX)
        wf_chat_value_add(a, &c->values, &c->n_values, name, value);
}

static const char *next_word(const char *s)
{
    s += strcspn(s, BLANKS);
    return s + strspn(s, BLANKS);
}

const char *wf_input_arguments(const char *text, const char *verb)
{
    text += strspn(text, BLANKS);
    if (strcspn(text, BLANKS) != strlen(verb) || strncasecmp(text, verb, strlen(verb)) != 0)
        return NULL;
    text = next_word(text);
    return strncasecmp(text, "INC-", 4) == 0 ? next_word(text) : text;
}

const char *wf_input_quotation(struct wf_arena *a, const char *author, const char *chat,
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

bool wf_input_alert_button(struct wf_chat_input *in, const char *word, const char *token)
{
    in->answer = strcmp(word, "ack") == 0       ? WF__ANSWER__ACKNOWLEDGE
                 : strcmp(word, "resolve") == 0 ? WF__ANSWER__RESOLVE
                                                : WF__ANSWER__UNSPECIFIED;
    in->source = in->answer ? WF_CHAT_ALERT_BUTTON : WF_CHAT_BUTTON;
    in->token = token;
    return in->answer != WF__ANSWER__UNSPECIFIED;
}

bool wf_input_slash_command(struct wf_chat_input *in, struct wf_arena *a, Wf__Channel chat,
                            const char *body)
{
    in->trigger = wf_slash_field(a, body, "trigger_id");
    in->response_url = wf_slash_field(a, body, "response_url");
    return wf_slash_read(&in->command, a, chat, body, NULL) == WF_OK;
}

// Any other subject than an incident follows the verb, as if it were typed.
bool wf_input_begin_form(struct wf_chat_input *in, struct wf_arena *a, const char *name,
                         const char *subject, const char *read_seq)
{
    Wf__ChatCommand *c = &in->command;
    in->source = WF_CHAT_FORM;
    c->from_form = true;
    c->text = name;
    if (strncmp(subject, "INC-", strlen("INC-")) == 0) {
        wf_input_add_value(a, c, "incident", subject);
        wf_input_add_value(a, c, "read_seq", read_seq);
    } else if (*subject) {
        c->text = wf_arena_printf(a, "%s %s", name, subject);
    }
    return wf_consists_of(name, WF_LETTERS_AND_DIGITS);
}

// A person who gets no answer in time submits again, which is a new request. So the ID is made of the
// form and its values.
bool wf_input_end_form(struct wf_chat_input *in, struct wf_arena *a, const char *form_id)
{
    Wf__ChatCommand *c = &in->command;
    c->id = form_id;
    for (size_t i = 0; i < c->n_values; i++)
        c->id = wf_slash_id(
            a, wf_arena_printf(a, "%s %s=%s", c->id, c->values[i]->name, c->values[i]->value));
    return *form_id != '\0';
}
