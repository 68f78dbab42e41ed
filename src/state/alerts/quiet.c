// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/quiet.h"

#include <string.h>

#include "base/limits/state.h"
#include "state/auth/grants.h"
#include "state/core/due.h"
#include "state/core/db/rows.h"
#include "state/responders/commanders.h"
#include "state/alerts/decoys.h"
#include "state/escalation/escalation.h"
#include "state/alerts/ledger.h"
#include "state/self_monitoring/operators.h"
#include "state/escalation/person_state.h"
#include "state/outages/place_holds.h"

// The rows of a service's alert. A call has one for each person who has answered.
#define ACKNOWLEDGED ""
#define SHAPED       " shaped " // and the number of its grant
#define STEERED      " steered"
#define ACCEPTED     " accepted"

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

static int64_t grant_of(struct wf_op *op, const struct wf_alert *a, const char *part)
{
    return wf_db_int(&op->s->db, 0, "SELECT rests_on FROM quiet WHERE alert = ? AND person = ?",
                     "is", a->number, part);
}

static void put(struct wf_op *op, const struct wf_alert *a, const char *part, const Wf__Actor *by,
                const char *on)
{
    int64_t before = grant_of(op, a, part);

    wf_db_run(&op->s->db, "REPLACE INTO quiet VALUES(?, ?, ?)", "isi", a->number, part,
              wf_grant_for_quiet(op, by, on));
    release(op, before);
}

void wf_quiet_put(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by, const char *on)
{
    const Wf__Alert *m = a->m;

    if (m->state == WF__ALERT_STATE__RESOLVED)
        return;
    const Wf__PagedPerson *p = wf_alert_person(m, by->name);
    bool snoozed = *m->service ? m->snoozed : p && p->answer == WF__ANSWER__SNOOZE;
    if ((snoozed || *m->merged_into) && strcmp(m->acknowledged_by, by->name) == 0 &&
        by->role != WF__ROLE__ADMIN)
        wf_operators_note_suppression(op, m, by->name, snoozed ? "snoozed" : "merged");
    if (!*m->service && p)
        put(op, a, by->name, by, on);
    else if (*m->service && m->state != WF__ALERT_STATE__ACKNOWLEDGED)
        put(op, a, STEERED, by, on);
    else if (*m->service && strcmp(m->acknowledged_by, by->name) == 0)
        put(op, a, ACKNOWLEDGED, by, on);
}

bool wf_quiet_inherit(struct wf_op *op, const struct wf_alert *a, int64_t from)
{
    int64_t grant = grant_of(op, &(struct wf_alert){.number = from}, ACKNOWLEDGED);
    int64_t before = grant_of(op, a, ACKNOWLEDGED);

    if (grant == 0 || wf_grant_orphaned_quiet(op, grant))
        return false;
    wf_db_run(&op->s->db, "REPLACE INTO quiet VALUES(?, ?, ?)", "isi", a->number, ACKNOWLEDGED,
              grant);
    release(op, before);
    return true;
}

void wf_quiet_accepted(struct wf_op *op, const struct wf_alert *a)
{
    put(op, a, ACCEPTED, op->actor, NULL);
}

static const char *shaped(struct wf_op *op, int64_t grant)
{
    return wf_arena_printf(op->arena, SHAPED "%lld", (long long)grant);
}

void wf_quiet_shaped(struct wf_op *op, const struct wf_alert *a)
{
    int64_t grant = wf_grant_for_quiet(op, op->actor, NULL);

    wf_db_run(&op->s->db, "REPLACE INTO quiet VALUES(?, ?, ?)", "isi", a->number, shaped(op, grant),
              grant);
}

sqlite3_stmt *wf_quiet_shapers(struct wf_db *db, int64_t alert)
{
    return wf_db_query(db,
                       "SELECT maker FROM quiet CROSS JOIN grants ON n = rests_on"
                       " WHERE alert = ? AND person GLOB '" SHAPED "*' ORDER BY person",
                       "i", alert);
}

bool wf_quiet_is_shaped(struct wf_op *op, const struct wf_alert *a)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM quiet WHERE alert = ? AND person GLOB '" SHAPED "*'", "i",
                     a->number);
}

const char *wf_quiet_revoked_shaper(struct wf_op *op, int64_t alert)
{
    return wf_rows_text(&op->s->db, op->arena,
                        wf_db_query(&op->s->db,
                                    "SELECT maker FROM quiet CROSS JOIN grants ON n = rests_on"
                                    " WHERE alert = ? AND person GLOB '" SHAPED
                                    "*' AND orphan ORDER BY person",
                                    "i", alert));
}

