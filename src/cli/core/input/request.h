// SPDX-License-Identifier: Apache-2.0
// Builds a request message from a command line, by the message descriptor. One thread.
#ifndef WF_CLI_REQUEST_H
#define WF_CLI_REQUEST_H

#include <protobuf-c/protobuf-c.h>
#include <stdint.h>
#include <stdio.h>

#include "base/result.h"
#include "cli/core/commands/args.h"

// Build the request of args->command: first the presets, then the given values. The text "-" is
// read from in, and the text of --file from that file. The update_mask of an Update names the
// fields that were given, so that 0 and "" are possible values. A failure is INVALID_ARGUMENT and
// has a line for each wrong parameter. The caller frees *out with
// protobuf_c_message_free_unpacked(*out, NULL).
int wf_cli_request_build(const struct wf_cli_args *args, FILE *in, ProtobufCMessage **out,
                         struct wf_err *err);

// Set one field from a text, as a parameter of that kind does. path is the field's path with dots.
// In a list, the value is added.
int wf_cli_request_set(ProtobufCMessage *msg, const char *path, enum wf_cli_kind kind,
                       const char *text, struct wf_err *err);

// Parse a duration such as "90s", "10m", "8h" or "30d" into seconds, from 1 to max. A bare number
// counts units of that many seconds (1 or 60).
int wf_cli_duration(const char *text, uint64_t bare, uint64_t max, uint64_t *out,
                    struct wf_err *err);

#endif
