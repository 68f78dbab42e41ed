// SPDX-License-Identifier: Apache-2.0
// An intruder: it has the certificate of some node, is no member, and says whatever could do harm.
// Nothing of a node may change by it. Nor by a liar who is a member as far as a node knows, and is
// the first to speak to it after its start or a long silence.
#include <string.h>

#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"
#include "cluster/replication/node/propose.h"
#include "cluster/replication/node/read_index.h"
#include "cluster/replication/node/snapshot/images.h"
#include "sim.h"

enum { SPEAK_MS = 150 };
enum { SILENCE = 10 }; // election time-outs: who heard nobody for so long is to be wary again

static const uint64_t INTRUDER = 0x1badbeef; // the ids of members begin with the time

// What its messages could move.
struct seen {
    uint64_t term, vote, leader, last, commit, members;
    unsigned waiting, reads, peers;
    bool fatal, taking;
};

static void look(const struct life *l, struct seen *out)
{
    const struct wf_node *n = l->node;
    const struct raft *r = node_raft(n);

    memset(out, 0, sizeof *out);
    out->term = wf_raft_term(r);
    out->vote = wf_raft_vote(r);
    out->leader = node_leader(n);
    out->last = wf_raft_last(r);
    out->commit = wf_raft_commit(r);
    out->members = n->peers->roll.index;
    out->waiting = n->proposals->waiting.n;
    out->reads = n->reads->fresh.n + n->reads->asked.n;
    out->peers = n->peers->n;
    out->fatal = l->fatal;
    out->taking = n->images->in.active;
}

static void think_up(struct sim *s, const struct life *l, uint64_t from, struct wf_bytes roll,
                     struct wf_msg *m)
{
    static const uint8_t command[] = "forged";
    static const enum wf_msg_kind kinds[] = {WF_MSG_APPEND,     WF_MSG_VOTE,    WF_MSG_REMOVED,
                                             WF_MSG_READ_INDEX, WF_MSG_FORWARD, WF_MSG_IMAGE_OFFER,
                                             WF_MSG_MEMBERS};
    uint64_t term = wf_raft_term(node_raft(l->node)) + 1;

    memset(m, 0, sizeof *m);
    m->kind = kinds[sim_aside(s, 0, sizeof kinds / sizeof *kinds - 1)];
    if (m->kind == WF_MSG_APPEND)
        m->append.term = term;
    else if (m->kind == WF_MSG_VOTE)
        m->vote = (struct wf_msg_vote){term, from, INT64_MAX, term, true, false};
    else if (m->kind == WF_MSG_REMOVED)
        m->removed.configuration_index = INT64_MAX;
    else if (m->kind == WF_MSG_FORWARD)
        m->forward = (struct wf_msg_forward){1, s->now, false, {command, sizeof command}};
    else if (m->kind == WF_MSG_IMAGE_OFFER)
        m->image.info = (struct wf_image_info){.index = INT64_MAX, .size = 1000};
    else if (m->kind == WF_MSG_MEMBERS)
        m->members.newest = (struct wf_membership){INT64_MAX, roll};
}

// Who was removed by a membership that the state has applied is a stranger, after a restart, too.
static void check_roll(const struct life *l)
{
    const struct wf_node *n = l->node;
    uint64_t i = sim_state_applied(l);
    struct wf_record record;

    while (i > n->peers->roll.index &&
           !(wf_raft_entry(node_raft(n), i, &record) && record.type == WF_RECORD_CHANGE))
        i--;
    if (i > n->peers->roll.index)
        sim_fail(l->sim, "%s has applied the membership at %llu and believes that at %llu",
                 l->server->name, (unsigned long long)i, (unsigned long long)n->peers->roll.index);
}

void sim_say(struct life *l, uint64_t from, const struct wf_msg *m, const char *who)
{
    struct seen before, after;

    look(l, &before);
    l->net_events->on_message(l->net_events->ctx, from, m);
    look(l, &after);
    if (memcmp(&before, &after, sizeof before) != 0)
        sim_fail(l->sim, "%s heeds what %s says (%s)", l->server->name, who, wf_msg_name(m->kind));
}

static void say(struct life *l, uint64_t from, const char *who)
{
    const struct roll *known = &l->node->peers->roll;
    struct wf_bytes roll = {0}; // a sound one, so that only its sender speaks against it
    struct wf_msg m;

    (void)wf_configuration_encode(known->members, known->n, &roll, NULL); // memory may be short
    think_up(l->sim, l, from, roll, &m);
    sim_say(l, from, &m, who);
    raft_free((void *)roll.data);
}

static void lie(struct life *l)
{
    uint64_t members[PEERS_MAX];
    unsigned n = 0, voters = 0;

    for (unsigned i = 0; i < l->node->peers->n; i++) {
        voters += l->node->peers->all[i].member && roll_votes(l->node, l->node->peers->all[i].id);
        if (l->node->peers->all[i].disowns)
            return; // a second who says that this node was removed may be believed
        if (l->node->peers->all[i].member)
            members[n++] = l->node->peers->all[i].id;
    }
    if (voters < 2) // the only other one is to be believed
        return;
    if (l->liar == 0) // always the same one: two would be believed
        l->liar = members[sim_aside(l->sim, 0, n - 1)];
    struct peer *liar = peer_get(l->node, l->liar);
    bool known = !liar || liar->sources.known;

    // As if it had said whom it has believed. Otherwise the node drops its words for that alone.
    if (!known)
        liar->sources.known = true;
    say(l, l->liar, "the first who speaks");
    if (!known)
        liar->sources.known = false;
}

static void greet(struct sim *s, struct event *e)
{
    struct life *l = e->to;

    if (!l->dead && !l->fatal && l->server->paused_until <= s->now)
        lie(l);
}

void sim_liar_start(struct life *l)
{
    sim_at(l->sim, l->sim->now + MS(1), greet, NULL)->to = l; // before any link is up
}

static void speak(struct sim *s, struct event *e)
{
    struct life *l = s->servers[sim_aside(s, 0, s->n_servers - 1)].life;

    (void)e;
    if (!s->healed)
        sim_at(s, s->now + sim_aside(s, MS(1), MS(2 * SPEAK_MS)), speak, NULL);
    if (!l || l->fatal || !l->net_events || l->server->paused_until > s->now)
        return;
    check_roll(l);
    say(l, INTRUDER, "a stranger");
    if (node_now_ms(l->node) - l->node->peers->heard_ms > SILENCE * s->profile.election_ms)
        lie(l);
}

void sim_intruder_start(struct sim *s)
{
    sim_at(s, MS(1000), speak, NULL);
}
