// SPDX-License-Identifier: Apache-2.0
// The system's time zone database (Debian's tzdata), read by GLib. Any thread.
//
// Only what turns rules into shifts reads it, and what that came to goes into the log: nodes may
// have different versions (decision 0047).
#ifndef WF_API_ZONES_H
#define WF_API_ZONES_H

#include "base/result.h"
#include "domain/pager/time/zone.h"
#include "cluster/port/time_zones.h"
#include "domain/wording/describe.h"

enum { WF_ZONES_VERSION_SIZE = 16 };

// Write the database's version, such as "2026a"; a later one is greater as a text. UNAVAILABLE with
// reason NO_TIME_ZONES if this system has none.
int wf_zones_version(char out[WF_ZONES_VERSION_SIZE], struct wf_err *err);

// Write the clock of that place between two times. INVALID_ARGUMENT with reason UNKNOWN_TIME_ZONE if
// there is none.
int wf_zone_read(const char *name, wf_unix_ms from, wf_unix_ms until, struct wf_zone *out,
                 struct wf_err *err);

// Returns the zone with that name for domain/wording/describe.h. The name is borrowed.
struct wf_time_zone wf_zone_named(const char *name);

#endif
