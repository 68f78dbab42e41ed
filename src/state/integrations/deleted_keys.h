// SPDX-License-Identifier: Apache-2.0
// Integration keys that were deleted with their service, from schema 4 on, or alone, from schema 5 on. Requests with
// them are rejected like those with any unknown key, and nodes report that (api/http/rejections.h). They form a streak
// (state/core/streaks.h). Before schema 6, a deleted service's key opens an alert instead, at most once a day.
#ifndef WF_STATE_DELETED_KEYS_H
#define WF_STATE_DELETED_KEYS_H

#include "state/core/machine.h"

// Call it before the service's keys are deleted.
void wf_deleted_keys_keep(struct wf_op *op, const Wf__Service *service);
// Call it before one key is deleted. A key that was never used is not kept.
void wf_deleted_key_keep(struct wf_op *op, int64_t number, const Wf__Service *service);

// Requests were rejected whose key's hash is between these two, inclusive.
void wf_deleted_key_used(struct wf_op *op, struct wf_bytes first, struct wf_bytes last,
                         const Wf__KeyRejection *r);

// A new key has this hash, so its senders work again.
void wf_deleted_key_revived(struct wf_op *op, struct wf_bytes hash);

// Returns the former service of the key with that number, or NULL. A key that was deleted alone counts only
// if it was used afterwards.
const char *wf_deleted_key_service(struct wf_op *op, int64_t number);
// Forgets the key, and resolves its alert.
void wf_deleted_key_forget(struct wf_op *op, int64_t number, const char *why);

// Requires schema 4. The reader's messages stay valid.
bool wf_state_key_was_deleted(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE]);

struct wf_deleted_key {
    const Wf__RoutingKey *key; // in the arena; NULL: it is not kept
    bool paged;                // its service paged people
    bool with_service;
};
struct wf_deleted_key wf_state_deleted_key(struct wf_state_reader *r, struct wf_arena *a,
                                           const char *id);

#endif
