// SPDX-License-Identifier: Apache-2.0
// --probes: the real lookout on every node, with notes that suffer what the network does.
//
// Whatever happens: no region votes against a target that never fails twice in a row, a target that
// always fails is never up or partial, and one that fails from one region is never down.
// After the faults: see sim_probes_try().
#include "probes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/runtime/thread.h"
#include "model.h"
#include "dark.h"
#include "cluster/port/hub.h"
#include "inbound/probe/lookout.h"
#include "cluster/replication/node/node_internal.h"
#include "state/probes/probe.h"

enum { SHAKY, DEAD, FAR, MOODY, WELL, TARGETS };

struct sim_probes {
    enum { FAULTS, PEACE, OUTAGE } phase;
    bool made[TARGETS], moody_fails;
    Wf__ProbeVerdict verdicts[TARGETS]; // on record
    unsigned checks[SERVERS_MAX];       // of the target that is well, by server
    unsigned alerts, stranded;
};

struct sim_lookout {
    struct wf_hub hub;
    struct wf_port port;
    struct wf_state_reader *reader;
    struct wf_lookout *lookout;
    bool far, shaken;
    struct wf_check {
        wf_check_fn *done; // NULL: cancelled
        void *ctx;
        uint64_t ends;
        bool fails;
    } checks[TARGETS];
};

// --- the targets -------------------------------------------------------------------------------

// Linked in the place of the real ones. The checker is a life.
typeof(wf_check_start) __wrap_wf_check_start;
typeof(wf_check_cancel) __wrap_wf_check_cancel;
typeof(wf_checker_lookups) __wrap_wf_checker_lookups;

struct wf_check *__wrap_wf_check_start(struct wf_checker *c, const struct wf_check_spec *spec,
                                       wf_check_fn *done, void *ctx)
{
    struct life *l = (void *)c;
    struct sim *s = l->sim;
    struct sim_lookout *o = l->lookout;
    int i = atoi(spec->target + 1);

    if (i == SHAKY)
        o->shaken = !o->shaken && sim_chance(s, 300);
    bool fails[TARGETS] = {o->shaken, true, o->far, s->probes->moody_fails, false};
    s->probes->checks[l->server->at] += i == WELL;
    o->checks[i] = (struct wf_check){done, ctx, s->now + sim_random(s, 0, MS(900)),
                                     fails[i] || s->probes->phase == OUTAGE};
    return &o->checks[i];
}

void __wrap_wf_check_cancel(struct wf_check *k)
{
    k->done = NULL;
}

unsigned __wrap_wf_checker_lookups(const struct wf_checker *c, const char *maker)
{
    (void)c, (void)maker;
    return 0;
}

// --- a node ------------------------------------------------------------------------------------

static void arrive(struct sim *s, struct event *e)
{
    if (e->to->lookout && !s->cut[e->from][e->to->server->at])
        wf_grapevine_deliver(e->to->lookout->hub.grapevine, (void *)e->bytes);
}

static void carry(struct life *l)
{
    struct sim *s = l->sim;
    struct wf_rumor r;

    while (wf_grapevine_collect(l->lookout->hub.grapevine, &r)) {
        r.member = l->server->id;
        r.boot = l->number;
        for (unsigned k = 0; k < 2 * s->n_servers; k++) {
            struct life *to = s->servers[k / 2].life;
            if (!to || to == l || !sim_chance(s, k % 2 ? s->dup_pm : 1000 - s->loss_pm))
                continue;
            struct event *e = sim_at(s,
                                     s->now + s->pair_delay[l->server->at][k / 2] +
                                         sim_random(s, s->delay_min, s->delay_max),
                                     arrive, NULL);
            e->to = to;
            e->from = l->server->at;
            if (!(e->bytes = malloc(sizeof r)))
                abort();
            memcpy(e->bytes, &r, sizeof r);
        }
    }
}

static void show_node(struct life *l)
{
    struct sim_lookout *o = l->lookout;
    struct wf_node_status st;
    struct wf_roster roster = {0};

    wf_node_status(l->node, &st);
    struct wf_view view = {.fenced = !st.serving, .leading = st.state == WF_STATE_LEADER};
    for (unsigned i = 0; i < st.n; i++) {
        const struct wf_member_status *m = &st.members[i];
        unsigned at = 0;
        for (unsigned k = 0; k < st.n; k++)
            at += st.members[k].member.id < m->member.id;
        struct wf_roster_member *r = &roster.members[at];
        r->id = m->member.id;
        r->self = r->id == l->server->id;
        r->reachable = r->self || (m->heard_ms_ago >= 0 && m->heard_ms_ago < WF_REACHABLE_MS);
        strcpy(r->name, m->member.name);
        strcpy(r->region, m->member.region);
        o->far |= r->self && strcmp(r->region, "r1") == 0;
        if (r->id == st.leader_id) {
            view.ready = r->reachable;
            strcpy(view.leader, r->name);
        }
    }
    roster.n = st.n;
    wf_grapevine_set_roster(o->hub.grapevine, &roster);
    wf_board_set_view(&o->hub.board, &view);
    o->hub.board.applied = st.applied;
    o->hub.board.time_base = wf_node_time(l->node);
}

