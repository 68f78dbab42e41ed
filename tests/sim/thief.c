// SPDX-License-Identifier: Apache-2.0
// A thief: it has the key of a member, which was revoked while some were away. The member has a new
// one, and is as it was. To whoever does not know of the revocation yet the thief is that member;
// but once a node that has started has heard that there is a newer list, it waits for that, and
// nothing of it may change by what the thief says.
//
// In some runs there is a boaster, too: it has the key of a member, which nobody knows, and claims to
// know newer members and revocations than there are. Nobody may wait for those for ever.
//
// A key is revoked at an index of the log. Who has applied that has the list, which is that index.
#include <string.h>

#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"
#include "sim.h"

enum { SPEAK_MS = 40, BOAST_MS = 100 };
enum { REMEMBERED = 5 }; // election time-outs: for so long a node surely waits for who warned it

static uint64_t own_index(void *ctx)
{
    const struct life *l = ctx;
    const struct sim *s = l->sim;
    unsigned n = s->n_revoked;

    while (n > 0 && s->revoked[n - 1] > sim_state_applied(l))
        n--;
    return n > 0 ? s->revoked[n - 1] : 0;
}

static int own_list(void *ctx, struct wf_buf *out)
{
    return wf_buf_put_u64(out, own_index(ctx));
}

static bool believe(void *ctx, const struct wf_bytes *lists, unsigned n)
{
    uint64_t newest = 0;

    for (unsigned i = 0; i < n; i++) {
        struct wf_reader r = wf_reader_of(lists[i].data, lists[i].len);
        uint64_t index = wf_get_u64(&r);

        newest = index > newest ? index : newest;
    }
    if (newest != 0)
        ((struct life *)ctx)->revoked_told = newest;
    return newest != 0;
}

static void believe_own(void *ctx)
{
    ((struct life *)ctx)->revoked_told = 0;
}

// True if a clock that was ahead has left a time for the key on some machine. Such a machine may be found
// misled though it is innocent (decision 0130), and the run could not be won.
static bool is_dated_ahead(const struct life *asker, const struct wf_node_key *key)
{
    const struct sim *s = asker->sim;
    struct wf_source_list stored;

    for (const struct server *v = s->servers; v < s->servers + s->n_servers; v++) {
        const struct wf_source_list *l =
            v->life && v->life->node ? &v->life->node->peers->sources.list : &stored;

        if (l == &stored)
            (void)wf_source_list_unpack(&stored, v->disk.sources.data, v->disk.sources.len);
        if (wf_source_time(l, key) > SIM_BEGAN_MS + (wf_unix_ms)(s->now / MS(1)) + 1000)
            return true;
    }
    return false;
}

// The keys that are revoked here are in no honest hand. Those of removed machines are.
static wf_unix_ms shut_out_at(void *ctx, const struct wf_node_key *key)
{
    const struct life *l = ctx;

    if (!key)
        return 0; // no list gets full here, and no spool is asked whose it is
    if (strcmp(key->serial, SIM_STOLEN_SERIAL) == 0)
        return own_index(ctx) != 0 ? l->sim->revoked_ms : 0;
    for (const struct server *v = l->sim->servers; v < l->sim->servers + l->sim->n_servers; v++)
        if (v->removed_at != 0 && v->removed_at <= sim_state_applied(l) &&
            strcmp(v->name, key->name) == 0)
            return is_dated_ahead(l, key) ? 0 : v->removed_ms;
    return 0;
}

void sim_revocations_init(struct life *l)
{
    l->revocations = (struct wf_revocations){l,           own_index, own_list, believe, believe_own,
                                             shut_out_at, NULL,      NULL,     NULL};
}

// TLS turns the thief away there.
static bool knows(struct life *l, uint64_t index)
{
    return l->revoked_told >= index || own_index(l) >= index;
}

bool sim_knows_thief(struct life *l, const struct server *robbed)
{
    if (robbed->removed_at != 0)
        return robbed->removed_at <= sim_state_applied(l);
    return l->sim->n_revoked > 0 && knows(l, l->sim->revoked[0]);
}

void sim_thief_warned(struct life *l, uint64_t by, const struct wf_msg *m)
{
    const struct peer *p = peer_get(l->node, by);

    if (m->kind != WF_MSG_STATUS || !m->status.vouches || !p || !p->member ||
        l->node->peers->listens || knows(l, m->status.roll.revoked))
        return;
    l->warned_of = m->status.roll.revoked;
    l->warned_at = l->sim->now;
    l->warned_by = by;
}

