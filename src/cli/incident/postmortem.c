// SPDX-License-Identifier: Apache-2.0
// Shows and exports a post-mortem.
#include <string.h>

#include "base/limits/api.h"
#include "cli/core/cli.h"
#include "cli/core/output/text.h"
#include "cli/incident/actions.h"
#include "cli/incident/runs.h"
#include "cli/paging/dependencies.h"
#include "watchfire/v1/postmortem.pb-c.h"

static void put_part(struct wf_cli *cli, const char *title, const char *text)
{
    wf_print_heading(&cli->printer, title);
    wf_print_section(&cli->printer, NULL, *text ? text : "not written yet");
}

static void put_list(struct wf_cli *cli, const char *title, const Wf__Postmortem *p,
                     const char *field)
{
    wf_print_heading(&cli->printer, title);
    wf_print_named_list(&cli->printer, &p->base, field, 2);
}

static const char *next_step(const Wf__Postmortem *p)
{
    if (p->state == WF__POSTMORTEM_STATE__WAIVED)
        return NULL;
    if (p->state == WF__POSTMORTEM_STATE__PUBLISHED && !p->edited)
        return p->on_status_site && p->public_edited ? "watchfire postmortem publish {incident_id} "
                                                       "--only public --revision {revision}"
                                                     : "watchfire postmortem export {incident_id}";
    return !*p->what_happened ? "watchfire postmortem happened {incident_id} TEXT"
           : !*p->remedy      ? "watchfire postmortem remedy {incident_id} TEXT"
                              : "watchfire postmortem publish {incident_id} --revision {revision}";
}

static void put_public_version(struct wf_cli *cli, const Wf__Postmortem *p)
{
    wf_print_heading(&cli->printer, "Public version");
    wf_print_section(&cli->printer, NULL,
                     !p->on_status_site ? "not on the status page"
                     : p->public_edited ? "on the status page, and CHANGED since"
                                        : "on the status page");
    if (!*p->public_title && !*p->apology && !*p->public_what_happened && !*p->public_remedy)
        return;
    if (*p->public_title)
        put_part(cli, "Public title", p->public_title);
    put_part(cli, "Apology", p->apology);
    put_part(cli, "What happened, for customers", p->public_what_happened);
    put_part(cli, "Remedy, for customers", p->public_remedy);
}

static int show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Postmortem *p = ((const Wf__GetPostmortemResponse *)response)->postmortem;
    if (!wf_cli_for_people(cli) || !p)
        return wf_cli_show(cli, response);
    bool shared = !p->separate_versions;
    bool as_published = wf_cli_args_get(&cli->args, "published") != NULL;
    wf_cli_line(cli, "Post-mortem of {incident_id} ({state}): {title}", &p->base);
    wf_cli_line(cli, "{owner} owns it. Resolved {resolved_at}", &p->base);
    if (p->started_at)
        wf_cli_line(cli, "The incident began {started_at}, and ended {ended_at}", &p->base);
    if (*p->waived_because)
        wf_cli_line(cli, "Skipped: {waived_because}", &p->base);
    if (p->published_at)
        wf_cli_line(cli,
                    shared && p->on_status_site
                        ? "Published {published_at}, also on the status page"
                        : "Published {published_at}",
                    &p->base);
    if (p->edited)
        fputs("It was CHANGED since. To read the published text, add --published.\n", cli->out);
    if (shared && p->on_status_site)
        fputs("The status page has these sections as they were published. Edits stay internal.\n",
              cli->out);
    if (shared && *p->apology)
        put_part(cli, "Apology", p->apology);
    put_part(cli, "What happened", p->what_happened);
    put_list(cli, "Timeline", p, "timeline");
    put_part(cli, "Remedy", p->remedy);
    Wf__Postmortem dated = *p;
    dated.n_actions = wf_cli_count_dated(p->actions, p->n_actions);
    put_list(cli, "Actions", &dated, "actions");
    if (dated.n_actions < p->n_actions)
        wf_cli_put_undated(cli, p->actions + dated.n_actions, p->n_actions - dated.n_actions);
    wf_cli_put_incident_proposals(cli, p->incident_id);
    if (!shared && !as_published)
        put_public_version(cli, p);
    wf_print_staleness(&cli->printer, response);
    if (next_step(p) && !as_published)
        wf_cli_hint(cli, next_step(p), &p->base);
    return WF_CLI_EXIT_OK;
}

int wf_cli_send_postmortem(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__GetPostmortemRequest *get = (Wf__GetPostmortemRequest *)request;
    get->with_alerts = wf_cli_for_people(cli);
    if (wf_cli_args_get(&cli->args, "published"))
        get->published = WF__POSTMORTEM_VERSION__INTERNAL;
    if (!(get->with_tasks = get->with_alerts))
        return wf_cli_send(cli, request, show);
    ProtobufCMessage *response = NULL;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.PostmortemService/GetPostmortem", request,
                                  &response, WF_WHY_UNKNOWN_FIELD);
    get->with_tasks = false; // for a server before 0.9.0
    if (code == WF_CLI_EXIT_OK)
        code = response ? show(cli, response) : wf_cli_send(cli, request, show);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_show_postmortem_export(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const char *document = ((const Wf__ExportPostmortemResponse *)response)->document;
    WF_SCOPED_BUF(clean, 4 * (size_t)WF_RESPONSE_MAX);
    if (cli->printer.format != WF_PRINT_HUMAN)
        return wf_cli_show(cli, response);
    wf_text_clean(&clean, document, strlen(document), false);
    fputs(wf_buf_text(&clean), cli->out);
    return WF_CLI_EXIT_OK;
}
