// SPDX-License-Identifier: Apache-2.0
#include "gasp_rig.h"

#include <string.h>

#include "base/limits/spool.h"
#include "proto/wire.h"
#include "state/degraded/spooled.h"

static const char *const names[] = {"fra", "iad", "syd"};
struct node nodes[NODES], *asked;
struct sent sent[SENT];
size_t n_sent, n_seen;
bool ticks, commits;
int ousted_at;

static int seconds(void)
{
    return (int)((rig.w.now - rig.began) / 1000);
}

struct wf_courier *wf_courier_new(uv_loop_t *loop, const char *ca)
{
    (void)ca;
    return (void *)loop;
}

void wf_courier_close(struct wf_courier *c)
{
    (void)c;
}

// The requests of nodes that need a connection. They reach `sent` when they leave.
static struct dial {
    struct sent request;
    bool stops, called_off;
} dials[SENT];
static size_t n_dials;

void wf_trip_call_off(struct wf_trip *t)
{
    for (size_t i = 0; i < n_dials; i++)
        dials[i].called_off |= (void *)t == &dials[i];
}

static void connect_dials(const struct node *n)
{
    enum { CONNECT_S = 4 };
    for (struct dial *d = dials; d < dials + n_dials; d++) {
        struct sent request = d->request;
        if (request.by != n || (n->offline && seconds() < request.at + CONNECT_S))
            continue;
        d->request.by = NULL;
        request.at = seconds();
        if (n->offline || d->stops || d->called_off)
            request.done(request.ctx,
                         &(struct wf_dispatch_end){.failure = "not sent",
                                                   .stopped = d->stops && !n->offline});
        else
            sent[n_sent++] = request;
    }
}

struct wf_trip *wf_courier_send(struct wf_courier *c, const struct wf_dispatch *e, unsigned ms,
                                wf_trip_fn *done, void *ctx)
{
    (void)ms;
    assert_true(n_sent < SENT);
    if (((struct node *)c)->mute)
        return NULL;
    struct sent request = {.by = (struct node *)c, .at = seconds(), .done = done, .ctx = ctx};
    snprintf(request.text, sizeof request.text, "%s %s", e->url, e->body);
    if (!request.by->connects) {
        sent[n_sent] = request;
        return (void *)&sent[n_sent++];
    }
    assert_true(n_dials < SENT);
    dials[n_dials] = (struct dial){request, .stops = e->stop_when_connected};
    return (void *)&dials[n_dials++];
}

static void store(void *node, struct wf_bytes record)
{
    struct node *n = node;
    assert_true(n->records < RECORDS);
    wf_buf_init(&n->disk[n->records], record.len);
    wf_buf_append(&n->disk[n->records++], record.data, record.len);
}

static void clear(void *node)
{
    for (struct node *n = node; n->records > 0;)
        wf_buf_free(&n->disk[--n->records]);
}

void start(int i)
{
    static uint64_t random;
    struct node *n = &nodes[i];
    struct wf_gasp_options o = {.sender = {.loop = &n->loop,
                                           .reader = rig.w.r,
                                           .metrics = n->metrics = wf_metrics_new(),
                                           .key = n->key,
                                           .node = names[i]},
                                .region = names[i],
                                .late_ms = WF_GASP_MS,
                                .random = random += 1000000,
                                .caution = n->caution,
                                .store = store,
                                .clear = clear,
                                .ctx = n};
    n->g = wf_gasp_new(&o, rig.w.now);
    memset(n->ways, 0, sizeof n->ways);
    n->ways[i].own = true;
    for (unsigned k = 0; k < NODES; k++)
        n->ways[k].place = k + 1;
    for (size_t k = 0; k < n->records; k++)
        wf_gasp_load(n->g, (struct wf_bytes){n->disk[k].data, n->disk[k].len});
    wf_gasp_beat(n->g, &(struct wf_gasp_moment){.now = rig.w.now});
}

void end(int i)
{
    wf_gasp_free(nodes[i].g);
    wf_metrics_free(nodes[i].metrics);
}

struct wf_bytes taken_result;

int take(struct wf_bytes command)
{
    struct wf_err err;
    return wf_gasp_take(asked->g, command, &taken_result, &err);
}

static struct wf_giver giver(const struct node *n)
{
    return (struct wf_giver){names[n - nodes], n == &nodes[SYD] ? "5d" : "1", n->issued};
}

void tell(int from, int to, int ousted)
{
    Wf__SpoolCommand c = WF__SPOOL_COMMAND__INIT;
    Wf__Ousting o = WF__OUSTING__INIT, *list = &o;
    o.bits = wf_giver_bits((struct wf_giver){names[ousted], names[ousted], 0});
    o.index = 1000;
    o.incarnation = rig.w.s->meta.incarnation;
    o.at_ms = rig.began + ousted_at * 1000;
    o.teller = wf_giver_bits(giver(&nodes[from]));
    c.oustings = &list;
    c.n_oustings = 1;
    wf_gasp_hear(nodes[to].g, &c);
}