static void beat(struct sim *s, struct event *e)
{
    struct life *l = e->to;
    struct sim_lookout *o = l->lookout;

    if (l->dead || l->fatal)
        return;
    sim_at(s, s->now + MS(WF_BEAT_MS), beat, NULL)->to = l;
    show_node(l);
    for (struct wf_check *k = o->checks; k < o->checks + TARGETS; k++) {
        if (!k->done || k->ends > s->now)
            continue;
        k->done(k->ctx,
                &(struct wf_check_result){.error = k->fails ? WF_CHECK_CLOSED : WF_CHECK_OK});
        k->done = NULL;
    }
    wf_hub_send(&o->hub);
    wf_port_receive(&o->port);
    wf_lookout_beat(o->lookout, (int64_t)(l->env.mono_ns(l->env.ctx) / MS(1)) + 1);
    carry(l);
    wf_port_send(&o->port);
    wf_hub_receive(&o->hub);
    sim_state_damaged(l);
}

static void on_stranded(void *life, const char *service, const Wf__Signal *signal, bool resolve)
{
    struct life *l = life;

    sim_trace(l->sim, "%s STRANDS for %s: %s", l->server->name, service, signal->summary);
    if (l->lifeboat)
        sim_lifeboat_signal(l, service, signal, resolve);
    l->sim->probes->stranded += !resolve && atoi(signal->source + 1) == WELL;
}

static void wake(void *ctx)
{
    (void)ctx;
}

void sim_lookout_start(struct life *l)
{
    struct wf_state_reader *reader = l->fatal ? NULL : sim_thread_reader(l);

    if (!reader)
        return;
    struct sim_lookout *o = l->lookout = calloc(1, sizeof *o);
    if (!o || wf_hub_init(&o->hub, 1, wake, NULL) != WF_OK ||
        wf_port_open(&o->port, &o->hub, wake, NULL) != WF_OK)
        abort();
    o->hub.take = sim_port_take;
    o->hub.ctx = l;
    o->reader = reader;
    wf_grapevine_listen(o->hub.grapevine, WF_TOPIC_PROBES, wake, NULL);
    o->lookout = wf_lookout_new(&(struct wf_lookout_options){
        &o->port, reader, (void *)l, .node = l->server->name, .stranded = on_stranded, .ctx = l});
    sim_at(l->sim, l->sim->now, beat, NULL)->to = l;
}

void sim_lookout_close(struct life *l)
{
    struct sim_lookout *o = l->lookout;

    if (!o)
        return;
    wf_hub_send(&o->hub);
    wf_port_receive(&o->port);
    wf_lookout_close(o->lookout);
    wf_port_close(&o->port);
    wf_hub_destroy(&o->hub);
    wf_state_reader_close(o->reader);
    free(o);
    l->lookout = NULL;
}

// --- the record --------------------------------------------------------------------------------

void sim_probes_event(struct sim *s, const Wf__Event *e)
{
    struct sim_probes *p = s->probes;

    if (e->what_case == WF__EVENT__WHAT_CONFIG &&
        e->config->thing_case == WF__CONFIG_CHANGED__THING_PROBE)
        p->made[atoi(e->config->probe->name + 1)] = true;
    if (e->what_case == WF__EVENT__WHAT_PAGER && e->pager->action == WF__PAGER_ACTION__TRIGGERED)
        p->alerts += strstr(e->text, "t4 is down") != NULL;
    if (e->what_case != WF__EVENT__WHAT_PROBE || !e->probe->condition)
        return;
    const Wf__ProbeCondition *c = e->probe->condition;
    int i = atoi(e->probe->probe + 1);
    bool wrong = false;

    sim_trace(s, "PROBE %s", e->text);
    p->verdicts[i] = c->verdict;
    for (size_t k = 0; k < c->n_votes; k++)
        wrong |= (i == SHAKY || i == WELL) && c->votes[k]->vote == WF__VOTE__FAILS;
    wrong |= i == DEAD && c->verdict < WF__PROBE_VERDICT__DOWN;
    wrong |= i == FAR && c->verdict == WF__PROBE_VERDICT__DOWN && c->n_votes > 1;
    if (wrong && p->phase == FAULTS)
        sim_fail(s, "a verdict is false: %s", e->text);
}

static void on_set(void *life, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    (void)life, (void)err, (void)index, (void)result;
}

static void look(struct sim *s, struct event *e)
{
    struct life *l = sim_leader(s);

    (void)e;
    sim_at(s, s->now + SEC(1), look, NULL);
    s->probes->moody_fails ^= !s->healed && sim_chance(s, 200);
    if (!l || l->fatal || l->server->paused_until > s->now || !s->model->genesis)
        return;
    if (!s->probes->made[0]) {
        sim_propose(l, true, on_set, "'create_policy':{'policy':{'name':'web'}}");
        sim_propose(l, true, on_set, "'create_service':{'service':{'name':'web','policy':'web'}}");
    }
    for (int i = 0; i < TARGETS; i++)
        if (!s->probes->made[i])
            sim_propose(l, true, on_set,
                        "'create_probe':{'probe':{'name':'t%d','url':'icmp://t%d','service':'web',"
                        "'every':'3s','timeout':'1s'}}",
                        i, i);
}

