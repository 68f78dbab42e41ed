// SPDX-License-Identifier: Apache-2.0
// How often one contact gets a message. A phone that rings all the time is switched off, and
// carriers block numbers that send too much. Pure functions, any thread.
//
//     alerts, any channel    1 in a minute; 3 in ten minutes during a storm
//     alerts by voice        3 in 15 minutes, 7 in an hour, 15 in three hours
//     alerts by SMS          5 in 15 minutes, 11 in an hour, 21 in three hours
//     updates                1 in 3 minutes
//
// The messages of the long windows are spread over them, so no silence lasts for hours.
// The caller chooses which messages count (state/outbox/answered.h).
#ifndef WF_PAGER_THROTTLE_H
#define WF_PAGER_THROTTLE_H

#include <stdbool.h>

#include "base/clock.h"
#include "watchfire/internal/v1/pager.pb-c.h"

enum {
    WF_THROTTLE_KEPT = 21,  // older messages do not matter
    WF_THROTTLE_MS = 60000, // the shortest window
    WF_STORM_SERVICES = 3,  // more services that wait for one contact are a storm
};
enum { WF_THROTTLE_LONGEST_MS = 3 * 3600 * 1000 }; // older messages count for no limit

// When a contact got its last messages of one kind, newest first.
struct wf_sent {
    const wf_unix_ms *at;
    size_t n;
};

// Returns the time from which the next message may leave.
wf_unix_ms wf_throttle(Wf__PageKind kind, Wf__Channel channel, bool storm, struct wf_sent sent);

// The same for an alert of a service that has had no message for 15 minutes. For it, the messages of the
// noisiest other service count as one, so that no service uses up the limits of all. about has each
// message's service, or "" if it had all.
wf_unix_ms wf_throttle_quiet(Wf__Channel channel, bool storm, struct wf_sent sent,
                             const char *const *about, const char *service);

#endif
