// SPDX-License-Identifier: Apache-2.0
#include "state/outbound/filter.h"

#include <string.h>

#include "state/core/db/rows.h"
#include "state/incident/incident.h"

#define ROW " FROM outbound_incidents WHERE kind = ? AND name = ? AND incident = ?"

bool wf_list_contains(const char *const *list, size_t n, const char *item)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(list[i], item) == 0)
            return true;
    return false;
}

// Returns -1 if the subscription does not follow the incident.
static int64_t known_severity(struct wf_db *db, struct wf_subscription s, const Wf__Incident *inc)
{
    return wf_db_int(db, -1, "SELECT severity" ROW, "isi", s.kind, s.name,
                     (int64_t)wf_incident_number(inc->id));
}

bool wf_filter_has(struct wf_db *db, struct wf_subscription s, const Wf__Incident *inc)
{
    return known_severity(db, s, inc) >= 0;
}

// An incident keeps the name that a service had when it was added.
static bool includes(struct wf_db *db, const struct wf_incident_filter *f, const char *service)
{
    sqlite3_stmt *q = wf_db_query(db, "SELECT part FROM marks WHERE kind = ? AND name = ?", "is",
                                  (int64_t)WF_MARK_FORMER, service);
    bool found = wf_list_contains(f->services, f->n_services,
                                  wf_db_next(db, q) ? wf_db_text(q, 0) : service);

    wf_db_done(q);
    return found;
}

bool wf_filter_matches(struct wf_db *db, const struct wf_incident_filter *f,
                       const Wf__Incident *inc)
{
    bool severe = f->min_severity == WF__SEVERITY__UNSPECIFIED || inc->severity <= f->min_severity;
    bool affected = f->n_services == 0;

    for (size_t i = 0; !affected && i < inc->n_services; i++)
        affected = includes(db, f, inc->services[i]);
    return !inc->drill && !inc->visibility &&
           ((severe && affected) || known_severity(db, f->of, inc) >= 0);
}

void wf_filter_add(struct wf_db *db, struct wf_subscription s, const Wf__Incident *inc)
{
    wf_db_run(db, "INSERT OR IGNORE INTO outbound_incidents VALUES(?, ?, ?, ?)", "iisi",
              (int64_t)wf_incident_number(inc->id), s.kind, s.name, (int64_t)inc->severity);
}

bool wf_filter_follow(struct wf_op *op, struct wf_subscription s, const Wf__Event *e,
                      const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;
    int64_t number = (int64_t)wf_incident_number(inc->id);

    if (inc->state == WF__INCIDENT_STATE__RESOLVED) {
        bool stays = wf_has_schema(op, s.kind == WF_STAKEHOLDER ? WF_SCHEMA_4 : WF_SCHEMA_7);
        if (e->what_case == WF__EVENT__WHAT_STATE_CHANGED && !stays)
            wf_db_run(db, "DELETE" ROW, "isi", s.kind, s.name, number);
        return false;
    }
    if (known_severity(db, s, inc) == inc->severity)
        return false;
    wf_db_run(db, "REPLACE INTO outbound_incidents VALUES(?, ?, ?, ?)", "iisi", number, s.kind,
              s.name, (int64_t)inc->severity);
    return true;
}

const Wf__Incident *wf_incident_of_event(struct wf_db *db, struct wf_arena *a, const Wf__Event *e)
{
    if (e->what_case == WF__EVENT__WHAT_DECLARED)
        return e->declared;
    if (e->what_case == WF__EVENT__WHAT_ANNOUNCED)
        return e->announced;
    if (e->what_case == WF__EVENT__WHAT_UPDATED)
        return e->updated;
    Wf__Incident *inc = wf_incident_read(db, a, wf_incident_number(e->incident_id), false);
    if (inc && e->what_case == WF__EVENT__WHAT_STATE_CHANGED)
        inc->state = e->state_changed->to;
    return inc;
}
