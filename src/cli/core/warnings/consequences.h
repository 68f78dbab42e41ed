// SPDX-License-Identifier: Apache-2.0
// Asks the server what a configuration change causes, and shows it before the write. One thread.
#ifndef WF_CLI_CONSEQUENCES_H
#define WF_CLI_CONSEQUENCES_H

#include "cli/core/cli.h"
#include "watchfire/v1/preview.pb-c.h"

#define WF_CLI_PREVIEW_CHANGES "/watchfire.v1.PreviewService/PreviewChanges"

// Ends a command like a failure, before its write. wf_cli_main() turns it into exit code 0.
enum { WF_CLI_DRY_RUN_DONE = -1 };

// True for a write of a command that changes configuration, unless wf_cli_review() has allowed it.
bool wf_cli_needs_review(const struct wf_cli *cli, const ProtobufCMessage *request);

// Shows the consequences of a previewable request, and asks for confirmation: always if the command requires it,
// and otherwise after a warning at a terminal. concern is a further warning, or NULL. Returns WF_CLI_EXIT_OK if the
// request is to be sent, also when the server gave no consequences.
int wf_cli_review(struct wf_cli *cli, const ProtobufCMessage *request, const char *concern);

// For a write that has no preview: shows the consequences of n previewable requests that have the same effect. With
// shifts_shown, the caller prints the changes of shifts.
void wf_cli_announce_equivalent(struct wf_cli *cli, const ProtobufCMessage *const *requests,
                                size_t n, bool shifts_shown);

// True if a person can answer a question that scripts are never asked.
bool wf_cli_may_ask(const struct wf_cli *cli);

// Returns an exit code for the refusals in a response, or WF_CLI_EXIT_OK if it has none.
int wf_cli_refusal_code(const Wf__PreviewChangesResponse *r);

#endif
