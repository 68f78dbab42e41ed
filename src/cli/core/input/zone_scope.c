// SPDX-License-Identifier: Apache-2.0
#include "cli/core/input/zone_scope.h"

#include <glib.h>
#include <time.h>

#include "base/text/zone_name.h"

bool wf_zone_scope_enter(struct wf_zone_scope *s, const char *zone)
{
    const char *usual = wf_zone_name(zone); // for "america/new york"

    zone = wf_zone_file(usual ? usual : zone);
    // GLib also takes offsets such as "+02:00", which the C library would read as UTC.
    g_autoptr(GTimeZone) known = g_ascii_isalpha(*zone) ? g_time_zone_new_identifier(zone) : NULL;

    if (!known)
        return false;
    *s = (struct wf_zone_scope){.entered = true, .previous = g_strdup(g_getenv("TZ"))};
    g_setenv("TZ", zone, true);
    tzset();
    return true;
}

void wf_zone_scope_leave(struct wf_zone_scope *s)
{
    if (!s->entered)
        return;
    if (s->previous)
        g_setenv("TZ", s->previous, true);
    else
        g_unsetenv("TZ");
    tzset();
    g_free(s->previous);
}
