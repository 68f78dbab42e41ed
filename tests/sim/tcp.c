// SPDX-License-Identifier: Apache-2.0
#include "tcp.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"

enum { PIECE_MAX = 65536, REPEAT_MS = 200, TURN_NS = 20000 };

static struct sim *sim_of(const struct tcp_end *e)
{
    return e->host->tcp->sim;
}

static struct tcp_line *line_of(const struct tcp_end *e)
{
    return &e->host->tcp->lines[e->host->at][e->other->host->at];
}

// Makes an event for the end's host.
static struct event *later(struct tcp_end *e, uint64_t at, void (*fn)(struct sim *, struct event *))
{
    struct tcp *t = e->host->tcp;
    struct event *v = sim_at(t->sim, at, fn, e);

    v->to = e->host->life;
    if (at > t->horizon)
        t->horizon = at;
    return v;
}

size_t tcp_queued(const struct tcp_end *e)
{
    return e->out.len - e->sent;
}

bool tcp_is_sound(const struct tcp_end *e)
{
    return e->owned && e->other->owned && !e->closed && !e->other->closed && !e->broken &&
           !e->other->broken;
}

// --- the end of a connection -------------------------------------------------------------------

static void shut(struct tcp_end *e)
{
    struct sim *s = sim_of(e);

    e->closed = true;
    e->sent = 0;
    wf_buf_free(&e->out);
    if (s->opts.trace)
        sim_trace(s, "%s closes connection %u", e->host->life->server->name, e->number);
}

static void tell(struct tcp_end *e, enum wf_code code)
{
    if (e->closed)
        return;
    shut(e);
    if (e->owned)
        e->link.events->on_close(e->link.ctx, &e->link,
                                 &(struct wf_err){.code = code, .msg = "it has ended"});
}

static void ended(struct sim *s, struct event *v)
{
    (void)s;
    tell(v->p, WF_UNAVAILABLE);
}

// A reset comes back, or the kernel gives up.
static void doom(struct tcp_end *e)
{
    struct sim *s = sim_of(e);

    if (!e->doomed)
        later(e, s->now + (sim_chance(s, 800) ? line_of(e)->delay : MS(WF_UNCONFIRMED_MS)), ended);
    e->doomed = true;
}

void tcp_break(struct tcp_end *e)
{
    struct sim *s = sim_of(e);

    sim_trace(s, "connection %u BREAKS", e->number);
    e->broken = e->other->broken = true;
    if (sim_chance(s, 600))
        doom(e);
    if (sim_chance(s, 600))
        doom(e->other);
}

void tcp_revoke(struct tcp_end *e)
{
    struct tcp *t = e->host->tcp;

    sim_trace(t->sim, "connection %u is REVOKED", e->number);
    tcp_break(e);
    t->revoking = true;
    tell(e, WF_PERMISSION_DENIED);
    t->revoking = false;
}

// --- bytes -------------------------------------------------------------------------------------

// Returns how long losses hold up a piece.
static uint64_t repeats(struct tcp_end *e)
{
    const struct tcp_line *line = line_of(e);
    uint64_t lost = 0, wait = MS(REPEAT_MS) + 2 * line->delay;

    e->stats.sent++;
    for (; lost < MS(WF_UNCONFIRMED_MS) && sim_chance(sim_of(e), line->loss_pm); wait *= 2) {
        lost += wait;
        e->stats.sent++;
        e->stats.repeated++;
    }
    return lost;
}

// Returns when a piece of n bytes arrives that leaves now.
static uint64_t travel(struct tcp_end *e, size_t n)
{
    struct tcp_line *line = line_of(e);
    uint64_t now = sim_of(e)->now, leaves = now;

    if (line->bytes_per_s != 0) {
        leaves = (line->free_at > now ? line->free_at : now) + SEC(n) / line->bytes_per_s;
        line->free_at = leaves;
    }
    uint32_t us = (uint32_t)((leaves - now + 2 * line->delay) / 1000), usual = e->stats.usual_us;
    e->stats.varies_us = (3 * e->stats.varies_us + (us > usual ? us - usual : usual - us)) / 4;
    e->stats.usual_us = (7 * usual + us) / 8;

    uint64_t at = leaves + line->delay + repeats(e);
    if (at > e->clear_at)
        e->clear_at = at;
    return e->clear_at;
}

