// SPDX-License-Identifier: Apache-2.0
// An empty value usually comes from a shell variable that is not set. In a request it would mean "any" or "all", so
// every parameter refuses it, except those that take free text or set a field that selects nothing. One thread.
#ifndef WF_CLI_EMPTY_VALUES_H
#define WF_CLI_EMPTY_VALUES_H

#include "cli/core/commands/args.h"

// Returns INVALID_ARGUMENT for the first such value of args->command.
int wf_cli_check_empty_values(const struct wf_cli_args *args, struct wf_err *err);

// Returns the words that clear the parameter's field, separated by spaces, or NULL. In an update, a flag that refuses
// an empty value takes "none", unless its row has other words.
const char *wf_cli_clearing_words(const ProtobufCMessageDescriptor *request,
                                  const struct wf_cli_param *p);

#endif
