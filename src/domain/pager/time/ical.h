// SPDX-License-Identifier: Apache-2.0
// Writes shifts as iCalendar (RFC 5545), and contact cards' lines, which have the same form. Pure
// functions, any thread. Texts must be valid UTF-8. It does not use libical, which watchfired must not link
// (docs/decisions/0180-parser-process.md), and which would bring 34 MB of ICU into a release's server.
#ifndef WF_PAGER_ICAL_H
#define WF_PAGER_ICAL_H

#include "base/buf.h"
#include "base/clock.h"
#include "base/limits/delivery.h"
#include "watchfire/v1/schedule.pb-c.h"

struct wf_ical {
    const char *id, *name; // of the feed
    bool more;             // it lacks schedules
    size_t n;
    struct wf_ical_schedule {
        const char *name, *title;
        int64_t sequence; // grows when its shifts change
        Wf__Shift **shifts;
        size_t n_shifts;
    } schedules[WF_CALENDAR_SCHEDULES];
};

// Appends a calendar with one event for each shift that has people.
void wf_ical_write(struct wf_buf *out, const struct wf_ical *c, wf_unix_ms now);
// Appends "NAME:text", escaped and folded.
void wf_ical_line(struct wf_buf *out, const char *name, const char *text);

#endif
