// SPDX-License-Identifier: Apache-2.0
// Decides which matches of ListAlerts get a row of their own, and which stand behind another alert's row.
//
// Alerts are similar ("identical" in names here and in the API) if they report the same problem in the same environment
// and place (alert_glance.h), and are handled alike: the same state, owner, incident and reason for being suppressed. A
// cause, and an alert that takes part in a merge, is similar to no other. A place hold is no alert and has no row, so
// its alerts keep theirs.
#ifndef WF_STATE_PAGING_TRIAGE_ALERT_FOLD_H
#define WF_STATE_PAGING_TRIAGE_ALERT_FOLD_H

#include <glib.h>

#include "state/core/queries/reader.h"

enum wf_listed_place {
    WF_PLACE_ROW,
    WF_PLACE_IDENTICAL, // the row of the oldest identical alert stands for it
    WF_PLACE_SYMPTOM,   // its cause's row counts it
    WF_PLACE_NONE,      // merged into another match, or rejected by `behind` or `same_as`
};

// An alert that passes the filters, except for the state, `waiting`, `behind` and `same_as`.
struct wf_listed {
    int64_t number;
    int64_t merged_into, cause;       // 0: none
    uint64_t rule, wording, handling; // hashes
    uint64_t location;                // a hash of the environment and place
    uint64_t identity;                // with `fold`: the same for identical alerts
    uint32_t merged, identical;       // the numbers of such matches that its row stands for
    uint8_t state, severity;
    bool is_cause, in_merge, waiting, low_urgency;
    enum wf_listed_place place;
    const struct wf_listed *next_similar; // links a row and the similar alerts that it stands for
};

// Reads what folding needs for that request, without unpacking the alert.
struct wf_listed wf_listed_read(const Wf__ListAlertsRequest *q, int64_t number,
                                struct wf_bytes doc);

// True if the alert passes the filters `state` and `waiting`, which choose a tab.
bool wf_listed_in_tab(const Wf__ListAlertsRequest *q, const struct wf_listed *m);

// Applies behind, fold_merged, same_as and fold to an array of struct wf_listed, newest first.
// Fails with NOT_FOUND if `behind` or `same_as` names no alert.
int wf_listed_fold(struct wf_db *db, const Wf__ListAlertsRequest *q, GArray *matches,
                   struct wf_err *err);

// Returns the match with that number, or NULL.
struct wf_listed *wf_listed_find(const GArray *matches, int64_t number);

#endif
