// SPDX-License-Identifier: Apache-2.0
#include "cli/incident/actions.h"

#include <glib.h>
#include <string.h>

#include "base/limits/state.h"
#include "base/text/date.h"
#include "base/text/value.h"
#include "cli/core/input/moment.h"
#include "domain/pager/due_date.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "watchfire/v1/postmortem.pb-c.h"

static void put_ticket(struct wf_cli *cli, const Wf__ActionTicket *t)
{
    if (t->state == WF__ACTION_TICKET_STATE__PENDING && t->refused)
        wf_cli_line(cli, "No ticket in {tracker} yet: {problem}", &t->base);
    else if (t->state == WF__ACTION_TICKET_STATE__PENDING)
        wf_cli_line(cli,
                    *t->key ? "Looking up {key} in {tracker}" : "Opening a ticket in {tracker}",
                    &t->base);
    else if (*t->url)
        wf_cli_line(cli, "Ticket: {url}", &t->base);
    if (*t->sharing_warning)
        wf_cli_line(cli, "Warning: {sharing_warning}", &t->base);
}

static void put_action(struct wf_cli *cli, const Wf__Action *x)
{
    wf_cli_line(cli, "Action {number} of {incident_id}: {title}", &x->base);
    Wf__Action dated = *x; // an older server sends no date
    dated.due_date = WF_UTC_TEXT(wf_due_date_of(x), WF_DUE_DATE_FORMAT);
    wf_cli_line(cli,
                !*x->team    ? "Assigned to {owner}, due {due_date}"
                : !*x->owner ? "Assigned to the team {team}, due {due_date}"
                             : "Assigned to {owner} of the team {team}, due {due_date}",
                &dated.base);
    if (x->ticket)
        put_ticket(cli, x->ticket);
}

