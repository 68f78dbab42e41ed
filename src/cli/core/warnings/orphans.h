// SPDX-License-Identifier: Apache-2.0
// Says what a revocation has orphaned, and what to do about it. One thread.
#ifndef WF_CLI_ORPHANS_H
#define WF_CLI_ORPHANS_H

#include "cli/core/cli.h"

// Shows the orphans in a response on err, with the lines that adopt and end them. It need not have
// any. Prints nothing with -q.
void wf_cli_tell_of_orphans(struct wf_cli *cli, const ProtobufCMessage *response);

#endif
