// SPDX-License-Identifier: Apache-2.0
// Computes a figure of the reliability report (docs/spec/reports.md) together with each incident's part in it, so
// that a figure and its list of incidents cannot disagree.
#ifndef WF_STATE_REPORTS_MEASURES_H
#define WF_STATE_REPORTS_MEASURES_H

#include "domain/pager/bulletin.h"
#include "query/reports/reliability/calendar_periods.h"
#include "query/reports/reliability/past_incidents.h"

struct wf_measures {
    struct wf_past_incidents past;
    wf_unix_ms founded;        // the cluster's history begins then
    struct wf_site_facts site; // site.site is NULL without a status page, or with a team filter
    GHashTable *posted;        // the struct wf_past_incident that have lowered a component's uptime
    const struct wf_past_incident **told_of; // for each story of the site: its incident, or NULL
};

// Reads what the figures of both periods need. Call wf_measures_clear() also after a failure.
int wf_measures_init(struct wf_measures *m, struct wf_tally *t,
                     const struct wf_calendar_periods *periods, struct wf_err *err);
void wf_measures_clear(struct wf_measures *m);

struct wf_incident_share {
    const struct wf_past_incident *incident;
    int64_t amount; // a number of things, or milliseconds
};

// Measures the row's figure, severity and subject between two times, in the unit of ReliabilityValue. Replaces the
// contents of shares, an array of struct wf_incident_share. False if there is nothing to measure.
// Not for DISTURBED_NIGHTS.
bool wf_measure(const struct wf_measures *m, const Wf__ReliabilityRow *row, wf_unix_ms from,
                wf_unix_ms until, GArray *shares, double *value);

#endif
