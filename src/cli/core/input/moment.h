// SPDX-License-Identifier: Apache-2.0
// Points in time on the command line, where they can be relative to now. One thread.
#ifndef WF_CLI_MOMENT_H
#define WF_CLI_MOMENT_H

#include <stdbool.h>

#include "base/clock.h"

// Parses a date and time, "now", a duration from now ("8h", "in 8h"), or the next "18:00", "fri 18:00"
// or "tomorrow 9am". Also what Watchfire prints: "Fri 15 Jan, 17:00 UTC".
// Without an offset, the process's time zone applies.
bool wf_cli_parse_moment(const char *text, wf_unix_ms now, wf_unix_ms *out);
// The same for the end of a period. If start is in the future, "18:00" and "fri 18:00" are the next
// ones after it. Durations, "today" and "tomorrow" still count from now.
bool wf_cli_parse_end(const char *text, wf_unix_ms now, wf_unix_ms start, wf_unix_ms *out);
// Parses a time in the past: a date and time, "now", a duration before now ("8h", "8h ago"), or the last "18:00",
// "fri 18:00" or "yesterday 9pm".
bool wf_cli_parse_past(const char *text, wf_unix_ms now, wf_unix_ms *out);

// True if the text is a time whose meaning depends on the process's time zone.
bool wf_cli_moment_is_local(const char *text);

#endif
