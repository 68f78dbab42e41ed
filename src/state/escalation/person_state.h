// SPDX-License-Identifier: Apache-2.0
// Where an alert stands with one of its people. The stored fields of PagedPerson are released, so this is derived from
// rules_done_at, earlier, unreachable, failing and pending.
//
// Three fields are independent of this state: `needed` (the alert waits for their response), `relieved` (it was given to
// others) and `rate_limited` (a limit has ended their step).
//
// Only the transitions below write these fields, the times of the rules, and the response. lint.person_state checks that.
#ifndef WF_STATE_PAGING_ALERTS_PERSON_STATE_H
#define WF_STATE_PAGING_ALERTS_PERSON_STATE_H

#include <stdbool.h>

#include "base/arena.h"
#include "base/clock.h"
#include "watchfire/v1/alert.pb-c.h"

// Each state is one bit, so that a condition can name a set. BEFORE_RULE: no notification rule has fired yet.
enum wf_person_state {
    WF_PERSON_STOPPED = 1 << 0, // they are not being paged
    WF_PERSON_EARLIER = 1 << 1, // their rules still run, but the steps have begun again since
    WF_PERSON_BEFORE_RULE = 1 << 2,
    WF_PERSON_PAGED = 1 << 3,
    WF_PERSON_FAILING_BEFORE_RULE = 1 << 4, // an earlier step's pages to them have failed
    WF_PERSON_FAILING = 1 << 5,             // every provider has failed, and is still tried
    WF_PERSON_FAILED_BEFORE_RULE = 1 << 6,
    WF_PERSON_FAILED = 1 << 7,     // all their pages were given up
    WF_PERSON_NO_CONTACT = 1 << 8, // they have no contact method for the alert

    WF_PERSON_REACHED = WF_PERSON_BEFORE_RULE | WF_PERSON_PAGED, // or they will be
    WF_PERSON_RETRYING = WF_PERSON_FAILING_BEFORE_RULE | WF_PERSON_FAILING,
    WF_PERSON_GIVEN_UP = WF_PERSON_FAILED_BEFORE_RULE | WF_PERSON_FAILED,
    WF_PERSON_UNREACHABLE = WF_PERSON_GIVEN_UP | WF_PERSON_NO_CONTACT,
    WF_PERSON_MISSED = WF_PERSON_RETRYING | WF_PERSON_UNREACHABLE,
    WF_PERSON_CURRENT = WF_PERSON_REACHED | WF_PERSON_MISSED, // paged since the steps last began
};

// Returns one state, and asserts that the fields are a legal combination.
enum wf_person_state wf_person_state(const Wf__PagedPerson *p);

static inline bool wf_person_is(const Wf__PagedPerson *p, unsigned states)
{
    return wf_person_state(p) & states;
}

// --- transitions ---

// Returns a person who is not being paged. old is their previous entry in the alert, or NULL: somebody whose pages
// have failed counts again only once a page has arrived.
Wf__PagedPerson *wf_person_new(struct wf_arena *a, const char *user, const Wf__PagedPerson *old);

struct wf_assignment {
    wf_unix_ms at;
    bool has_contact; // a contact method has a rule for the alert's urgency
    bool needed;
    bool simulated; // no rule will fire, as in shadow mode
};
// The alert comes to a new person.
void wf_person_assign(struct wf_arena *a, Wf__PagedPerson *p, struct wf_assignment how);
// A new assignment continues the rules of their previous one.
void wf_person_keep_rules(Wf__PagedPerson *p, const Wf__PagedPerson *old);
// Their rules have fired up to that time, and go on from there.
void wf_person_advance_rules(struct wf_arena *a, Wf__PagedPerson *p, wf_unix_ms until);
// The alert came to them at that earlier time, on a node without a quorum.
void wf_person_backdate(struct wf_arena *a, Wf__PagedPerson *p, wf_unix_ms at);
// The cluster's time was set back.
void wf_person_set_back(Wf__PagedPerson *p, int64_t by);
// Records their response. UNSPECIFIED and NULL withdraw it.
void wf_person_respond(Wf__PagedPerson *p, Wf__Answer answer, Google__Protobuf__Timestamp *at);

enum wf_person_event {
    WF_PERSON_ON_RULE_FIRED,
    WF_PERSON_ON_PAGE_ARRIVED,
    WF_PERSON_ON_PAGES_FAILING, // at every provider, and some are still tried
    WF_PERSON_ON_PAGES_GIVEN_UP,
    WF_PERSON_ON_UNREACHABLE,  // nothing is left through which to page them
    WF_PERSON_ON_RATE_LIMITED, // a rate limit ends their step
    WF_PERSON_ON_RESTART,      // the alert's steps begin again
    WF_PERSON_ON_ESCALATED,    // they escalate the alert, which is their turn since a restart
    WF_PERSON_ON_RELIEVED,     // the alert goes to others; the caller stops their rules next
    WF_PERSON_ON_NOT_NEEDED,   // the alert no longer waits for their response
    WF_PERSON_ON_STOP,         // their rules stop
};
void wf_person_apply(Wf__PagedPerson *p, enum wf_person_event event);
// Applies the event to all of the alert's people.
void wf_people_apply(Wf__Alert *m, enum wf_person_event event);

#endif
