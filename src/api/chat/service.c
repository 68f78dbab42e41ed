// SPDX-License-Identifier: Apache-2.0
#include "api/chat/service.h"

#include "base/assert.h"
#include "delivery/notify/chat_card.h"
#include "domain/pager/delivery/channel.h"
#include "inbound/replies/slash.h"

const struct wf_chat_service *wf_chat_service_of(Wf__Channel chat)
{
    static const struct wf_chat_service *const all[] = {
        [WF__CHANNEL__SLACK] = &wf_service_slack,
        [WF__CHANNEL__MATTERMOST] = &wf_service_mattermost,
        [WF__CHANNEL__TEAMS_BOT] = &wf_service_teams};

    WF_ASSERT((size_t)chat < sizeof all / sizeof *all && all[chat]);
    return all[chat];
}

// The reply that comes with a form says what to type instead.
const char *wf_chat_fallback_text(const struct wf_chat_answer *a)
{
    return a->form ? wf_arena_printf(a->v->arena, "%s did not open the form. %s",
                                     wf_channel_of(a->chat)->service, a->text)
                   : a->text;
}

void wf_chat_write_slash_answer(const struct wf_chat_answer *a, struct wf_buf *out,
                                const char *text)
{
    json_t *attachments =
        a->card && a->letter ? wf_card_attachments(a->letter, a->card, a->zone) : NULL;

    wf_slash_answer(out, a->chat, text, a->in.source != WF_CHAT_TYPED, attachments);
    json_decref(attachments);
}
