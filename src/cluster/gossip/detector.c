// SPDX-License-Identifier: Apache-2.0
// The detector's step: beats, the search for who is missing, and news.
#include <stdlib.h>
#include <sys/param.h>

#include "cluster/gossip/detector_internal.h"

#define PAUSE      (1000 * MS) // a node may stand still for so long
#define PING_GAP   (100 * MS)
#define STALL      (250 * MS)  // a step that is so late shows that this node stood still
#define LINK_ALIVE (300 * MS)  // a link that speaks so long after UDP fell silent has outlived it
#define LINK_PAUSE (3000 * MS) // and may then be silent for so long: TCP waits after a loss
#define NEWS_GAP   (150 * MS)

enum { PINGS_MIN = 5, PINGS_MAX = 20, LINK_PING_EACH = 3 };
enum { NEWS_TIMES = 3, NEWS_BURST = 12, NEWS_PER_S = 4 };

struct wf_detector *wf_detector_new(uint64_t self, uint32_t boot,
                                    const struct wf_detector_effects *effects)
{
    struct wf_detector *d = calloc(1, sizeof *d);

    if (!d)
        return NULL;
    d->effects = *effects;
    d->id = self;
    d->boot = boot;
    d->wake = INT64_MAX;
    return d;
}

void wf_detector_free(struct wf_detector *d)
{
    free(d);
}

void detector_search(struct wf_detector *d, struct gossip_peer *p, int64_t since)
{
    p->search = (struct gossip_search){.on = true, .since = since, .ping_at = d->now};
}

void detector_advance(struct wf_detector *d, wf_mono_ns now)
{
    d->now = MAX(d->now, (int64_t)(now / 1000));
    if (d->now - STALL <= d->wake)
        return;
    // What this node has not heard meanwhile says nothing about the others.
    d->wake = d->now;
    d->stalled_until = d->now + PAUSE;
    d->news = NEWS_TIMES;
    for (unsigned i = 0; i < d->t.n; i++) {
        struct gossip_peer *p = &d->peers[i];
        p->beat_due = d->now + detector_period(d);
        if (p->sight == WF_SIGHT_LINK)
            p->linked_at = d->now;
        else if (p->search.on && p->sight != WF_SIGHT_SILENT)
            detector_search(d, p, MAX(p->search.since, d->now));
    }
}

// --- sending ------------------------------------------------------------------------------------

static void emit(struct wf_detector *d, const struct gossip_peer *to, enum wf_gossip_path path,
                 struct wf_gossip_packet *m)
{
    uint8_t bytes[WF_DETECTOR_PACKET_MAX];

    m->flags = d->peers[d->t.self].flags;
    m->sights = d->peers[d->t.self].sights;
    m->boot = d->boot;
    m->seq = ++d->seq;
    m->roll = d->roll;
    m->stamp = (uint32_t)d->now;
    m->echo = to->sight == WF_SIGHT_HEARD ? to->stamp + (uint32_t)(d->now - to->heard_at) : 0;
    d->effects.send(d->effects.ctx, to->member.id, path,
                    (struct wf_bytes){bytes, wf_gossip_packet_write(m, bytes)});
}

// Sends by UDP, and by the link as well if either end lacks datagrams.
static void tell(struct wf_detector *d, const struct gossip_peer *to, struct wf_gossip_packet *m)
{
    emit(d, to, WF_BY_UDP, m);
    if (to->sight > WF_SIGHT_HEARD ||
        (to->roll == d->roll && wf_sight_at(to->sights, d->t.self) > WF_SIGHT_HEARD))
        emit(d, to, WF_BY_LINK, m);
}

static void tell_all(struct wf_detector *d, struct wf_gossip_packet *m)
{
    for (unsigned i = 0; i < d->t.n; i++)
        if (i != d->t.self)
            tell(d, &d->peers[i], m);
}

// Turns follow the clock, so that each edge keeps its rhythm across a pause.
static void beat(struct wf_detector *d, wf_unix_ms wall)
{
    if (d->t.n < 2 || d->slot == d->now / SLOT)
        return;
    d->slot = d->now / SLOT;
    struct gossip_peer *to = &d->peers[d->turns[d->slot % (d->t.n - 1)]];
    struct gossip_digest digest = d->now - d->newest_at >= SLOT ? d->newest : d->mark;
    struct wf_gossip_packet m = {.type = WF_PACKET_BEAT,
                                 .count = ++to->beats_out,
                                 .wall = wall,
                                 .index = digest.index,
                                 .digest = digest.sum,
                                 .n = (uint8_t)d->t.n};
    for (unsigned i = 0; i < d->t.n; i++)
        m.edges[i] = detector_edge(&d->peers[i]);
    tell(d, to, &m);
}

// --- searching ----------------------------------------------------------------------------------

// How much later than usual a packet may come (RFC 6298).
static int64_t margin(const struct gossip_peer *p)
{
    return MIN(MAX(4 * p->rtt_var, 30 * MS), 1000 * MS);
}

// The pings that it takes: all fail by chance less than once in 10,000 searches, up to 35 % loss.
static unsigned pings_needed(const struct gossip_peer *p)
{
    return MIN(PINGS_MIN + detector_edge(p).loss_percent / 2u, PINGS_MAX);
}

