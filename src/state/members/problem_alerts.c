// SPDX-License-Identifier: Apache-2.0
#include "state/members/problem_alerts.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "base/text/span.h"
#include "state/core/events/audit.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/self_monitoring/operators.h"
#include "state/self_monitoring/owners.h"
#include "state/alerts/quiet.h"

enum { KEY_MAX = 512, DAY_S = 86400, ACCEPTED_MAX_S = 90 * DAY_S, LISTED_MAX = 500 };

static void open_problem(struct wf_op *op, const Wf__LastingProblem *p)
{
    const Wf__Alert *open =
        wf_alert_read(&op->s->db, op->arena, wf_owners_find(&op->s->db, p->key));
    Wf__Signal s = wf_owners_new_signal(p->key, p->urgent, p->summary);

    if (wf_is_self_alert(open) && open->signal->ticket != s.ticket)
        wf_owners_resolve(op, p->key, p->urgent ? "it is urgent now" : "it is no longer urgent");
    s.details = p->details;
    s.runbook_text = p->runbook;
    wf_owners_open(op, &s, NULL, p->subjects, p->n_subjects);
}

void wf_problems_note(struct wf_op *op, const Wf__ProblemsCommand *c)
{
    wf_need_range(op, "lasting", c->n_lasting, 0, WF_PROBLEMS_BATCH);
    wf_need_range(op, "ended", c->n_ended, 0, WF_PROBLEMS_BATCH);
    wf_need_range(op, "working", c->n_working, 0, WF_WORKING_BATCH);
    for (size_t i = 0; wf_fits(op) && i < c->n_lasting; i++) {
        wf_need_line(op, "key", c->lasting[i]->key, 1, KEY_MAX);
        wf_need_line(op, "summary", c->lasting[i]->summary, 1, WF_SUMMARY_MAX);
        wf_need_range(op, "subjects", c->lasting[i]->n_subjects, 0, WF_PROBLEM_SUBJECTS_MAX);
    }
    if (!wf_fits(op))
        return;
    for (size_t i = 0; i < c->n_working; i++)
        wf_mark_set(&op->s->db, WF_MARK_WORKED, c->working[i], "", 1);
    for (size_t i = 0; i < c->n_ended; i++)
        wf_owners_resolve(op, c->ended[i], "the problem has ended");
    for (size_t i = 0; i < c->n_lasting; i++)
        open_problem(op, c->lasting[i]);
}

// --- accepting ---

static bool need_problem(struct wf_op *op, const char *id, struct wf_alert *a)
{
    if (!wf_is_operator(op, op->actor)) {
        wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
                  "only an admin, or somebody whom the self-monitoring policy pages now, can "
                  "accept a problem");
        return false;
    }
    if (!wf_need_alert(op, id, a))
        return false;
    if (!wf_is_self_alert(a->m))
        return wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT,
                         "%s is not a self-monitoring alert: snooze or silence it instead",
                         a->m->id);
    if (a->m->resolved_at &&
        wf_mark(&op->s->db, WF_MARK_ACCEPTED, a->m->signal->key, "alert") != a->number)
        return wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT,
                         "%s is resolved: if its problem still exists, accept its next alert",
                         a->m->id);
    return true;
}

void wf_problem_accept(struct wf_op *op, const Wf__AcceptProblemRequest *r)
{
    struct wf_db *db = &op->s->db;
    struct wf_alert a;
    int64_t ms;

    if (!wf_need_duration(op, "duration", r->duration, DAY_S, 0, ACCEPTED_MAX_S, &ms) ||
        !need_problem(op, r->alert_id, &a))
        return;
    const char *key = a.m->signal->key;
    const char *sentence =
        ms > 0 ? wf_arena_printf(op->arena, "%s accepted the problem of %s for %s", op->display,
                                 a.m->id, WF_SPAN(ms))
               : wf_arena_printf(op->arena, "%s no longer accepts the problem of %s", op->display,
                                 a.m->id);
    WF_ANSWER(op, Wf__AcceptProblemResponse, wf__accept_problem_response__init)->accepted_until =
        wf_arena_time(op->arena, op->time + ms);
    if (!a.m->resolved_at && ms == 0)
        return;
    wf_cluster_event(op, WF__CLUSTER_ACTION__PROBLEM_ACCEPTED, "", a.m->id, sentence);
    if (ms == 0) {
        wf_problem_acceptance_ends(op, key);
        return;
    }
    wf_due_set(op, WF_DUE_ACCEPTED, key, op->time + ms);
    wf_mark_set(db, WF_MARK_ACCEPTED, key, "alert", a.number);
    wf_mark_set(db, WF_MARK_ACCEPTED, key, "urgent", !a.m->signal->ticket);
    if (!a.m->resolved_at)
        wf_alert_end(op, &a, op->actor,
                     wf_arena_printf(op->arena, "its problem is accepted for %s", WF_SPAN(ms)));
    wf_quiet_accepted(op, &a);
}