// A warning counts no longer when the node learns that its sender was removed.
static bool is_warned(const struct life *l, uint64_t index)
{
    const struct peer *by = l->warned_of == index ? peer_get(l->node, l->warned_by) : NULL;

    return by && by->member;
}

static void rob(struct sim *s)
{
    const struct life *leader = sim_leader(s);
    uint64_t index = leader ? sim_state_applied(leader) : 0;

    if (!leader || leader->tainted || s->n_revoked == REVOKED_MAX ||
        (s->n_revoked > 0 && s->revoked[s->n_revoked - 1] >= index))
        return;
    s->revoked[s->n_revoked++] = index;
    s->robbed = s->servers[sim_aside(s, 0, s->n_servers - 1)].id;
}

static void steal(struct sim *s, struct event *e)
{
    (void)e;
    rob(s);
    if (!s->healed)
        sim_at(s, s->now + sim_aside(s, MS(300), MS(3000)), steal, NULL);
}

static void tell(struct life *l)
{
    struct wf_msg m = {.kind = WF_MSG_APPEND};
    const struct sim *s = l->sim;
    uint64_t term = wf_raft_term(node_raft(l->node)) + 1;

    if (sim_aside(l->sim, 0, 1) == 0) {
        m.append.term = term;
    } else {
        m.kind = WF_MSG_VOTE;
        m.vote = (struct wf_msg_vote){term, s->robbed, INT64_MAX, term, true, false};
    }
    sim_say(l, s->robbed, &m, "the thief of a revoked key");
}

// How long it waits at most, from when it met the first member.
static uint64_t patience_ms(const struct sim *s)
{
    uint64_t ms = 5 * s->profile.election_ms;

    return ms < 2000 ? 2000 : ms;
}

static uint64_t waits_ms(const struct life *l)
{
    return node_now_ms(l->node) - l->node->peers->met_ms;
}

static void speak(struct sim *s, struct event *e)
{
    uint64_t newest = s->n_revoked > 0 ? s->revoked[s->n_revoked - 1] : 0;

    (void)e;
    sim_at(s, s->now + sim_aside(s, MS(1), MS(2 * SPEAK_MS)), speak, NULL);
    for (unsigned i = 0; i < s->n_servers && newest != 0; i++) {
        struct life *l = s->servers[i].life;

        if (l && !l->fatal && l->net_events && l->server->id != s->robbed &&
            l->server->paused_until <= s->now && is_warned(l, newest) && !knows(l, newest) &&
            waits_ms(l) < patience_ms(s) &&
            s->now - l->warned_at < MS(REMEMBERED * s->profile.election_ms))
            tell(l);
    }
}

// In the name of the first member, whose last status it repeats otherwise.
static void boast_to(struct life *l)
{
    const struct peer *p = peer_get(l->node, l->sim->servers[0].id);
    struct wf_msg m = {.kind = WF_MSG_STATUS};

    if (!p || !p->member || !p->has_status)
        return;
    m.status = p->status;
    m.status.vouches = true;
    m.status.roll = (struct wf_roll_index){INT64_MAX, INT64_MAX};
    m.status.clock =
        (struct wf_msg_clock){.stamp = p->clock.stamp, .echo = INT64_MAX}; // says nothing
    l->net_events->on_message(l->net_events->ctx, p->id, &m);
}

static void boast(struct sim *s, struct event *e)
{
    (void)e;
    for (unsigned i = 0; i < s->n_servers; i++) {
        struct life *l = s->servers[i].life;

        if (!l || l->fatal || !l->net_events || l->server->paused_until > s->now ||
            l->node->peers->met_ms == 0 || l->node->peers->listens)
            continue;
        boast_to(l);
        if (waits_ms(l) > patience_ms(s) && !roll_listens(l->node))
            sim_fail(s, "%s waits for ever for what a member claims to know", l->server->name);
    }
    if (s->now + MS(patience_ms(s)) < MS(FAULTS_MS)) // what it has held up goes on before the peace
        sim_at(s, s->now + MS(BOAST_MS), boast, NULL);
}

void sim_thief_start(struct sim *s)
{
    if (!s->profile.thief)
        return;
    if (s->seed % 3 == 0)
        sim_at(s, MS(1000), boast, NULL);
    sim_at(s, MS(1000), steal, NULL);
    sim_at(s, MS(1000), speak, NULL);
}
