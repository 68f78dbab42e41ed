// SPDX-License-Identifier: Apache-2.0
// --gossip: the real failure detector and the real pilot on every node, and two standbys. While there
// are faults the pilots' clocks run fast, so that they swap voters in the middle of them.
#include <stdlib.h>
#include <string.h>

#include "daemon/runtime/commands.h"
#include "gossip.h"

enum { HASTE = 16, BEAT_MS = 50 };

static wf_mono_ns clock_of(struct life *l)
{
    return l->env.mono_ns(l->env.ctx);
}

static struct server *server_of(struct sim *s, uint64_t id)
{
    for (unsigned i = 0; i < s->n_servers; i++)
        if (s->servers[i].id == id)
            return &s->servers[i];
    return NULL;
}

static void step(struct life *l);

static void wake(struct sim *s, struct event *e)
{
    (void)s;
    if (e->to->dead || e->to->fatal)
        return;
    e->to->gossip->timer = NULL;
    step(e->to);
}

static void step(struct life *l)
{
    struct sim_gossip *g = l->gossip;
    wf_mono_ns now = clock_of(l);
    uint64_t in = wf_detector_step(g->detector, now, l->env.unix_ms(l->env.ctx)) - now;

    if (g->timer && g->timer->at <= l->sim->now + in + MS(1))
        return;
    if (g->timer)
        g->timer->fn = NULL;
    g->timer = sim_at(l->sim, l->sim->now + in + MS(1) / 2, wake, NULL);
    g->timer->to = l;
}

// e->p is set if it came by the link.
static void arrive(struct sim *s, struct event *e)
{
    struct life *l = e->to;

    if (l->dead || l->fatal || s->cut[e->from][l->server->at])
        return;
    if (wf_detector_receive(l->gossip->detector, s->servers[e->from].id,
                            e->p ? WF_BY_LINK : WF_BY_UDP, (struct wf_bytes){e->bytes, e->len},
                            clock_of(l)))
        l->gossip->heard_at[e->from] = s->now;
    step(l);
}

static void send_packet(void *ctx, uint64_t id, enum wf_gossip_path path, struct wf_bytes packet)
{
    struct life *l = ctx;
    struct sim *s = l->sim;
    struct server *to = server_of(s, id);
    unsigned from = l->server->at;

    if (!to || !to->life || sim_chance(s, s->loss_pm) ||
        (path == WF_BY_LINK ? l->up[to->at] == 0
                            : to == s->without_udp || l->server == s->without_udp))
        return;
    for (unsigned n = 1u + sim_chance(s, s->dup_pm); n > 0; n--) {
        uint64_t at =
            s->now + s->pair_delay[from][to->at] + sim_random(s, s->delay_min, s->delay_max);
        if (s->clogged[from][to->at] && at < s->clogged_until[from][to->at])
            at = s->clogged_until[from][to->at];
        struct event *e = sim_at(s, at, arrive, path == WF_BY_LINK ? l : NULL);
        e->to = to->life;
        e->from = from;
        if (!(e->bytes = malloc(packet.len)))
            abort();
        memcpy(e->bytes, packet.data, e->len = packet.len);
    }
}

static void changed(void *ctx, uint64_t id, enum wf_health health)
{
    struct life *l = ctx;
    struct sim *s = l->sim;
    const struct server *v = server_of(s, id);

    if (!v)
        return;
    sim_trace(s, "%s FINDS %s %s", l->server->name, v->name, wf_health_name(health));
    if (health != WF_HEALTH_DOWN)
        return;
    l->gossip->down = id;
    if (s->now - l->gossip->heard_at[v->at] < SEC(1))
        sim_fail(s, "%s finds %s down, and has just heard it", l->server->name, v->name);
    else if (s->harmless && v->life)
        sim_fail(s, "%s finds %s down because of %s", l->server->name, v->name, s->harmless);
}

static void on_recorded(void *ctx, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    (void)err, (void)index, (void)result;
    ((struct sim_gossip *)ctx)->recording = false;
}

// As daemon/consensus/reporter.c does.
static void record_members(struct life *l, const struct wf_node_status *st)
{
    uint64_t incarnation, configuration;
    WF_SCOPED_BUF(b, WF_COMMAND_MAX);

    wf_state_membership(l->state, &incarnation, &configuration);
    if (st->state == WF_STATE_LEADER && !l->gossip->recording && wf_state_last_seq(l->state) > 0 &&
        st->configuration > configuration &&
        wf_command_members(st, 1, "", (struct wf_bytes){0}, &b) == WF_OK)
        l->gossip->recording = wf_node_propose_own(l->node, (struct wf_bytes){b.data, b.len},
                                                   on_recorded, l->gossip) == WF_OK;
}

// The roll, as in the daemon: the log of a spare has no later membership.
static void tell_members(struct life *l)
{
    struct wf_member roll[WF_MEMBERS_MAX];
    struct wf_gossip_member members[WF_MEMBERS_MAX];
    const struct profile *p = &l->sim->profile;
    unsigned n = wf_node_roll(l->node, roll), voters = 0;

    for (unsigned i = 0; i < n; i++) {
        const struct wf_member *m = &roll[i];
        members[i].id = m->id;
        voters += members[i].voter = m->role == WF_VOTER;
        strcpy(members[i].name, m->name);
        strcpy(members[i].region, m->region);
    }
    wf_detector_members(l->gossip->detector, members, n, clock_of(l));
    if (!p->membership && n > 0 && voters != p->servers && voters != p->servers + 1)
        sim_fail(l->sim, "the autopilot has made %u voters of %u", voters, p->servers);
}

static void beat(struct sim *s, struct event *e)
{
    struct life *l = e->to;
    struct sim_gossip *g = l->gossip;
    struct wf_node_status st;

    if (l->dead || l->fatal)
        return;
    sim_at(s, s->now + MS(BEAT_MS), beat, NULL)->to = l;
    wf_node_status(l->node, &st);
    tell_members(l);
    wf_detector_applied(g->detector, st.applied, st.digest, !st.serving, clock_of(l));
    step(l);
    if (g->down != 0)
        wf_node_suspect(l->node, g->down);
    g->down = 0;
    wf_detector_view(g->detector, &g->view);
    record_members(l, &st);
    g->pilot_ms += s->healed ? BEAT_MS : HASTE * BEAT_MS;
    if (s->now < MS(STEADY_MS - 2000) || s->piloting) // sim_check_end() wants peace
        wf_pilot_look(&g->pilot, l->node, &st, &g->view, g->pilot_ms);
    sim_check_life(l);
}

void sim_gossip_start(struct life *l)
{
    struct sim_gossip *g = l->gossip = calloc(1, sizeof *g);
    const struct wf_detector_effects effects = {l, send_packet, changed};

    if (!g || !(g->detector = wf_detector_new(l->server->id, l->number, &effects)))
        abort();
    g->pilot.state = l->state;
    sim_at(l->sim, l->sim->now, beat, NULL)->to = l;
}

void sim_gossip_close(struct life *l)
{
    if (l->gossip)
        wf_detector_free(l->gossip->detector);
    free(l->gossip);
    l->gossip = NULL;
}
