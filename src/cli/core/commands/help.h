// SPDX-License-Identifier: Apache-2.0
// Prints help from the command table. One thread.
#ifndef WF_CLI_HELP_H
#define WF_CLI_HELP_H

#include <stdio.h>

#include "base/buf.h"
#include "cli/core/commands/command.h"

// Print all commands (noun NULL), the verbs of one noun (command NULL), or one command with its
// parameters.
void wf_help_print(FILE *out, const char *noun, const struct wf_cli_command *command);

// Prints the daily commands. With a prompt, they fit a terminal of 24 lines and 80 columns.
void wf_help_print_daily(FILE *out);

// Append the values that an enum parameter of a command accepts: "sev1, sev2". They come from the
// field that the parameter sets.
void wf_cli_put_values(struct wf_buf *text, const struct wf_cli_command *c,
                       const struct wf_cli_param *p, const char *between);

#endif
