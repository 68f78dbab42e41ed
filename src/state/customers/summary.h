// SPDX-License-Identifier: Apache-2.0
// What the other folders need of an incident's promise, key customers and support tickets. Before schema 4 these
// functions do nothing.
#ifndef WF_STATE_CUSTOMER_SUMMARY_H
#define WF_STATE_CUSTOMER_SUMMARY_H

#include "state/core/machine.h"

// The incident or its status posts have changed.
void wf_customers_look(struct wf_op *op, const Wf__Incident *inc);

// Returns the summary in the arena, or NULL if it would be empty.
Wf__CustomerSummary *wf_customer_summary(struct wf_db *db, struct wf_arena *a,
                                         const Wf__Incident *inc);

#endif
