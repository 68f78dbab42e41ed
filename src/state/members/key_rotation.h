// SPDX-License-Identifier: Apache-2.0
// The replicated progress of key rotations. The state has only the IDs of keys, which are hashes.
// daemon/admin/key_rotator.h moves the keys, and proposes the steps. The rules:
//
// - An admin starts a rotation. That discards a key that was offered earlier and is not in use yet,
//   because a node that was removed since may have it.
// - One node offers a key, and each node confirms when it has stored that key.
// - The key becomes current when a majority of the voters has it, and every other voter and standby
//   either has it or is down. After WF_KEY_WAIT_MS the majority is enough.
// - Pages avoid a node that has not confirmed the current key.
// - Nodes replace stored values by compare-and-swap, so a secret that was set meanwhile stays.
#ifndef WF_STATE_KEY_ROTATION_H
#define WF_STATE_KEY_ROTATION_H

#include "base/clock.h"
#include "base/result.h"
#include "state/members/sealed_values.h"
#include "watchfire/v1/encryption.pb-c.h"

struct wf_state_reader;

void wf_key_rotation_start(struct wf_op *op, const Wf__RotateKeyRequest *r);
void wf_key_rotation_step(struct wf_op *op, const Wf__KeyRotationCommand *c);

int wf_query_key_rotation(struct wf_state_reader *r, const Wf__GetKeyRotationRequest *q,
                          ProtobufCMessage **out, struct wf_err *err);

struct wf_key_rotation {
    uint64_t number; // 0: the key was never rotated
    Wf__KeyRotationPhase phase;
    const char *first, *current, *next; // IDs, or ""
    wf_unix_ms switched_at;             // when current replaced the previous key
    // The keys that the cluster uses or has used, oldest first.
    struct wf_listed_key {
        const char *id;
        wf_unix_ms retired_at; // 0: current or next
    } * keys;
    size_t n_keys;
    bool confirmed_current, confirmed_next; // by the node that was asked about
    bool may_switch;                        // another receipt would make next the current key
};

// The result is valid until the reader's next query.
int wf_state_key_rotation(struct wf_state_reader *r, const char *node, wf_unix_ms now,
                          struct wf_key_rotation *out, struct wf_err *err);

// Like wf_sealed_values_each(), in one snapshot. Requires schema 3.
int wf_state_sealed_values(struct wf_state_reader *r, wf_sealed_value_fn *each, void *ctx,
                           struct wf_err *err);

#endif
