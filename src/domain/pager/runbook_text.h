// SPDX-License-Identifier: Apache-2.0
// The text of a runbook, as the API, the CLI and files give it. Pure functions, any thread.
#ifndef WF_PAGER_RUNBOOK_TEXT_H
#define WF_PAGER_RUNBOOK_TEXT_H

#include <stddef.h>

#include "base/result.h"

// Rewrites text in place as it is stored: with line feeds as line ends, without a byte order mark,
// and without empty lines around it.
void wf_runbook_tidy(char *text);

// Returns a stored text without its YAML or TOML front matter, as responders read it. The console does the same in
// web/screens/runbooks/frontMatter.ts.
const char *wf_runbook_content(const char *text);

// Fails with the reason TOO_LONG if a runbook cannot have that many bytes.
int wf_runbook_check_size(size_t bytes, struct wf_err *err);

#endif
