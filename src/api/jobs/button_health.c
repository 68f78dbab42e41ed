// SPDX-License-Identifier: Apache-2.0
#include "api/jobs/button_health.h"

enum { REPORT_MS = 3000 }; // between reports of the same problem

static void on_reported(struct wf_ask *ask)
{
    struct wf_api *api = ask->user;
    api->jobs--;
    wf_ask_free(ask);
}

void wf_button_health_report(struct wf_api *api, struct wf_button_health *h, const char *provider,
                             uint32_t milliseconds)
{
    Wf__SoundingCommand check = WF__SOUNDING_COMMAND__INIT;
    struct wf_command c;
    if (uv_now(api->o.loop) < h->next_report)
        return;
    h->next_report = uv_now(api->o.loop) + REPORT_MS;
    check.provider = provider;
    check.state = WF__SOUNDING_STATE__GOOD;
    check.failure = h->problem;
    check.milliseconds = milliseconds;
    wf_command_by_node(&c, api->o.node, "", WF__COMMAND__REQUEST_SOUNDING, &check);
    if (wf_port_ask(api->o.port, wf_ask_command(&c, on_reported, api)) == WF_OK)
        api->jobs++;
}
