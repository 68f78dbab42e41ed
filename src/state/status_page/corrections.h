// SPDX-License-Identifier: Apache-2.0
// Checks and records the real start and end of an outage, which a status post or an edit may give.
// domain/pager/outage_times.h derives what the page shows from them.
//
// - A post's times are stored in its bulletin, so withdrawing the post undoes them.
// - An edit's end belongs to the period of the edited post, and is stored in a bulletin that has closed that period.
// - From schema 9, an outage that is added afterwards must name a component, if the site has any.
// - Times need a quorum: a server that is cut off cannot check them against the other side's posts.
#ifndef WF_STATE_SITE_CORRECTIONS_H
#define WF_STATE_SITE_CORRECTIONS_H

#include "state/core/machine.h"

// Returns the times, or NULL if they have neither a start nor an end.
static inline Wf__OutageTimes *wf_outage_given(Wf__OutageTimes *times)
{
    return times && (times->started_at || times->ended_at) ? times : NULL;
}

// Checks what the post does to the outage before it is published, and sets post->previous_outage. False after refusing.
bool wf_correction_check_post(struct wf_op *op, const Wf__Incident *inc, Wf__StatusPost *post);
// False after refusing an edit that would leave an added outage without components. edit has the post's whole new list.
bool wf_correction_keeps_component(struct wf_op *op, const Wf__Incident *inc,
                                   const Wf__StatusPost *post,
                                   const Wf__EditStatusPostRequest *edit);
// Stores an edit's times, and sets the post's outage and previous_outage. False after refusing, with nothing changed.
bool wf_correction_edit(struct wf_op *op, const Wf__Incident *inc, Wf__StatusPost *post,
                        const Wf__OutageTimes *times);
// For the event log: "start 2027-01-04 10:02 UTC (was 2027-01-04 10:20 UTC)". previous may be NULL.
const char *wf_correction_text(struct wf_arena *a, const Wf__OutageTimes *times,
                               const Wf__OutageTimes *previous);

#endif
