// SPDX-License-Identifier: Apache-2.0
#include "state/outages/cause_facts.h"

#include <string.h>

#include "domain/pager/match/signal.h"
#include "domain/wording/page_facts.h"
#include "state/alerts/alerts.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/display_names.h"
#include "state/incident/incident.h"
#include "state/outages/cause_tables.h"
#include "state/outages/place_holds.h"
#include "state/outages/planned_causes.h"

const Wf__Incident *wf_open_incident_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    const Wf__Incident *inc =
        *m->incident_id ? wf_incident_read(db, a, wf_incident_number(m->incident_id), false) : NULL;

    if (inc && *inc->duplicate_of)
        inc = wf_incident_survivor(db, a, inc);
    return inc && !inc->resolved_at && !inc->drill ? inc : NULL;
}

const char *wf_cause_worker(const Wf__Alert *cause)
{
    return wf_alert_person(cause, cause->acknowledged_by) ? cause->acknowledged_by : "";
}

static void add_incident(const Wf__Incident *inc, struct wf_cause_facts *out)
{
    out->incident = inc;
    out->incident_id = inc && !inc->visibility ? inc->id : "";
}

static bool place_facts(struct wf_db *db, struct wf_arena *a, struct wf_cause_facts *out)
{
    struct wf_place_hold hold;

    if (!wf_place_hold_read(db, a, out->number, &hold))
        return false;
    const Wf__Incident *inc =
        wf_incident_read(db, a, wf_incident_number(hold.m->incident_id), false);
    out->place_hold = hold.m;
    out->service = hold.m->place;
    out->title = wf_arena_printf(a, "%s is down", hold.m->place);
    out->worker = inc ? inc->commander : "";
    out->ended = hold.m->ended_at != NULL;
    add_incident(inc && !inc->resolved_at ? inc : NULL, out);
    return true;
}

static void add_maintenance(struct wf_db *db, struct wf_arena *a, struct wf_cause_facts *out)
{
    const Wf__Hold *window = out->row.planned ? wf_planned_hold(out->alert) : NULL;

    if (!window)
        return;
    out->maintenance = window->maintenance;
    out->request = wf_alert_read(db, a, out->row.request);
    const Wf__PagedPerson *p = out->request ? wf_planned_answer(out->request) : NULL;
    out->worker = p ? p->user : "";
    out->title = wf_arena_printf(a, "%s, during planned maintenance", out->title);
}

bool wf_cause_facts(struct wf_db *db, struct wf_arena *a, int64_t cause, struct wf_cause_facts *out)
{
    enum { SUMMARY_SHOWN = 120, SERVICE_SHOWN = 40 };

    *out = (struct wf_cause_facts){.number = cause, .id = wf_cause_id(a, cause), .maintenance = ""};
    if (wf_schema_version(db) >= WF_SCHEMA_9)
        wf_cause_read(db, a, cause, &out->row);
    if (wf_cause_is_place(cause))
        return place_facts(db, a, out);
    const Wf__Alert *m = out->alert = wf_alert_read(db, a, cause);
    if (!m || !m->signal)
        return false;
    const char *summary = wf_shorten(a, wf_signal_current(m).summary, SUMMARY_SHOWN);
    out->id = m->id;
    out->service = wf_arena_cut(a, wf_display_name_of(db, a, "service", m->service), SERVICE_SHOWN);
    out->title = strstr(summary, out->service) || strstr(summary, m->service)
                     ? wf_arena_printf(a, "%s (%s)", summary, m->id)
                     : wf_arena_printf(a, "%s (%s, %s)", summary, m->id, out->service);
    out->worker = wf_cause_worker(m);
    out->ended = m->resolved_at || *m->merged_into;
    add_incident(wf_open_incident_of(db, a, m), out);
    add_maintenance(db, a, out);
    return true;
}
