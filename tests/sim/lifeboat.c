// SPDX-License-Identifier: Apache-2.0
// The real core of last-gasp paging in a life. This file stands for daemon/threads/lifeboat.c, for the spool's
// file, and for both ends of POST /spool.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "dark.h"
#include "base/limits/spool.h"
#include "delivery/degraded/gasp.h"
#include "delivery/degraded/spool_time.h"
#include "gossip.h"
#include "state/degraded/spooled.h"

enum { BEAT_MS = 100, PATIENCE_MS = 3000 };

// A command on its way. It lives as long as the run, since both ends may die.
struct sim_errand {
    struct life *from, *to;
    struct wf_gasp_way *way; // NULL: a client's
    bool empty, share, decided, over;
    bool own; // of the way, which ends with its node
    enum wf_gasp_answer answer;
    sim_taken_fn *taken;
    void *ctx;
    size_t len;
    uint8_t command[];
};

struct sim_lifeboat {
    struct wf_gasp *gasp;
    struct wf_state_reader *reader;
    struct wf_metrics *metrics;
    struct wf_gasp_way ways[SERVERS_MAX];
    struct wf_spool_time time;
    char region[16];
};

// The copy takes the real clock off its board's time, and __wrap_wf_board_time() does not add it.
static bool turning;
uint64_t __real_wf_clock_mono_ns(void), __wrap_wf_clock_mono_ns(void);
uint64_t __wrap_wf_clock_mono_ns(void)
{
    return turning ? 0 : __real_wf_clock_mono_ns();
}

static bool afloat(const struct life *l)
{
    return l && !l->dead && !l->fatal && l->lifeboat;
}

// --- errands -----------------------------------------------------------------------------------

static void forget(struct sim *s, struct event *e)
{
    (void)s, (void)e;
}

static struct sim_errand *errand(struct life *from, struct life *to, size_t len)
{
    struct sim_errand *r = calloc(1, sizeof *r + len);

    if (!r)
        abort();
    r->from = from;
    r->to = to;
    r->len = len;
    sim_at(from->sim, UINT64_MAX, forget, NULL)->bytes = (void *)r;
    return r;
}

static void travel(struct sim_errand *r, struct life *from, struct life *to,
                   void (*fn)(struct sim *s, struct event *e))
{
    struct sim *s = from->sim;

    if (!afloat(from) || !afloat(to))
        return;
    unsigned a = from->server->at, b = to->server->at;
    if (a == b || !(s->cut[a][b] || s->cut[b][a] || sim_chance(s, s->loss_pm)))
        sim_at(s, s->now + s->pair_delay[a][b] + sim_random(s, s->delay_min, s->delay_max), fn, r)
            ->to = to;
}

static void end(struct sim_errand *r, enum wf_gasp_answer answer)
{
    if (r->over || !afloat(r->from))
        return;
    r->over = true;
    if (r->way)
        wf_gasp_answered(r->from->lifeboat->gasp, r->way, answer);
    else if (answer != WF_GASP_FAILED && r->taken)
        r->taken(r->from, r->ctx);
}

static void on_answer(struct sim *s, struct event *e)
{
    (void)s;
    end(e->p, ((struct sim_errand *)e->p)->answer);
}

static void on_silence(struct sim *s, struct event *e)
{
    (void)s;
    end(e->p, WF_GASP_FAILED);
}

static void decide(struct sim_errand *r, enum wf_gasp_answer answer, struct wf_bytes result)
{
    Wf__Result *m = wf__result__unpack(NULL, result.len, result.data);

    if (!r->decided) {
        r->decided = true;
        r->answer = m && m->code == WF_OK ? answer : WF_GASP_FAILED;
        travel(r, r->to, r->from, on_answer);
    }
    wf__result__free_unpacked(m, NULL);
}

static void spool(struct sim *s, struct event *e)
{
    struct sim_errand *r = e->p;
    struct wf_bytes result = {r->command, 0};
    struct wf_err err;

    (void)s;
    if (r->decided || !afloat(r->to))
        return;
    bool kept =
        !r->own && wf_gasp_take(r->to->lifeboat->gasp, (struct wf_bytes){r->command, r->len},
                                &result, &err) == WF_OK;
    decide(r, kept ? WF_GASP_KEPT : WF_GASP_FAILED, result);
}

static void on_proposed(void *ctx, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    struct sim_errand *r = ctx;

    (void)index;
    if (err)
        sim_at(r->to->sim, 0, spool, r)->to = r->to;
    else
        decide(r, WF_GASP_WELL, result);
}