static void ping(struct wf_detector *d, struct gossip_peer *p)
{
    struct wf_gossip_packet m = {.type = WF_PACKET_PING};
    struct gossip_search *s = &p->search;

    emit(d, p, WF_BY_UDP, &m);
    if (++s->pings % LINK_PING_EACH == 0)
        emit(d, p, WF_BY_LINK, &m);
    if (s->pings <= pings_needed(p))
        s->answers_by = d->now + p->rtt + margin(p);
    s->ping_at = d->now + PING_GAP;
    d->wake = MIN(d->wake, s->ping_at);
}

// Only who misses a beat itself asks the others, so one MISS causes no other.
static void ask_others(struct wf_detector *d, struct gossip_peer *p)
{
    struct gossip_search *s = &p->search;

    if (s->told || p->sight != WF_SIGHT_HEARD || s->pings < pings_needed(p) / 3 + 1 ||
        d->now < p->beat_due + margin(p) + p->rtt)
        return;
    s->told = true;
    tell_all(d, &(struct wf_gossip_packet){
                    .type = WF_PACKET_MISS,
                    .subject = (uint8_t)(p - d->peers),
                    .missing_ms = (uint16_t)MIN((d->now - s->since) / MS, UINT16_MAX)});
}

static void watch(struct wf_detector *d, struct gossip_peer *p)
{
    struct gossip_search *s = &p->search;

    if (!s->on && detector_is_time(d, p->beat_due + margin(p)))
        detector_search(d, p, p->beat_due);
    if (!s->on)
        return;
    bool by_link = p->linked_at > s->since + LINK_ALIVE;
    int64_t from = by_link ? s->since : MAX(s->since, p->linked_at);
    int64_t end = MAX(from + PAUSE + MAX(margin(p), PING_GAP), s->answers_by);
    if (p->sight > WF_SIGHT_HEARD || (s->pings >= pings_needed(p) && detector_is_time(d, end))) {
        by_link = by_link && !detector_is_time(d, p->linked_at + LINK_PAUSE);
        p->sight = by_link ? WF_SIGHT_LINK : WF_SIGHT_SILENT;
        p->counting = false;
    } else if (detector_is_time(d, s->ping_at)) {
        ping(d, p);
        ask_others(d, p);
    }
}

// --- this node's own word -----------------------------------------------------------------------

// There may be no later step to repeat it, so this uses both paths and ignores the rate limit.
static void announce_exit(struct wf_detector *d)
{
    struct wf_gossip_packet m = {.type = WF_PACKET_NEWS};

    for (unsigned i = 0; i < d->t.n; i++) {
        if (i == d->t.self)
            continue;
        emit(d, &d->peers[i], WF_BY_UDP, &m);
        emit(d, &d->peers[i], WF_BY_LINK, &m);
    }
}

static void testify(struct wf_detector *d)
{
    struct gossip_peer *self = &d->peers[d->t.self];
    uint64_t sights = 0;
    uint32_t heard = 0;

    for (unsigned i = 0; i < d->t.n; i++) {
        enum wf_sight sight = d->peers[i].sight;
        sights |= (uint64_t)sight << 2 * i;
        heard |= (uint32_t)(sight == WF_SIGHT_HEARD || sight == WF_SIGHT_LINK) << i;
    }
    uint8_t flags = (uint8_t)((detector_is_time(d, d->stalled_until) ? 0 : WF_PACKET_STALLED) |
                              (wf_testimony_enough(&d->t, heard) ? 0 : WF_PACKET_ALONE) |
                              (d->now < d->fenced_until ? WF_PACKET_FENCED : 0) |
                              d->conditions << WF_PACKET_CONDITIONS_SHIFT);
    bool exits = ((flags & ~self->flags) >> WF_PACKET_CONDITIONS_SHIFT & WF_NODE_EXITS) != 0;
    if (sights != self->sights || flags != self->flags || d->roll != self->roll) {
        d->news = NEWS_TIMES;
        d->news_at = d->now;
    }
    self->sights = sights;
    self->flags = flags;
    self->roll = d->roll;
    self->said_at = d->now;
    if (exits)
        announce_exit(d);
    wf_ratelimit_refill(&d->news_sent, (uint64_t)(d->now / MS), NEWS_PER_S);
    if (d->news > 0 && d->now >= d->news_at && wf_ratelimit_take(&d->news_sent, 1, NEWS_BURST)) {
        tell_all(d, &(struct wf_gossip_packet){.type = WF_PACKET_NEWS});
        d->news--;
        d->news_at = d->now + NEWS_GAP;
    }
}

static void answer(struct wf_detector *d, struct gossip_peer *p, enum wf_gossip_path path)
{
    if (p->wants_pong[path])
        emit(d, p, path, &(struct wf_gossip_packet){.type = WF_PACKET_PONG});
    p->wants_pong[path] = false;
}

wf_mono_ns wf_detector_step(struct wf_detector *d, wf_mono_ns now, wf_unix_ms wall)
{
    detector_advance(d, now);
    d->wake = (d->now / SLOT + 1) * SLOT;
    if (d->t.n > 0) {
        d->peers[d->t.self].clock = wall - d->now / MS;
        for (unsigned i = 0; i < d->t.n; i++)
            if (i != d->t.self)
                watch(d, &d->peers[i]);
        testify(d);
        for (unsigned i = 0; i < d->t.n; i++) {
            answer(d, &d->peers[i], WF_BY_UDP);
            answer(d, &d->peers[i], WF_BY_LINK);
        }
        beat(d, wall);
        detector_judge(d);
    }
    return (wf_mono_ns)d->wake * 1000;
}
