// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/held_alerts.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/state.h"
#include "state/auth/grants.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/oncall/shifts.h"
#include "state/escalation/escalation.h"
#include "state/forecast/next_step.h"

enum { SHOWN = 20 };

// The candidates after that alert: those whose acknowledgement has a grant of the user (state/alerts/quiet.h).
static sqlite3_stmt *acknowledged_by(struct wf_db *db, const char *user, int64_t after)
{
    return wf_db_query(db,
                       "SELECT alert FROM grants CROSS JOIN quiet ON rests_on = n WHERE maker = ?"
                       " AND kind = ? AND person = '' AND alert > ? ORDER BY alert",
                       "sii", user, (int64_t)WF_GRANT_QUIET, after);
}

// An alert that shares its group's acknowledgement follows the group's first alert.
static bool is_held_by(const Wf__Alert *m, const char *user)
{
    return m && m->state == WF__ALERT_STATE__ACKNOWLEDGED && !m->group_ack_ends_at &&
           strcmp(m->acknowledged_by, user) == 0;
}

static Wf__HeldAlert *entry_for(struct wf_arena *a, const Wf__Alert *m)
{
    Wf__HeldAlert *entry = WF_NEW(a, Wf__HeldAlert, wf__held_alert__init);

    entry->id = m->id;
    entry->summary = m->signal->summary;
    entry->urgent = m->urgency == WF__URGENCY__HIGH;
    return entry;
}

static Wf__HeldAlert *describe(struct wf_op *op, Wf__Alert restarted)
{
    Wf__HeldAlert *held = entry_for(op->arena, &restarted);

    restarted.step = restarted.round = 0;
    restarted.n_people = 0;
    struct wf_chosen paged =
        wf_forecast_next_step(&op->s->db, op->arena, &restarted, NULL, op->time).paged;
    held->pages = paged.user;
    held->n_pages = paged.n;
    return held;
}

// Other responses are stored, and so must not quote alerts.
static bool is_preview(const struct wf_op *op)
{
    return (op->dry || op->s->planning) && wf_has_schema(op, WF_SCHEMA_9);
}

void wf_held_alerts_report(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *report)
{
    struct wf_db *db = &op->s->db;
    int64_t first;

    if (!is_preview(op) || wf_rows_numbers(db, acknowledged_by(db, user, 0), &first, 1) == 0)
        return;
    while (wf_shifts_catch_up_next(op, op->time)) // a change set has put them off
        continue;
    for (sqlite3_stmt *q = acknowledged_by(db, user, 0); wf_db_next(db, q);) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        const Wf__Alert *m = wf_alert_read(db, op->arena, sqlite3_column_int64(q, 0));
        if (is_held_by(m, user) && report->alert_count++ < SHOWN)
            report->alerts =
                wf_arena_grow(op->arena, report->alerts, report->n_alerts++, describe(op, *m));
        else
            wf_arena_back(op->arena, mark);
    }
}

void wf_held_alerts_report_unanswered(struct wf_op *op, const Wf__Alert *m, const char *successor,
                                      Wf__RevokeRoleResponse *report)
{
    if (!is_preview(op) || report->alert_count++ >= SHOWN)
        return;
    Wf__HeldAlert *entry = entry_for(op->arena, m);

    entry->unanswered = true;
    entry->pages = wf_arena_grow(op->arena, NULL, entry->n_pages++, (void *)successor);
    report->alerts = wf_arena_grow(op->arena, report->alerts, report->n_alerts++, entry);
}

// The timer's ID is the last alert that was looked at, a slash, and the user.
static void release_after(struct wf_op *op, const char *user, int64_t alert)
{
    wf_due_set(op, WF_DUE_OFFBOARDING,
               wf_arena_printf(op->arena, "%lld/%s", (long long)alert, user), op->time);
}

void wf_held_alerts_release_soon(struct wf_op *op, const char *user)
{
    release_after(op, user, 0);
}

bool wf_held_alerts_fall_due(struct wf_op *op, const char *id)
{
    const char *slash = strchr(id, '/');
    int64_t alerts[WF_DUE_STEP];
    struct wf_user_row u;
    struct wf_alert a;

    if (!slash)
        return false;
    if (!wf_user_find(&op->s->db, slash + 1, &u) || !u.deactivated || u.held)
        return true;
    size_t n =
        wf_rows_numbers(&op->s->db, acknowledged_by(&op->s->db, u.name, strtoll(id, NULL, 10)),
                        alerts, WF_DUE_STEP);
    for (size_t i = 0; i < n; i++, op->work++) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        if (wf_alert_load(op, alerts[i], &a) && is_held_by(a.m, u.name)) {
            wf_alert_rewind(op, &a, wf_arena_printf(op->arena, "%s was deactivated", u.name));
            wf_alert_store(op, &a, op->time);
        }
        wf_arena_back(op->arena, mark);
    }
    if (n == WF_DUE_STEP)
        release_after(op, u.name, alerts[n - 1]);
    return true;
}
