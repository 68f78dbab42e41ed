// SPDX-License-Identifier: Apache-2.0
// Guesses which command a person meant who wrote "declare Routing is down", "note 2 text" or
// "incidnet list". One thread.
#ifndef WF_CLI_GUESS_H
#define WF_CLI_GUESS_H

#include <stdbool.h>
#include <stdio.h>

// argv[at] is not a command. Print the commands that were probably meant, ready to paste. Returns
// false if there are none.
bool wf_cli_guess(FILE *out, int argc, char *const argv[], int at);

#endif
