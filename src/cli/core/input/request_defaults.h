// SPDX-License-Identifier: Apache-2.0
// Adds the defaults of config/code/defaults.h to a command's request. One thread.
#ifndef WF_CLI_REQUEST_DEFAULTS_H
#define WF_CLI_REQUEST_DEFAULTS_H

#include "cli/core/input/request.h"

// Sets the fields of a new resource that no flag mentions, and any field whose flag has the value "default".
int wf_cli_request_defaults(const struct wf_cli_args *args, ProtobufCMessage *request,
                            struct wf_err *err);

#endif
