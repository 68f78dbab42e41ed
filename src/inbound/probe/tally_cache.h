// SPDX-License-Identifier: Apache-2.0
// Tallies that have not yet been written to probes.db or sent to the other nodes. The probe thread
// changes the cache and reads it without the lock. Other threads use only wf_tally_cache_visit().
#ifndef WF_PROBE_TALLY_CACHE_H
#define WF_PROBE_TALLY_CACHE_H

#include <pthread.h>

#include "base/buf.h"

// One node's checks of one probe on one day.
struct wf_history_row {
    uint64_t made; // the probe's first revision
    uint32_t day;
    const char *node; // "" for this node
    const char *region;
    int64_t checks;
    struct wf_bytes doc; // a packed ProbeTally
};

struct wf_cached_tally {
    struct wf_cached_tally *next;
    struct wf_history_row row; // points into data
    size_t size;
    bool unwritten, unsent; // for the probe thread only
    char data[];
};

enum { WF_TALLY_BUCKETS = 4093 }; // a prime, because revisions often come in strides

// Starts as zeros. All tallies of a probe share a bucket.
struct wf_tally_cache {
    pthread_mutex_t lock;
    size_t bytes;
    struct wf_cached_tally *buckets[WF_TALLY_BUCKETS];
};

// Returns the entry for the key's probe, day and node, or NULL.
struct wf_cached_tally *wf_tally_cache_find(struct wf_tally_cache *c,
                                            const struct wf_history_row *key);
// Adds or replaces a copy of the row. Returns NULL if the cache is full or memory has run out.
struct wf_cached_tally *wf_tally_cache_put(struct wf_tally_cache *c,
                                           const struct wf_history_row *row);
// Marks the bucket's entries as written, and removes all but those that still have to be sent.
void wf_tally_cache_written(struct wf_tally_cache *c, size_t bucket);
// Removes a node's entries, or all entries if node is NULL.
void wf_tally_cache_drop(struct wf_tally_cache *c, const char *node);

// Calls visit for each tally of a probe, with the lock held. Any thread.
void wf_tally_cache_visit(struct wf_tally_cache *c, uint64_t made,
                          void (*visit)(void *ctx, const struct wf_history_row *row), void *ctx);

#endif
