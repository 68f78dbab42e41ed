// SPDX-License-Identifier: Apache-2.0
// One-time conversion of data written by release ed3c0644 (docs/operate/converting.md). The result is an
// ordinary backup file, so the state machine knows nothing of the old format. Main thread.
#ifndef WF_CONVERT_CONVERT_H
#define WF_CONVERT_CONVERT_H

#include <stdbool.h>
#include <stdint.h>

#include "base/hash.h"
#include "base/result.h"

struct wf_convert_report {
    uint64_t incidents, users, tokens, events;
    uint64_t dropped;               // Raft entries that the old node had not applied
    uint8_t old_head[WF_HASH_SIZE]; // hash of the last event in the original log
};

// Reads from, a stopped node's data directory or a backup file, and never writes to it. Creates the
// file to, which must not exist, completely or not at all. Refuses a directory whose Raft log has
// unapplied writes, unless force is set.
int wf_convert(const char *from, const char *to, bool force, struct wf_convert_report *report,
               struct wf_err *err);

#endif
