// SPDX-License-Identifier: Apache-2.0
#include "state/responders/incident_merge.h"

#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/incident/incident.h"
#include "state/incident/notes.h"
#include "state/incident/tasks.h"
#include "state/responders/excused.h"
#include "state/responders/merge_plan.h"
#include "state/responders/muster.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_incidents.h"
#include "state/outages/stand_down.h"

static void move_mark(struct wf_db *db, enum wf_pager_mark kind, const struct wf_merge_plan *plan,
                      const char *alert)
{
    wf_db_run(db, "UPDATE OR REPLACE marks SET name = ? WHERE kind = ? AND name = ? AND part = ?",
              "siss", plan->kept->id, (int64_t)kind, plan->duplicate->id, alert);
}

// Its escalation goes on as it was. The next tick looks at what depends on its incident.
static void move_open(struct wf_op *op, const struct wf_merge_plan *plan, const char *id)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_alert a;

    if (wf_alert_load(op, wf_alert_number(id), &a) && !a.m->resolved_at) {
        move_mark(db, *a.m->service ? WF_MARK_ALERTS : WF_MARK_CALLS, plan, id);
        move_mark(db, WF_MARK_PAGE_NOTE, plan, id);
        a.m->incident_id = plan->kept->id;
        if (*a.m->service)
            wf_alert_say(op, &a, op->actor, WF__PAGER_ACTION__LINKED,
                         wf_arena_printf(op->arena, "%s attached %s to %s", op->display, id,
                                         plan->kept->id));
        wf_alert_store(op, &a, op->time);
    }
    op->work++;
    wf_arena_back(op->arena, mark);
}

// What has ended is never stored again, so it only changes lists.
static void move_ended(struct wf_db *db, const struct wf_merge_plan *plan, enum wf_pager_mark list)
{
    wf_db_run(db,
              "UPDATE OR REPLACE marks SET name = ? WHERE kind = ? AND name = ?"
              " AND NOT EXISTS(SELECT 1 FROM open_alerts WHERE id = n)",
              "sis", plan->kept->id, (int64_t)list, plan->duplicate->id);
    wf_muster_trim(db, list, plan->kept->id);
}

static void record(struct wf_op *op, const struct wf_merge_plan *plan)
{
    const char *summary = wf_merge_plan_summary(op->arena, plan);

    if (!*summary)
        return;
    const char *text = wf_arena_printf(op->arena, "Moved %s from %s to %s", summary,
                                       plan->duplicate->id, plan->kept->id);
    wf_note_append(op, wf_incident_number(plan->duplicate->id), text);
    wf_note_append(op, wf_incident_number(plan->kept->id), text);
    wf_chat_refresh_brief(op, wf_incident_number(plan->kept->id));
}

static void invite_responders(struct wf_op *op, const struct wf_merge_plan *plan)
{
    struct wf_chosen c = {0};

    if (!op->s->chat || plan->kept->resolved_at)
        return;
    for (size_t i = 0; i < plan->duplicate->n_roles; i++)
        if (*plan->duplicate->roles[i]->holder)
            wf_choose(op->arena, &c, &plan->duplicate->roles[i]->holder, 1, NULL);
    for (size_t i = 0; i < plan->n_requests; i++)
        for (size_t k = 0; k < plan->requests[i]->n_people; k++) {
            const Wf__PagedPerson *p = plan->requests[i]->people[k];
            if (!p->relieved && p->answer != WF__ANSWER__ESCALATE)
                wf_choose(op->arena, &c, &p->user, 1, NULL);
        }
    wf_chat_invite(op, wf_incident_number(plan->kept->id), c.user, c.n);
}

static void carry_out(struct wf_op *op, const struct wf_merge_plan *plan)
{
    const char *kept = plan->kept->id;

    record(op, plan);
    invite_responders(op, plan);
    for (size_t i = 0; i < plan->n_alerts; i++)
        move_open(op, plan, plan->alerts[i]->id);
    for (size_t i = 0; i < plan->n_requests; i++)
        move_open(op, plan, plan->requests[i]->id);
    move_ended(&op->s->db, plan, WF_MARK_ALERTS);
    move_ended(&op->s->db, plan, WF_MARK_CALLS);
    for (size_t i = 0; i < plan->n_joined; i++)
        wf_excuse_from_request(
            op, plan->joined[i]->request, plan->joined[i]->user,
            wf_arena_printf(op->arena, "%s has joined %s", plan->joined[i]->user, kept));
    for (size_t i = 0; i < plan->n_tasks; i++)
        wf_task_move(op, wf_incident_number(plan->duplicate->id), wf_incident_number(kept),
                     plan->tasks[i]);
    for (size_t i = 0; i < plan->n_requests && plan->kept->resolved_at; i++)
        wf_muster_dismiss(op, wf_alert_number(plan->requests[i]->id), &wf_the_pager,
                          wf_arena_printf(op->arena, "%s is resolved", kept));
}

void wf_incident_merge(struct wf_op *op, const Wf__MergeIncidentRequest *r)
{
    Wf__Incident *kept = NULL;
    Wf__Incident *duplicate = wf_need_merge(op, r, &kept);

    if (!duplicate)
        return;
    if (wf_has_schema(op, WF_SCHEMA_9)) {
        // A closed duplicate no longer knows who is active in it.
        const struct wf_merge_plan plan = wf_merge_plan(&op->s->db, op->arena, duplicate, kept);
        wf_incident_close_as_duplicate(op, duplicate, kept, r->reason);
        wf_stand_down_list_now(op, duplicate);
        carry_out(op, &plan);
    } else {
        wf_incident_close_as_duplicate(op, duplicate, kept, r->reason);
    }
    WF_ANSWER_INCIDENT(op, duplicate, Wf__MergeIncidentResponse, wf__merge_incident_response__init);
}

// --- merges from before schema 9 ---

void wf_old_merges_look(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(db,
              WF_DUE_INSERT "SELECT DISTINCT ?, name, ? FROM marks CROSS JOIN open_alerts ON id = n"
                            " WHERE kind IN (?, ?)" WF_DUE_SOONER,
              "iiii", (int64_t)WF_DUE_OLD_MERGE, op->time, (int64_t)WF_MARK_ALERTS,
              (int64_t)WF_MARK_CALLS);
    wf_due_count_rows(op);
    wf_db_run(db,
              WF_DUE_INSERT "SELECT ?, part, ? FROM incidents CROSS JOIN marks ON kind = ?"
                            " AND name = 'INC-' || id WHERE state <> 4" WF_DUE_SOONER,
              "iii", (int64_t)WF_DUE_OLD_MERGE, op->time, (int64_t)WF_MARK_DUPLICATES);
    wf_due_count_rows(op);
}

void wf_old_merge_fall_due(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *duplicate = wf_incident_read(db, op->arena, wf_incident_number(id), false);
    const char *caller = op->display;

    if (!duplicate || !*duplicate->duplicate_of || op->s->alone)
        return;
    const Wf__Incident *kept = wf_incident_survivor(db, op->arena, duplicate);
    if (kept->resolved_at) { // its history stays as it is, and only its requests end
        wf_due_by(op, WF_DUE_SUMMONS, id, op->time);
        return;
    }
    const struct wf_merge_plan plan = wf_merge_plan(db, op->arena, duplicate, kept);
    wf_stand_down_list_now(op, duplicate);
    op->display = "Watchfire";
    carry_out(op, &plan);
    op->display = caller;
}
