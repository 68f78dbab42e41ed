// SPDX-License-Identifier: Apache-2.0
// A cause is an alert or a place hold. Both have one number in the tables of causes and symptoms.
#ifndef WF_STATE_CAUSE_IDS_H
#define WF_STATE_CAUSE_IDS_H

#include "proto/names.h"
#include "state/alerts/alerts.h"

// HOLD-3 is the cause WF_PLACE_CAUSE + 3. That is above every alert's number, also a provisional one.
#define WF_PLACE_CAUSE INT64_C(100000000000000)

static inline bool wf_cause_is_place(int64_t cause)
{
    return cause > WF_PLACE_CAUSE;
}

// Returns "ALT-9" or "HOLD-3".
static inline const char *wf_cause_id(struct wf_arena *a, int64_t cause)
{
    return wf_cause_is_place(cause)
               ? wf_arena_printf(a, "HOLD-%lld", (long long)(cause - WF_PLACE_CAUSE))
               : wf_alert_id(a, cause);
}

// The reverse. Returns 0 for other texts.
static inline int64_t wf_cause_number(const char *id)
{
    int64_t hold = (int64_t)wf_id_number("HOLD-", id), alert = wf_alert_number(id);

    return hold != 0 ? WF_PLACE_CAUSE + hold : wf_cause_is_place(alert) ? 0 : alert;
}

// Returns the cause for which that hold waits, or 0. h may be NULL.
static inline int64_t wf_cause_of_hold(const Wf__Hold *h)
{
    return h && h->kind == WF__HOLD_KIND__DEPENDENCY
               ? wf_cause_number(*h->place_hold_id ? h->place_hold_id : h->alert_id)
               : 0;
}

#endif
