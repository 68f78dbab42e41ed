// SPDX-License-Identifier: Apache-2.0
// watchfire cluster retry: asks each member to run again what it has set aside after crashes.
#include <string.h>

#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "proto/arena.h"
#include "watchfire/v1/cluster.pb-c.h"
#include "watchfire/v1/debug.pb-c.h"

#define GET_STATUS "/watchfire.v1.ClusterService/GetClusterStatus"
#define RETRY_WORK "/watchfire.v1.DebugService/RetryWork"

enum { ASK_MS = 5000 };

// Adds what the server retries to all. Returns an exit code. name NULL: a failure is not reported.
static int retry_at(struct wf_cli *cli, const char *name, const char *endpoint, struct wf_arena *a,
                    Wf__RetryWorkResponse *all)
{
    const Wf__RetryWorkRequest request = WF__RETRY_WORK_REQUEST__INIT;
    const struct wf_client_call_options o = {
        .size = sizeof o, .timeout_ms = ASK_MS, .endpoint = endpoint};
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *response = NULL;
    int rc = wf_client_call(cli->client, RETRY_WORK, &request.base, &response, &o, &err);
    int code = WF_CLI_EXIT_OK;

    if (rc == WF_CLIENT_OK) {
        const Wf__RetryWorkResponse *r = wf_arena_clone(a, response);
        for (size_t i = 0; i < r->n_retried; i++)
            all->retried = wf_arena_grow(a, all->retried, all->n_retried++, r->retried[i]);
    } else if (name) {
        wf_cli_say(cli, "Not retried on ", name);
        code = wf_cli_report_call(cli, &err, NULL);
    }
    protobuf_c_message_free_unpacked(response, NULL);
    wf_client_error_clear(&err);
    return code;
}

static int show(struct wf_cli *cli, const Wf__RetryWorkResponse *all, bool complete)
{
    if (cli->printer.format != WF_PRINT_HUMAN)
        return wf_cli_show(cli, &all->base);
    for (size_t i = 0; i < all->n_retried && !cli->quiet; i++)
        wf_cli_line(cli, "{node} runs {work} again.", &all->retried[i]->base);
    if (all->n_retried == 0 && complete && !cli->quiet)
        fputs("No server has set anything aside.\n", cli->out);
    return WF_CLI_EXIT_OK;
}

static int run(struct wf_cli *cli)
{
    const Wf__GetClusterStatusRequest request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    Wf__RetryWorkResponse all = WF__RETRY_WORK_RESPONSE__INIT;
    ProtobufCMessage *response = NULL;
    struct wf_arena a;
    int code = WF_CLI_EXIT_OK;

    if (!wf_cli_client(cli, &code))
        return code;
    wf_arena_init_sure(&a);
    // The configured endpoint goes first: its advertised address may be out of reach, and the
    // request for the status may be what is set aside.
    retry_at(cli, NULL, cli->config.endpoints[0], &a, &all);
    code = wf_cli_call_unless(cli, GET_STATUS, &request.base, &response, WF_WHY_NONE);
    const Wf__GetClusterStatusResponse *status = (const void *)response;
    for (size_t i = 0; status && i < status->n_members; i++) {
        const Wf__Member *m = status->members[i];
        if (all.n_retried > 0 && strcmp(all.retried[0]->node, m->name) == 0)
            continue;
        int own = retry_at(cli, m->name, status->n_members > 1 ? m->address : NULL, &a, &all);
        code = code != WF_CLI_EXIT_OK ? code : own;
    }
    int shown = show(cli, &all, code == WF_CLI_EXIT_OK);
    protobuf_c_message_free_unpacked(response, NULL);
    wf_arena_free(&a);
    return code != WF_CLI_EXIT_OK ? code : shown;
}

static const struct wf_cli_command commands[] = {
    {.noun = "cluster",
     .verb = "retry",
     .summary = "Run again what servers have set aside after crashes",
     .service = &wf__debug_service__descriptor,
     .method = "RetryWork",
     .params = (const struct wf_cli_param[]){{0}},
     .run = run},
    {0},
};

const struct wf_cli_part wf_cli_retry = {.nouns = (const struct wf_cli_noun[]){{0}},
                                         .commands = commands,
                                         .tables = (const struct wf_cli_table[]){{0}}};