static void pump_soon(struct tcp_end *e);

static void arrive(struct sim *s, struct event *v)
{
    struct tcp_end *to = v->p, *from = to->other;
    struct tcp *t = to->host->tcp;
    size_t n = v->len < from->breaks_in ? v->len : from->breaks_in;

    if (to->closed || from->broken) {
        doom(from);
        return;
    }
    from->flying -= v->len;
    if (tcp_queued(from) > 0)
        pump_soon(from);
    if (from->breaks_in != UINT64_MAX)
        from->breaks_in -= n;
    if (s->opts.trace)
        sim_trace(s, "%s gets %zu bytes by connection %u", to->host->life->server->name, n,
                  to->number);
    t->inside = to;
    if (n > 0)
        to->link.events->on_data(to->link.ctx, &to->link, v->bytes, n);
    t->inside = NULL;
    if (from->breaks_in == 0) {
        tcp_break(from);
        doom(from); // it has written what is never confirmed
    }
}

// Sends as much as the window allows.
static void pump(struct sim *s, struct event *v)
{
    struct tcp_end *e = v->p;
    size_t window = line_of(e)->window;

    e->pumping = false;
    if (tcp_queued(e) == 0)
        return;
    while (tcp_queued(e) > 0 && e->flying < window) {
        size_t n = tcp_queued(e) < window - e->flying ? tcp_queued(e) : window - e->flying;

        n = n < PIECE_MAX ? n : PIECE_MAX;
        n = sim_chance(s, 250) ? sim_random(s, 1, n) : n;
        struct event *piece = later(e->other, travel(e, n), arrive);
        piece->bytes = malloc(n);
        WF_ASSERT(piece->bytes);
        memcpy(piece->bytes, e->out.data + e->sent, n);
        piece->len = n;
        e->sent += n;
        e->flying += n;
    }
    if (tcp_queued(e) > 0)
        return;
    wf_buf_reset(&e->out);
    e->sent = 0;
    e->link.events->on_writable(e->link.ctx, &e->link);
}

static void pump_soon(struct tcp_end *e)
{
    if (!e->pumping)
        later(e, sim_of(e)->now + TURN_NS, pump);
    e->pumping = true;
}

void tcp_stall(struct tcp_end *e, uint64_t ns)
{
    struct sim *s = sim_of(e);

    sim_trace(s, "connection %u STALLS for %llu ms", e->number, (unsigned long long)(ns / MS(1)));
    if (s->now + ns > e->clear_at)
        e->clear_at = s->now + ns;
    if (e->clear_at > e->host->tcp->horizon)
        e->host->tcp->horizon = e->clear_at;
}

// --- struct wf_link ----------------------------------------------------------------------------

static struct tcp_end *end_of(struct wf_link *link)
{
    struct tcp_end *e = (struct tcp_end *)link;

    if (e->closed)
        sim_fail(sim_of(e), "%s uses a connection that is closed", e->host->life->server->name);
    return e;
}

static int end_write(struct wf_link *link, const uint8_t *data, size_t len)
{
    struct tcp_end *e = end_of(link);

    e->closing |= e->doomed && sim_chance(sim_of(e), 300);
    if (e->closed || e->closing)
        return WF_UNAVAILABLE;
    e->host->tcp->on_write(e, len);
    int rc = wf_buf_append(&e->out, data, len);
    WF_ASSERT(rc == WF_OK);
    pump_soon(e);
    return WF_OK;
}

static size_t end_queued(struct wf_link *link)
{
    return tcp_queued(end_of(link));
}

static void end_ip(struct wf_link *link, char out[WF_IP_PORT_SIZE])
{
    strcpy(out, end_of(link)->other->host->ip);
}

// What has left may still arrive, with the close behind it.
static void end_close(struct wf_link *link)
{
    struct tcp_end *e = end_of(link);
    struct sim *s = sim_of(e);

    e->host->tcp->on_close(e);
    shut(e);
    if (e->host->dark)
        e->broken = sim_chance(s, 500) || e->broken;
    else if (sim_chance(s, 300))
        tcp_break(e);
    else if (!e->broken)
        later(e->other, travel(e, 0), ended);
}

