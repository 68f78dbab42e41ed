// SPDX-License-Identifier: Apache-2.0
// Checks for arguments that are valid but may not mean what the user intended. One thread.
#ifndef WF_CLI_INPUT_CHECKS_H
#define WF_CLI_INPUT_CHECKS_H

#include "cli/core/cli.h"

// Warns on standard error about each duration without a unit, and names the unit that applies.
void wf_cli_warn_of_bare_numbers(struct wf_cli *cli);

// Reports an error if a result is empty because it was filtered by a user who does not exist. Returns an
// exit code.
int wf_cli_check_user_filter(struct wf_cli *cli, const ProtobufCMessage *request,
                             const ProtobufCMessage *response);

#endif
