// SPDX-License-Identifier: Apache-2.0
// The users of `watchfire apply`: whom the files list, and who leaves with --prune. One thread.
#ifndef WF_CLI_CODE_USERS_H
#define WF_CLI_CODE_USERS_H

#include "cli/admin/code_plan.h"

// Replaces the former users whom the files still name, with a warning for each place. keep: --keep-manual. Reports a
// failure and returns an exit code.
int wf_apply_replace_leavers(struct wf_apply_plan *p, struct wf_cli *cli, bool keep);

// Warns of resources in the files that still name a user whom the plan deletes.
void wf_apply_warn_of_named_leavers(struct wf_apply_plan *p);

// Tells the cluster which users the files list, so that a later --prune can offboard them. It changes no
// configuration, so it is no part of the plan, and a failure is only a warning.
void wf_apply_record_listed_users(const struct wf_apply_plan *p, struct wf_cli *cli);

#endif
