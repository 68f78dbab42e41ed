// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/outage_text.h"

size_t wf_outage_lines(const Wf__OutageSummary *summary,
                       struct wf_outage_line out[WF_OUTAGE_GROUPS])
{
    static const char *const names[WF_OUTAGE_GROUPS] = {"Broken", "Recovered", "Unknown"};
    size_t n = 0;

    if (!summary)
        return 0;
    const Wf__OutageGroup *groups[] = {summary->broken, summary->recovered, summary->unknown};
    for (size_t i = 0; i < WF_OUTAGE_GROUPS; i++)
        if (groups[i] && *groups[i]->description)
            out[n++] = (struct wf_outage_line){names[i], groups[i]->description, groups[i]};
    return n;
}

const char *wf_outage_service_text(struct wf_arena *a, const Wf__OutageService *s)
{
    const struct {
        uint32_t n;
        const char *word;
    } parts[] = {{s->stale, "stale"}, {s->expired, "expired"}, {s->waiting, "waiting"}};

    if (s->unmonitored)
        return "unmonitored";
    const char *text =
        wf_arena_printf(a, "%u alert%s", s->alert_count, s->alert_count == 1 ? "" : "s");
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (parts[i].n > 0)
            text = parts[i].n == s->alert_count
                       ? wf_arena_printf(a, "%s, %s", text, parts[i].word)
                       : wf_arena_printf(a, "%s, %u %s", text, parts[i].n, parts[i].word);
    return text;
}
