// SPDX-License-Identifier: Apache-2.0
// Times in messages, in the audience's zone. Pure, any thread. Results are NULL if memory runs out.
#ifndef WF_WORDING_TIMES_H
#define WF_WORDING_TIMES_H

#include "domain/wording/describe.h"

enum wf_time_style {
    WF_TIME_FULL,  // "Thu 14 Jan, 23:00 CET"
    WF_TIME_CLOCK, // "23:00 CET"
    WF_TIME_DAY,   // "14 Jan"
};

// A time as the clocks of a zone show it.
struct wf_zoned_time {
    wf_unix_ms shifted;                           // by the zone's offset: format it as UTC
    bool known;                                   // false: the zone is unknown, and this is UTC
    char abbreviation[WF_ZONE_ABBREVIATION_SIZE]; // "CET", "-05" or "UTC"
    const char *prefix; // "UTC" if the abbreviation is only an offset, else ""
};

struct wf_zoned_time wf_time_in_zone(const struct wf_time_zone *zone, wf_unix_ms at);

const char *wf_describe_time(struct wf_audience *to, wf_unix_ms at, enum wf_time_style style);

// Returns "14 to 18 Jan", "30 Jan to 2 Feb" or "14 Jan".
const char *wf_describe_days(struct wf_audience *to, wf_unix_ms from, wf_unix_ms until);

// Returns the name of the zone that those use: the audience's, or "UTC" if that is unknown.
const char *wf_zone_in_use(const struct wf_audience *to);

// Returns "7 shifts, 09:00 to 18:00, Mon 18 to Sun 24 Jan (CET)", or without common hours the count and the period.
const char *wf_describe_shifts(struct wf_audience *to, const Wf__ShiftSeries *s);

#endif
