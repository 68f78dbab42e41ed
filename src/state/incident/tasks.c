// SPDX-License-Identifier: Apache-2.0
#include "state/incident/tasks.h"

#include <inttypes.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "state/auth/access.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"

bool wf_check_task_assignee(struct wf_op *op, const char *owner)
{
    if (owner[0] != '\0' && wf_need_line(op, "owner", owner, 0, WF_USER_NAME_MAX))
        wf_need_recipient(op, "owner", owner, WF__INCIDENT_ROLE__LIAISON);
    if (*owner && wf_fits(op) && op->private_incident != 0 &&
        !wf_incident_has_member(&op->s->db, op->private_incident, owner))
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_PRIVATE_INCIDENT, "owner", 0,
                     "%s cannot read this private incident: add them as a member first",
                     wf_display_name(op, owner));
    return wf_fits(op);
}

static void tell(struct wf_op *op, uint64_t incident, Wf__Task *t, Wf__Event *e)
{
    t->updated_at = wf_arena_time(op->arena, op->time);
    e->task = t;
    wf_event_append(op, incident, e);
}

// before is NULL for a new task. False if the owner should have got a message, and has not.
static bool notify(struct wf_op *op, uint64_t incident, const Wf__Task *before, const Wf__Task *t)
{
    return !wf_has_schema(op, WF_SCHEMA_9) ||
           op->s->hooks->task_notices_send(op, incident, before, t);
}

static int64_t count_open(struct wf_db *db, uint64_t incident)
{
    return wf_db_int(
        db, 0, "SELECT count(*) FROM tasks INDEXED BY tasks_open WHERE incident = ? AND closed = 0",
        "i", (int64_t)incident);
}

uint32_t wf_task_next_number(struct wf_db *db, uint64_t incident)
{
    return 1 + (uint32_t)wf_db_int(db, 0, "SELECT max(number) FROM tasks WHERE incident = ?", "i",
                                   (int64_t)incident);
}

uint32_t wf_task_action(struct wf_db *db, uint64_t incident, uint32_t number)
{
    if (wf_schema_version(db) < WF_SCHEMA_10)
        return 0;
    return (uint32_t)wf_db_int(db, 0,
                               "SELECT action_number FROM tasks WHERE incident = ? AND number = ?",
                               "ii", (int64_t)incident, (int64_t)number);
}

size_t wf_tasks_room(struct wf_db *db, uint64_t incident)
{
    int64_t open = count_open(db, incident);

    return open < WF_TASKS_MAX ? (size_t)(WF_TASKS_MAX - open) : 0;
}

size_t wf_tasks_open(struct wf_db *db, struct wf_arena *a, uint64_t incident, Wf__Task ***out)
{
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT number, title, owner, at FROM tasks INDEXED BY tasks_open"
                                  " WHERE incident = ? AND closed = 0 ORDER BY number",
                                  "i", (int64_t)incident);

    *out = wf_arena_alloc(a, WF_TASKS_MAX * sizeof(void *));
    while (n < WF_TASKS_MAX && wf_db_next(db, q)) {
        Wf__Task *t = WF_NEW(a, Wf__Task, wf__task__init);
        t->number = (uint32_t)sqlite3_column_int64(q, 0);
        t->title = wf_arena_text(a, wf_db_text(q, 1));
        t->owner = wf_arena_text(a, wf_db_text(q, 2));
        t->updated_at = wf_arena_time(a, sqlite3_column_int64(q, 3));
        (*out)[n++] = t;
    }
    wf_db_done(q);
    return n;
}

size_t wf_tasks_without_due_date(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                                 Wf__Task ***out)
{
    size_t n = 0, all = wf_tasks_open(db, a, incident, out);

    for (size_t i = 0; i < all; i++)
        if (wf_task_action(db, incident, (*out)[i]->number) == 0)
            (*out)[n++] = (*out)[i];
    return n;
}

