// SPDX-License-Identifier: Apache-2.0
#include "query/incident/assigned_tasks.h"

#include <stdint.h>
#include <string.h>

#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/private_texts.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/incident/incident.h"
#include "state/incident/tasks.h"
#include "state/postmortems/actions.h"

// A task's key has its incident in the upper half, and its number in the lower half.
static sqlite3_stmt *select_below(struct wf_db *db, const char *user, int64_t key)
{
    return wf_db_query(db,
                       "SELECT incident, number, title, at FROM tasks t INDEXED BY tasks_assigned"
                       " WHERE owner = ? AND closed = 0 AND (incident, number) < (?, ?)"
                       " AND NOT EXISTS(SELECT 1 FROM drills WHERE incident = t.incident"
                       " AND director = '') ORDER BY incident DESC, number DESC",
                       "sii", user, key >> 32, key & UINT32_MAX);
}

// Returns the task of the current row, or NULL if its incident cannot be read.
static Wf__AssignedTask *task_of_row(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q,
                                     const char *user)
{
    const Wf__Incident *inc = wf_incident_read(db, a, (uint64_t)sqlite3_column_int64(q, 0), false);

    if (!inc)
        return NULL;
    Wf__AssignedTask *row = WF_NEW(a, Wf__AssignedTask, wf__assigned_task__init);
    row->incident_id = inc->id;
    row->incident_title = wf_is_private(inc) ? inc->title_placeholder : inc->title;
    row->visibility = inc->visibility;
    row->task = WF_NEW(a, Wf__Task, wf__task__init);
    row->task->number = (uint32_t)sqlite3_column_int64(q, 1);
    row->task->title = wf_arena_text(a, wf_db_text(q, 2));
    row->task->owner = user;
    row->task->updated_at = wf_arena_time(a, sqlite3_column_int64(q, 3));
    wf_task_describe(db, a, (uint64_t)sqlite3_column_int64(q, 0), row->task);
    return row;
}

size_t wf_assigned_tasks(struct wf_db *db, struct wf_arena *a, const char *user, size_t max,
                         Wf__AssignedTask ***out)
{
    size_t n = 0;

    *out = (Wf__AssignedTask **)wf_arena_calloc(a, max + 1, sizeof(void *));
    if (!*user || wf_schema_version(db) < WF_SCHEMA_9)
        return 0;
    sqlite3_stmt *q = select_below(db, user, INT64_MAX);
    while (n < max && wf_db_next(db, q)) {
        Wf__AssignedTask *row = task_of_row(db, a, q, user);
        if (row && row->visibility != WF__INCIDENT_VISIBILITY__PRIVATE)
            (*out)[n++] = row;
    }
    wf_db_done(q);
    return n;
}

size_t wf_assigned_tasks_in(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                            const char *user, Wf__Task ***out)
{
    size_t n = 0, all = *user ? wf_tasks_open(db, a, wf_incident_number(inc->id), out) : 0;

    for (size_t i = 0; i < all; i++)
        if (strcmp((*out)[i]->owner, user) == 0)
            (*out)[n++] = (*out)[i];
    return n;
}

int wf_query_assigned_tasks(struct wf_state_reader *r, const Wf__ListAssignedTasksRequest *req,
                            ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListAssignedTasksResponse *answer =
        WF_NEW(&r->arena, Wf__ListAssignedTasksResponse, wf__list_assigned_tasks_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    *out = &answer->base;
    if (rc != WF_OK || !*req->user || wf_schema_version(r->db) < WF_SCHEMA_9)
        return rc;
    answer->tasks = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = select_below(r->db, req->user, page.below);
    while (wf_db_next(r->db, q)) {
        Wf__AssignedTask *row = task_of_row(r->db, &r->arena, q, req->user);
        if (!row ||
            !wf_page_take(&page, &row->base, sqlite3_column_int64(q, 0) << 32 | row->task->number))
            break;
        answer->tasks[answer->n_tasks++] = row;
    }
    wf_db_done(q);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    return WF_OK;
}
