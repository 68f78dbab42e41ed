// SPDX-License-Identifier: Apache-2.0
// The spellings that every noun accepts without listing them in its table. They apply only where
// the table has no command or flag of that name. Any thread.
#ifndef WF_CLI_ALIASES_H
#define WF_CLI_ALIASES_H

#include "cli/core/commands/command.h"

// Returns the verbs that mean the same as verb for this noun, ending with NULL.
const char *const *wf_cli_verb_synonyms(const char *noun, const char *verb);

// Returns the parameter that --NAME stands for, or NULL. NAME can be an argument ("user" for USER),
// a flag's field ("runbook-url" for --runbook), or "user" or "owner" for the flag that names a person.
const struct wf_cli_param *wf_cli_flag_alias(const struct wf_cli_command *c, const char *name,
                                             size_t len);

// Returns the last part of a parameter's field path, or "".
const char *wf_cli_field_name(const struct wf_cli_param *p);

#endif
