// SPDX-License-Identifier: Apache-2.0
// watchfire status post: says where customers read it, and warns of groups that it does not mark.
#include "base/buf.h"
#include "cli/core/cli.h"
#include "cli/core/without_quorum.h"
#include "cli/incident/runs.h"
#include "watchfire/v1/status.pb-c.h"

int wf_cli_show_status_post(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__PostStatusResponse *r = (const void *)response;
    const Wf__StatusPost *p = r->post;
    if (!wf_cli_for_people(cli) || !p || p->url[0] == '\0')
        return wf_cli_show(cli, response);
    if (!wf_cli_show_pending(cli, response)) {
        wf_cli_line(cli, cli->args.command->done, response);
        wf_cli_line(cli, "Customers read it at {url}", &p->base);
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
