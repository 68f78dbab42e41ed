// SPDX-License-Identifier: Apache-2.0
// The newest votes on each probe, in short, for the product's health. The probe thread writes them;
// any thread reads. Times are monotonic, in ms.
#ifndef WF_PROBE_GLANCE_H
#define WF_PROBE_GLANCE_H

#include <pthread.h>

#include "base/limits/probes.h"
#include "domain/pager/gauge.h"
#include "inbound/probe/poll.h"
#include "inbound/probe/tally_cache.h"

struct wf_glance_row {
    char probe[WF_USER_NAME_MAX + 1]; // first
    bool sure;                        // enough regions vote
    unsigned passing, failing;        // regions
    uint32_t failing_places;          // a bit for each server whose vote fails
    uint32_t latency_us;              // the median of those that pass
    // A failure that the verdict does not show yet, or "".
    char pending_region[WF_NODE_NAME_MAX + 1], pending_error[WF_NODE_NAME_MAX + 1];
};

// The last hour of a vital that is based on probes.
struct wf_glance_vital {
    char name[WF_USER_NAME_MAX + 1];
    Wf__VitalSource source;
    wf_unix_ms recorded_at;
    struct wf_gauge_history history;
};

// The owner makes it with zeros.
struct wf_glance {
    pthread_mutex_t lock;
    int64_t at;
    size_t n, capacity;
    struct wf_glance_row *rows;    // by name
    struct wf_tally_cache tallies; // the newest statistics, with their own lock
    struct wf_glance_vital vitals[WF_VITALS_MAX];
};

// Frees the rows. Readers may continue, and find none.
void wf_glance_clear(struct wf_glance *g);

// Replace all rows. Readers wait from the first call to the last.
void wf_glance_begin(struct wf_glance *g);
void wf_glance_add(struct wf_glance *g, const char *probe, bool sure,
                   const struct wf_region_vote *votes, size_t n);
// Adds a pending failure to the probe that was added last.
void wf_glance_add_failure(struct wf_glance *g, const char *probe, const char *region,
                           const char *error);
void wf_glance_end(struct wf_glance *g, int64_t now);

// Returns the probe's pending failure, or NULL. Requires an arena that does not fail.
Wf__ProbeVote *wf_glance_pending_failure(struct wf_glance *g, const char *probe,
                                         struct wf_arena *a);

// Gives a vital of probes its number. Rows of a thread that has stopped do not count.
void wf_glance_measure(struct wf_glance *g, struct wf_gauge *gauge, int64_t now);

// True for an availability whose failures all come from one region, which the others outvote on each probe.
bool wf_glance_one_region_fails(struct wf_glance *g, const Wf__Vital *v);

// Measures a vital of probes, and adds the number to its history. time is the cluster's. A new vital
// replaces the one that was recorded longest ago.
void wf_glance_record(struct wf_glance *g, const Wf__Vital *v, int64_t now, wf_unix_ms time);
// Copies the vital's history, which is empty if it was never recorded.
void wf_glance_history(struct wf_glance *g, const Wf__Vital *v, struct wf_gauge_history *out);

#endif
