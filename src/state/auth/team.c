// SPDX-License-Identifier: Apache-2.0
#include "base/limits.h"
#include "state/auth/groups.h"
#include "state/core/refuse.h"
#include "state/core/things.h"
#include "watchfire/v1/team.pb-c.h"

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    Wf__Team *t = (Wf__Team *)thing;

    wf_need_names_up_to(op, "members", t->members, t->n_members,
                        wf_raised_limit(op, WF_LIST_MAX, WF_TEAM_MEMBERS_MAX));
    wf_need_line(op, "chat_channel", t->chat_channel, 0, WF_CHANNEL_MAX);
}

const struct wf_kind wf_kind_team = {
    .service = &wf__team_service__descriptor,
    .type = &wf__team__descriptor,
    .names = {{.field = "manager"}, {.field = "members"}, {.field = "synced_members"}},
    .check = check,
    .may_go = wf_need_unmapped_team,
};
