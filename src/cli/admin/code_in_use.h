// SPDX-License-Identifier: Apache-2.0
// Stops `watchfire apply --prune` before it deletes what no file can restore: integration keys that have been used, a
// status page's subscribers, and a probe's credentials. One thread.
#ifndef WF_CLI_CODE_IN_USE_H
#define WF_CLI_CODE_IN_USE_H

#include "cli/admin/code_plan.h"

// Lists such losses and returns a failure's exit code, unless the command has --delete-in-use. It reads the cluster
// itself, because a server may be too busy for a dry run.
int wf_apply_check_in_use(const struct wf_apply_plan *p, struct wf_cli *cli);

#endif
