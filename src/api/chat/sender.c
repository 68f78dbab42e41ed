// SPDX-License-Identifier: Apache-2.0
#include "api/chat/sender.h"

#include <string.h>

#include "api/chat/responses.h"
#include "api/chat/service.h"
#include "api/core/fetches.h"
#include "domain/pager/delivery/channel.h"
#include "state/chat/messages/chat_matches.h"

struct wf_bytes wf_chat_look_up(struct wf_visit *v, const struct wf_dispatch *e)
{
    struct wf_fetched got = wf_fetch_for_chat(v, e);

    return got.status == 200 ? got.body : (struct wf_bytes){NULL, 0};
}

bool wf_chat_identify(struct wf_visit *v, Wf__Channel chat, const char *provider,
                      const struct wf_chat_input *in, Wf__ChatMember **sender)
{
    const char *member = in->command.member;
    struct wf_letter l;

    if (!wf_channel_of(chat)->matches_members ||
        wf_state_knows_chat_member(v->api->reader, v->arena, provider, member) ||
        !wf_chat_letter(v->api, v->arena, provider, &l))
        return true;
    Wf__ChatMember *m = wf_chat_service_of(chat)->describe_sender(v, &l, in);
    wf_chat_letter_wipe(&l);
    if (m && strcmp(m->id, member) == 0) {
        wf_state_trim_chat_member(v->api->reader, v->arena, m);
        *sender = m;
    }
    return !v->waits;
}
