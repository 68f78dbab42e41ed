// SPDX-License-Identifier: Apache-2.0
// What happens when a rate limit would hold a person's first message past the end of their step, since
// schema 4. The rules are in docs/spec/delivery.md, "When a limit outlasts a step".
//
// A contact method knows how long it is held, and an alert knows when its step ends. `waiting.ends_at`
// connects them, so that a storm is not reread for each new alert:
//
//     a time      the contact method asks the alert once it is held beyond that time
//     1           the same, but the row was passed on and has no deadline yet
//     0           it need not ask
//     asked       it has asked: WF_OVERRUN_ASKED more than before; 0 before schema 9
//     -1          the alert's answer: exceed the limit
#ifndef WF_STATE_OVERRUN_H
#define WF_STATE_OVERRUN_H

#include "state/alerts/alerts.h"

#define WF_OVERRUN_ASKED (INT64_C(1) << 62)
#define WF_OVERRUN_LEAST_ASKED                                                                     \
    (WF_OVERRUN_ASKED / 2) // setting the time back lowers these values too

// Returns the first value of `ends_at` for a page to that user.
wf_unix_ms wf_overrun_deadline(const struct wf_op *op, const struct wf_alert *a, const char *user);

// Sets `ends_at` in the alert's row for that contact method.
void wf_overrun_set_ends(struct wf_op *op, int64_t alert, int64_t contact, wf_unix_ms ends_at);

// Gives the alert's rows their first value again, unless they are to exceed the limit. They may also be passed on
// again if their person has a new contact method.
void wf_overrun_renew(struct wf_op *op, int64_t alert);
// False if that would change no deadline.
bool wf_overrun_is_outdated(struct wf_op *op, const struct wf_alert *a);
// Returns when the user last added or changed a contact method.
wf_unix_ms wf_overrun_contacts_changed_at(struct wf_op *op, const char *user);

// In a private copy: the subject of a page that was under way and is being repeated. Only the repeat counts towards limits.
#define WF_SUBJECT_REPEATED "@the repeated"

// A rate limit holds the contact method until then. Returns true if its next page exceeds the limit.
bool wf_overrun_limited(struct wf_op *op, const Wf__Contact *c, wf_unix_ms until);
// True if a step ends just now, so that its alert cannot wait for the contact method's following page.
// The same holds if a limit ends early, and has outlasted a step that is over by now.
bool wf_overrun_last_chance(struct wf_op *op, int64_t contact);
// Records that the page exceeds a limit.
void wf_overrun_exceed(struct wf_op *op, const Wf__Page *p);

// True if a rate limit keeps the person from being notified before the alert escalates, and the alert
// may not exceed it.
bool wf_overrun_holds(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p);

// The timer WF_DUE_OVERRUN: decides for each person of the alert.
void wf_overrun_fall_due(struct wf_op *op, const char *number);
void wf_overrun_set_back(struct wf_op *op, int64_t by);

#endif
