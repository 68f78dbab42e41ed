// SPDX-License-Identifier: Apache-2.0
// The pager's part of the record: an event for each step, attempt, receipt and answer, and the
// proof that is made of them.
#ifndef WF_STATE_LEDGER_H
#define WF_STATE_LEDGER_H

#include "state/core/actors.h"
#include "state/core/machine.h"

// Creates a record in the arena. action is WF__PAGER_ACTION__..., meant when it was due, or 0.
Wf__PagerRecord *wf_ledger_record(struct wf_op *op, int action, wf_unix_ms meant);

// Appends the event. subject is an alert's number, the negative of a page's, or 0.
void wf_ledger_put(struct wf_op *op, const Wf__Actor *by, int64_t subject, Wf__PagerRecord *r,
                   const char *sentence);

int wf_query_proof(struct wf_state_reader *r, const Wf__ProveAlertRequest *q,
                   ProtobufCMessage **out, struct wf_err *err);

// --- figures for reports -------------------------------------------------------------------------
// What the pager's events say for reports, so that a report needs the record alone and no memory for
// each alert (decision 0074).

// Completes an alert's record. Call it before the alert is changed by what is recorded.
void wf_figures_of_alert(struct wf_op *op, const Wf__Alert *m, Wf__PagerRecord *r);
// Completes a page's record.
void wf_figures_of_page(struct wf_op *op, const Wf__Page *p, Wf__PagerRecord *r);

// True if what was recorded at that time was late.
bool wf_figures_late(const Wf__PagerRecord *r, wf_unix_ms at);

#endif
