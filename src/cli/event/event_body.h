// SPDX-License-Identifier: Apache-2.0
// Turns the flags of watchfire event into an event of PagerDuty's Events API v2. One thread.
#ifndef WF_CLI_EVENT_BODY_H
#define WF_CLI_EVENT_BODY_H

#include "cli/core/commands/args.h"

// Sets *out to JSON, which the caller frees; or to NULL for a notification of Nagios that changes no
// alert, such as DOWNTIMESTART. Texts are mended and cut, never refused.
int wf_cli_event_body(const struct wf_cli_args *args, char **out, struct wf_err *err);

#endif
