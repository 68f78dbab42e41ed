// SPDX-License-Identifier: Apache-2.0
// What the CLI says about the status page after a post, an edit and an incident's resolution.
#include "base/buf.h"
#include "cli/core/cli.h"
#include "cli/core/without_quorum.h"
#include "cli/incident/runs.h"
#include "watchfire/v1/status.pb-c.h"

// Shows how the times were understood.
static void show_outage_times(struct wf_cli *cli, const Wf__StatusPost *p)
{
    if (p->outage && wf_cli_args_get(&cli->args, "start"))
        wf_cli_line(cli, "The outage began at {started_at}", &p->outage->base);
    if (p->outage && wf_cli_args_get(&cli->args, "end"))
        wf_cli_line(cli, "The outage ended at {ended_at}", &p->outage->base);
}

// The post may have more components than --group has named.
static void show_components(struct wf_cli *cli, const Wf__StatusPost *p)
{
    if (wf_cli_args_get(&cli->args, "group") && p->n_component_groups > 0 &&
        p->kind != WF__STATUS_KIND__RESOLVED)
        wf_cli_line(cli, "Affected components: {component_groups}", &p->base);
}

int wf_cli_show_status_edit(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__StatusPost *p = ((const Wf__EditStatusPostResponse *)response)->post;
    int code = wf_cli_show(cli, response);
    if (wf_cli_for_people(cli) && p) {
        show_components(cli, p);
        show_outage_times(cli, p);
    }
    return code;
}

int wf_cli_show_status_post(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__PostStatusResponse *r = (const void *)response;
    const Wf__StatusPost *p = r->post;
    if (!wf_cli_for_people(cli) || !p || p->url[0] == '\0')
        return wf_cli_show(cli, response);
    if (!wf_cli_show_pending(cli, response)) {
        wf_cli_line(cli, cli->args.command->done, response);
        wf_cli_line(cli, "Customers read it at {url}", &p->base);
        show_components(cli, p);
        show_outage_times(cli, p);
    }
    bool recovered = p->states && p->states->n_operational > 0;
    if (p->n_component_groups == 0 && !recovered && p->kind != WF__STATUS_KIND__RESOLVED)
        wf_cli_say(cli, "Warning: ",
                   "the post names no component, so the status page marks none as affected. To "
                   "mark one, post again with --group.");
    for (size_t i = 0; i < r->n_left_out && p->kind != WF__STATUS_KIND__RESOLVED; i++) {
        WF_SCOPED_BUF(text, 1024);
        wf_buf_printf(&text,
                      "the status page has no component %s, and ignores it. If it is misspelt, "
                      "post again with --group.",
                      r->left_out[i]);
        wf_cli_say(cli, "Warning: ", wf_buf_text(&text));
    }
    wf_cli_hint(cli, cli->args.command->next, response);
    return WF_CLI_EXIT_OK;
}
