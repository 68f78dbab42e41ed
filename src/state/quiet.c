// SPDX-License-Identifier: Apache-2.0
#include "state/quiet.h"

#include <string.h>

#include "state/commanders.h"
#include "state/due.h"
#include "state/escalation.h"
#include "state/grants.h"
#include "state/ledger.h"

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

static void drop(struct wf_op *op, int64_t alert, int64_t grant)
{
    wf_db_run(&op->s->db, "DELETE FROM quiet WHERE alert = ? AND rests_on = ?", "ii", alert, grant);
    release(op, grant);
}

void wf_quiet_put(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by, const char *on)
{
    struct wf_db *db = &op->s->db;
    const Wf__Alert *m = a->m;
    const char *person = *m->service ? "" : by->name;

    if (*m->service
            ? m->state != WF__ALERT_STATE__ACKNOWLEDGED || strcmp(m->acknowledged_by, by->name) != 0
            : m->state == WF__ALERT_STATE__RESOLVED || !wf_alert_person(m, by->name))
        return;
    int64_t before = wf_db_int(db, 0, "SELECT rests_on FROM quiet WHERE alert = ? AND person = ?",
                               "is", a->number, person);
    wf_db_run(db, "REPLACE INTO quiet VALUES(?, ?, ?)", "isi", a->number, person,
              wf_grant_for_quiet(op, by, on));
    release(op, before);
}

void wf_quiet_forget(struct wf_op *op, const struct wf_alert *a)
{
    int64_t grant;

    if (*a->m->service && !a->m->acknowledged_at)
        return;
    while ((grant = wf_db_int(&op->s->db, 0, "SELECT rests_on FROM quiet WHERE alert = ?", "i",
                              a->number)) != 0)
        drop(op, a->number, grant);
}

static void say_why(struct wf_op *op, const struct wf_alert *a, const char *by)
{
    wf_alert_say(op, a, &wf_the_pager, WF__PAGER_ACTION__REOPENED,
                 wf_arena_printf(op->arena, "%s had %s %s with an access that is revoked", by,
                                 a->service ? "acknowledged" : "answered", a->m->id));
}

static void end_acknowledgement(struct wf_op *op, struct wf_alert *a, const char *by)
{
    if (a->m->state != WF__ALERT_STATE__ACKNOWLEDGED || strcmp(a->m->acknowledged_by, by) != 0)
        return;
    say_why(op, a, by);
    // Its own row takes the first step: those rows take turns with other services.
    a->m->ack_ends_at = wf_arena_time(op->arena, op->time);
    wf_alert_store(op, a, op->time);
}

// Calls all again who have no answer now. One commander who comes is enough.
static void end_answer(struct wf_op *op, struct wf_alert *a, const char *by)
{
    Wf__Alert *m = a->m;
    Wf__PagedPerson *p = wf_alert_person(m, by);
    struct wf_chosen again = {0};

    if (!p || !p->answer)
        return;
    say_why(op, a, by);
    p->answer = WF__ANSWER__UNSPECIFIED;
    p->answered_at = NULL;
    m->acknowledged_by = "";
    for (size_t i = 0; i < m->n_people; i++) {
        p = m->people[i];
        if (p->answer == WF__ANSWER__ACKNOWLEDGE ||
            (p->answer == WF__ANSWER__SNOOZE && !m->for_commander))
            m->acknowledged_by = p->user;
        else if (!p->answer && p->paged_at && !p->rules_done_at)
            wf_choose(op->arena, &again, &p->user, 1, p->why);
    }
    m->state = *m->acknowledged_by ? WF__ALERT_STATE__ACKNOWLEDGED : WF__ALERT_STATE__TRIGGERED;
    if (m->for_commander && *m->acknowledged_by)
        again.n = 0;
    else if (m->for_commander)
        wf_commander_call_resume(op, m);
    if (again.n > 0)
        wf_alert_call(op, a, &wf_the_pager, &again);
    else
        wf_alert_go_on(op, a);
}

void wf_quiet_fall_due(struct wf_op *op, const char *number)
{
    int64_t grant = wf_due_number(number), alert = first_of(op, grant);
    const char *by = wf_grant_orphaned_quiet(op, grant);
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_alert a;

    if (!by || alert == 0)
        return;
    do {
        drop(op, alert, grant);
        if (wf_alert_load(op, alert, &a))
            (*a.m->service ? end_acknowledgement : end_answer)(op, &a, by);
        wf_arena_back(op->arena, mark);
    } while ((alert = first_of(op, grant)) != 0 && op->work++ < WF_DUE_STEP);
    if (alert != 0) // the rest keeps its place
        wf_due_set(op, WF_DUE_QUIET, number, op->due_at);
}
