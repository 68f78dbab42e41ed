// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/maintenance.h"

enum { NAMES_SHOWN = 10 };

const char *wf_service_list_text(struct wf_arena *a, const char *const *names, size_t n)
{
    const char *text = n > 0 ? names[0] : "";

    for (size_t i = 1; i < n && i < NAMES_SHOWN; i++)
        text = wf_arena_printf(a, "%s%s%s", text, i + 1 == n ? " and " : ", ", names[i]);
    return n > NAMES_SHOWN ? wf_arena_printf(a, "%s and %zu more", text, n - NAMES_SHOWN) : text;
}

const char *wf_dependents_text(struct wf_arena *a, const char *const *names, size_t n,
                               const char *owner)
{
    bool one = n == 1;

    return wf_arena_printf(
        a,
        "%s %s on what it silences. If %s while the maintenance silences an alert, %s is paged "
        "once, and %s alerts wait. They page if nobody answers within 10 minutes.",
        wf_service_list_text(a, names, n), one ? "depends" : "depend",
        one ? "it alerts" : "they alert", *owner ? owner : "whoever is on call for that alert",
        one ? "its" : "their");
}
