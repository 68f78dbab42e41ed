// SPDX-License-Identifier: Apache-2.0
// Writes times as the reader of a page sees them. Pure functions, any thread.
#ifndef WF_STANDALONE_READER_CLOCK_H
#define WF_STANDALONE_READER_CLOCK_H

#include "base/buf.h"
#include "domain/wording/describe.h"

struct wf_reader_clock {
    wf_unix_ms now;
    struct wf_time_zone zone; // all zero: UTC
};

// Appends markup and then "03:12 CET", with the day if that could be in doubt.
void wf_reader_time(struct wf_buf *out, const char *before, const struct wf_reader_clock *c,
                    wf_unix_ms at);
// The same, followed by ", 4 min ago" or ", in 2 h" if the time is within a day.
void wf_reader_time_and_distance(struct wf_buf *out, const char *before,
                                 const struct wf_reader_clock *c, wf_unix_ms at);
// Appends markup and then "12 Dec", with the year if that is long ago.
void wf_reader_date(struct wf_buf *out, const char *before, const struct wf_reader_clock *c,
                    wf_unix_ms at);

#endif
