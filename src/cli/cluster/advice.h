// SPDX-License-Identifier: Apache-2.0
// The commands that replace a member, for the kind of cluster and the state that it is in.
#ifndef WF_CLI_CLUSTER_ADVICE_H
#define WF_CLI_CLUSTER_ADVICE_H

#include <stdbool.h>

#include "base/buf.h"
#include "watchfire/v1/cluster.pb-c.h"

// Appends one command on each line, without a final newline. elsewhere: the old machine may keep
// its address.
void wf_cli_put_replacement(struct wf_buf *out, const Wf__GetClusterStatusResponse *s,
                            const char *name, bool elsewhere);

#endif
