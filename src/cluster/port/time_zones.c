// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/time_zones.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "base/text/zone_name.h"

// GLib would also read any other file, and rules like "EST5EDT4" that are no place.
static bool is_place(const char *name)
{
    char path[512];
    struct stat st;
    if (name[strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_+-/")] ||
        (!strchr(name, '/') && strcmp(name, "UTC") != 0) || *name == '/' ||
        strncmp(name, "right/", 6) == 0 || strncmp(name, "posix/", 6) == 0)
        return false;
    int n = snprintf(path, sizeof path, "%s/%s", wf_zone_directory(), wf_zone_file(name));
    return n < (int)sizeof path && stat(path, &st) == 0 && S_ISREG(st.st_mode);
}

GTimeZone *wf_zone_hold(const char *name)
{
    return is_place(name) ? g_time_zone_new_identifier(wf_zone_file(name)) : NULL;
}

static thread_local struct {
    bool keeps;
    GSList *zones;
} kept;

void wf_zones_keep(void)
{
    kept.keeps = true;
}

void wf_zones_release(void)
{
    kept.keeps = false;
    g_clear_slist(&kept.zones, (GDestroyNotify)g_time_zone_unref);
}

bool wf_zone_lookup(const char *name, wf_unix_ms at, int64_t *offset_ms,
                    char abbreviation[WF_ZONE_LOOKUP_SIZE])
{
    g_autoptr(GTimeZone) tz = wf_zone_hold(name);
    if (!tz)
        return false;
    if (kept.keeps && !g_slist_find(kept.zones, tz))
        kept.zones = g_slist_prepend(kept.zones, g_time_zone_ref(tz));
    int interval = g_time_zone_find_interval(tz, G_TIME_TYPE_UNIVERSAL, at / 1000);
    *offset_ms = (int64_t)g_time_zone_get_offset(tz, interval) * 1000;
    g_strlcpy(abbreviation, g_time_zone_get_abbreviation(tz, interval), WF_ZONE_LOOKUP_SIZE);
    return true;
}
