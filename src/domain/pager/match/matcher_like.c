// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/match/matcher_like.h"

#include <string.h>

#include "domain/pager/match/matcher.h"

const char *wf_matcher_like(struct wf_arena *a, const Wf__Signal *s)
{
    const char *name = *wf_label_of("", s, "alertname") ? "alertname" : "summary";
    const char *value = wf_label_of("", s, name);
    char *quoted = wf_arena_calloc(a, strlen(value) + 1, 2);
    for (char *p = quoted; *value; *p++ = *value++)
        if (strchr("\\\"", *value))
            *p++ = '\\';
    return wf_arena_printf(a, "%s=\"%s\"", name, quoted);
}
