// SPDX-License-Identifier: Apache-2.0
// What self-monitoring asks of state/forecast: whether an urgent alert would arrive now. Any
// thread that has a reader. Results are valid until the reader's next query.
#ifndef WF_STATE_PAGEABLE_H
#define WF_STATE_PAGEABLE_H

#include "state/forecast/reach.h"
#include "watchfire/v1/doctor.pb-c.h"

// Has worked once an operator or admin has had a contact method for urgent pages.
#define WF_SUBJECT_OPERATORS "operators"

struct wf_first_responder {
    struct wf_reachability reach;  // the best in the first step that has people
    const char *policy, *schedule; // the schedule whose gap explains why there is nobody, or NULL
    bool missed_once; // one message has failed, and no alert went unnoticed because of it
};

struct wf_operator_paging {
    struct wf_reachability first; // for the people who get the alert
    struct wf_reachability any;   // also for the admins, who are told when it reaches nobody
    bool by_policy;               // the self-monitoring policy chooses the first people
    bool takes_low_urgency;       // somebody would get a low-urgency alert
    const char *silence;          // that would suppress a lost region, or NULL
    bool in_maintenance;
};

// For an urgent alert to one user. Leaves the reader's last response valid.
struct wf_reachability wf_state_user_reach(struct wf_state_reader *r, const char *user);

// For an alert about the cluster itself.
int wf_state_operator_paging(struct wf_state_reader *r, wf_unix_ms now,
                             struct wf_operator_paging *out, struct wf_err *err);

// Calls each for one page of the services whose critical alerts are meant to page now, with the result
// for the first step that has people. *after is a service's name or "", and becomes "" at the end.
// The result is valid during the call. Each service and each person takes one of the budget.
typedef void wf_first_responder_fn(void *ctx, const char *service,
                                   const struct wf_first_responder *result);
int wf_state_first_responders(struct wf_state_reader *r, wf_unix_ms now, const char **after,
                              size_t budget, wf_first_responder_fn *each, void *ctx,
                              struct wf_err *err);

// Calls each with the subjects of the users who can be paged or woken, and of the schedules without a gap, unless
// the state records that they have worked.
int wf_state_newly_working(struct wf_state_reader *r, wf_unix_ms now,
                           void (*each)(void *ctx, const char *subject), void *ctx,
                           struct wf_err *err);

// True if each layer of the schedule is limited to certain hours. Leaves the reader's last response valid.
bool wf_state_is_part_time(struct wf_state_reader *r, const char *schedule);

// Which of a service's alerts its routes send elsewhere now. Leaves the reader's last response valid.
enum wf_routed_alerts { WF_ROUTED_NONE, WF_ROUTED_SOME, WF_ROUTED_ALL };
enum wf_routed_alerts wf_state_routed_alerts(struct wf_state_reader *r, const Wf__Service *s,
                                             wf_unix_ms now);

// Sets not_live and owner in a finding about a service that is not live, or about its mailbox or hotline.
// If not_live is set already, only the owner. The owner's name is in the arena.
void wf_state_mark_not_live(struct wf_state_reader *r, struct wf_arena *a, Wf__DoctorFinding *f);

#endif
