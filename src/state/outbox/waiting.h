// SPDX-License-Identifier: Apache-2.0
// What a contact is still to be told, and how that becomes pages. The rules:
//
// - An alert waits once for a contact, however many rules and steps want it there. It stops waiting
//   when it is acknowledged, so after a stall nothing old is sent.
// - What the limits allow (domain/pager/delivery/throttle.h) leaves in the entry that made it due.
// - All alerts of a service that wait become one page. The service with an urgent alert goes first,
//   then the one that this contact has heard of least lately. In a storm one page has all.
// - An urgent alert that is held back for more than a minute, or whose page has failed, goes to the
//   person's next contact, too, unless that has had it since.
//   state/outbox/reroute.h has the rules for self-monitoring and low-urgency alerts.
// - Low-urgency alerts go last. Neither they nor their pages count towards the limits of urgent alerts.
// - A limit does not hold a person's first page past the end of their step (state/outbox/overrun.h).
// - Who was paged hears who acknowledged and who resolved, but not by a phone call, and not after they were
//   told to stand down (state/outbox/stood_down.h).
// - An entry that has had its share of people leaves the contacts of a wide alert to the ticks. Until then a
//   page may still leave for it.
#ifndef WF_STATE_WAITING_H
#define WF_STATE_WAITING_H

#include "state/core/db/marks.h"
#include "state/alerts/alerts.h"
#include "state/outbox/slices.h"

// For INSERT: the tables with the columns that every schema version has.
#define WF_WAITING_ROW "waiting(contact, kind, may_pass, owner, alert, rank, since, meant_at, text)"
#define WF_TOLD_ROW    "told(alert, page, contact, at, live, owner, rank, since)"

enum { WF_RANK_LOW = 10 }; // added to the rank of an alert with low urgency

// The contact is to be paged for the alert, which was meant for that time.
void wf_waiting_add(struct wf_op *op, const Wf__Contact *c, const struct wf_alert *a,
                    const char *why, wf_unix_ms meant);

// Who is still to be paged, and was through that provider, is paged again: its server may have been a thief's.
void wf_waiting_again(struct wf_op *op, const Wf__Provider *p);

// The user is not to be paged for the alert any more; NULL: nobody is. Pages that have no other
// alert are cancelled. Requires that their rules_done_at is NULL.
void wf_waiting_drop(struct wf_op *op, const struct wf_alert *a, const char *user);

// Those who were paged are to hear the sentence, but not who did it. It replaces one that waits.
void wf_waiting_update(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by,
                       const char *sentence);
void wf_waiting_drop_updates(struct wf_op *op, const struct wf_alert *a);

// Gives the urgent alerts of a page that has failed to the person's next contact, and reroutes the others.
void wf_waiting_pass_on(struct wf_op *op, const Wf__Page *page);
// The same for urgent alerts that wait for a contact, which is held back. See also wf_reroute_lost_contact().
void wf_waiting_pass_on_held(struct wf_op *op, const Wf__Contact *c);

// Returns an alert's place among those of a page: the least is the worst.
int64_t wf_waiting_rank(struct wf_op *op, const Wf__Alert *m);
// True if an urgent alert is paging the user, and has no answer.
bool wf_waiting_needs(struct wf_db *db, const char *user);

// Does what wf_waiting_drop() and wf_waiting_update() have left to a tick.
void wf_waiting_catch_up(struct wf_op *op, const char *alert);

// Gives a new page the alert and text of the query's row, and raises *meant to that row's meant_at.
void wf_waiting_lead(struct wf_op *op, Wf__Page *p, sqlite3_stmt *q, wf_unix_ms *meant);

// Makes the pages of a contact that may leave now.
void wf_waiting_fall_due(struct wf_op *op, const char *contact);

// --- rate-limited pages --------------------------------------------------------------------------
// Pages that the limit on how often a phone rings holds back, on the record. One event says so for a
// contact until its next page, however many alerts wait. It is in the proof of each of them.

// The contact's alerts wait until then.
void wf_held_until(struct wf_op *op, const Wf__Contact *c, wf_unix_ms until);
// The wait is over: that page leaves, or, with 0, nothing waits any more.
void wf_held_end(struct wf_op *op, int64_t contact, int64_t page);
// Call before an alert stops waiting without a page.
void wf_held_leave(struct wf_op *op, int64_t alert);

// Selects the events that hold back the alert ?1 now.
#define WF_HELD_EVENTS                                                                             \
    "SELECT n FROM waiting w CROSS JOIN marks m ON name = printf('%d', contact)"                   \
    " WHERE alert = ?1 AND w.kind = 1" WF_UNCLAIMED " AND m.kind = " WF_MARK_SQL(HELD)

#endif
