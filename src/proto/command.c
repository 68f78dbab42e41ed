// SPDX-License-Identifier: Apache-2.0
#include "proto/command.h"

#include "base/assert.h"
#include "base/result.h"
#include "proto/wire.h"

void wf_command_init(struct wf_command *c, int request_case, const void *request)
{
    WF_ASSERT(request_case != 0 && request);
    wf__command__init(&c->m);
    wf__caller__init(&c->caller);
    c->m.caller = &c->caller;
    c->m.request_case = (Wf__Command__RequestCase)request_case;
    c->m.tick = (void *)request; // all members of the oneof are pointers
}

void wf_command_by_node(struct wf_command *c, const char *node, const char *id, int request_case,
                        const void *request)
{
    wf_command_init(c, request_case, request);
    c->caller.name = node;
    c->caller.kind = WF__ACTOR_KIND__NODE;
    c->m.request_id = id;
    c->m.request_id_assigned = true;
}

int wf_command_append(const struct wf_command *c, struct wf_buf *out)
{
    return wf_wire_pack(out, &c->m.base);
}
