// SPDX-License-Identifier: Apache-2.0
// The "set" commands. A person says what is true, and the command finds out whether this is new to
// the cluster.
#include "base/limits.h"
#include "cli/core/cli.h"
#include "cli/core/warnings/orphans.h"
#include "cli/core/warnings/risks.h"
#include "cli/core/warnings/shift_report.h"
#include "cli/incident/runs.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/incident.pb-c.h"
#include "watchfire/v1/user.pb-c.h"

int wf_cli_send_vendor(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__AddVendorTicketRequest add = WF__ADD_VENDOR_TICKET_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    const Wf__UpdateVendorTicketRequest *update = (const void *)request;
    add.request_id = update->request_id;
    add.incident_id = update->incident_id;
    add.ticket = update->ticket;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.IncidentService/AddVendorTicket", &add.base,
                                  &response, WF_WHY_TICKET_EXISTS);
    if (code == WF_CLI_EXIT_OK && !response)
        code = wf_cli_call(cli, request, &response);
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_show(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// Change the display name of a user who already exists. It belongs to the user's profile.
static int rename_user(struct wf_cli *cli, const Wf__GrantRoleRequest *grant)
{
    Wf__UpdateUserRequest update = WF__UPDATE_USER_REQUEST__INIT;
    Wf__User user = WF__USER__INIT;
    ProtobufCMessage *response = NULL;
    char id[WF_REQUEST_ID_MAX + 1];
    snprintf(id, sizeof id, "name-%.*s", WF_REQUEST_ID_MAX - 5, grant->request_id);
    user.name = grant->name;
    user.display_name = grant->display_name;
    update.request_id = id;
    update.user = &user;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.UserService/UpdateUser", &update.base,
                                  &response, WF_WHY_NOTHING_TO_CHANGE);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_send_user_set(struct wf_cli *cli, ProtobufCMessage *request)
{
    ProtobufCMessage *response = NULL;
    Wf__GrantRoleRequest *grant = (void *)request;
    const char *shown = grant->display_name;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.AccessService/GrantRole", request, &response,
                                  *shown ? WF_WHY_NOT_CHANGEABLE : WF_WHY_NONE);
    if (code == WF_CLI_EXIT_OK && !response && !grant->dry_run)
        code = rename_user(cli, grant);
    if (code == WF_CLI_EXIT_OK && !response) {
        grant->display_name = "";
        code = wf_cli_call(cli, request, &response);
        grant->display_name = shown;
    }
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_show_with_shift_report(cli, response);
    if (code == WF_CLI_EXIT_OK)
        wf_cli_tell_of_orphans(cli, response);
    if (code == WF_CLI_EXIT_OK && !grant->dry_run &&
        grant->role == WF__ROLE__VIEWER) // who is not paged
        wf_cli_warn_of_gaps(cli);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
