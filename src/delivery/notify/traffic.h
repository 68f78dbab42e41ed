// SPDX-License-Identifier: Apache-2.0
// The priorities of messages that share a provider. A pure function, any thread.
#ifndef WF_NOTIFY_TRAFFIC_H
#define WF_NOTIFY_TRAFFIC_H

#include "watchfire/internal/v1/pager.pb-c.h"

// The most urgent first.
enum wf_traffic {
    WF_TRAFFIC_PAGES,   // urgent alerts, also to a primary pager
    WF_TRAFFIC_NOTICES, // other messages to a user, including low-urgency alerts, drills and tests
    WF_TRAFFIC_CHAT,    // to chat channels
    WF_TRAFFIC_UPDATES, // to stakeholders and outgoing webhooks
    WF_TRAFFIC_SUBSCRIBERS,
    WF_TRAFFIC_COUNT,
};

enum wf_traffic wf_traffic_of(const Wf__Delivery *d);

#endif
