// SPDX-License-Identifier: Apache-2.0
#include "query/incident/symptom_lines.h"

#include "state/core/resources/display_names.h"
#include "state/alerts/alerts.h"
#include "state/outages/outage_counts.h"

Wf__TimelineLine *wf_symptom_line(struct wf_db *db, struct wf_arena *a, const Wf__Outage *o)
{
    Wf__TimelineLine *line = WF_NEW(a, Wf__TimelineLine, wf__timeline_line__init);
    const char **names = wf_arena_calloc(a, o->n_services + 1, sizeof(void *));
    unsigned all = 0, open = 0, unknown = 0;

    for (size_t i = 0; i < o->n_services; i++) {
        names[i] = o->services[i]->service;
        unknown += o->services[i]->unknown;
        open += o->services[i]->waiting + o->services[i]->released;
        all += o->services[i]->waiting + o->services[i]->released + o->services[i]->resolved;
    }
    line->at =
        wf_arena_time(a, wf_db_int(db, 0, "SELECT min(held_at) FROM symptoms WHERE cause = ?", "i",
                                   wf_cause_number(o->cause->id)));
    line->alert_id = o->place_hold ? "" : o->cause->id;
    line->alert_action = WF__PAGER_ACTION__SUPPRESSED;
    line->text = wf_arena_printf(
        a, "%u alert%s in %s waited for %s%s", all, all == 1 ? "" : "s",
        wf_service_list(db, a, names, o->n_services),
        o->place_hold ? wf_arena_printf(a, "the outage of %s", o->place_hold->place)
                      : wf_arena_printf(a, "%s (%s)", o->cause->id,
                                        wf_display_name_of(db, a, "service", o->cause->service)),
        open == 0 ? "" : wf_arena_printf(a, "; %u %s still open", open, open == 1 ? "is" : "are"));
    if (unknown > 0)
        line->text =
            wf_arena_printf(a, "%s; %u ended without a sign of recovery", line->text, unknown);
    return line;
}
