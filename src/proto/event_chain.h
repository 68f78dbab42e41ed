// SPDX-License-Identifier: Apache-2.0
// Verifies the event log's hash chain, for the server and the CLI alike. No I/O; one thread.
//
// hash[n] = SHA-256(hash[n-1] || canonical[n]), and hash[0] is 32 zero bytes. A redacted event keeps
// its hash, which no longer follows from its content. It names a later event in redacted_by, and that
// event must pin the previous hash, the event's hash and the new content. So a chain is valid only
// once wf_event_chain_finish() has accepted it.
#ifndef WF_PROTO_EVENT_CHAIN_H
#define WF_PROTO_EVENT_CHAIN_H

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/result.h"

// The fields of a packed Event that can be read without unpacking it.
struct wf_event_header {
    uint64_t seq; // 0: the bytes are malformed
    wf_unix_ms at;
    uint64_t redacted_by;
    bool has_pins;
};
struct wf_event_header wf_event_header(struct wf_bytes canonical);

// An event with pins.
struct wf_chain_redaction {
    uint64_t seq;
    wf_unix_ms at;
    char *text;
    size_t n_events;
    uint64_t *events; // the events that it redacted
};

// Initialise with {0}.
struct wf_event_chain {
    uint64_t seq;               // of the last accepted event
    uint8_t head[WF_HASH_SIZE]; // its hash
    uint64_t broken_seq;        // after a failure: the event that is wrong
    size_t n_gaps, n_redactions;
    struct wf_chain_gap *gaps; // one for each redacted event
    struct wf_chain_redaction *redactions;
};

// Both return DATA_LOSS with reason BROKEN_CHAIN, and set broken_seq, if the chain is not valid.
int wf_event_chain_next(struct wf_event_chain *chain, struct wf_bytes canonical,
                        struct wf_bytes hash, struct wf_err *err);
int wf_event_chain_finish(struct wf_event_chain *chain, struct wf_err *err);

void wf_event_chain_free(struct wf_event_chain *chain);

#endif
