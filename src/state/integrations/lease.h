// SPDX-License-Identifier: Apache-2.0
// Leases of alerts whose source repeats them while they fire, as Prometheus does (decision 0064).
//
// A lease lasts as long as the source says, and a reserve more. It falls due in the middle of the
// reserve and at its end. If one of these ticks is late, the cluster could not hear the source, and
// the lease begins again. Else the alert is resolved.
#ifndef WF_STATE_LEASE_H
#define WF_STATE_LEASE_H

#include "state/core/machine.h"

// Gives an open alert a lease, or renews it. Never shortens it. Does nothing if a number is 0,
// or the alert is doubted.
void wf_lease_renew(struct wf_op *op, const Wf__Actor *by, int64_t alert, uint32_t seconds);

// Starts the lease of a new alert that was stored as leased (wf_op.leasing), without storing it again.
void wf_lease_begin(struct wf_op *op, int64_t alert, uint32_t seconds);
// True if the alert has a lease whose tick should have come.
bool wf_lease_is_overdue(struct wf_op *op, int64_t alert);
// Returns when the alert's lease last began, or 0 if it has none.
wf_unix_ms wf_lease_renewed_at(struct wf_db *db, int64_t alert);
void wf_lease_drop(struct wf_op *op, int64_t alert);
void wf_lease_fall_due(struct wf_op *op, const char *number);

#endif
