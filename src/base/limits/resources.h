// SPDX-License-Identifier: Apache-2.0
// How many users and resources a cluster holds (docs/reference/limits.md). Include base/limits.h.
// A limit with V2 in its name applies until the cluster has migrated to schema 3.
#ifndef WF_BASE_LIMITS_RESOURCES_H
#define WF_BASE_LIMITS_RESOURCES_H

#define WF_USERS_MAX      10000 // people and service accounts
#define WF_USERS_V2_MAX   1000
#define WF_SERVICES_MAX   25000 // as PagerDuty allows
#define WF_TEAMS_MAX      5000
#define WF_SCHEDULES_MAX  5000
#define WF_POLICIES_MAX   10000 // two for each team
#define WF_PROBES_MAX     5000  // every node runs every probe
#define WF_HEARTBEATS_MAX 10000
#define WF_ALL_ROUTES_MAX 25000 // one for each service
// Resources of any other kind, and of every kind at schema 2.
#define WF_THINGS_MAX 1000
// A user who is not an admin creates at most a fifth, so that a faulty script leaves room for others.
#define WF_THINGS_SHARES 5
// Twice what PagerDuty allows. The names fit in one command. WF_LIST_MAX at schema 2.
#define WF_TEAM_MEMBERS_MAX 1000

#endif
