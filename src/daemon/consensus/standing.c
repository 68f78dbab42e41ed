// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/standing.h"

#include <stdio.h>
#include <string.h>

#include "base/telemetry/log.h"
#include "cluster/replication/log/log_store_sqlite.h"
#include "base/text/span.h"

void wf_standing_judge(const struct wf_standing *st, int64_t age, bool begun, struct wf_view *v)
{
    const struct wf_node_status *s = &st->status;
    v->leading = s->state == WF_STATE_LEADER;
    v->fenced = !s->serving;
    v->current = age >= 0;
    for (unsigned i = 0; i < s->n; i++)
        if (s->members[i].is_leader) {
            snprintf(v->leader, sizeof v->leader, "%s", s->members[i].member.name);
            snprintf(v->leader_address, sizeof v->leader_address, "%s",
                     s->members[i].member.address);
        }
    v->begun = begun;
    if (st->stepping_down)
        snprintf(v->reason, sizeof v->reason, "the node is stopping");
    else if (!s->serving)
        snprintf(v->reason, sizeof v->reason, "fenced: %s", s->fence_reason);
    else if (st->disk->hung)
        snprintf(v->reason, sizeof v->reason, "its log's disk is hung");
    else if (*s->missing)
        snprintf(v->reason, sizeof v->reason,
                 "waiting for all initial members to connect: the log names who is missing");
    else if (!*v->leader)
        snprintf(v->reason, sizeof v->reason, "no leader is known");
    else if (s->stalled)
        snprintf(v->reason, sizeof v->reason, "nothing is committed: too few voters store entries");
    else if (!v->begun && s->catch_up_percent > 0)
        snprintf(v->reason, sizeof v->reason, "receiving a snapshot: %d%%",
                 (int)s->catch_up_percent);
    else if (!v->begun)
        snprintf(v->reason, sizeof v->reason, "the cluster is not bootstrapped yet");
    else if (age < 0)
        snprintf(v->reason, sizeof v->reason, "it is catching up with the leader");
    else if (age > 10000)
        snprintf(v->reason, sizeof v->reason, "its state is %s old", WF_SPAN(age / 1000 * 1000));
    v->ready = !*v->reason;
}

static void show_acquaintance(const struct wf_standing *st, struct wf_log_store *store)
{
    struct wf_acquaintance r = {.election_timeout_ms = st->election_timeout_ms};
    struct wf_node_identity self;
    store->identity(store->ctx, &self);
    memcpy(r.disks[0], self.disk_id, WF_UUID_SIZE); // a public address may lead back here
    r.n_disks =
        1 + wf_log_store_sqlite_disks(store, r.disks + 1, sizeof r.disks / sizeof *r.disks - 1);
    for (unsigned i = 0; i < st->status.n; i++)
        if (st->status.members[i].misled)
            strcpy(r.misled[r.n_misled++], st->status.members[i].member.name);
    wf_board_set_acquaintance(st->board, &r);
}

static void log_fence(struct wf_standing *st, bool fenced, const char *why)
{
    if (fenced && !st->was_fenced)
        wf_log(WF_LOG_ERROR, "this node is fenced and serves no requests", "why", why, NULL);
    st->was_fenced = fenced;
}

void wf_standing_park(struct wf_standing *st, const char *why)
{
    struct wf_log_store *store = st->store;
    struct wf_view v = {.begun = wf_state_last_seq(st->state) > 0, .fell_back = true};
    struct wf_fence fence = {0};
    uint8_t hash[WF_HASH_SIZE];
    wf_unix_ms last = wf_state_head(st->state, hash);
    st->board->time_unknown = true;
    st->board->time_base = last != 0 ? last - (int64_t)(wf_clock_mono_ns() / 1000000) : 0;
    snprintf(v.reason, sizeof v.reason, "degraded mode: %s", why);
    if (store) {
        store->fence(store->ctx, &fence);
        v.fenced = fence.why[0] != '\0';
        v.fell_back = wf_state_applied(st->state) < wf_log_store_sqlite_committed(store).index;
        wf_board_set_believed(st->board, store->sources(store->ctx));
        show_acquaintance(st, store);
    }
    log_fence(st, v.fenced, fence.why);
    wf_board_set_view(st->board, &v);
}

// After a pause of the machine, its clock and what it remembers of a dead voter's can hold its time back. Its
// requests would all look late.
static int64_t time_lag(struct wf_standing *st, wf_unix_ms time, int64_t now)
{
    enum { RECENT_MS = 600000 }; // monotonic clocks drift apart
    uint8_t hash[WF_HASH_SIZE];
    wf_unix_ms newest = wf_state_head(st->state, hash);
    if (newest != st->entry_time) {
        st->entry_time = newest;
        st->entry_seen = now;
    }
    int64_t since = now - st->entry_seen;
    return since < RECENT_MS && newest + since > time ? newest + since - time : 0;
}

void wf_standing_look(struct wf_standing *st)
{
    struct wf_view v = {0};
    int64_t age = wf_node_age_ms(st->node);
    if (age >= 0)
        atomic_store(&st->board->current_at, wf_clock_mono_ns() - (uint64_t)age * 1000000);
    wf_unix_ms time = wf_node_time(st->node);
    // Read once: the machine may be paused between two readings.
    int64_t mono = (int64_t)(wf_clock_mono_ns() / 1000000);
    atomic_store(&st->board->time_base, time - mono);
    st->board->time_lag = time_lag(st, time, mono);
    st->board->time_unknown = !wf_node_knows_time(st->node);
    wf_revoked_set_doubt(st->revoked, wf_node_other_time(st->node) - time);
    wf_revoked_set_time(st->revoked, wf_node_knows_time(st->node) ? time : 0);
    wf_node_status(st->node, &st->status);
    wf_standing_judge(st, age, wf_state_last_seq(st->state) > 0, &v);
    show_acquaintance(st, st->store);
    wf_board_set_view(st->board, &v);
    char now[128];
    snprintf(now, sizeof now, "%s of %s", wf_node_state_name(&st->status), v.leader);
    if (strcmp(now, st->was) != 0)
        wf_log(WF_LOG_INFO, "raft", "state", wf_node_state_name(&st->status), "leader", v.leader,
               "term", wf_log_u(st->status.term), NULL);
    strcpy(st->was, now);
    log_fence(st, v.fenced, st->status.fence_reason);
}
