// SPDX-License-Identifier: Apache-2.0
// The cluster's status for commands that decide by it. One thread.
#ifndef WF_CLI_STATUS_H
#define WF_CLI_STATUS_H

#include "cli/core/cli.h"
#include "proto/time.h"

// Compares a time that a node has told during this command with this machine's clock. Returns 1 if it is later,
// -1 if earlier, and 0 if the two agree or time is NULL.
int wf_cli_compare_clock(const struct wf_cli *cli, const Google__Protobuf__Timestamp *time);

// If the node that gave this status has no leader, asks the others, and returns the status that
// `cluster status` would show. Takes first over; the caller frees what is returned.
ProtobufCMessage *wf_cli_best_status(struct wf_cli *cli, ProtobufCMessage *first);

#endif
