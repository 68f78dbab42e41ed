// SPDX-License-Identifier: Apache-2.0
#include "state/quiet.h"

#include <string.h>

#include "state/due.h"
#include "state/escalation.h"
#include "state/grants.h"
#include "state/ledger.h"

static int64_t grant_of(struct wf_op *op, int64_t alert)
{
    return wf_db_int(&op->s->db, 0, "SELECT rests_on FROM quiet WHERE alert = ?", "i", alert);
}

// Returns 0 if the grant has no alert.
static int64_t first_of(struct wf_op *op, int64_t grant)
{
    return wf_db_int(&op->s->db, 0, "SELECT alert FROM quiet WHERE rests_on = ? ORDER BY alert",
                     "i", grant);
}

static void release(struct wf_op *op, int64_t grant)
{
    if (grant != 0 && first_of(op, grant) == 0)
        wf_grant_forget_quiet(op, grant);
}

void wf_quiet_put(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by, const char *on)
{
    if (a->m->state != WF__ALERT_STATE__ACKNOWLEDGED || !*a->m->service)
        return;
    int64_t before = grant_of(op, a->number), grant = wf_grant_for_quiet(op, by, on);
    wf_db_run(&op->s->db, "REPLACE INTO quiet VALUES(?, ?)", "ii", a->number, grant);
    release(op, before);
}

void wf_quiet_forget(struct wf_op *op, int64_t alert)
{
    int64_t grant = grant_of(op, alert);

    wf_db_run(&op->s->db, "DELETE FROM quiet WHERE alert = ?", "i", alert);
    release(op, grant);
}

static void end(struct wf_op *op, int64_t alert, const char *by)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_alert a;

    wf_quiet_forget(op, alert);
    if (wf_alert_load(op, alert, &a) && a.m->state == WF__ALERT_STATE__ACKNOWLEDGED &&
        strcmp(a.m->acknowledged_by, by) == 0) {
        wf_alert_say(op, &a, &wf_the_pager, WF__PAGER_ACTION__REOPENED,
                     wf_arena_printf(op->arena,
                                     "%s had acknowledged %s with an access that is revoked", by,
                                     a.m->id));
        // Its own row takes the first step: those rows give way to other services.
        a.m->ack_ends_at = wf_arena_time(op->arena, op->time);
        wf_alert_store(op, &a, op->time);
    }
    wf_arena_back(op->arena, mark);
}

void wf_quiet_fall_due(struct wf_op *op, const char *number)
{
    int64_t grant = wf_due_number(number), alert = first_of(op, grant);
    const char *by = wf_grant_orphaned_quiet(op, grant);

    if (!by || alert == 0)
        return;
    do
        end(op, alert, by);
    while ((alert = first_of(op, grant)) != 0 && op->work++ < WF_DUE_STEP);
    if (alert != 0) // the rest keeps its place for one turn, and then goes behind all that is due
        wf_due_set(op, WF_DUE_QUIET, number,
                   op->time - op->due_at < WF_TURN_MS ? op->due_at : op->time);
}
