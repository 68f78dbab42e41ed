// SPDX-License-Identifier: Apache-2.0
// The run of --links: the real peer networks of two or three nodes, with their second connections
// (decisions 0123 and 0134), over tcp.h. Nothing stands above them but numbered messages.
//
// What must hold:
// - The messages of a lane arrive whole, once, in order and without a gap, for as long as a link lasts.
// - No message arrives by a connection of another link, or after one of a newer link.
// - Nobody closes a sound link without cause. So the end of a twin does not end it, and neither do
//   bytes that the merge has garbled.
// - Queues, held copies and the number of connections are bounded. A stop leaves nothing behind.
// - After the faults all that was sent arrives. A far line has its twin again, and that gets a
//   message past a first connection that stands still. A near line gives its twin up.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "../cluster/replication/peer_memory.h"
#include "base/assert.h"
#include "cluster/replication/transport/frame.h"
#include "cluster/replication/transport/merge.h"
#include "cluster/replication/transport/peer_net_link.h"
#include "tcp.h"

enum {
    TROUBLE_MS = 20000,
    BEAT_MS = 500,
    // From the last effect of a fault: the longest wait for a twin that the faults can bring about,
    // which is longer than the pause of its copies.
    PATIENCE_MS = 80000,
    TWIN_STAYS_MS = 75000, // on a line that has become good: COUNT_MS and KEEP_MS of twin.c
    FAR_US = 3000,         // SLOW_US of twin.c
    WINDOW = 256 * 1024,   // NET_WINDOW
    LINKS_MAX = 512,
    BODY_MAX = WF_IMAGE_CHUNK,
    // Of one node with one peer: two that it has dialled, two of the peer's link, two of a stranger.
    CONNECTIONS_MAX = 6,
};

// What a message begins with. The rest is noise, from a place that these numbers give.
struct label {
    uint32_t link, seq, len;
};

struct link {
    unsigned from, to;
    struct tcp_end *first, *twin; // the sender's ends; the newest twin
    uint32_t sent[WF_LANES], got[WF_LANES];
    uint64_t copied_at; // when the twin was last written to, after its proof
};

struct node {
    struct peer_memory met; // first
    struct links *world;
    struct tcp_host *host;
    struct life life;
    struct wf_peer_net *net; // until it is freed; host->net: until it is stopped
    struct wf_peer_net_events events;
    bool closes;                       // it is being told to close links
    unsigned link[TCP_HOSTS];          // to each peer; 0: down
    unsigned heard[TCP_HOSTS];         // the newest link from each
    uint64_t strange_until[TCP_HOSTS]; // it did not count that one as a member until then
};

struct links {
    struct tcp tcp; // first
    struct sim *sim;
    struct node nodes[TCP_HOSTS];
    unsigned n_nodes;
    struct link links[LINKS_MAX]; // from 1 on
    unsigned n_links;
    bool restarts, removals, floods, lingers; // what this run has
    uint64_t calm_at;                         // when the last fault has had its effect
    bool quiet, over;                         // no more beats; no more starts
};

static struct links world;
static uint8_t noise[2 * BODY_MAX];

static const char *name_of(const struct node *n)
{
    return n->life.server->name;
}

static struct node *any_node(struct links *w)
{
    return &w->nodes[sim_random(w->sim, 0, w->n_nodes - 1)];
}

static unsigned any_peer(const struct node *n)
{
    struct links *w = n->world;

    return (n->host->at + (unsigned)sim_random(w->sim, 1, w->n_nodes - 1)) % w->n_nodes;
}

// --- messages ----------------------------------------------------------------------------------

static const uint8_t *noise_of(const struct label *l, enum wf_lane lane)
{
    return noise + (l->link * 7919u + l->seq * 104729u + lane * 31u) % BODY_MAX;
}

