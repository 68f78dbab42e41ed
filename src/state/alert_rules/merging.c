// SPDX-License-Identifier: Apache-2.0
#include "state/alert_rules/merging.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/alerts/alert_requests.h"
#include "state/alerts/decoys.h"
#include "state/escalation/escalation.h"
#include "state/escalation/primary_step.h"
#include "state/alerts/quiet.h"
#include "state/services/restriction.h"
#include "state/services/service.h"

enum { QUIET_MS = 24 * 3600 * 1000 }; // the other one may be forgotten

// Returns an obstacle that also ends a merge when it comes later, or NULL.
static const char *muted(struct wf_op *op, const Wf__Alert *m, const Wf__Alert *other)
{
    if (other->state == WF__ALERT_STATE__SILENCED && !wf_at_primary_step(op, other))
        return "is silenced";
    if (wf_may_be_decoy(op, other))
        return wf_has_schema(op, WF_SCHEMA_5) ? "came from a revoked credential, old settings or "
                                                "a non-member of a restricted team"
                                              : "came from a revoked access or from old settings";
    return other->shadow && !m->shadow ? "is in shadow mode" : NULL;
}

// Returns why the other one cannot page in this one's place, or NULL.
static const char *obstacle(struct wf_op *op, const Wf__Alert *m, const Wf__Alert *other)
{
    if (strcmp(m->id, other->id) == 0)
        return "is the same alert";
    if (other->merged_into[0] != '\0')
        return wf_arena_printf(op->arena, "is a part of %s", other->merged_into);
    if (other->signal->test && !m->signal->test)
        return "is a test";
    return other->urgency > m->urgency ? "has low urgency" : muted(op, m, other);
}

static bool lists(const Wf__Alert *into, const Wf__Alert *m)
{
    for (size_t i = 0; i < into->n_merged; i++)
        if (strcmp(into->merged[i], m->id) == 0)
            return true;
    return false;
}

bool wf_check_alert_merge(struct wf_op *op, const Wf__Alert *m, const Wf__Alert *into)
{
    const char *why = obstacle(op, m, into);

    if (why)
        return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_CANNOT_MERGE, "into", 0,
                            "%s cannot be merged into %s, which %s", m->id, into->id, why);
    return into->n_merged < WF_LINKED_MAX || lists(into, m) ||
           wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "into", WF_LINKED_MAX,
                        "%s has %d merged alerts, as many as it can: snooze this one", into->id,
                        WF_LINKED_MAX);
}

void wf_alert_merge(struct wf_op *op, const Wf__MergeAlertRequest *r)
{
    struct wf_alert a, into;

    if (!wf_need_live_alert(op, r->alert_id, &a) || !wf_need_live_alert(op, r->into, &into) ||
        !wf_check_control(op, r->alert_id, &a, "merge") || !wf_check_alert_merge(op, a.m, into.m))
        return;
    WF_ANSWER(op, Wf__MergeAlertResponse, wf__merge_alert_response__init)->alert = a.m;
    if (strcmp(a.m->merged_into, into.m->id) == 0)
        return;
    wf_alert_say(
        op, &a, op->actor, WF__PAGER_ACTION__LINKED,
        wf_arena_printf(op->arena, "%s merged %s into %s", op->display, a.m->id, into.m->id));
    wf_alert_hush(op, &a);
    a.m->merged_into = into.m->id;
    a.m->state = WF__ALERT_STATE__ACKNOWLEDGED;
    a.m->acknowledged_by = op->actor->name;
    bool spent = into.m->urgency == WF__URGENCY__HIGH && !into.m->escalates_at &&
                 !into.m->ack_ends_at && !into.m->ack_hold && !wf_at_primary_step(op, into.m);
    a.m->ack_ends_at =
        wf_arena_time(op->arena, op->time + (spent ? wf_service_ack_ms(a.service) : QUIET_MS));
    if (!a.m->acknowledged_at)
        a.m->acknowledged_at = wf_arena_time(op->arena, op->time);
    wf_alert_go_on(op, &a);
    wf_quiet_put(op, &a, op->actor, NULL);
    if (!lists(into.m, a.m))
        into.m->merged = wf_arena_grow(op->arena, into.m->merged, into.m->n_merged++,
                                       wf_arena_text(op->arena, a.m->id));
    wf_alert_go_on(op, &into);
}

void wf_merging_end(struct wf_op *op, const Wf__Alert *m)
{
    for (size_t i = 0; i < m->n_merged; i++)
        wf_due_set(op, WF_DUE_MERGED, m->merged[i], op->time);
    op->s->people += m->n_merged;
}

void wf_merging_fall_due(struct wf_op *op, const char *alert)
{
    Wf__Actor by = WF__ACTOR__INIT;
    struct wf_user_row u;
    struct wf_alert a;

    if (!wf_alert_load(op, wf_alert_number(alert), &a) || a.m->resolved_at ||
        a.m->merged_into[0] == '\0')
        return;
    const Wf__Alert *other =
        wf_alert_read(&op->s->db, op->arena, wf_alert_number(a.m->merged_into));
    const char *why = wf_arena_printf(op->arena, "%s is resolved", a.m->merged_into);
    if (other && !other->resolved_at) {
        if ((why = muted(op, a.m, other)))
            wf_alert_begin_again(op, &a, wf_arena_printf(op->arena, "%s %s", other->id, why),
                                 wf_may_be_decoy(op, other));
        return;
    }
    bool trusted = other && !wf_may_be_decoy(op, other) && !wf_may_be_decoy(op, a.m) &&
                   !wf_quiet_is_ending(op, &a);
    // People in a primary pager have no rights over another service's alerts.
    if (trusted && strcmp(other->service, a.m->service) == 0 &&
        op->s->hooks->primary_resolves_others(op, other)) {
        by.name = other->resolved_by;
        by.kind = WF__ACTOR_KIND__SERVICE;
        wf_alert_end(op, &a, &by, why);
        return;
    }
    if (!trusted || !wf_user_find(&op->s->db, other->resolved_by, &u) ||
        u.kind != WF__ACTOR_KIND__USER) {
        wf_alert_begin_again(op, &a, why, wf_quiet_is_ending(op, &a));
        return;
    }
    by.name = other->resolved_by;
    by.kind = WF__ACTOR_KIND__USER;
    by.role = (Wf__Role)u.role;
    if (wf_restricts(op, &a, &by)) { // they could not have resolved this alert
        wf_alert_begin_again(op, &a, why, false);
        return;
    }
    a.m->no_action = other->no_action;
    wf_alert_end(op, &a, &by, why);
}
