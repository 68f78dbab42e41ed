// SPDX-License-Identifier: Apache-2.0
// What the files of the detector share. Times are monotonic microseconds.
#ifndef WF_GOSSIP_DETECTOR_INTERNAL_H
#define WF_GOSSIP_DETECTOR_INTERNAL_H

#include "base/ratelimit.h"
#include "cluster/gossip/packet.h"
#include "cluster/gossip/verdict.h"

#define MS       INT64_C(1000)
#define SLOT     (160 * MS) // between two beats of a node, however many members there are
#define LONG_AGO (INT64_MIN / 2)

enum { MARKS = 64 };

struct gossip_digest {
    uint64_t index;
    uint32_t sum;
};

// The time from a missed beat until the next datagram.
struct gossip_search {
    bool on, told;
    unsigned pings;
    int64_t since, ping_at;
    int64_t answers_by; // of the pings that it takes to call the peer silent
};

struct gossip_peer {
    struct wf_gossip_member member;

    // how this node hears it
    enum wf_sight sight;
    int64_t heard_at, linked_at, beat_due;
    struct gossip_search search;
    int64_t rtt, rtt_var;
    int32_t loss; // of its beats, in 1/65536
    bool counting;
    uint8_t beats_in, beats_out;
    uint32_t stamp;
    bool wants_pong[2];
    struct wf_ratelimit pongs, misses;

    // what it has said
    uint32_t boot, seq[2], roll;
    uint8_t flags;
    uint64_t sights;
    int64_t said_at;
    struct wf_gossip_edge edges[WF_MEMBERS_MAX];
    bool clock_known;
    int64_t clock; // its wall clock less our monotonic one, in milliseconds
    struct gossip_digest digest;
    enum wf_agreement agreement;

    // the verdict
    enum wf_health found, health; // at this moment, and after damping
    int64_t found_at, health_at;
    int64_t alive_at, cleared_at, hold;
};

struct wf_detector {
    struct wf_detector_effects effects;
    uint64_t id;
    uint32_t boot, seq, roll;
    struct wf_testimony t; // as last judged
    bool rejudge;
    struct gossip_peer peers[WF_MEMBERS_MAX]; // this node among them
    uint8_t turns[WF_MEMBERS_MAX];            // who gets a beat after whom
    int64_t now, wake, slot;
    int64_t stalled_until, fenced_until;
    unsigned conditions;
    unsigned news; // times that NEWS is still to be sent
    int64_t news_at;
    struct wf_ratelimit news_sent;
    struct gossip_digest newest, mark, marks[MARKS];
    int64_t newest_at;
};

// The time between two beats on one edge.
static inline int64_t detector_period(const struct wf_detector *d)
{
    return SLOT * (d->t.n - 1);
}

// True if that time has come. Otherwise there will be a step then.
static inline bool detector_is_time(struct wf_detector *d, int64_t at)
{
    if (at > d->now && at < d->wake)
        d->wake = at;
    return at <= d->now;
}

// detector.c: sets the time, and notices if the node has stood still.
void detector_advance(struct wf_detector *d, wf_mono_ns now);
// detector.c: begins to ping a peer that has been missing since then.
void detector_search(struct wf_detector *d, struct gossip_peer *p, int64_t since);
// detector_health.c
void detector_judge(struct wf_detector *d);
struct wf_gossip_edge detector_edge(const struct gossip_peer *p);

#endif
