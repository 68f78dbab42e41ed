// SPDX-License-Identifier: Apache-2.0
// The detector's inputs. They only take notes: the step acts.
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "cluster/gossip/detector_internal.h"

#define GRACE     (4000 * MS)  // for a handshake with a member that was never heard
#define HEARSAY   (300 * MS)   // the most by which another's MISS shortens this node's own wait
#define RTT_MAX   (2000 * MS)  // longer ones were pauses
#define FENCE_SAY (10000 * MS) // a fence is told for so long, since it may be gone in a moment

enum { PONGS_PER_S = 20, MISSES_PER_S = 4, LOSS_ONE = 65536, LOSS_BEATS = 32 };

static struct gossip_peer *find(struct wf_detector *d, uint64_t id)
{
    for (unsigned i = 0; i < d->t.n; i++)
        if (d->peers[i].member.id == id)
            return &d->peers[i];
    return NULL;
}

// --- members ------------------------------------------------------------------------------------

static bool is_among(uint64_t id, const struct wf_gossip_member *members, unsigned n)
{
    for (unsigned i = 0; i < n; i++)
        if (members[i].id == id)
            return true;
    return false;
}

static struct gossip_peer *insert(struct wf_detector *d, uint64_t id)
{
    struct gossip_peer *p = &d->peers[d->t.n++];

    for (; p > d->peers && p[-1].member.id > id; p--)
        *p = p[-1];
    *p = (struct gossip_peer){.heard_at = LONG_AGO,
                              .linked_at = LONG_AGO,
                              .said_at = LONG_AGO,
                              .cleared_at = LONG_AGO,
                              .beat_due = d->now,
                              .health_at = d->now};
    if (id == d->id) {
        p->sight = WF_SIGHT_HEARD;
        p->boot = d->boot;
        p->clock_known = true;
    } else {
        detector_search(d, p, d->now + GRACE);
    }
    return p;
}

// Regions take turns, so that a node's next beats do not all go to a region that is lost with it.
static void arrange(struct wf_detector *d)
{
    uint8_t rank[WF_MEMBERS_MAX], filled[WF_MEMBERS_MAX] = {0};
    struct wf_testimony *t = &d->t;
    uint64_t sum = 0;
    unsigned turns = 0;

    t->voters = 0;
    for (unsigned i = 0; i < t->n; i++) {
        const struct wf_gossip_member *m = &d->peers[i].member;
        for (t->region[i] = 0; strcmp(d->peers[t->region[i]].member.region, m->region) != 0;)
            t->region[i]++;
        rank[i] = filled[t->region[i]]++;
        t->voters |= (uint32_t)m->voter << i;
        if (m->id == d->id)
            t->self = i;
        sum = (sum ^ sum >> 32 ^ m->id) * 0x9e3779b97f4a7c15u;
    }
    for (unsigned r = 0; r < t->n; r++)
        for (unsigned i = 0; i < t->n; i++)
            if (rank[i] == r && i != t->self)
                d->turns[turns++] = (uint8_t)i;
    d->roll = (uint32_t)(sum >> 32) | 1;
    d->rejudge = true;
}

void wf_detector_members(struct wf_detector *d, const struct wf_gossip_member *members, unsigned n,
                         wf_mono_ns now)
{
    bool changed = false;

    WF_ASSERT(n <= WF_MEMBERS_MAX);
    detector_advance(d, now);
    if (!is_among(d->id, members, n))
        n = 0;
    for (unsigned i = d->t.n; i-- > 0;)
        if (!is_among(d->peers[i].member.id, members, n)) {
            memmove(&d->peers[i], &d->peers[i + 1], (--d->t.n - i) * sizeof d->peers[0]);
            changed = true;
        }
    for (unsigned i = 0; i < n; i++) {
        struct gossip_peer *p = find(d, members[i].id);
        changed |= !p || p->member.voter != members[i].voter ||
                   strcmp(p->member.region, members[i].region) != 0;
        (p ? p : insert(d, members[i].id))->member = members[i];
    }
    if (changed)
        arrange(d);
}

// --- digests ------------------------------------------------------------------------------------

static void compare(const struct wf_detector *d, struct gossip_peer *p)
{
    const struct gossip_digest *own = p->digest.index == d->newest.index
                                          ? &d->newest
                                          : &d->marks[p->digest.index / WF_DETECTOR_MARK % MARKS];

    if (own->index == 0 || own->index != p->digest.index)
        return;
    p->agreement = own->sum == p->digest.sum ? WF_AGREEMENT_SAME : WF_AGREEMENT_DIFFERS;
}

void wf_detector_applied(struct wf_detector *d, uint64_t index, const uint8_t digest[WF_HASH_SIZE],
                         bool fenced, wf_mono_ns now)
{
    struct wf_reader r = wf_reader_of(digest, WF_HASH_SIZE);

    detector_advance(d, now);
    if (fenced) { // the state will be replaced
        d->fenced_until = d->now + FENCE_SAY;
        d->newest = d->mark = (struct gossip_digest){0};
        memset(d->marks, 0, sizeof d->marks);
        return;
    }
    if (index != d->newest.index)
        d->newest_at = d->now;
    d->newest = (struct gossip_digest){index, wf_get_u32(&r)};
    if (index % WF_DETECTOR_MARK == 0)
        d->mark = d->marks[index / WF_DETECTOR_MARK % MARKS] = d->newest;
    for (unsigned i = 0; i < d->t.n; i++)
        compare(d, &d->peers[i]);
}

