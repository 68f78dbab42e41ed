// SPDX-License-Identifier: Apache-2.0
#include "api/jobs/renewals.h"

#include <stdio.h>

#include "api/services/clocks.h"
#include "api/services/schedule.h"
#include "state/paging.h"

enum { PAUSE_S = 600 }; // before what was refused is tried again

void wf_plans_extend(struct wf_api *api)
{
    struct wf_planning *w = api->planning;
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

void wf_clocks_renew(struct wf_api *api)
{
    struct wf_planning *w = &api->clocks;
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
