// SPDX-License-Identifier: Apache-2.0
// The twins of our links to the peers (twin.h): dials them, exchanges the proofs, and sends copies.
// The node never hears of a twin, and a link goes on without it.
#include <openssl/crypto.h>
#include <string.h>

#include "base/assert.h"
#include "base/telemetry/log.h"
#include "cluster/replication/transport/peer_net_internal.h"

static uint64_t now_ms(const struct net_peer *p)
{
    return net_now(p->net) / 1000000;
}

bool net_twin_prove(struct wf_twin_proofs *out, struct wf_link *first, struct wf_link *twin)
{
    uint8_t a[WF_HASH_SIZE], b[WF_HASH_SIZE];
    if (!first->ops->secret || !first->ops->secret(first, a) || !twin->ops->secret(twin, b))
        return false;
    wf_twin_prove(out, a, b);
    return true;
}

bool net_twin_shows(const struct wf_msg *msg, const uint8_t proof[WF_HASH_SIZE])
{
    return msg->kind == WF_MSG_TWIN && CRYPTO_memcmp(msg->twin.proof, proof, WF_HASH_SIZE) == 0;
}

int net_twin_show(struct net *n, struct wf_link *twin, const uint8_t proof[WF_HASH_SIZE])
{
    struct wf_msg msg = {.kind = WF_MSG_TWIN};
    memcpy(msg.twin.proof, proof, WF_HASH_SIZE);
    return net_write(n, twin, &msg);
}

static void hang_up(struct net_peer *p)
{
    if (p->twin.link)
        p->twin.link->ops->close(p->twin.link);
    p->twin.link = NULL;
    wf_frames_free(&p->twin.frames);
    wf_metric_set(p->count.twin_up, 0);
}

static void end(struct net_peer *p, const char *why)
{
    wf_log(WF_LOG_DEBUG, "second connection to peer ended", "peer", p->is.name, "why", why, NULL);
    hang_up(p);
    wf_twin_ended(&p->twin.rules, now_ms(p));
}

// --- the connection -----------------------------------------------------------------------------

static void twin_open(void *ctx, struct wf_link *link, const char *peer)
{
    struct net_peer *p = ctx;
    if (strcmp(peer, p->is.name) != 0)
        end(p, "another node answers at this address");
    else if (!net_twin_prove(&p->twin.proofs, p->link, link) ||
             net_twin_show(p->net, link, p->twin.proofs.ask) != WF_OK)
        end(p, "cannot write");
}

// The peer sends its proof, and nothing after it.
static int on_answer(void *arg, struct wf_bytes message)
{
    struct net_peer *p = arg;
    struct wf_msg msg;
    if (p->twin.rules.state != WF_TWIN_JOINING || wf_msg_decode(&msg, message, NULL) != WF_OK)
        return WF_INVALID_ARGUMENT;
    bool proven = net_twin_shows(&msg, p->twin.proofs.answer);
    wf_msg_free(&msg);
    if (!proven)
        return WF_PERMISSION_DENIED;
    wf_twin_joined(&p->twin.rules, now_ms(p));
    wf_metric_set(p->count.twin_up, 1);
    return WF_OK;
}

static void twin_data(void *ctx, struct wf_link *link, const uint8_t *data, size_t len)
{
    struct net_peer *p = ctx;
    (void)link;
    // An answer that is not complete by then is no proof, and must not take a frame's memory.
    if (wf_frames_feed(&p->twin.frames, data, len, on_answer, p, NULL) != WF_OK ||
        p->twin.frames.partial.len > WF_FRAME_HEADER + 1 + WF_HASH_SIZE)
        end(p, "it does not answer as the other end of the link");
}

static void twin_writable(void *ctx, struct wf_link *link)
{
    (void)ctx; // copies never wait
    (void)link;
}

static void twin_close(void *ctx, struct wf_link *link, const struct wf_err *why)
{
    struct net_peer *p = ctx;
    WF_ASSERT(p->twin.link == link);
    p->twin.link = NULL;
    // The peer may have renewed its certificate between the two handshakes. Either one ends both.
    if (why->code == WF_PERMISSION_DENIED && p->twin.rules.state == WF_TWIN_UP)
        net_out_fail(p, why->msg);
    else
        end(p, why->msg);
}

static const struct wf_link_events twin_events = {twin_open, twin_data, twin_writable, twin_close};

// Dials the machine that the link leads to, whatever its name stands for by now.
static void dial(struct net_peer *p)
{
    const struct wf_dialer *d = p->net->opts.dialer;
    char ip[WF_IP_PORT_SIZE];
    p->link->ops->ip(p->link, ip);
    wf_metric_add(p->count.twin_dials, 1);
    p->twin.link = d->dial(d->ctx, *ip ? ip : p->where.at, p->is.name, &twin_events, p);
    if (!p->twin.link)
        end(p, "out of memory");
}

static void look(void *arg)
{
    struct net_peer *p = arg;
    struct wf_tcp_stats first, twin = {0};
    p->link->ops->stats(p->link, &first);
    if (p->twin.rules.state == WF_TWIN_UP)
        p->twin.link->ops->stats(p->twin.link, &twin);
    enum wf_twin_move move = wf_twin_look(&p->twin.rules, &first, &twin, now_ms(p));
    if (move == WF_TWIN_DIAL)
        dial(p);
    else if (move == WF_TWIN_CLOSE)
        end(p, p->twin.rules.state == WF_TWIN_UP ? "the network path has recovered" : "no answer");
}

// --- the link -----------------------------------------------------------------------------------

void net_twin_start(struct net_peer *p)
{
    struct wf_env *env = p->net->opts.env;
    if (!p->link->ops->stats)
        return;
    wf_frames_init(&p->twin.frames);
    p->twin.look = (struct wf_timer){.fire = look, .arg = p};
    env->timer_start(env->ctx, &p->twin.look, 0, WF_TWIN_LOOK_MS);
}

void net_twin_stop(struct net_peer *p)
{
    net_timer_stop(p->net, &p->twin.look);
    hang_up(p);
    memset(&p->twin, 0, sizeof p->twin);
}

void net_twin_written(struct net_peer *p, const struct wf_buf *bytes)
{
    struct wf_link *link = p->twin.link;
    uint64_t place = p->twin.place;
    p->twin.place += bytes->len;
    if (!link)
        return;
    struct wf_tcp_stats first;
    p->link->ops->stats(p->link, &first);
    wf_twin_glance(&p->twin.rules, &first, now_ms(p));
    if (!wf_twin_copies(&p->twin.rules, bytes->len, link->ops->queued(link), now_ms(p)))
        return;
    struct wf_msg copy = {.kind = WF_MSG_COPY, .copy = {place, {bytes->data, bytes->len}}};
    WF_SCOPED_BUF(frame, WF_PEER_FRAME_MAX);
    if (wf_lanes_frame(&copy, &frame) != WF_OK)
        return; // no memory: the first connection brings the bytes
    if (link->ops->write(link, frame.data, frame.len) == WF_OK)
        wf_metric_add(p->count.twin_sent_bytes, frame.len);
    else
        end(p, "cannot write");
}