// --- packets ------------------------------------------------------------------------------------

// Returns the round trip that the packet closes, or 0. Clocks drift, so a short one can be negative.
static int64_t round_trip(const struct wf_detector *d, const struct wf_gossip_packet *m)
{
    int64_t rtt = (int32_t)((uint32_t)d->now - m->echo);

    return m->echo == 0 || rtt < -10 * MS || rtt > RTT_MAX ? 0 : MAX(rtt, 1);
}

static bool is_after(uint32_t seq, uint32_t other)
{
    return (int32_t)(seq - other) > 0;
}

// A peer that has lost its boot counter gets in again by echoing a stamp that no old packet has.
static bool admit(const struct wf_detector *d, struct gossip_peer *p, enum wf_gossip_path path,
                  const struct wf_gossip_packet *m)
{
    if (m->boot > p->boot || (d->now - p->said_at > RTT_MAX && round_trip(d, m) != 0 &&
                              (m->boot < p->boot || !is_after(m->seq, p->seq[path])))) {
        p->boot = m->boot;
        p->seq[WF_BY_UDP] = p->seq[WF_BY_LINK] = m->seq - 1;
        p->counting = false;
    }
    if (m->boot != p->boot || !is_after(m->seq, p->seq[path]))
        return false;
    p->seq[path] = m->seq;
    if ((int32_t)(m->seq - p->seq[!path]) > UINT16_MAX) // an idle path must not be lapped
        p->seq[!path] = m->seq - UINT16_MAX;
    return true;
}

static void measure(const struct wf_detector *d, struct gossip_peer *p,
                    const struct wf_gossip_packet *m)
{
    int64_t rtt = round_trip(d, m);

    if (rtt == 0 || d->now < d->stalled_until || (m->flags & WF_PACKET_STALLED))
        return;
    if (p->rtt == 0)
        p->rtt = rtt;
    p->rtt_var += (llabs(rtt - p->rtt) - p->rtt_var) / 4;
    p->rtt += (rtt - p->rtt) / 8;
    if (m->type == WF_PACKET_BEAT) {
        p->clock = m->wall - (d->now - rtt / 2) / MS;
        p->clock_known = true;
    }
}

static void hear(const struct wf_detector *d, struct gossip_peer *p,
                 const struct wf_gossip_packet *m)
{
    int64_t period = detector_period(d);

    measure(d, p, m);
    p->sight = WF_SIGHT_HEARD;
    p->search.on = false;
    p->heard_at = d->now;
    p->stamp = m->stamp;
    if (m->type != WF_PACKET_BEAT) {
        if (p->beat_due <= d->now)
            p->beat_due += ((d->now - p->beat_due) / period + 1) * period;
        return;
    }
    while (p->counting && ++p->beats_in != m->count)
        p->loss += (LOSS_ONE - p->loss) / LOSS_BEATS;
    p->loss -= p->loss / LOSS_BEATS;
    p->beats_in = m->count;
    p->counting = true;
    p->beat_due = d->now + period;
}

static bool allows(const struct wf_detector *d, struct wf_ratelimit *r, unsigned per_second)
{
    wf_ratelimit_refill(r, (uint64_t)(d->now / MS), per_second);
    return wf_ratelimit_take(r, 1, WF_MEMBERS_MAX);
}

static void take_miss(struct wf_detector *d, struct gossip_peer *by,
                      const struct wf_gossip_packet *m)
{
    if (m->roll != d->roll || m->subject >= d->t.n || m->subject == d->t.self)
        return;
    struct gossip_peer *p = &d->peers[m->subject];
    int64_t since = MAX(p->heard_at, d->now - MIN(m->missing_ms * MS, HEARSAY));
    if (p->sight != WF_SIGHT_HEARD || !allows(d, &by->misses, MISSES_PER_S))
        return;
    if (p->search.on)
        p->search.since = MIN(p->search.since, since);
    else
        detector_search(d, p, since);
}

bool wf_detector_receive(struct wf_detector *d, uint64_t from, enum wf_gossip_path path,
                         struct wf_bytes packet, wf_mono_ns now)
{
    struct gossip_peer *p = find(d, from);
    struct wf_gossip_packet m;

    detector_advance(d, now);
    if (!p || from == d->id || !wf_gossip_packet_read(&m, packet) || !admit(d, p, path, &m))
        return false;
    if (path == WF_BY_UDP)
        hear(d, p, &m);
    else
        p->linked_at = d->now;
    p->said_at = d->now;
    if (is_after(m.seq, p->seq[!path])) {
        if (m.type == WF_PACKET_BEAT || m.roll != p->roll)
            memcpy(p->edges, m.edges, sizeof p->edges);
        p->roll = m.roll;
        p->flags = m.flags;
        p->sights = m.sights;
    }
    if (m.type == WF_PACKET_BEAT) {
        p->digest = (struct gossip_digest){m.index, m.digest};
        compare(d, p);
    } else if (m.type == WF_PACKET_PING) {
        p->wants_pong[path] |= allows(d, &p->pongs, PONGS_PER_S);
    } else if (m.type == WF_PACKET_MISS) {
        take_miss(d, p, &m);
    }
    return true;
}

void wf_detector_conditions(struct wf_detector *d, unsigned conditions)
{
    d->conditions = conditions;
}

void wf_detector_linked(struct wf_detector *d, uint64_t from, wf_mono_ns at)
{
    struct gossip_peer *p = find(d, from);

    if (p)
        p->linked_at = MAX(p->linked_at, (int64_t)(at / 1000));
}
