// SPDX-License-Identifier: Apache-2.0
// Command table: user provisioning with SCIM.
#include <glib.h>

#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "watchfire/v1/scim.pb-c.h"

#define SCIM_CALL(m) .service = &wf__scim_service__descriptor, .method = m

static void print_unmanaged(struct wf_cli *cli, const Wf__GetScimResponse *r)
{
    g_autoptr(GString) names = g_string_new("");

    for (size_t i = 0; i < r->n_unmanaged_users; i++)
        g_string_append_printf(names, "%s%s", i > 0 ? ", " : "", r->unmanaged_users[i]);
    if (r->unmanaged_user_count > r->n_unmanaged_users)
        g_string_append_printf(names, " and %zu more",
                               r->unmanaged_user_count - r->n_unmanaged_users);
    wf_print_heading(&cli->printer, "Not sent by the provider, so it cannot deactivate them");
    wf_print_section(&cli->printer, NULL, names->str);
}

static void print_unlinked(struct wf_cli *cli, const Wf__GetScimResponse *r)
{
    wf_print_heading(&cli->printer, "Active at the provider, but their user was removed");
    for (size_t i = 0; i < r->n_unlinked_user_names; i++)
        wf_print_section(&cli->printer, NULL, r->unlinked_user_names[i]);
    wf_cli_hint(cli, "if they have another user, run watchfire scim link SCIM_USER USER", &r->base);
}

static int show_link(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__LinkScimUserResponse *r = (const void *)response;
    int code = wf_cli_show(cli, response);

    if (wf_cli_for_people(cli) && r->deactivated)
        wf_cli_line(cli, "{user} is deactivated.", response);
    if (*r->previous_user && wf_cli_for_people(cli))
        wf_cli_line(
            cli,
            "If that person could log in as {previous_user}, then {previous_user} is logged out, "
            "and has lost the access level and teams from that login. "
            "Tokens, contact methods and other resources from logins by email or single sign-on "
            "are suspended, and new contact methods among them may be disabled. "
            "Check the access level and contact methods of {previous_user}, who may no longer be "
            "paged, "
            "and delete what is not theirs: see watchfire user status and watchfire grant list.",
            response);
    if (*r->previous_user)
        wf_cli_hint(cli,
                    "the provider can no longer deactivate {previous_user}. If nobody needs that "
                    "user, run watchfire user remove {previous_user} --successor USER",
                    response);
    return code;
}

static int show_scim(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetScimResponse *r = (const void *)response;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    if (!r->token) {
        wf_cli_line(cli, "SCIM is off.", response);
        wf_print_staleness(&cli->printer, response);
        wf_cli_hint(cli, "turn it on with watchfire scim token", response);
        return WF_CLI_EXIT_OK;
    }
    wf_cli_line(cli, "SCIM is on at {url}", response);
    g_autofree char *users = g_strdup_printf("It manages %u of %u people.", r->managed_users,
                                             r->managed_users + r->unmanaged_user_count);
    wf_cli_line(cli, users, response);
    wf_print_heading(&cli->printer, "Token");
    wf_print_card(&cli->printer, &r->token->base, 2);
    wf_print_heading(&cli->printer, "Groups");
    wf_print_named_list(&cli->printer, response, "groups", 2);
    if (r->n_unmanaged_users > 0)
        print_unmanaged(cli, r);
    if (r->n_unlinked_user_names > 0)
        print_unlinked(cli, r);
    wf_print_staleness(&cli->printer, response);
    if (r->token->suspended)
        wf_cli_say(
            cli, "Warning: ",
            "the token is refused, because the credential that created it was revoked. Create "
            "another with `watchfire scim token`");
    return WF_CLI_EXIT_OK;
}

static const struct wf_cli_command commands[] = {
    {.noun = "scim",
     .verb = "show",
     .summary = "Show the users and groups that the identity provider manages",
     SCIM_CALL("GetScim"),
     .params = PARAMS(STALE_FLAG),
     .id = "url",
     .show = show_scim},
    {.noun = "scim",
     .verb = "token",
     .alias = "enable",
     .summary = "Turn SCIM on, or replace its token; the token is shown once",
     SCIM_CALL("CreateScimToken"),
     .params = PARAMS({0}),
     CONFIRM("This creates a new SCIM token. A previous token will stop working"),
     .id = "secret",
     .done = "Enter these at your identity provider:\n"
             "  Base URL  {url}\n"
             "  Token     {secret}",
     .next = "assign people and groups there, then check them with watchfire scim show"},
    {.noun = "scim",
     .verb = "link",
     .summary = "Correct which user a person at the identity provider has",
     SCIM_CALL("LinkScimUser"),
     .params =
         PARAMS(ARG("SCIM_USER", "user_name", STRING, "their user name there: \"kim@example.com\""),
                OPT_ARG("USER", "user", STRING, "their existing user"),
                FLAG("new", 0, "create_user", BOOL, "create a user for them instead")),
     CONFIRM(
         "That user gets the login email address and the groups of {SCIM_USER}, and the previous "
         "user loses them"),
     .id = "user",
     .done = "The identity provider now manages {user}",
     .show = show_link},
    {.noun = "scim",
     .verb = "disable",
     .summary = "Turn SCIM off, and revoke its token",
     SCIM_CALL("DisableScim"),
     .params = PARAMS({0}),
     CONFIRM("The identity provider will no longer create or deactivate users"),
     .done = "SCIM is off. Users keep their accounts and access levels"},
    {0},
};

const struct wf_cli_part wf_cli_scim = {
    .nouns = NOUNS({"scim", NULL, "Users and groups from an identity provider"}),
    .commands = commands,
    .tables = TABLES({&wf__scim_group__descriptor,
                      COLUMNS(TEXT("GROUP", "display_name"), TEXT("MEMBERS", "member_count"),
                              TEXT("ACCESS", "role"), TEXT("TEAMS", "teams"),
                              TEXT("EXTERNAL ID", "external_id"))})};
