// SPDX-License-Identifier: Apache-2.0
#include "pager/capacity.h"

#include "base/limits.h"
#include "base/limits/runbooks.h"

int wf_capacity_of(Wf__ConfigChanged__ThingCase kind)
{
    switch (kind) {
    case WF__CONFIG_CHANGED__THING_USER:
        return WF_USERS_MAX;
    case WF__CONFIG_CHANGED__THING_SERVICE:
        return WF_SERVICES_MAX;
    // NOLINTNEXTLINE(bugprone-branch-clone): separate limits that happen to be equal
    case WF__CONFIG_CHANGED__THING_TEAM:
        return WF_TEAMS_MAX;
    case WF__CONFIG_CHANGED__THING_SCHEDULE:
        return WF_SCHEDULES_MAX;
    case WF__CONFIG_CHANGED__THING_POLICY:
        return WF_POLICIES_MAX;
    case WF__CONFIG_CHANGED__THING_PROBE:
        return WF_PROBES_MAX;
    case WF__CONFIG_CHANGED__THING_HEARTBEAT:
        return WF_HEARTBEATS_MAX;
    case WF__CONFIG_CHANGED__THING_RUNBOOK:
        return WF_RUNBOOKS_MAX;
    case WF__CONFIG_CHANGED__THING_ROUTE:
        return WF_ALL_ROUTES_MAX;
    default:
        return WF_THINGS_MAX;
    }
}
