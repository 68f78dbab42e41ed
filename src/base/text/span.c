// SPDX-License-Identifier: Apache-2.0
#include "base/text/span.h"

#include <inttypes.h>
#include <stdio.h>

enum { SECOND = 1000, MINUTE = 60 * SECOND, HOUR = 60 * MINUTE, DAY = 24 * HOUR };

static const struct {
    uint32_t ms;
    const char *name;
} units[] = {{DAY, "d"}, {HOUR, "h"}, {MINUTE, "m"}, {SECOND, "s"}, {1, "ms"}};

static uint64_t magnitude(int64_t ms)
{
    return ms < 0 ? -(uint64_t)ms : (uint64_t)ms;
}

static void put_exact(int64_t ms, char *out)
{
    uint64_t rest = magnitude(ms);
    size_t n = (size_t)snprintf(out, WF_SPAN_SIZE, "%s", ms < 0 ? "-" : ms == 0 ? "0s" : "");

    for (size_t i = 0; rest > 0; rest %= units[i++].ms) // the last unit leaves no rest
        if (rest >= units[i].ms)
            n += (size_t)snprintf(out + n, WF_SPAN_SIZE - n, "%" PRIu64 "%s", rest / units[i].ms,
                                  units[i].name);
}

static void put_one_unit(int64_t ms, char *out)
{
    int64_t whole = ms - ms % SECOND;
    size_t i = 0;

    while (units[i].ms > SECOND && (whole == 0 || whole % units[i].ms != 0))
        i++;
    snprintf(out, WF_SPAN_SIZE, "%" PRId64 "%s", whole / units[i].ms, units[i].name);
}

static void put_rough(int64_t ms, char *out)
{
    static const struct {
        uint64_t below;
        int64_t unit;
        const char *name;
    } steps[] = {{SECOND, 1, "ms"},           {MINUTE, SECOND, "s"},
                 {2LL * HOUR, MINUTE, "min"}, {2LL * DAY, HOUR, "h"},
                 {730LL * DAY, DAY, "days"},  {UINT64_MAX, 365LL * DAY, "years"}};
    size_t i = 0;

    while (magnitude(ms) >= steps[i].below)
        i++;
    snprintf(out, WF_SPAN_SIZE, "%" PRId64 " %s", ms / steps[i].unit, steps[i].name);
}

static void put_minutes(int64_t minutes, char *out)
{
    if (minutes < 60)
        snprintf(out, WF_SPAN_SIZE, "%" PRId64 " min", minutes < 1 ? 1 : minutes);
    else if (minutes % 60 == 0)
        snprintf(out, WF_SPAN_SIZE, "%" PRId64 " h", minutes / 60);
    else
        snprintf(out, WF_SPAN_SIZE, "%" PRId64 " h %" PRId64 " min", minutes / 60, minutes % 60);
}

char *wf_span_text(int64_t ms, enum wf_span_style style, char out[WF_SPAN_SIZE])
{
    if (style == WF_SPAN_EXACT)
        put_exact(ms, out);
    else if (style == WF_SPAN_ONE_UNIT)
        put_one_unit(ms, out);
    else if (style == WF_SPAN_ROUGH)
        put_rough(ms, out);
    else if (style == WF_SPAN_MINUTES)
        put_minutes(ms / MINUTE + (ms % MINUTE >= MINUTE / 2), out);
    else if (ms < 3LL * DAY)
        put_minutes(ms / MINUTE, out);
    else
        snprintf(out, WF_SPAN_SIZE, "%" PRId64 " days", ms / DAY);
    return out;
}
