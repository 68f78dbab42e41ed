// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/shift_report.h"

#include <glib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/schedules.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/hooks.h"
#include "state/core/methods.h"
#include "state/core/db/rows.h"
#include "state/oncall/cover_parts.h"
#include "state/oncall/followers.h"
#include "state/oncall/shift_journal.h"
#include "state/oncall/shift_sweep.h"
#include "state/oncall/time_off.h"

enum {
    CHANGES_SHOWN = 10,
    OMITTED_SHOWN = 100,
    // Schedules beyond these bounds are only named. The response is stored for retries, and the
    // consensus thread does the work: several hundred weekly rotations, or five hourly ones.
    BYTES_MAX = 48 * 1024,
    WORK_MAX = 4 * WF_HANDOVERS_MAX,
};

struct wf_impacts {
    struct wf_arena arena; // a change set rewinds the command's arena after each part
    struct wf_shift_changes changes;
    size_t work;
};

// --- before the command -------------------------------------------------------------------------

static void start(struct wf_op *op)
{
    if (op->impacts)
        return;
    op->impacts = wf_arena_calloc(op->arena, 1, sizeof *op->impacts);
    wf_arena_init_sure(&op->impacts->arena);
    STAILQ_INIT(&op->impacts->changes.schedules);
    STAILQ_INIT(&op->impacts->changes.policies);
    op->impacts->changes.period.from = INT64_MAX;
}

static const struct wf_coverage *evaluate(struct wf_op *op, const char *schedule)
{
    if (op->impacts->work > WORK_MAX)
        return NULL;
    const struct wf_coverage *c = wf_shifts_evaluate(op, &op->impacts->arena, schedule);
    op->impacts->work += c->work;
    return c;
}

static void watch(struct wf_op *op, const char *schedule)
{
    struct wf_watched *w;

    start(op);
    if (!schedule)
        return;
    STAILQ_FOREACH(w, &op->impacts->changes.schedules, link)
    if (strcmp(w->name, schedule) == 0)
        return;
    w = wf_arena_calloc(&op->impacts->arena, 1, sizeof *w);
    w->name = wf_arena_text(&op->impacts->arena, schedule);
    w->before = evaluate(op, schedule);
    STAILQ_INSERT_TAIL(&op->impacts->changes.schedules, w, link);
}

static void watch_with_followers(struct wf_op *op, const Wf__Schedule *s)
{
    watch(op, s ? s->name : NULL);
    for (const char *name = ""; s && (name = wf_follower_after(op, s->name, name));)
        watch(op, name);
}

// eligible: the user can be on call after the request.
static void watch_user(struct wf_op *op, const char *user, bool eligible)
{
    const char **schedules;

    start(op);
    if (eligible == wf_may_hold(op, user, WF__INCIDENT_ROLE__UNSPECIFIED))
        return;
    for (size_t i = 0, n = wf_shifts_schedules_of(op, user, &schedules); i < n; i++)
        watch(op, schedules[i]);
}

static void watch_policy(struct wf_op *op, const char *policy)
{
    struct wf_watched *w = wf_arena_calloc(&op->impacts->arena, 1, sizeof *w);

    w->name = wf_arena_text(&op->impacts->arena, policy);
    STAILQ_INSERT_TAIL(&op->impacts->changes.policies, w, link);
}

// Only a change set has a report for policies. Their own responses have the field "conflicts".
static void watch_steps(struct wf_op *op, const Wf__Policy *p,
                        const Google__Protobuf__FieldMask *mask)
{
    bool changed = !mask;

    for (size_t i = 0; mask && i < mask->n_paths; i++)
        changed = changed || strcmp(mask->paths[i], "steps") == 0;
    if (op->impacts && p && changed)
        watch_policy(op, p->name);
}

