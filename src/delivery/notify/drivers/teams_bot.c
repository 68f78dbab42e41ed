// SPDX-License-Identifier: Apache-2.0
// A bot in Microsoft Teams. An address is a member, a channel or a thread, and a message's ID is its activity's.
#include <jansson.h>
#include <stddef.h>
#include <string.h>

#include "base/arena.h"
#include "delivery/notify/chat_alert.h"
#include "delivery/notify/chat_message.h"
#include "delivery/notify/dispatch.h"
#include "delivery/notify/provider.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/teams/connector.h"
#include "delivery/notify/teams/page_card.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_post.h"

// Returns the channel or thread in which a message is posted or edited. Each post in a channel is a thread.
static const char *conversation_of(const struct wf_letter *l)
{
    const char *address = l->delivery->address, *earlier = wf_chat_earlier(l);

    return earlier && !*wf_thread_root(address)
               ? wf_arena_printf(l->arena, "%s" WF_THREAD_SEPARATOR "%s", address, earlier)
               : address;
}

static void bot_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const Wf__Delivery *d = l->delivery;
    struct wf_teams_target to = {.service_url = wf_teams_usable_url(l->provider, d->service_url)};

    if (wf_chat_edit_is_lost(l, f))
        return;
    if (wf_channel_of(d->page->channel)->is_member(d->address)) {
        to.member = d->address;
    } else if (strncmp(d->address, "19:", strlen("19:")) == 0) {
        to.conversation = conversation_of(l);
    } else {
        wf_fate_set(f, WF__OUTCOME__REFUSED,
                    "the app is in no team with this channel: add it to the team, and name the "
                    "channel as Team/Channel");
        f->recipient_specific = true;
        return;
    }
    if (wf_chat_action(l) == WF__CHAT_ACTION__CREATE_CHANNEL && to.conversation)
        wf_teams_start_thread(l, to, wf_teams_bot_message(l), e, f);
    else if (wf_chat_is_edit(l) && wf_chat_earlier(l))
        wf_teams_edit(l, to, wf_chat_earlier(l), wf_teams_bot_message(l), e, f);
    else
        wf_teams_post(l, to, wf_teams_bot_message(l), e, f);
}

// Microsoft's refusals, in words that say what to do. False for any other code.
static bool explain(const char *code, struct wf_fate *f)
{
    static const char blocked[] = "the recipient has blocked or removed the Watchfire app, or "
                                  "the channel's moderation does not let bots post";
    static const struct {
        const char *code, *text;
        bool recipient_specific;
    } known[] = {
        {"MessageWritesBlocked", blocked, true},
        {"ConversationBlockedByUser", blocked, true},
        {"BotNotInConversationRoster", "the Watchfire app is not in this team or chat: add it",
         true},
        {"ForbiddenOperationException",
         "the recipient must add the Watchfire app, or join a team that has it", true},
        {"ConversationNotFound", "the channel, thread or chat does not exist any more", true},
        {"ActivityNotFoundInConversation", "the message was deleted", true},
        {"MessageSizeTooBig", "the message is too large for Teams", true},
        {"BotDisabledByAdmin", "a Teams admin has blocked the Watchfire app", false},
        {"BotNotRegistered", "Microsoft knows no bot with this client ID: register the bot", false},
        {"InvalidBotApiHost", "the tenant is in another cloud: set the provider's url to its host",
         false},
    };

    for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
        if (strcmp(code, known[i].code) != 0)
            continue;
        wf_fate_set(f, WF__OUTCOME__REFUSED, "%s (%s)", known[i].text, code);
        f->recipient_specific = known[i].recipient_specific;
        f->node_specific = false;
        f->explained = true;
        return true;
    }
    return false;
}

// Microsoft may answer 202 without an ID. That message cannot be edited.
static void read_id(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    json_auto_t *j = wf_dispatch_end_json(end);

    if (json_object_get(j, "id") || end->status != 202)
        wf_fate_message(f, wf_provider_text(j, "id"));
}

// If nothing has left, the response is to the request that opens a direct conversation.
static void bot_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    enum { PAUSE_S = 2 }; // Microsoft's shortest windows are 1 and 2 seconds
    struct wf_arena a;

    wf_fate_by_status(end, f);
    if (f->outcome == WF__OUTCOME__SENT) {
        read_id(end, f);
        return;
    }
    // 412 is a conflict with another request in the same conversation.
    if (end->status == 412 || (end->status >= 500 && !end->left))
        f->outcome = WF__OUTCOME__BUSY;
    if (end->status == 429) {
        f->node_specific = false; // the limits count all servers together
        wf_fate_retry_after(f, end->retry_after_seconds > 0 ? 0 : PAUSE_S);
    }
    wf_arena_init_sure(&a);
    const char *code = wf_teams_error_code(&a, end);
    if (f->outcome != WF__OUTCOME__REFUSED || !explain(code, f)) {
        wf_fate_error_code(f, code);
        f->recipient_specific = *code && (end->status == 404 || (end->status == 400 && !end->left));
    }
    wf_arena_free(&a);
}

// The check asks for a new token, because a cached one outlives an expired secret by up to an hour.
static void bot_checked(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    json_auto_t *j = wf_dispatch_end_json(end);

    if (!*wf_provider_text(j, "access_token"))
        wf_fate_doubt(f);
}

// Entra's own messages are long, and begin with these numbers.
static void bot_check_refused(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    static const char *const known[][2] = {
        {"AADSTS7000215:", "Microsoft rejects the client secret: enter its value, not its ID"},
        {"AADSTS7000222:", "the client secret has expired: create a new one, and store it here"},
        {"AADSTS700016:", "the tenant has no app with this client ID: check both IDs"},
        {"AADSTS90002:", "Microsoft knows no such tenant: check the tenant ID"},
    };
    json_auto_t *j = wf_dispatch_end_json(end);
    const char *text = wf_provider_text(j, "error_description");

    for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
        int n = (int)strlen(known[i][0]);
        if (strncmp(text, known[i][0], (size_t)n) == 0) {
            wf_fate_set(f, f->outcome, "%s (%.*s)", known[i][1], n - 1, known[i][0]);
            f->explained = true;
        }
    }
}

const struct wf_carrier wf_carrier_teams_bot = {
    .send = bot_send,
    .sent = bot_sent,
    .check = wf_teams_request_token,
    .checked = bot_checked,
    .check_refused = bot_check_refused,
};
