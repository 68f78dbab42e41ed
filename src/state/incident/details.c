// SPDX-License-Identifier: Apache-2.0
#include "state/incident/details.h"

#include "proto/names.h"
#include "state/core/db/rows.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/incident/times.h"

enum { TITLE, SEVERITY, SERVICES, COMPONENTS, CALL, START, END, DETAILS };

// Returns a changed detail for the event's sentence, such as "title: Checkout fails".
static const char *detail_text(struct wf_arena *a, const Wf__Incident *inc, int detail)
{
    switch (detail) {
    case TITLE:
        return wf_arena_printf(a, "title: %s", inc->title);
    case SEVERITY:
        return wf_arena_printf(a, "severity: %s",
                               wf_enum_name(&wf__severity__descriptor, (int)inc->severity));
    case SERVICES:
        return "services";
    case COMPONENTS:
        return "component groups";
    case CALL:
        return "call link";
    case START:
        return wf_arena_printf(a, "start: %s", wf_incident_time_text(a, wf_incident_start(inc)));
    default:
        return wf_arena_printf(a, "end: %s", wf_incident_time_text(a, wf_incident_end_time(inc)));
    }
}

static const char *changes(struct wf_arena *a, const Wf__Incident *inc, uint64_t changed)
{
    const char *all = "";

    for (int i = 0; i < DETAILS; i++)
        if (changed & 1U << i)
            all = wf_arena_printf(a, "%s%s%s", all, *all ? ", " : "", detail_text(a, inc, i));
    return all;
}

bool wf_check_incident_update(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch,
                              bool changes)
{
    return wf_need_command(op, inc, epoch) && wf_need_change(op, changes, inc->id);
}

void wf_incident_update(struct wf_op *op, const Wf__UpdateIncidentRequest *r)
{
    const char *const fields[DETAILS + 1] = {
        "title",    "severity",
        "services", "component_groups",
        "call_url", wf_has_schema(op, WF_SCHEMA_10) ? "started_at" : NULL,
        "ended_at"};

    if (!wf_need_message(op, "incident", r->incident) ||
        wf_need_incident_at(op, "incident.id", r->incident->id) == 0)
        return;
    Wf__Incident *inc = wf_incident_load(op, r->incident->id);
    if (!inc)
        return;
    if (wf_is_private(inc))
        inc->title = inc->title_placeholder;
    uint64_t changed = wf_update(op, &inc->base, &r->incident->base, r->update_mask, fields);
    bool start = changed & 1U << START, end = changed & 1U << END;
    if (inc->drill && inc->title[0] != '\0')
        inc->title = wf_drill_marked(op->arena, inc->title);
    op->within = "incident.";
    wf_incident_check_facts(op, inc);
    if (!wf_fits(op) || !wf_check_incident_update(op, inc, r->command_epoch, changed != 0) ||
        ((start || end) && !wf_incident_correct_times(op, inc, start, end)))
        return;
    if (start || end)
        op->s->hooks->times_share(op, inc);
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_UPDATED, "%s corrected %s: %s", op->display,
                                inc->id, changes(op->arena, inc, changed));
    wf_incident_set_title_aside(inc);
    e->updated = inc;
    wf_event_append(op, wf_incident_number(inc->id), e);
    op->s->hooks->added_components_update(op, inc);
    wf_incident_store(op, inc);
    if ((start || end) && *inc->duplicate_of)
        wf_incident_share_times(op, wf_incident_survivor(&op->s->db, op->arena, inc)->id);
    WF_ANSWER_INCIDENT(op, inc, Wf__UpdateIncidentResponse, wf__update_incident_response__init);
}
