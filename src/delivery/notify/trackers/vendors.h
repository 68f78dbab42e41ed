// SPDX-License-Identifier: Apache-2.0
// What exchange.c and the code for each vendor share.
#ifndef WF_NOTIFY_TRACKERS_VENDORS_H
#define WF_NOTIFY_TRACKERS_VENDORS_H

#include "delivery/notify/trackers/exchange.h"

struct wf_tracker_vendor {
    // The first steps of wf_tracker_begin_test(), _ticket() and _creation().
    void (*test)(struct wf_tracker_exchange *x);
    void (*look_up)(struct wf_tracker_exchange *x);
    void (*read)(struct wf_tracker_exchange *x, const char *remote);
    void (*create)(struct wf_tracker_exchange *x);
    // Sends the next change that waits for x->ticket, or ends the exchange with that ticket.
    void (*update)(struct wf_tracker_exchange *x);
    // Looks for the account with x->email, and continues with assign() or wf_tracker_assign_owner().
    void (*find_account)(struct wf_tracker_exchange *x);
    // Assigns x->ticket to that account, or to nobody for NULL, and continues with update().
    void (*assign)(struct wf_tracker_exchange *x, const char *account);
};
extern const struct wf_tracker_vendor wf_jira, wf_github;

// Sets the next request, and frees its body, which may be NULL. The path follows the API's address. `then` gets no
// answer that means a failure of the whole tracker: no connection, a rate limit, 401 or a server error. Set
// x->dispensable afterwards to get 401 and lasting server errors too. GitHub's redirects are followed.
void wf_tracker_ask(struct wf_tracker_exchange *x, wf_tracker_step *then, const char *method,
                    json_t *body, const char *path, ...) __attribute__((format(printf, 5, 6)));

// Returns "HTTP 400: " and the tracker's own reason.
const char *wf_tracker_reason(struct wf_tracker_exchange *x, int status, const json_t *body);
// True for a success. Otherwise ends the exchange with the tracker's reason. `doing` is "open the ticket" or similar.
bool wf_tracker_accepted(struct wf_tracker_exchange *x, int status, const json_t *body,
                         const char *doing);
// Ends the exchange, because a successful answer lacks what the vendor documents.
void wf_tracker_misunderstood(struct wf_tracker_exchange *x);

// Ends the exchange with TICKET.
void wf_tracker_found(struct wf_tracker_exchange *x, const struct wf_ticket_facts *ticket);
// Ends it with NO_TICKET, POLLED or a passed test.
void wf_tracker_finish(struct wf_tracker_exchange *x, Wf__TrackerOutcome outcome);
void wf_tracker_add_seen(struct wf_tracker_exchange *x, const struct wf_ticket_facts *ticket);

// True once for a change that waits for the ticket. A state counts only if the ticket must be closed or reopened for it.
bool wf_tracker_take_push(struct wf_tracker_exchange *x, enum wf_ticket_push push);
// Assigns x->ticket to the action item's owner, or tries the owner's next email address.
void wf_tracker_assign_owner(struct wf_tracker_exchange *x);
// True for a success. Otherwise notes why the ticket is not assigned, and continues with the other changes.
bool wf_tracker_assigning_accepted(struct wf_tracker_exchange *x, int status, const json_t *body);
// Returns a new object with the tracker's extra fields and labels.
json_t *wf_tracker_new_fields(const struct wf_tracker_exchange *x);

#endif
