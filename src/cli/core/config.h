// SPDX-License-Identifier: Apache-2.0
// The configuration of watchfire(1). Flags take precedence over everything that the library finds
// itself (client/config.h).
#ifndef WF_CLI_CONFIG_H
#define WF_CLI_CONFIG_H

#include "base/result.h"
#include "cli/core/commands/args.h"
#include "client/config.h"

// wf_contexts_choose() for the flags --config and --context.
int wf_cli_config_file(const struct wf_cli_args *args, char *(*getenv_fn)(const char *),
                       char **path, struct wf_err *err);

// Like wf_client_config_find(), but flags come first.
int wf_cli_config_load(struct wf_client_config *out, const struct wf_cli_args *args,
                       char *(*getenv_fn)(const char *), struct wf_err *err);

#endif
