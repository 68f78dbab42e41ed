// SPDX-License-Identifier: Apache-2.0
// Finds the alert of a primary pager's incident, since schema 5 (docs/guides/backup-pager.md).
//
// The first webhook matches by key or title, and binds the incident's ID to the alert. Later webhooks find
// the alert by that ID, whatever has been renamed. An alert has one incident at a time.
#ifndef WF_STATE_PRIMARY_MATCHING_H
#define WF_STATE_PRIMARY_MATCHING_H

#include "state/backup_pager/link.h"

// Returns the hash under which an incident's ID is stored, or 0 for "".
int64_t wf_primary_incident_ref(struct wf_op *op, const Wf__PrimaryPager *p, const char *id);
// Returns wf_primary_ref() of a webhook, with the title that its service has in Watchfire.
int64_t wf_primary_webhook_ref(struct wf_op *op, const Wf__PrimaryPager *p,
                               const Wf__PrimaryEventCommand *c);
// Remembers PagerDuty's ID of a service, which may be "".
void wf_primary_learn_service(struct wf_op *op, const Wf__PrimaryPager *p, const char *id,
                              const char *service);

// Reads the link to which the incident is bound. False if there is none.
bool wf_primary_bound_link(struct wf_op *op, int64_t incident, struct wf_primary_link *out);

// An incident that has no key, as of its newest event.
struct wf_keyless_incident {
    int64_t ref, title;
    wf_unix_ms created_at, at;
};

// Binds the incident to an open alert with its title, and returns that alert. 0: none fits yet.
int64_t wf_primary_bind_by_title(struct wf_op *op, const struct wf_keyless_incident *incident);
// True if the alert's keyless incident, which was created then, could belong to another alert. False before schema 9.
bool wf_primary_is_contested(struct wf_op *op, const struct wf_primary_link *l,
                             wf_unix_ms created_at);
// Returns an open, unbound incident that was reported before this alert and has its title, or 0.
int64_t wf_primary_early_incident(struct wf_op *op, const struct wf_primary_link *l);

#endif
