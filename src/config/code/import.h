// SPDX-License-Identifier: Apache-2.0
// Turns the dump of another pager into a setup (decision 0073). A dump has a line of JSON for each
// answer of that pager's API: {"path": "/v2/users", "answer": ...}.
// The path "/keys" has keys that Opsgenie does not show, by the id or name of their integration. One thread.
#ifndef WF_CODE_IMPORT_H
#define WF_CODE_IMPORT_H

#include "base/buf.h"
#include "config/code/setup.h"

// Fills an empty setup. Its remarks and its report say what was not carried over. pager is "opsgenie",
// "pagerduty" or "grafana-oncall".
// *agreeing counts the schedules that have the same people on call as the dump's timelines.
// INVALID_ARGUMENT if this is no dump of that pager.
int wf_import(struct wf_setup *s, const char *pager, struct wf_bytes dump, wf_unix_ms now,
              unsigned *agreeing, struct wf_err *err);

#endif
