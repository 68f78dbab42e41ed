// SPDX-License-Identifier: Apache-2.0
// Starts a drill from its scenario's file, and shows its report.
#include <string.h>

#include "base/limits/api.h"
#include "cli/core/cli.h"
#include "base/file_write.h"
#include "cli/core/output/wrap.h"
#include "cli/incident/runs.h"
#include "cli/incident/scenarios.h"
#include "config/code/setup.h"
#include "proto/time.h"
#include "watchfire/v1/drill.pb-c.h"

// --- scenarios -----------------------------------------------------------------------------------

int wf_cli_run_drill_scenario(struct wf_cli *cli)
{
    const char *name = wf_cli_args_get(&cli->args, "SCENARIO");
    const char *text = wf_scenario_text(name ? name : "outage-2012");
    struct wf_err err;
    if (!text) {
        wf_fail(&err, WF_INVALID_ARGUMENT, "there is no scenario \"%s\", only " WF_SCENARIOS, name);
        return wf_cli_report_local(cli, &err);
    }
    fputs(text, cli->out);
    return WF_CLI_EXIT_OK;
}

// Reads the scenario into the setup's arena. Reports each fault, and returns an exit code.
static int read_scenario(struct wf_cli *cli, struct wf_setup *s, Wf__Scenario **out)
{
    const char *name = wf_cli_args_get(&cli->args, "SCENARIO"), *own = wf_scenario_text(name);
    WF_SCOPED_BUF(text, WF_MESSAGE_MAX);
    struct wf_err err;
    if (own) {
        wf_buf_puts(&text, own);
    } else if (wf_file_read(name, cli->in, &text, &err) != WF_OK) {
        wf_wrap(&err, err.code, "a scenario is " WF_SCENARIOS ", or a file");
        return wf_cli_report_local(cli, &err);
    }
    *out = wf_setup_read_one(s, name, text.data, text.len, &wf__scenario__descriptor);
    for (unsigned i = 0; i < s->remarks->len; i++)
        wf_cli_put_clean(cli->err, "", s->remarks->pdata[i], cli->width_err);
    if (s->remarks->len > 0)
        return WF_CLI_EXIT_USAGE;
    if (*out)
        return WF_CLI_EXIT_OK;
    wf_fail(&err, WF_INVALID_ARGUMENT, "%s is empty; this prints one: watchfire drill scenario",
            name);
    return wf_cli_report_local(cli, &err);
}

int wf_cli_run_drill_start(struct wf_cli *cli)
{
    struct wf_setup *s = wf_setup_new(cli->schema);
    ProtobufCMessage *request = NULL, *response = NULL;
    Wf__Scenario *scenario = NULL;
    int code = read_scenario(cli, s, &scenario);
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_request(cli, &request);
    if (code == WF_CLI_EXIT_OK) {
        Wf__StartDrillRequest whole = *(const Wf__StartDrillRequest *)request;
        whole.scenario = scenario;
        code = wf_cli_call(cli, &whole.base, &response);
    }
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_show(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    protobuf_c_message_free_unpacked(request, NULL);
    wf_setup_free(s);
    return code;
}

// --- the report ----------------------------------------------------------------------------------

#define ROW "  %-22s"

// People compare these between drills, so they have their seconds.
static void put_time(struct wf_cli *cli, const char *label, const Google__Protobuf__Duration *took,
                     const char *otherwise)
{
    long long s = (wf_duration_ms(took) + 500) / 1000;
    if (!took)
        fprintf(cli->out, ROW "%s\n", label, otherwise);
    else if (s < 60)
        fprintf(cli->out, ROW "%lld s\n", label, s);
    else
        fprintf(cli->out, ROW "%lld min %lld s\n", label, s / 60, s % 60);
}

int wf_cli_show_drill_report(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Drill *d = response->descriptor == &wf__get_drill_response__descriptor
                             ? ((const Wf__GetDrillResponse *)response)->drill
                             : ((const Wf__StopDrillResponse *)response)->drill;
    if (!wf_cli_for_people(cli) || !d)
        return wf_cli_show(cli, response);
    const char *never = d->ended_at ? "NEVER" : "not yet";
    wf_cli_line(cli,
                "[DRILL] {incident_id}: {scenario} at speed {speed}, {played} of {cues} cues\n"
                "Started {started_at} by {director}",
                &d->base);
    wf_cli_line(cli, d->ended_at ? "Ended {ended_at}" : "It runs", &d->base);
    wf_cli_line(cli, "With {participants}", &d->base);
    fputc('\n', cli->out);
    put_time(cli, "To acknowledge", d->to_acknowledge,
             d->alerted_at ? never : "no alert was played");
    put_time(cli, "To commander", d->to_commander, never);
    put_time(cli, "To first status post", d->to_status_post, never);
    fprintf(cli->out, ROW "%u\n" ROW "%u\n" ROW "%u\n" ROW "%u\n", "Sitreps", d->sitreps,
            "Missed sitreps", d->missed_sitreps, "Hand-offs", d->hand_offs, "Answers to the loop",
            d->loop_answers);
    wf_print_staleness(&cli->printer, response);
    wf_cli_hint(cli, "watchfire log show {incident_id} --all", &d->base);
    return WF_CLI_EXIT_OK;
}
