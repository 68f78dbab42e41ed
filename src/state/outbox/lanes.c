// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/lanes.h"

#include <string.h>

const char *wf_lane_or_owner(const struct wf_op *op, const struct wf_alert *a)
{
    const Wf__Alert *m = a->m;

    if (m->drill)
        return WF_LANE_DRILLS;
    if (!wf_has_schema(op, WF_SCHEMA_5))
        return a->owner;
    if (m->signal->test)
        return WF_LANE_TESTS;
    // A page of low urgency must not make the lane's urgent ones wait.
    if (m->kind == WF__ALERT_KIND__HANDOFF && m->urgency == WF__URGENCY__LOW &&
        wf_has_schema(op, WF_SCHEMA_9))
        return a->owner;
    return m->kind == WF__ALERT_KIND__HANDOFF || m->kind == WF__ALERT_KIND__TAKEOVER ||
                   (m->kind == WF__ALERT_KIND__COMMAND_CHANGE && m->urgency != WF__URGENCY__LOW)
               ? WF_LANE_OFFERS
               : a->owner;
}

bool wf_is_lane(const struct wf_op *op, const char *name)
{
    return wf_has_schema(op, WF_SCHEMA_5) &&
           (strcmp(name, WF_LANE_DRILLS) == 0 || strcmp(name, WF_LANE_TESTS) == 0 ||
            strcmp(name, WF_LANE_OFFERS) == 0);
}
