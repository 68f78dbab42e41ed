// SPDX-License-Identifier: Apache-2.0
#include "state/escalation/no_steps.h"

#include "base/limits/state.h"
#include "state/core/db/marks.h"
#include "state/core/due.h"
#include "state/self_monitoring/owners.h"
#include "state/services/memo.h"
#include "state/services/service.h"

enum { LOOK_MS = 30000 }; // like an undeliverable alert

void wf_no_steps_event(struct wf_op *op, const Wf__Event *e)
{
    const Wf__PagerRecord *r = e->what_case == WF__EVENT__WHAT_PAGER ? e->pager : NULL;

    if (!r || r->action != WF__PAGER_ACTION__NOBODY || r->step != 0 || !*r->service ||
        r->low_urgency || r->shadow || op->s->alone || !wf_has_schema(op, WF_SCHEMA_9))
        return;
    wf_mark_set(&op->s->db, WF_MARK_NO_STEPS, r->service,
                wf_due_id(op, wf_alert_number(r->alert_id)), 1);
    wf_due_by(op, WF_DUE_NO_STEPS, r->service, op->time + LOOK_MS);
}

// True if a real alert like m would still find no step. m is NULL if retention has deleted it.
static bool lacks_steps(struct wf_op *op, const Wf__Service *s, const Wf__Alert *m)
{
    if (!s || !wf_service_is_live(s) || (m && (m->signal->test || m->drill)))
        return false;
    return wf_memo_policy(op, m ? wf_service_as_routed(op, s, m) : s)->m->n_steps == 0;
}

static void tell_operators(struct wf_op *op, const char *key, const Wf__Service *s,
                           const Wf__Alert *m)
{
    const char *summary = wf_arena_printf(
        op->arena, "%s of %s is urgent and paged nobody, because there are no escalation steps",
        m->id, s->name);

    wf_owners_raise(op, key, false, summary,
                    WF_FACTS(.other_id = m->id, .detail = wf_service_as_routed(op, s, m)->policy));
}

// Reports the first of the noted alerts that lacks steps. False if the tick has no time left for that.
static bool report_noted(struct wf_op *op, const char *key, const Wf__Service *s)
{
    static const char next[] =
        "SELECT part FROM marks WHERE kind = ? AND name = ? AND part < 'told'"
        " ORDER BY part";
    struct wf_db *db = &op->s->db;
    int64_t number;

    while ((number = wf_db_int(db, 0, next, "is", (int64_t)WF_MARK_NO_STEPS, s->name)) != 0) {
        const Wf__Alert *m = wf_alert_read(db, op->arena, number);
        wf_mark_set(db, WF_MARK_NO_STEPS, s->name, wf_due_id(op, number), 0);
        if (m && lacks_steps(op, s, m)) {
            wf_mark_set(db, WF_MARK_NO_STEPS, s->name, "told", number);
            tell_operators(op, key, s, m);
            return true;
        }
        if (op->work++ >= WF_DUE_STEP)
            return false;
    }
    return true;
}

void wf_no_steps_fall_due(struct wf_op *op, const char *service)
{
    struct wf_db *db = &op->s->db;
    const Wf__Service *s = wf_memo_service(op, service);
    const char *key = wf_arena_printf(op->arena, "no-steps/%s", service);
    int64_t told = wf_mark(db, WF_MARK_NO_STEPS, service, "told");

    if (told != 0 && !lacks_steps(op, s, wf_alert_read(db, op->arena, told))) {
        wf_owners_resolve(
            op, key,
            wf_arena_printf(op->arena, "%s has an escalation step, or is no longer live", service));
        wf_mark_set(db, WF_MARK_NO_STEPS, service, "told", 0);
    }
    if (s && wf_service_is_live(s) && wf_owners_find(db, key) == 0 && !report_noted(op, key, s)) {
        wf_due_set(op, WF_DUE_NO_STEPS, service, op->time + 1);
        return;
    }
    told = wf_mark(db, WF_MARK_NO_STEPS, service, "told");
    wf_marks_drop(db, WF_MARK_NO_STEPS, service);
    if (wf_owners_find(db, key) == 0)
        return;
    wf_mark_set(db, WF_MARK_NO_STEPS, service, "told", told);
    if (told != 0)
        wf_due_set(op, WF_DUE_NO_STEPS, service, op->time + LOOK_MS);
}
