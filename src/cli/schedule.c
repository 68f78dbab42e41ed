// SPDX-License-Identifier: Apache-2.0
// Changes of on-call schedules: what leaves nobody on call is said at once.
#include <stdlib.h>
#include <string.h>

#include "cli/cli.h"
#include "cli/risks.h"
#include "cli/runs.h"
#include "cli/text.h"
#include "proto/fields.h"
#include "watchfire/v1/schedule.pb-c.h"

static int show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const ProtobufCFieldDescriptor *gaps =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "gaps");
    int code = wf_cli_show(cli, response);
    if (cli->quiet || cli->printer.format != WF_PRINT_HUMAN || !wf_field_is_set(gaps, response))
        return code;
    struct wf_printer p = cli->printer;
    p.out = cli->err;
    p.width = cli->width_err;
    fputs("Nobody is on call:\n", cli->err);
    wf_print_list(&p, response, gaps, 2);
    return code;
}

int wf_cli_run_schedule(struct wf_cli *cli)
{
    return wf_cli_run_shown(cli, show);
}

static void put_list(struct wf_cli *cli, const ProtobufCMessage *m, const char *field)
{
    wf_print_list(&cli->printer, m,
                  protobuf_c_message_descriptor_get_field_by_name(m->descriptor, field), 2);
}

// The result, and below it what it is made of, unless that is one layer alone.
static int show_shifts(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetShiftsResponse *r = (const void *)response;
    int code = wf_cli_show(cli, response);
    if (cli->quiet || cli->printer.format != WF_PRINT_HUMAN ||
        (r->n_layers < 2 && r->n_overrides == 0))
        return code;
    for (size_t i = 0; i < r->n_layers; i++) {
        fprintf(cli->out, "\nLayer %zu", i + 1);
        wf_cli_line(cli, *r->layers[i]->name ? ", {name}:" : ":", &r->layers[i]->base);
        put_list(cli, &r->layers[i]->base, "shifts");
    }
    if (r->n_overrides > 0) {
        fputs("\nOverrides:\n", cli->out);
        put_list(cli, response, "overrides");
    }
    return code;
}

int wf_cli_run_shifts(struct wf_cli *cli)
{
    return wf_cli_run_shown(cli, show_shifts);
}

// Take what the command line does not say from what there is. The message shares it.
static void complete(ProtobufCMessage *given, const ProtobufCMessage *old)
{
    for (unsigned i = 0; i < given->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &given->descriptor->fields[i];
        if (!wf_field_is_set(f, given))
            wf_field_share(f, given, old);
    }
}

// A list is replaced as a whole, and a person changes one thing.
int wf_cli_run_schedule_update(struct wf_cli *cli)
{
    Wf__GetScheduleRequest get = WF__GET_SCHEDULE_REQUEST__INIT;
    ProtobufCMessage *request, *found = NULL, *response = NULL;
    int code = wf_cli_request(cli, &request);
    if (code != WF_CLI_EXIT_OK)
        return code;
    Wf__UpdateScheduleRequest *update = (void *)request;
    Wf__Hours hours, *only = &hours;
    Wf__Layer *own = update->schedule->n_layers > 0 ? update->schedule->layers[0] : NULL, all;
    if (own) {
        get.name = update->schedule->name;
        code = wf_cli_call_unless(cli, "/watchfire.v1.ScheduleService/GetSchedule", &get.base,
                                  &found, WF_WHY_NONE);
    }
    const Wf__Schedule *old = found ? ((Wf__GetScheduleResponse *)found)->schedule : NULL;
    if (old && old->n_layers > 1) {
        struct wf_err err;
        wf_fail(&err, WF_INVALID_ARGUMENT,
                "%s has %zu layers, and this command would leave one: change it through the API",
                old->name, old->n_layers);
        code = wf_cli_report_local(cli, &err);
    } else if (old && old->n_layers == 1) {
        all = *own;
        if (all.n_hours == 1 && old->layers[0]->n_hours == 1) {
            hours = *all.hours[0];
            complete(&hours.base, &old->layers[0]->hours[0]->base);
            all.hours = &only;
        }
        complete(&all.base, &old->layers[0]->base);
        update->schedule->layers[0] = &all;
        update->schedule->revision = old->revision;
    }
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_call(cli, request, &response);
    if (own)
        update->schedule->layers[0] = own;
    if (code == WF_CLI_EXIT_OK)
        code = show(cli, response);
    if (code == WF_CLI_EXIT_OK)
        wf_cli_warn_of_risks(cli, response);
    protobuf_c_message_free_unpacked(request, NULL);
    protobuf_c_message_free_unpacked(found, NULL);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
