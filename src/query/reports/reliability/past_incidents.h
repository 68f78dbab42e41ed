// SPDX-License-Identifier: Apache-2.0
// What the reliability report knows about incidents, read from their rows and events. Drills and merged incidents are
// left out. Everything is in the reader's arena.
#ifndef WF_STATE_REPORTS_PAST_INCIDENTS_H
#define WF_STATE_REPORTS_PAST_INCIDENTS_H

#include <glib.h>

#include "query/reports/tally.h"

// A time during which an incident was open with one severity.
struct wf_open_span {
    wf_unix_ms from, until;
    Wf__Severity severity;
};

struct wf_past_action {
    Wf__ActionState state;
    wf_unix_ms closed_at;
};

struct wf_past_incident {
    uint64_t number;
    const char *title;
    const struct wf_tally_row *
        *services; // that it names, and then those that waited; none if it is private
    size_t n_services;
    bool passes; // the tally's filter, with the teams at its declaration
    bool has_team;
    Wf__Severity worst;
    wf_unix_ms declared_at;
    wf_unix_ms resolved_at;          // 0 while it is open
    wf_unix_ms started_at, ended_at; // the same after corrections
    int64_t ms_to_declare;   // negative: none of its alerts had opened before the declaration
    wf_unix_ms published_at; // when its post-mortem was first published, or 0
    bool postmortem_is_due;
    struct wf_open_span **spans; // oldest first
    size_t n_spans;
    struct wf_past_action *
        *actions; // that pass the filter: by their own team, or else with the incident
    size_t n_actions;
};

bool wf_past_incident_affects(const struct wf_past_incident *inc, const char *service);

struct wf_past_incidents {
    struct wf_tally *t;
    GPtrArray *all;        // struct wf_past_incident
    GHashTable *by_number; // the same, and NULL for those that are left out
    struct wf_arena scratch;
};

// t->until must be the present.
void wf_past_incidents_init(struct wf_past_incidents *past, struct wf_tally *t);
void wf_past_incidents_clear(struct wf_past_incidents *past);

// Adds the incidents that were open in that time, or that may have had a post-mortem published or an action closed.
int wf_past_incidents_read(struct wf_past_incidents *past, wf_unix_ms from, wf_unix_ms until,
                           struct wf_err *err);
// Finds or adds an incident. NULL if it is left out, or does not exist.
const struct wf_past_incident *wf_past_incident(struct wf_past_incidents *past, uint64_t number);

#endif
