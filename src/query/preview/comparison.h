// SPDX-License-Identifier: Apache-2.0
// Shared by the files that compare two surveys. The state is the one after the changes.
#ifndef WF_STATE_PREVIEW_COMPARISON_H
#define WF_STATE_PREVIEW_COMPARISON_H

#include "query/preview/survey.h"

#define CAUSE(name) WF__CONSEQUENCE_CAUSE__##name
#define KIND(name)  WF__CONSEQUENCE_KIND__##name
#define WEEK_MS     (7 * 24 * 3600 * 1000LL)

struct wf_survey_diff {
    struct wf_op *op;
    struct wf_survey *before, *after;
    const struct wf_state_limit *limit;
    const struct wf_surveyed *was, *is; // the item being compared; one of them may be NULL
    GHashTable *losing;                 // the names of the schedules in policies that lose pages
    GHashTable *routed_losses;          // see wf_find_routed_losses()
    GPtrArray *found;
};

// Adds a consequence for the item.
Wf__Consequence *wf_consequence_add(struct wf_survey_diff *c, Wf__ConsequenceKind kind,
                                    bool warning);
// Gives m the first of the periods and their pattern. Adds a copy for the longest, if that would hide it.
void wf_consequence_set_periods(struct wf_survey_diff *c, Wf__Consequence *m, struct wf_periods p);

// Where alerts go: a service, and the policy that a route puts in place of the service's own, or "".
struct wf_destination {
    const char *service, *policy;
};
// Returns the policy that pages there, or NULL. *cause says why nobody would be paged.
const struct wf_surveyed *wf_policy_at(const struct wf_survey *s, struct wf_destination d,
                                       Wf__ConsequenceCause *cause);

// Finds the alerts that reach or wake nobody at some time, although they did: because of their routes, their escalation
// policy, their urgency or suppression. Sets c->routed_losses, which the caller frees.
void wf_find_routed_losses(struct wf_survey_diff *c);

// Each reports such alerts for the item that is being compared. True if that makes other entries about them needless.
// For a service or a route: what wf_find_routed_losses() has found.
bool wf_report_routed_losses(struct wf_survey_diff *c);
// For an integration key that has moved between these services.
bool wf_find_lost_key_pages(struct wf_survey_diff *c, const char *from, const char *to);
// For a monitor, mailbox or hotline. It must exist before and after.
bool wf_find_lost_source_pages(struct wf_survey_diff *c);
// For the services that a silence or a maintenance suppresses entirely.
bool wf_find_silenced_pages(struct wf_survey_diff *c);

// Each reports the open alerts that page somebody at once. For a policy that is edited or deleted.
void wf_find_alerts_paged_by_policy(struct wf_survey_diff *c);
// For a service that may get another policy. It must exist before and after.
void wf_find_alerts_paged_by_service(struct wf_survey_diff *c);

#endif
