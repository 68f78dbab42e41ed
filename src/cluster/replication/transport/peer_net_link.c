// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/transport/peer_net_link.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/telemetry/log.h"
#include "cluster/replication/transport/hello.h"
#include "cluster/replication/transport/peer_net_internal.h"

static struct net *net_of(void *ctx)
{
    return ctx;
}

wf_mono_ns net_now(struct net *n)
{
    return n->opts.env->mono_ns(n->opts.env->ctx);
}

void net_timer_start(struct net *n, struct wf_timer *t, uint64_t ms)
{
    n->opts.env->timer_start(n->opts.env->ctx, t, ms, 0);
}

void net_timer_stop(struct net *n, struct wf_timer *t)
{
    n->opts.env->timer_stop(n->opts.env->ctx, t);
}

void net_refuse(struct net *n, const char *peer, const struct wf_err *why)
{
    uint64_t before;
    if (wf_repeats_say(&n->repeats, peer, why->reason, net_now(n) / 1000000, &before))
        wf_log(WF_LOG_WARN, "peer refused", "peer", peer, "why", why->msg, "times_not_logged",
               wf_log_u(before), NULL);
}

struct net_peer *net_find(struct net *n, uint64_t id)
{
    for (unsigned i = 0; i < n->n_peers; i++)
        if (n->peers[i]->is.id == id)
            return n->peers[i];
    return NULL;
}

struct net_peer *net_find_name(const struct net *n, const char *name)
{
    for (unsigned i = 0; i < n->n_peers; i++)
        if (strcmp(n->peers[i]->is.name, name) == 0)
            return n->peers[i];
    return NULL;
}

int net_write(struct net *n, struct wf_link *link, const struct wf_msg *msg)
{
    wf_buf_reset(&n->scratch);
    int rc = wf_lanes_frame(msg, &n->scratch);
    return rc == WF_OK ? link->ops->write(link, n->scratch.data, n->scratch.len) : rc;
}

int net_write_hello(struct net *n, struct wf_link *link, uint64_t to)
{
    struct wf_msg hello;
    wf_hello_make(&hello, &n->self, n->address, to);
    return net_write(n, link, &hello);
}

int net_check_hello(struct net *n, struct wf_bytes message, const char *certificate,
                    uint64_t dialled, struct wf_msg *out, bool *member, struct wf_err *err)
{
    struct wf_peer members[WF_MEMBERS_MAX];
    struct wf_hello_rules rules = {&n->self, certificate,   members,       0,
                                   dialled,  n->opts.store, n->opts.dialer};
    for (; rules.n_peers < n->n_peers; rules.n_peers++)
        members[rules.n_peers] = n->peers[rules.n_peers]->is;
    int rc = wf_hello_read(&rules, message, out, member, err);
    if (rc != WF_OK && wf_hello_is_recovery(err)) {
        const struct wf_dialer *d = n->opts.dialer;
        n->events->on_recovered(n->events->ctx, &out->hello,
                                d->was_left_behind && d->was_left_behind(d->ctx, out->hello.name));
    }
    if (rc != WF_OK && n->events->on_foreign &&
        (wf_reason_is(err->reason, WF_WHY_OTHER_CLUSTER) ||
         wf_reason_is(err->reason, WF_WHY_OTHER_ORIGIN)))
        n->events->on_foreign(n->events->ctx, certificate);
    return rc;
}

bool net_is_word(enum wf_msg_kind kind)
{
    return kind == WF_MSG_STATUS || kind == WF_MSG_MEMBERS || kind == WF_MSG_REMOVED;
}

// --- the interface ------------------------------------------------------------------------------

// Returns true if a peer is missing and may be at that address.
static bool is_missed(const struct net *n, const char *address)
{
    bool missed = false, known = strcmp(address, n->address) == 0;
    for (unsigned i = 0; i < n->n_peers; i++) {
        missed |= n->peers[i]->state != OUT_UP;
        known |= n->peers[i]->state == OUT_UP && strcmp(n->peers[i]->where.at, address) == 0;
    }
    return missed && !known;
}

static const char *next_endpoint(void *ctx, const char **name)
{
    struct net *n = ctx;
    (void)name; // the certificate tells the name
    for (unsigned i = 0; i < n->opts.n_endpoints; i++) {
        const char *address = n->opts.endpoints[n->endpoint++ % n->opts.n_endpoints];
        if (is_missed(n, address))
            return address;
    }
    return NULL;
}

static void on_found(void *ctx, struct wf_link *link, const char *name, const char *address)
{
    struct net_peer *p = net_find_name(ctx, name);
    (void)link;
    if (p)
        net_out_found(p, address);
}

static int net_start(void *ctx, const struct wf_peer_net_events *events, struct wf_err *err)
{
    struct net *n = net_of(ctx);
    WF_ASSERT(!n->started);
    n->opts.store->identity(n->opts.store->ctx, &n->self);
    if (n->self.node_id == 0)
        return wf_fail(err, WF_FAILED_PRECONDITION, "this node has no number yet");
    n->events = events;
    n->started = true;
    wf_scout_start(&n->scout, n->opts.env, n->opts.dialer, next_endpoint, on_found, NULL, n);
    return WF_OK;
}

