// SPDX-License-Identifier: Apache-2.0
// What paging needs to know of key rotations (state/members/key_rotation.h).
#ifndef WF_STATE_KEY_MARKS_H
#define WF_STATE_KEY_MARKS_H

#include <string.h>

#include "state/core/db/rows.h"

// True if the key was rotated, and the node has not confirmed that it has the current key.
static inline bool wf_key_is_missing_on(struct wf_db *db, const char *node)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM marks k WHERE kind = ? AND name = 'current' AND NOT EXISTS"
                     " (SELECT 1 FROM marks WHERE kind = ? AND name = ? AND part = k.part)",
                     "iis", (int64_t)WF_MARK_KEY, (int64_t)WF_MARK_KEY_HELD, node) != 0;
}

static inline const char *wf_hash_couple(struct wf_arena *a, const uint8_t before[WF_HASH_SIZE],
                                         const uint8_t after[WF_HASH_SIZE])
{
    char first[WF_HASH_HEX_SIZE], second[WF_HASH_HEX_SIZE];

    return wf_arena_printf(a, "%s %s", wf_hex(before, WF_HASH_SIZE, first),
                           wf_hex(after, WF_HASH_SIZE, second));
}

// True if two hashes of encrypted values stand for the same secret. A node may have checked a provider's
// callback just before the secret was re-encrypted.
static inline bool wf_same_secret(struct wf_op *op, const uint8_t checked[WF_HASH_SIZE],
                                  const uint8_t stored[WF_HASH_SIZE])
{
    return memcmp(checked, stored, WF_HASH_SIZE) == 0 ||
           wf_mark(&op->s->db, WF_MARK_KEY, "same", wf_hash_couple(op->arena, checked, stored));
}

#endif