void wf_task_add(struct wf_op *op, const Wf__AddTaskRequest *r)
{
    uint64_t incident = wf_need_incident(op, r->incident_id);

    if (incident == 0)
        return;
    wf_need_line(op, "title", r->title, 1, WF_TITLE_MAX);
    wf_check_task_assignee(op, r->owner);
    if (!wf_fits(op))
        return;
    int64_t open = count_open(&op->s->db, incident);
    int64_t own = wf_db_int(&op->s->db, 0,
                            "SELECT count(*) FROM tasks INDEXED BY tasks_open WHERE incident = ? "
                            "AND closed = 0 AND added_by = ?",
                            "is", (int64_t)incident, op->actor->name);
    if (!wf_need_room(op, "title", open, own, WF_TASKS_MAX))
        return;
    Wf__Task *t = WF_NEW(op->arena, Wf__Task, wf__task__init);
    Wf__AddTaskResponse *answer = WF_ANSWER(op, Wf__AddTaskResponse, wf__add_task_response__init);
    t->number = wf_task_next_number(&op->s->db, incident);
    t->title = r->title;
    t->owner = r->owner;
    const char *owner = wf_display_name(op, r->owner);
    tell(op, incident, t,
         wf_event_new(op, WF__EVENT__WHAT_TASK, "%s added task %u: %s%s%s", op->display, t->number,
                      t->title, owner[0] != '\0' ? ", for " : "", owner));
    wf_db_run(&op->s->db,
              "INSERT INTO tasks(incident, number, title, owner, closed, at, added_by)"
              " VALUES(?, ?, ?, ?, 0, ?, ?)",
              "iissis", (int64_t)incident, (int64_t)t->number, t->title, t->owner, op->time,
              op->actor->name);
    answer->task = t;
    answer->assignee_not_notified = !notify(op, incident, NULL, t);
}

static Wf__Task *load(struct wf_op *op, uint64_t incident, uint32_t number)
{
    Wf__Task *t = NULL;
    sqlite3_stmt *q = wf_db_query(
        &op->s->db, "SELECT title, owner, closed FROM tasks WHERE incident = ? AND number = ?",
        "ii", (int64_t)incident, (int64_t)number);

    if (wf_db_next(&op->s->db, q)) {
        t = WF_NEW(op->arena, Wf__Task, wf__task__init);
        t->number = number;
        t->title = wf_arena_text(op->arena, wf_db_text(q, 0));
        t->owner = wf_arena_text(op->arena, wf_db_text(q, 1));
        t->closed = sqlite3_column_int(q, 2) != 0;
    }
    wf_db_done(q);
    return t;
}

static bool need_not_moved(struct wf_op *op, uint64_t incident, const char *id, uint32_t number)
{
    struct wf_db *db = &op->s->db;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT moved_to, moved_as FROM tasks"
                                  " WHERE incident = ? AND number = ? AND moved_to <> 0",
                                  "ii", (int64_t)incident, (int64_t)number);

    if (wf_db_next(db, q))
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_TASK_CLOSED,
                  "task %u of %s has moved with a merge: it is task %lld of INC-%lld now", number,
                  id, sqlite3_column_int64(q, 1), sqlite3_column_int64(q, 0));
    wf_db_done(q);
    return wf_fits(op);
}

// Returns the task, or NULL after refusing.
static Wf__Task *need_task(struct wf_op *op, uint64_t incident, const char *id, uint32_t n)
{
    Wf__Task *t = load(op, incident, n);

    if (!t)
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_TASK, "task.number", 0, "%s has no task %u",
                     id, n);
    else if (t->closed && wf_has_schema(op, WF_SCHEMA_9))
        need_not_moved(op, incident, id, n);
    else if (t->closed)
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_TASK_CLOSED,
                  "task %u of %s is closed and cannot be reopened: add a new task", n, id);
    return wf_fits(op) ? t : NULL;
}

