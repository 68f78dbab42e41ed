// SPDX-License-Identifier: Apache-2.0
// Mattermost's commands and buttons, and the posts that a note can quote.
#include <string.h>

#include "domain/pager/delivery/chat_command.h"
#include "inbound/replies/chat_payload.h"
#include "inbound/replies/slash.h"

#define BLANKS " \t\r\n"

enum { MATTERMOST_ID = 26 };

// Mattermost adds a menu's choice to the context that the button was posted with.
static bool read_button(struct wf_chat_input *in, struct wf_arena *a, const json_t *root)
{
    const json_t *context = json_object_get(root, "context");
    const char *choice = wf_payload_name(a, context, "selected_option");
    Wf__ChatCommand *c = &in->command;
    c->member = wf_arena_printf(a, "@%s", wf_payload_name(a, root, "user_name"));
    if (wf_input_alert_button(in, wf_payload_name(a, context, "name"),
                              wf_payload_name(a, context, "value")))
        return true;
    in->trigger = wf_payload_text(a, root, "trigger_id");
    in->command_in_proof = wf_payload_text(a, context, "command");
    c->id = wf_slash_id(a, in->trigger);
    c->channel_id = wf_payload_name(a, root, "channel_id");
    c->channel_name = wf_payload_name(a, root, "channel_name");
    c->text = wf_chat_menu_command(a, in->command_in_proof, choice);
    c->pressed = true;
    return *in->command_in_proof && *c->text && *in->trigger;
}

bool wf_mattermost_input_read(struct wf_chat_input *in, struct wf_arena *a, const char *body)
{
    struct wf_arena tree;
    if (*body != '{')
        return wf_input_slash_command(in, a, WF__CHANNEL__MATTERMOST, body);
    bool known = read_button(in, a, wf_payload_parse(&tree, body, strlen(body)));
    wf_arena_free(&tree);
    return known;
}

// --- a Mattermost post in a note ---

const char *wf_linked_post(struct wf_arena *a, const Wf__ChatCommand *c, const char **link)
{
    const char *rest = wf_input_arguments(c->text, "note");
    size_t len = rest ? strcspn(rest, BLANKS) : 0;
    if (!rest || strncmp(rest, "http", 4) != 0 || rest[len + strspn(rest + len, BLANKS)])
        return NULL;
    *link = wf_arena_copy(a, rest, len);
    const char *path = strstr(*link, "/pl/"), *id = path ? path + strlen("/pl/") : "";
    return strlen(id) == MATTERMOST_ID && wf_consists_of(id, WF_LETTERS_AND_DIGITS) ? id : NULL;
}

const char *wf_post_author(struct wf_arena *a, const Wf__ChatCommand *c, struct wf_bytes post)
{
    struct wf_arena tree;
    const json_t *root = wf_payload_parse(&tree, post.data, post.len);
    const char *author = wf_payload_name(a, root, "user_id");
    bool here =
        *c->channel_id && strcmp(wf_payload_name(a, root, "channel_id"), c->channel_id) == 0;
    wf_arena_free(&tree);
    return here && wf_consists_of(author, WF_LETTERS_AND_DIGITS) ? author : NULL;
}

void wf_quote_post(struct wf_arena *a, Wf__ChatCommand *c, const char *link, struct wf_bytes post,
                   struct wf_bytes user)
{
    struct wf_arena tree;
    const char *name = wf_payload_name(a, wf_payload_parse(&tree, user.data, user.len), "username");
    wf_arena_free(&tree);
    // The address of a Mattermost contact method begins with "@", too.
    const char *author = wf_consists_of(name, WF_LETTERS_AND_DIGITS ".-_")
                             ? wf_arena_printf(a, "<@@%s|%s>", name, name)
                             : "Someone";
    const json_t *root = wf_payload_parse(&tree, post.data, post.len);
    wf_input_add_value(a, c, "text",
                       wf_input_quotation(a, author, "Mattermost",
                                          json_integer_value(json_object_get(root, "create_at")),
                                          wf_payload_text(a, root, "message"), link));
    wf_arena_free(&tree);
}
