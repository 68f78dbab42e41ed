// SPDX-License-Identifier: Apache-2.0
// A merge makes one incident: the duplicate's alerts, responders and open tasks are in the other incident afterwards.
// Once that is resolved with its alerts, none of the requests and alerts of either pages anybody.
#include <string.h>

#include "history.h"

enum { DUPLICATE, KEPT };

static bool has_task(const Wf__GetBriefResponse *brief, const Wf__Task *task)
{
    EACH (t, brief, tasks)
        if (g_str_equal(t->title, task->title) && g_str_equal(t->owner, task->owner))
            return true;
    return false;
}

static bool has_alert(const Wf__GetBriefResponse *brief, const char *id)
{
    EACH (a, brief, alerts)
        if (g_str_equal(a->id, id))
            return true;
    return false;
}

static bool has_called(const Wf__GetBriefResponse *brief, const char *user)
{
    EACH (p, brief, called)
        if (g_str_equal(p->user, user))
            return true;
    return false;
}

bool check_moved_work(const Wf__GetBriefResponse *const before[2],
                      const Wf__GetBriefResponse *const after[2])
{
    const char *kept = after[KEPT]->incident->id;
    bool had_alert = false, was_paging = false;

    EACH (t, before[DUPLICATE], tasks)
        REQUIRE(has_task(after[KEPT], t) && !has_task(after[DUPLICATE], t), "E/task-left-behind",
                "the task %s has not moved to %s", t->title, kept);
    EACH (t, before[KEPT], tasks)
        REQUIRE(has_task(after[KEPT], t), "E/task-lost", "%s has lost the task %s", kept, t->title);
    EACH (a, before[DUPLICATE], alerts) {
        had_alert |= !a->resolved_at;
        REQUIRE(has_alert(after[KEPT], a->id), "E/alert-left-behind", "%s has not moved to %s",
                a->id, kept);
    }
    EACH (p, before[DUPLICATE], called) {
        if (!g_str_equal(p->user, HELPER) || after[KEPT]->incident->resolved_at)
            continue;
        was_paging |= !p->answer;
        REQUIRE(has_called(after[KEPT], p->user), "E/responder-left-behind",
                "%s is no responder of %s", p->user, kept);
    }
    return was_paging && had_alert && before[DUPLICATE]->n_tasks > 0;
}

// A request that was made for a resolved incident, or without a quorum, may have come after the end.
static bool was_requested_in_time(const char *marker)
{
    EACH_ACTION (a)
        if (AS(a, CallPeople, call_people) && g_str_equal(a->marker, marker))
            return a->side == CLUSTER && a->before && !a->before->resolved_at;
    return false;
}

void check_pages_after_the_end(int64_t ended_at, const Wf__ListAlertsResponse *alerts)
{
    EACH (a, alerts, alerts) {
        const char *marker = a->signal->summary;
        if (!*a->incident_id || !survivor_of(incident_named(a->incident_id)) ||
            !(*a->service ? g_str_has_prefix(marker, "text") : was_requested_in_time(marker)))
            continue;
        EACH_IN (struct message, m, history.messages)
            REQUIRE(!(m->urgent && m->at > ended_at && strstr(m->text, marker)),
                    "E/paged-after-end", "%s is paged at %s for %s of %s", m->to, clock_of(m->at),
                    a->id, a->incident_id);
        REQUIRE(a->resolved_at, "E/open-after-end", "%s of %s is still open", a->id,
                a->incident_id);
    }
}
