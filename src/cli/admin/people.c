// SPDX-License-Identifier: Apache-2.0
// The commands for joining and leaving that make several calls.
#include <glib.h>
#include <string.h>

#include "base/limits/state.h"
#include "cli/admin/departures.h"
#include "cli/admin/runs.h"
#include "cli/core/cli.h"
#include "cli/core/runs.h"
#include "cli/core/warnings/consequences.h"
#include "cli/core/warnings/shift_report.h"
#include "proto/fields.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/account.pb-c.h"

#define LIST_ACCOUNTS "/watchfire.v1.AccountService/ListAccounts"

// --- user invite ---------------------------------------------------------------------------------

static int invite(struct wf_cli *cli, Wf__InviteUserRequest request, bool has_email)
{
    ProtobufCMessage *response = NULL;

    request.send_email = has_email && !wf_cli_args_get(&cli->args, "print");
    int code = wf_cli_call(cli, &request.base, &response);
    if (code == WF_CLI_EXIT_OK && request.send_email && wf_cli_for_people(cli))
        wf_cli_line(cli,
                    "{user.name}: the invitation is being emailed. If that fails, "
                    "`watchfire user status {user.name}` shows why",
                    response);
    else if (code == WF_CLI_EXIT_OK)
        code = wf_cli_show(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

static int invite_pending(struct wf_cli *cli, Wf__InviteUserRequest request,
                          const Wf__ListAccountsResponse *list)
{
    int code = WF_CLI_EXIT_OK;
    size_t invited = 0;

    request.request_id = ""; // the client generates one for each call
    for (size_t i = 0; i < list->n_accounts && code == WF_CLI_EXIT_OK; i++) {
        const Wf__Account *account = list->accounts[i];
        if (account->n_proposed_contacts == 0)
            continue;
        request.name = account->user->name;
        code = invite(cli, request, *account->email);
        invited++;
    }
    if (invited == 0)
        wf_cli_aside(cli, "nobody has contact methods to confirm");
    return code;
}

int wf_cli_send_user_invite(struct wf_cli *cli, ProtobufCMessage *message)
{
    Wf__InviteUserRequest request = *(Wf__InviteUserRequest *)message;
    Wf__ListAccountsRequest query = WF__LIST_ACCOUNTS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    bool pending = wf_cli_args_get(&cli->args, "pending") != NULL;
    struct wf_err err;

    if (pending ? *request.name || *request.email || request.role : !*request.name) {
        wf_fail(&err, WF_INVALID_ARGUMENT,
                "give either a user name, or --pending without --email and --role");
        return wf_cli_report_local(cli, &err);
    }
    query.user = request.name;
    int code = wf_cli_call_pages(cli, LIST_ACCOUNTS, &query.base, "accounts", &response);
    const Wf__ListAccountsResponse *list = (const void *)response;
    if (code == WF_CLI_EXIT_OK && pending) {
        code = invite_pending(cli, request, list);
    } else if (code == WF_CLI_EXIT_OK) {
        bool exists = list->n_accounts > 0;
        if (!exists && request.role == WF__ROLE__UNSPECIFIED)
            request.role = WF__ROLE__RESPONDER;
        code = invite(cli, request, *request.email || (exists && *list->accounts[0]->email));
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_run_user_email(struct wf_cli *cli)
{
    struct wf_err err;

    if (!wf_cli_args_get(&cli->args, "ADDRESS") != !wf_cli_args_get(&cli->args, "remove"))
        return wf_cli_default_run(cli);
    wf_fail(&err, WF_INVALID_ARGUMENT, "give either an address or --remove");
    return wf_cli_report_local(cli, &err);
}

// --- user remove --successor ---------------------------------------------------------------------

static int preview(struct wf_cli *cli, Wf__RevokeRoleRequest request)
{
    ProtobufCMessage *response = NULL;
    bool only_preview = request.dry_run;

    request.dry_run = true;
    request.request_id = "";
    int code = wf_cli_call(cli, &request.base, &response);
    if (code != WF_CLI_EXIT_OK)
        return code;
    if (wf_cli_for_people(cli))
        wf_cli_print_offboarding(only_preview ? cli->out : cli->err, (const void *)response);
    if (only_preview)
        code = wf_cli_show_with_shift_report(cli, response);
    else
        wf_cli_print_shift_report(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// Repeats the request while its response has `more`, and shows the last response.
static int call_to_end(struct wf_cli *cli, ProtobufCMessage *request)
{
    int code = WF_CLI_EXIT_OK;

    for (bool more = true; more; *(const char **)wf_field_at(request, "request_id") = "") {
        ProtobufCMessage *response = NULL;
        code = wf_cli_call(cli, request, &response);
        more = code == WF_CLI_EXIT_OK && wf_field_flag(response, "more");
        if (code == WF_CLI_EXIT_OK && !more)
            code = wf_cli_show(cli, response);
        protobuf_c_message_free_unpacked(response, NULL);
    }
    return code;
}

static int offboard(struct wf_cli *cli, Wf__RevokeRoleRequest request)
{
    int code = wf_cli_review(cli, &request.base, NULL);

    return code == WF_CLI_EXIT_OK ? call_to_end(cli, &request.base) : code;
}

int wf_cli_run_offboard(struct wf_cli *cli)
{
    const char *successor = wf_cli_args_get(&cli->args, "successor");
    ProtobufCMessage *message;
    struct wf_err err;

    if (successor && !*successor) { // an unset shell variable must not cause a revocation
        wf_fail(&err, WF_INVALID_ARGUMENT, "--successor is empty: name a user");
        return wf_cli_report_local(cli, &err);
    }
    if (!successor) {
        if (!cli->yes)
            wf_cli_aside(cli, "without --successor, what this user created is suspended");
        return wf_cli_run_user_remove(cli);
    }
    int code = wf_cli_request(cli, &message);
    if (code != WF_CLI_EXIT_OK)
        return code;
    const Wf__RevokeRoleRequest *request = (const void *)message;
    code = preview(cli, *request);
    if (code == WF_CLI_EXIT_OK && !request->dry_run)
        code = offboard(cli, *request);
    protobuf_c_message_free_unpacked(message, NULL);
    return code;
}

// --- user restore --------------------------------------------------------------------------------

static int preview_restoration(struct wf_cli *cli, Wf__RestoreUserRequest request)
{
    ProtobufCMessage *response = NULL;
    bool only_preview = request.dry_run;

    request.dry_run = true;
    request.request_id = "";
    int code = wf_cli_call(cli, &request.base, &response);
    if (code != WF_CLI_EXIT_OK)
        return code;
    if (wf_cli_for_people(cli))
        wf_cli_print_restoration(only_preview ? cli->out : cli->err, (const void *)response);
    if (only_preview)
        code = wf_cli_show_with_shift_report(cli, response);
    else
        wf_cli_print_shift_report(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_run_user_restore(struct wf_cli *cli)
{
    ProtobufCMessage *message;
    int code = wf_cli_request(cli, &message);

    if (code != WF_CLI_EXIT_OK)
        return code;
    Wf__RestoreUserRequest request = *(Wf__RestoreUserRequest *)message;
    code = preview_restoration(cli, request);
    if (code == WF_CLI_EXIT_OK && !request.dry_run &&
        (code = wf_cli_confirm(cli)) == WF_CLI_EXIT_OK)
        code = call_to_end(cli, &request.base);
    protobuf_c_message_free_unpacked(message, NULL);
    return code;
}

// --- user confirm-deactivation, user reactivate --------------------------------------------------

// With --all, replaces the request's users by the held ones, whose names `held` then owns.
static int choose_users(struct wf_cli *cli, const char ***users, size_t *n, GPtrArray *held)
{
    Wf__ListUsersRequest query = WF__LIST_USERS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    bool all = wf_cli_args_get(&cli->args, "all") != NULL;
    struct wf_err err;

    if (all == (*n > 0)) {
        wf_fail(&err, WF_INVALID_ARGUMENT, "give either user names or --all");
        return wf_cli_report_local(cli, &err);
    }
    if (!all)
        return WF_CLI_EXIT_OK;
    query.page_size = WF_PAGE_SIZE_MAX;
    int code = wf_cli_call_pages(cli, "/watchfire.v1.UserService/ListUsers", &query.base, "users",
                                 &response);
    const Wf__ListUsersResponse *list = (const void *)response;
    for (size_t i = 0; list && i < list->n_users; i++)
        if (list->users[i]->deactivation &&
            list->users[i]->deactivation->state == WF__DEPARTURE_STATE__HELD)
            g_ptr_array_add(held, g_strdup(list->users[i]->name));
    protobuf_c_message_free_unpacked(response, NULL);
    *users = (const char **)held->pdata;
    *n = held->len;
    if (code == WF_CLI_EXIT_OK && *n == 0)
        wf_cli_aside(cli, "no deactivation waits for a confirmation");
    return code;
}

static int preview_confirmation(struct wf_cli *cli, Wf__ConfirmDeactivationsRequest request)
{
    ProtobufCMessage *response = NULL;
    bool only_preview = request.dry_run;

    request.dry_run = true;
    request.request_id = "";
    int code = wf_cli_call(cli, &request.base, &response);
    const Wf__ConfirmDeactivationsResponse *r = (const void *)response;
    if (r && wf_cli_for_people(cli))
        wf_cli_print_departures(only_preview ? cli->out : cli->err, r->departures, r->n_departures);
    else if (r && only_preview)
        code = wf_cli_show(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_run_confirm_deactivation(struct wf_cli *cli)
{
    g_autoptr(GPtrArray) held = g_ptr_array_new_with_free_func(g_free);
    ProtobufCMessage *message, *response = NULL;
    int code = wf_cli_request(cli, &message);

    if (code != WF_CLI_EXIT_OK)
        return code;
    Wf__ConfirmDeactivationsRequest request = *(Wf__ConfirmDeactivationsRequest *)message;
    code = choose_users(cli, &request.users, &request.n_users, held);
    if (code == WF_CLI_EXIT_OK && request.n_users > 0)
        code = preview_confirmation(cli, request);
    if (code == WF_CLI_EXIT_OK && request.n_users > 0 && !request.dry_run &&
        (code = wf_cli_confirm(cli)) == WF_CLI_EXIT_OK &&
        (code = wf_cli_call(cli, &request.base, &response)) == WF_CLI_EXIT_OK)
        code = wf_cli_show(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    protobuf_c_message_free_unpacked(message, NULL);
    return code;
}

int wf_cli_send_reactivate(struct wf_cli *cli, ProtobufCMessage *message)
{
    g_autoptr(GPtrArray) held = g_ptr_array_new_with_free_func(g_free);
    Wf__ReactivateUsersRequest request = *(Wf__ReactivateUsersRequest *)message;
    ProtobufCMessage *response = NULL;
    int code = choose_users(cli, &request.users, &request.n_users, held);

    if (code == WF_CLI_EXIT_OK && request.n_users > 0 &&
        (code = wf_cli_call(cli, &request.base, &response)) == WF_CLI_EXIT_OK)
        code = wf_cli_show(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
