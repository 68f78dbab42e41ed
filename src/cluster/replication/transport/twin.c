// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/transport/twin.h"

#include "base/assert.h"
#include "base/limits.h"

enum {
    // A longer round trip leaves the building. Such a line gets its twin before the first loss,
    // because a handshake takes seconds once packets are lost.
    SLOW_US = 3000,
    // A near line is lossy if it loses so many packets within COUNT_MS, and one in so many.
    LOST_MIN = 3,
    LOST_ONE_IN = 200,
    COUNT_MS = 10000,
    KEEP_MS = 60000, // the twin stays this long after the line has become good
    JAM_US = 250000, // packets that wait this long in a queue show that the line is full
    JAM_MS = 60000,  // copies pause this long then
    // On a line that loses nothing copies gain nothing, so a short queue pauses them. It must be
    // longer than the delay of an acknowledgement (40 ms).
    CROWD_US = 50000,
    LOSING_MIN = 2,     // lost packets; a queue that grows makes TCP repeat one
    JOINING_MS = 10000, // the dial (WF_DIAL_MS), and as long again for the answer
    HELD_MS = 10000,    // a twin that ends sooner does not reset the delay between dials
    BACKOFF_FIRST_MS = 1000,
    BACKOFF_MAX_MS = 600000,
};

// A busy peer acknowledges late, and TCP then repeats what was never lost. That does not count.
static int64_t lost_since(const struct wf_tcp_stats *before, const struct wf_tcp_stats *now)
{
    return (int64_t)(now->repeated - before->repeated) - (now->needless - before->needless);
}

static bool is_lossy(const struct wf_tcp_stats *before, const struct wf_tcp_stats *now)
{
    int64_t lost = lost_since(before, now);
    return lost >= LOST_MIN && lost * LOST_ONE_IN >= now->sent - before->sent;
}

// Losses make some round trips long. A queue makes all of them long.
static bool is_queued(const struct wf_tcp_stats *s)
{
    return s->usual_us > (uint64_t)s->shortest_us + s->varies_us + JAM_US;
}

enum wf_twin_move wf_twin_look(struct wf_twin *t, const struct wf_tcp_stats *first,
                               const struct wf_tcp_stats *twin, uint64_t now)
{
    if (first->shortest_us >= SLOW_US || is_lossy(&t->counted, first))
        t->wanted_until = now + KEEP_MS;
    if (now - t->counted_at >= COUNT_MS) {
        t->counted = *first;
        t->counted_at = now;
    }
    if (is_queued(first) && is_queued(twin))
        t->jammed_until = now + JAM_MS;
    bool wanted = now < t->wanted_until;
    if (t->state == WF_TWIN_UP)
        return wanted ? WF_TWIN_STAY : WF_TWIN_CLOSE;
    if (t->state == WF_TWIN_JOINING)
        return now - t->since < JOINING_MS ? WF_TWIN_STAY : WF_TWIN_CLOSE;
    if (!wanted || now - t->since < t->backoff_ms)
        return WF_TWIN_STAY;
    t->state = WF_TWIN_JOINING;
    t->since = now;
    return WF_TWIN_DIAL;
}

void wf_twin_joined(struct wf_twin *t, uint64_t now)
{
    WF_ASSERT(t->state == WF_TWIN_JOINING);
    t->state = WF_TWIN_UP;
    t->since = now;
}

void wf_twin_ended(struct wf_twin *t, uint64_t now)
{
    WF_ASSERT(t->state != WF_TWIN_NONE);
    if (t->backoff_ms == 0 || (t->state == WF_TWIN_UP && now - t->since >= HELD_MS))
        t->backoff_ms = BACKOFF_FIRST_MS;
    else
        t->backoff_ms = t->backoff_ms > BACKOFF_MAX_MS / 2 ? BACKOFF_MAX_MS : 2 * t->backoff_ms;
    t->state = WF_TWIN_NONE;
    t->since = now;
}

void wf_twin_glance(struct wf_twin *t, const struct wf_tcp_stats *first, uint64_t now)
{
    if (lost_since(&t->counted, first) >= LOSING_MIN)
        t->losing_until = now + KEEP_MS;
    if (now < t->losing_until)
        t->crowded_until = 0;
    else if (first->usual_us > (uint64_t)first->shortest_us + CROWD_US)
        t->crowded_until = now + JAM_MS;
}

bool wf_twin_copies(struct wf_twin *t, size_t len, size_t queued, uint64_t now)
{
    if (t->state != WF_TWIN_UP || now < t->jammed_until || now < t->crowded_until)
        return false;
    if (len > WF_TWIN_COPY_MAX || queued > WF_TWIN_COPY_MAX)
        return false;
    wf_ratelimit_refill(&t->copied, now, WF_TWIN_BYTES_PER_S);
    return wf_ratelimit_take(&t->copied, len, WF_TWIN_BYTES_PER_S);
}

void wf_twin_prove(struct wf_twin_proofs *out, const uint8_t first[WF_HASH_SIZE],
                   const uint8_t twin[WF_HASH_SIZE])
{
    wf_hash_pair(first, WF_HASH_SIZE, twin, WF_HASH_SIZE, out->ask);
    wf_hash_pair(twin, WF_HASH_SIZE, first, WF_HASH_SIZE, out->answer);
}
