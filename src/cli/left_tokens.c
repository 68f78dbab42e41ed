// SPDX-License-Identifier: Apache-2.0
#include "cli/left_tokens.h"

#include <string.h>

#include "cli/risks.h"
#include "cli/runs.h"
#include "proto/time.h"
#include "watchfire/v1/access.pb-c.h"

static bool is_left(const Wf__Token *t, const char *user, bool own_too, wf_unix_ms now)
{
    bool theirs = strcmp(t->owner, user) == 0 ? own_too : strcmp(t->created_by, user) == 0;
    return theirs && !t->revoked && (!t->expires_at || wf_timestamp_ms(t->expires_at) > now);
}

// Keep the tokens that stay valid, and free the others.
static void keep_left(Wf__ListTokensResponse *r, const char *user, bool own_too, wf_unix_ms now)
{
    size_t n = 0;
    for (size_t i = 0; i < r->n_tokens; i++)
        if (is_left(r->tokens[i], user, own_too, now))
            r->tokens[n++] = r->tokens[i];
        else
            wf__token__free_unpacked(r->tokens[i], NULL);
    r->n_tokens = n;
}

static int revoke_all(struct wf_cli *cli, const Wf__ListTokensResponse *r)
{
    int code = WF_CLI_EXIT_OK;
    for (size_t i = 0; code == WF_CLI_EXIT_OK && i < r->n_tokens; i++) {
        Wf__RevokeTokenRequest request = WF__REVOKE_TOKEN_REQUEST__INIT;
        ProtobufCMessage *response = NULL;
        request.id = r->tokens[i]->id;
        code = wf_cli_call_unless(cli, "/watchfire.v1.AccessService/RevokeToken", &request.base,
                                  &response, WF_WHY_NONE);
        if (code == WF_CLI_EXIT_OK)
            wf_cli_line(cli, "{token.id} ({token.name}) is revoked", response);
        protobuf_c_message_free_unpacked(response, NULL);
    }
    return code;
}

static int offer(struct wf_cli *cli, const Wf__ListTokensResponse *r, const char *user)
{
    struct wf_printer to_person = cli->printer;
    to_person.out = cli->err;
    to_person.width = cli->width_err;
    to_person.color = cli->terminal_err && cli->printer.color;
    fflush(cli->out);
    fprintf(cli->err, "Tokens that %s has, or has made for others, GO ON working:\n", user);
    wf_print_list(&to_person, &r->base,
                  protobuf_c_message_descriptor_get_field_by_name(r->base.descriptor, "tokens"), 2);
    if (cli->terminal_in && !cli->yes)
        return wf_cli_agree(cli, "Revoke them, too? [y/N] ") ? revoke_all(cli, r) : WF_CLI_EXIT_OK;
    for (size_t i = 0; i < r->n_tokens; i++)
        fprintf(cli->err, "%swatchfire token revoke %s\n",
                i ? "      " : "Next: ", r->tokens[i]->id);
    return WF_CLI_EXIT_OK;
}

int wf_cli_offer_revocation(struct wf_cli *cli, const char *user, bool own_too)
{
    Wf__ListTokensRequest request = WF__LIST_TOKENS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    if (cli->quiet)
        return WF_CLI_EXIT_OK;
    request.page_size = 1000;
    int code = wf_cli_call_pages(cli, "/watchfire.v1.AccessService/ListTokens", &request.base,
                                 "tokens", &response);
    Wf__ListTokensResponse *r = (void *)response;
    if (code == WF_CLI_EXIT_OK) {
        keep_left(r, user, own_too, cli->printer.now);
        if (r->n_tokens > 0)
            code = offer(cli, r, user);
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

static int show_removed(struct wf_cli *cli, const ProtobufCMessage *response)
{
    int code = wf_cli_show(cli, response);
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_offer_revocation(cli, wf_cli_args_get(&cli->args, "NAME"), true);
    if (code == WF_CLI_EXIT_OK)
        wf_cli_warn_of_gaps(cli);
    return code;
}

int wf_cli_run_user_remove(struct wf_cli *cli)
{
    return wf_cli_run_shown(cli, show_removed);
}
