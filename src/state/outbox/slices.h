// SPDX-License-Identifier: Apache-2.0
// From schema 7, a page about more than WF_SLICE_ALERTS alerts leaves at once, and its bookkeeping follows
// in slices, one for each tick. So it delays no other alert.
//
// The table `slices` is a queue of jobs, and such a page has two:
// 1. When it is created, it claims its rows in `waiting`. The job moves them to `told`.
// 2. When a provider accepts it, the job records the first messages (state/outbox/notified.h).
//
// No rule can tell that a job is unfinished:
// - A job treats each alert separately, and repeating it changes nothing. Jobs of different users are independent.
// - wf_alert_load() first runs all jobs for that alert. A rule that uses `waiting`, `told` or `paged` without
//   loading the alerts must call one of the wf_slices_before functions, or skip claimed rows.
//
// Degraded mode's private copy finishes all jobs when it is opened, and starts none.
#ifndef WF_STATE_PAGING_DELIVERY_SLICES_H
#define WF_STATE_PAGING_DELIVERY_SLICES_H

#include "state/core/machine.h"

enum { WF_SLICE_ALERTS = 500 }; // a slice takes about as long as one command with new alerts

// A claimed row has ~rank as its rank, and its page in meant_at. No index has these columns, so claiming is
// cheap, and every schema version has them.
#define WF_UNCLAIMED        " AND rank >= 0"
#define WF_CLAIMED_BY(page) " AND rank < 0 AND meant_at = " page
// For FROM in a read: the pages that have claimed the alert ?1, with these columns of `told`.
#define WF_CLAIMS "(SELECT meant_at AS page, since FROM waiting WHERE alert = ?1 AND rank < 0)"

// One user's page, and the alerts from first to last that a job works on now.
struct wf_slice {
    int64_t page, contact;
    const char *user;
    wf_unix_ms at; // when the page was created, or accepted
    int64_t first, last;
};

// If a new page is large, claims the alerts that wait for it, completes it and returns true.
// service is "" for all. meant: see wf_waiting_lead().
bool wf_slices_claim(struct wf_op *op, Wf__Page *p, const char *service, wf_unix_ms *meant);
// True if the page still has claimed rows. Its person is still to be paged for each of them.
bool wf_slices_has_claims(struct wf_db *db, const Wf__Page *p);
// True if a rule wanted one of the page's alerts, claimed or not, before that time.
bool wf_page_wanted_before(struct wf_db *db, const Wf__Page *p, wf_unix_ms at);

// True if the page's acceptance is recorded in slices.
bool wf_slices_apply_to(const struct wf_op *op, const Wf__Page *p);
// Queues that job. False if it is queued already.
bool wf_slices_accept(struct wf_op *op, const Wf__Page *p);

// These run the unfinished jobs for: an alert; all alerts of a page; the first n alerts that a page still
// claims; the alerts that a contact method may pass on. They append no events.
void wf_slices_before_alert(struct wf_op *op, int64_t alert);
void wf_slices_before_page(struct wf_op *op, const Wf__Page *p);
void wf_slices_before_next(struct wf_op *op, const Wf__Page *p, int64_t n);
void wf_slices_before_passing(struct wf_op *op, const char *user, int64_t contact);
// The same for all alerts of the user, or of everybody if user is NULL.
void wf_slices_before_all(struct wf_db *db, const char *user);

// The timer WF_DUE_SLICE.
void wf_slices_fall_due(struct wf_op *op, const char *unused);
// Runs all remaining slices now, with their events.
void wf_slices_drain(struct wf_op *op);

#endif
