// SPDX-License-Identifier: Apache-2.0
// Whether an urgent alert would arrive now, judged by the configuration, the providers' health checks,
// and the last page to each contact method. Any thread that has a reader. Results are valid until the
// reader's next query.
#ifndef WF_STATE_PAGEABLE_H
#define WF_STATE_PAGEABLE_H

#include <stdbool.h>
#include <stddef.h>

#include "base/clock.h"
#include "base/result.h"

struct wf_state_reader;

// Has worked once an operator or admin has had a contact method for urgent pages.
#define WF_SUBJECT_OPERATORS "operators"

// From worst to best.
enum wf_pageable_level {
    WF_PAGEABLE_NOBODY,      // there is no person to page
    WF_PAGEABLE_NO_CONTACT,  // they have no contact method for urgent pages
    WF_PAGEABLE_NO_PROVIDER, // no enabled provider sends to those contact methods
    WF_PAGEABLE_FAILING,     // each such provider fails
    WF_PAGEABLE_UNTESTED,    // a provider has no result yet
    WF_PAGEABLE_YES,
};

// The best result for some people. The names explain it, and may be NULL.
struct wf_pageable {
    enum wf_pageable_level level;
    const char *user, *provider, *schedule, *policy;
    const char *failure; // of the last page, if only that counts against the provider
    bool only_recipient; // that failure was not the provider's
};

struct wf_operator_paging {
    struct wf_pageable first; // for the people who get the alert
    struct wf_pageable any;   // also for the admins, who are told when it reaches nobody
    bool by_policy;           // the self-monitoring policy chooses the first people
    bool takes_low_urgency;   // somebody would get a low-urgency alert
    const char *silence;      // that would suppress a lost region, or NULL
    bool in_maintenance;
};

// For an alert about the cluster itself.
int wf_state_operator_paging(struct wf_state_reader *r, wf_unix_ms now,
                             struct wf_operator_paging *out, struct wf_err *err);

// Calls each for one page of the services whose critical alerts are meant to page now, with the result
// for the first step that has people. *after is a service's name or "", and becomes "" at the end.
// A service takes one of the budget, and a person two.
typedef void wf_first_responder_fn(void *ctx, const char *service,
                                   const struct wf_pageable *result);
int wf_state_first_responders(struct wf_state_reader *r, wf_unix_ms now, const char **after,
                              size_t budget, wf_first_responder_fn *each, void *ctx,
                              struct wf_err *err);

// Calls each with the subjects of the users who can be paged and of the schedules without a gap, unless
// the state records that they have worked.
int wf_state_newly_working(struct wf_state_reader *r, wf_unix_ms now,
                           void (*each)(void *ctx, const char *subject), void *ctx,
                           struct wf_err *err);

// True if each layer of the schedule is limited to certain hours. Leaves the reader's last response valid.
bool wf_state_is_part_time(struct wf_state_reader *r, const char *schedule);

#endif
