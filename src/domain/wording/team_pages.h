// SPDX-License-Identifier: Apache-2.0
// Says who is paged for a team. Pure, any thread.
#ifndef WF_WORDING_TEAM_PAGES_H
#define WF_WORDING_TEAM_PAGES_H

#include "domain/wording/describe.h"

// How long a team's page waits for whoever is on call. The state machine acts on it, so it is fixed for schema 9.
enum { WF_TEAM_WAIT_MINUTES = 5 };

// Words TeamPage.description.
const char *wf_describe_team_page(struct wf_audience *to, const Wf__TeamPage *page);

#endif
