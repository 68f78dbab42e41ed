// SPDX-License-Identifier: Apache-2.0
// What `watchfire apply` does for the secret headers and credentials of probes.
#ifndef WF_CLI_CODE_PROBES_H
#define WF_CLI_CODE_PROBES_H

#include "cli/admin/code_plan.h"

// Before the diff. The cluster returns no secret header, so this asks it which of those in the files it
// has, and hides them in the files too. Reports a failure and returns an exit code.
int wf_apply_compare_headers(struct wf_apply_plan *p, struct wf_cli *cli);

// After the diff: with --delete-in-use, lets the updates of probes delete credentials.
void wf_apply_allow_credential_loss(struct wf_apply_plan *p, struct wf_cli *cli);

#endif