static void arrive(struct sim *s, struct event *e)
{
    struct sim_errand *r = e->p;

    if (!afloat(r->to))
        return;
    const struct wf_gasp *g = r->to->lifeboat->gasp;
    bool alone =
        !r->way ? wf_gasp_diverts(g) : !r->own && (!wf_gasp_well(g) || wf_gasp_stranded(g));

    if (alone) {
        spool(s, e);
    } else if (r->empty || r->share) {
        decide(r, WF_GASP_WELL, (struct wf_bytes){r->command, 0});
    } else {
        wf_node_propose_own(r->to->node, (struct wf_bytes){r->command, r->len}, on_proposed, r);
        sim_at(s, s->now + MS(PATIENCE_MS), spool, r)->to = r->to;
    }
}

void sim_lifeboat_submit(struct life *l, struct wf_bytes command, sim_taken_fn *taken, void *ctx)
{
    struct sim_errand *r = errand(l, l, command.len);

    memcpy(r->command, command.data, command.len);
    r->taken = taken;
    r->ctx = ctx;
    travel(r, l, l, arrive);
}

static struct sim_errand *by_node(struct life *l, struct life *to, int kind, const void *request)
{
    struct wf_command c;

    wf_command_by_node(&c, l->server->name, "", kind, request);
    c.m.sender = (to ? to : l)->server->name;
    struct sim_errand *r = errand(l, to, wf__command__get_packed_size(&c.m));
    wf__command__pack(&c.m, r->command);
    return r;
}

void sim_lifeboat_signal(struct life *l, const char *service, const Wf__Signal *s, bool resolve)
{
    Wf__SignalCommand c = WF__SIGNAL_COMMAND__INIT;

    c.service = service;
    c.signal = (Wf__Signal *)(uintptr_t)s;
    c.resolve = resolve;
    travel(by_node(l, l, WF__COMMAND__REQUEST_SIGNAL, &c), l, l, spool);
}

static void offer(struct life *l, struct server *to)
{
    struct wf_gasp_way *way = &l->lifeboat->ways[to->at];
    Wf__SpoolCommand *part = wf_gasp_offer(l->lifeboat->gasp, way);

    if (!part)
        return;
    if (!way->own && afloat(to->life))
        wf_givers_add(part, (struct wf_giver){l->server->name, "", 0},
                      wf_state_applied(to->life->state), part->now_ms);
    struct sim_errand *r = by_node(l, to->life, WF__COMMAND__REQUEST_SPOOL, part);
    r->way = way;
    r->own = way->own;
    r->empty = part->n_items == 0;
    r->share = part->share;
    if (!r->share)
        sim_trace(l->sim, "%s OFFERS %zu items to %s", l->server->name, part->n_items, to->name);
    travel(r, l, to->life, arrive);
    sim_at(l->sim, l->sim->now + MS(WF_SPOOL_OFFER_MS), on_silence, r)->to = l;
}

// --- a node ------------------------------------------------------------------------------------

static bool has_quorum(struct life *l)
{
    struct wf_node_status st;

    wf_node_status(l->node, &st);
    for (const struct wf_member_status *m = st.members; m < st.members + st.n; m++)
        if (m->member.id == st.leader_id)
            return st.serving && (st.state == WF_STATE_LEADER ||
                                  (m->heard_ms_ago >= 0 && m->heard_ms_ago < WF_REACHABLE_MS));
    return false;
}

wf_unix_ms sim_lifeboat_time(const struct life *l)
{
    return l->lifeboat->time.base + (int64_t)(l->sim->now / MS(1));
}

static void follow_time(struct life *l, struct wf_gasp_moment *m)
{
    struct sim_lifeboat *b = l->lifeboat;
    const struct wf_time_sources sources = {.cluster = wf_node_time(l->node) -
                                                       (int64_t)(l->sim->now / MS(1)),
                                            .machine = SIM_BEGAN_MS + l->server->wall_ms,
                                            .applied = wf_state_applied(l->state),
                                            .quorum = m->quorum,
                                            .cluster_unknown = !wf_node_knows_time(l->node),
                                            .behind = wf_gasp_is_behind(b->gasp)};

    if (m->quorum && sources.cluster_unknown)
        sim_trace(l->sim, "%s has a quorum, but its TIME is unknown and %lld ms off",
                  l->server->name, (long long)(sources.cluster - SIM_BEGAN_MS));
    wf_spool_time_follow(&b->time, &sources);
    m->now = sim_lifeboat_time(l);
    m->skew_ms = sources.cluster - b->time.base;
    m->time_in_doubt = b->time.in_doubt;
    m->time_unknown = sources.cluster_unknown;
}

