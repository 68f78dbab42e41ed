// SPDX-License-Identifier: Apache-2.0
// Reads issue trackers and their tickets for the leader's job (api/jobs/trackers.c). Requires schema 9. Results are in the
// caller's arena, which must not fail. If the database fails, nothing is found.
#ifndef WF_STATE_PRACTICE_TICKET_JOBS_H
#define WF_STATE_PRACTICE_TICKET_JOBS_H

#include "state/trackers/tickets.h"

struct wf_tracker_view {
    const Wf__Tracker *tracker;
    const Wf__OutboundStatus *status;
    struct wf_bytes sealed; // the token
    bool has_tickets;
    bool tickets_fail;  // the work on one of them has failed, and waits for a retry
    int64_t due_action; // whose ticket has waited longest for work, or 0
};

enum { WF_OWNER_EMAILS = 2 };

// A ticket with everything that is needed to create or change it. The titles have passed the filter for secrets.
struct wf_ticket_job {
    struct wf_ticket_row row;
    const Wf__Action *action;
    const char *incident_title; // "" for a quiet incident
    bool drill;
    const char *owner, *team;                // display names, or ""
    const char *emails[WF_OWNER_EMAILS + 1]; // the owner's; ends with NULL
    Wf__ActionState
        state;          // what the ticket should be. UNSPECIFIED: another action item keeps it open
    const char *marker; // a word in the ticket's description, by which it is found again
};

// Reads the first tracker whose name follows `after`. False if there is none.
bool wf_state_next_tracker(struct wf_state_reader *r, struct wf_arena *a, const char *after,
                           wf_unix_ms now, struct wf_tracker_view *out);
// Reads the tracker with that name.
bool wf_state_tracker(struct wf_state_reader *r, struct wf_arena *a, const char *name,
                      wf_unix_ms now, struct wf_tracker_view *out);

bool wf_state_ticket_job(struct wf_state_reader *r, struct wf_arena *a, int64_t action,
                         struct wf_ticket_job *out);

struct wf_known_ticket {
    int64_t action;
    const char *remote, *snapshot;
};

// Lists up to max of a tracker's tickets that are only polled, after that action item.
size_t wf_state_polled_tickets(struct wf_state_reader *r, struct wf_arena *a, const char *tracker,
                               bool urgent, int64_t after, struct wf_known_ticket *out, size_t max);
// Returns the next action item after that one whose ticket is `remote`, and differs from the snapshot; or 0.
int64_t wf_state_changed_ticket(struct wf_state_reader *r, const char *tracker, const char *remote,
                                const char *snapshot, int64_t after);

#endif
