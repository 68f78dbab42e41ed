// SPDX-License-Identifier: Apache-2.0
// Tells the operators what this node has set aside after crashes.
#ifndef WF_API_CRASH_ALERTS_H
#define WF_API_CRASH_ALERTS_H

struct wf_api;

void wf_crash_alerts_tick(struct wf_api *api);

#endif
