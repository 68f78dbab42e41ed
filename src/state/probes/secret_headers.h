// SPDX-License-Identifier: Apache-2.0
// Stores the values of probes' secret headers (domain/pager/secret_header.h) in the table probe_headers, outside
// the probe's document. Before schema 10, the document has them.
//
// A server encrypts a header before it proposes the command. The state machine has no key, so a value
// is stored in plain text if the migration has moved it, or if that server had no key. The leader then
// encrypts it (state/members/sealed_values.h).
#ifndef WF_STATE_SECRET_HEADERS_H
#define WF_STATE_SECRET_HEADERS_H

#include "state/core/machine.h"

// Checks the headers of a new or updated probe against the stored probe old, which may be NULL, and hides
// their values. A stored value is never sent with a request that could disclose it.
void wf_probe_headers_check(struct wf_op *op, const Wf__Probe *old, Wf__Probe *p);
// Stores the values among the headers of a request, after it has succeeded.
void wf_probe_headers_store(struct wf_op *op, const Wf__Probe *given);
// Deletes the values of the headers that the probe no longer has. after is NULL if it was deleted.
void wf_probe_headers_changed(struct wf_op *op, const Wf__Probe *before, const Wf__Probe *after);
// In the migration to schema 10: moves the values out of all documents. Revisions stay.
void wf_probe_headers_migrated(struct wf_op *op);

// Gives the probe a new list of headers, with the stored values in plain or encrypted form. A header
// without a stored value stays hidden.
void wf_probe_headers_load(struct wf_db *db, struct wf_arena *a, Wf__Probe *p);
// The same on a reader, if the caller may change the probe. False if they may not, or on an error.
bool wf_state_probe_headers(struct wf_state_reader *r, struct wf_arena *a,
                            const struct wf_principal *who, Wf__Probe *p);

#endif
