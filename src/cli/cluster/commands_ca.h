// SPDX-License-Identifier: Apache-2.0
// Waits for the members to carry out a change of the CA or of their certificates.
#ifndef WF_CLI_COMMANDS_CA_H
#define WF_CLI_COMMANDS_CA_H

#include "cli/core/cli.h"
#include "watchfire/v1/cluster.pb-c.h"

// Calls GetCa until done() accepts the answer, or for 20 seconds. The caller frees *out, the last answer.
// After a failure *out is NULL, and the result is the exit code.
int wf_cli_await_ca(struct wf_cli *cli, bool (*done)(const Wf__GetCaResponse *, const void *ctx),
                    const void *ctx, Wf__GetCaResponse **out);

#endif
