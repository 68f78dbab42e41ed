// SPDX-License-Identifier: Apache-2.0
// Commands that create or update a silence or a route.
#ifndef WF_CLI_MATCHERS_H
#define WF_CLI_MATCHERS_H

struct wf_cli;

// Normalizes the matchers, sends the request, and shows which open alerts match now.
int wf_cli_run_with_matchers(struct wf_cli *cli);

#endif
