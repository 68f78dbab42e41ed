// SPDX-License-Identifier: Apache-2.0
// What the files of the probe scheduler share.
#ifndef WF_PROBE_LOOKOUT_INTERNAL_H
#define WF_PROBE_LOOKOUT_INTERNAL_H

#include "inbound/probe/history.h"
#include "inbound/probe/lookout.h"
#include "inbound/probe/ration.h"
#include "inbound/probe/threshold.h"
#include "state/probes/vital.h"

struct wf_probe_watch {
    struct wf_poll_target target; // first
    struct wf_lookout *lookout;
    struct wf_probe_record record; // owns its messages
    char maker[WF_USER_NAME_MAX + 1];
    uint64_t read_index;   // the applied index when the record was read
    bool differs;          // the record did not match the votes when it was last judged
    struct wf_probe_half { // of a check: one for each family
        struct wf_probe_watch *watch;
        struct wf_check *check; // NULL: none is under way
        struct wf_ballot result;
    } halves[2];
    struct wf_ration ration;
    uint64_t spent_at; // the state's index: a proposal that is only tried again costs nothing
    int64_t proposed_at, stranded_at;
    int64_t untidy_at, unopened_at, unpaged_at; // since when the state is so; 0: it is not
    bool stranded;
};

// A health metric that is based on probes and has a service.
struct wf_vital_watch {
    struct wf_vital_alert alert;
    struct wf_threshold threshold;
    uint64_t revision;
    int64_t proposed_at, unpaged_at, stranded_at;
};

// Due checks get free slots in this order. When thousands of targets hang, the first failures are thus
// confirmed, and page, before the other targets are tried.
enum wf_check_queue {
    WF_QUEUE_RETRY,     // the last check was the first to fail; also canaries
    WF_QUEUE_REQUESTED, // another region has cast its first vote, or changed its vote
    WF_QUEUE_SCHEDULED,
    WF_QUEUE_FAILING,
    WF_QUEUES,
};

struct wf_lookout {
    struct wf_lookout_options o;
    struct wf_poll poll;
    uint64_t probe_count, newest_revision; // of the state from which poll.targets was built
    size_t next_refresh;                   // the first of the next routine reads
    bool read_failed;
    const char *impaired[WF_MEMBERS_MAX]; // regions, by the state
    size_t n_impaired;
    char makers[WF_POLL_MAKERS][WF_USER_NAME_MAX + 1];
    uint8_t n_makers;
    struct wf_vital_watch vitals[WF_VITALS_MAX];
    size_t n_vitals;
    struct wf_gauge gauges[WF_VITALS_MAX]; // all health metrics, for their history
    size_t n_gauges;
    struct wf_arena kept;  // has the impaired regions and the vitals
    struct wf_arena arena; // of one step
    struct wf_history history;
    struct wf_view view;
    uint64_t applied, notes;
    int64_t now, read_at, summary_at, regions_differ_at;
    int64_t led_at;            // when it last knew a leader
    int64_t merged_at;         // spools come first: they may have paged for the same
    size_t cursors[WF_QUEUES]; // the first target that had to wait
    size_t next_judged;        // where a backlog of verdicts continues
    unsigned proposals;
    unsigned signals_left; // for degraded mode, in this beat
    struct wf_lookout_metrics metric;
    struct wf_checked_metrics checked[WF_CHECK_CLASSES];
    struct wf_judged_metrics judged[WF__PROBE_VERDICT__FLAPPING + 1];
};

static inline struct wf_probe_watch *watch_at(const struct wf_lookout *l, size_t i)
{
    return (struct wf_probe_watch *)l->poll.targets[i];
}

// lookout.c. Cancels the probe's running checks.
void wf_lookout_cancel(struct wf_probe_watch *w);

// lookout_state.c. Follows the state. What was read last stays in force while it cannot be read.
void wf_lookout_read_state(struct wf_lookout *l);
void wf_lookout_free_watches(struct wf_lookout *l);

#endif
