// SPDX-License-Identifier: Apache-2.0
// The hash chain over the records of a raft log on disk. Each record's hash covers the hash of the
// record before it, its own index, term and type, and its data. The chain shows a damaged, stale or
// misplaced record. Pure; any thread.
#ifndef WF_REPLICATION_LOG_CHAIN_H
#define WF_REPLICATION_LOG_CHAIN_H

#include "base/hash.h"
#include "cluster/replication/log/log_store.h"

// Computes SHA-256 of (previous, index, term, type, length of data, data).
void wf_chain_record(const uint8_t previous[WF_HASH_SIZE], uint64_t index,
                     const struct wf_record *record, uint8_t out[WF_HASH_SIZE]);

// Computes the hash that the first record after an installed image follows. manifest->data contains
// the image's own hash.
void wf_chain_anchor(const struct wf_manifest *manifest, uint8_t out[WF_HASH_SIZE]);

#endif
