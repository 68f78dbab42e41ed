// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/commands.h"

#include "api/core/node_ask.h"
#include "base/assert.h"
#include "base/limits/state.h"
#include "proto/command.h"

int wf_command_genesis(const struct wf_config *config, uint32_t schema, struct wf_buf *out)
{
    Wf__GenesisCommand g = WF__GENESIS_COMMAND__INIT;
    Wf__User users[WF_LIST_MAX], *pointers[WF_LIST_MAX];
    const struct wf_config_bootstrap *b = config->bootstrap;
    struct wf_command c;
    WF_ASSERT(b && b->admins_count <= WF_LIST_MAX);
    for (unsigned i = 0; i < b->admins_count; i++) {
        wf__user__init(&users[i]);
        users[i].name = b->admins[i];
        users[i].kind = WF__ACTOR_KIND__USER;
        users[i].role = WF__ROLE__ADMIN;
        pointers[i] = &users[i];
    }
    g.cluster_id = (ProtobufCBinaryData){sizeof config->cluster_id, (uint8_t *)config->cluster_id};
    g.cluster_name = config->cluster.name;
    g.schema = schema;
    g.n_users = b->admins_count;
    g.users = pointers;
    wf_command_by_node(&c, config->node.name, "genesis", WF__COMMAND__REQUEST_GENESIS, &g);
    return wf_command_append(&c, out);
}

int wf_command_members(const struct wf_node_status *s, uint64_t incarnation, const char *asked_by,
                       struct wf_bytes signed_hello, struct wf_buf *out)
{
    Wf__MembersCommand m = WF__MEMBERS_COMMAND__INIT;
    Wf__Member members[WF_MEMBERS_MAX], *pointers[WF_MEMBERS_MAX];
    struct wf_command c;
    WF_ASSERT(s->configuration != 0);
    for (unsigned i = 0; i < s->n; i++) {
        const struct wf_member *from = &s->members[i].member;
        wf__member__init(&members[i]);
        members[i].name = from->name;
        members[i].region = from->region;
        members[i].address = from->address;
        members[i].role = wf_member_role(from->role);
        pointers[i] = &members[i];
    }
    m.incarnation = incarnation;
    m.configuration = s->configuration;
    m.restored = s->configuration == 1; // a recovered log continues; a restored log begins again
    m.asked_by = asked_by;
    m.signed_hello = (ProtobufCBinaryData){signed_hello.len, (uint8_t *)signed_hello.data};
    m.n_members = s->n;
    m.members = pointers;
    wf_command_by_node(&c, s->self.name, "members", WF__COMMAND__REQUEST_MEMBERS, &m);
    return wf_command_append(&c, out);
}
