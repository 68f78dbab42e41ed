// SPDX-License-Identifier: Apache-2.0
// links: wf_notify
// The bytes as each response of Microsoft's Bot Connector that is read outside the driver, which fuzz_provider.c covers,
// and as a service URL. Only a full member has an email address, and a conversation's ID stays one part of a URL.
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "base/arena.h"
#include "base/assert.h"
#include "delivery/notify/conversations.h"
#include "delivery/notify/roster.h"
#include "delivery/notify/teams/connector.h"
#include "delivery/notify/teams/members.h"
#include "state/chat/messages/chat_places.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void list(struct wf_arena *a, const Wf__Provider *p, const struct wf_dispatch_end *end)
{
    enum { STEPS = 4 };
    Wf__ChatPlace team = WF__CHAT_PLACE__INIT;
    struct wf_chat_roster r = {
        .provider = p, .teams = (Wf__ChatPlace *[]){&team}, .n_teams = 1, .is_retry = true};

    team.id = "19:team";
    for (int i = 0; i < STEPS && !wf_teams_roster.is_complete(&r); i++)
        wf_teams_roster.read(a, &r, end);
    for (size_t i = 0; i < r.n_members; i++)
        WF_ASSERT(r.members[i]->full || !*r.members[i]->email);
    for (size_t i = 0; i < r.n_places; i++)
        WF_ASSERT(r.places[i]->n_places <= WF_CHAT_PLACES_AT_ONCE);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_dispatch_end end = {.status = 200, .body = {data, size}};
    Wf__Provider p = WF__PROVIDER__INIT;
    struct wf_conversations cache = {0};
    struct wf_arena a;
    wf_arena_init_sure(&a);

    p.tenant_id = "tenant";
    const char *id = wf_conversations_put(&cache, "key", &end);
    WF_ASSERT(!id || (id[strspn(id, ".")] && !strpbrk(id, "/\\?# \r\n")));
    wf_conversations_drop(&cache, NULL);
    const Wf__ChatMember *m = wf_teams_member_read(&a, end.body, p.tenant_id);
    WF_ASSERT(!m || (*m->id && (m->full || !*m->email)));
    list(&a, &p, &end);
    end.status = 403;
    list(&a, &p, &end);
    const char *url = size > 0 ? wf_arena_copy(&a, data, size) : "";
    WF_ASSERT(!wf_teams_may_call(&p, url) || strcasestr(url, "https://smba.") == url);
    wf_arena_free(&a);
    return 0;
}
