// SPDX-License-Identifier: Apache-2.0
#include "standalone/reader_clock.h"

#include <time.h>

#include "base/text/markup.h"

enum { MINUTE_MS = 60000, HOUR = 60, DAY = 24 * HOUR };

static int64_t minutes_apart(const struct wf_reader_clock *c, wf_unix_ms at)
{
    return (at > c->now ? at - c->now : c->now - at) / MINUTE_MS;
}

void wf_reader_time(struct wf_buf *out, const char *before, const struct wf_reader_clock *c,
                    wf_unix_ms at)
{
    char abbreviation[WF_ZONE_ABBREVIATION_SIZE];
    char day[32] = "";
    int64_t offset = 0;
    int64_t minutes = minutes_apart(c, at);
    bool local =
        c->zone.lookup && c->zone.name && c->zone.lookup(c->zone.name, at, &offset, abbreviation);
    time_t shown = (at + offset) / 1000;
    struct tm tm;

    wf_buf_puts(out, before);
    if (!gmtime_r(&shown, &tm))
        return;
    wf_buf_printf(out, "%02d:%02d ", tm.tm_hour, tm.tm_min);
    if (local && (*abbreviation == '+' || *abbreviation == '-')) // the zone has no abbreviation
        wf_buf_puts(out, "UTC");
    wf_markup_text(out, local ? abbreviation : "UTC", sizeof abbreviation);
    if (minutes >= 6 * DAY && strftime(day, sizeof day, "%B", &tm) > 0)
        wf_buf_printf(out, " on %d %s", tm.tm_mday, day);
    else if (minutes >= 12 * HOUR && strftime(day, sizeof day, "%A", &tm) > 0)
        wf_buf_printf(out, " on %s", day);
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
        wf_buf_printf(out, ", %s%d %s%s", ahead ? "in " : "",
                      (int)(minutes < 2 * HOUR ? minutes : minutes / HOUR),
                      minutes < 2 * HOUR ? "min" : "h", ahead ? "" : " ago");
}

void wf_reader_date(struct wf_buf *out, const char *before, const struct wf_reader_clock *c,
                    wf_unix_ms at)
{
    char abbreviation[WF_ZONE_ABBREVIATION_SIZE];
    char month[32];
    int64_t offset = 0;
    struct tm tm;

    if (c->zone.lookup && c->zone.name)
        (void)c->zone.lookup(c->zone.name, at, &offset, abbreviation);
    time_t shown = (at + offset) / 1000;
    wf_buf_puts(out, before);
    if (gmtime_r(&shown, &tm) &&
        strftime(month, sizeof month, minutes_apart(c, at) >= 180 * DAY ? "%b %Y" : "%b", &tm) > 0)
        wf_buf_printf(out, "%d %s", tm.tm_mday, month);
}
