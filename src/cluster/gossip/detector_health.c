// SPDX-License-Identifier: Apache-2.0
// Verdicts over time: gathering those of a region, damping a member that flaps, and the view.
#include <sys/param.h>

#include "cluster/gossip/detector_internal.h"

#define WORD_LASTS (3000 * MS) // beyond two periods
#define STEADY     (1000 * MS) // sights differ for a moment whenever a node goes or comes
#define GATHER     (800 * MS)
#define HOLD_MIN   (500 * MS)
#define HOLD_MAX   (60000 * MS)
#define CALM       (10000 * MS) // a member that stays up for so long has its hold halved

enum { DOUBTS = WF_PACKET_STALLED | WF_PACKET_ALONE, PINGS_IN_VAIN = 3 };

static bool is_current(const struct wf_detector *d, const struct gossip_peer *p)
{
    return p->sight != WF_SIGHT_SILENT && d->now - p->said_at < 2 * detector_period(d) + WORD_LASTS;
}

static bool is_alive(enum wf_health h)
{
    return h == WF_HEALTH_UP || h > WF_HEALTH_DOWN;
}

static void find_health(struct wf_detector *d)
{
    struct wf_testimony *t = &d->t;
    enum wf_health found[WF_MEMBERS_MAX];
    uint32_t witnesses = 0, doubting = 0;

    for (unsigned i = 0; i < t->n; i++) {
        const struct gossip_peer *p = &d->peers[i];
        witnesses |= (uint32_t)(is_current(d, p) && p->roll == d->roll) << i;
        doubting |= (uint32_t)((p->flags & DOUBTS) != 0) << i;
        d->rejudge |= t->sights[i] != p->sights;
        t->sights[i] = p->sights;
    }
    if (!d->rejudge && witnesses == t->witnesses && doubting == t->doubting)
        return;
    d->rejudge = false;
    t->witnesses = witnesses;
    t->doubting = doubting;
    wf_testimony_judge(t, found);
    for (unsigned i = 0; i < t->n; i++) {
        struct gossip_peer *p = &d->peers[i];
        if (found[i] != p->found)
            p->found_at = d->now;
        if (!is_alive(p->found))
            p->alive_at = d->now;
        p->found = found[i];
    }
}

// True while new verdicts of down wait for others that are about to follow.
static bool gathers(struct wf_detector *d)
{
    int64_t first = INT64_MAX;
    bool more = false;

    for (unsigned i = 0; i < d->t.n; i++) {
        const struct gossip_peer *p = &d->peers[i];
        if (p->health == WF_HEALTH_DOWN)
            continue;
        if (p->found == WF_HEALTH_DOWN)
            first = MIN(first, p->found_at);
        else if (p->search.on && p->search.pings >= PINGS_IN_VAIN)
            more |= d->now - p->search.ping_at < GATHER;
    }
    return first != INT64_MAX && more && !detector_is_time(d, first + GATHER);
}

static bool may_change(struct wf_detector *d, const struct gossip_peer *p, bool gathering)
{
    int64_t steady = p->found > WF_HEALTH_DOWN ? STEADY : 0;

    if (p->found == WF_HEALTH_DOWN)
        return !gathering;
    if (p->health == WF_HEALTH_DOWN)
        return is_alive(p->found) && detector_is_time(d, p->alive_at + MAX(p->hold, steady));
    return detector_is_time(d, p->found_at + steady);
}

static void change(const struct wf_detector *d, struct gossip_peer *p)
{
    if (p->found == WF_HEALTH_DOWN) {
        int64_t calm = MIN((d->now - p->cleared_at) / CALM, 32);
        p->hold = MIN(MAX(2 * p->hold >> calm, HOLD_MIN), HOLD_MAX);
    } else if (p->health == WF_HEALTH_DOWN) {
        p->cleared_at = d->now;
    }
    p->health = p->found;
    p->health_at = d->now;
}

