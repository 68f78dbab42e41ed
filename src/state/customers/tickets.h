// SPDX-License-Identifier: Apache-2.0
// The support tickets of incidents. Requires schema 4.
//
// - A ticket has one row, and so counts once and for one incident. Only a report that names another incident moves it.
// - A new ticket that names no incident goes to the most severe open one, or else to one that was just resolved.
//   Drills only get the tickets that name them, and a duplicate passes its tickets on.
// - A report is no event. A timer counts the trend each minute, and appends an event at most every five minutes.
#ifndef WF_STATE_TICKETS_H
#define WF_STATE_TICKETS_H

#include "state/core/machine.h"

void wf_support_report(struct wf_op *op, const Wf__ReportSupportTicketRequest *r);
void wf_support_helpdesk(struct wf_op *op, const Wf__HelpdeskCommand *c);
void wf_support_mark(struct wf_op *op, const Wf__MarkSupportTicketsRequest *r);

// Has the next tick look at the tickets of an incident that has ended.
void wf_support_look(struct wf_op *op, const Wf__Incident *inc);
void wf_support_fall_due(struct wf_op *op, const char *incident);

// Sets the summary's fields about tickets.
void wf_support_summarize(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                          Wf__CustomerSummary *s);
// Returns "47 (19 in the last 15 min, rising)", or "" if there are no tickets.
const char *wf_support_in_words(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc);

int wf_query_support_tickets(struct wf_state_reader *r, const Wf__ListSupportTicketsRequest *req,
                             ProtobufCMessage **out, struct wf_err *err);

#endif
