// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/folded.h"

static const char *plural(uint32_t n)
{
    return n == 1 ? "" : "s";
}

const char *wf_folded_note(struct wf_arena *a, const Wf__Alert *m, uint32_t identical)
{
    const Wf__SymptomCounts *held = m->symptoms;
    const char *waits = m->symptom && !m->symptom->ended_at ? m->symptom->description : "";

    if (held)
        return wf_arena_printf(a, "+%u symptom%s in %u service%s", held->alerts,
                               plural(held->alerts), held->services, plural(held->services));
    if (identical == 0)
        return waits;
    return wf_arena_printf(a, "+%u identical alert%s%s%s", identical, plural(identical),
                           *waits ? ". " : "", waits);
}
