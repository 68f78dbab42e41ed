// SPDX-License-Identifier: Apache-2.0
#include "swarm.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

enum { ONE_WAY_MS = 40, OVERHEAD = 20 + 8 + 37 + 1, WHEEL = 1024 };

struct flying {
    STAILQ_ENTRY(flying) next;
    unsigned from, to;
    enum wf_gossip_path path;
    size_t len;
    uint8_t bytes[WF_DETECTOR_PACKET_MAX];
};

struct swarm swarm;
static STAILQ_HEAD(, flying) wheel[WHEEL];

unsigned swarm_random(unsigned below)
{
    swarm.random = swarm.random * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)(swarm.random >> 33) % below;
}

// Stamps wrap after some seconds.
wf_mono_ns swarm_clock(unsigned node)
{
    return (wf_mono_ns)(swarm.now + 4285000 + 137 * node) * 1000000;
}

static void send_packet(void *ctx, uint64_t to, enum wf_gossip_path path, struct wf_bytes packet)
{
    struct swarm_node *v = ctx;
    struct wf_gossip_packet m;

    v->packets++;
    v->bytes += packet.len + OVERHEAD;
    if (swarm_random(100) < swarm.loss_percent)
        return;
    struct flying *f = malloc(sizeof *f);
    assert_non_null(f);
    *f = (struct flying){.from = (unsigned)(v - swarm.node), .to = (unsigned)to - 1, .path = path};
    memcpy(f->bytes, packet.data, f->len = packet.len);
    if (swarm.tap) {
        assert_true(wf_gossip_packet_read(&m, packet));
        swarm.tap(f->from, f->to, &m);
        f->len = wf_gossip_packet_write(&m, f->bytes);
    }
    int64_t at = swarm.now + ONE_WAY_MS + swarm_random(swarm.jitter_ms + 1);
    STAILQ_INSERT_TAIL(&wheel[at % WHEEL], f, next);
}

static void changed(void *ctx, uint64_t id, enum wf_health health)
{
    struct swarm_node *v = ctx;

    v->health[id - 1] = health;
    v->changed_at[id - 1] = swarm.now;
    v->downs[id - 1] += health == WF_HEALTH_DOWN;
    swarm.ever_down |= (uint32_t)(health == WF_HEALTH_DOWN) << (id - 1);
}

static void deliver(void)
{
    for (struct flying *f; (f = STAILQ_FIRST(&wheel[swarm.now % WHEEL]));) {
        struct swarm_node *v = &swarm.node[f->to];
        int64_t wait = v->paused_until - swarm.now;
        STAILQ_REMOVE_HEAD(&wheel[swarm.now % WHEEL], next);
        if (wait > 0) {
            STAILQ_INSERT_TAIL(&wheel[(swarm.now + (wait < WHEEL ? wait : 512)) % WHEEL], f, next);
            continue;
        }
        if (v->d && !(v->deaf[f->path] >> f->from & 1)) {
            v->bytes += f->len + OVERHEAD;
            v->wake = swarm.now;
            wf_detector_receive(v->d, f->from + 1, f->path, (struct wf_bytes){f->bytes, f->len},
                                swarm_clock(f->to));
        }
        free(f);
    }
}

static bool runs(unsigned i)
{
    return swarm.node[i].d && swarm.node[i].paused_until <= swarm.now;
}

static void speak_on_links(void)
{
    for (unsigned to = 0; to < swarm.n; to++)
        for (unsigned from = 0; from < swarm.n; from++)
            if (runs(to) && runs(from) && !(swarm.node[to].deaf[WF_BY_LINK] >> from & 1))
                wf_detector_linked(swarm.node[to].d, from + 1, swarm_clock(to));
}

void swarm_run(int64_t ms)
{
    while (ms-- > 0) {
        if (++swarm.now % 500 == 0)
            speak_on_links();
        deliver();
        for (unsigned i = 0; i < swarm.n; i++) {
            struct swarm_node *v = &swarm.node[i];
            if (v->wake > swarm.now || !runs(i))
                continue;
            wf_mono_ns now = swarm_clock(i);
            wf_mono_ns next =
                wf_detector_step(v->d, now, 1700000000000 + swarm.now + v->clock_ahead);
            assert_true(next > now);
            v->wake = swarm.now + (int64_t)(next - now + 999999) / 1000000;
        }
    }
}

bool swarm_inject(unsigned from, unsigned to, const struct wf_gossip_packet *m)
{
    uint8_t bytes[WF_DETECTOR_PACKET_MAX];

    swarm.node[to].wake = swarm.now;
    return wf_detector_receive(swarm.node[to].d, from + 1, WF_BY_UDP,
                               (struct wf_bytes){bytes, wf_gossip_packet_write(m, bytes)},
                               swarm_clock(to));
}

void swarm_start(uint32_t set)
{
    for (; set != 0; set &= set - 1) {
        unsigned i = (unsigned)__builtin_ctz(set);
        struct swarm_node *v = &swarm.node[i];
        *v = (struct swarm_node){.boot = v->boot + 1};
        v->d =
            wf_detector_new(i + 1, v->boot, &(struct wf_detector_effects){v, send_packet, changed});
        assert_non_null(v->d);
        wf_detector_members(v->d, swarm.members, swarm.n, swarm_clock(i));
    }
}

void swarm_kill(uint32_t set)
{
    for (unsigned i = 0; i < swarm.n; i++)
        if (set >> i & 1) {
            wf_detector_free(swarm.node[i].d);
            swarm.node[i].d = NULL;
        }
}

int swarm_end(void **state)
{
    (void)state;
    swarm_kill(UINT32_MAX);
    for (unsigned i = 0; i < WHEEL; i++) {
        for (struct flying *f; (f = STAILQ_FIRST(&wheel[i])); free(f))
            STAILQ_REMOVE_HEAD(&wheel[i], next);
        STAILQ_INIT(&wheel[i]);
    }
    return 0;
}

void swarm_begin(unsigned n, unsigned regions)
{
    swarm_end(NULL);
    swarm = (struct swarm){.n = n, .random = swarm.random};
    for (unsigned i = 0; i < n; i++) {
        swarm.members[i] = (struct wf_gossip_member){.id = i + 1, .voter = true};
        snprintf(swarm.members[i].region, sizeof swarm.members[i].region, "r%u", i % regions);
    }
    swarm_start((1u << n) - 1);
    swarm_run(200 * n + swarm_random(700));
    swarm_expect(0, WF_HEALTH_UP);
}

void swarm_expect(uint32_t set, enum wf_health health)
{
    for (unsigned by = 0; by < swarm.n; by++)
        for (unsigned i = 0; i < swarm.n && swarm.node[by].d && !(set >> by & 1); i++)
            if (swarm.node[by].health[i] != (set >> i & 1 ? health : WF_HEALTH_UP))
                fail_msg("of %u nodes 0x%x should be %s, but %u finds %u %s", swarm.n, set,
                         wf_health_name(health), by, i, wf_health_name(swarm.node[by].health[i]));
}

const struct wf_gossip_seen *swarm_seen(unsigned by, unsigned node)
{
    static struct wf_gossip_view view;

    wf_detector_view(swarm.node[by].d, &view);
    return wf_gossip_find(&view, node + 1);
}
