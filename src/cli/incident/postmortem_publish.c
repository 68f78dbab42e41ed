// SPDX-License-Identifier: Apache-2.0
// watchfire postmortem publish, which names who is sent the text.
#include <glib.h>

#include "cli/core/cli.h"
#include "cli/core/warnings/shift_report.h"
#include "cli/core/output/wrap.h"
#include "cli/incident/runs.h"
#include "watchfire/v1/postmortem.pb-c.h"
#include "watchfire/v1/stakeholder.pb-c.h"

static void print_line(struct wf_cli *cli, const char *indent, const char *text)
{
    if (cli->printer.format == WF_PRINT_HUMAN)
        wf_cli_put_clean(cli->out, indent, text, cli->printer.width);
    else
        wf_cli_put_clean(cli->err, indent, text, cli->width_err);
}

// Prints the recipients who are sent the version, or those who are not. Returns their number.
static size_t print_group(struct wf_cli *cli, const Wf__GetRecipientsResponse *all, bool internal,
                          bool excluded, const char *heading)
{
    size_t printed = 0;
    for (size_t i = 0; i < all->n_recipients; i++) {
        const Wf__UpdateRecipient *to = all->recipients[i];
        if ((internal && to->no_internal_postmortems) != excluded)
            continue;
        if (printed++ == 0)
            print_line(cli, "", heading);
        const char *problem = excluded ? "" : to->problem;
        g_autofree char *line = g_strdup_printf("%s (%s)%s%s", to->address, to->stakeholder,
                                                *problem ? ", but " : "", problem);
        print_line(cli, "  ", line);
    }
    return printed;
}

// The command has succeeded, so a failure here is only reported.
static void print_recipients(struct wf_cli *cli, const Wf__PublishPostmortemResponse *r)
{
    Wf__GetRecipientsRequest get = WF__GET_RECIPIENTS_REQUEST__INIT;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *response = NULL;
    bool internal = r->stakeholders_get == WF__POSTMORTEM_VERSION__INTERNAL;
    g_autofree char *heading =
        g_strdup_printf("The %s text %s sent to:", internal ? "internal" : "public",
                        wf_cli_is_dry_run(cli) ? "would be" : "is");

    get.incident_id = r->postmortem->incident_id;
    if (wf_cli_look(cli, "/watchfire.v1.StakeholderService/GetRecipients", &get.base, &response,
                    &err) == WF_CLIENT_OK) {
        const Wf__GetRecipientsResponse *all = (const void *)response;
        if (print_group(cli, all, internal, false, heading) == 0)
            print_line(cli, "",
                       internal ? "No stakeholder gets the internal text."
                                : "No stakeholder gets the text.");
        if (print_group(cli, all, internal, true, "Internal post-mortems are turned off for:") > 0)
            print_line(cli, "",
                       "They get only the public version. To opt in: watchfire stakeholder update "
                       "NAME --internal-postmortems");
    } else {
        g_autofree char *line = g_strdup_printf(
            "the incident's stakeholders, who could not be listed: %s", err.message);
        print_line(cli, "", heading);
        print_line(cli, "  ", line);
    }
    protobuf_c_message_free_unpacked(response, NULL);
    wf_client_error_clear(&err);
}

int wf_cli_show_postmortem_publish(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__PublishPostmortemResponse *r = (const void *)response;
    bool sent = r->stakeholders_get != WF__POSTMORTEM_VERSION__UNSPECIFIED && r->postmortem;

    if (sent && !cli->quiet)
        print_recipients(cli, r);
    if (!wf_cli_is_dry_run(cli) || !wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    if (!sent)
        print_line(cli, "", "No stakeholder gets the text.");
    print_line(cli, "", "Dry run: nothing was published.");
    return WF_CLI_EXIT_OK;
}
