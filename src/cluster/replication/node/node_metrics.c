// SPDX-License-Identifier: Apache-2.0
// The metrics of a node. The tick sets the gauges, because the thread that serves /metrics must not
// read the node.
#include "cluster/replication/node/cluster_clock.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/propose.h"
#include "cluster/replication/node/read_index.h"

void metrics_tick(struct wf_node *n)
{
    struct wf_node_metrics *x = &n->metrics;
    struct raft *r = node_raft(n);
    int64_t ahead;

    if (!n->opts.metrics)
        return;
    wf_metric_set(x->term, (double)wf_raft_term(r));
    wf_metric_set(x->commit, (double)wf_raft_commit(r));
    wf_metric_set(x->applied, (double)apply_index(n));
    wf_metric_set(x->last, (double)wf_raft_last(r));
    wf_metric_set(x->leader, node_leads(n));
    wf_metric_set(x->waiting, propose_waiting(n));
    wf_metric_set(x->in_flight, n->proposals->n_entries);
    wf_metric_set(x->reading, read_waiting(n));
    wf_metric_set(x->fenced, n->fenced);
    (void)clock_off(n, n->opts.id, &ahead);
    wf_metric_set(x->clock, (double)ahead / 1000);
}
