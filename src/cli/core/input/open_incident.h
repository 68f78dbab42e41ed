// SPDX-License-Identifier: Apache-2.0
// The default incident of a command that names none: the only open one. One thread.
#ifndef WF_CLI_OPEN_INCIDENT_H
#define WF_CLI_OPEN_INCIDENT_H

#include "cli/core/cli.h"

// Add the only open incident as the command's first parameter. Returns false if there is none, or
// if there are several, which are then shown. *code is then the exit code.
bool wf_cli_choose_incident(struct wf_cli *cli, int *code);

#endif
