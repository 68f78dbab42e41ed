// SPDX-License-Identifier: Apache-2.0
// The operator: adds, promotes, demotes, removes and replaces servers, by the rules of
// docs/internals/libraft.md.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"
#include "sim.h"
#include "state/core/db/schema.h"

enum { MEMBERS_AT_MOST = 7 };

static void on_done(void *ctx, const struct wf_err *err)
{
    struct sim *s = ctx;

    sim_trace(s, "CHANGE %s", !err ? "done" : err->msg);
    if (!err)
        s->changes++;
    else
        s->changes_refused++;
}

static struct server *server_of(struct sim *s, uint64_t id)
{
    for (unsigned i = 0; i < s->n_servers; i++) {
        if (s->servers[i].id == id)
            return &s->servers[i];
    }
    return NULL;
}

// A new member's machine is set up once the membership with it has committed.
static void set_up_new(struct sim *s, const struct wf_node_status *st)
{
    for (unsigned i = 0; i < st->n; i++) {
        const struct wf_member *m = &st->members[i].member;
        struct server *v = server_of(s, m->id);

        if (v)
            continue;
        v = sim_server_new(s, m->id, m->name);
        if (!v)
            continue;
        sim_server_tell(v, st);
        sim_server_start(v);
    }
}

static void add(struct sim *s, struct life *l)
{
    struct wf_member m = {.region = "r9"};

    snprintf(m.name, sizeof m.name, "n%llu", (unsigned long long)++s->named + 100);
    snprintf(m.address, sizeof m.address, "h%llu:1", (unsigned long long)s->named + 100);
    sim_trace(s, "ADD %s at %s", m.name, l->server->name);
    wf_node_add(l->node, &m, on_done, s);
}

// A spare gets the newer program before it takes part: it has no say in when the state goes on.
static bool is_too_old(struct sim *s, const struct wf_member *m)
{
    const struct server *v = server_of(s, m->id);

    return s->upgrading && m->role == WF_SPARE && v && v->knows < WF_SCHEMA_VERSION;
}

static void assign(struct sim *s, struct life *l, const struct wf_member *m, enum wf_role role)
{
    if (is_too_old(s, m))
        return;
    sim_trace(s, "ASSIGN %s %d at %s", m->name, (int)role, l->server->name);
    wf_node_assign(l->node, m->name, role, on_done, s);
}

static void remove_member(struct sim *s, struct life *l, const struct wf_member *m)
{
    sim_trace(s, "REMOVE %s at %s", m->name, l->server->name);
    wf_node_remove(l->node, m->name, on_done, s);
}

// Rule 4 of docs/internals/libraft.md: while a dead voter counts, the living are added to and not taken from.
// In the middle of a demotion the one that is demoted may hold the longest log, and does not stand.
static bool counts_a_dead_voter(struct sim *s, const struct wf_node_status *st)
{
    for (unsigned i = 0; i < st->n; i++) {
        const struct server *v = server_of(s, st->members[i].member.id);

        if (st->members[i].member.role == WF_VOTER && v && (v->gone || v->damaged))
            return true;
    }
    return false;
}

static void random_change(struct sim *s, struct life *l, const struct wf_node_status *st)
{
    const struct wf_member *m = &st->members[sim_random(s, 0, st->n - 1)].member;
    bool dead = counts_a_dead_voter(s, st);
    unsigned voters = 0;

    for (unsigned i = 0; i < st->n; i++)
        voters += st->members[i].member.role == WF_VOTER;
    switch (sim_random(s, 0, 5)) {
    case 0:
        if (st->n < MEMBERS_AT_MOST && s->n_servers < SERVERS_MAX)
            add(s, l);
        break;
    case 1:
    case 2:
        if (m->role != WF_VOTER && voters < 5)
            assign(s, l, m, WF_VOTER);
        break;
    case 3:
        if (!dead)
            assign(s, l, m, sim_chance(s, 500) ? WF_STANDBY : WF_SPARE);
        break;
    case 4:
        if (st->n > 3 && !dead)
            remove_member(s, l, m);
        break;
    default: // a dead one goes first
        for (unsigned i = 0; i < st->n; i++) {
            const struct server *v = server_of(s, st->members[i].member.id);

            if (v && v->gone)
                remove_member(s, l, &st->members[i].member);
        }
        break;
    }
}

