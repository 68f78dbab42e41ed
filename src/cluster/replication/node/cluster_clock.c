// SPDX-License-Identifier: Apache-2.0
// The cluster's time (decision 0021). The nodes tell each other their clocks in their status
// messages, with the values needed to calculate the time on the way. This node's monotonic clock
// then moves the time on. The time is kept within the bounds on which majorities of the voters'
// clocks agree, so that one wrong clock has no effect, even if it is this node's own.
#include "base/telemetry/log.h"
#include "cluster/replication/log/batch.h"
#include "cluster/replication/node/cluster_clock.h"
#include "cluster/replication/node/node_internal.h"

// How long a clock counts after it was last heard. By then the monotonic clocks have drifted apart
// by about a second.
enum { KEPT_MS = 30 * 60 * 1000 };
// A clock that was not heard for so long may have been set since. It is told twice a second.
enum { FRESH_MS = 3000 };

static wf_unix_ms own(const struct wf_node *n)
{
    return n->env->unix_ms(n->env->ctx);
}

// --- telling and measuring -----------------------------------------------------------------------

void clock_tell(const struct wf_node *n, const struct peer_clock *to, struct wf_msg_clock *out)
{
    uint64_t now = node_now_ms(n);

    *out = (struct wf_msg_clock){.time = own(n), .stamp = now};
    if (to->stamp != 0) {
        out->echo = to->stamp;
        out->held_ms = now - to->stamp_ms;
    }
}

// The peer read its clock after it had held our stamp for held_ms, and before now. A message over a
// slow line therefore gives wide bounds, but never wrong ones.
void clock_heard(struct wf_node *n, struct peer_clock *from, const struct wf_msg_clock *m)
{
    uint64_t now = node_now_ms(n), earliest = m->echo + m->held_ms;
    struct wf_clock_bounds heard;

    from->stamp = m->stamp;
    from->stamp_ms = now;
    if (m->echo == 0 || earliest > now)
        return;
    from->echo = m->echo > from->echo ? m->echo : from->echo;
    heard = (struct wf_clock_bounds){m->time - (int64_t)now, m->time - (int64_t)earliest};
    from->bounds = from->measured_ms != 0 ? wf_clock_measured(from->bounds, heard) : heard;
    from->measured_ms = now;
}

// --- the cluster's time --------------------------------------------------------------------------

// Returns what a voter's clock shows now. Returns false if it was not heard within that time.
static bool clock_of(const struct wf_node *n, uint64_t id, int64_t within_ms,
                     struct wf_clock_bounds *out)
{
    const struct peer_clock *p = peer_clock(n, id);
    int64_t now = (int64_t)node_now_ms(n);

    if (id == n->opts.id)
        *out = (struct wf_clock_bounds){own(n), own(n)};
    else if (p && p->measured_ms != 0 && now - (int64_t)p->measured_ms < within_ms)
        *out = (struct wf_clock_bounds){p->bounds.least + now, p->bounds.most + now};
    else
        return false;
    return true;
}

static struct wf_clock_bounds bounds_within(const struct wf_node *n, int64_t ms)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    struct wf_clock_bounds clocks[WF_MEMBERS_MAX];
    unsigned known = 0, voters = 0;

    for (unsigned i = 0; i < c->n && voters < WF_MEMBERS_MAX; i++) {
        if (c->servers[i].role != RAFT_VOTER)
            continue;
        voters++;
        known +=
            clock_of(n, c->servers[i].id, ms, &clocks[known]) && clocks[known].most >= WF_CLOCK_SET;
    }
    return wf_clock_majority(clocks, known, voters);
}

static struct wf_clock_bounds bounds(const struct wf_node *n)
{
    return bounds_within(n, KEPT_MS);
}

wf_unix_ms clock_last(const struct wf_node *n)
{
    struct raft *r = node_raft(n);
    struct wf_record record;

    for (uint64_t i = wf_raft_last(r); i > wf_raft_applied(r) && wf_raft_entry(r, i, &record);
         i--) {
        struct wf_batch batch;

        if (record.type == WF_RECORD_COMMAND && wf_guard_entry(n->guard, i, &record) &&
            wf_batch_decode(record.data, n->commands, n->via, &batch) == WF_OK)
            return batch.time;
    }
    return n->clock->newest;
}

