// SPDX-License-Identifier: Apache-2.0
// The first members. With --two-lists one of them has a list with one member more, until the
// operator empties its disk and gives it the list of the others.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gossip.h"
#include "cluster/replication/node/bootstrap.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/transport/hello.h"
#include "sim.h"

enum { PHASE_MS = 15000 }; // many elections long

static struct wf_member member(const struct sim *s, unsigned i)
{
    struct wf_member m = {.id = i + 1, .role = WF_VOTER};

    snprintf(m.name, sizeof m.name, "n%u", i + 1);
    snprintf(m.region, sizeof m.region, "r%u",
             s->opts.gossip || s->opts.gasp ? sim_region_of(s, i) : i % 3);
    snprintf(m.address, sizeof m.address, "h%u:1", i + 1);
    if (s->opts.gossip && i >= s->profile.servers)
        m.role = WF_STANDBY;
    return m;
}

// Writes a first entry of n members. Its hash is the origin, as in daemon/admin/begin.c.
static void found(struct server *v, unsigned n)
{
    struct wf_member members[WF_MEMBERS_MAX];
    struct wf_bytes first;
    uint8_t hash[WF_HASH_SIZE];

    for (unsigned i = 0; i < n; i++)
        members[i] = member(v->sim, i);
    if (wf_bootstrap_encode(members, n, &first, NULL) != WF_OK)
        abort();
    sim_disk_bootstrap(v, first);
    wf_hash_pair(first.data, first.len, "", 0, hash);
    memcpy(v->disk.identity.origin, hash, WF_UUID_SIZE);
    wf_bootstrap_free(first);
}

void sim_founders_start(struct sim *s)
{
    unsigned n = s->profile.grow && !s->opts.two_lists ? 1 : s->profile.servers;

    if (s->opts.gossip && !s->profile.membership)
        n += SIM_STANDBYS;
    for (unsigned i = 0; i < n; i++) {
        struct wf_member m = member(s, i);

        found(sim_server_new(s, m.id, m.name), s->opts.two_lists && i == 0 ? n + 1 : n);
    }
    for (unsigned i = 0; i < n; i++)
        sim_server_start(&s->servers[i]);
}

bool sim_founder_admits(const struct server *v, const struct server *peer)
{
    struct wf_hello_rules rules = {.self = &v->disk.identity, .certificate = peer->name};
    struct wf_node_identity from = peer->disk.identity;
    struct wf_msg msg;
    struct wf_err err;

    snprintf(from.name, sizeof from.name, "%s", peer->name);
    wf_hello_make(&msg, &from, "", v->id);
    return wf_hello_check(&rules, &msg.hello, &err) == WF_OK;
}

// Runs a phase. Returns how many nodes then hold entries of the leader: all of them must have its
// members.
static unsigned run_phase(struct sim *s)
{
    unsigned with = 0;

    for (uint64_t end = s->now + MS(PHASE_MS); s->now < end && !s->failure[0] && sim_step(s);)
        continue;
    const struct life *leader = sim_leader(s);
    for (unsigned i = 0; leader && i < s->n_servers; i++) {
        const struct life *l = s->servers[i].life;

        if (!l || wf_raft_commit(node_raft(l->node)) <= 1)
            continue;
        unsigned own = wf_raft_configuration(node_raft(l->node))->n;
        unsigned leaders = wf_raft_configuration(node_raft(leader->node))->n;
        if (own != leaders)
            sim_fail(s, "%s has %u members and follows %s, which has %u", l->server->name, own,
                     leader->server->name, leaders);
        with++;
    }
    return with;
}

void sim_two_lists(struct sim *s)
{
    struct server *odd = &s->servers[0];

    run_phase(s);
    if (s->failure[0])
        return;
    sim_server_crash(odd);
    run_phase(s);
    sim_disk_free(odd);
    odd->disk = (struct disk){.first = 1, .identity.node_id = odd->id};
    found(odd, s->n_servers);
    sim_server_start(odd);
    if (run_phase(s) != s->n_servers)
        sim_fail(s, "the founders have one list now, and are no cluster");
}
