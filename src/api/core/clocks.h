// SPDX-License-Identifier: Apache-2.0
// Reads the clocks of time zones for the state (state/alert_rules/clocks.h): with a request that names one, and
// again when it is old, if this node leads. Front thread.
#ifndef WF_API_CLOCKS_H
#define WF_API_CLOCKS_H

#include "api/core/context.h"
#include "api/core/zones.h"

// A clock with its memory.
struct wf_zone_clock {
    Wf__ZoneClock m;
    char version[WF_ZONES_VERSION_SIZE];
    uint32_t starts[WF_ZONE_PARTS_MAX];
    int32_t offsets[WF_ZONE_PARTS_MAX];
};

// Returns the clock for the silence or service in a request or a change. NULL if there is none, or
// this node does not know its zone.
Wf__ZoneClock *wf_clock_for(wf_unix_ms now, const ProtobufCMessage *request,
                            struct wf_zone_clock *c);

// Returns the clock of the time zone with that name, or NULL if this node does not know the zone.
Wf__ZoneClock *wf_clock_read(const char *name, wf_unix_ms now, struct wf_zone_clock *c);

#endif
