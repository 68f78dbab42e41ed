// SPDX-License-Identifier: Apache-2.0
// What remains to be done for the tickets of action items, from schema 9. Action.ticket is what users see. The row says
// what the leader's job (api/jobs/trackers.c) does next, and state/postmortems/ticket_reports.h takes its results.
//
// A row is not a queue. It says how things should end, so changes that wait replace each other, and none is given up.
#ifndef WF_STATE_TRACKERS_TICKETS_H
#define WF_STATE_TRACKERS_TICKETS_H

#include "state/core/machine.h"

// The numbers of both enums are stored.
enum wf_ticket_stage {
    WF_TICKET_TO_CREATE,
    WF_TICKET_TO_FIND, // a user has named it
    WF_TICKET_LINKED,
    WF_TICKET_MISSING, // it is still polled, because its permissions may be repaired
};
enum wf_ticket_push {
    WF_PUSH_STATE = 1,
    WF_PUSH_TITLE = 2,
    WF_PUSH_OWNER = 4,
    WF_PUSH_DUE_DATE = 8,
    WF_PUSH_OWNER_LATER =
        16, // the owner could not be assigned; waits for a change of the tracker's assignees
    WF_PUSH_CONTENT = WF_PUSH_TITLE | WF_PUSH_OWNER |
                      WF_PUSH_DUE_DATE, // only for tickets that Watchfire has opened
};

struct wf_ticket_row {
    int64_t action; // the row in the table of action items
    const char *tracker;
    int64_t version; // changes whenever the row is stored
    enum wf_ticket_stage stage;
    const char *remote;   // the ID or key by which the ticket is read; "" if it has never existed
    const char *snapshot; // wf_ticket_snapshot() of the last report, or ""
    Wf__ActionState seen; // the ticket's last state; the action item follows only changes of it
    unsigned push;        // enum wf_ticket_push: what users have changed since
    bool ours;            // Watchfire has created the ticket, so it may change its content
    bool urgent;          // the action item is open and linked, so it is polled in every round
    wf_unix_ms next_at;   // when there is work; 0: only polling
    wf_unix_ms attempted_at; // of a request for a new ticket whose outcome is not known; or 0
    uint32_t failures;       // in a row
};

// False if there is none.
bool wf_ticket_read(struct wf_db *db, struct wf_arena *a, int64_t action,
                    struct wf_ticket_row *out);
void wf_ticket_store(struct wf_op *op, struct wf_ticket_row *row);
void wf_ticket_delete(struct wf_op *op, int64_t action);

struct wf_ticket_wish {
    const char *tracker, *ticket; // as in AddActionRequest
    bool asked;                   // the caller wants a ticket, so it is an error if no tracker fits
};

// Checks a wish, and returns the value for x->ticket. NULL if it gets none, or after refusing. Changes nothing.
Wf__ActionTicket *wf_ticket_plan(struct wf_op *op, const Wf__Incident *inc, const Wf__Action *x,
                                 struct wf_ticket_wish wish);
// Starts the work on a ticket from wf_ticket_plan(). Call it after appending the event.
void wf_ticket_begin(struct wf_op *op, int64_t action, const Wf__ActionTicket *ticket);
// Has a user's change sent to the ticket. push is a set of enum wf_ticket_push.
void wf_ticket_push(struct wf_op *op, int64_t action, const Wf__Action *x, unsigned push);
// Marks x->ticket as disconnected if it has no row.
void wf_ticket_complete(struct wf_db *db, int64_t action, Wf__Action *x);

// The other action items that have the same ticket.
struct wf_ticket_sharing {
    bool any, any_open, any_done;
    int64_t first; // the lowest ID of these action items
    unsigned count;
};
struct wf_ticket_sharing wf_ticket_sharing(struct wf_db *db, struct wf_arena *a,
                                           const struct wf_ticket_row *row, const char *key);

// Stops following a tracker's tickets. Those that it has not confirmed yet stay, unless all is true.
void wf_tickets_disconnect(struct wf_op *op, const char *tracker, bool all);
// Ends the pauses before retries, because the settings have changed.
void wf_tickets_retry_now(struct wf_op *op, const char *tracker);
// Tries again to assign the tickets of open action items whose owner could not be assigned.
void wf_tickets_assign_again(struct wf_op *op, const char *tracker);
bool wf_tickets_are_failing(struct wf_db *db, const char *tracker);

#endif
