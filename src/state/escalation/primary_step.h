// SPDX-License-Identifier: Apache-2.0
// The primary pager as the first step of an escalation, since schema 5 (state/backup_pager/takeover.h).
//
// The API shows an alert at this step as SILENCED with the hold PRIMARY_PAGER. For the paging rules it is
// escalating, so they ask these functions instead of Alert.hold.
#ifndef WF_STATE_PRIMARY_STEP_H
#define WF_STATE_PRIMARY_STEP_H

#include <string.h>

#include "state/core/machine.h"

// Primary pagers act under these names, which no user can have.
#define WF_PAGERDUTY "PagerDuty"
#define WF_OPSGENIE  "Opsgenie"

static inline bool wf_at_primary_step(const struct wf_op *op, const Wf__Alert *m)
{
    return m->hold && m->hold->kind == WF__HOLD_KIND__PRIMARY_PAGER &&
           wf_has_schema(op, WF_SCHEMA_5);
}

// Returns the alert's hold if that keeps everybody from being notified, or NULL.
static inline const Wf__Hold *wf_suppression(const struct wf_op *op, const Wf__Alert *m)
{
    return wf_at_primary_step(op, m) ? NULL : m->hold;
}

// True if the current acknowledgement is that of a person in the primary pager.
static inline bool wf_acknowledged_in_primary(const struct wf_op *op, const Wf__Alert *m)
{
    return m->state == WF__ALERT_STATE__ACKNOWLEDGED && wf_has_schema(op, WF_SCHEMA_5) &&
           (strcmp(m->acknowledged_by, WF_PAGERDUTY) == 0 ||
            strcmp(m->acknowledged_by, WF_OPSGENIE) == 0);
}

// True if the escalation has ended at this step, because a low-urgency alert has arrived there.
static inline bool wf_stays_in_primary(const Wf__Hold *h)
{
    return h->kind == WF__HOLD_KIND__PRIMARY_PAGER && !h->ends_at;
}

#endif