bool wf_quiet_is_ending(struct wf_op *op, const struct wf_alert *a)
{
    return wf_grant_orphaned_quiet(op, grant_of(op, a, ACKNOWLEDGED)) != NULL;
}

void wf_quiet_forget(struct wf_op *op, const struct wf_alert *a)
{
    int64_t grant;

    while ((grant = wf_db_int(&op->s->db, 0, "SELECT rests_on FROM quiet WHERE alert = ?", "i",
                              a->number)) != 0)
        drop(op, a->number, grant);
}

static void say_why(struct wf_op *op, const struct wf_alert *a, const char *by, const char *did)
{
    wf_alert_say(op, a, &wf_the_pager, WF__PAGER_ACTION__REOPENED,
                 wf_arena_printf(op->arena, "%s had %s %s with an access that is revoked", by, did,
                                 a->m->id));
}

static void end_for_service(struct wf_op *op, struct wf_alert *a, int64_t grant, const char *by)
{
    Wf__Alert *m = a->m;

    if (m->state == WF__ALERT_STATE__ACKNOWLEDGED && strcmp(m->acknowledged_by, by) == 0 &&
        grant_of(op, a, ACKNOWLEDGED) == grant) {
        say_why(op, a, by, "acknowledged");
        if (wf_has_schema(op, WF_SCHEMA_4)) // no incident or maintenance may extend it
            wf_alert_rewind(op, a, "its acknowledgement has ended");
        else
            m->ack_ends_at = wf_arena_time(op->arena, op->time);
    } else if (m->state == WF__ALERT_STATE__TRIGGERED && grant_of(op, a, STEERED) == grant) {
        wf_alert_rewind(
            op, a,
            wf_arena_printf(op->arena, "%s had passed it on with an access that is revoked", by));
    }
    if (grant_of(op, a, shaped(op, grant)) == grant) {
        wf_decoy_revoked(op, a, by);
        wf_decoy_mover_revoked(op, a);
    }
    // Its own row takes the first step: those rows take turns with other services.
    wf_alert_store(op, a, op->time);
}

static const Wf__PageReason *same_reason(struct wf_op *op, const Wf__PagedPerson *p)
{
    const Wf__PageReason *why =
        wf_page_reason_of(p, wf_arena_alloc(op->arena, sizeof(struct wf_page_reason_buffer)));

    // A redacted sentence may have no typed value. As a role without a kind, it stays as it is.
    return why ? why : WF_PAGE_REASON(op->arena, UNSPECIFIED, .role = p->why);
}

// Calls all again who have no answer now. One commander who comes is enough.
static void end_answer(struct wf_op *op, struct wf_alert *a, const char *by)
{
    Wf__Alert *m = a->m;
    Wf__PagedPerson *p = wf_alert_person(m, by);
    struct wf_chosen again = {0};

    if (!p || !p->answer)
        return;
    say_why(op, a, by, "answered");
    wf_person_respond(p, WF__ANSWER__UNSPECIFIED, NULL);
    m->acknowledged_by = "";
    for (size_t i = 0; i < m->n_people; i++) {
        p = m->people[i];
        if (p->answer == WF__ANSWER__ACKNOWLEDGE ||
            (p->answer == WF__ANSWER__SNOOZE && !m->for_commander))
            m->acknowledged_by = p->user;
        else if (!p->answer && p->paged_at && !p->rules_done_at)
            wf_choose_targets(&op->s->db, op->arena, &again, &p->user, 1, same_reason(op, p));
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
        bool there = wf_alert_load(op, alert, &a) && !a.m->group_ack_ends_at;
        const char *accepted = wf_rows_text(
            &op->s->db, op->arena,
            wf_db_query(&op->s->db,
                        "SELECT name FROM marks WHERE kind = ? AND part = 'alert' AND n = ?", "ii",
                        (int64_t)WF_MARK_ACCEPTED, alert));
        if (wf_cause_is_place(alert))
            wf_place_hold_revoked(op, alert);
        else if (accepted)
            wf_due_by(op, WF_DUE_ACCEPTED, accepted, op->time);
        else if (there && *a.m->service)
            end_for_service(op, &a, grant, by);
        else if (there)
            end_answer(op, &a, by);
        drop(op, alert, grant);
        wf_arena_back(op->arena, mark);
    } while ((alert = first_of(op, grant)) != 0 && op->work++ < WF_DUE_STEP);
    if (alert != 0) // the rest keeps its place
        wf_due_set(op, WF_DUE_QUIET, number, op->due_at);
}
