// SPDX-License-Identifier: Apache-2.0
// The pager's part of the record: an event for each step, attempt, receipt and answer, and the
// proof that is made of them.
#ifndef WF_STATE_LEDGER_H
#define WF_STATE_LEDGER_H

#include "state/machine.h"

// The actor of what the pager does by itself.
extern const Wf__Actor wf_the_pager;

// Creates a record in the arena. action is WF__PAGER_ACTION__..., meant when it was due, or 0.
Wf__PagerRecord *wf_ledger_record(struct wf_op *op, int action, wf_unix_ms meant);

// Appends the event. subject is an alert's number, the negative of a page's, or 0.
void wf_ledger_put(struct wf_op *op, const Wf__Actor *by, int64_t subject, Wf__PagerRecord *r,
                   const char *sentence);

int wf_query_proof(struct wf_state_reader *r, const Wf__ProveAlertRequest *q,
                   ProtobufCMessage **out, struct wf_err *err);

#endif
