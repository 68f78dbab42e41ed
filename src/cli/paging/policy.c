// SPDX-License-Identifier: Apache-2.0
// Shows a policy with its steps as they are typed, and says so if a new service has none.
#include "base/limits.h"
#include "cli/core/cli.h"
#include "cli/core/input/form.h"
#include "cli/paging/runs.h"
#include "proto/fields.h"
#include "watchfire/v1/policy.pb-c.h"

int wf_cli_show_policy(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Policy *policy = (const void *)wf_field_message(response, "policy");
    if (!wf_cli_for_people(cli) || !policy)
        return wf_cli_show(cli, response);
    Wf__Policy head = *policy;
    head.n_steps = 0;
    wf_print_card(&cli->printer, &head.base, 0);
    fputs(policy->n_steps ? "Steps:\n" : "It has no steps.\n", cli->out);
    for (size_t i = 0; i < policy->n_steps; i++) {
        struct wf_buf line;
        wf_buf_init(&line, WF_COMMAND_MAX);
        wf_cli_form_write(&line, &policy->steps[i]->base);
        const char *s = wf_buf_cstr(&line);
        fprintf(cli->out, "%3zu  %s\n", i + 1, s ? s : "");
        wf_buf_free(&line);
    }
    wf_print_staleness(&cli->printer, response);
    return WF_CLI_EXIT_OK;
}

int wf_cli_show_service(struct wf_cli *cli, const ProtobufCMessage *response)
{
    if (!wf_cli_for_people(cli) || wf_cli_args_get(&cli->args, "policy"))
        return wf_cli_show(cli, response);
    wf_cli_line(cli, "{service.name} is created, but has no policy: its alerts page nobody",
                response);
    wf_cli_hint(cli, "watchfire service update {service.name} --policy POLICY", response);
    return WF_CLI_EXIT_OK;
}
