// SPDX-License-Identifier: Apache-2.0
// The clock on the wall of one place for a while: its offset from UTC, and when that changes. The
// caller takes that from a time zone database. Pure functions, any thread.
#ifndef WF_PAGER_ZONE_H
#define WF_PAGER_ZONE_H

#include "base/clock.h"
#include "base/limits/schedules.h"

// What the clock on the wall shows, as milliseconds since it would have shown 1970-01-01T00:00.
typedef int64_t wf_local_ms;

struct wf_zone {
    unsigned n; // at least 1
    struct {
        wf_unix_ms from; // ascending; that of the first one does not count
        int64_t offset;  // milliseconds ahead of UTC
    } parts[WF_ZONE_PARTS_MAX];
};

// What the clock shows at that time.
wf_local_ms wf_zone_shows(const struct wf_zone *z, wf_unix_ms t);

// The first time at which the clock shows that, or something later: a local time that is skipped is
// where the clock jumps over it, and of a time that is shown twice the first one counts.
wf_unix_ms wf_zone_when(const struct wf_zone *z, wf_local_ms local);

// Parse "2026-12-07T09:00", and "09:00" as a time since midnight, which "" is. Return WF_OK or
// WF_INVALID_ARGUMENT.
int wf_local_parse(const char *s, wf_local_ms *out);
int wf_hour_parse(const char *s, int64_t *ms);

#endif