static struct wf_bytes *body_of(struct wf_msg *m)
{
    if (m->kind == WF_MSG_GOSSIP)
        return &m->gossip;
    return m->kind == WF_MSG_FORWARD ? &m->forward.command : &m->image.data;
}

static void send_one(struct node *n, unsigned to, enum wf_lane lane, size_t len)
{
    static const enum wf_msg_kind kinds[] = {WF_MSG_GOSSIP, WF_MSG_FORWARD, WF_MSG_IMAGE_CHUNK};
    static uint8_t body[sizeof(struct label) + BODY_MAX];
    struct wf_peer_net *net = n->host->net;
    struct link *k = &n->world->links[n->link[to]];
    struct label label = {n->link[to], k->sent[lane], (uint32_t)len};
    struct wf_msg m = {.kind = kinds[lane]};
    size_t queued = 0;

    if (label.link == 0)
        return;
    if (lane == WF_LANE_BULK)
        m.image.info.size = WF_IMAGE_CHUNK;
    memcpy(body, &label, sizeof label);
    memcpy(body + sizeof label, noise_of(&label, lane), len);
    *body_of(&m) = (struct wf_bytes){body, sizeof label + len};
    int rc = net->send(net->ctx, to + 1, &m);
    k->sent[lane] += rc == WF_OK;
    for (int i = 0; i < WF_LANES; i++)
        queued += net->queued(net->ctx, to + 1, i);
    if (queued - tcp_queued(k->first) > WF_PEER_QUEUE_MAX)
        sim_fail(n->world->sim, "%s has %zu bytes queued for one peer", name_of(n), queued);
    if (rc != WF_OK && queued + len + 1024 < WF_PEER_QUEUE_MAX / 2)
        sim_fail(n->world->sim, "%s refuses a message for which it has room", name_of(n));
}

static bool is_whole(struct wf_msg m, struct label *out)
{
    if (m.kind != WF_MSG_GOSSIP && m.kind != WF_MSG_FORWARD && m.kind != WF_MSG_IMAGE_CHUNK)
        return false;
    struct wf_bytes b = *body_of(&m);
    if (b.len < sizeof *out)
        return false;
    memcpy(out, b.data, sizeof *out);
    return out->len <= BODY_MAX && b.len == sizeof *out + out->len &&
           memcmp(b.data + sizeof *out, noise_of(out, wf_msg_lane(m.kind)), out->len) == 0;
}

// True if the receiver may have taken the connection for a stranger's.
static bool was_strange(const struct links *w, const struct tcp_end *receiver)
{
    return receiver->born <= w->nodes[receiver->host->at].strange_until[receiver->other->host->at];
}

static void check_message(struct node *n, unsigned from, const struct wf_msg *m)
{
    struct sim *s = n->world->sim;
    const struct tcp_end *by = n->world->tcp.inside;
    struct link *k = &n->world->links[by->of_link];
    enum wf_lane lane = wf_msg_lane(m->kind);
    struct label l;

    if (!is_whole(*m, &l))
        sim_fail(s, "%s gets a message that nobody has sent", name_of(n));
    else if (l.link != by->of_link || k->from != from)
        sim_fail(s, "%s gets a message of link %u by link %u", name_of(n), l.link, by->of_link);
    else if (l.link < n->heard[from] && !was_strange(n->world, k->first->other))
        sim_fail(s, "%s hears link %u after link %u", name_of(n), l.link, n->heard[from]);
    else if (l.seq != k->got[lane])
        sim_fail(s, "%s gets message %u of lane %d, and %u is next", name_of(n), l.seq, lane,
                 k->got[lane]);
    k->got[lane]++;
    if (by->of_link > n->heard[from])
        n->heard[from] = by->of_link;
    s->messages++;
    s->overtaken += by->twin;
}

// --- nodes -------------------------------------------------------------------------------------

static void stop(struct node *n, bool power);
static void forget(struct node *n, unsigned peer);

