// SPDX-License-Identifier: Apache-2.0
// The state machine has no time zone database, so it stores shifts and UTC offsets for a limited
// period. The leader extends them before they run out. API worker thread.
#ifndef WF_API_JOBS_RENEWALS_H
#define WF_API_JOBS_RENEWALS_H

struct wf_api;

// Extends one schedule that wants it, if there is one. Call each second.
void wf_plans_extend(struct wf_api *api);

// Renews one clock that wants it, if there is one. Call each second.
void wf_clocks_renew(struct wf_api *api);

#endif