enum wf_gasp_answer carry(struct node *from, struct node *to, Wf__SpoolCommand *part)
{
    WF_SCOPED_BUF(b, WF_COMMAND_MAX);
    struct wf_command c;
    if (from != to)
        wf_givers_add(part, giver(from), to->behind ? to->behind : wf_state_applied(rig.w.s),
                      rig.w.now);
    wf_command_by_node(&c, "fra", "", WF__COMMAND__REQUEST_SPOOL, part);
    assert_int_equal(wf_command_append(&c, &b), WF_OK);
    if (from == to ? !commits : from->cut || to->cut || to->dead)
        return WF_GASP_FAILED;
    if (from != to && to->swallows)
        return wf_gasp_doubt(from->g, giver(to)) ? WF_GASP_FAILED : WF_GASP_WELL;
    asked = to;
    if (from != to && (!wf_gasp_well(to->g) || (!commits && !part->share)))
        return take((struct wf_bytes){b.data, b.len}) == WF_OK ? WF_GASP_KEPT : WF_GASP_FAILED;
    if (!part->share)
        assert_int_equal(world_apply(&rig.w, b.data, b.len), WF_OK);
    return WF_GASP_WELL;
}

static void work(struct node *n)
{
    static const uint8_t body[] = "{\"id\":\"x\",\"event\":\"message\"}";
    const struct wf_dispatch_end taken = {
        .left = true, .status = 200, .body = {body, sizeof body - 1}};
    Wf__SpoolCommand *part;
    size_t before = n_sent;
    wf_gasp_beat(n->g, &(struct wf_gasp_moment){.now = rig.w.now,
                                                .quorum = n->quorum,
                                                .survivors = n->survivors,
                                                .rank = n->rank,
                                                .time_in_doubt = n->time_in_doubt});
    wf_gasp_turn(n->g);
    connect_dials(n);
    for (wf_gasp_turn(n->g); before < n_sent; wf_gasp_turn(n->g), before++)
        if (!n->hangs || !strstr(sent[before].text, n->hangs))
            sent[before].done(sent[before].ctx, &taken);
    for (int k = 0; k < NODES; k++)
        if ((part = wf_gasp_offer(n->g, &n->ways[k])))
            wf_gasp_answered(n->g, &n->ways[k], carry(n, &nodes[k], part));
}

// The cluster ticks before the spools come, as it does after an election.
void run(int to)
{
    while (seconds() < to) {
        rig.w.now += 1000;
        if (ticks)
            until(seconds());
        for (struct node *n = nodes; n < nodes + NODES; n++)
            if (!n->dead)
                work(n);
        if (ticks && rig.w.s->meta.time == rig.w.now)
            ok(NULL, "tick", " "); // the rig sends after its own commands
    }
}

void heal(void)
{
    ticks = true;
    for (int i = 0; i < NODES; i++)
        nodes[i].quorum = true;
}

const char *gasped(int at, int node, const char *words)
{
    static char id[40];
    assert_true(n_seen < n_sent);
    const char *text = sent[n_seen].text, *alt = strstr(text, "ALT-");
    snprintf(id, sizeof id, "[no quorum, region %s]", names[node]);
    if (sent[n_seen].at != at || !strstr(text, id) || !strstr(text, words))
        fail_msg("at %d: %s", sent[n_seen].at, text);
    n_seen++;
    snprintf(id, sizeof id, "%.*s", alt ? (int)strspn(alt, "ALT-0123456789") : 0, alt ? alt : "");
    return id;
}

int set_up(void **state)
{
    rig_open(state);
    rig.w.s->gasp_ms = WF_GASP_MS;
    memset(nodes, 0, sizeof nodes);
    n_sent = n_seen = n_dials = 0;
    ticks = false;
    ousted_at = 0;
    commits = true;
    contact("sam", "NTFY", AFTER(0));
    contact("tia", "NTFY", AFTER(0));
    steps(STEP("sam", 100) "," STEP("tia", 3600));
    until(0);
    for (int i = 0; i < NODES; i++)
        start(i);
    return 0;
}

int set_up_schema_2(void **state)
{
    world_schema = WF_SCHEMA_2;
    int rc = set_up(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

int tear_down(void **state)
{
    for (int i = 0; i < NODES; i++) {
        end(i);
        clear(&nodes[i]);
    }
    if (n_seen < n_sent)
        fail_msg("at %d: %s", sent[n_seen].at, sent[n_seen].text);
    return rig_close(state);
}
