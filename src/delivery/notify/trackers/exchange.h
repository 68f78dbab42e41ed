// SPDX-License-Identifier: Apache-2.0
// A series of requests to an issue tracker, which ends with one report for the state machine. No I/O, any thread.
//
//     wf_tracker_begin_ticket(&x);
//     while (wf_tracker_next_request(&x, &request))
//         wf_tracker_take_answer(&x, send(&request));
//     // x.report has the result
#ifndef WF_NOTIFY_TRACKERS_EXCHANGE_H
#define WF_NOTIFY_TRACKERS_EXCHANGE_H

#include <jansson.h>

#include "delivery/notify/dispatch.h"
#include "query/postmortems/ticket_jobs.h"

enum { WF_JIRA_BATCH = 100 }; // the most that Jira Cloud returns at once

struct wf_tracker_exchange;

// Continues after an answer. body is NULL if that has no JSON, and is freed afterwards.
typedef void wf_tracker_step(struct wf_tracker_exchange *x, int status, const json_t *body);

struct wf_seen_ticket {
    const char *remote, *snapshot; // as in struct wf_ticket_row
};

struct wf_ticket_facts {
    const char *remote, *key, *status;
    Wf__ActionState state;
};

struct wf_tracker_exchange {
    // Set by the caller. All other fields begin as zeros.
    struct wf_arena *arena; // must not fail
    const Wf__Tracker *tracker;
    const char *token;
    const char *console_url;         // or NULL
    const char *renamed_to;          // as in the tracker's status, or NULL
    const struct wf_ticket_job *job; // for the work on a ticket; otherwise NULL

    // The result.
    Wf__TrackerReportCommand report; // has only the outcome and what belongs to it
    bool tracker_fails;              // the failure is not about this ticket alone
    unsigned retry_after_seconds;    // also after a success that has used up the quota
    struct wf_seen_ticket **seen;    // after a poll. They may be out of date
    size_t n_seen;

    // For the vendors' code.
    const char *method, *url, *body; // of the next request
    wf_tracker_step *then;           // NULL: the exchange is over
    bool dispensable;                // its refusal, whatever the status, does not end the exchange
    unsigned requests, redirects;    // the second counts those of the last request
    bool creating, testing;
    unsigned pushed;              // enum wf_ticket_push: what has been tried
    const char *found;            // the ID of the ticket that has the marker
    uint64_t page, next, highest; // positions in a list, or among a project's numbers
    wf_unix_ms since;

    struct wf_ticket_facts ticket; // as it was last read
    const char *description;       // its text in GitHub
    bool visibility_known;         // of its repository
    const char *email, *account;   // by which its assignee is looked up, and the result
    size_t emails_tried;

    const char *issue_type;        // the ID in Jira, or NULL
    const char *screen;            // the IDs of the fields that a new ticket may have, with spaces
    const char *missing, *invalid; // fields that it requires, and whose values it would refuse
    bool needs_due_date;
};

// Checks that a ticket would open: TESTED.
void wf_tracker_begin_test(struct wf_tracker_exchange *x);
// Reads the job's ticket, and sends it the changes that wait. If it is yet to be created, only looks for its marker.
// TICKET, NO_TICKET or FAILED.
void wf_tracker_begin_ticket(struct wf_tracker_exchange *x);
// Creates the job's ticket: TICKET or FAILED. The exchange may have been used for the lookup.
void wf_tracker_begin_creation(struct wf_tracker_exchange *x);
// Both fill x->seen: POLLED or FAILED. The first reads up to WF_JIRA_BATCH tickets. The second lists the
// repository's issues that have changed since then.
void wf_jira_begin_poll(struct wf_tracker_exchange *x, const struct wf_known_ticket *tickets,
                        size_t n);
void wf_github_begin_poll(struct wf_tracker_exchange *x, wf_unix_ms since);

// False if the exchange is over.
bool wf_tracker_next_request(struct wf_tracker_exchange *x, struct wf_dispatch *out);
void wf_tracker_take_answer(struct wf_tracker_exchange *x, const struct wf_dispatch_end *end);
// Ends the exchange with a failure of the whole tracker. refused: a retry cannot help.
void wf_tracker_give_up(struct wf_tracker_exchange *x, bool refused, const char *why);

#endif