int wf_cli_show_action(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Action *x = (const void *)wf_field_message(response, "action");

    if (!x || !wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    put_action(cli, x);
    if (cli->args.command->next)
        wf_cli_hint(cli, cli->args.command->next, response);
    return WF_CLI_EXIT_OK;
}

int wf_cli_show_converted_tasks(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__ConvertTasksResponse *r = (const void *)response;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    for (size_t i = 0; i < r->n_actions; i++)
        put_action(cli, r->actions[i]);
    return WF_CLI_EXIT_OK;
}

// A date without a time lasts until its end, as in the console.
static void extend_to_end_of_day(struct wf_cli *cli, Google__Protobuf__Timestamp *due_at)
{
    const char *by = wf_cli_args_get(&cli->args, "by");
    struct wf_datetime given;
    wf_unix_ms end;

    if (by && !strchr(by, ':') && wf_parse_datetime(by, &given) && !given.has_offset &&
        given.local_ms % (24 * 3600 * 1000) == 0 &&
        wf_cli_parse_moment(WF_UTC_TEXT(given.local_ms, "%Y-%m-%dT23:59:59"), 0, &end))
        wf_timestamp_init(due_at, end);
}

// Sends the local date of due_at in *due_date, if the server would assume another one. due_at may be NULL.
static int send_with_date(struct wf_cli *cli, ProtobufCMessage *request,
                          Google__Protobuf__Timestamp *due_at, const char **due_date,
                          wf_cli_show_fn show)
{
    const char *given = *due_date;
    ProtobufCMessage *response = NULL;

    if (!due_at || *given || !wf_cli_args_get(&cli->args, "by"))
        return wf_cli_send(cli, request, show);
    extend_to_end_of_day(cli, due_at);
    wf_unix_ms at = wf_timestamp_ms(due_at);
    const char *date = WF_LOCAL_TEXT(at, WF_DUE_DATE_FORMAT);
    if (strcmp(date, WF_UTC_TEXT(wf_due_date_from_time(at), WF_DUE_DATE_FORMAT)) == 0)
        return wf_cli_send(cli, request, show);
    g_autofree char *method =
        g_strconcat("/watchfire.v1.PostmortemService/", cli->args.command->method, NULL);
    *due_date = date;
    int code = wf_cli_call_unless(cli, method, request, &response, WF_WHY_UPGRADE_PENDING);
    *due_date = given;
    if (code != WF_CLI_EXIT_OK)
        return code;
    code = response ? show(cli, response) : wf_cli_send(cli, request, show);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_send_add_action(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__AddActionRequest *r = (Wf__AddActionRequest *)request;

    return send_with_date(cli, request, r->action ? r->action->due_at : NULL, &r->due_date,
                          wf_cli_show_action);
}

int wf_cli_send_update_action(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__UpdateActionRequest *r = (Wf__UpdateActionRequest *)request;

    return send_with_date(cli, request, r->action ? r->action->due_at : NULL, &r->due_date,
                          wf_cli_show_action);
}

int wf_cli_send_convert_tasks(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__ConvertTasksRequest *r = (Wf__ConvertTasksRequest *)request;
    const char *list = wf_cli_args_get(&cli->args, "task");
    g_auto(GStrv) words = g_strsplit(list ? list : "", ",", 0);
    uint32_t numbers[WF_TASKS_MAX];
    struct wf_err err;
    size_t n = 0;

    for (guint64 number; n < WF_TASKS_MAX && words[n]; numbers[n++] = (uint32_t)number)
        if (!g_ascii_string_to_unsigned(g_strstrip(words[n]), 10, 1, UINT32_MAX, &number, NULL))
            break;
    if (list && (n == 0 || words[n])) {
        wf_fail(&err, WF_INVALID_ARGUMENT, "--task takes numbers, such as 2,5");
        return wf_cli_report_local(cli, &err);
    }
    r->task_numbers = numbers;
    r->n_task_numbers = n;
    int code = send_with_date(cli, request, r->due_at, &r->due_date, wf_cli_show_converted_tasks);
    r->task_numbers = NULL;
    r->n_task_numbers = 0;
    return code;
}

size_t wf_cli_count_dated(Wf__Action *const *all, size_t n)
{
    while (n > 0 && all[n - 1]->number == 0)
        n--;
    return n;
}

void wf_cli_put_undated(struct wf_cli *cli, Wf__Action *const *tasks, size_t n)
{
    if (n == 0)
        return;
    wf_print_heading(&cli->printer, "Tasks without a due date");
    for (size_t i = 0; i < n; i++)
        wf_cli_line(cli,
                    *tasks[i]->owner
                        ? "  Task {task_number} of {incident_id} ({state}, {owner}): {title}"
                        : "  Task {task_number} of {incident_id} ({state}): {title}",
                    &tasks[i]->base);
    wf_cli_hint(cli,
                "watchfire task done {incident_id} {task_number}\n"
                "watchfire action from-tasks {incident_id} --task {task_number} --by DATE",
                &tasks[0]->base);
}

static int show_list(struct wf_cli *cli, const ProtobufCMessage *response)
{
    Wf__ListActionsResponse dated = *(const Wf__ListActionsResponse *)response;
    size_t all = dated.n_actions;

    dated.n_actions = wf_cli_count_dated(dated.actions, all);
    int code = dated.n_actions > 0 || all == 0 ? wf_cli_show(cli, &dated.base) : WF_CLI_EXIT_OK;
    if (dated.n_actions < all)
        wf_cli_put_undated(cli, dated.actions + dated.n_actions, all - dated.n_actions);
    return code;
}

int wf_cli_send_list_actions(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__ListActionsRequest *r = (Wf__ListActionsRequest *)request, trial = *r;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *response = NULL;
    int code = WF_CLI_EXIT_OK;

    trial.page_size = 1;
    trial.with_tasks = true;
    if (wf_cli_for_people(cli) &&
        wf_cli_client(cli, &code)) { // a server before 0.9.0 refuses the fields
        wf_cli_look(cli, "/watchfire.v1.PostmortemService/ListActions", &trial.base, &response,
                    &err);
        r->with_tasks = !wf_reason_is(err.reason, WF_WHY_UNKNOWN_FIELD);
        r->without_drills = r->with_tasks && !r->all;
    }
    wf_client_error_clear(&err);
    protobuf_c_message_free_unpacked(response, NULL);
    return code == WF_CLI_EXIT_OK ? wf_cli_send(cli, request, show_list) : code;
}
