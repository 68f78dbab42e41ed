// SPDX-License-Identifier: Apache-2.0
// What must come to pass with --gossip once the faults are over:
//
// - The record says who is down, and the first voters vote again.
// - A short pause, a node that only one other hears, and blocked UDP bring nobody down.
// - A lost region is one event. Within 30 s all voters are alive, and can lose another region.
// - Its nodes are taken back.
#include <string.h>

#include "gossip.h"
#include "cluster/replication/node/node_internal.h"
#include "state/members/liveness.h"

// Each voter has a region. The first standby shares the first one's, and the second has its own.
unsigned sim_region_of(const struct sim *s, unsigned founder)
{
    return founder == s->profile.servers ? 0 : founder;
}

void sim_regions_event(struct sim *s, const Wf__Event *e)
{
    int action = e->cluster->action;

    sim_trace(s, "CLUSTER %d %s %s", action, e->cluster->node, e->cluster->detail);
    s->losses +=
        action == WF__CLUSTER_ACTION__REGION_LOST || action == WF__CLUSTER_ACTION__MEMBER_DOWN;
    if (!s->profile.membership && !strchr(e->cluster->detail, ':') &&
        (action == WF__CLUSTER_ACTION__MEMBER_PROMOTED ||
         action == WF__CLUSTER_ACTION__MEMBER_DEMOTED))
        sim_fail(s, "%s has become a %s without a reason", e->cluster->node, e->cluster->detail);
}

static void pass(struct sim *s, uint64_t ms)
{
    for (uint64_t end = s->now + MS(ms); s->now < end && s->failure[0] == '\0' && sim_step(s);)
        continue;
}

// Returns the seconds that are left.
static unsigned await(struct sim *s, bool (*holds)(struct life *leader), unsigned seconds,
                      const char *otherwise)
{
    for (unsigned left = seconds; left > 0 && s->failure[0] == '\0'; left--) {
        pass(s, 1000);
        if (sim_leader(s) && holds(sim_leader(s)))
            return left - 1;
    }
    sim_fail(s, "after %u s %s", seconds, otherwise);
    return 0;
}

static int role_of(struct life *leader, unsigned i)
{
    return wf_raft_role(node_raft(leader->node), leader->sim->servers[i].id);
}

static bool record_is_true(struct life *leader)
{
    for (unsigned i = 0; i < leader->sim->n_servers; i++) {
        const struct server *v = &leader->sim->servers[i];
        if ((role_of(leader, i) == RAFT_VOTER || role_of(leader, i) == RAFT_STANDBY) &&
            wf_liveness_of(leader->state, v->name).health !=
                (v->life ? WF__MEMBER_HEALTH__UP : WF__MEMBER_HEALTH__DOWN))
            return false;
    }
    return true;
}

static bool is_as_founded(struct life *leader)
{
    for (unsigned i = 0; i < leader->sim->n_servers; i++)
        if ((role_of(leader, i) == RAFT_VOTER) != (i < leader->sim->profile.servers))
            return false;
    return record_is_true(leader);
}

static bool can_lose_another(struct life *leader)
{
    const struct sim *s = leader->sim;
    unsigned in[SERVERS_MAX] = {0};

    for (unsigned i = 0; i < s->n_servers; i++)
        if (role_of(leader, i) == RAFT_VOTER &&
            (!s->servers[i].life || 2 * ++in[sim_region_of(s, i)] > s->profile.servers))
            return false;
    return true;
}

static void do_no_harm(struct sim *s, unsigned kind)
{
    struct server *v = &s->servers[sim_random(s, 0, s->n_servers - 1)];

    if (kind == 0) {
        s->harmless = "a short pause";
        v->paused_until = s->now + MS(950);
    } else if (kind == 1) {
        s->harmless = "cuts that leave it one listener";
        for (unsigned i = 2; i < s->n_servers; i++)
            s->cut[v->at][(v->at + i) % s->n_servers] = true;
    } else {
        s->harmless = "blocked UDP";
        s->without_udp = v;
    }
    pass(s, 2500);
    memset(s->cut, 0, sizeof s->cut);
    s->without_udp = NULL;
    pass(s, 3000);
}

static void lose_region(struct sim *s)
{
    // Often the one with two nodes, which do not die in the same instant.
    uint64_t region = sim_random(s, 0, 1) ? 0 : sim_random(s, 0, s->profile.servers - 1);

    s->harmless = "the loss of another region";
    s->losses = 0;
    for (unsigned i = 0; i < s->n_servers; i++) {
        if (sim_region_of(s, i) != region)
            continue;
        sim_server_crash(&s->servers[i]);
        pass(s, 300);
    }
    unsigned left = await(s, record_is_true, 15, "a lost region is not on record");
    await(s, can_lose_another, 15 + left, "no standby in a good place votes for the lost region");
    if (s->losses != 1)
        sim_fail(s, "a lost region has made %u events", s->losses);
    for (unsigned i = 0; i < s->n_servers && s->failure[0] == '\0'; i++)
        if (!s->servers[i].life)
            sim_server_start(&s->servers[i]);
    await(s, is_as_founded, 60, "a region that is back does not vote");
}

void sim_regions_try(struct sim *s)
{
    memset(s->cut, 0, sizeof s->cut); // --probes ends without a quorum
    s->piloting = true;
    await(s, record_is_true, 60, "of peace the verdicts on record are wrong");
    if (s->profile.membership)
        return;
    await(s, is_as_founded, 60, "of peace the first voters do not all vote");
    for (unsigned kind = 0; kind < 3; kind++)
        do_no_harm(s, kind);
    lose_region(s);
}
