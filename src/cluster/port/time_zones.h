// SPDX-License-Identifier: Apache-2.0
// Looks zones up in the system's time zone database. Any thread, but never the state machine.
#ifndef WF_PORT_TIME_ZONES_H
#define WF_PORT_TIME_ZONES_H

#include <glib.h>
#include <stdbool.h>

#include "base/clock.h"

enum { WF_ZONE_LOOKUP_SIZE = 16 };

// Keeps a zone in memory until g_time_zone_unref(), which makes reading it again quick. NULL if there is none.
GTimeZone *wf_zone_hold(const char *name);

// Between these two calls, this thread's lookups read each zone only once. A zone is then read anew, so that an update
// of tzdata takes effect. They do not nest.
void wf_zones_keep(void);
void wf_zones_release(void);

// Finds the UTC offset and its abbreviation at a time. False if there is no such zone.
bool wf_zone_lookup(const char *name, wf_unix_ms at, int64_t *offset_ms,
                    char abbreviation[WF_ZONE_LOOKUP_SIZE]);

#endif
