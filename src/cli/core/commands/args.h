// SPDX-License-Identifier: Apache-2.0
// Parses a command line with the command table: finds the command and the text of each parameter.
// The caller owns the result; one thread.
#ifndef WF_CLI_ARGS_H
#define WF_CLI_ARGS_H

#include "base/result.h"
#include "cli/core/commands/command.h"

struct wf_cli_value {
    const struct wf_cli_param *param;
    char *text; // "true" for a flag without value
};

struct wf_cli_args {
    const struct wf_cli_command *command; // NULL: no command was given, or an error came first
    const char *noun;                     // canonical name of the noun if only the noun was given
    const char *verb;                     // as it was typed, in argv; may be NULL
    struct wf_cli_value *values;          // in the order given
    size_t n;
    int unknown;    // index in argv of the word that names no command; 0: none
    bool lacking;   // the only error is that something is missing
    bool misplaced; // there are extra words; the command's "instead" says where they belong
};

// Parse argv[1..argc). Flags may stand anywhere; "--" ends them. With --help, missing parameters
// are no error. A failure is INVALID_ARGUMENT, and *out then has the command as far as it was
// recognised. The caller frees *out with wf_cli_args_free(), also after a failure.
int wf_cli_args_parse(struct wf_cli_args *out, int argc, char *const argv[], struct wf_err *err);
void wf_cli_args_free(struct wf_cli_args *args);

// Returns the last value of the parameter with that name ("INCIDENT", "severity"), or NULL.
const char *wf_cli_args_get(const struct wf_cli_args *args, const char *name);

// Returns value i of a parameter that has several, or NULL past the end.
const char *wf_cli_args_at(const struct wf_cli_args *args, const char *name, size_t i);

// Add a value as if the user had given it. Returns WF_OK or WF_RESOURCE_EXHAUSTED.
int wf_cli_args_add(struct wf_cli_args *args, const struct wf_cli_param *param, const char *text,
                    struct wf_err *err);

#endif