bool sim_all_quiet(struct sim *s)
{
    uint64_t index = 0;

    for (unsigned i = 0; i < s->n_servers; i++) {
        struct server *v = &s->servers[i];
        const struct raft *r;

        if ((v->gone || v->damaged) && !v->removed)
            return false; // one is dead already
        if (v->removed)
            continue;
        // Its state may fall back behind that image: the others have what was in it.
        if (v->image_rotten)
            return false;
        if (!v->life || v->life->fatal)
            return false;
        r = node_raft(v->life->node);
        if (wf_raft_configuration_uncommitted(r) != 0 ||
            (index != 0 && wf_raft_configuration_index(r) != index))
            return false;
        index = wf_raft_configuration_index(r);
    }
    return true;
}

void sim_lose(struct server *v, const char *why)
{
    sim_trace(v->sim, "%s LOST for good: %s", v->name, why);
    sim_server_crash(v);
    v->gone = true;
}

// A machine is lost for good, with its disk. Only when no change is under way anywhere: to lose one
// in the middle of a change can cost the quorum, and nothing guards against that.
static void lose_one(struct sim *s, const struct wf_node_status *st)
{
    struct server *v = server_of(s, st->members[sim_random(s, 0, st->n - 1)].member.id);

    if (!v || s->flips > 0 || !sim_all_quiet(s) || st->change_pending)
        return;
    sim_lose(v, "its machine burns");
}

static void grow(struct sim *s, struct life *l, const struct wf_node_status *st)
{
    for (unsigned i = 0; i < st->n; i++) {
        if (st->members[i].member.role != WF_VOTER) {
            assign(s, l, &st->members[i].member, WF_VOTER);
            return;
        }
    }
    if (st->n < s->profile.servers)
        add(s, l);
}

// The leader puts a removal on the record, with the cluster's time.
static void record_removals(struct sim *s, const struct life *l, const struct wf_node_status *st)
{
    for (struct server *v = s->servers; v < s->servers + s->n_servers; v++) {
        if (v->removed_at != 0 || wf_raft_role(node_raft(l->node), v->id) >= 0 ||
            st->configuration <= v->disk.told.index || st->configuration > st->applied)
            continue;
        v->removed_at = st->applied;
        // Where most clocks are behind, the right ones are ahead: see is_dated_ahead() in thief.c.
        v->removed_ms = MAX(wf_node_time(l->node), SIM_BEGAN_MS + (wf_unix_ms)(s->now / MS(1)));
    }
}

// One that was away while all voters it knew were replaced: one of those is back for a moment, and
// vouches for the present ones.
static void introduce(struct sim *s, const struct wf_node *leader, const struct wf_node_status *st)
{
    const struct roll *roll = &leader->peers->roll;
    struct wf_msg_members newest = {.newest = {.index = roll->index}};

    if (wf_configuration_encode(roll->members, roll->n, &newest.newest.configuration, NULL) !=
        WF_OK)
        return; // no memory, for now
    for (unsigned i = 0; i < st->n; i++) {
        const struct server *v = server_of(s, st->members[i].member.id);
        struct life *l = v ? v->life : NULL;
        bool knows = false;

        if (!l || l->fatal)
            continue;
        for (unsigned j = 0; j < st->n; j++) {
            const struct server *other = server_of(s, st->members[j].member.id);
            const struct peer *p = peer_get(l->node, st->members[j].member.id);

            // A spare has only heard who they are: its log ends before the change that made it one.
            knows |= st->members[j].member.role != WF_SPARE && p && p->member && other &&
                     other->life && roll_votes(l->node, p->id);
        }
        for (unsigned j = 0; j < l->node->peers->n && !knows; j++) {
            struct peer *p = &l->node->peers->all[j];

            knows = p->member && roll_votes(l->node, p->id);
            p->sources.known |= knows; // its status comes first
            if (knows)
                roll_told(l->node, p->id, &newest);
        }
    }
    raft_free((void *)newest.newest.configuration.data);
}

static void operate(struct sim *s, struct event *e)
{
    struct life *l = sim_leader(s);
    struct wf_node_status st;
    unsigned voters = 0;

    (void)e;
    if (s->now < MS(QUIET_MS))
        sim_at(s, s->now + sim_random(s, MS(10), MS(250)), operate, NULL);
    if (!l)
        return;
    wf_node_status(l->node, &st);
    if (!st.change_pending && wf_guard_established(l->node->guard))
        set_up_new(s, &st);
    record_removals(s, l, &st);
    introduce(s, l->node, &st);
    if (s->healed || st.n == 0)
        return;
    for (unsigned i = 0; i < st.n; i++)
        voters += st.members[i].member.role == WF_VOTER;
    if (voters < 3)
        grow(s, l, &st);
    else if (sim_chance(s, 30))
        lose_one(s, &st);
    else
        random_change(s, l, &st);
    if (l->server->life == l)
        sim_check_life(l);
}

void sim_operator_start(struct sim *s)
{
    sim_at(s, MS(1500), operate, NULL);
}
