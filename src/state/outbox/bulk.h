// SPDX-License-Identifier: Apache-2.0
// The outbox's rules for bulk messages, which go to stakeholders, outgoing webhooks, primary pagers and
// subscribers of the status page.
//
// - A page is one round, in which each provider has a turn. It never pauses: the recipient's queue
//   (state/outbound/rounds.h, state/status_page/news.h) creates another page later.
// - Bulk messages learn from health checks, from pages and from each other. Pages never learn from
//   their failures, because anybody can subscribe an address that fails.
// - Their attempts are not in the event log.
#ifndef WF_STATE_PAGING_FAILOVER_BULK_H
#define WF_STATE_PAGING_FAILOVER_BULK_H

#include "domain/pager/delivery/way.h"
#include "state/core/machine.h"

// Replaces the provider for outgoing webhooks and primary pagers.
extern const Wf__Provider wf_outbound_webhook;

static inline bool wf_is_bulk(const Wf__Page *p)
{
    return p->news || p->outbound;
}

// Puts the page's first_provider first, and providers that have just timed out last.
void wf_bulk_rank_providers(struct wf_op *op, const Wf__Page *p, struct wf_way_provider *all,
                            size_t n);
// Flags the nodes that have just failed. Returns the node to prefer among equals, which changes with
// each round.
const char *wf_bulk_rank_nodes(struct wf_op *op, const Wf__Page *p, const char *provider,
                               struct wf_way_node *nodes, size_t n, const char *leader);
// Remembers an attempt's outcome for those two functions.
void wf_bulk_note(struct wf_op *op, const Wf__Page *p, const Wf__Attempt *t, bool timed_out);
void wf_bulk_forget_failures(struct wf_op *op, const char *provider, const char *node);

// True if the round goes on. next and pause_ms are from wf_way_provider().
bool wf_bulk_continues(struct wf_op *op, const Wf__Page *p, const Wf__Provider *next,
                       int64_t pause_ms);
// True if another round cannot help.
bool wf_bulk_is_refused(struct wf_op *op, const Wf__Page *p);
// Returns how long all providers of the round have asked to wait.
int64_t wf_bulk_wait_ms(const Wf__Page *p, wf_unix_ms now);
// Returns the pause before another round. It stays short in the first minutes, because no health
// check shows that a webhook or a single mailbox has recovered.
int64_t wf_bulk_pause_ms(int64_t age_ms);

#endif