// Retention may delete the alert before its acceptance ends, and a redaction may remove its key.
static Wf__Alert *accepted_alert(struct wf_db *db, struct wf_arena *a, const char *key)
{
    int64_t resolved = wf_mark(db, WF_MARK_ACCEPTED, key, "resolved");
    int64_t number = resolved ? resolved : wf_mark(db, WF_MARK_ACCEPTED, key, "alert");
    Wf__Alert *m = wf_alert_read(db, a, number);

    if (!m) {
        m = WF_NEW(a, Wf__Alert, wf__alert__init);
        m->id = wf_alert_id(a, number);
        m->signal = wf_arena_alloc(a, sizeof *m->signal);
        *m->signal =
            wf_owners_new_signal(key, wf_mark(db, WF_MARK_ACCEPTED, key, "urgent") != 0,
                                 wf_arena_printf(a, "An accepted problem still exists: %s", key));
    }
    m->signal->key = key;
    return m;
}

void wf_problem_acceptance_ends(struct wf_op *op, const char *key)
{
    const Wf__Alert *m = accepted_alert(&op->s->db, op->arena, key);

    wf_owners_end_acceptance(op, key);
    if (!op->s->alone) // without a quorum, nobody knows whether it still exists
        wf_owners_open(op, m->signal, m->redacted ? NULL : m->worded_from, NULL, 0);
}

// --- reading ---

static void prepend(struct wf_arena *a, struct wf_problem_alert **first, Wf__Alert *m,
                    wf_unix_ms accepted_until)
{
    struct wf_problem_alert *p = wf_arena_alloc(a, sizeof *p);

    *p = (struct wf_problem_alert){m, accepted_until, .next = *first};
    *first = p;
}

int wf_state_problem_alerts(struct wf_state_reader *r, struct wf_arena *a,
                            struct wf_problem_alert **first, struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    sqlite3_stmt *q = wf_db_query(r->db,
                                  "SELECT id FROM open_alerts WHERE owner IN (?, ?)"
                                  " AND (instr(key, '/') OR key = 'disks') LIMIT ?",
                                  "ssi", WF_OWNERS_CALLER, WF_OWNERS_SERVICE, (int64_t)LISTED_MAX);

    *first = NULL;
    while (wf_db_next(r->db, q)) {
        Wf__Alert *m = wf_alert_read(r->db, a, sqlite3_column_int64(q, 0));
        if (wf_is_self_alert(m))
            prepend(a, first, m, 0);
    }
    q = wf_db_query(r->db, "SELECT name FROM marks WHERE kind = ? AND part = 'alert' LIMIT ?", "ii",
                    (int64_t)WF_MARK_ACCEPTED, (int64_t)LISTED_MAX);
    while (wf_db_next(r->db, q)) {
        const char *key = wf_arena_text(a, wf_db_text(q, 0));
        prepend(a, first, accepted_alert(r->db, a, key), wf_due_at(r->db, WF_DUE_ACCEPTED, key));
    }
    return wf_reader_end(r, begun, WF_OK, err);
}

bool wf_state_has_worked(struct wf_state_reader *r, const char *subject)
{
    struct wf_err ignored; // the next query reports a damaged state
    bool worked = wf_mark(r->db, WF_MARK_WORKED, subject, "") != 0;

    (void)wf_reader_finish(r, WF_OK, &ignored);
    return worked;
}
