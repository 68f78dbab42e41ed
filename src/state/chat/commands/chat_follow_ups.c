// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_follow_ups.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/state.h"
#include "state/chat/commands/chat_brief.h"
#include "state/core/db/rows.h"
#include "state/incident/tasks.h"

enum { SHOWN = 10, DIGITS_MAX = 9 };

void wf_chat_offer_tasks(struct wf_typed *t, const Wf__Incident *inc)
{
    struct wf_arena *a = t->op->arena;
    const char *numbers = "";
    Wf__Task **tasks;

    if (!wf_has_schema(t->op, WF_SCHEMA_9))
        return;
    bool stay_open = wf_has_schema(t->op, WF_SCHEMA_10);
    size_t n = wf_tasks_without_due_date(&t->op->s->db, a, wf_incident_number(inc->id), &tasks);
    if (n == 0)
        return;
    if (stay_open)
        wf_typed_say(t,
                     n == 1 ? "%zu task stays open as a follow-up:"
                            : "%zu tasks stay open as follow-ups:",
                     n);
    else
        wf_typed_say(t, "%zu task%s still open:", n, n == 1 ? " is" : "s are");
    for (size_t i = 0; i < n && i < SHOWN; i++) {
        wf_typed_say(t, "%u. %s", tasks[i]->number, tasks[i]->title);
        numbers = wf_arena_printf(a, "%s %u", numbers, tasks[i]->number);
    }
    if (stay_open)
        wf_typed_say(t, "To make %s due in 14 days, with reminders: keep %s",
                     n == 1 ? "it" : "them", inc->id);
    else
        wf_typed_say(t, "To keep %s, due in 14 days: keep %s",
                     n == 1 ? "it as an action item" : "them as action items", inc->id);
    if (wf_typed_has_forms(t)) // a later press takes no task that was added since
        wf_chat_button(a, wf_typed_card(t), stay_open ? "Set due date" : "Keep as action items",
                       "keep %s%s", inc->id, n <= SHOWN ? numbers : "");
}

void wf_verb_keep(struct wf_typed *t)
{
    Wf__ConvertTasksRequest r = WF__CONVERT_TASKS_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc)
        return;
    r.incident_id = inc->id;
    r.task_numbers = wf_arena_calloc(t->op->arena, WF_TASKS_MAX, sizeof *r.task_numbers);
    for (const char *word; *(word = wf_typed_word(t));) {
        size_t digits = strspn(word, "0123456789");
        if (word[digits] != '\0' || digits > DIGITS_MAX || r.n_task_numbers == WF_TASKS_MAX) {
            wf_typed_refuse(
                t, "give the numbers of the tasks, or none for all, as in: keep INC-42 2 5");
            return;
        }
        r.task_numbers[r.n_task_numbers++] = (uint32_t)strtoul(word, NULL, 10);
    }
    const Wf__ConvertTasksResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_CONVERT_TASKS, &r);
    for (size_t i = 0; done && i < done->n_actions && i < SHOWN; i++) {
        const Wf__Action *x = done->actions[i];
        if (wf_has_schema(t->op, WF_SCHEMA_10))
            wf_typed_say(t, "Task %u of %s is due on %s%s: %s", x->task_number, inc->id,
                         x->due_date, x->ticket ? ", and gets a ticket" : "", x->title);
        else
            wf_typed_say(t, "Task %u is now action item %u of %s%s: %s", x->task_number, x->number,
                         inc->id, x->ticket ? ", and gets a ticket" : "", x->title);
    }
    if (done && done->n_actions > SHOWN)
        wf_typed_say(t, "%zu more tasks are action items too.", done->n_actions - SHOWN);
}
