// SPDX-License-Identifier: Apache-2.0
#include "state/responders/excused.h"

#include "state/core/actors.h"
#include "state/escalation/escalation_parts.h"
#include "state/responders/muster.h"
#include "state/escalation/person_state.h"
#include "state/responders/requests.h"

// True if somebody has joined through the request or may still do so, also the next commander or the rest of a team.
static bool is_still_useful(const Wf__Alert *m)
{
    for (size_t i = 0; i < m->n_people; i++)
        if (!m->people[i]->relieved && m->people[i]->answer != WF__ANSWER__ESCALATE)
            return true;
    for (size_t i = 0; i < m->n_team_pages; i++)
        if (m->team_pages[i]->other_members > 0 && !*m->team_pages[i]->accepted_by)
            return true;
    return m->escalates_at != NULL;
}

void wf_excuse_from_request(struct wf_op *op, int64_t request, const char *user, const char *why)
{
    struct wf_alert a;

    if (!wf_alert_load(op, request, &a) || a.m->resolved_at)
        return;
    Wf__PagedPerson *p = wf_alert_person(a.m, user);
    if (!p || p->relieved)
        return;
    wf_person_apply(p, WF_PERSON_ON_NOT_NEEDED);
    wf_person_apply(p, WF_PERSON_ON_RELIEVED);
    wf_alert_stop_person(op, &a, p);
    if (a.m->for_commander && p->answer == WF__ANSWER__ACKNOWLEDGE) {
        wf_person_respond(p, WF__ANSWER__UNSPECIFIED, NULL);
        wf_request_back_out(op, a.m, user);
    }
    if (is_still_useful(a.m))
        wf_alert_go_on(op, &a);
    else
        wf_alert_end(op, &a, &wf_the_pager, why);
}

void wf_excuse_from_incident(struct wf_op *op, const Wf__Incident *inc, const char *user)
{
    const char *why = wf_arena_printf(op->arena, "%s was removed from %s", user, inc->id);

    for (int64_t call = 0; (call = wf_muster_next_open_call(&op->s->db, inc->id, call)) != 0;) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        wf_excuse_from_request(op, call, user, why);
        wf_arena_back(op->arena, mark);
    }
}
