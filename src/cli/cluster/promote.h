// SPDX-License-Identifier: Apache-2.0
// Makes a member a voter, step by step, and shows the progress on err. One thread.
#ifndef WF_CLI_PROMOTE_H
#define WF_CLI_PROMOTE_H

#include "cli/core/cli.h"
#include "watchfire/v1/cluster.pb-c.h"

struct wf_cli_arrival {
    const char *name;
    const char *again; // the command that continues after an interruption

    // For a node that replaces another one:
    const char *leaving; // removed when the new one has its role; NULL: no node is replaced
    bool no_vote;        // if that is no member, the new one stays a standby
    const char *region, *address; // for adding the node if it is not a member
    // Is called once if the node does not answer. Returns an exit code.
    int (*prepare)(void *ctx, const Wf__GetClusterStatusResponse *s);
    void *ctx;
};

// Returns the member with that name, or NULL.
const Wf__Member *wf_cli_member(const Wf__GetClusterStatusResponse *s, const char *name);

// Returns an exit code, after showing the response of the last step or reporting the failure.
int wf_cli_promote(struct wf_cli *cli, const struct wf_cli_arrival *is);

#endif
