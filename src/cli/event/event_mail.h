// SPDX-License-Identifier: Apache-2.0
// watchfire event --mail: a mail stands in for the flags that were not given. One thread.
#ifndef WF_CLI_EVENT_MAIL_H
#define WF_CLI_EVENT_MAIL_H

#include <stdio.h>

#include "cli/core/commands/args.h"
#include "cli/event/mail.h"

// The binary that parses emails. main() sets it to the running binary, whatever its name is.
extern const char *wf_cli_parser_program;

// Reads an email to its end, and parses its first WF_MAIL_BYTES_MAX bytes.
int wf_cli_read_mail(FILE *in, struct wf_mail *out, struct wf_err *err);

// Reads the mail to its end, and adds to args.
int wf_cli_event_mail(struct wf_cli_args *args, FILE *in, struct wf_err *err);

// Returns the exit code that a mail server understands.
int wf_cli_event_mail_exit(int code);

#endif
