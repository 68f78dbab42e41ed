// SPDX-License-Identifier: Apache-2.0
#include "api/core/zones.h"

#include <glib.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/zone_name.h"

int wf_zones_version(char out[WF_ZONES_VERSION_SIZE], struct wf_err *err)
{
    char path[512];
    snprintf(path, sizeof path, "%s/tzdata.zi", wf_zone_directory());
    FILE *f = fopen(path, "re"); // begins with "# version 2026a"
    bool found = f && fscanf(f, "# version %15s", out) == 1;
    if (f)
        fclose(f);
    return found ? WF_OK
                 : wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_NO_TIME_ZONES,
                                  "server without time zones (%s): install tzdata there, or ask "
                                  "another server",
                                  path);
}

static int interval_at(GTimeZone *tz, int64_t second)
{
    return g_time_zone_find_interval(tz, G_TIME_TYPE_UNIVERSAL, second);
}

struct wf_time_zone wf_zone_named(const char *name)
{
    return (struct wf_time_zone){name, wf_zone_lookup};
}

// The first second from low on that is in that interval or a later one; high is.
static int64_t first_of(GTimeZone *tz, int interval, int64_t low, int64_t high)
{
    while (low < high) {
        int64_t middle = low + (high - low) / 2;
        if (interval_at(tz, middle) >= interval)
            high = middle;
        else
            low = middle + 1;
    }
    return low;
}

int wf_zone_read(const char *name, wf_unix_ms from, wf_unix_ms until, struct wf_zone *out,
                 struct wf_err *err)
{
    GTimeZone *tz = wf_zone_hold(name);
    int64_t at = from / 1000, end = until / 1000;
    if (!tz)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_UNKNOWN_TIME_ZONE,
                              "there is no time zone \"%.63s\": write it like \"Europe/Prague\"",
                              name);
    out->n = 0;
    for (int i = interval_at(tz, at), last = interval_at(tz, end); i <= last; i++) {
        int64_t offset = (int64_t)g_time_zone_get_offset(tz, i) * 1000;
        at = first_of(tz, i, at, end);
        if (out->n > 0 && out->parts[out->n - 1].offset == offset)
            continue; // only its name changed
        if (out->n == WF_ZONE_PARTS_MAX)
            break;
        out->parts[out->n].from = at * 1000;
        out->parts[out->n++].offset = offset;
    }
    g_time_zone_unref(tz);
    return WF_OK;
}
