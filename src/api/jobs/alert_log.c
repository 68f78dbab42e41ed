// SPDX-License-Identifier: Apache-2.0
// Logs self-monitoring alerts. The state machine cannot, because it also replays entries and runs plans.
#include <glib.h>

#include "api/core/context.h"
#include "api/jobs/jobs.h"
#include "base/telemetry/log.h"
#include "state/members/problem_alerts.h"

struct logged {
    GHashTable *open; // alert ID -> key
    uint64_t applied;
};

static void log_closed(void *id, void *key, void *unused)
{
    (void)unused;
    wf_log(WF_LOG_INFO, "self-monitoring alert is closed", "alert", id, "key", key, NULL);
}

static void log_changes(struct logged *last, const struct wf_problem_alert *p)
{
    g_autoptr(GHashTable) before = last->open;

    last->open = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    for (; p; p = p->next) {
        const Wf__Alert *m = p->alert;
        if (p->accepted_until)
            continue;
        g_hash_table_insert(last->open, g_strdup(m->id), g_strdup(m->signal->key));
        if (!before || !g_hash_table_remove(before, m->id))
            wf_log(m->signal->ticket ? WF_LOG_INFO : WF_LOG_WARN, "self-monitoring alert is open",
                   "alert", m->id, "key", m->signal->key, "summary", m->signal->summary, NULL);
    }
    if (before)
        g_hash_table_foreach(before, log_closed, NULL);
}

static void tick(struct wf_api *api, void *state)
{
    struct logged *last = state;
    struct wf_problem_alert *alerts;
    struct wf_view view;
    struct wf_arena a;
    uint64_t applied = api->o.port->board->applied;

    wf_board_view(api->o.port->board, &view);
    if (!api->o.polls || api->draining || !view.ready || applied == last->applied ||
        !wf_arena_try_sure(&a))
        return;
    last->applied = applied;
    if (wf_state_problem_alerts(api->reader, &a, &alerts, &(struct wf_err){0}) == WF_OK)
        log_changes(last, alerts);
    wf_arena_free(&a);
}

static void stop(struct wf_api *api, void *state)
{
    (void)api;
    g_clear_pointer(&((struct logged *)state)->open, g_hash_table_unref);
}

const struct wf_api_job wf_alert_log_job = {.work = {.kind = WF_WORK_JOB, .name = "alert-log"},
                                            .size = sizeof(struct logged),
                                            .tick = tick,
                                            .stop = stop};
