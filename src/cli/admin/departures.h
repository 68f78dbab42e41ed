// SPDX-License-Identifier: Apache-2.0
// Prints what an offboarding does.
#ifndef WF_CLI_ADMIN_DEPARTURES_H
#define WF_CLI_ADMIN_DEPARTURES_H

#include "cli/core/cli.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/account.pb-c.h"

// Who gets each duty, what nobody gets, and which alerts page again.
void wf_cli_print_offboarding(FILE *out, const Wf__RevokeRoleResponse *r);
// What undoing an offboarding gives back, and what it does not.
void wf_cli_print_restoration(FILE *out, const Wf__RestoreUserResponse *r);
// The same for the users who leave in a dry run.
void wf_cli_print_departures(FILE *out, Wf__Departure *const *all, size_t n);
// After a real change: warns of the users who were not offboarded, and says what to do.
void wf_cli_warn_of_staying(struct wf_cli *cli, Wf__Departure *const *all, size_t n);

#endif
