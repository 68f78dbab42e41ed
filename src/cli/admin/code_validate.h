// SPDX-License-Identifier: Apache-2.0
// Validates configuration files without writing to a cluster. Functions that return an int report
// their failure and return an exit code. One thread.
#ifndef WF_CLI_CODE_VALIDATE_H
#define WF_CLI_CODE_VALIDATE_H

#include "cli/admin/code_plan.h"

int wf_cli_run_validate(struct wf_cli *cli);
int wf_cli_run_schema(struct wf_cli *cli);

// Runs the offline checks on what a viewer's plan changes, when the server's dry run is unavailable.
int wf_cli_validate_plan(struct wf_cli *cli, struct wf_apply_plan *p);

// For wf_setup.advise: finds the field behind a flag's name or a JSON name.
const char *wf_cli_advise_on_key(struct wf_arena *a, const ProtobufCMessageDescriptor *type,
                                 const char *key);

#endif
