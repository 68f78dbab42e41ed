// SPDX-License-Identifier: Apache-2.0
#include "state/incident/tasks.h"

#include <string.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "state/auth/access.h"
#include "state/core/events/events.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"

static void check_owner(struct wf_op *op, const char *owner)
{
    if (owner[0] != '\0' && wf_need_line(op, "owner", owner, 0, WF_USER_NAME_MAX))
        wf_need_recipient(op, "owner", owner, WF__INCIDENT_ROLE__LIAISON);
    if (*owner && wf_fits(op) && op->private_incident != 0 &&
        !wf_incident_has_member(&op->s->db, op->private_incident, owner))
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_PRIVATE_INCIDENT, "owner", 0,
                     "%s cannot read this private incident: add them as a member first",
                     wf_display_name(op, owner));
}

static void tell(struct wf_op *op, uint64_t incident, Wf__Task *t, Wf__Event *e)
{
    t->updated_at = wf_arena_time(op->arena, op->time);
    e->task = t;
    wf_event_append(op, incident, e);
}

void wf_task_add(struct wf_op *op, const Wf__AddTaskRequest *r)
{
    uint64_t incident = wf_need_incident(op, r->incident_id);

    if (incident == 0)
        return;
    wf_need_line(op, "title", r->title, 1, WF_TITLE_MAX);
    check_owner(op, r->owner);
    if (!wf_fits(op))
        return;
    int64_t open = wf_db_int(
        &op->s->db, 0,
        "SELECT count(*) FROM tasks INDEXED BY tasks_open WHERE incident = ? AND closed = 0", "i",
        (int64_t)incident);
    int64_t own = wf_db_int(&op->s->db, 0,
                            "SELECT count(*) FROM tasks INDEXED BY tasks_open WHERE incident = ? "
                            "AND closed = 0 AND added_by = ?",
                            "is", (int64_t)incident, op->actor->name);
    if (!wf_need_room(op, "title", open, own, WF_TASKS_MAX))
        return;
    int64_t n = wf_db_int(&op->s->db, 0, "SELECT max(number) FROM tasks WHERE incident = ?", "i",
                          (int64_t)incident);
    Wf__Task *t = WF_NEW(op->arena, Wf__Task, wf__task__init);
    Wf__AddTaskResponse *answer = WF_ANSWER(op, Wf__AddTaskResponse, wf__add_task_response__init);
    t->number = (uint32_t)n + 1;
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

// Returns the task if it can be changed, or NULL after refusing.
static Wf__Task *need_open_task(struct wf_op *op, uint64_t incident, const char *id, uint32_t n)
{
    Wf__Task *t = load(op, incident, n);

    if (!t)
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_TASK, "task.number", 0, "%s has no task %u",
                     id, n);
    else if (t->closed)
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_TASK_CLOSED,
                  "task %u of %s is closed and cannot be reopened: add a new task", n, id);
    return wf_fits(op) ? t : NULL;
}

static Wf__Event *change_event(struct wf_op *op, const Wf__Task *t)
{
    if (t->closed)
        return wf_event_new(op, WF__EVENT__WHAT_TASK, "%s closed task %u: %s", op->display,
                            t->number, t->title);
    if (t->owner[0] == '\0')
        return wf_event_new(op, WF__EVENT__WHAT_TASK, "%s left task %u to whoever takes it: %s",
                            op->display, t->number, t->title);
    return wf_event_new(op, WF__EVENT__WHAT_TASK, "%s gave task %u to %s: %s", op->display,
                        t->number, wf_display_name(op, t->owner), t->title);
}

void wf_task_update(struct wf_op *op, const Wf__UpdateTaskRequest *r)
{
    static const char *const fields[] = {"owner", "closed", NULL};
    uint64_t incident = wf_need_incident(op, r->incident_id);
    Wf__Task *t;

    if (incident == 0 || !wf_need_message(op, "task", r->task) ||
        !(t = need_open_task(op, incident, r->incident_id, r->task->number)))
        return;
    uint32_t changed = wf_update(op, &t->base, &r->task->base, r->update_mask, fields);
    op->within = "task.";
    if ((changed & 1) != 0)
        check_owner(op, t->owner);
    if (!wf_fits(op) ||
        !wf_need_change(op, changed != 0,
                        wf_arena_printf(op->arena, "task %u of %s", t->number, r->incident_id)))
        return;
    Wf__UpdateTaskResponse *answer =
        WF_ANSWER(op, Wf__UpdateTaskResponse, wf__update_task_response__init);
    tell(op, incident, t, change_event(op, t));
    wf_db_run(&op->s->db,
              "UPDATE tasks SET owner = ?, closed = ?, at = ? WHERE incident = ? AND number = ?",
              "siiii", t->owner, (int64_t)t->closed, op->time, (int64_t)incident,
              (int64_t)t->number);
    answer->task = t;
}
