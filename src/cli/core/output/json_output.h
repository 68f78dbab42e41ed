// SPDX-License-Identifier: Apache-2.0
// JSON and YAML output that is not simply an API response. One thread.
#ifndef WF_CLI_JSON_OUTPUT_H
#define WF_CLI_JSON_OUTPUT_H

#include <jansson.h>

#include "cli/core/cli.h"

// Return new references: a message as the API writes it, and a string whose invalid UTF-8 is replaced.
json_t *wf_cli_json_of(const struct wf_cli *cli, const ProtobufCMessage *m);
json_t *wf_cli_json_text(const char *text);

// Prints a value as JSON, or as YAML with --yaml, and releases it. Returns an exit code.
int wf_cli_print_json(struct wf_cli *cli, json_t *value);

#endif
