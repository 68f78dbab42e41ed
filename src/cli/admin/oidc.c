// SPDX-License-Identifier: Apache-2.0
// The output of watchfire oidc show and oidc set, with what the provider has sent as groups.
#include <glib.h>

#include "cli/admin/runs.h"
#include "cli/core/cli.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/session.pb-c.h"

static void warn_of_pending_roles(struct wf_cli *cli)
{
    wf_cli_say(cli, "Warning: ",
               "no login changes an access level until one shows a mapped group. Log in "
               "with single sign-on, then see what the provider sent with `watchfire oidc show`");
}

// The caller frees the result.
static char *groups_text(const Wf__OidcLogin *login)
{
    if (login->groups_claim == WF__GROUPS_CLAIM__OVERAGE)
        return g_strdup("(left out by the provider: too many groups)");
    if (login->groups_claim != WF__GROUPS_CLAIM__SENT)
        return g_strdup("(the provider sent no groups claim)");
    GString *text = g_string_new(login->n_groups + login->omitted_groups ? "" : "(an empty list)");
    for (size_t i = 0; i < login->n_groups; i++)
        g_string_append_printf(text, "%s%s", i > 0 ? ", " : "", login->groups[i]);
    if (login->omitted_groups > 0)
        g_string_append_printf(text, " (and %u more)", login->omitted_groups);
    return g_string_free(text, false);
}

static void print_logins(struct wf_cli *cli, const Wf__GetOidcResponse *r)
{
    if (r->n_recent_logins > 0)
        wf_print_heading(&cli->printer, "Groups at the latest logins");
    for (size_t i = 0; i < r->n_recent_logins; i++) {
        g_autofree char *groups = groups_text(r->recent_logins[i]);
        wf_print_section(&cli->printer, r->recent_logins[i]->user, groups);
    }
}

static void print_checks(struct wf_cli *cli, const Wf__OidcChecks *checks)
{
    g_autofree char *checked = g_strdup_printf("%u", checks->checked_users);
    g_autofree char *unchecked = g_strdup_printf(
        "%u (their refresh token is missing or has expired)", checks->unchecked_users);
    g_autofree char *failing = g_strdup_printf("%u (%s)", checks->failing_users, checks->error);

    wf_print_heading(&cli->printer, "Users who are logged out if the provider disables them");
    wf_print_section(&cli->printer, "Checked", checked);
    if (checks->failing_users > 0)
        wf_print_section(&cli->printer, "Check failed", failing);
    if (checks->unchecked_users > 0)
        wf_print_section(&cli->printer, "Not checked", unchecked);
}

int wf_cli_show_oidc(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetOidcResponse *r = (const void *)response;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    if (!r->oidc) {
        wf_cli_line(cli, "There is no OpenID Connect provider.", response);
        wf_print_staleness(&cli->printer, response);
        wf_cli_hint(cli, "watchfire help oidc set", response);
        return WF_CLI_EXIT_OK;
    }
    int code = wf_cli_show(cli, response);
    print_logins(cli, r);
    if (r->checks && r->checks->checked_users + r->checks->unchecked_users > 0)
        print_checks(cli, r->checks);
    if (r->group_roles_pending)
        wf_cli_say(cli, "Warning: ",
                   "the group mapping is not in effect yet, because no login has shown one of its "
                   "groups. Write each group exactly as the provider sends it");
    return code;
}

static int show_set(struct wf_cli *cli, const ProtobufCMessage *response)
{
    int code = wf_cli_show(cli, response);

    if (wf_cli_for_people(cli) && ((const Wf__SetOidcResponse *)response)->group_roles_pending)
        warn_of_pending_roles(cli);
    return code;
}

int wf_cli_send_oidc(struct wf_cli *cli, ProtobufCMessage *request)
{
    struct wf_err err;

    if (!wf_cli_args_get(&cli->args, "no-secret") &&
        wf_cli_read_secret(cli, request, "secret", &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    return wf_cli_send(cli, request, show_set);
}
