// SPDX-License-Identifier: Apache-2.0
// The time by which a node spools and pages alone. It follows the cluster's while there is a quorum, and goes on
// without one. All times here are bases: Unix milliseconds less those of the monotonic clock. One thread.
#ifndef WF_GASP_SPOOL_TIME_H
#define WF_GASP_SPOOL_TIME_H

#include <stdbool.h>
#include <stdint.h>

struct wf_spool_time {
    int64_t base;
    bool in_doubt; // a thief may have had a say in it, and the machine's clock disagrees
    // For spool_time.c only.
    int64_t sure;     // what it was at the start, or when a quorum last brought entries
    uint64_t applied; // the last of them
};

struct wf_time_sources {
    int64_t cluster, machine;
    uint64_t applied;
    bool quorum;
    bool cluster_unknown; // no majority's clocks were heard: it goes on from the last entry
    bool behind;          // wf_gasp_is_behind()
};

void wf_spool_time_init(struct wf_spool_time *t, int64_t base, uint64_t applied);
// Returns Unix milliseconds.
int64_t wf_spool_time_now(const struct wf_spool_time *t);
void wf_spool_time_follow(struct wf_spool_time *t, const struct wf_time_sources *s);

#endif
