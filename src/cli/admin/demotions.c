// SPDX-License-Identifier: Apache-2.0
// watchfire user confirm-demotion: shows what each user loses, asks, and confirms.
#include <glib.h>
#include <string.h>

#include "base/limits/state.h"
#include "cli/admin/runs.h"
#include "cli/core/cli.h"
#include "cli/core/output/wrap.h"
#include "cli/core/warnings/consequences.h"
#include "cli/core/warnings/shift_report.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/account.pb-c.h"

static void print_names(FILE *out, const char *label, const char *const *names, size_t n)
{
    g_autoptr(GString) line = g_string_new(label);

    for (size_t i = 0; i < n; i++)
        g_string_append_printf(line, "%s%s", i > 0 ? ", " : "", names[i]);
    if (n > 0)
        wf_cli_put_clean(out, "  ", line->str, 0);
}

static void print_demotion(FILE *out, const Wf__Demotion *d)
{
    (void)fprintf(out, "%s %s\n", d->user,
                  d->becomes_viewer ? "becomes a viewer, who is not paged"
                                    : "keeps their access level");
    print_names(out, "Leaves teams: ", d->teams, d->n_teams);
    if (d->reason == WF__DEMOTION_REASON__LAST_MEMBER)
        (void)fputs("  An escalation policy names a team that is losing its last responders\n",
                    out);
    print_names(out, "Replace them in schedules: ", d->schedules, d->n_schedules);
    print_names(out, "Replace them in escalation policies: ", d->policies, d->n_policies);
}

// Returns "" if there is none.
static const char *any_admin(const Wf__ListAccountsResponse *list)
{
    for (size_t i = 0; i < list->n_accounts; i++) {
        const Wf__User *u = list->accounts[i]->user;
        if (u->role == WF__ROLE__ADMIN && u->kind == WF__ACTOR_KIND__USER && !u->deactivation)
            return u->name;
    }
    return "";
}

// Returns the response of the request's dry run, or NULL.
static ProtobufCMessage *try_grant(struct wf_cli *cli, Wf__GrantRoleRequest request)
{
    ProtobufCMessage *response = NULL;

    request.dry_run = true;
    (void)wf_client_call(cli->client, "/watchfire.v1.AccessService/GrantRole", &request.base,
                         &response, NULL, NULL);
    return response;
}

// A confirmation has no dry run, so the same changes of role are previewed. They name a successor, because a
// confirmation suspends no resources.
static void show_consequences(struct wf_cli *cli, const GPtrArray *demotions, const char *successor)
{
    g_autoptr(GPtrArray) grants = g_ptr_array_new_with_free_func(g_free);

    for (unsigned i = 0; i < demotions->len; i++) {
        const Wf__Demotion *d = demotions->pdata[i];
        if (!d->becomes_viewer)
            continue;
        Wf__GrantRoleRequest *grant = g_new(Wf__GrantRoleRequest, 1);
        wf__grant_role_request__init(grant);
        grant->name = d->user;
        grant->role = WF__ROLE__VIEWER;
        grant->successor = successor;
        g_ptr_array_add(grants, grant);
    }
    if (grants->len == 0)
        return;
    // Separate reports on several users would each count on the others.
    ProtobufCMessage *tried =
        grants->len == 1 ? try_grant(cli, *(Wf__GrantRoleRequest *)grants->pdata[0]) : NULL;
    wf_cli_announce_equivalent(cli, (const void *)grants->pdata, grants->len, tried != NULL);
    if (tried)
        wf_cli_print_shift_report(cli, tried);
    protobuf_c_message_free_unpacked(tried, NULL);
}

static bool is_named(const Wf__ConfirmDemotionsRequest *r, const char *user)
{
    for (size_t i = 0; i < r->n_users; i++)
        if (strcmp(r->users[i], user) == 0)
            return true;
    return false;
}

// Without names in the request, it confirms every demotion in the list.
static int confirm(struct wf_cli *cli, Wf__ConfirmDemotionsRequest request,
                   const Wf__ListAccountsResponse *list)
{
    g_autoptr(GPtrArray) users = g_ptr_array_new();
    g_autoptr(GPtrArray) demotions = g_ptr_array_new();
    Wf__ConfirmDemotionsResponse preview = WF__CONFIRM_DEMOTIONS_RESPONSE__INIT;
    bool dry_run = wf_cli_args_get(&cli->args, "dry-run") != NULL;
    ProtobufCMessage *response = NULL;

    for (size_t i = 0; i < list->n_accounts; i++) {
        Wf__Demotion *d = list->accounts[i]->demotion;
        if (!d || (request.n_users > 0 && !is_named(&request, d->user)))
            continue;
        g_ptr_array_add(demotions, d);
        g_ptr_array_add(users, (void *)(uintptr_t)d->user);
        if (wf_cli_for_people(cli))
            print_demotion(dry_run ? cli->out : cli->err, d);
    }
    show_consequences(cli, demotions, any_admin(list));
    if (users->len == 0 && (dry_run || request.n_users == 0))
        wf_cli_aside(cli, "no demotion waits for a confirmation");
    if (request.n_users == 0) {
        request.users = (const char **)users->pdata;
        request.n_users = users->len;
    }
    if (dry_run || request.n_users == 0) {
        preview.demotions = (Wf__Demotion **)demotions->pdata;
        preview.n_demotions = demotions->len;
        return wf_cli_for_people(cli) ? WF_CLI_EXIT_OK : wf_cli_show(cli, &preview.base);
    }
    int code = wf_cli_confirm(cli);
    if (code == WF_CLI_EXIT_OK &&
        (code = wf_cli_call(cli, &request.base, &response)) == WF_CLI_EXIT_OK)
        code = wf_cli_show(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_run_confirm_demotion(struct wf_cli *cli)
{
    Wf__ListAccountsRequest query = WF__LIST_ACCOUNTS_REQUEST__INIT;
    ProtobufCMessage *message, *list = NULL;
    struct wf_err err;
    int code = wf_cli_request(cli, &message);

    if (code != WF_CLI_EXIT_OK)
        return code;
    const Wf__ConfirmDemotionsRequest *request = (const void *)message;
    query.page_size = WF_PAGE_SIZE_MAX;
    if ((wf_cli_args_get(&cli->args, "all") != NULL) == (request->n_users > 0)) {
        wf_fail(&err, WF_INVALID_ARGUMENT, "give either user names or --all");
        code = wf_cli_report_local(cli, &err);
    } else {
        code = wf_cli_call_pages(cli, "/watchfire.v1.AccountService/ListAccounts", &query.base,
                                 "accounts", &list);
    }
    if (code == WF_CLI_EXIT_OK && list)
        code = confirm(cli, *request, (const void *)list);
    protobuf_c_message_free_unpacked(list, NULL);
    protobuf_c_message_free_unpacked(message, NULL);
    return code;
}
