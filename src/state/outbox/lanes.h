// SPDX-License-Identifier: Apache-2.0
// Alerts that use none of the rate limits of real alerts, from schema 5. They wait under one of these
// owners in place of their service, and their pages have it as their subject. No service or user has such a name.
//
// - Drills and tests wait for all limits, and for every real alert.
// - Offers and claims of roles expire, so they wait only for earlier offers and claims.
#ifndef WF_STATE_PAGING_DELIVERY_LANES_H
#define WF_STATE_PAGING_DELIVERY_LANES_H

#include "state/alerts/alerts.h"

#define WF_LANE_DRILLS "the drills"
#define WF_LANE_TESTS  "the tests"
#define WF_LANE_OFFERS "@the offers"

// For SQL: a list of all lanes; and the service of a row of `told`, or "" if it has none.
#define WF_LANES "('" WF_LANE_DRILLS "', '" WF_LANE_TESTS "', '" WF_LANE_OFFERS "')"
#define WF_TOLD_SERVICE                                                                            \
    "CASE WHEN owner GLOB '@*' THEN '' WHEN owner = '" WF_LANE_TESTS "'"                           \
    " THEN coalesce((SELECT a.owner FROM alerts a WHERE a.id = alert), '') ELSE owner END"

// For SQL: the row's alert is no drill and no test.
#define WF_NO_PRACTICE "owner NOT IN ('" WF_LANE_DRILLS "', '" WF_LANE_TESTS "')"

// Returns the alert's lane, or else its owner.
const char *wf_lane_or_owner(const struct wf_op *op, const struct wf_alert *a);
// True if the owner of a waiting alert, or the subject of a page, is a lane. False before schema 5.
bool wf_is_lane(const struct wf_op *op, const char *name);

#endif
