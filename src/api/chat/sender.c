// SPDX-License-Identifier: Apache-2.0
#include "api/chat/sender.h"

#include <string.h>

#include "api/chat/responses.h"
#include "api/core/fetches.h"
#include "delivery/notify/slack_members.h"
#include "state/chat/messages/chat_matches.h"

static struct wf_bytes fetch(struct wf_visit *v, const struct wf_dispatch *e)
{
    struct wf_fetched got = wf_fetch_for_chat(v, e);

    return got.status == 200 ? got.body : (struct wf_bytes){NULL, 0};
}

static Wf__ChatMember *ask_slack(struct wf_visit *v, const struct wf_letter *l, const char *member)
{
    struct wf_dispatch e;
    const char *workspace =
        wf_slack_workspace_request(l, &e) ? wf_slack_workspace_read(v->arena, fetch(v, &e)) : NULL;

    if (!workspace || !wf_slack_member_request(l, member, &e))
        return NULL;
    return wf_slack_member_read(v->arena, fetch(v, &e), workspace);
}

bool wf_slack_identify(struct wf_visit *v, const char *provider, const char *member,
                       Wf__ChatMember **sender)
{
    struct wf_letter l;

    if (wf_state_knows_chat_member(v->api->reader, v->arena, provider, member) ||
        !wf_chat_letter(v, provider, &l))
        return true;
    Wf__ChatMember *m = ask_slack(v, &l, member);
    wf_chat_letter_wipe(&l);
    if (m && strcmp(m->id, member) == 0) {
        wf_state_trim_chat_member(v->api->reader, v->arena, m);
        *sender = m;
    }
    return !v->waits;
}
