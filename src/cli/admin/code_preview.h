// SPDX-License-Identifier: Apache-2.0
// The server's dry run for `watchfire apply`. One thread.
#ifndef WF_CLI_CODE_PREVIEW_H
#define WF_CLI_CODE_PREVIEW_H

#include "cli/admin/code_plan.h"

// Adds the consequences of the plan's changes and their warnings to the plan, or a warning that they are unknown.
void wf_apply_preview(struct wf_apply_plan *p, struct wf_cli *cli);

// Prints the consequences that are not among the plan's warnings.
void wf_apply_print_notices(const struct wf_apply_plan *p, FILE *out);

// These report a failure, and return an exit code. The first is the verdict on a viewer's plan, and the second that of
// --fail-on-unpageable.
int wf_apply_check_for_viewer(struct wf_apply_plan *p, struct wf_cli *cli);
int wf_apply_check_pageable(const struct wf_apply_plan *p, struct wf_cli *cli);

#endif
