// SPDX-License-Identifier: Apache-2.0
// Which alerts are shown as Waiting: those that wait for a cause, for a place that an incident holds, or for the
// maintenance of a dependency. Their state is SILENCED or ACKNOWLEDGED. Pure functions, any thread.
#ifndef WF_PAGER_WAITING_H
#define WF_PAGER_WAITING_H

#include "watchfire/v1/alert.pb-c.h"

static inline bool wf_alert_is_waiting(const Wf__Alert *m)
{
    const Wf__Hold *hold = m->state == WF__ALERT_STATE__SILENCED       ? m->hold
                           : m->state == WF__ALERT_STATE__ACKNOWLEDGED ? m->ack_hold
                                                                       : nullptr;

    return hold && hold->kind == WF__HOLD_KIND__DEPENDENCY;
}

static inline void wf_alert_counts_add(Wf__AlertCounts *c, Wf__AlertState state, bool waiting)
{
    c->triggered += state == WF__ALERT_STATE__TRIGGERED;
    c->acknowledged += state == WF__ALERT_STATE__ACKNOWLEDGED;
    c->silenced += state == WF__ALERT_STATE__SILENCED;
    c->waiting += waiting;
    c->waiting_acknowledged += waiting && state == WF__ALERT_STATE__ACKNOWLEDGED;
}

#endif
