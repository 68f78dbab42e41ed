// SPDX-License-Identifier: Apache-2.0
// Microsoft Teams' part in a person's request. Teams has no message in a channel that only one person sees. So a reply
// is either the short text that the response to a press can show, or a direct message.
#include <string.h>

#include "api/chat/sender.h"
#include "api/chat/service.h"
#include "api/chat/teams_calls.h"
#include "delivery/notify/teams/cards.h"
#include "delivery/notify/teams/members.h"
#include "inbound/replies/form_fields.h"
#include "inbound/replies/teams_form.h"
#include "inbound/replies/teams_input.h"

enum { SHORT_TEXT_MAX = 200, FALLBACK_MAX = 2000 };

static Wf__ChatMember *describe_sender(struct wf_visit *v, const struct wf_letter *l,
                                       const struct wf_chat_input *in)
{
    const struct wf_teams_target sender = {in->response_url, in->command.channel_id,
                                           in->command.member};
    struct wf_dispatch e = {0};

    return wf_teams_member_request(l, sender, &e)
               ? wf_teams_member_read(v->arena, wf_chat_look_up(v, &e), l->provider->tenant_id)
               : NULL;
}

// --- direct messages ---

static json_t *text_message(const struct wf_chat_answer *a, const char *text)
{
    return wf_teams_activity(a->letter, text, wf_teams_reply_card(a->letter, text, NULL, a->zone));
}

static json_t *form_message(const struct wf_chat_answer *a)
{
    struct wf_arena *arena = a->v->arena;
    const char *const lines[] = {wf_form_subject_line(arena, a->form), a->form->text};
    json_t *introduction = json_array();

    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        if (*lines[i])
            wf_teams_add_text(arena, introduction, lines[i]);
    return wf_teams_activity(
        a->letter, a->layout->title,
        wf_teams_form(arena, a->layout, a->form, a->in.command.id, a->zone, introduction));
}

// The notice is the only part that a channel may see, so it says nothing about the command or its result.
static void send_direct_message(const struct wf_chat_answer *a)
{
    const char *fallback = wf_chat_fallback_text(a);
    struct wf_teams_reply reply = {0};

    if (!a->form)
        reply.message = wf_teams_activity(
            a->letter, a->text, wf_teams_reply_card(a->letter, a->text, a->card, a->zone));
    else if (a->layout)
        reply.message = form_message(a);
    if (a->form || a->card || strlen(fallback) > FALLBACK_MAX)
        reply.fallback = text_message(a, wf_arena_cut(a->v->arena, fallback, FALLBACK_MAX));
    if (!a->in.in_direct_chat)
        reply.notice = text_message(
            a, a->form
                   ? "The form did not open, because Watchfire cannot send you a direct message. "
                     "Open a chat with the Watchfire app, or unblock it, and try again."
                   : "Watchfire has handled your request, but cannot send you the result in a "
                     "direct message. Open a chat with the Watchfire app, or unblock it.");
    wf_teams_send_reply(a->v->api, a->letter->provider->name, &a->in, reply);
}

// --- responses to presses ---

// The response to a press has one line. Teams does not say whether it is Markdown, so it gets no link and no tag.
static bool is_short(const char *text)
{
    const char *end = strchr(text, '\n');

    return strlen(text) <= SHORT_TEXT_MAX && !strpbrk(text, "<[") &&
           (!end || !strchr(end + 1, '\n'));
}

static const char *one_line(struct wf_arena *arena, const char *text)
{
    char *line = wf_arena_cut(arena, text, SHORT_TEXT_MAX);

    for (char *p = line; (p = strpbrk(p, "\n<["));)
        *p = ' ';
    return line;
}

static const char *pointer_to_chat(const struct wf_chat_answer *a)
{
    struct wf_arena *arena = a->v->arena;
    const char *where =
        a->in.in_direct_chat ? "at the end of this chat" : "in your chat with Watchfire";
    const char *first = wf_arena_copy(arena, a->text, strcspn(a->text, "\n"));

    if (a->form)
        return wf_arena_printf(arena, "The form is %s.", where);
    if (*first && is_short(first))
        return wf_arena_printf(arena, "%s (more %s)", first, where);
    return wf_arena_printf(arena, "%sThe reply is %s.", a->failed ? "This did not work. " : "",
                           where);
}

// A refused form is left as it is, so that it keeps what was typed. An accepted form gives way to its result.
static void answer_command(const struct wf_chat_answer *a)
{
    struct wf_buf *out = &a->v->api->scratch;
    bool can_respond = a->in.source != WF_CHAT_TYPED && !a->too_late;

    if (a->in.source == WF_CHAT_EVENT)
        return;
    if (can_respond && a->in.source == WF_CHAT_FORM && a->in.in_direct_chat && a->letter &&
        !a->failed && !a->form) {
        wf_teams_respond_with_card(out, wf_teams_reply_card(a->letter, a->text, a->card, a->zone));
    } else if (!a->letter || (can_respond && !a->form && !a->card && is_short(a->text))) {
        wf_teams_respond_with_text(out, one_line(a->v->arena, wf_chat_fallback_text(a)));
    } else {
        send_direct_message(a);
        wf_teams_respond_with_text(out, pointer_to_chat(a));
    }
}

static bool answer_press(const struct wf_chat_answer *a)
{
    answer_command(a);
    return true;
}

const struct wf_chat_service wf_service_teams = {.describe_sender = describe_sender,
                                                 .answer_command = answer_command,
                                                 .answer_press = answer_press};
