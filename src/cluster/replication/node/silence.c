// SPDX-License-Identifier: Apache-2.0
// Notices within a few round trips that the leader's machine is unreachable. When a heartbeat is
// overdue, the follower sends the leader its status. The leader's kernel acknowledges those bytes even
// if the process is busy, starved or waiting for its disk. So only a lost machine or network starts an
// early election, and a slow leader keeps the whole election timeout.
#include <sys/param.h>

#include "base/limits/elections.h"
#include "base/telemetry/log.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"

// A kernel delays an acknowledgement by up to a round trip, or by 40 ms on a short line. The minimum
// is TCP's shortest retransmission timeout.
static uint64_t patience_ms(const struct wf_tcp_stats *line)
{
    return MAX(200, (2ull * line->usual_us + 4ull * line->varies_us) / 1000);
}

static void look_after(struct wf_node *n, uint64_t ms)
{
    n->env->timer_start(n->env->ctx, &n->peers->silence.timer, ms, 0);
}

static void look(void *arg)
{
    struct wf_node *n = arg;
    struct silence *s = &n->peers->silence;
    struct wf_tcp_stats line;

    if (n->dead || n->stopping)
        return;
    struct peer *leader = peer_get(n, node_leader(n));
    if (!leader || !n->net->line(n->net->ctx, leader->id, &line))
        return;
    // Without packets in flight, no acknowledgement is due: the leader's receive buffer may be full.
    if (s->asked_ms != 0 && line.in_flight > 0 && line.silent_ms >= node_now_ms(n) - s->asked_ms) {
        wf_log(WF_LOG_INFO, "no answer from the leader's machine: the pre-vote starts early",
               "leader", leader->name, "silent_ms", wf_log_u(line.silent_ms), NULL);
        wf_node_suspect(n, leader->id);
        return;
    }
    peers_tell_one(n, leader);
    n->net->push(n->net->ctx); // the wait must not include other work of this turn
    s->asked_ms = node_now_ms(n);
    look_after(n, patience_ms(&line));
}

void silence_heard_leader(struct wf_node *n)
{
    struct silence *s = &n->peers->silence;

    // An operator who has set the timeout has chosen how long a leader may be silent.
    if (!n->net->line || n->opts.election_timeout_ms != WF_ELECTION_TIMEOUT_MS)
        return;
    s->timer.fire = look;
    s->timer.arg = n;
    s->asked_ms = 0;
    look_after(n, n->opts.heartbeat_timeout_ms * 3 / 2);
}

void silence_stop(struct wf_node *n)
{
    n->env->timer_stop(n->env->ctx, &n->peers->silence.timer);
}
