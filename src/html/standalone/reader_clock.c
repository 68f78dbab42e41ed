// SPDX-License-Identifier: Apache-2.0
#include "html/standalone/reader_clock.h"

#include "base/text/date.h"
#include "base/text/markup.h"
#include "base/text/span.h"
#include "domain/wording/times.h"

enum { MINUTE_MS = 60000, HOUR = 60, DAY = 24 * HOUR };

static int64_t minutes_apart(const struct wf_reader_clock *c, wf_unix_ms at)
{
    return (at > c->now ? at - c->now : c->now - at) / MINUTE_MS;
}

void wf_reader_time(struct wf_buf *out, const char *before, const struct wf_reader_clock *c,
                    wf_unix_ms at)
{
    struct wf_zoned_time t = wf_time_in_zone(&c->zone, at);
    int64_t minutes = minutes_apart(c, at);

    wf_buf_printf(out, "%s%s %s", before, WF_UTC_TEXT(t.shifted, "%H:%M"), t.prefix);
    wf_markup_text(out, t.abbreviation, sizeof t.abbreviation);
    if (minutes >= 12 * HOUR)
        wf_buf_printf(out, " on %s", WF_UTC_TEXT(t.shifted, minutes >= 6 * DAY ? "%-d %B" : "%A"));
}

void wf_reader_time_and_distance(struct wf_buf *out, const char *before,
                                 const struct wf_reader_clock *c, wf_unix_ms at)
{
    int64_t minutes = minutes_apart(c, at);
    bool ahead = at > c->now;

    wf_reader_time(out, before, c, at);
    if (minutes == 0)
        wf_buf_puts(out, ahead ? ", in under a minute" : ", just now");
    else if (minutes < DAY)
        wf_buf_printf(out, ", %s%s%s", ahead ? "in " : "",
                      WF_SPAN_AS(minutes * MINUTE_MS, WF_SPAN_ROUGH), ahead ? "" : " ago");
}

void wf_reader_date(struct wf_buf *out, const char *before, const struct wf_reader_clock *c,
                    wf_unix_ms at)
{
    const char *format = minutes_apart(c, at) >= 180 * DAY ? "%-d %b %Y" : "%-d %b";

    wf_buf_puts(out, before);
    wf_buf_puts(out, WF_UTC_TEXT(wf_time_in_zone(&c->zone, at).shifted, format));
}
