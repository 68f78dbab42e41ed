// SPDX-License-Identifier: Apache-2.0
// Keeps the data points of the newest blocks of events in memory, compressed, from one report to the next. A person who
// changes a report's filter or opens the list behind a figure then waits for the counting alone. Any thread.
#ifndef WF_STATE_REPORTS_DATA_POINT_CACHE_H
#define WF_STATE_REPORTS_DATA_POINT_CACHE_H

#include "base/hash.h"
#include "query/reports/data_points.h"

// Everything on which a block's points depend.
struct wf_point_block_key {
    int64_t number;
    uint8_t last_hash[WF_HASH_SIZE]; // of its last event, which covers all earlier ones
    int64_t redaction;               // the ID of the latest one, because it keeps the hashes
    int64_t retention_days;
};

// Fills the empty array of struct wf_data_point, unless none of the points is in the period. False if the block is not kept.
bool wf_point_cache_find(const struct wf_point_block_key *key, wf_unix_ms from, wf_unix_ms until,
                         GArray *points);
// Keeps all points of a block. If the cache is full, the oldest blocks are dropped.
void wf_point_cache_add(const struct wf_point_block_key *key, const GArray *points);

#endif
