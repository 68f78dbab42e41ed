// SPDX-License-Identifier: Apache-2.0
// links: wf_replies
// The bytes as what Slack or Mattermost sends for a command, a button, a shortcut or a form, and as a
// post that Mattermost returns. Whatever is read from them is valid text, so it can enter the log.
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "domain/pager/delivery/chat_command.h"
#include "inbound/replies/chat_input.h"
#include "inbound/replies/chat_options.h"
#include "inbound/replies/slack_form.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_text(const char *s)
{
    WF_ASSERT(s && wf_utf8_valid(s, strlen(s)));
}

static const struct wf_chat_form layout = {"Title",
                                           "Submit",
                                           "body",
                                           false,
                                           {{"body", "Body", WF_CHAT_TEXT, .optional = false},
                                            {"kind", "Kind", WF_CHAT_ONE, .optional = false},
                                            {"person", "Person", WF_CHAT_PERSON, .optional = true},
                                            {"from", "From", WF_CHAT_TIME, .optional = true}}};

static const char *any_time(void *ctx, wf_unix_ms at)
{
    (void)ctx;
    WF_ASSERT(at >= 0);
    return "noon";
}

static void check_command(struct wf_arena *a, const Wf__ChatCommand *c)
{
    Wf__ChatForm form = WF__CHAT_FORM__INIT;
    const char *const texts[] = {c->member, c->id, c->channel_id, c->channel_name, c->text};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        check_text(texts[i]);
    for (size_t i = 0; i < c->n_values; i++) {
        check_text(c->values[i]->name);
        check_text(wf_mentions_replace(a, c->values[i]->value, NULL, NULL));
    }
    form.name = "update";
    form.values = c->values;
    form.n_values = c->n_values;
    json_t *view = wf_slack_form(a, &layout, &form, true);
    WF_ASSERT(view);
    json_decref(view);
}

static void read_as(struct wf_arena *a, Wf__Channel chat, const char *body)
{
    struct wf_chat_input in;
    const char *link;
    if (wf_chat_input_read(&in, a, chat, body, NULL) != WF_OK)
        return;
    check_command(a, &in.command);
    check_text(in.trigger);
    check_text(in.response_url);
    check_text(in.token);
    check_text(in.challenge);
    check_text(wf_chat_times_replace(a, in.notice, any_time, NULL));
    struct wf_err err;
    if (wf_chat_check_options(&in, a, &err) != WF_OK)
        check_text(err.msg);
    const char *post = wf_linked_post(a, &in.command, &link);
    WF_ASSERT(!post || !strpbrk(post, "/?#.%"));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct wf_bytes bytes = {data, size};
    Wf__ChatCommand note = WF__CHAT_COMMAND__INIT;
    struct wf_arena a;
    wf_arena_init_sure(&a);
    const char *body = size > 0 ? wf_arena_copy(&a, data, size) : "";
    read_as(&a, WF__CHANNEL__SLACK, body);
    read_as(&a, WF__CHANNEL__MATTERMOST, body);
    note.channel_id = "c1";
    const char *author = wf_post_author(&a, &note, bytes);
    WF_ASSERT(!author || !strpbrk(author, "/?#.%"));
    wf_quote_post(&a, &note, "https://chat.example.org/t/pl/1", bytes, bytes);
    check_command(&a, &note);
    wf_arena_free(&a);
    return 0;
}
