// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/match/matcher_like.h"

#include <string.h>

#include "domain/pager/match/matcher.h"
#include "domain/pager/match/place.h"

static const char *matcher_for(struct wf_arena *a, const Wf__Signal *s, const char *name)
{
    const char *value = wf_label_of("", s, name);
    char *quoted = wf_arena_calloc(a, strlen(value) + 1, 2);
    for (char *p = quoted; *value; *p++ = *value++)
        if (strchr("\\\"", *value))
            *p++ = '\\';
    return wf_arena_printf(a, "%s=\"%s\"", name, quoted);
}

size_t wf_matchers_like(struct wf_arena *a, const Wf__Signal *s, const char ***out)
{
    const char **list = (const char **)wf_arena_calloc(a, 1 + WF_PLACE_PARTS, sizeof *list);
    size_t n = 0;

    list[n++] = matcher_for(a, s, *wf_label_of("", s, "alertname") ? "alertname" : "summary");
    for (enum wf_place_part part = 0; part < WF_PLACE_PARTS; part++) {
        const Wf__Label *l = wf_place_label(s, part);
        if (l && !l->cut) // a cut value matches nothing for certain
            list[n++] = matcher_for(a, s, l->name);
    }
    *out = list;
    return n;
}
