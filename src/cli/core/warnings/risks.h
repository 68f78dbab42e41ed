// SPDX-License-Identifier: Apache-2.0
// Says what may keep a page from its person. One thread.
#ifndef WF_CLI_RISKS_H
#define WF_CLI_RISKS_H

#include "cli/core/cli.h"

// Warns a person, on err, of the risks in a response. It need not have any.
void wf_cli_warn_of_risks(struct wf_cli *cli, const ProtobufCMessage *response);

// Likewise for the monitors that a silence would suppress. It also warns with -q.
void wf_cli_warn_of_silenced(struct wf_cli *cli, const ProtobufCMessage *response);

#endif