// Continues from the time of the log, never from our own clock, which may be the wrong one.
wf_unix_ms clock_now(const struct wf_node *n)
{
    wf_unix_ms t = n->clock->base != 0 ? n->clock->base + (int64_t)node_now_ms(n) : clock_last(n);

    t = wf_clock_hold(bounds(n), t > n->clock->newest ? t : n->clock->newest);
    return t != 0 ? t : own(n); // no clock is known and the log has no time
}

wf_unix_ms clock_latest(const struct wf_node *n)
{
    wf_unix_ms reached = bounds(n).least;

    return reached > own(n) ? reached : own(n);
}

wf_unix_ms wf_node_time(const struct wf_node *n)
{
    return clock_now(n);
}

bool wf_node_knows_time(const struct wf_node *n)
{
    return bounds(n).least != INT64_MIN;
}

wf_unix_ms wf_node_other_time(const struct wf_node *n)
{
    wf_unix_ms now = clock_now(n), t = own(n), least = now;

    // Our clock alone must not bring an expired certificate back.
    if (n->clock->agreed != 0 && n->clock->agreed + (int64_t)node_now_ms(n) < now)
        least = n->clock->agreed + (int64_t)node_now_ms(n);
    return wf_clock_hold(bounds_within(n, FRESH_MS), t > least ? t : least);
}

bool clock_known(const struct wf_node *n, uint64_t id)
{
    struct wf_clock_bounds theirs;

    return wf_node_knows_time(n) && clock_of(n, id, KEPT_MS, &theirs);
}

bool clock_off(const struct wf_node *n, uint64_t id, int64_t *by_ms)
{
    struct wf_clock_bounds theirs;
    wf_unix_ms now = clock_now(n);

    *by_ms = 0;
    if (!wf_node_knows_time(n)) // the time is only that of the last entry
        return false;
    *by_ms = clock_of(n, id, KEPT_MS, &theirs) ? wf_clock_hold(theirs, now) - now : 0;
    return *by_ms > WF_CLOCK_SKEW_MS || *by_ms < -WF_CLOCK_SKEW_MS;
}

bool clock_is_off(const struct wf_node *n)
{
    return n->clock->is_off;
}

bool clock_unheard(const struct wf_node *n)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    unsigned heard = 0;

    for (unsigned i = 0; i < c->n; i++) {
        const struct peer_clock *p = peer_clock(n, c->servers[i].id);

        if (c->servers[i].role == RAFT_VOTER)
            heard += c->servers[i].id == n->opts.id || (p && p->measured_ms != 0);
    }
    return heard <= wf_configuration_voters(c) / 2;
}

static bool is_far_ahead(const struct wf_node *n, wf_unix_ms last)
{
    wf_unix_ms most = bounds(n).most;

    return most < last && last - most > WF_CLOCK_SKEW_MS;
}

bool clock_goes_back(const struct wf_node *n)
{
    return is_far_ahead(n, n->clock->newest);
}

wf_unix_ms clock_stamp(const struct wf_node *n, wf_unix_ms last)
{
    wf_unix_ms now = clock_now(n);

    // If a majority of the clocks says that the log is ahead by more than WF_CLOCK_SKEW_MS, go back
    // to their time. For a smaller difference, wait until the clocks have caught up.
    if (is_far_ahead(n, last))
        return now;
    return now > last ? now : last;
}

void clock_handed_out(struct wf_node *n, wf_unix_ms time)
{
    if (time < n->clock->newest)
        n->clock->base = 0; // the log's time was set back, so set ours back, too
    n->clock->newest = time;
}

void clock_tick(struct wf_node *n)
{
    int64_t by;
    bool off;

    if (n->clock->newest != 0 || bounds(n).least != INT64_MIN)
        n->clock->base = clock_now(n) - (int64_t)node_now_ms(n);
    off = clock_off(n, n->opts.id, &by);
    if (!off && wf_node_knows_time(n) &&
        (n->clock->agreed == 0 || n->clock->base < n->clock->agreed))
        n->clock->agreed = n->clock->base;
    if (off == n->clock->is_off)
        return;
    n->clock->is_off = off;
    n->changed = true;
    if (off)
        wf_log(WF_LOG_WARN, "this machine's clock is wrong, and is not used: check NTP",
               "ahead_by_ms", wf_log_i(by), NULL);
    else
        wf_log(WF_LOG_INFO, "this machine's clock is right again", NULL);
}
