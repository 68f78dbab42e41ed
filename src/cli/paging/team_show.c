// SPDX-License-Identifier: Apache-2.0
#include "cli/paging/team_show.h"

#include <glib.h>

#include "cli/core/cli.h"
#include "cli/core/input/request.h"
#include "proto/fields.h"
#include "watchfire/v1/heartbeat.pb-c.h"
#include "watchfire/v1/policy.pb-c.h"
#include "watchfire/v1/probe.pb-c.h"
#include "watchfire/v1/route.pb-c.h"
#include "watchfire/v1/schedule.pb-c.h"
#include "watchfire/v1/service.pb-c.h"
#include "watchfire/v1/team.pb-c.h"

static const struct section {
    const char *title, *method, *list;
    const ProtobufCMessageDescriptor *request;
} sections[] = {
    {"On call", "/watchfire.v1.ScheduleService/GetOnCall", "on_call",
     &wf__get_on_call_request__descriptor},
    {"Services", "/watchfire.v1.ServiceService/ListServices", "services",
     &wf__list_services_request__descriptor},
    {"Escalation policies", "/watchfire.v1.PolicyService/ListPolicies", "policies",
     &wf__list_policies_request__descriptor},
    {"Schedules", "/watchfire.v1.ScheduleService/ListSchedules", "schedules",
     &wf__list_schedules_request__descriptor},
    {"Routes", "/watchfire.v1.RouteService/ListRoutes", "routes",
     &wf__list_routes_request__descriptor},
    {"Probes", "/watchfire.v1.ProbeService/ListProbes", "probes",
     &wf__list_probes_request__descriptor},
    {"Heartbeats", "/watchfire.v1.HeartbeatService/ListHeartbeats", "heartbeats",
     &wf__list_heartbeats_request__descriptor},
};

static int print_section(struct wf_cli *cli, const struct section *s, const char *team)
{
    ProtobufCMessage *request = g_malloc(s->request->sizeof_message), *response = NULL;
    struct wf_err err;

    protobuf_c_message_init(s->request, request);
    int rc = wf_cli_request_set(request, "teams", WF_PARAM_LIST, team, &err);
    if (rc == WF_OK && wf_cli_args_get(&cli->args, "stale"))
        rc = wf_cli_request_set(request, "read.stale", WF_PARAM_BOOL, "true", &err);
    int code = rc == WF_OK ? wf_cli_call_pages(cli, s->method, request, s->list, &response)
                           : wf_cli_report_local(cli, &err);
    const ProtobufCFieldDescriptor *f =
        code == WF_CLI_EXIT_OK && response
            ? protobuf_c_message_descriptor_get_field_by_name(response->descriptor, s->list)
            : NULL;
    if (f && wf_field_is_set(f, response)) {
        wf_print_heading(&cli->printer, s->title);
        wf_print_list(&cli->printer, response, f, 2);
    }
    protobuf_c_message_free_unpacked(response, NULL);
    protobuf_c_message_free_unpacked(request, NULL);
    return code;
}

int wf_cli_show_team(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Team *team = ((const Wf__GetTeamResponse *)response)->team;
    int code = wf_cli_show(cli, response);

    if (!team || !wf_cli_for_people(cli))
        return code;
    for (size_t i = 0; code == WF_CLI_EXIT_OK && i < G_N_ELEMENTS(sections); i++)
        code = print_section(cli, &sections[i], team->name);
    return code;
}
