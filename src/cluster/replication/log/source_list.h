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
#include "cluster/replication/io/link.h"

struct wf_source {
    struct wf_node_key key;
    wf_unix_ms at; // > 0
};

// A key that has only named members stands on the list with `issued` inverted. This turns one form into the other.
static inline struct wf_node_key wf_source_as_teller(struct wf_node_key key)
{
    key.issued = ~key.issued;
    return key;
}

static inline bool wf_source_is_teller(const struct wf_node_key *key)
{
    return key->issued < 0;
}

// A full list forgets its oldest key, but not that time. So no list of invented keys can hide a real
// one. All zero: empty.
struct wf_source_list {
    wf_unix_ms forgotten; // any key may have been believed until then; 0: none was forgotten
    unsigned n;
    struct wf_source all[WF_SOURCES_MAX]; // newest first
};

// Returns the last time at which the key may have been believed; 0: never.
wf_unix_ms wf_source_time(const struct wf_source_list *l, const struct wf_node_key *key);
// Returns how much another list may have forgotten that grew beside this one.
wf_unix_ms wf_source_horizon(const struct wf_source_list *l);

// Raises the key's time to `at`. Returns true if the list has changed.
bool wf_source_note(struct wf_source_list *l, const struct wf_node_key *key, wf_unix_ms at);
// Raises all times to those of the other list. Returns true if ours has changed.
bool wf_source_inherit(struct wf_source_list *l, const struct wf_source_list *theirs);

// --- judging the list of another node ------------------------------------------------------------

enum { WF_SOURCE_RENEW = 10 }; // election timeouts; a key's time is stored again when it is so old

// What the judging node knows.
struct wf_source_judge {
    const struct wf_source_list *own;
    wf_unix_ms election_timeout_ms;
    void *ctx;
    wf_unix_ms (*shut_out_at)(void *ctx, const struct wf_node_key *key); // see revocations.h
    bool (*was_member)(void *ctx, const char *name);
};

// Returns by how much the other node has believed the key for longer than is right; 0 or less: it has not.
// key NULL: one that it has forgotten.
wf_unix_ms wf_source_excess(const struct wf_source_judge *j, const struct wf_node_key *key,
                            wf_unix_ms at);
// Returns a key whose name the judge has never had as a member; NULL: none. One that the other node has
// forgotten, and the judge has not, has no name.
const struct wf_node_key *wf_source_stranger(const struct wf_source_judge *j,
                                             const struct wf_source_list *l);
// Returns true if its node has believed any key for longer than is right, whatever the clocks are.
bool wf_source_list_has_excess(const struct wf_source_judge *j, const struct wf_source_list *l);

// --- as bytes ------------------------------------------------------------------------------------

// u64 forgotten. Then for each source: u8 length and the name, u8 length and the serial, u64 issued, u64
// time. All little-endian. An empty list has no bytes. out needs room for WF_SOURCE_LIST_BYTES.
void wf_source_list_pack(const struct wf_source_list *l, struct wf_buf *out);
// Returns false if the bytes are no list. *out is empty then.
bool wf_source_list_unpack(struct wf_source_list *out, const uint8_t *data, size_t len);

#endif