static void on_message(void *ctx, uint64_t from, const struct wf_msg *m)
{
    struct node *n = ctx;
    struct links *w = n->world;

    if (!n->host->net || from != w->tcp.inside->other->host->at + 1)
        sim_fail(w->sim, "%s gets a message after its stop, or under a wrong id", name_of(n));
    else if (m->kind != WF_MSG_REMOVED)
        check_message(n, (unsigned)from - 1, m);
    if (w->sim->healed || w->sim->failure[0])
        return;
    // A node does all this while it handles a message.
    uint64_t dice = sim_random(w->sim, 0, 999);
    if (dice == 0 && w->restarts) {
        stop(n, false);
    } else if (dice == 1 && w->removals) {
        forget(n, (unsigned)from - 1);
    } else if (dice >= 900) {
        send_one(n, (unsigned)from - 1, WF_LANE_NORMAL, 20);
        n->net->push(n->net->ctx);
    }
}

static void on_peer(void *ctx, uint64_t id, bool up)
{
    struct node *n = ctx;
    struct links *w = n->world;
    struct tcp_end *first = w->tcp.inside;
    unsigned to = (unsigned)id - 1;

    sim_trace(w->sim, "%s: link to n%u %s", name_of(n), to + 1, up ? "UP" : "DOWN");
    if (!n->host->net || up == (n->link[to] != 0))
        sim_fail(w->sim, "%s is told of a link after its stop, or twice", name_of(n));
    n->link[to] = 0;
    if (!up)
        return;
    WF_ASSERT(w->n_links + 1 < LINKS_MAX);
    n->link[to] = first->of_link = first->other->of_link = ++w->n_links;
    w->links[w->n_links] = (struct link){.from = n->host->at, .to = to, .first = first};
    w->sim->links++;
}

static void identity(void *ctx, struct wf_node_identity *out)
{
    const struct node *n = ctx;

    *out = (struct wf_node_identity){.incarnation = 1, .node_id = n->host->at + 1};
    strcpy(out->name, name_of(n));
    memset(out->cluster_id, 0xc1, WF_UUID_SIZE);
    memset(out->disk_id, (int)out->node_id, WF_UUID_SIZE);
}

static void set_peers(struct node *n)
{
    struct wf_peer peers[TCP_HOSTS] = {0};
    unsigned count = 0;

    for (unsigned i = 0; i < n->world->n_nodes; i++) {
        if (i == n->host->at || n->strange_until[i] == UINT64_MAX)
            continue;
        peers[count].id = i + 1;
        strcpy(peers[count].name, name_of(&n->world->nodes[i]));
        strcpy(peers[count++].address, n->world->tcp.hosts[i].ip);
    }
    n->closes = true;
    if (n->host->net)
        n->net->set_peers(n->net->ctx, peers, count);
    n->closes = false;
}

static void remember(struct sim *s, struct event *e)
{
    struct node *n = e->p;

    sim_trace(s, "%s ADDS n%u", name_of(n), (unsigned)e->from + 1);
    n->strange_until[e->from] = s->now;
    set_peers(n);
}

// Makes an event that ends a fault within that time.
static struct event *mend(struct node *n, uint64_t within, void (*fn)(struct sim *, struct event *))
{
    struct links *w = n->world;
    uint64_t at = w->sim->now + sim_random(w->sim, 0, within);

    if (at > w->tcp.horizon)
        w->tcp.horizon = at;
    return sim_at(w->sim, at, fn, n);
}

static void forget(struct node *n, unsigned peer)
{
    if (n->strange_until[peer] == UINT64_MAX)
        return;
    sim_trace(n->world->sim, "%s REMOVES n%u", name_of(n), peer + 1);
    n->strange_until[peer] = UINT64_MAX;
    n->link[peer] = 0;
    set_peers(n);
    mend(n, SEC(3), remember)->from = peer;
}

