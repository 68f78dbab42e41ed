// SPDX-License-Identifier: Apache-2.0
// The table: the autopilot.
#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "watchfire/v1/cluster.pb-c.h"

#define AUTOPILOT_CALL(m)                                                                          \
    .noun = "autopilot", .service = &wf__cluster_service__descriptor, .method = m

#define IS_ON  "The autopilot is on: a standby replaces a lost voter"
#define IS_OFF "The autopilot is off: members keep their roles"

static int show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetAutopilotResponse *a = (const void *)response;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli, a->disabled ? IS_OFF : IS_ON, response);
    for (size_t i = 0; i < a->n_stand_ins; i++)
        wf_cli_line(cli, "{node} votes instead of {voter}", &a->stand_ins[i]->base);
    wf_cli_line(cli, a->n_standbys > 0 ? "Standbys: {standbys}" : "No standby is up", response);
    return WF_CLI_EXIT_OK;
}

static const struct wf_cli_command commands[] = {
    {AUTOPILOT_CALL("GetAutopilot"), .verb = "show",
     .summary = "Show the autopilot's state and any replacement voters",
     .params = PARAMS(STALE_FLAG), .traits = WF_CLI_ALONE, .show = show},
    {AUTOPILOT_CALL("SetAutopilot"), .verb = "on", .summary = "Let standbys replace lost voters",
     .params = (const struct wf_cli_param[]){{0}}, .done = IS_ON},
    {AUTOPILOT_CALL("SetAutopilot"), .verb = "off",
     .summary = "Turn off automatic replacement of voters",
     .params = (const struct wf_cli_param[]){{0}}, .presets = PRESETS({"disabled", "true"}),
     .done = IS_OFF, .next = "watchfire autopilot on"},
    {0},
};

const struct wf_cli_part wf_cli_autopilot = {
    .nouns = NOUNS({"autopilot", NULL, "Automatic replacement of lost voters by standbys"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__stand_in__descriptor, COLUMNS(TEXT("NODE", "node"), TEXT("VOTES FOR", "voter"))})};
