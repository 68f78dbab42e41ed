// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/folded.h"

#include "domain/wording/page_facts.h"

enum { LABELS_NAMED = 4, NAME_SHOWN = 30 };

static const char *plural(uint32_t n)
{
    return n == 1 ? "" : "s";
}

const char *wf_differences_text(struct wf_arena *a, const Wf__AlertDifferences *d)
{
    const char *parts[LABELS_NAMED + 3];
    size_t n = 0;

    for (; n < d->n_labels && n < LABELS_NAMED; n++)
        parts[n] = wf_shorten(a, wf_one_line(a, d->labels[n]), NAME_SHOWN);
    uint32_t more = d->label_count - (uint32_t)n;
    if (more > 0)
        parts[n++] = wf_arena_printf(a, "%u more label%s", more, plural(more));
    // A source usually repeats a label, such as the instance.
    if (d->sources && n == 0)
        parts[n++] = "source";
    if (d->summaries)
        parts[n++] = "summary";
    if (n == 0)
        return "";
    const char *text = parts[0];
    for (size_t i = 1; i < n; i++)
        text = wf_arena_printf(a, "%s%s%s", text, i + 1 == n ? " and " : ", ", parts[i]);
    return wf_arena_printf(a, "%s differ%s", text, n == 1 ? "s" : "");
}

const char *wf_folded_note(struct wf_arena *a, const Wf__ListAlertsResponse *list, size_t row)
{
    const Wf__Alert *m = list->alerts[row];
    const Wf__SymptomCounts *held = m->symptoms;
    const char *waits = m->symptom && !m->symptom->ended_at ? m->symptom->description : "";
    const char *differences = row < list->n_differences ? list->differences[row]->description : "";
    uint32_t similar = row < list->n_identical ? list->identical[row] : 0;
    const char *note = "";

    if (held)
        note = wf_arena_printf(a, "+%u symptom%s in %u service%s", held->alerts,
                               plural(held->alerts), held->services, plural(held->services));
    else if (similar > 0)
        note = wf_arena_printf(a, "+%u similar alert%s%s%s", similar, plural(similar),
                               *differences ? "; " : "", differences);
    return wf_arena_printf(a, "%s%s%s", note, *note && *waits ? ". " : "", waits);
}
