// SPDX-License-Identifier: Apache-2.0
// Finds and replaces the encrypted values in the state. sealed_values.c lists every place that has them.
#ifndef WF_STATE_SEALED_VALUES_H
#define WF_STATE_SEALED_VALUES_H

#include "base/buf.h"
#include "watchfire/internal/v1/imap.pb-c.h"
#include "watchfire/internal/v1/keyring.pb-c.h"

struct wf_arena;
struct wf_db;
struct wf_op;
struct wf_state_reader;

struct wf_sealed_value {
    const char *place, *row;
    const char *label; // the name under which it is encrypted
    struct wf_bytes sealed;
    bool disposable; // it can be deleted if nobody has its key
    // For a secret that a vendor also knows: the resource, and the command that sets it. Otherwise "".
    const char *name, *command;
};

// The value is valid during the call. Returns false to end the walk.
typedef bool wf_sealed_value_fn(void *ctx, const struct wf_sealed_value *v);

// The walk uses scratch, and frees what it has allocated there.
void wf_sealed_values_each(struct wf_db *db, struct wf_arena *scratch, wf_sealed_value_fn *each,
                           void *ctx);

// True if the value is encrypted with the key of that ID.
bool wf_sealed_with(struct wf_bytes sealed, const char *id);

// Replaces a value, or deletes a disposable value if v->after is empty. False if the value is not stored.
bool wf_sealed_value_replace(struct wf_op *op, const Wf__ReencryptedValue *v);

// A probe's secret header that is not encrypted yet (state/probes/secret_headers.h).
#define WF_PROBE_HEADER_LABEL "probe header/" // followed by the probe's name
struct wf_plain_header {
    const char *row, *label, *text;
};
// Returns the number of headers, which are valid until the reader's next query. 0 also on an error.
size_t wf_state_plain_headers(struct wf_state_reader *r, struct wf_plain_header *out, size_t max);
// Stores the encrypted header, unless it has changed meanwhile. Requires schema 10.
void wf_plain_header_replace(struct wf_op *op, const Wf__ReencryptedValue *v);

void wf_refresh_token_store(struct wf_op *op, const Wf__RefreshTokenCommand *c);
// Reads the encrypted secret of a mailbox or provider, which is empty if there is none. It is valid
// until the reader's next query. False if the state cannot be read.
bool wf_state_oauth_secret(struct wf_state_reader *r, bool of_mailbox, const char *name,
                           struct wf_bytes *out);

#endif
