// SPDX-License-Identifier: Apache-2.0
// What `incident declare` and `alert declare` share.
#ifndef WF_CLI_DECLARE_H
#define WF_CLI_DECLARE_H

#include "cli/core/cli.h"

// Every command has --quiet, which prints only the ID. A command with --no-announce refuses it on its own.
#define VISIBILITY_FLAGS                                                                           \
    FLAG("no-announce", 0, NULL, BOOL, "a quiet incident: skip stakeholders, chat and webhooks"),  \
        FLAG("private", 0, NULL, BOOL, "a quiet incident that only its members can read")

// Sends a DeclareIncidentRequest, or with one of those flags its restricted form.
int wf_cli_send_declaration(struct wf_cli *cli, ProtobufCMessage *request);

#endif
