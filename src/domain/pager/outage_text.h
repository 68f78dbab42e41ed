// SPDX-License-Identifier: Apache-2.0
// The words for what is broken, recovered and unknown. Pure, any thread.
#ifndef WF_PAGER_OUTAGE_TEXT_H
#define WF_PAGER_OUTAGE_TEXT_H

#include "base/arena.h"
#include "watchfire/v1/alert.pb-c.h"

enum { WF_OUTAGE_GROUPS = 3 };

struct wf_outage_line {
    const char *name; // "Broken", "Recovered" or "Unknown"
    const char *text; // "14 services of 9 teams (23 alerts wait)", without a final full stop
    const Wf__OutageGroup *group;
};

// Writes a line for each group that has something to say, and returns their number. summary may be NULL.
size_t wf_outage_lines(const Wf__OutageSummary *summary,
                       struct wf_outage_line out[WF_OUTAGE_GROUPS]);

// Returns "3 alerts, 2 waiting", "1 alert, stale" or "unmonitored".
const char *wf_outage_service_text(struct wf_arena *a, const Wf__OutageService *s);

// True if the alert is resolved, but nothing says that its problem is over. It needs Alert.unknown_because.
static inline bool wf_alert_end_is_in_doubt(const Wf__Alert *m)
{
    return m->state == WF__ALERT_STATE__RESOLVED && (m->expired || *m->unknown_because);
}

// Returns the state of a resolved alert as a word.
static inline const char *wf_alert_end_word(const Wf__Alert *m)
{
    return m->expired ? "Expired" : *m->unknown_because ? "Unknown" : "Resolved";
}

#endif
