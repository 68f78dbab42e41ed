// SPDX-License-Identifier: Apache-2.0
#include "cli/core/discovery.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "cli/core/cli.h"
#include "cluster/pki/endpoints.h"
#include "watchfire/v1/cluster.pb-c.h"

enum { REFRESH_EVERY_S = 600, TIMEOUT_MS = 1000, FEW_ENDPOINTS = 3 };

static bool overrides_endpoints(const struct wf_cli *cli)
{
    return wf_cli_args_get(&cli->args, "endpoint") || getenv("WATCHFIRE_ENDPOINTS");
}

bool wf_cli_uses_automatic_endpoints(const struct wf_cli *cli)
{
    return cli->config.path && cli->args.command && !overrides_endpoints(cli) &&
           !wf_cli_args_get(&cli->args, "node") && wf_endpoints_are_automatic(cli->config.path);
}

// Endpoints from a flag or the environment may belong to another cluster than the file. `cluster
// status` learns from them if the file's CA has verified the server.
static bool is_due(const struct wf_cli *cli)
{
    struct stat st;
    if (!cli->client || !cli->config.path || stat(cli->config.path, &st) != 0)
        return false;
    if (overrides_endpoints(cli))
        return (cli->args.command->traits & WF_CLI_SHOWS_STATUS) &&
               !wf_cli_args_get(&cli->args, "ca") && !getenv("WATCHFIRE_CA");
    return cli->config.n_endpoints < FEW_ENDPOINTS ||
           strcmp(cli->args.command->noun, "cluster") == 0 ||
           time(NULL) - st.st_mtime >= REFRESH_EVERY_S;
}

void wf_cli_refresh_endpoints(struct wf_cli *cli)
{
    const struct wf_client_call_options o = {
        .size = sizeof o, .timeout_ms = TIMEOUT_MS, .once = true};
    Wf__GetClusterStatusRequest request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    Wf__GetClusterStatusResponse *s = NULL;
    struct wf_cluster_file cluster = {0};
    struct wf_err ignored;
    if (!is_due(cli) || !wf_endpoints_are_automatic(cli->config.path))
        return;
    fflush(cli->out);
    if (wf_client_call(cli->client, "/watchfire.v1.ClusterService/GetClusterStatus", &request.base,
                       (ProtobufCMessage **)&s, &o, NULL) == WF_CLIENT_OK &&
        s->quorum) {
        for (size_t i = 0; i < s->n_members; i++)
            wf_endpoints_add(&cluster, s->members[i]->name, s->members[i]->region,
                             s->members[i]->address);
        if (wf_endpoints_update(cli->config.path, &cluster, &ignored) == WF_OK)
            (void)utimensat(AT_FDCWD, cli->config.path, NULL, 0);
    }
    wf__get_cluster_status_response__free_unpacked(s, NULL);
}
