// SPDX-License-Identifier: Apache-2.0
// Notes, links, vendors' tickets, impact and corrections, which every participant may write. The
// rules:
//
// - These need the responder role. They are possible in any state of the incident, because work
//   continues after it is resolved.
// - A note is one event and nothing else. Its sentence is empty, because the note has the text.
// - Adding the same link again replaces its title. A vendor's ticket is added once and then
//   updated.
// - A correction names an event of the same incident. Corrections can be corrected, too.
#ifndef WF_STATE_NOTES_H
#define WF_STATE_NOTES_H

#include "state/core/machine.h"

// Appends the event of a note about the incident. Returns its seq.
uint64_t wf_note_append(struct wf_op *op, uint64_t incident, const char *text);

// Returns a vendor's ticket from a row of WF_TICKET_COLUMNS, whose first column is 0.
#define WF_TICKET_COLUMNS "vendor, ticket, state, url, opened_by, at FROM vendor_tickets"
Wf__VendorTicket *wf_ticket_row(struct wf_arena *a, sqlite3_stmt *q);

void wf_note_add(struct wf_op *op, const Wf__AddNoteRequest *r);
void wf_link_add(struct wf_op *op, const Wf__AddLinkRequest *r);
void wf_ticket_add(struct wf_op *op, const Wf__AddVendorTicketRequest *r);
void wf_ticket_update(struct wf_op *op, const Wf__UpdateVendorTicketRequest *r);
void wf_impact_update(struct wf_op *op, const Wf__UpdateImpactRequest *r);
void wf_event_correct(struct wf_op *op, const Wf__CorrectEventRequest *r);

#endif