static void start(struct sim *s, struct event *e)
{
    struct node *n = e->p;
    struct wf_peer_net_options opts = {.env = &n->life.env,
                                       .dialer = &n->host->dialer,
                                       .store = &n->life.store,
                                       .address = n->host->ip};

    if (n->world->over)
        return;
    n->host->dark = false;
    n->host->older = sim_chance(s, 100);
    sim_trace(s, "%s STARTS%s", name_of(n), n->host->older ? ", an older program" : "");
    if (wf_peer_net_link_new(&n->net, &opts, NULL) != WF_OK ||
        n->net->start(n->net->ctx, &n->events, NULL) != WF_OK)
        abort();
    n->host->net = n->net;
    set_peers(n);
}

static unsigned connections(const struct links *w, const struct tcp_host *of,
                            const struct tcp_host *with)
{
    unsigned count = 0;

    for (const struct tcp_end *e = w->tcp.ends; e; e = e->next)
        count += e->owned && !e->closed && e->host == of && (!with || e->other->host == with);
    return count;
}

static void stopped(void *arg)
{
    struct node *n = arg;

    if (connections(n->world, n->host, NULL) > 0)
        sim_fail(n->world->sim, "%s stops and leaves a connection open", name_of(n));
    wf_peer_net_link_free(n->net);
    n->net = NULL;
    mend(n, sim_chance(n->world->sim, 500) ? MS(100) : SEC(3), start);
}

static void stop(struct node *n, bool power)
{
    if (!n->host->net)
        return;
    sim_trace(n->world->sim, "%s STOPS%s", name_of(n), power ? ", power cut" : "");
    n->host->net = NULL;
    n->host->dark = power;
    memset(n->link, 0, sizeof n->link);
    n->closes = true;
    n->net->stop(n->net->ctx, stopped, n);
    n->closes = false;
}

// --- what the nodes do to connections ----------------------------------------------------------

static void on_dial(struct tcp_end *e)
{
    struct links *w = &world;
    unsigned link = w->nodes[e->host->at].link[e->other->host->at];

    if (connections(w, e->host, e->other->host) > CONNECTIONS_MAX)
        sim_fail(w->sim, "n%u has too many connections with one peer", e->host->at + 1);
    if (!w->sim->healed && sim_chance(w->sim, 100)) // within the HELLO or the proof, or soon after
        (sim_chance(w->sim, 500) ? e : e->other)->breaks_in = sim_random(w->sim, 0, 200);
    if (link == 0)
        return;
    e->twin = e->other->twin = true;
    e->of_link = e->other->of_link = link;
    w->links[link].twin = e;
    w->links[link].copied_at = 0;
}

static void on_write(struct tcp_end *e, size_t len)
{
    size_t max = e->twin ? 2 * WF_TWIN_COPY_MAX + 64 : WINDOW + BODY_MAX + 1024;

    if (tcp_queued(e) + len > max)
        sim_fail(world.sim, "n%u queues %zu bytes on a %s connection", e->host->at + 1,
                 tcp_queued(e) + len, e->twin ? "second" : "first");
    if (e->twin && e->dialled && e->other->owned && e->other->stats.sent > 1)
        world.links[e->of_link].copied_at = world.sim->now;
}

static void on_close(struct tcp_end *e)
{
    const struct links *w = &world;
    const struct tcp_end *by = w->tcp.inside;

    if (e->twin || e->of_link == 0 || !tcp_is_sound(e) || w->nodes[e->host->at].closes ||
        w->tcp.revoking)
        return;
    // The sender gives up a link that takes no bytes. The receiver limits a stranger, and takes the
    // late HELLO of an older connection for that of a newer one.
    if (e->dialled ? tcp_queued(e) < WINDOW : !was_strange(w, e) && (!by || by->of_link != 0))
        sim_fail(w->sim, "n%u closes link %u, which is sound", e->host->at + 1, e->of_link);
}

int __real_wf_merge_copy(struct wf_merge *m, uint64_t place, struct wf_bytes bytes,
                         wf_merge_next *next, void *arg);
