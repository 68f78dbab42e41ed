// SPDX-License-Identifier: Apache-2.0
// What a page that has failed does with each of its alerts. From schema 9, a large page does it in slices, as
// further jobs of state/outbox/slices.h.
//
// Somebody still has to be woken, so these jobs run before all others. The next contact method waits for its job,
// so that one message has all of the alerts. After WF_PASS_ON_MS, it finishes the job at once.
#ifndef WF_STATE_PAGING_DELIVERY_FAILED_PAGE_H
#define WF_STATE_PAGING_DELIVERY_FAILED_PAGE_H

#include "state/outbox/slices.h"

enum { WF_PASS_ON_MS = 2000 };

// The numbers are stored.
enum wf_job {
    WF_JOB_MOVE,
    WF_JOB_ACCEPT,
    WF_JOB_PASS_URGENT, // gives the urgent alerts to another contact method
    WF_JOB_PASS_LOW,    // likewise, the low-urgency alerts
    WF_JOB_PASS_OWN,    // likewise, the low-urgency self-monitoring alerts
    WF_JOB_TELL,        // sets the alerts' timers WF_DUE_UNREACHED
};

// The row x is news to the contact ?1. This ends the way round a person's contacts.
#define WF_IS_NEWS                                                                                 \
    " AND NOT EXISTS(SELECT 1 FROM told t WHERE t.alert = x.alert AND t.contact = ?1"              \
    " AND t.at >= x.since AND t.live)"

// The alert may still wait there with low urgency, from before it became urgent. From schema 7, a row that an earlier
// step has left there may be passed on again.
#define WF_RENEW_PASSED(schema_7)                                                                  \
    " ON CONFLICT DO UPDATE SET may_pass = 1, rank = excluded.rank,"                               \
    " since = iif(may_pass = 0, excluded.since, since) WHERE may_pass = 2"                         \
    " OR (" schema_7 " AND may_pass = 0 AND since < excluded.since" WF_UNCLAIMED ")"

// Gives the page's alerts of that job to the contact method, now or in slices. may_pass is that column's value for
// low-urgency alerts. True if the contact method must look.
bool wf_failed_page_pass(struct wf_op *op, const Wf__Page *p, enum wf_job job, int64_t contact,
                         int64_t may_pass);
// Has the page's alerts look at what has become of their people's pages, then at the latest.
void wf_failed_page_tell(struct wf_op *op, const Wf__Page *p, wf_unix_ms at);
// Does one of these jobs for a slice. True if the slice has any alert.
bool wf_failed_page_slice(struct wf_db *db, const struct wf_slice *s, enum wf_job job);

// --- in slices.c ---

// True if the page is large enough for these jobs.
bool wf_slices_apply_to_failed(const struct wf_op *op, const Wf__Page *p);
// Queues such a job, or starts it again. at is the time of its rows or timers.
void wf_slices_fail(struct wf_op *op, const Wf__Page *p, enum wf_job job, int64_t contact,
                    wf_unix_ms at);
// True if the page has a low-urgency alert, claimed or not.
bool wf_page_has_low_urgency(struct wf_db *db, const Wf__Page *p);
// True if the contact method must wait for a job. Its timer is then set again.
bool wf_slices_delay_contact(struct wf_op *op, int64_t contact);

#endif
