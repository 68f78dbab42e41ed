// SPDX-License-Identifier: Apache-2.0
// Finds the messages that could wake somebody, and counts them as interruptions and disturbed nights
// (docs/guides/reports.md). It reads the same pages and time zones as the on-call hours.
#ifndef WF_STATE_REPORTS_DISTURBANCES_H
#define WF_STATE_REPORTS_DISTURBANCES_H

#include "query/reports/hours/duty.h"
#include "query/reports/tally.h"

// One alert of such a message.
struct wf_disturbance {
    wf_unix_ms at;
    struct wf_duty_person *person;
    int64_t night; // the day on which the person's night began; 0: it was not night
    int64_t alert;
    const struct wf_tally_row *service; // NULL for a request, or if nothing is left of the alert
    uint64_t key; // wf_noise_key(); 0 without a service, or if the alert is deleted
    // The service's team at the time. For a request: the person's teams, and those of the incident's services, as far
    // as they pass the filter. A team may appear twice.
    const struct wf_tally_row *const *teams;
    size_t n_teams;
};

// Must not be moved.
struct wf_disturbances {
    struct wf_tally *t;
    struct wf_duty duty;
    void (*visit)(struct wf_disturbances *all, const struct wf_disturbance *d);
    void *ctx;
    struct wf_arena arena; // lasts until wf_disturbances_clear()
    GHashTable *latest;    // what wf_disturbance_count() has counted last
};

// Scans can cover the time from `earliest` to t->until.
void wf_disturbances_init(struct wf_disturbances *all, struct wf_tally *t, wf_unix_ms earliest,
                          void (*visit)(struct wf_disturbances *, const struct wf_disturbance *),
                          void *ctx);
void wf_disturbances_clear(struct wf_disturbances *all);

// Visits the disturbances that pass the tally's filter, oldest first. Counting starts afresh.
int wf_disturbances_scan(struct wf_disturbances *all, wf_unix_ms from, wf_unix_ms until,
                         struct wf_err *err);

// Returns the value of wf_disturbance.night for a message at that time.
int64_t wf_disturbance_night(struct wf_disturbances *all, struct wf_duty_person *p, wf_unix_ms at);

// A new night is also a new interruption.
enum wf_novelty { WF_ALREADY_COUNTED, WF_NEW_INTERRUPTION, WF_NEW_NIGHT };
// Returns what d adds to a figure, such as a team's. `figure` is any address that identifies it.
enum wf_novelty wf_disturbance_count(struct wf_disturbances *all, const void *figure,
                                     const struct wf_disturbance *d);

#endif
