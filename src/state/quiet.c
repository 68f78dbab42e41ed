// SPDX-License-Identifier: Apache-2.0
#include "state/quiet.h"

#include <string.h>

#include "proto/names.h"
#include "state/commanders.h"
#include "state/due.h"
#include "state/episodes.h"
#include "state/escalation.h"
#include "state/grants.h"
#include "state/lease.h"
#include "state/ledger.h"
#include "state/owners.h"

// The rows of a service's alert. A call has one for each person who has answered.
#define ACKNOWLEDGED ""
#define SHAPED       " shaped " // and the number of its grant
#define STEERED      " steered"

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
    if (!*m->service && wf_alert_person(m, by->name))
        put(op, a, by->name, by, on);
    else if (*m->service && m->state != WF__ALERT_STATE__ACKNOWLEDGED)
        put(op, a, STEERED, by, on);
    else if (*m->service && strcmp(m->acknowledged_by, by->name) == 0)
        put(op, a, ACKNOWLEDGED, by, on);
}

static const char *shaped(struct wf_op *op, int64_t grant)
{
    return wf_arena_printf(op->arena, SHAPED "%lld", (long long)grant);
}

void wf_quiet_shaped(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by)
{
    Wf__Alert *m = a->m;

    if (by->kind == WF__ACTOR_KIND__NODE)
        return;
    if (by == op->actor) {
        int64_t grant = wf_grant_for_quiet(op, by, NULL);
        wf_db_run(&op->s->db, "REPLACE INTO quiet VALUES(?, ?, ?)", "isi", a->number,
                  shaped(op, grant), grant);
        return;
    }
    for (size_t i = 0; i < m->n_routing_key_ids; i++)
        if (strcmp(m->routing_key_ids[i], by->name) == 0)
            return;
    m->routing_key_ids = wf_arena_grow(op->arena, m->routing_key_ids, m->n_routing_key_ids,
                                       wf_arena_text(op->arena, by->name));
    m->n_routing_key_ids++;
}

bool wf_quiet_may_be_decoy(struct wf_op *op, const Wf__Alert *m)
{
    for (size_t i = 0; i < m->n_routing_key_ids; i++)
        if (wf_orphaned(&op->s->db, m->routing_key_ids[i]))
            return true;
    return m->doubted || wf_orphaned(&op->s->db, m->signal->key);
}

bool wf_quiet_is_shaped(struct wf_op *op, const struct wf_alert *a)
{
    return a->m->doubted || a->m->n_routing_key_ids > 0 ||
           wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM quiet WHERE alert = ? AND person GLOB '" SHAPED "*'", "i",
                     a->number);
}

static bool says_the_same(const Wf__Signal *a, const Wf__Signal *b)
{
    bool same = a->severity == b->severity && a->n_labels == b->n_labels &&
                strcmp(a->summary, b->summary) == 0 && strcmp(a->source, b->source) == 0;

    for (size_t i = 0; same && i < a->n_labels; i++)
        same = strcmp(a->labels[i]->name, b->labels[i]->name) == 0 &&
               strcmp(a->labels[i]->value, b->labels[i]->value) == 0;
    return same;
}

void wf_quiet_fired(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, const Wf__Signal *s,
                    bool replaces)
{
    Wf__Alert *m = a->m;

    if (m->doubted)
        m->n_routing_key_ids = 0;
    if (s != m->signal && !says_the_same(s, m->signal))
        m->other_summary = (replaces ? m->signal : s)->summary;
    m->doubted = false;
    if (replaces)
        wf_quiet_shaped(op, a, by);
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

// A true firing may have been only counted. The alert's labels stay, and silences, routes and
// groups go by them. So a person must look.
static void page_in_other_words(struct wf_op *op, struct wf_alert *a)
{
    enum { HALF = WF_SUMMARY_MAX / 2 - 2 };
    Wf__Alert *m = a->m;

    wf_owners_wake(op, "access/doubted",
                   wf_arena_printf(op->arena,
                                   "%s came from an access that is revoked, and may hide a "
                                   "true alert. So may others: see watchfire alert list",
                                   m->id));
    if (strcmp(m->other_summary, m->signal->summary) != 0) // nobody knows which is true
        m->signal->summary =
            wf_arena_printf(op->arena, "%s / %s", wf_arena_cut(op->arena, m->other_summary, HALF),
                            wf_arena_cut(op->arena, m->signal->summary, HALF));
    m->other_summary = "";
    wf_alert_rewind(op, a, "it was sent in other words, too");
}

static void doubt(struct wf_op *op, struct wf_alert *a, const char *why)
{
    Wf__Alert *m = a->m;

    wf_alert_note(op, a, WF__PAGER_ACTION__DOUBTED,
                  wf_arena_printf(op->arena, "%s: its next firing pages", why));
    m->doubted = true;
    wf_episode_over(op, m, op->time, op->time); // fronts leave no repeat out
    if (m->leased) {
        wf_lease_drop(op, a->number);
        m->leased = false;
        m->held_at = wf_arena_time(op->arena, op->time); // it has not been idle
    }
}

static void doubt_revoked(struct wf_op *op, struct wf_alert *a, const char *by)
{
    doubt(op, a, wf_arena_printf(op->arena, "was sent by %s with an access that is revoked", by));
    if (*a->m->other_summary)
        page_in_other_words(op, a);
}

void wf_quiet_source_changed(struct wf_op *op, int64_t alert)
{
    struct wf_alert a;

    if (!wf_alert_load(op, alert, &a) || a.m->doubted)
        return;
    doubt(op, &a, "came from settings that have changed");
    wf_alert_store(op, &a, op->time);
}

void wf_quiet_check_keys(struct wf_op *op, struct wf_alert *a)
{
    for (size_t i = 0; i < a->m->n_routing_key_ids && (!a->m->doubted || *a->m->other_summary);
         i++) {
        const char *key = a->m->routing_key_ids[i];
        if (!wf_db_int(&op->s->db, 0, "SELECT 1 FROM routing_keys WHERE id = ?", "i",
                       (int64_t)wf_id_number("key-", key)))
            doubt_revoked(op, a, key);
    }
}

static void end_for_service(struct wf_op *op, struct wf_alert *a, int64_t grant, const char *by)
{
    Wf__Alert *m = a->m;

    if (m->state == WF__ALERT_STATE__ACKNOWLEDGED && strcmp(m->acknowledged_by, by) == 0 &&
        grant_of(op, a, ACKNOWLEDGED) == grant) {
        say_why(op, a, by, "acknowledged");
        m->ack_ends_at = wf_arena_time(op->arena, op->time);
    } else if (m->state == WF__ALERT_STATE__TRIGGERED && grant_of(op, a, STEERED) == grant) {
        wf_alert_rewind(
            op, a,
            wf_arena_printf(op->arena, "%s had passed it on with an access that is revoked", by));
    }
    if (grant_of(op, a, shaped(op, grant)) == grant)
        doubt_revoked(op, a, by);
    // Its own row takes the first step: those rows take turns with other services.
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
    say_why(op, a, by, "answered");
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
        bool there = wf_alert_load(op, alert, &a);
        if (there && *a.m->service)
            end_for_service(op, &a, grant, by);
        else if (there)
            end_answer(op, &a, by);
        drop(op, alert, grant);
        wf_arena_back(op->arena, mark);
    } while ((alert = first_of(op, grant)) != 0 && op->work++ < WF_DUE_STEP);
    if (alert != 0) // the rest keeps its place
        wf_due_set(op, WF_DUE_QUIET, number, op->due_at);
}