int __wrap_wf_merge_copy(struct wf_merge *m, uint64_t place, struct wf_bytes bytes,
                         wf_merge_next *next, void *arg);
int __wrap_wf_merge_copy(struct wf_merge *m, uint64_t place, struct wf_bytes bytes,
                         wf_merge_next *next, void *arg)
{
    if (m->held.cap > WF_TWIN_HELD_MAX)
        sim_fail(world.sim, "copies that wait take %zu bytes", m->held.cap);
    return __real_wf_merge_copy(m, place, bytes, next, arg);
}

// --- load --------------------------------------------------------------------------------------

static void beat(struct sim *s, struct event *e)
{
    struct node *n = e->p;

    if (n->world->quiet)
        return;
    for (unsigned to = 0; n->host->net && to < n->world->n_nodes; to++) {
        if (n->link[to] != 0)
            send_one(n, to, WF_LANE_URGENT, 100);
        else if (to != n->host->at) // goes back on the peer's link, if there is one
            n->net->send(n->net->ctx, to + 1, &(struct wf_msg){.kind = WF_MSG_REMOVED});
    }
    sim_at(s, s->now + MS(BEAT_MS), beat, n);
}

static void send_some(struct node *n, unsigned to, size_t longest)
{
    struct sim *s = n->world->sim;
    enum wf_lane lane = (enum wf_lane)sim_random(s, 0, WF_LANES - 1);

    send_one(n, to, lane, sim_random(s, 0, lane == WF_LANE_URGENT ? 200 : longest));
}

// The next of a run of messages: e->from is the receiver, e->len the longest.
static void send_next(struct sim *s, struct event *e)
{
    if (!s->healed)
        send_some(e->p, (unsigned)e->from, e->len);
}

static void burst(struct node *n, unsigned to, size_t longest, unsigned count)
{
    struct sim *s = n->world->sim;

    for (uint64_t at = s->now; count > 0; count--, at += MS(sim_random(s, 0, 40))) {
        struct event *e = sim_at(s, at, send_next, n);

        e->from = to;
        e->len = longest;
    }
}

// --- faults ------------------------------------------------------------------------------------

// More than the lanes hold; or copies behind a long write, more than the receiver holds.
static void flood(struct node *n, unsigned to)
{
    struct links *w = n->world;
    const struct link *k = &w->links[n->link[to]];

    w->floods = false;
    tcp_stall(sim_chance(w->sim, 700) || !k->twin ? k->first : k->twin,
              sim_random(w->sim, 0, SEC(18)));
    send_one(n, to, WF_LANE_NORMAL, WF_TWIN_COPY_MAX);
    burst(n, to, WF_TWIN_COPY_MAX, 200);
    for (unsigned i = sim_chance(w->sim, 200) ? 150 : 0; i > 0; i--)
        send_one(n, to, i > 70 ? WF_LANE_BULK : WF_LANE_NORMAL, BODY_MAX - sizeof(struct label));
}

static void hurt_connection(struct sim *s, const struct link *k)
{
    struct tcp_end *e = k->twin && sim_chance(s, 500) ? k->twin : k->first;
    uint64_t dice = sim_random(s, 0, 99);

    e = sim_chance(s, 200) ? e->other : e;
    if (dice < 60)
        tcp_stall(e, sim_random(s, 0, sim_chance(s, 900) ? SEC(2) : SEC(12)));
    else if (dice < 85)
        e->breaks_in = sim_random(s, 0, 2000);
    else if (dice < 95)
        tcp_break(e);
    else if (e->owned && e->host->life->server->paused_until <= s->now)
        tcp_revoke(e);
}

static void hurt_line(struct sim *s, struct tcp_line *line)
{
    line->loss_pm = sim_chance(s, 700) ? (unsigned)sim_random(s, 0, 300) : 0;
    line->bytes_per_s = sim_chance(s, 200) ? sim_random(s, 8000, 200000) : 0;
    line->window = (size_t)1 << sim_random(s, 11, 18);
}

