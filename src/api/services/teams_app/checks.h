// SPDX-License-Identifier: Apache-2.0
// What works and what is missing in the setup of a Microsoft Teams bot, for the console, the CLI and the
// doctor. Pure, any thread. Results are in the arena, which must not fail.
#ifndef WF_API_TEAMS_APP_CHECKS_H
#define WF_API_TEAMS_APP_CHECKS_H

#include "base/arena.h"
#include "watchfire/v1/provider.pb-c.h"

// Fills the response's checks and its messaging endpoint. public_url may be NULL.
void wf_teams_check_setup(struct wf_arena *a, const Wf__GetProviderResponse *bot,
                          const char *public_url, Wf__GetProviderSetupResponse *out);

// Returns the first failed check that keeps buttons or posts from working, or NULL. The credentials are
// left to the provider's health check.
const Wf__SetupCheck *wf_teams_missing_step(struct wf_arena *a, const Wf__Provider *p,
                                            const Wf__ProviderCondition *condition,
                                            const char *public_url);

#endif
