// SPDX-License-Identifier: Apache-2.0
// Which incidents a subscription receives. Once it has received an update, it follows the incident,
// even if that no longer matches. It stays after the resolution, for the last status post, the post-mortem,
// and a resolution that is sent again after a partition. Before schema 7, a webhook does not stay.
#ifndef WF_STATE_OUTBOUND_FILTER_H
#define WF_STATE_OUTBOUND_FILTER_H

#include "state/outbound/queue.h"

struct wf_incident_filter {
    struct wf_subscription of;
    Wf__Severity min_severity;
    const char *const *services;
    size_t n_services;
};

bool wf_list_contains(const char *const *list, size_t n, const char *item);

bool wf_filter_matches(struct wf_db *db, const struct wf_incident_filter *f,
                       const Wf__Incident *inc);

// Has the subscription follow an incident that may not match it.
void wf_filter_add(struct wf_db *db, struct wf_subscription s, const Wf__Incident *inc);

// Records that the subscription follows the incident. True if it is open, and either the incident or
// its severity is new to the subscription.
bool wf_filter_follow(struct wf_op *op, struct wf_subscription s, const Wf__Event *e,
                      const Wf__Incident *inc);

// Returns the event's incident, with the facts and the state that the event records; or NULL.
const Wf__Incident *wf_incident_of_event(struct wf_db *db, struct wf_arena *a, const Wf__Event *e);

// True if the subscription has been sent an event of the incident.
bool wf_filter_has(struct wf_db *db, struct wf_subscription s, const Wf__Incident *inc);

#endif
