// SPDX-License-Identifier: Apache-2.0
// Reads stored events, whether they are live or archived. SQL on the table `events` misses archived
// paging events, so use these functions or wf_event_read() for those.
#ifndef WF_STATE_EVENT_STORE_H
#define WF_STATE_EVENT_STORE_H

#include "base/hash.h"
#include "proto/arena.h"
#include "state/core/db/db.h"
#include "watchfire/v1/log.pb-c.h"

struct wf_stored_event {
    uint64_t seq;
    int64_t incident; // 0: none
    wf_unix_ms at;
    int64_t kind; // what_case
    struct wf_bytes canonical;
    const uint8_t *hash; // WF_HASH_SIZE bytes
};

// Calls each for at most max events after after_seq, in order, until it returns false. The event is
// valid during the call, which must not change events or start another scan.
void wf_events_scan(struct wf_db *db, uint64_t after_seq, uint64_t max,
                    bool (*each)(void *ctx, const struct wf_stored_event *e), void *ctx);
// The same, but faster: only seq, at and canonical are sure to be set.
void wf_events_skim(struct wf_db *db, uint64_t after_seq, uint64_t max,
                    bool (*each)(void *ctx, const struct wf_stored_event *e), void *ctx);

// A damaged event is a failure of db, and NULL.
Wf__Event *wf_stored_event_unpack(struct wf_db *db, struct wf_arena *a,
                                  const struct wf_stored_event *stored);

// Both scan for one event. If it does not exist, they return false and INT64_MAX.
bool wf_event_hash(struct wf_db *db, uint64_t seq, uint8_t out[WF_HASH_SIZE]);
wf_unix_ms wf_event_time(struct wf_db *db, uint64_t seq);

#endif
