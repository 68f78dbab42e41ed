// SPDX-License-Identifier: Apache-2.0
// Tokens that stay valid after the user who made them was removed or demoted. One thread.
#ifndef WF_CLI_LEFT_TOKENS_H
#define WF_CLI_LEFT_TOKENS_H

#include "cli/cli.h"

// Show the valid tokens that this user has made for others, and with own_too the user's own.
// Offer to revoke them. If there is nobody to ask, print the commands for it instead.
// Prints nothing with -q. Returns an exit code.
int wf_cli_offer_revocation(struct wf_cli *cli, const char *user, bool own_too);

#endif
