// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/unanswered_alerts.h"

#include "proto/page_reason.h"
#include "state/accounts/held_alerts.h"
#include "state/accounts/successors.h"
#include "state/core/resources/things.h"
#include "state/escalation/escalation_parts.h"
#include "state/escalation/person_state.h"
#include "state/escalation/policy_edit.h"

static bool waits_for(const struct wf_alert *a, const Wf__PagedPerson *p)
{
    return p && a->service && wf_person_is(p, WF_PERSON_CURRENT) && !p->relieved &&
           p->answer == WF__ANSWER__UNSPECIFIED &&
           (a->m->state == WF__ALERT_STATE__TRIGGERED ||
            (a->m->state == WF__ALERT_STATE__ACKNOWLEDGED && p->needed));
}

// Returns the schedule, team or escalation policy through which the alert came to the person, or NULL.
static const ProtobufCMessage *source_of(struct wf_op *op, const struct wf_alert *a,
                                         const Wf__PageReason *why)
{
    struct wf_db *db = &op->s->db;

    switch (why ? why->kind : WF__PAGE_REASON_KIND__UNSPECIFIED) {
    case WF__PAGE_REASON_KIND__ON_CALL:
        return wf_thing_find(db, op->arena, &wf_kind_schedule, why->name);
    case WF__PAGE_REASON_KIND__TEAM_MEMBER:
    case WF__PAGE_REASON_KIND__TEAM_OWNER:
        return wf_thing_find(db, op->arena, &wf_kind_team, why->name);
    case WF__PAGE_REASON_KIND__NAMED:
        return why->step > 0 ? wf_thing_find(db, op->arena, &wf_kind_policy, a->service->policy)
                             : &a->service->base;
    default:
        return &a->service->base;
    }
}

static const char *successor_for(struct wf_op *op, const struct wf_alert_succession *s,
                                 const struct wf_alert *a, const Wf__PagedPerson *p)
{
    const ProtobufCMessage *source = s->by_team ? source_of(op, a, p->reason) : NULL;

    return source ? wf_successor_in(op, s->leaver, source, s->successor) : s->successor;
}

// Somebody whom the alert has reached already is not paged again.
static void pass_on(struct wf_op *op, struct wf_alert *a, Wf__PagedPerson *leaver,
                    const char *successor)
{
    static const Wf__PageReason unknown = WF__PAGE_REASON__INIT;
    const Wf__PagedPerson *known = wf_alert_person(a->m, successor);
    Wf__PageReason *why =
        wf_page_reason_copy(op->arena, leaver->reason ? leaver->reason : &unknown);
    Wf__PagedPerson was = *leaver;

    wf_person_apply(leaver, WF_PERSON_ON_RELIEVED);
    wf_person_apply(leaver, WF_PERSON_ON_NOT_NEEDED);
    wf_alert_stop_person(op, a, leaver);
    why->succeeds = was.user;
    why->returned = false;
    if (!known || (!wf_person_is(known, WF_PERSON_CURRENT) && !known->answer) || known->earlier)
        wf_alert_add_beside(op, a, &was, &WF_ONE_CHOSEN(successor, why));
    wf_alert_store(op, a, op->time);
}

void wf_unanswered_alerts_pass_on(struct wf_op *op, const struct wf_alert_succession *s,
                                  int *budget, Wf__RevokeRoleResponse *report)
{
    struct wf_db *db = &op->s->db;
    struct wf_alert a;
    int64_t number = 0;

    while (wf_has_schema(op, WF_SCHEMA_10) &&
           (number = wf_db_int(db, 0,
                               "SELECT alert FROM " WF_PAGED_TO
                               " AND alert > ? ORDER BY alert >> 12, alert",
                               "si", s->leaver, number)) != 0) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        Wf__PagedPerson *p = wf_alert_load(op, number, &a) ? wf_alert_person(a.m, s->leaver) : NULL;
        const char *successor = waits_for(&a, p) ? successor_for(op, s, &a, p) : "";
        if (!*successor) {
            wf_arena_back(op->arena, mark);
            continue;
        }
        wf_held_alerts_report_unanswered(op, a.m, successor, report);
        report->more |= *budget <= 0;
        if (report->more && !op->dry)
            return;
        --*budget;
        if (!report->more)
            pass_on(op, &a, p, successor);
    }
}
