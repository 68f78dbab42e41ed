// SPDX-License-Identifier: Apache-2.0
// The verb `show` for nouns that the API can only list. One thread.
#ifndef WF_CLI_LIST_ENTRY_H
#define WF_CLI_LIST_ENTRY_H

#include "cli/core/commands/command_params.h"

// For a command that calls the list method. It shows the entry of `list` whose field `key` equals ENTRY_ARG.
#define SHOW_ENTRY_VERB(list, key) SHOW_VERB(list, key), .send = wf_cli_send_show_entry
#define ENTRY_ARG(help)            ARG("ID", NULL, STRING, help)

int wf_cli_send_show_entry(struct wf_cli *cli, ProtobufCMessage *request);

#endif
