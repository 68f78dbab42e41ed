// SPDX-License-Identifier: Apache-2.0
#include "state/escalation/person_state.h"

#include "base/assert.h"
#include "proto/arena.h"
#include "proto/time.h"

static void assert_legal(const Wf__PagedPerson *p)
{
    // Somebody who has only responded has no rules.
    WF_ASSERT(p->paged_at || !(p->rules_done_at || p->rules_from || p->pending || p->needed));
    // A response ends the wait for it. A new assignment starts without one.
    WF_ASSERT(!p->needed || !p->answer);
    // Whoever is relieved is no longer paged.
    WF_ASSERT(!p->relieved || !(p->rules_done_at || p->needed));
}

enum wf_person_state wf_person_state(const Wf__PagedPerson *p)
{
    assert_legal(p);
    if (!p->rules_done_at)
        return WF_PERSON_STOPPED;
    if (p->earlier)
        return WF_PERSON_EARLIER;
    if (p->unreachable && !p->failing)
        return WF_PERSON_NO_CONTACT;
    if (p->unreachable)
        return p->pending ? WF_PERSON_FAILED_BEFORE_RULE : WF_PERSON_FAILED;
    if (p->failing)
        return p->pending ? WF_PERSON_FAILING_BEFORE_RULE : WF_PERSON_FAILING;
    return p->pending ? WF_PERSON_BEFORE_RULE : WF_PERSON_PAGED;
}

// --- transitions ---

Wf__PagedPerson *wf_person_new(struct wf_arena *a, const char *user, const Wf__PagedPerson *old)
{
    Wf__PagedPerson *p = wf_arena_message(a, &wf__paged_person__descriptor);

    p->user = user;
    p->failing = old && old->failing && !old->earlier;
    return p;
}

void wf_person_assign(struct wf_arena *a, Wf__PagedPerson *p, struct wf_assignment how)
{
    p->paged_at = wf_arena_time(a, how.at);
    p->rules_done_at = how.simulated ? NULL : wf_arena_time(a, how.at - 1);
    p->unreachable = !how.has_contact;
    p->needed = how.needed;
    p->pending = !how.simulated && how.has_contact;
}

void wf_person_keep_rules(Wf__PagedPerson *p, const Wf__PagedPerson *old)
{
    p->rules_from = old->rules_from ? old->rules_from : old->paged_at;
    p->rules_done_at = old->rules_done_at;
}

void wf_person_advance_rules(struct wf_arena *a, Wf__PagedPerson *p, wf_unix_ms until)
{
    p->rules_done_at = wf_arena_time(a, until);
}

void wf_person_backdate(struct wf_arena *a, Wf__PagedPerson *p, wf_unix_ms at)
{
    p->paged_at = wf_arena_time(a, at);
}

void wf_person_set_back(Wf__PagedPerson *p, int64_t by)
{
    Google__Protobuf__Timestamp *times[] = {p->paged_at, p->rules_from, p->rules_done_at};

    for (size_t i = 0; i < sizeof times / sizeof *times; i++)
        if (times[i])
            wf_timestamp_init(times[i], wf_timestamp_ms(times[i]) - by);
}

void wf_person_respond(Wf__PagedPerson *p, Wf__Answer answer, Google__Protobuf__Timestamp *at)
{
    p->answer = answer;
    p->answered_at = at;
    p->needed = p->relieved = false;
}

void wf_person_apply(Wf__PagedPerson *p, enum wf_person_event event)
{
    switch (event) {
    case WF_PERSON_ON_RULE_FIRED:
        p->unreachable = p->earlier = p->pending = false;
        break;
    case WF_PERSON_ON_PAGE_ARRIVED:
        p->failing = p->unreachable = false;
        break;
    case WF_PERSON_ON_PAGES_FAILING:
        p->failing = true;
        break;
    case WF_PERSON_ON_PAGES_GIVEN_UP:
        p->failing = p->unreachable = true;
        break;
    case WF_PERSON_ON_UNREACHABLE:
        p->unreachable = true;
        break;
    case WF_PERSON_ON_RATE_LIMITED:
        p->rate_limited = true;
        break;
    case WF_PERSON_ON_RESTART:
        p->earlier = true;
        break;
    case WF_PERSON_ON_ESCALATED:
        p->earlier = false;
        break;
    case WF_PERSON_ON_RELIEVED:
        p->relieved = true;
        break;
    case WF_PERSON_ON_NOT_NEEDED:
        p->needed = false;
        break;
    case WF_PERSON_ON_STOP:
        p->rules_done_at = NULL;
        break;
    }
}

void wf_people_apply(Wf__Alert *m, enum wf_person_event event)
{
    for (size_t i = 0; i < m->n_people; i++)
        wf_person_apply(m->people[i], event);
}
