// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/silenced_text.h"

#include <string.h>

const char *wf_silenced_list(struct wf_arena *a, Wf__SilencedMonitor *const *monitors, size_t n,
                             size_t total)
{
    enum { NAMED_MAX = 20 };
    const char *text = "";
    size_t i = 0;

    for (; i < n && i < NAMED_MAX; i++) {
        const char *kind = monitors[i]->kind;
        if (strcmp(kind, "vital") == 0)
            kind = "health metric";
        else if (strcmp(kind, "provider") == 0)
            kind = "the test of provider";
        const char *separator = i + 1 == total ? " and " : ", ";
        text =
            wf_arena_printf(a, "%s%s%s %s", text, i > 0 ? separator : "", kind, monitors[i]->name);
    }
    return i < total ? wf_arena_printf(a, "%s and %zu more", text, total - i) : text;
}
