// SPDX-License-Identifier: Apache-2.0
// Urgent alerts that reach nobody (decision 0152). The rules:
//
// - A step does not wait once none of its people can be reached, unless it is the last. The same holds
//   for people whom a rate limit holds past its end (state/outbox/overrun.h).
// - An alert is deserted if its last step is taken, and nobody is being paged for it. So is an urgent
//   call to the owners, whose one step has the admins.
// - People do not count from two minutes after every provider has failed on their pages, until one arrives.
// - Emails and chat messages count only as state/outbox/waking.h says.
// - It comes to whoever can be woken on one of its steps later, and goes on from that step.
// - Somebody who has passed it on is asked again after half an hour. After pages that failed, the pause
//   grows from five minutes to that. The tries end a day after its last firing.
// - The owners have an alert while a service has a deserted one. Each further one wakes them again,
//   unless theirs still escalates.
#ifndef WF_STATE_DESERTED_H
#define WF_STATE_DESERTED_H

#include "state/alerts/alerts.h"
#include "state/policies/policy.h"

// The person has no contact for the alert any more.
void wf_deserted_lose(struct wf_op *op, const struct wf_alert *a, Wf__PagedPerson *p);
// Notes of which failing people a page has arrived by now. True if there are any.
bool wf_deserted_recover(struct wf_op *op, struct wf_alert *a);

bool wf_deserted(struct wf_op *op, const struct wf_alert *a);

// Looks for people for a deserted alert, and adds them to an empty next. The caller pages them. *everybody: each of
// them has to acknowledge. Returns when to look again.
wf_unix_ms wf_deserted_look(struct wf_op *op, struct wf_alert *a, struct wf_chosen *next,
                            bool *everybody);

// Returns from when a deserted alert may come to the user: 0 for at once, INT64_MAX for never.
wf_unix_ms wf_deserted_turn(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                            const char *user, wf_unix_ms now);

// True if the people are only tried again after failed pages. While a repeat or the page to the owner is still to come,
// that does not move the alert to their step, because it would postpone those.
bool wf_deserted_only_retries(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                              const struct wf_chosen *c, wf_unix_ms now);

// The alert begins again, or is acknowledged. If it is deserted after that, that is news.
void wf_deserted_forget(struct wf_op *op, const struct wf_alert *a);

// A page of the alert was given up, was cancelled or keeps failing, or one of its people has no contact any more.
void wf_deserted_unreached(struct wf_op *op, const char *number);

// The service's policy may wake other people by now.
void wf_deserted_fall_due(struct wf_op *op, const char *id);

// For an alert in a service without steps. True if the service has routes, and the alert has lost
// labels that they may have needed; or if the policy that a route chose for it has been deleted.
// The cluster's admins are then added to *admins.
bool wf_deserted_unroutable(struct wf_op *op, const struct wf_alert *a, struct wf_chosen *admins);

#endif
