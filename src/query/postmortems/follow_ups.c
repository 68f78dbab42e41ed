// SPDX-License-Identifier: Apache-2.0
#include "query/postmortems/follow_ups.h"

#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/private_texts.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/postmortems/actions.h"

#define TASK_COLUMNS "t.incident, t.number, t.title, t.owner, t.closed, t.at"

// A page's key is an action item's ID, or else FIRST_TASK plus a task's incident and number.
static const int64_t FIRST_TASK = INT64_C(1) << 56;
enum { NUMBER_BITS = 24 };

static Wf__Action *task_of_row(struct wf_arena *a, sqlite3_stmt *q)
{
    Wf__Action *x = WF_NEW(a, Wf__Action, wf__action__init);
    bool closed = sqlite3_column_int(q, 4) != 0;

    x->incident_id = wf_arena_printf(a, "INC-%lld", sqlite3_column_int64(q, 0));
    x->task_number = (uint32_t)sqlite3_column_int64(q, 1);
    x->title = wf_arena_text(a, wf_db_text(q, 2));
    x->owner = wf_arena_text(a, wf_db_text(q, 3));
    x->state = closed ? WF__ACTION_STATE__DONE : WF__ACTION_STATE__OPEN;
    x->closed_at = closed ? wf_arena_time(a, sqlite3_column_int64(q, 5)) : NULL;
    return x;
}

void wf_follow_ups_add_tasks(struct wf_db *db, struct wf_arena *a, Wf__Postmortem *p)
{
    if (wf_schema_version(db) < WF_SCHEMA_10)
        return;
    Wf__Action **all = (Wf__Action **)wf_arena_calloc(a, p->n_actions + WF_TASKS_MAX, sizeof *all);
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT " TASK_COLUMNS " FROM tasks t WHERE incident = ?"
                                  " AND action_number = 0 AND moved_to = 0"
                                  " AND (closed = 0 OR at > ?) ORDER BY number LIMIT ?",
                                  "iii", (int64_t)wf_incident_number(p->incident_id),
                                  wf_timestamp_ms(p->resolved_at), (int64_t)WF_TASKS_MAX);

    for (size_t i = 0; i < p->n_actions; i++)
        all[i] = p->actions[i];
    p->actions = all;
    while (wf_db_next(db, q))
        all[p->n_actions++] = task_of_row(a, q);
}

struct listing {
    struct wf_state_reader *r;
    const Wf__ListActionsRequest *q;
    struct wf_page page;
    Wf__ListActionsResponse *answer;
};

static void list_actions(struct listing *l)
{
    struct wf_db *db = l->r->db;
    int64_t states = l->q->overdue ? 0
                     : l->q->all   ? WF__ACTION_STATE__DROPPED
                                   : WF__ACTION_STATE__OPEN;
    int64_t after = wf_db_int(db, 0, "SELECT due_at FROM actions WHERE id = ?", "i", l->page.below);
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT doc, id, state <= ?3 AND ?4 IN ('', owner)"
        " AND NOT (?5 AND EXISTS(SELECT 1 FROM drills WHERE incident = actions.id / 1000))"
        " FROM actions WHERE (due_at, id) > (?1, ?2) ORDER BY due_at, id",
        "iiisi", after, l->page.below, states, l->q->owner, (int64_t)l->q->without_drills);

    for (int seen = 0; wf_db_next(db, q) && !(l->page.more = seen == WF_SCAN_ROWS); seen++) {
        Wf__Action *x = sqlite3_column_int(q, 2)
                            ? wf_row_doc(db, &l->r->arena, &wf__action__descriptor, q)
                            : NULL;
        if (!x || (*l->q->team && strcmp(x->team, l->q->team) != 0)) {
            l->page.last = sqlite3_column_int64(q, 1);
            continue;
        }
        if (!wf_page_take(&l->page, &x->base, sqlite3_column_int64(q, 1)))
            break;
        wf_action_complete(db, &l->r->arena, x);
        l->answer->actions[l->answer->n_actions++] = x;
    }
    wf_db_done(q);
}

// `after` is the last task's key without FIRST_TASK, or 0.
static void list_tasks(struct listing *l, int64_t after)
{
    struct wf_db *db = l->r->db;
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT " TASK_COLUMNS ", t.action_number = 0 AND ?3 IN ('', t.owner) AND i.state = 4"
        " AND NOT EXISTS(SELECT 1 FROM drills WHERE incident = t.incident)"
        " FROM tasks t INDEXED BY tasks_open CROSS JOIN incidents i ON i.id = t.incident"
        " WHERE t.closed = 0 AND (t.incident, t.number) > (?1, ?2) ORDER BY t.incident, t.number",
        "iis", after >> NUMBER_BITS, after & ((1 << NUMBER_BITS) - 1), l->q->owner);

    l->page.last = FIRST_TASK + after;
    for (int seen = 0; wf_db_next(db, q) && !(l->page.more = seen == WF_SCAN_ROWS); seen++) {
        int64_t incident = sqlite3_column_int64(q, 0);
        int64_t key = FIRST_TASK + (incident << NUMBER_BITS) + sqlite3_column_int64(q, 1);
        if (!sqlite3_column_int(q, 6) || wf_incident_is_private(db, (uint64_t)incident)) {
            l->page.last = key;
            continue;
        }
        Wf__Action *x = task_of_row(&l->r->arena, q);
        if (!wf_page_take(&l->page, &x->base, key))
            break;
        l->answer->actions[l->answer->n_actions++] = x;
    }
    wf_db_done(q);
}

// A page ends early if few rows fit the filter.
int wf_query_actions(struct wf_state_reader *r, const Wf__ListActionsRequest *q,
                     ProtobufCMessage **out, struct wf_err *err)
{
    struct listing l = {
        .r = r,
        .q = q,
        .answer = WF_NEW(&r->arena, Wf__ListActionsResponse, wf__list_actions_response__init)};
    int rc = wf_page_begin(&l.page, q->page_size, q->page_token, err);

    if (rc != WF_OK)
        return rc;
    bool among_tasks = *q->page_token && l.page.below >= FIRST_TASK;
    l.answer->actions = wf_reader_rows(r, l.page.size);
    if (!among_tasks)
        list_actions(&l);
    if (!l.page.more && q->with_tasks && !q->overdue && !*q->team &&
        wf_schema_version(r->db) >= WF_SCHEMA_10)
        list_tasks(&l, among_tasks ? l.page.below - FIRST_TASK : 0);
    l.answer->next_page_token = wf_page_next(&l.page, &r->arena);
    *out = &l.answer->base;
    return WF_OK;
}
