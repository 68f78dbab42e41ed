// SPDX-License-Identifier: Apache-2.0
// Integration keys that were deleted with their service, from schema 4 on. Requests with them are rejected like those
// with any unknown key, and nodes report that (api/http/rejections.h). The owners then get an alert, at most once a
// day for each key. A key that a person deletes is not kept: it may have leaked.
#ifndef WF_STATE_DELETED_KEYS_H
#define WF_STATE_DELETED_KEYS_H

#include "state/core/machine.h"

// Call it before the service's keys are deleted.
void wf_deleted_keys_keep(struct wf_op *op, const Wf__Service *service);

// A request was rejected whose key's hash is between these two, inclusive.
void wf_deleted_key_used(struct wf_op *op, struct wf_bytes first, struct wf_bytes last);

// A new key has this hash, so its senders work again.
void wf_deleted_key_revived(struct wf_op *op, struct wf_bytes hash);

// Returns the former service of the key with that number, or NULL.
const char *wf_deleted_key_service(struct wf_op *op, int64_t number);
// Forgets the key, and resolves its alert.
void wf_deleted_key_forget(struct wf_op *op, int64_t number, const char *why);

// Requires schema 4. The reader's messages stay valid.
bool wf_state_key_was_deleted(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE]);

#endif
