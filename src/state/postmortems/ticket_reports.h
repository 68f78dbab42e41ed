// SPDX-License-Identifier: Apache-2.0
// What the leader's job has found in an issue tracker (state/trackers/tickets.h). The rules:
//
// - A report counts only if the tracker and the ticket's row are as the node has read them. So a user's change wins
//   over an earlier reading, and only one node gets to create a ticket.
// - A request for a new ticket is announced first. While its outcome is unknown, nodes only look for the ticket, and the
//   next request waits for WF_TICKET_SETTLE_MS.
// - An action item follows each change of its ticket's state. A missing ticket leaves it as it is.
#ifndef WF_STATE_PRACTICE_TICKET_REPORTS_H
#define WF_STATE_PRACTICE_TICKET_REPORTS_H

#include "state/core/machine.h"

void wf_tracker_report(struct wf_op *op, const Wf__TrackerReportCommand *c);

#endif
