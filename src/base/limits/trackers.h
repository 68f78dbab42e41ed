// SPDX-License-Identifier: Apache-2.0
// Limits of issue trackers.
#ifndef WF_BASE_LIMITS_TRACKERS_H
#define WF_BASE_LIMITS_TRACKERS_H

#define WF_TRACKERS_MAX         256         // one for each team; the leader polls them all
#define WF_TRACKER_FIELDS_MAX   (16 * 1024) // of extra_fields, so that a tracker fits in one command
#define WF_TRACKER_DETAIL_MAX   400         // of a tracker's reason, which may list several fields
#define WF_TRACKER_EVERY_S      120         // twelve repositories fit in one GitHub token's quota
#define WF_TRACKER_EVERY_MAX_S  3600
#define WF_TRACKER_USERS_MAX    200 // in assignees, so that a tracker fits in one command
#define WF_TRACKER_REQUEST_MS   20000
#define WF_TRACKER_PAUSE_MS     2000 // after a failure; doubles with each one
#define WF_TRACKER_PAUSE_MAX_MS 900000
#define WF_TICKET_KEY_MAX       200 // GitHub allows 39 bytes for an owner, and 100 for a repository

// A node sends a request for a new ticket within the first time after it has announced that in the log. If the request
// gets no clear answer, no node sends another one before the second time, because the tracker may still be working on it.
#define WF_TICKET_CLAIM_MS  5000
#define WF_TICKET_SETTLE_MS 120000

#endif