// Watches the policies in which a successor replaces the user: by name, or in one of the user's teams.
static void watch_succession(struct wf_op *op, const Wf__RevokeRoleRequest *r)
{
    struct wf_db *db = &op->s->db;

    if (!*r->successor || !wf_has_schema(op, WF_SCHEMA_4))
        return;
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT thing FROM named WHERE user = ?1 AND kind = ?2 UNION SELECT p.thing FROM named t"
        " CROSS JOIN named p ON p.user = 'team/' || t.thing AND p.kind = ?2"
        " WHERE t.user = ?1 AND t.kind = ?3 ORDER BY 1",
        "sii", r->name, (int64_t)WF__CONFIG_CHANGED__THING_POLICY,
        (int64_t)WF__CONFIG_CHANGED__THING_TEAM);
    while (wf_db_next(db, q))
        watch_policy(op, wf_db_text(q, 0));
}

static const char *schedule_of_override(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;

    return wf_rows_text(db, op->arena,
                        wf_db_query(db, "SELECT schedule FROM overrides WHERE id = ?", "i",
                                    (int64_t)wf_id_number("ovr-", id)));
}

static void watch_accepted(struct wf_op *op, const Wf__AcceptShiftRequest *r)
{
    struct wf_db *db = &op->s->db;
    Wf__Override **requests = NULL;

    watch(op, schedule_of_override(op, r->id));
    if (!wf_is_time_off_id(op, r->id))
        return;
    const Wf__TimeOff *t = wf_time_off_find(db, op->arena, r->id);
    for (size_t i = 0, n = t ? wf_time_off_requests(op, t, &requests) : 0; i < n; i++)
        watch(op, requests[i]->schedule);
}