// Checks the change of a closed task. An owner who has left since then is dropped.
static void check_reopening(struct wf_op *op, uint64_t incident, const char *id, Wf__Task *t)
{
    struct wf_op trial = *op; // takes the refusal that does not count

    if (t->closed) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_TASK_CLOSED,
                  "task %u of %s is closed: reopen it to change it", t->number, id);
        return;
    }
    wf_check_task_assignee(&trial, t->owner);
    if (!wf_fits(&trial))
        t->owner = "";
    wf_need_room(op, "closed", count_open(&op->s->db, incident), 0, WF_TASKS_MAX);
}

static Wf__Event *change_event(struct wf_op *op, const Wf__Task *before, const Wf__Task *t)
{
    if (t->closed)
        return wf_event_new(op, WF__EVENT__WHAT_TASK, "%s closed task %u: %s", op->display,
                            t->number, t->title);
    if (before->closed)
        return wf_event_new(op, WF__EVENT__WHAT_TASK, "%s reopened task %u: %s", op->display,
                            t->number, t->title);
    if (t->owner[0] == '\0')
        return wf_event_new(op, WF__EVENT__WHAT_TASK, "%s left task %u to whoever takes it: %s",
                            op->display, t->number, t->title);
    return wf_event_new(op, WF__EVENT__WHAT_TASK, "%s gave task %u to %s: %s", op->display,
                        t->number, wf_display_name(op, t->owner), t->title);
}

static void store_change(struct wf_op *op, uint64_t incident, const Wf__Task *before, Wf__Task *t)
{
    tell(op, incident, t, change_event(op, before, t));
    wf_db_run(&op->s->db,
              "UPDATE tasks SET owner = ?, closed = ?, at = ? WHERE incident = ? AND number = ?",
              "siiii", t->owner, (int64_t)t->closed, op->time, (int64_t)incident,
              (int64_t)t->number);
}

// Passes a checked change on to the action item, which then updates the task's row.
static void update_action(struct wf_op *op, const char *incident_id, const Wf__Task *before,
                          Wf__Task *t)
{
    Wf__UpdateActionRequest r = WF__UPDATE_ACTION_REQUEST__INIT;
    Google__Protobuf__FieldMask mask = GOOGLE__PROTOBUF__FIELD_MASK__INIT;
    Wf__Action change = WF__ACTION__INIT;
    const char *paths[] = {"owner", "state"};

    change.number = t->action_number;
    change.owner = t->owner;
    change.state = t->closed ? WF__ACTION_STATE__DONE : WF__ACTION_STATE__OPEN;
    mask.paths = paths;
    mask.n_paths = t->closed != before->closed ? 2 : 1;
    r.incident_id = incident_id;
    r.action = &change;
    r.update_mask = &mask;
    op->s->hooks->action_update(op, &r);
    t->updated_at = wf_arena_time(op->arena, op->time);
}

static void update(struct wf_op *op, const Wf__UpdateTaskRequest *r, bool notifies_former_owner)
{
    static const char *const fields[] = {"owner", "closed", NULL};
    uint64_t incident = wf_need_incident(op, r->incident_id);
    Wf__Task *t;

    if (incident == 0 || !wf_need_message(op, "task", r->task) ||
        !(t = need_task(op, incident, r->incident_id, r->task->number)))
        return;
    Wf__Task before = *t;
    uint32_t changed = wf_update(op, &t->base, &r->task->base, r->update_mask, fields);
    op->within = "task.";
    if ((changed & 1) != 0)
        wf_check_task_assignee(op, t->owner);
    if (wf_fits(op) && before.closed)
        check_reopening(op, incident, r->incident_id, t);
    if (!wf_fits(op) ||
        !wf_need_change(op, changed != 0,
                        wf_arena_printf(op->arena, "task %u of %s", t->number, r->incident_id)))
        return;
    if ((t->action_number = wf_task_action(&op->s->db, incident, t->number)) != 0) {
        update_action(op, r->incident_id, &before, t);
        if (wf_fits(op))
            WF_ANSWER(op, Wf__UpdateTaskResponse, wf__update_task_response__init)->task = t;
        return;
    }
    Wf__UpdateTaskResponse *answer =
        WF_ANSWER(op, Wf__UpdateTaskResponse, wf__update_task_response__init);
    store_change(op, incident, &before, t);
    answer->task = t;
    answer->assignee_not_notified =
        !notify(op, incident, notifies_former_owner ? &before : NULL, t);
}

