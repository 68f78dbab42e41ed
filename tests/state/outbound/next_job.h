// SPDX-License-Identifier: Apache-2.0
// Reads the outbound queue, for tests that play the receivers themselves.
#ifndef WF_TESTS_OUTBOUND_NEXT_JOB_H
#define WF_TESTS_OUTBOUND_NEXT_JOB_H

#include <stdio.h>

#include "state/core/queries/reader.h"
#include "state/outbound/jobs.h"

// Replaces lane with the next lane that has deliveries. After the last, it is "" and the result is false.
static inline bool outbound_next_lane(struct wf_state_reader *r, char lane[WF_LANE_SIZE])
{
    const char *next = wf_outbound_lane_after(r->db, &r->arena, lane);

    snprintf(lane, WF_LANE_SIZE, "%s", next ? next : "");
    return next != NULL;
}

// Reads the lane's next delivery, without a provider. False if none is due.
static inline bool outbound_next_job(struct wf_state_reader *r, const char *lane, wf_unix_ms now,
                                     struct wf_outbound_job *out)
{
    int64_t id = wf_db_int(r->db, 0,
                           "SELECT id FROM outbound WHERE lane = ? AND next_at > 0 AND next_at <= ?"
                           " ORDER BY next_at, id LIMIT 1",
                           "si", lane, now);

    return wf_outbound_job(r, id, "", out);
}

#endif
