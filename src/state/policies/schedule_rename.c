// SPDX-License-Identifier: Apache-2.0
#include "state/policies/schedule_rename.h"

#include <string.h>

#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/core/resources/update.h"
#include "state/oncall/schedule_names.h"
#include "state/oncall/shift_report.h"
#include "state/chat/messages/chat_groups.h"
#include "state/policies/policy.h"

// An alert stores a hash of the steps that it follows, and takes another hash for an edit of its policy.
static void keep_escalations(struct wf_op *op, const char *policy, const char *from, const char *to)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    Wf__Policy *p = (Wf__Policy *)wf_thing_find(db, op->arena, &wf_kind_policy, policy);

    if (!p)
        return;
    int64_t before = wf_policy_print(op->arena, p);
    for (size_t i = 0; i < p->n_steps; i++)
        for (size_t k = 0; k < p->steps[i]->n_schedules; k++)
            if (strcmp(p->steps[i]->schedules[k], from) == 0)
                p->steps[i]->schedules[k] = to;
    wf_db_run(db,
              "UPDATE alerts SET print = ? WHERE id IN (SELECT id FROM open_alerts) AND print = ?",
              "ii", wf_policy_print(op->arena, p), before);
    wf_arena_back(op->arena, mark);
}

void wf_schedule_rename(struct wf_op *op, const Wf__RenameScheduleRequest *r)
{
    const Wf__Schedule *old = (void *)wf_need_own_thing(op, &wf_kind_schedule, "name", r->name);

    if (!old || !wf_need_revision(op, r->revision, old->revision) ||
        !wf_need_change(op, strcmp(r->new_name, old->name) != 0, old->name))
        return;
    Wf__Schedule *s = wf_need_renamed_schedule(op, old, r->new_name);
    if (!s)
        return;
    for (const char *policy = "";
         (policy = wf_thing_named_by(op, &wf_kind_schedule, old->name, &wf_kind_policy, policy));)
        keep_escalations(op, policy, old->name, s->name);
    wf_thing_rename(op, &wf_kind_schedule, &s->base, old->name);
    wf_schedule_names_changed(op, old, s);
    wf_schedule_move_rows(op, old->name, s->name);
    wf_shift_report_rename(op, old->name, s->name);
    wf_chat_groups_schedule_changed(op, old, s);
    WF_ANSWER(op, Wf__RenameScheduleResponse, wf__rename_schedule_response__init)->schedule = s;
}
