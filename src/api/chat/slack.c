// SPDX-License-Identifier: Apache-2.0
// Slack's part in a person's request: its signature, its members, and its modals, Home tab and response URLs.
#include <string.h>

#include "api/chat/home.h"
#include "api/chat/sender.h"
#include "api/chat/service.h"
#include "api/chat/slack_calls.h"
#include "base/limits/delivery.h"
#include "delivery/notify/chat_card.h"
#include "delivery/notify/slack_members.h"
#include "inbound/replies/button.h"
#include "inbound/replies/slack_form.h"
#include "inbound/replies/slash.h"

#define SIGNATURE "x-slack-signature"

static bool is_authentic(struct wf_visit *v, const char *secret, const char *body)
{
    const char *proof = wf_chat_signing_secret(secret);
    const char *stamp = wf_request_header(v->http, "x-slack-request-timestamp");
    const char *signature = wf_request_header(v->http, SIGNATURE);
    return wf_button_signed(v->arena, body, proof, stamp, signature, wf_api_time(v->api)) ||
           wf_button_signed(v->arena, body, proof, stamp, signature, wf_api_other_time(v->api));
}

static Wf__ChatMember *describe_sender(struct wf_visit *v, const struct wf_letter *l,
                                       const struct wf_chat_input *in)
{
    struct wf_dispatch e;
    const char *workspace = wf_slack_workspace_request(l, &e)
                                ? wf_slack_workspace_read(v->arena, wf_chat_look_up(v, &e))
                                : NULL;

    if (!workspace || !wf_slack_member_request(l, in->command.member, &e))
        return NULL;
    return wf_slack_member_read(v->arena, wf_chat_look_up(v, &e), workspace);
}

// An empty response closes the form.
static void answer_submission(const struct wf_chat_answer *a, struct wf_buf *out)
{
    struct wf_arena *arena = a->v->arena;
    json_t *response = NULL;
    if (a->failed)
        response = wf_slack_form_error(arena, a->layout, a->text);
    else if (a->layout && a->layout->shows_reply)
        response = json_pack("{ss so}", "response_action", "update", "view",
                             wf_slack_notice(arena, a->text));
    if (response)
        wf_chat_put_json(out, response);
    json_decref(response);
}

// A shortcut outside a channel has no response_url, so only a modal can tell its user anything.
static void open_view(const struct wf_chat_answer *a)
{
    struct wf_arena *arena = a->v->arena;
    const char *text = wf_chat_fallback_text(a);
    WF_SCOPED_BUF(message, WF_BUTTON_BYTES_MAX);
    wf_chat_write_slash_answer(a, &message, text);
    const struct wf_slack_fallback fallback = {a->in.response_url, wf_buf_text(&message),
                                               a->in.command.member, text, a->in.from_home};
    wf_slack_open_view(a->v->api, a->letter, a->in.trigger,
                       a->form && a->layout
                           ? wf_slack_form(arena, a->layout, a->form, a->in.from_home)
                           : wf_slack_notice(arena, text),
                       &fallback);
}

// Whoever opens the Home tab has asked for no change.
static const char *as_reason(const struct wf_chat_answer *a)
{
    static const char refusal[] = "Nothing was done: ";
    return strncmp(a->text, refusal, strlen(refusal)) == 0
               ? wf_arena_printf(a->v->arena, "This tab is empty: %s", a->text + strlen(refusal))
               : a->text;
}

// The Home tab has no place for a message, so it shows the reply at its top.
static void update_home(const struct wf_chat_answer *a)
{
    const char *member = a->in.command.member;
    if (a->home)
        wf_chat_home_publish(a->v, a->letter, member, a->home, a->in.notice);
    else if (a->in.source == WF_CHAT_HOME)
        wf_chat_home_publish(a->v, a->letter, member, NULL, as_reason(a));
    else if (a->in.from_home && !a->form && !(a->failed && a->in.source == WF_CHAT_FORM))
        wf_chat_home_refresh(a->v->api, a->letter->provider->name, member, a->text);
}

static void answer_event(const struct wf_chat_answer *a, struct wf_buf *out)
{
    json_t *response = *a->in.challenge ? json_pack("{ss}", "challenge", a->in.challenge) : NULL;
    if (response)
        wf_chat_put_json(out, response);
    json_decref(response);
}

static void answer_command(const struct wf_chat_answer *a)
{
    struct wf_buf *out = &a->v->api->scratch;
    if (a->letter)
        update_home(a);
    if (a->in.source == WF_CHAT_EVENT || a->in.source == WF_CHAT_HOME) {
        answer_event(a, out);
    } else if (a->in.source == WF_CHAT_FORM) {
        answer_submission(a, out);
    } else if (a->letter && (a->form || a->in.source == WF_CHAT_SHORTCUT)) {
        open_view(a);
    } else {
        wf_chat_write_slash_answer(a, out, wf_chat_fallback_text(a));
        if (a->letter && a->in.ignores_response) {
            wf_slack_respond(a->v->api, a->letter, a->in.response_url, wf_buf_text(out));
            wf_buf_reset(out);
        }
    }
}

// The answer to a Block Kit button goes to its response_url.
static bool answer_press(const struct wf_chat_answer *a)
{
    struct wf_buf *out = &a->v->api->scratch;
    wf_button_answer(out, a->text);
    if (!a->letter || !a->in.ignores_response)
        return false;
    wf_slack_respond(a->v->api, a->letter, a->in.response_url, wf_buf_text(out));
    return true;
}

const struct wf_chat_service wf_service_slack = {.is_authentic = is_authentic,
                                                 .button_body = WF_BODY_FORM,
                                                 .shared_urls = true,
                                                 .signature_header = SIGNATURE,
                                                 .describe_sender = describe_sender,
                                                 .answer_command = answer_command,
                                                 .answer_press = answer_press};
