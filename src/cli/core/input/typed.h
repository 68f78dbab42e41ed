// SPDX-License-Identifier: Apache-2.0
// Tells a command that a person has typed from a command in a script, which may share the person's terminal.
#ifndef WF_CLI_TYPED_H
#define WF_CLI_TYPED_H

#include "cli/core/cli.h"

// A question that is added to a released command may be asked only if this is true. Existing scripts would wait forever.
bool wf_cli_was_typed(const struct wf_cli *cli);

#endif