static void end_stats(struct wf_link *link, struct wf_tcp_stats *out)
{
    *out = end_of(link)->stats;
}

static bool end_secret(struct wf_link *link, uint8_t out[WF_HASH_SIZE])
{
    memset(out, 0, WF_HASH_SIZE);
    wf_put_le(out, end_of(link)->number, 4);
    return true;
}

static const struct wf_link_ops ops = {end_write, end_queued, end_ip, end_close,
                                       end_stats, end_secret, NULL};
static const struct wf_link_ops older_ops = {end_write, end_queued, end_ip, end_close,
                                             NULL,      NULL,       NULL};

// --- dialling ----------------------------------------------------------------------------------

static void accepted(struct sim *s, struct event *v)
{
    struct tcp_end *e = v->p;
    struct tcp_host *h = e->host;

    (void)s;
    if (e->closed || e->broken || !h->net) {
        e->closed = true;
        doom(e->other);
        return;
    }
    e->owned = true;
    e->link.ops = h->older ? &older_ops : &ops;
    h->tcp->inside = e;
    h->net->accept(h->net->ctx, &e->link, e->other->host->life->server->name);
    h->tcp->inside = NULL;
}

// As in TLS 1.3, the end that has dialled is done first, and its first bytes follow the handshake.
static void opened(struct sim *s, struct event *v)
{
    struct tcp_end *e = v->p;

    (void)s;
    if (e->closed)
        return;
    later(e->other, travel(e, 0), accepted);
    e->link.events->on_open(e->link.ctx, &e->link, e->other->host->life->server->name);
}

static struct tcp_end *end_new(struct tcp_host *h)
{
    struct tcp *t = h->tcp;
    struct tcp_end *e = malloc(sizeof *e);

    WF_ASSERT(e);
    *e = (struct tcp_end){.link.ops = h->older ? &older_ops : &ops,
                          .host = h,
                          .next = t->ends,
                          .number = t->connections,
                          .born = t->sim->now,
                          .breaks_in = UINT64_MAX};
    wf_buf_init(&e->out, 1 << 30);
    t->ends = e;
    return e;
}

static struct wf_link *dial(void *ctx, const char *address, const char *expect_peer,
                            const struct wf_link_events *events, void *events_ctx)
{
    struct tcp_host *from = ctx, *to = from->tcp->hosts;
    struct sim *s = from->tcp->sim;

    (void)expect_peer;
    for (; strcmp(to->ip, address) != 0; to++)
        WF_ASSERT(to < from->tcp->hosts + TCP_HOSTS - 1);
    from->tcp->connections++;
    struct tcp_end *e = end_new(from);
    e->other = end_new(to);
    e->other->other = e;
    e->dialled = e->owned = true;
    e->link.events = events;
    e->link.ctx = events_ctx;
    e->stats.shortest_us = e->stats.usual_us = (uint32_t)(2 * line_of(e)->delay / 1000);
    sim_trace(s, "%s dials %s: connection %u", from->life->server->name, address, e->number);
    from->tcp->on_dial(e);

    uint64_t takes = 4 * line_of(e)->delay + repeats(e);
    takes += repeats(e->other);
    if (to->dark || takes > MS(WF_DIAL_MS))
        later(e, s->now + MS(WF_DIAL_MS), ended);
    else
        later(e, s->now + takes, to->net ? opened : ended);
    return &e->link;
}

void tcp_host_init(struct tcp *t, unsigned at, struct life *l)
{
    struct tcp_host *h = &t->hosts[at];

    *h = (struct tcp_host){.tcp = t, .at = at, .life = l, .dialer = {.ctx = h, .dial = dial}};
    snprintf(h->ip, sizeof h->ip, "192.0.2.%u:1", at % TCP_HOSTS + 1);
}

void tcp_free(struct tcp *t)
{
    while (t->ends) {
        struct tcp_end *e = t->ends;

        t->ends = e->next;
        wf_buf_free(&e->out);
        free(e);
    }
}