// TakePager needs no schedule name if there is only one schedule.
static const char *first_schedule(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    return wf_rows_text(db, op->arena,
                        wf_db_query(db, "SELECT name FROM things WHERE kind = ? ORDER BY name", "i",
                                    (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE));
}

void wf_shift_report_prepare(struct wf_op *op)
{
    const Wf__Command *c = op->cmd;

    if (!wf_has_schema(op, WF_SCHEMA_3))
        return;
    switch (c->request_case) {
    case WF__COMMAND__REQUEST_APPLY_CHANGES:
        if (c->apply_changes->n_batch == 0) // PlanChanges reports on all batches
            start(op);
        break;
    case WF__COMMAND__REQUEST_CONFIRM_DEACTIVATIONS: // each offboarding adds its schedules
        if (wf_has_schema(op, WF_SCHEMA_10))
            start(op);
        break;
    case WF__COMMAND__REQUEST_CREATE_SCHEDULE:
        watch(op, c->create_schedule->schedule ? c->create_schedule->schedule->name : NULL);
        break;
    case WF__COMMAND__REQUEST_UPDATE_SCHEDULE:
        watch_with_followers(op, c->update_schedule->schedule);
        break;
    case WF__COMMAND__REQUEST_DELETE_SCHEDULE:
        watch(op, c->delete_schedule->name);
        break;
    case WF__COMMAND__REQUEST_CREATE_OVERRIDE:
        watch(op, c->create_override->override ? c->create_override->override->schedule : NULL);
        break;
    case WF__COMMAND__REQUEST_DELETE_OVERRIDE:
        watch(op, schedule_of_override(op, c->delete_override->id));
        break;
    case WF__COMMAND__REQUEST_ACCEPT_SHIFT:
        watch_accepted(op, c->accept_shift);
        break;
    case WF__COMMAND__REQUEST_TAKE_PAGER:
        watch(op, *c->take_pager->schedule ? c->take_pager->schedule : first_schedule(op));
        break;
    case WF__COMMAND__REQUEST_GRANT_ROLE:
        watch_user(op, c->grant_role->name,
                   c->grant_role->kind != WF__ACTOR_KIND__SERVICE &&
                       wf_role_suffices(c->grant_role->role, WF__ROLE__RESPONDER));
        break;
    case WF__COMMAND__REQUEST_REVOKE_ROLE:
        watch_user(op, c->revoke_role->name, false);
        watch_succession(op, c->revoke_role);
        break;
    case WF__COMMAND__REQUEST_CREATE_POLICY:
        watch_steps(op, c->create_policy->policy, NULL);
        break;
    case WF__COMMAND__REQUEST_UPDATE_POLICY:
        watch_steps(op, c->update_policy->policy, c->update_policy->update_mask);
        break;
    default:
        break;
    }
}

void wf_shift_report_rename(struct wf_op *op, const char *from, const char *to)
{
    struct wf_watched *w;

    wf_shift_journal_rename(op, from, to);
    if (!op->impacts)
        return;
    STAILQ_FOREACH(w, &op->impacts->changes.schedules, link)
    if (strcmp(w->name, from) == 0)
        w->name = wf_arena_text(&op->impacts->arena, to);
}

// --- the comparison -----------------------------------------------------------------------------

static void add_time(struct wf_arena *a, Google__Protobuf__Duration **sum, int64_t ms)
{
    if (*sum)
        ms += wf_duration_ms(*sum);
    else
        *sum = wf_arena_alloc(a, sizeof **sum);
    wf_duration_init(*sum, ms);
}

static Wf__UserImpact *impact_on(struct wf_arena *a, Wf__ScheduleImpact *m, const char *user,
                                 wf_unix_ms at)
{
    for (size_t i = 0; i < m->n_users; i++)
        if (strcmp(m->users[i]->user, user) == 0)
            return m->users[i];
    Wf__UserImpact *u = WF_NEW(a, Wf__UserImpact, wf__user_impact__init);
    u->user = user;
    u->first_change_at = wf_arena_time(a, at);
    m->users = wf_arena_grow(a, m->users, m->n_users++, u);
    return u;
}

// Counts the sweep's period for the users who are on call on that side only. users: by their numbers there.
static void count_period(struct wf_arena *a, Wf__ScheduleImpact *m, const struct wf_shift_sweep *s,
                         bool after, Wf__UserImpact **users)
{
    wf_people rest = s->sides[after].only;

    for (unsigned i = 0; rest; i++, rest >>= 1) {
        if (!(rest & 1))
            continue;
        if (!users[i])
            users[i] = impact_on(a, m, s->sides[after].c->names[i], s->at);
        add_time(a, after ? &users[i]->gained : &users[i]->lost, s->until - s->at);
    }
}

// Widens *differing to the periods in which other people are on call.
static void compare_shifts(struct wf_arena *a, Wf__ScheduleImpact *m,
                           const struct wf_coverage *before, const struct wf_coverage *after,
                           struct wf_period *differing)
{
    Wf__UserImpact *users[2][WF_PEOPLE_MAX] = {};
    struct wf_shift_sweep s;

    wf_shift_sweep_begin(&s, before, after, wf_timestamp_ms(m->compared->starts_at));
    while (wf_shift_sweep_next(&s)) {
        count_period(a, m, &s, false, users[0]);
        count_period(a, m, &s, true, users[1]);
        *differing = (struct wf_period){MIN(differing->from, s.at), MAX(differing->until, s.until)};
        if (!before->exists || m->change_count++ >= CHANGES_SHOWN)
            continue;
        Wf__ShiftChange *c = WF_NEW(a, Wf__ShiftChange, wf__shift_change__init);
        c->starts_at = wf_arena_time(a, s.at);
        c->ends_at = wf_arena_time(a, s.until);
        c->n_before = wf_coverage_names(a, before, s.sides[0].who, &c->before);
        c->n_after = wf_coverage_names(a, after, s.sides[1].who, &c->after);
        m->changes = wf_arena_grow(a, m->changes, m->n_changes++, c);
    }
}

static bool has_swap(const struct wf_coverage *c, size_t n, const char *id)
{
    for (size_t i = 0; i < n; i++)
        if (c->overrides[i].m->swap && strcmp(c->overrides[i].m->swap->id, id) == 0)
            return true;
    return false;
}

// c is NULL when a dry run compares the results of several commands.
static bool cancels_swap(const Wf__Command *c, const Wf__Override *half)
{
    return c && c->request_case == WF__COMMAND__REQUEST_DELETE_OVERRIDE &&
           (strcmp(c->delete_override->id, half->id) == 0 ||
            strcmp(c->delete_override->id, half->swap->other_half) == 0);
}

static void compare_overrides(const struct wf_op *op, struct wf_arena *a, Wf__ScheduleImpact *m,
                              const struct wf_coverage *before, const struct wf_coverage *after)
{
    for (size_t i = 0; i < before->n_overrides; i++) {
        const struct wf_override_effect *was = &before->overrides[i];
        const Wf__SwapHalf *swap = was->m->swap;
        bool swap_ends = swap && !has_swap(after, after->n_overrides, swap->id);
        if (swap_ends && (has_swap(before, i, swap->id) || cancels_swap(op->cmd, was->m)))
            continue;
        // An override that the request itself deletes is no side effect.
        int64_t remaining = after->exists && !swap_ends ? was->ms : 0;
        for (size_t k = 0; k < after->n_overrides; k++) {
            const struct wf_override_effect *is = &after->overrides[k];
            // Nor is it one if a request is accepted in part: its other hours become new requests.
            bool accepted = was->m->offered && !is->m->offered && wf_has_schema(op, WF_SCHEMA_4);
            if (strcmp(is->m->id, was->m->id) == 0 && !accepted)
                remaining = is->ms;
        }
        if (remaining >= was->ms && !swap_ends)
            continue;
        Wf__OverrideImpact *o = WF_NEW(a, Wf__OverrideImpact, wf__override_impact__init);
        o->override = was->m;
        o->swap_ends = swap_ends;
        o->override->reason = "";
        add_time(a, &o->lost, MAX(0, was->ms - remaining));
        if (remaining > 0)
            add_time(a, &o->remaining, remaining);
        m->overrides = wf_arena_grow(a, m->overrides, m->n_overrides++, o);
    }
}

// Returns who stays on call if the request has made an edit wait for the next handoff, or NULL.
static Wf__Shift *kept_shift(const struct wf_op *op, struct wf_arena *a,
                             const struct wf_coverage *before, const struct wf_coverage *after)
{
    if (after->kept_until <= op->time || after->kept_until == before->kept_until)
        return NULL;
    Wf__Shift *s = WF_NEW(a, Wf__Shift, wf__shift__init);
    s->starts_at = wf_arena_time(a, op->time);
    s->ends_at = wf_arena_time(a, after->kept_until);
    s->n_users = wf_coverage_names(
        a, after, wf_coverage_at(after, op->time, &(wf_unix_ms){INT64_MAX}), &s->users);
    return s;
}

Wf__ScheduleImpact *wf_shift_impact(const struct wf_op *op, struct wf_arena *a,
                                    const struct wf_coverage *before,
                                    const struct wf_coverage *after, struct wf_period *differing)
{
    Wf__ScheduleImpact *m = WF_NEW(a, Wf__ScheduleImpact, wf__schedule_impact__init);

    if (!before->exists && !after->exists)
        return m;
    m->compared = WF_NEW(a, Wf__TimeSpan, wf__time_span__init);
    m->compared->starts_at = wf_arena_time(a, op->time);
    m->compared->ends_at = wf_arena_time(a, MIN(before->ends, after->ends));
    compare_shifts(a, m, before, after, differing);
    compare_overrides(op, a, m, before, after);
    m->n_never_on_call = wf_coverage_names(a, after, after->never_on_call, &m->never_on_call);
    m->kept = kept_shift(op, a, before, after);
    return m;
}

// Only an edit waits for a handoff. Other commands are in effect at once, also if they change a kept shift.
static bool edits_rules(const struct wf_op *op)
{
    return op->cmd->request_case == WF__COMMAND__REQUEST_UPDATE_SCHEDULE ||
           op->cmd->request_case == WF__COMMAND__REQUEST_APPLY_CHANGES;
}

// Returns NULL if there is nothing to report.
static Wf__ScheduleImpact *compare(struct wf_op *op, struct wf_watched *w,
                                   const struct wf_coverage *after)
{
    Wf__ScheduleImpact *m =
        wf_shift_impact(op, &op->impacts->arena, w->before, after, &op->impacts->changes.period);

    if (!m->compared)
        return NULL;
    if (!edits_rules(op))
        m->kept = NULL;
    m->schedule = w->name;
    w->after = after;
    w->differs = m->n_users > 0;
    return m->n_users + m->n_overrides + m->n_never_on_call > 0 || m->kept ? m : NULL;
}

// Adds the schedules whose shifts the command has rewritten, although wf_shift_report_prepare() did not foresee it.
static void watch_rewritten(struct wf_op *op)
{
    g_autoptr(GHashTable) known = g_hash_table_new(g_str_hash, g_str_equal);
    struct wf_watched *w;

    STAILQ_FOREACH(w, &op->impacts->changes.schedules, link)
    g_hash_table_add(known, (void *)w->name);
    for (size_t i = 0; op->journal && i < op->journal->n_entries; i++) {
        static const struct wf_coverage no_overrides = {};
        const struct wf_journal_entry *e = op->journal->entries[i];
        if (g_hash_table_contains(known, e->name))
            continue;
        w = wf_arena_calloc(&op->impacts->arena, 1, sizeof *w);
        w->name = e->name;
        w->before = &no_overrides;
        STAILQ_INSERT_TAIL(&op->impacts->changes.schedules, w, link);
    }
}

// The messages compare with the shifts that were stored, so the report does too.
static void use_stored_shifts(struct wf_op *op, struct wf_watched *w)
{
    const struct wf_journal_entry *e = wf_shift_journal_find(op, w->name);

    if (!e)
        return;
    struct wf_coverage *stored = wf_shifts_before(op, &op->impacts->arena, e);
    stored->overrides = w->before->overrides;
    stored->n_overrides = w->before->n_overrides;
    stored->kept_until = w->before->kept_until;
    w->before = stored;
}

static Wf__ShiftReport *build_report(struct wf_op *op)
{
    struct wf_arena *a = &op->impacts->arena;
    Wf__ShiftReport *r = WF_NEW(a, Wf__ShiftReport, wf__shift_report__init);
    struct wf_watched *w;
    size_t bytes = 0;

    op->impacts->work = 0;
    watch_rewritten(op);
    r->omitted_schedules = wf_arena_calloc(a, OMITTED_SHOWN, sizeof *r->omitted_schedules);
    STAILQ_FOREACH(w, &op->impacts->changes.schedules, link)
    {
        const struct wf_coverage *after =
            w->before && bytes < BYTES_MAX ? evaluate(op, w->name) : NULL;
        if (after)
            use_stored_shifts(op, w);
        Wf__ScheduleImpact *m = after ? compare(op, w, after) : NULL;
        if (!after && r->omitted_count++ < OMITTED_SHOWN)
            r->omitted_schedules[r->n_omitted_schedules++] = w->name;
        if (!m)
            continue;
        bytes += wf__schedule_impact__get_packed_size(m);
        r->schedules = wf_arena_grow(a, r->schedules, r->n_schedules++, m);
    }
    if (wf_has_schema(op, WF_SCHEMA_4))
        op->s->hooks->conflicts_report(op, &op->impacts->changes, r);
    return wf_arena_clone(op->arena, &r->base);
}

static bool wants_notifications(const Wf__Command *c)
{
    return (c->request_case == WF__COMMAND__REQUEST_CREATE_SCHEDULE &&
            c->create_schedule->notify) ||
           (c->request_case == WF__COMMAND__REQUEST_UPDATE_SCHEDULE && c->update_schedule->notify);
}

// A change set has decided in wf_shift_report_prepare(): its batches have no report.
static bool needs_unforeseen_report(const struct wf_op *op)
{
    return op->response && op->journal && op->journal->n_entries > 0 &&
           op->cmd->request_case != WF__COMMAND__REQUEST_APPLY_CHANGES &&
           protobuf_c_message_descriptor_get_field_by_name(op->response->descriptor,
                                                           "shift_report");
}

void wf_shift_report_finish(struct wf_op *op)
{
    ProtobufCMessage *response = (ProtobufCMessage *)(uintptr_t)op->response;

    if (needs_unforeseen_report(op))
        start(op);
    if (!op->impacts)
        return;
    if (response && op->result.code == WF_OK) {
        Wf__ShiftReport *report = build_report(op);
        *(Wf__ShiftReport **)wf_field_at(response, "shift_report") = report;
        if (!wf_has_schema(op, WF_SCHEMA_10) && wants_notifications(op->cmd))
            op->s->hooks->notify_shift_changes(op, report);
    }
    wf_arena_free(&op->impacts->arena);
    op->impacts = NULL;
}
