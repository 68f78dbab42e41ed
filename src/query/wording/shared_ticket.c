// SPDX-License-Identifier: Apache-2.0
#include "query/wording/shared_ticket.h"

#include <string.h>

#include "state/postmortems/actions.h"
#include "state/trackers/tickets.h"

// A ticket that was just linked has only its key, and the rows of confirmed tickets have only the tracker's ID. So this
// searches the tracker's action items, during the seconds until the lookup.
static struct wf_ticket_sharing sharing_by_key(struct wf_db *db, struct wf_arena *a,
                                               const struct wf_ticket_row *row, const char *key)
{
    struct wf_ticket_sharing others = {};
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT action FROM tickets CROSS JOIN actions ON id = action"
                                  " WHERE tracker = ? AND action <> ? AND instr(doc, ?)",
                                  "sib", row->tracker, row->action, key, strlen(key));

    while (wf_db_next(db, q)) {
        int64_t id = sqlite3_column_int64(q, 0);
        const Wf__Action *other = wf_action_read(db, a, id);
        if (other && other->ticket && strcmp(other->ticket->key, key) == 0)
            others.first = others.count++ == 0 || id < others.first ? id : others.first;
    }
    return others;
}

void wf_warn_of_shared_ticket(struct wf_db *db, struct wf_arena *a, Wf__Action *x)
{
    struct wf_ticket_row row;

    if (!x->ticket || !*x->ticket->key || !wf_ticket_read(db, a, wf_action_id(x), &row))
        return;
    const struct wf_ticket_sharing others = row.stage < WF_TICKET_LINKED
                                                ? sharing_by_key(db, a, &row, x->ticket->key)
                                                : wf_ticket_sharing(db, a, &row, x->ticket->key);
    const Wf__Action *other = others.count > 0 ? wf_action_read(db, a, others.first) : NULL;
    if (other)
        x->ticket->sharing_warning = wf_arena_printf(
            a, "%s is also linked to action item %u of %s%s. Closing the ticket closes %s.",
            x->ticket->key, other->number, other->incident_id,
            others.count > 1 ? wf_arena_printf(a, " and %u more", others.count - 1) : "",
            others.count > 1 ? "them all" : "both");
}
