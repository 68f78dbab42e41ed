// SPDX-License-Identifier: Apache-2.0
// The messaging endpoint of a Microsoft Teams bot. It checks that Microsoft has sent an activity for the provider's
// tenant, notes where the bot is installed, relays the activity (requests.h), and responds in time. API worker thread.
#ifndef WF_API_CHAT_TEAMS_ENDPOINT_H
#define WF_API_CHAT_TEAMS_ENDPOINT_H

struct wf_request;

// The route. parts[0] is the provider.
void wf_on_teams_activity(void *api, struct wf_request *r, const char *const *parts);

#endif
