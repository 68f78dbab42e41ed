// SPDX-License-Identifier: Apache-2.0
// The keys on whose word a node's log and state rest, each with the last time at which it was believed
// (sources.c, decision 0130). Pure.
#ifndef WF_REPLICATION_SOURCE_LIST_H
#define WF_REPLICATION_SOURCE_LIST_H

#include <stdbool.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/limits.h"
#include "replication/link.h"

struct wf_source {
    struct wf_node_key key;
    wf_unix_ms at; // > 0
};

// Those that were believed last stand first. A full list forgets its last. All zero: empty.
struct wf_source_list {
    unsigned n;
    struct wf_source all[WF_SOURCES_MAX];
};

enum { WF_SOURCE_LIST_BYTES = WF_SOURCES_MAX * (1 + WF_NODE_NAME_MAX + 1 + WF_SERIAL_MAX + 8 + 8) };

// Returns the key's time; 0: it is not on the list.
wf_unix_ms wf_source_time(const struct wf_source_list *l, const struct wf_node_key *key);

// Raises the key's time to `at`, and puts the key first. Returns true if the list has changed.
bool wf_source_note(struct wf_source_list *l, const struct wf_node_key *key, wf_unix_ms at);

// Takes over the list of the node with that key, which must be on ours. All that comes from it stands
// behind it and keeps its order, so a list of invented keys cannot push it out. What the list says of
// that key itself does not count. Returns true if it had anything newer.
bool wf_source_inherit(struct wf_source_list *l, const struct wf_node_key *key,
                       const struct wf_source_list *theirs);

// For each source: u8 length and the name, u8 length and the serial, u64 issued, u64 time,
// little-endian. out needs room for WF_SOURCE_LIST_BYTES.
void wf_source_list_pack(const struct wf_source_list *l, struct wf_buf *out);
// Returns false if the bytes are no list. *out is empty then.
bool wf_source_list_unpack(struct wf_source_list *out, const uint8_t *data, size_t len);

#endif
