// SPDX-License-Identifier: Apache-2.0
// Teaches the CLI's config.yaml the endpoints of new members (cluster/pki/endpoints.h).
#ifndef WF_CLI_DISCOVERY_H
#define WF_CLI_DISCOVERY_H

#include <stdbool.h>

struct wf_cli;

// True if the endpoints in use come from a file whose list is updated automatically.
bool wf_cli_uses_automatic_endpoints(const struct wf_cli *cli);

// Call after a successful command. Failures are silent, because the old endpoints still work.
void wf_cli_refresh_endpoints(struct wf_cli *cli);

#endif
