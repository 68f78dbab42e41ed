// SPDX-License-Identifier: Apache-2.0
// Removing the domain closes the public port at once, so `settings set` asks at a terminal, and
// otherwise warns.
#ifndef WF_CLI_DOMAIN_REMOVAL_H
#define WF_CLI_DOMAIN_REMOVAL_H

#include "cli/core/cli.h"

// Returns WF_CLI_EXIT_OK if the command removes no domain, or the user agrees.
int wf_cli_confirm_domain_removal(struct wf_cli *cli);

#endif
