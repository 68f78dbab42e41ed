// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/zone.h"

#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "base/result.h"

wf_local_ms wf_zone_shows(const struct wf_zone *z, wf_unix_ms t)
{
    unsigned i = z->n - 1;

    WF_ASSERT(z->n > 0);
    while (i > 0 && t < z->parts[i].from)
        i--;
    return t + z->parts[i].offset;
}

wf_unix_ms wf_zone_when(const struct wf_zone *z, wf_local_ms local)
{
    unsigned i = 0;
    wf_unix_ms t;

    WF_ASSERT(z->n > 0);
    for (;; i++) {
        t = local - z->parts[i].offset;
        if (i > 0 && t < z->parts[i].from)
            t = z->parts[i].from;
        if (i + 1 == z->n || t < z->parts[i + 1].from)
            return t;
    }
}

int wf_local_parse(const char *s, wf_local_ms *out)
{
    char text[WF_RFC3339_SIZE];

    if (strlen(s) != strlen("2026-12-07T09:00"))
        return WF_INVALID_ARGUMENT;
    snprintf(text, sizeof text, "%s:00Z", s);
    return wf_rfc3339_parse(text, out);
}

int wf_hour_parse(const char *s, int64_t *ms)
{
    char text[WF_RFC3339_SIZE];

    *ms = 0;
    if (s[0] == '\0')
        return WF_OK;
    if (strlen(s) != strlen("09:00"))
        return WF_INVALID_ARGUMENT;
    snprintf(text, sizeof text, "1970-01-01T%s", s);
    return wf_local_parse(text, ms);
}
