// SPDX-License-Identifier: Apache-2.0
#include "state/core/db/rows.h"
#include "state/outages/cause_facts.h"

#include <string.h>

#include "domain/pager/match/signal.h"
#include "domain/wording/page_facts.h"
#include "state/core/resources/display_names.h"
#include "state/incident/incident.h"
#include "state/alerts/alerts.h"
#include "state/outages/symptoms.h"

const Wf__Incident *wf_open_incident_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    const Wf__Incident *inc =
        *m->incident_id ? wf_incident_read(db, a, wf_incident_number(m->incident_id), false) : NULL;

    if (inc && *inc->duplicate_of)
        inc = wf_incident_survivor(db, a, inc);
    return inc && !inc->resolved_at && !inc->drill ? inc : NULL;
}

bool wf_cause_facts(struct wf_db *db, struct wf_arena *a, int64_t cause, struct wf_cause_facts *out)
{
    enum { SUMMARY_SHOWN = 120, SERVICE_SHOWN = 40 };
    const Wf__Alert *m = wf_alert_read(db, a, cause);

    if (!m || !m->signal)
        return false;
    const char *summary = wf_shorten(a, wf_signal_current(m).summary, SUMMARY_SHOWN);
    const char *service =
        wf_arena_cut(a, wf_display_name_of(db, a, "service", m->service), SERVICE_SHOWN);
    const Wf__Incident *inc = wf_open_incident_of(db, a, m);
    *out = (struct wf_cause_facts){
        .alert = m,
        .service = service,
        .title = strstr(summary, service) || strstr(summary, m->service)
                     ? wf_arena_printf(a, "%s (%s)", summary, m->id)
                     : wf_arena_printf(a, "%s (%s, %s)", summary, m->id, service),
        .worker = wf_cause_worker(m),
        .incident = inc,
        .incident_id = inc && !inc->visibility ? inc->id : ""};
    return true;
}