void detector_judge(struct wf_detector *d)
{
    uint32_t changed = 0;

    find_health(d);
    bool gathering = gathers(d);
    for (unsigned i = 0; i < d->t.n; i++) {
        struct gossip_peer *p = &d->peers[i];
        if (p->found != p->health && may_change(d, p, gathering)) {
            change(d, p);
            changed |= 1u << i;
        }
    }
    for (; changed != 0 && d->effects.changed; changed &= changed - 1) {
        const struct gossip_peer *p = &d->peers[__builtin_ctz(changed)];
        d->effects.changed(d->effects.ctx, p->member.id, p->health);
    }
}

// --- the view -----------------------------------------------------------------------------------

struct wf_gossip_edge detector_edge(const struct gossip_peer *p)
{
    return (struct wf_gossip_edge){.rtt_us = (uint32_t)p->rtt,
                                   .loss_percent = (uint8_t)((p->loss * 100 + 32768) >> 16),
                                   .sight = (uint8_t)p->sight};
}

static bool has_clock(const struct gossip_peer *p)
{
    return p->clock_known && p->sight == WF_SIGHT_HEARD;
}

// Of two in the middle, the one nearer to this node's clock.
static int64_t median_clock(const struct wf_detector *d)
{
    int64_t sorted[WF_MEMBERS_MAX] = {d->peers[d->t.self].clock}, own = sorted[0];
    unsigned n = 1;

    for (unsigned i = 0; i < d->t.n; i++) {
        if (i == d->t.self || !has_clock(&d->peers[i]))
            continue;
        unsigned at = n++;
        for (; at > 0 && sorted[at - 1] > d->peers[i].clock; at--)
            sorted[at] = sorted[at - 1];
        sorted[at] = d->peers[i].clock;
    }
    return MIN(MAX(own, sorted[(n - 1) / 2]), sorted[n / 2]);
}

static enum wf_agreement own_agreement(const struct wf_detector *d)
{
    unsigned n[WF_AGREEMENT_DIFFERS + 1] = {0};

    for (unsigned i = 0; i < d->t.n; i++)
        n[d->peers[i].agreement] += is_current(d, &d->peers[i]);
    if (d->now < d->fenced_until || n[WF_AGREEMENT_DIFFERS] > n[WF_AGREEMENT_SAME] + 1)
        return WF_AGREEMENT_DIFFERS;
    return n[WF_AGREEMENT_SAME] > 0 || d->t.n == 1 ? WF_AGREEMENT_SAME : WF_AGREEMENT_UNKNOWN;
}

// This node holds its digest against another's only if a third has the same.
static enum wf_agreement agreement(const struct gossip_peer *p, enum wf_agreement own)
{
    if (p->flags & WF_PACKET_FENCED)
        return WF_AGREEMENT_DIFFERS;
    return own == WF_AGREEMENT_SAME ? p->agreement : WF_AGREEMENT_UNKNOWN;
}

void wf_detector_view(const struct wf_detector *d, struct wf_gossip_view *out)
{
    enum wf_agreement own = own_agreement(d);
    int64_t median = median_clock(d);

    out->n = d->t.n;
    out->self = d->t.self;
    for (unsigned i = 0; i < d->t.n; i++) {
        const struct gossip_peer *p = &d->peers[i];
        struct wf_gossip_seen *s = &out->members[i];
        *s = (struct wf_gossip_seen){.member = p->member,
                                     .health = p->health,
                                     .health_ms = (uint64_t)((d->now - p->health_at) / MS),
                                     .boot = p->boot,
                                     .conditions = p->flags >> WF_PACKET_CONDITIONS_SHIFT,
                                     .clock_known = has_clock(p),
                                     .clock_ahead_ms = has_clock(p) ? p->clock - median : 0};
        if (!is_current(d, p))
            continue;
        s->doubts_itself = (p->flags & DOUBTS) != 0;
        s->digest = i == d->t.self ? own : agreement(p, own);
        for (unsigned k = 0; k < d->t.n && p->roll == d->roll; k++) {
            s->hears[k] = i == d->t.self ? detector_edge(&d->peers[k]) : p->edges[k];
            s->hears[k].sight = (uint8_t)wf_sight_at(p->sights, k);
        }
    }
}