void wf_task_update(struct wf_op *op, const Wf__UpdateTaskRequest *r)
{
    update(op, r, true);
}

void wf_task_transfer(struct wf_op *op, const Wf__UpdateTaskRequest *r)
{
    update(op, r, false);
}

void wf_tasks_unassign(struct wf_op *op, uint64_t incident, const char *user)
{
    Wf__Task **open;
    size_t n = wf_tasks_open(&op->s->db, op->arena, incident, &open);

    for (size_t i = 0; i < n; i++) {
        const Wf__Task before = *open[i];
        if (strcmp(before.owner, user) != 0)
            continue;
        open[i]->owner = "";
        store_change(op, incident, &before, open[i]);
    }
}

void wf_task_follow_action(struct wf_op *op, const Wf__Action *x)
{
    wf_db_run(
        &op->s->db,
        "INSERT INTO tasks(incident, number, title, owner, closed, at, added_by, action_number)"
        " VALUES(?1, ?2, ?3, ?4, ?5, ?6, '', ?7) ON CONFLICT DO UPDATE"
        " SET title = ?3, owner = ?4, closed = ?5, at = ?6, action_number = ?7"
        " WHERE (title, owner, closed, action_number) <> (?3, ?4, ?5, ?7)",
        "iissiii", (int64_t)wf_incident_number(x->incident_id), (int64_t)x->task_number, x->title,
        x->owner, (int64_t)(x->state != WF__ACTION_STATE__OPEN), op->time, (int64_t)x->number);
}

void wf_task_close_as_action(struct wf_op *op, uint64_t incident, Wf__Task *task, uint32_t action)
{
    task->closed = true;
    tell(op, incident, task,
         wf_event_new(op, WF__EVENT__WHAT_TASK, "%s turned task %u into action item %u: %s",
                      op->display, task->number, action, task->title));
    wf_db_run(&op->s->db, "UPDATE tasks SET closed = 1, at = ? WHERE incident = ? AND number = ?",
              "iii", op->time, (int64_t)incident, (int64_t)task->number);
}

void wf_task_move(struct wf_op *op, uint64_t from, uint64_t to, const Wf__Task *task)
{
    struct wf_db *db = &op->s->db;
    Wf__Task *t = wf_arena_clone(op->arena, &task->base);

    t->number = wf_task_next_number(db, to);
    wf_db_run(db,
              "INSERT INTO tasks(incident, number, title, owner, closed, at, added_by)"
              " SELECT ?, ?, title, owner, 0, ?, added_by FROM tasks"
              " WHERE incident = ? AND number = ?",
              "iiiii", (int64_t)to, (int64_t)t->number, op->time, (int64_t)from,
              (int64_t)task->number);
    wf_db_run(db,
              "UPDATE tasks SET closed = 1, moved_to = ?, moved_as = ?, at = ?"
              " WHERE incident = ? AND number = ?",
              "iiiii", (int64_t)to, (int64_t)t->number, op->time, (int64_t)from,
              (int64_t)task->number);
    tell(op, to, t,
         wf_event_new(op, WF__EVENT__WHAT_TASK,
                      "%s moved task %u of INC-%" PRIu64 " here as task %u: %s", op->display,
                      task->number, from, t->number, t->title));
    op->work++;
}
