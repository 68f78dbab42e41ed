// SPDX-License-Identifier: Apache-2.0
#include "state/dry_run.h"

#include "base/limits/previews.h"
#include "state/apply.h"
#include "state/change_plan.h"
#include "state/changes/changes.h"
#include "state/core/reader.h"
#include "state/core/rows.h"
#include "state/preview/consequences.h"

void wf_dry_run_refuse(struct wf_arena *a, Wf__PreviewChangesResponse *r, uint32_t code,
                       const char *reason, const char *field, const char *message)
{
    Wf__Consequence *m = WF_NEW(a, Wf__Consequence, wf__consequence__init);

    m->kind = WF__CONSEQUENCE_KIND__REFUSED;
    m->severity = WF__CONSEQUENCE_SEVERITY__ERROR;
    m->status_code = code;
    m->refusal = WF_NEW(a, Wf__Violation, wf__violation__init);
    m->refusal->reason = wf_arena_text(a, reason ? reason : "");
    m->refusal->field = wf_arena_text(a, field);
    m->refusal->message = wf_arena_text(a, message);
    r->consequences = wf_arena_grow(a, r->consequences, r->n_consequences++, m);
    r->total++;
}

static int try_command(struct wf_state *s, const struct wf_dry_command *command,
                       Wf__PreviewChangesResponse *out, struct wf_err *err)
{
    s->results.len = 0;
    s->planning->caller = command->caller;
    int rc = wf_apply_command(s, command->packed, 0, err);
    if (rc != WF_OK || (rc = wf_db_fault(&s->db, err)) != WF_OK)
        return wf_wrap(err, rc, "cannot try the changes on a copy of the data");
    if (s->planning->limit->over(s->planning->limit->ctx))
        return wf_fail(err, WF_DEADLINE_EXCEEDED,
                       "the dry run took too long: try fewer changes at once");
    const Wf__Result *r =
        wf_arena_unpack(&s->arena, &wf__result__descriptor, s->results.len, s->results.data);
    for (size_t i = 0; r->code != WF_OK && i < r->n_messages; i++) {
        const Wf__Violation *v = i < r->detail->n_violations ? r->detail->violations[i] : NULL;
        const char *field = wf_arena_printf(&s->arena, "%s%s%s", command->position,
                                            v && *command->position ? "." : "", v ? v->field : "");
        wf_dry_run_refuse(s->planning->arena, out, r->code, v ? v->reason : r->detail->reason,
                          field, r->messages[i]);
    }
    return WF_OK;
}

static int try_all(struct wf_state *s, const struct wf_dry_run *run,
                   Wf__PreviewChangesResponse **out, struct wf_err *err)
{
    Wf__PreviewChangesResponse r = WF__PREVIEW_CHANGES_RESPONSE__INIT;
    struct wf_op op = {.s = s, .arena = &s->arena, .time = s->meta.time};
    struct wf_survey before = {0}, after = {0};
    int rc = wf_survey_take(&before, &op, err);

    // The caller's recent change sets would only make the real one wait.
    wf_db_run(&s->db, "DELETE FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_CHANGES);
    for (size_t i = 0; i < run->n && rc == WF_OK && r.total == 0; i++)
        rc = try_command(s, run->commands[i], &r, err);
    if (rc == WF_OK && r.total == 0 && (rc = wf_survey_take(&after, &op, err)) == WF_OK) {
        wf_survey_follow_renames(&before, &after);
        wf_consequences_find(&op, &before, &after, &r);
        r.total = (uint32_t)r.n_consequences;
        r.n_consequences = MIN(r.n_consequences, WF_CONSEQUENCES_SHOWN);
        r.shift_report = s->planning->shift_report;
    }
    *out = wf_arena_clone(s->planning->arena, &r.base);
    wf_survey_free(&before);
    wf_survey_free(&after);
    return rc;
}

int wf_state_dry_run(struct wf_state_reader *r, const struct wf_dry_run *run,
                     Wf__PreviewChangesResponse **out, struct wf_err *err)
{
    struct wf_change_order planning = {.arena = &r->arena, .limit = run->limit};
    struct wf_state *s;
    int rc = wf_state_scratch_copy(&s, r, &planning, run->now, err);

    if (rc != WF_OK)
        return rc;
    rc = try_all(s, run, out, err);
    wf_state_close(s);
    return rc;
}