static void net_set_peers(void *ctx, const struct wf_peer *peers, unsigned count)
{
    struct net *n = net_of(ctx);
    WF_ASSERT(n->started && !n->stopping && count <= WF_MEMBERS_MAX);
    for (unsigned i = n->n_peers; i-- > 0;) {
        bool kept = false;
        for (unsigned j = 0; j < count; j++)
            kept |= peers[j].id == n->peers[i]->is.id &&
                    strcmp(peers[j].name, n->peers[i]->is.name) == 0;
        if (!kept)
            net_out_drop(n->peers[i], false);
    }
    for (unsigned j = 0; j < count; j++) {
        WF_ASSERT(peers[j].id != 0 && peers[j].id != n->self.node_id);
        struct net_peer *p = net_find(n, peers[j].id);
        if (p)
            net_out_update(p, &peers[j]);
        else
            net_out_add(n, &peers[j]);
    }
    net_in_admit(n);
}

static int net_send(void *ctx, uint64_t to, const struct wf_msg *msg)
{
    struct net *n = net_of(ctx);
    struct net_peer *p = net_find(n, to);
    if (!p || p->state != OUT_UP) {
        int rc = net_in_answer(n, to, msg);
        if (p && rc != WF_OK)
            wf_metric_add(p->count.dropped, 1);
        return rc;
    }
    bool is_status = msg->kind == WF_MSG_STATUS;
    int rc = p->owes_status && !is_status ? WF_RESOURCE_EXHAUSTED : wf_lanes_put(&p->lanes, msg);
    if (is_status)
        p->owes_status = rc != WF_OK;
    if (rc != WF_OK)
        wf_metric_add(p->count.dropped, 1);
    n->opts.env->soon(n->opts.env->ctx, &p->flush);
    return rc;
}

static const struct wf_node_key *net_speaker(void *ctx)
{
    WF_ASSERT(net_of(ctx)->speaker);
    return net_of(ctx)->speaker;
}

static void net_push(void *ctx)
{
    struct net *n = net_of(ctx);
    for (unsigned i = 0; i < n->n_peers; i++)
        net_out_push(n->peers[i]);
}

static size_t net_queued(void *ctx, uint64_t to, enum wf_lane lane)
{
    struct net_peer *p = net_find(net_of(ctx), to);
    if (!p || p->state != OUT_UP)
        return 0;
    // The link's bytes may come from any lane. Count them for the bulk lane, because its sender
    // uses this number to limit its rate.
    size_t held = lane == WF_LANE_BULK ? p->link->ops->queued(p->link) : 0;
    return p->lanes.lane[lane].bytes + held;
}

static bool net_connected(void *ctx, uint64_t to)
{
    struct net_peer *p = net_find(net_of(ctx), to);
    return p && p->state == OUT_UP;
}

static bool net_line(void *ctx, uint64_t to, struct wf_tcp_stats *out)
{
    struct net_peer *p = net_find(net_of(ctx), to);
    if (!p || p->state != OUT_UP || !p->link->ops->stats)
        return false;
    p->link->ops->stats(p->link, out);
    struct wf_link *others[] = {p->twin.rules.state == WF_TWIN_UP ? p->twin.link : NULL,
                                p->in ? p->in->link : NULL,
                                p->in && p->in->twin ? p->in->twin->link : NULL};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        struct wf_tcp_stats other;
        if (!others[i])
            continue;
        others[i]->ops->stats(others[i], &other);
        if (other.silent_ms < out->silent_ms)
            out->silent_ms = other.silent_ms;
    }
    return true;
}

static bool net_spurns(void *ctx, uint64_t to)
{
    struct net_peer *p = net_find(net_of(ctx), to);
    return p && net_out_spurns(p);
}

static const char *net_address(void *ctx, uint64_t to)
{
    struct net_peer *p = net_find(net_of(ctx), to);
    return p && p->state == OUT_UP && strcmp(p->where.at, p->where.told) == 0 ? p->where.at : NULL;
}

static void on_stopped(void *arg)
{
    struct net *n = arg;
    net_timer_stop(n, &n->stopped);
    n->started = n->stopping = false;
    n->done(n->done_arg);
}

static void net_stop(void *ctx, void (*done)(void *arg), void *arg)
{
    struct net *n = net_of(ctx);
    WF_ASSERT(n->started && !n->stopping && done);
    n->stopping = true;
    n->done = done;
    n->done_arg = arg;
    wf_scout_stop(&n->scout);
    while (n->n_peers > 0)
        net_out_drop(n->peers[n->n_peers - 1], false);
    net_in_close_all(n);
    n->opts.env->soon(n->opts.env->ctx, &n->stopped);
}

int wf_peer_net_link_new(struct wf_peer_net **out, const struct wf_peer_net_options *opts,
                         struct wf_err *err)
{
    struct net *n = calloc(1, sizeof *n);
    if (!n)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    WF_ASSERT(strlen(opts->address) < sizeof n->address);
    n->opts = *opts;
    strcpy(n->address, opts->address);
    n->opts.address = n->address;
    n->stopped = (struct wf_timer){.fire = on_stopped, .arg = n};
    wf_buf_init(&n->scratch, NET_WINDOW + WF_FRAME_HEADER + WF_PEER_FRAME_MAX);
    n->iface = (struct wf_peer_net){
        .ctx = n,
        .start = net_start,
        .set_peers = net_set_peers,
        .send = net_send,
        .speaker = net_speaker,
        .push = net_push,
        .queued = net_queued,
        .connected = net_connected,
        .line = net_line,
        .spurns = net_spurns,
        .address = net_address,
        .accept = net_in_accept,
        .stop = net_stop,
    };
    *out = &n->iface;
    return WF_OK;
}

void wf_peer_net_link_free(struct wf_peer_net *net)
{
    if (!net)
        return;
    struct net *n = net_of(net->ctx);
    WF_ASSERT(!n->started && n->n_peers == 0 && LIST_EMPTY(&n->ins));
    wf_buf_free(&n->scratch);
    free(n);
}
