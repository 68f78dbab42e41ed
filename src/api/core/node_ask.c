// SPDX-License-Identifier: Apache-2.0
#include "api/core/node_ask.h"

#include <stdlib.h>

#include "base/assert.h"

struct wf_ask *wf_node_ask_new(enum wf_node_ask_kind kind, const struct wf_member *member,
                               void (*done)(struct wf_ask *), void *user)
{
    struct wf_node_ask *n = calloc(1, sizeof *n);
    if (!n)
        return NULL;
    n->ask.kind = WF_ASK_NODE;
    n->ask.done = done;
    n->ask.user = user;
    n->kind = kind;
    if (member)
        n->member = *member;
    return &n->ask;
}

struct wf_node_ask *wf_node_ask_of(struct wf_ask *ask)
{
    WF_ASSERT(ask->kind == WF_ASK_NODE);
    return (struct wf_node_ask *)ask;
}

Wf__MemberRole wf_member_role(enum wf_role role)
{
    switch (role) {
    case WF_SPARE:
        return WF__MEMBER_ROLE__SPARE;
    case WF_STANDBY:
        return WF__MEMBER_ROLE__STANDBY;
    case WF_VOTER:
        return WF__MEMBER_ROLE__VOTER;
    }
    return WF__MEMBER_ROLE__UNSPECIFIED;
}
