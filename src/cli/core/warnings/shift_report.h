// SPDX-License-Identifier: Apache-2.0
// Prints how a request changes who is on call. One thread.
#ifndef WF_CLI_SHIFT_REPORT_H
#define WF_CLI_SHIFT_REPORT_H

#include "cli/core/cli.h"

// True if the command was given --dry-run.
bool wf_cli_is_dry_run(const struct wf_cli *cli);

// Prints the shift_report of a response: on out for a dry run, whose result it is, otherwise on err.
// Prints nothing with --quiet, --json or --yaml.
void wf_cli_print_shift_report(struct wf_cli *cli, const ProtobufCMessage *response);

// Warns a person, on err, of the field "conflicts" of a response. It need not have any.
void wf_cli_warn_of_conflicts(struct wf_cli *cli, const ProtobufCMessage *response);

// wf_cli_show() followed by the report. A dry run says that nothing was changed instead.
int wf_cli_show_with_shift_report(struct wf_cli *cli, const ProtobufCMessage *response);

// Call after an edit of that schedule's layers. Says so if the response's report has no change of its shifts.
void wf_cli_tell_if_no_shift_changes(struct wf_cli *cli, const ProtobufCMessage *response,
                                     const char *schedule);

#endif