static void trouble(struct sim *s, struct event *e)
{
    struct links *w = e->p;
    struct node *n = any_node(w);
    unsigned to = any_peer(n);
    uint64_t dice = sim_random(s, 0, 99);

    if (s->healed)
        return;
    sim_at(s, s->now + sim_random(s, 0, MS(600)), trouble, w);
    if (dice < 3 && w->restarts)
        stop(n, sim_chance(s, 500));
    else if (dice >= 3 && dice < 6 && w->removals)
        forget(n, to);
    else if (dice == 6 && n->life.server->paused_until <= s->now)
        n->life.server->paused_until = s->now + sim_random(s, 0, SEC(6));
    else if (dice >= 7 && dice < 20)
        hurt_line(s, &w->tcp.lines[n->host->at][to]);
    if (dice < 20 || n->link[to] == 0)
        return;
    if (dice < 25 && w->floods)
        flood(n, to);
    else if (dice < 65)
        hurt_connection(s, &w->links[n->link[to]]);
    if (dice >= 45) // also right behind a fault
        burst(n, to, sim_chance(s, 150) ? 2 * WF_TWIN_COPY_MAX : 400,
              (unsigned)sim_random(s, 1, 12));
}

static void heal(struct links *w)
{
    struct sim *s = w->sim;

    sim_trace(s, "HEAL");
    s->healed = true;
    w->calm_at = w->tcp.horizon > s->now ? w->tcp.horizon : s->now;
    for (unsigned i = 0; i < w->n_nodes; i++) {
        if (s->servers[i].paused_until > w->calm_at)
            w->calm_at = s->servers[i].paused_until;
        for (unsigned j = 0; j < w->n_nodes; j++)
            w->tcp.lines[i][j] =
                (struct tcp_line){.delay = w->tcp.lines[i][j].delay, .window = 1 << 24};
    }
    for (struct tcp_end *e = w->tcp.ends; e; e = e->next)
        e->breaks_in = UINT64_MAX;
}

// --- after the faults --------------------------------------------------------------------------

static void run_for(struct sim *s, uint64_t ns)
{
    uint64_t until = s->now + ns;

    sim_at(s, until, NULL, NULL);
    while (s->now < until && !s->failure[0])
        sim_step(s);
}

static bool needs_twin(const struct links *w, const struct link *k)
{
    return k->first->stats.shortest_us >= FAR_US && !w->tcp.hosts[k->from].older &&
           !w->tcp.hosts[k->to].older;
}

// Returns what the link lacks, or NULL.
static const char *lack_of(const struct links *w, const struct link *k)
{
    bool has_twin = k->twin && tcp_is_sound(k->twin);

    if (k == w->links || !tcp_is_sound(k->first))
        return "is down";
    if (needs_twin(w, k) && (!has_twin || k->copied_at + MS(2 * BEAT_MS) < w->sim->now))
        return "sends no copies";
    if (w->lingers && k->first->stats.shortest_us < FAR_US && has_twin)
        return "keeps a twin that it does not need";
    return NULL;
}

// Calls each for the present link of each pair of nodes; links[0] stands for one that is down.
// Returns the first answer that is not NULL.
static const char *each_link(struct links *w,
                             const char *(*each)(const struct links *w, const struct link *k))
{
    const char *said = NULL;

    for (unsigned i = 0; i < w->n_nodes; i++)
        for (unsigned j = 0; j < w->n_nodes && !said; j++)
            said = i == j ? NULL : each(w, &w->links[w->nodes[i].link[j]]);
    return said;
}

static const char *undelivered(const struct links *w, const struct link *k)
{
    if (k == w->links)
        return "is down again";
    return memcmp(k->sent, k->got, sizeof k->sent) == 0 ? NULL : "does not deliver all";
}

