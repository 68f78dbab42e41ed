// SPDX-License-Identifier: Apache-2.0
// links: wf_notify
// The bytes as a response of Slack's auth.test, users.info and users.list. Only a full member has an email address.
#include "base/assert.h"
#include "delivery/notify/roster.h"
#include "delivery/notify/slack_members.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct wf_bytes body = {data, size};
    struct wf_chat_roster list = {.step = 1, .workspace = "T1"}; // after auth.test
    struct wf_arena a;
    wf_arena_init_sure(&a);

    const char *workspace = wf_slack_workspace_read(&a, body);
    WF_ASSERT(!workspace || *workspace);
    const Wf__ChatMember *m = wf_slack_member_read(&a, body, "T1");
    WF_ASSERT(!m || (*m->id && (m->full || !*m->email)));
    const char *failure =
        wf_slack_roster.read(&a, &list, &(struct wf_dispatch_end){.status = 200, .body = body});
    WF_ASSERT(failure || list.cursor);
    for (size_t i = 0; i < list.n_members; i++)
        WF_ASSERT(list.members[i]->full && *list.members[i]->email);
    wf_arena_free(&a);
    return 0;
}
