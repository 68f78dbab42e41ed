// SPDX-License-Identifier: Apache-2.0
// The state machine has no time zone database, so it stores shifts and UTC offsets for a limited
// period. The leader extends them before they run out. API worker thread.
#include <stdio.h>

#include "api/core/clocks.h"
#include "api/jobs/jobs.h"
#include "api/services/schedule.h"
#include "state/paging.h"

enum { PAUSE_S = 600 }; // before what was refused is tried again

struct planning {
    char last[WF_USER_NAME_MAX + 1]; // the schedule or zone that was renewed last
    wf_mono_ns not_before;
};

// Extends one schedule that wants it, if there is one.
static void extend_plans(struct wf_api *api, void *state)
{
    struct planning *w = state;
    const Wf__Schedule *s;
    const Wf__SchedulePlan *old;
    struct wf_view view;
    wf_board_view(api->o.port->board, &view);
    if (!view.leading || wf_api_now(api) < w->not_before)
        return;
    if (!wf_state_plan_wanted(api->reader, w->last, &s, &old)) {
        *w->last = '\0';
        w->not_before = wf_api_now(api) + PAUSE_S * 1000000000ull;
        return;
    }
    snprintf(w->last, sizeof w->last, "%s", s->name);
    wf_plan_extend(api, s, old);
}

// Renews one clock that wants it, if there is one.
static void renew_clocks(struct wf_api *api, void *state)
{
    struct planning *w = state;
    struct wf_zone_clock c;
    struct wf_command command;
    struct wf_view view;
    struct wf_err err;
    wf_board_view(api->o.port->board, &view);
    if (!view.leading || wf_api_now(api) < w->not_before)
        return;
    const char *name =
        wf_zones_version(c.version, &err) == WF_OK
            ? wf_state_clock_wanted(api->reader, w->last, c.version, wf_api_time(api))
            : NULL;
    snprintf(w->last, sizeof w->last, "%s", name ? name : "");
    if (!name) {
        w->not_before = wf_api_now(api) + PAUSE_S * 1000000000ull;
    } else if (wf_clock_read(name, wf_api_time(api), &c)) {
        wf_command_by_node(&command, api->o.node, "", WF__COMMAND__REQUEST_RENEW_CLOCK, &c.m);
        (void)wf_port_ask(api->o.port, wf_ask_command(&command, wf_ask_free, NULL));
    }
}

const struct wf_api_job wf_plans_job = {.work = {.kind = WF_WORK_JOB, .name = "shift-planning"},
                                        .size = sizeof(struct planning),
                                        .tick = extend_plans};

const struct wf_api_job wf_clocks_job = {.work = {.kind = WF_WORK_JOB, .name = "time-zones"},
                                         .size = sizeof(struct planning),
                                         .tick = renew_clocks};
