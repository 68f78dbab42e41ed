// SPDX-License-Identifier: Apache-2.0
// A member's side of a quorum recovery on another survivor (daemon/admin/recovery.h): it hands out its
// spool file, closes its spool, and records which items were taken over. Front thread.
#ifndef WF_API_SURVIVOR_H
#define WF_API_SURVIVOR_H

#include "net/http/routes.h"

#define WF_SURVIVOR_PATH "/cluster/survivor"
// With this query, the member closes its spool for WF_CLOSED_S. It answers 503 until the file is complete.
#define WF_SURVIVOR_CLOSE "close"
// With this one, it learns that the recovery is stored, and keeps its spool closed for WF_LEAVING_S.
#define WF_SURVIVOR_TAKEN "taken"
// In the data directory: the IDs from the last request, as uint64_t in this machine's byte order.
#define WF_TAKEN_FILE "spool.taken"

enum {
    WF_TAKEN_MAX = 100000, // IDs in a request; more than a full spool has
    WF_CLOSED_S = 15,      // for the last download, and the change of membership
    WF_LEAVING_S = 60,     // for the recovered server to start, and to reach the member
};

// Answers a SurvivorRequest from a member.
void wf_on_survivor(void *ctx, struct wf_request *r, const char *const *parts);

#endif
