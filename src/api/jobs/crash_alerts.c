// SPDX-License-Identifier: Apache-2.0
// Tells the operators of this node's crashes, and what it has set aside.
#include <string.h>

#include "api/doctor/crash_checks.h"
#include "api/jobs/jobs.h"
#include "base/work/set_aside.h"
#include "state/members/set_aside_alerts.h"

struct reported {
    uint64_t checked; // the crash table's number of changes at the last report
};

static void add_work(struct wf_arena *a, Wf__SetAsideCommand *c, const char *key,
                     const char *problem)
{
    Wf__SetAsideWork *w = wf_arena_message(a, &wf__set_aside_work__descriptor);
    w->key = key;
    w->summary = wf_arena_printf(a, "Server %s %s", c->node, problem);
    for (size_t i = 0; i < c->n_work; i++)
        if (strcmp(c->work[i]->key, w->key) == 0)
            return;
    c->work = wf_arena_grow(a, c->work, c->n_work++, w);
}

static void propose(struct wf_api *api, const Wf__SetAsideCommand *request)
{
    struct wf_command c;
    wf_command_by_node(&c, api->o.node, "", WF__COMMAND__REQUEST_SET_ASIDE, request);
    c.m.sender = api->o.node;
    struct wf_ask *ask = wf_ask_command(&c, wf_ask_free, NULL);
    if (ask)
        ask->own = true;
    (void)wf_port_ask(api->o.port, ask); // the next tick tries again
}

static void tick(struct wf_api *api, void *state)
{
    struct reported *last = state;
    Wf__SetAsideCommand c = WF__SET_ASIDE_COMMAND__INIT;
    struct wf_crash_table table;
    struct wf_view view;
    struct wf_arena a;

    if (!api->o.polls || api->draining)
        return;
    uint64_t changes = wf_set_aside_read(&table);
    if (api->o.reports && last->checked != 0 && last->checked != changes)
        wf_peer_reports_request(api->o.reports); // brings the other members' findings up to date
    last->checked = changes;
    wf_board_view(api->o.port->board, &view);
    if (!view.ready || !wf_arena_try_sure(&a))
        return;
    c.node = api->o.node;
    for (const struct wf_crash_row *row = table.rows; row < table.rows + table.n; row++)
        if (row->state != WF_CRASH_COUNTED)
            add_work(&a, &c, wf_crash_key(&a, &row->work), wf_crash_problem(&a, row));
    const char *restarts = wf_restarts_problem(&a, api, &table);
    if (restarts)
        add_work(&a, &c, WF_RESTARTS_KEY, restarts);
    if (wf_state_set_aside_differs(api->reader, &c))
        propose(api, &c);
    wf_arena_free(&a);
}

const struct wf_api_job wf_crash_alerts_job = {
    .work = {.kind = WF_WORK_JOB, .name = "crash-alerts"},
    .size = sizeof(struct reported),
    .tick = tick};
