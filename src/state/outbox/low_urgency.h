// SPDX-License-Identifier: Apache-2.0
// The low-urgency fallback, from schema 5. The rules:
//
// - A person without a rule for low urgency gets those alerts immediately, through the oldest contact
//   method with the best enum wf_low_urgency_fit. User.no_low_urgency_fallback turns that off.
// - Alerts about the cluster also fall back to a script or webhook, which is told the urgency.
// - The implied rule is never stored, so it follows every change of the person's contact methods.
#ifndef WF_STATE_PAGING_DELIVERY_LOW_URGENCY_H
#define WF_STATE_PAGING_DELIVERY_LOW_URGENCY_H

#include "state/alerts/alerts.h"
#include "state/services/memo.h"

// False if the user has turned the fallback off, and before schema 5.
bool wf_low_fallback_enabled(struct wf_db *db, struct wf_arena *a, const char *user);

// wf_contacts_of(), with the implied rule added. Do not store the results.
size_t wf_contacts_with_fallback(struct wf_db *db, struct wf_arena *a, const char *user,
                                 Wf__Contact *out[WF_CONTACTS_MAX]);

// The same for an alert about the cluster.
size_t wf_operator_contacts(struct wf_db *db, struct wf_arena *a, const char *user,
                            Wf__Contact *out[WF_CONTACTS_MAX]);
// True if the alert uses wf_operator_contacts().
bool wf_low_is_for_operators(const Wf__Alert *m);
// Returns the user's contact methods with the rules that apply to the alert.
const struct wf_memo_contacts *wf_contacts_for_alert(struct wf_op *op, const Wf__Alert *m,
                                                     const char *user);

// True if the contact method, as stored, gets low-urgency alerts only as a fallback. c may be NULL.
bool wf_low_is_fallback(const struct wf_op *op, const Wf__Contact *c);

// Returns the user's channels, as bits, that wake nobody and have no urgent rule, such as the email address
// of an invitation. They do not make the user reachable for urgent alerts. 0 before schema 5.
int64_t wf_low_only_channels(struct wf_db *db, struct wf_arena *a, const char *user);
// The same for these contact methods, in any schema.
int64_t wf_low_only_among(Wf__Contact *const *all, size_t n);

#endif