void sim_probes_start(struct sim *s)
{
    if (!(s->probes = calloc(1, sizeof *s->probes)))
        abort();
    sim_at(s, MS(300), look, NULL);
}

// --- after the faults --------------------------------------------------------------------------

static void await(struct sim *s, int target, Wf__ProbeVerdict verdict, unsigned seconds,
                  const char *otherwise)
{
    for (uint64_t end = s->now + SEC(seconds);
         s->probes->verdicts[target] != verdict && s->failure[0] == '\0';)
        if (!sim_step(s) || s->now > end)
            sim_fail(s, "after %u s %s", seconds, otherwise);
}

static void pass(struct sim *s, unsigned seconds)
{
    for (uint64_t end = s->now + SEC(seconds);
         s->now < end && s->failure[0] == '\0' && sim_step(s);)
        continue;
}

// The members share the turns. A node that was removed runs on until two of them have told it, and may know
// only one. Nobody counts on its turns, so they come on top.
static void count_checks(struct sim *s)
{
    unsigned *checks = s->probes->checks, of_members = 0;

    memset(checks, 0, sizeof s->probes->checks);
    pass(s, 18);
    struct life *leader = sim_leader(s);
    for (const struct server *v = s->servers; v < s->servers + s->n_servers; v++) {
        if (!leader || wf_raft_role(node_raft(leader->node), v->id) >= 0)
            of_members += checks[v->at];
        else if (checks[v->at] > 7)
            sim_fail(s, "%s is no member, and has made %u checks in 6 intervals", v->name,
                     checks[v->at]);
    }
    if (of_members < 5 || of_members > 7)
        sim_fail(s, "a target has seen %u checks of members in 6 intervals", of_members);
}

// A spare receives no log, so it may never have learned of the probes.
static bool knows_probes(const struct sim_lookout *o)
{
    uint64_t made;
    struct wf_err err;

    return o && wf_state_probe_made(o->reader, "t4", &made, &err) == WF_OK && made != 0;
}

static bool can_vote(const struct sim *s, uint64_t id)
{
    for (const struct server *v = s->servers; v < s->servers + s->n_servers; v++)
        if (v->id == id)
            return v->life && !v->left_out && knows_probes(v->life->lookout);
    return false;
}

// Returns true if the regions that are left are no majority of all. No target is down or up then.
static bool is_blind(struct sim *s)
{
    struct life *leader = sim_leader(s);
    struct wf_node_status st;
    unsigned all = 0, left = 0;

    if (!leader)
        return false;
    wf_node_status(leader->node, &st);
    for (unsigned i = 0; i < st.n; i++) {
        bool first = true, alive = false;

        for (unsigned k = 0; k < st.n; k++) {
            if (strcmp(st.members[k].member.region, st.members[i].member.region) != 0)
                continue;
            first &= k >= i;
            alive |= can_vote(s, st.members[k].member.id);
        }
        all += first;
        left += first && alive;
    }
    return 2 * left <= all;
}

// The verdicts become true. A target sees one check in each interval. An outage of everything is down,
// with an alert, within an interval and the time for the others' checks. It pages without a quorum, too.
void sim_probes_try(struct sim *s)
{
    struct sim_probes *p = s->probes;

    if (is_blind(s)) {
        p->phase = OUTAGE;
        await(s, WELL, WF__PROBE_VERDICT__UNKNOWN, 30, "an outage is not feared by who is left");
        return;
    }
    await(s, DEAD, WF__PROBE_VERDICT__DOWN, 30, "of peace a dead target is not down");
    await(s, WELL, WF__PROBE_VERDICT__UP, 30, "of peace a target that is well is not up");
    pass(s, 3);
    count_checks(s);
    p->phase = OUTAGE;
    await(s, WELL, WF__PROBE_VERDICT__DOWN, 8 + WF_CONFIRM_MS / 1000, "an outage is not on record");
    pass(s, 8);
    if (p->alerts != 1 || p->verdicts[SHAKY] != WF__PROBE_VERDICT__DOWN ||
        p->verdicts[FAR] < WF__PROBE_VERDICT__DOWN)
        sim_fail(s, "an outage of all targets has not brought all down, or one has %u alerts",
                 p->alerts);
    p->phase = PEACE;
    await(s, WELL, WF__PROBE_VERDICT__UP, 12, "a target that is back is not up");
    pass(s, 1);
    memset(s->cut, true, sizeof s->cut);
    p->phase = OUTAGE;
    p->stranded = 0;
    pass(s, 25);
    if (p->stranded == 0 && p->alerts == 1)
        sim_fail(s, "a target that goes down without a quorum pages nobody");
}
