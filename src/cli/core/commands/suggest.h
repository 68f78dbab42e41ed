// SPDX-License-Identifier: Apache-2.0
// `watchfire __complete LINE`, which the shells' completion scripts run. One thread.
#ifndef WF_CLI_SUGGEST_H
#define WF_CLI_SUGGEST_H

#include <stdbool.h>
#include <stdio.h>

#define WF_COMPLETE_COMMAND "__complete"

// Prints the possible last words of a command line that ends at the cursor, one per line, each with
// an optional description after a tab. Names come from the cluster that the line's flags select.
// Returns false if the shell should offer file names instead.
bool wf_cli_suggest(const char *line, FILE *out);

#endif