static void beat(struct sim *s, struct event *e)
{
    struct life *l = e->to;
    struct sim_lifeboat *b = l->lifeboat;

    if (!afloat(l))
        return;
    sim_at(s, s->now + MS(BEAT_MS), beat, NULL)->to = l;
    struct wf_gasp_moment m = {.quorum = has_quorum(l)};
    bool paged = wf_gasp_pages(b->gasp);

    if (l->gossip && wf_state_schema(l->state) >= WF_SCHEMA_3) {
        struct wf_minority minority = wf_gossip_minority(&l->gossip->view);
        m.survivors = minority.size;
        m.rank = minority.rank;
    }
    follow_time(l, &m);
    turning = true;
    wf_gasp_turn(b->gasp);
    wf_gasp_beat(b->gasp, &m);
    wf_gasp_turn(b->gasp);
    turning = false;
    if (paged != wf_gasp_pages(b->gasp))
        sim_trace(s, "%s GASP %s", l->server->name, paged ? "ends" : "begins");
    for (unsigned i = 0; i < s->n_servers; i++)
        offer(l, &s->servers[i]);
}

bool sim_lifeboat_calm(const struct life *l)
{
    return afloat(l) && !wf_gasp_troubled(l->lifeboat->gasp) && !wf_gasp_pages(l->lifeboat->gasp);
}

bool sim_lifeboat_cut_off(const struct life *l)
{
    return afloat(l) && wf_gasp_cut_off(l->lifeboat->gasp);
}

bool sim_lifeboat_take(struct life *l, struct wf_bytes command)
{
    struct wf_bytes result;
    struct wf_err err;

    if (wf_gasp_take(l->lifeboat->gasp, command, &result, &err) != WF_OK)
        return false;
    Wf__Result *m = wf__result__unpack(NULL, result.len, result.data);
    bool accepted = m && m->code == WF_OK;
    wf__result__free_unpacked(m, NULL);
    return accepted;
}

static void store(void *server, struct wf_bytes record)
{
    struct wf_buf *file = &((struct server *)server)->spool;

    if (!file->data)
        wf_buf_init(file, SIM_FILES_MAX);
    if (wf_buf_append(file, &record.len, sizeof record.len) != WF_OK ||
        wf_buf_append(file, record.data, record.len) != WF_OK)
        abort();
}

static void clear(void *server)
{
    ((struct server *)server)->spool.len = 0;
}

void sim_lifeboat_start(struct life *l)
{
    struct server *v = l->server;
    struct wf_state_reader *reader = l->fatal ? NULL : sim_thread_reader(l);

    if (!reader)
        return;
    struct sim_lifeboat *b = l->lifeboat = calloc(1, sizeof *b);
    if (!b)
        abort();
    b->reader = reader;
    b->metrics = wf_metrics_new();
    wf_spool_time_init(&b->time, SIM_BEGAN_MS + v->wall_ms, wf_state_applied(l->state));
    b->ways[v->at].own = true;
    snprintf(b->region, sizeof b->region, "r%u", sim_region_of(l->sim, v->at));
    struct wf_gasp_options o = {.sender = {.loop = (void *)l->sender,
                                           .reader = reader,
                                           .metrics = b->metrics,
                                           .node = v->name},
                                .region = b->region,
                                .late_ms = WF_GASP_MS,
                                .random = sim_random(l->sim, 0, UINT64_MAX),
                                .store = store,
                                .clear = clear,
                                .ctx = v};
    b->gasp = wf_gasp_new(&o, sim_lifeboat_time(l));
    for (size_t at = 0, len; at < v->spool.len; at += sizeof len + len) {
        memcpy(&len, v->spool.data + at, sizeof len);
        wf_gasp_load(b->gasp, (struct wf_bytes){v->spool.data + at + sizeof len, len});
    }
    sim_at(l->sim, l->sim->now, beat, NULL)->to = l;
}

void sim_lifeboat_close(struct life *l)
{
    struct sim_lifeboat *b = l->lifeboat;

    if (!b)
        return;
    wf_gasp_free(b->gasp);
    wf_metrics_free(b->metrics);
    wf_state_reader_close(b->reader);
    free(b);
    l->lifeboat = NULL;
}
