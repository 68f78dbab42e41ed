// SPDX-License-Identifier: Apache-2.0
// A person's own editor. One thread.
#ifndef WF_CLI_EDITOR_H
#define WF_CLI_EDITOR_H

#include "cli/core/cli.h"

// Returns $VISUAL or $EDITOR; NULL if there is none, or if the person would not see it.
const char *wf_cli_editor(const struct wf_cli *cli);

// Runs it on a file. False if it fails.
bool wf_cli_edit(const char *editor, const char *path);

#endif
