// SPDX-License-Identifier: Apache-2.0
// Warns that several action items have one ticket.
#ifndef WF_QUERY_WORDING_SHARED_TICKET_H
#define WF_QUERY_WORDING_SHARED_TICKET_H

#include "base/arena.h"
#include "state/core/db/db.h"
#include "watchfire/v1/postmortem.pb-c.h"

// Sets ActionTicket.sharing_warning.
void wf_warn_of_shared_ticket(struct wf_db *db, struct wf_arena *a, Wf__Action *x);

#endif
