// SPDX-License-Identifier: Apache-2.0
// watchfire me: how pages reach the caller. And how the providers do that carry them.
#include <string.h>

#include "cli/core/cli.h"
#include "cli/paging/runs.h"
#include "domain/pager/delivery/phone_error.h"
#include "proto/fields.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/provider.pb-c.h"

static int put_contacts(struct wf_cli *cli, const Wf__ReadInfo *read)
{
    Wf__WhoAmIRequest who = WF__WHO_AM_IREQUEST__INIT;
    Wf__ListContactsRequest list = WF__LIST_CONTACTS_REQUEST__INIT;
    Wf__ReadOptions how = WF__READ_OPTIONS__INIT;
    ProtobufCMessage *me = NULL, *found = NULL;
    int code =
        wf_cli_call_unless(cli, "/watchfire.v1.AccessService/WhoAmI", &who.base, &me, WF_WHY_NONE);
    const ProtobufCMessage *actor = me ? wf_field_message(me, "actor") : NULL;
    if (actor) {
        how.stale = read && read->stale;
        list.read = &how;
        list.user = wf_field_text(actor, "name");
        code = wf_cli_call_unless(cli, "/watchfire.v1.ContactService/ListContacts", &list.base,
                                  &found, WF_WHY_NONE);
    }
    const Wf__ListContactsResponse *r = (void *)found;
    if (r && r->n_contacts == 0)
        fputs("No page can reach you: see watchfire contact add --help\n", cli->out);
    else if (r)
        wf_print_named_list(&cli->printer, found, "contacts", 0);
    if (r && *r->matched_slack_member)
        wf_cli_line(cli,
                    "Slack's commands and buttons know you as {matched_slack_member}. To be paged "
                    "there too: watchfire contact add slack",
                    found);
    for (size_t i = 0; r && i < r->n_matched_channels; i++)
        if (r->matched_channels[i] == WF__CHANNEL__TEAMS_BOT)
            fputs("The Microsoft Teams bot knows you by your email address. To be paged there too: "
                  "watchfire contact add teams-bot\n",
                  cli->out);
    for (size_t i = 0; r && i < r->n_contacts; i++)
        if (r->contacts[i]->test_at)
            wf_cli_line(cli, "{id} gets a test: {test_at}", &r->contacts[i]->base);
    protobuf_c_message_free_unpacked(me, NULL);
    protobuf_c_message_free_unpacked(found, NULL);
    return code;
}

int wf_cli_show_me(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetContactCardResponse *r = (const void *)response;
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    int code = put_contacts(cli, r->read);
    if (code != WF_CLI_EXIT_OK)
        return code;
    fputc('\n', cli->out);
    wf_cli_line(
        cli, r->n_numbers ? "Calls and SMS come from {numbers}" : "No provider has a phone number",
        response);
    fputs("\nTo let pages through silent mode\n", cli->out);
    for (size_t i = 0; i < r->n_tips; i++)
        wf_print_section(&cli->printer, r->tips[i]->device, r->tips[i]->instructions);
    wf_print_staleness(&cli->printer, response);
    wf_cli_hint(cli, "the card, to send to your phone: watchfire me card >watchfire.vcf", response);
    wf_cli_hint(cli, "see whether it wakes you: watchfire me test --at 03:00", response);
    return code;
}

// A card is ASCII. Nothing else that a node may say gets to the terminal.
int wf_cli_show_card(struct wf_cli *cli, const ProtobufCMessage *response)
{
    if (cli->printer.format != WF_PRINT_HUMAN)
        return wf_cli_show(cli, response);
    for (const char *p = wf_field_text(response, "vcard"); *p; p++)
        if ((*p >= ' ' && *p <= '~') || strchr("\r\n", *p))
            fputc(*p, cli->out);
    return WF_CLI_EXIT_OK;
}

int wf_cli_show_providers(struct wf_cli *cli, const ProtobufCMessage *response)
{
    Wf__ListProvidersResponse all = WF__LIST_PROVIDERS_RESPONSE__INIT;
    Wf__ProviderCondition *one = (void *)(uintptr_t)wf_field_message(response, "condition");
    int code = wf_cli_show(cli, response);
    all.conditions = &one;
    all.n_conditions = one != NULL;
    if (response->descriptor == all.base.descriptor)
        all = *(const Wf__ListProvidersResponse *)response;
    if (wf_cli_for_people(cli) && all.n_conditions > 0) {
        fputc('\n', cli->out);
        wf_print_named_list(&cli->printer, &all.base, "conditions", 0);
    }
    if (wf_cli_for_people(cli) && one &&
        ((const Wf__GetProviderResponse *)response)->n_soundings > 0) {
        fputc('\n', cli->out);
        wf_print_named_list(&cli->printer, response, "soundings", 0);
    }
    for (size_t i = 0; wf_cli_for_people(cli) && i < all.n_conditions; i++)
        if (all.conditions[i]->no_compliance_profile)
            wf_cli_line(cli, "Warning: {provider}: the " WF_TWILIO_NO_PROFILE_TEXT,
                        &all.conditions[i]->base);
    return code;
}