static const char *stall_first(const struct links *w, const struct link *k)
{
    if (needs_twin(w, k))
        tcp_stall(k->first, SEC(3));
    send_one(&world.nodes[k->from], k->to, WF_LANE_NORMAL, 100);
    return NULL;
}

static void check_peace(struct links *w)
{
    struct sim *s = w->sim;
    const char *lack;

    run_for(s, w->calm_at - s->now + (w->lingers ? MS(TWIN_STAYS_MS) : SEC(1)));
    while ((lack = each_link(w, lack_of)) && !s->failure[0] &&
           s->now < w->calm_at + MS(PATIENCE_MS))
        run_for(s, MS(BEAT_MS));
    w->quiet = true;
    run_for(s, SEC(1));
    if (lack || (lack = each_link(w, undelivered))) {
        sim_fail(s, "after the faults a link %s", lack);
        return;
    }
    each_link(w, stall_first);
    run_for(s, SEC(1));
    if ((lack = each_link(w, undelivered)))
        sim_fail(s, "while its first connection stands still, a link %s", lack);
}

// --- the run -----------------------------------------------------------------------------------

static void add_node(struct links *w, unsigned i)
{
    struct sim *s = w->sim;
    struct node *n = &w->nodes[i];

    s->servers[i] = (struct server){.sim = s, .at = i, .id = i + 1};
    snprintf(s->servers[i].name, sizeof s->servers[i].name, "n%u", i + 1);
    *n = (struct node){.world = w,
                       .host = &w->tcp.hosts[i],
                       .life = {.sim = s, .server = &s->servers[i]},
                       .events = {.ctx = n, .on_message = on_message, .on_peer = on_peer}};
    n->life.store = (struct wf_log_store){.ctx = n,
                                          .identity = identity,
                                          .check_peer = check_peer,
                                          .peer_ip = peer_ip,
                                          .set_peer_ip = set_peer_ip};
    sim_env_init(&n->life);
    tcp_host_init(&w->tcp, i, &n->life);
    for (unsigned j = 0; j < i; j++) {
        uint64_t delay = sim_random(s, 50000, sim_chance(s, 700) ? MS(150) : MS(1));

        w->tcp.lines[i][j] = w->tcp.lines[j][i] =
            (struct tcp_line){.delay = delay, .window = 1 << 16};
    }
    mend(n, MS(500), start);
    mend(n, MS(BEAT_MS), beat);
}

static void finish(struct links *w)
{
    struct sim *s = w->sim;

    s->healed = w->quiet = w->over = true;
    s->end = s->now;
    for (unsigned i = 0; i < w->n_nodes; i++)
        stop(&w->nodes[i], false);
    while (s->now < s->end + SEC(600) && sim_step(s))
        continue;
    if (s->heap_n > 0)
        sim_fail(s, "a timer runs on after the stop");
    tcp_free(&w->tcp);
}

void sim_links(struct sim *s)
{
    struct links *w = &world;
    uint64_t x = 1;

    for (size_t i = noise[0] ? sizeof noise : 0; i < sizeof noise; i++) { // once for all runs
        x = x * 6364136223846793005u + 1442695040888963407u;
        noise[i] = (uint8_t)(x >> 56);
    }
    *w = (struct links){
        .tcp = {.sim = s, .on_dial = on_dial, .on_write = on_write, .on_close = on_close},
        .sim = s};
    w->n_nodes = sim_chance(s, 700) ? 2 : 3;
    w->restarts = sim_chance(s, 500);
    w->removals = sim_chance(s, 300);
    w->floods = sim_chance(s, 150);
    w->lingers = sim_chance(s, 50);
    for (unsigned i = 0; i < w->n_nodes; i++)
        add_node(w, i);
    sim_at(s, 0, trouble, w);
    run_for(s, MS(TROUBLE_MS));
    heal(w);
    check_peace(w);
    finish(w);
}
