// SPDX-License-Identifier: Apache-2.0
// Finds the open alerts that page somebody at once, because their escalation policy is edited or replaced.
#include <string.h>

#include "state/core/db/rows.h"
#include "state/escalation/policy_edit.h"
#include "state/policies/policy.h"
#include "state/services/service.h"
#include "query/preview/comparison.h"

enum { ALERTS_SHOWN = 5, USERS_SHOWN = 20 };

struct findings {
    struct wf_survey_diff *c;
    Wf__Consequence *pages, *restarts;
};

static void add_user(struct wf_arena *a, Wf__Consequence *m, const char *user)
{
    for (size_t i = 0; i < m->n_after; i++)
        if (strcmp(m->after[i], user) == 0)
            return;
    if (m->n_after < USERS_SHOWN)
        m->after = wf_arena_grow(a, m->after, m->n_after++, wf_arena_text(a, user));
}

static void add_alert(struct wf_survey_diff *c, Wf__Consequence **found, Wf__ConsequenceKind kind,
                      const Wf__Alert *alert, const struct wf_chosen *paged)
{
    struct wf_arena *a = c->op->arena;
    Wf__Consequence *m = *found = *found ? *found : wf_consequence_add(c, kind, false);

    if (alert->urgency == WF__URGENCY__HIGH)
        m->severity = WF__CONSEQUENCE_SEVERITY__WARNING;
    if (m->alert_count++ < ALERTS_SHOWN)
        m->alert_ids =
            wf_arena_grow(a, m->alert_ids, m->n_alert_ids++, wf_arena_text(a, alert->id));
    for (size_t i = 0; i < paged->n; i++)
        add_user(a, m, paged->user[i]);
}

// Whether the alert's policy is the one that is being compared, or was; or else its service's own.
static bool is_concerned(const struct wf_survey_diff *c, const struct wf_alert *a)
{
    if (strcmp(c->was->kind, "service") == 0)
        return strcmp(a->m->policy, a->service->policy) != 0;
    return strcmp(c->is ? a->service->policy : a->m->policy, c->was->name) == 0;
}

static void judge_alert(struct findings *f, struct wf_arena *scratch, int64_t number, int64_t print)
{
    struct wf_op *op = f->c->op;
    struct wf_db *db = &op->s->db;
    struct wf_alert a = {.number = number, .m = wf_alert_read(db, scratch, number), .print = print};

    if (!a.m || a.m->shadow || !wf_alert_follows_steps(a.m))
        return;
    a.service = wf_service_with_policy(
        db, scratch, (void *)wf_thing_find(db, scratch, &wf_kind_service, a.m->service),
        a.m->policy);
    const Wf__Policy *policy = wf_policy_of(db, scratch, a.service);
    if (!a.service || !is_concerned(f->c, &a) || print == wf_policy_print(scratch, policy))
        return;
    struct wf_policy_edit edit = wf_policy_edit_plan(db, scratch, &a, policy, op->time);
    for (size_t i = 0; !edit.former && edit.paged.n == 0 && i < policy->n_steps; i++)
        wf_policy_people(db, scratch, policy, i, op->time, a.m->urgency, &edit.paged);
    if (edit.paged.n > 0 && edit.former)
        add_alert(f->c, &f->pages, KIND(OPEN_ALERTS_PAGE), a.m, &edit.paged);
    else if (edit.paged.n > 0)
        add_alert(f->c, &f->restarts, KIND(OPEN_ALERTS_RESTART), a.m, &edit.paged);
}

// The query selects each alert's number and print.
static void judge_alerts(struct wf_survey_diff *c, sqlite3_stmt *q)
{
    struct findings f = {.c = c};
    struct wf_arena scratch;

    wf_arena_init_sure(&scratch);
    while (!c->limit->over(c->limit->ctx) && wf_db_next(&c->op->s->db, q)) {
        judge_alert(&f, &scratch, sqlite3_column_int64(q, 0), sqlite3_column_int64(q, 1));
        wf_arena_reset(&scratch);
    }
    wf_db_done(q);
    wf_arena_free(&scratch);
}

#define OPEN_ALERTS "SELECT id, print FROM open_alerts o CROSS JOIN alerts USING(id)"

void wf_find_alerts_paged_by_policy(struct wf_survey_diff *c)
{
    struct wf_arena *a = c->op->arena;
    int64_t print = wf_policy_print(a, (Wf__Policy *)c->was->thing);

    if (!c->is || print != wf_policy_print(a, (Wf__Policy *)c->is->thing))
        judge_alerts(
            c, wf_db_query(&c->op->s->db, OPEN_ALERTS " WHERE print = ? ORDER BY id", "i", print));
}

void wf_find_alerts_paged_by_service(struct wf_survey_diff *c)
{
    const Wf__Service *was = (void *)c->was->thing, *is = (void *)c->is->thing;

    if (strcmp(was->policy, is->policy) != 0)
        judge_alerts(c, wf_db_query(&c->op->s->db,
                                    OPEN_ALERTS " WHERE o.owner = ? AND print <> 0 ORDER BY id",
                                    "s", is->name));
}
