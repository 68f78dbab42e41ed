// SPDX-License-Identifier: Apache-2.0
// Keys that are still in use although they should have been replaced: a removed server has them, or a restore
// has undone their rotation. No command reads these marks, so they do not affect the digest.
#ifndef WF_STATE_MEMBERS_OLD_KEYS_H
#define WF_STATE_MEMBERS_OLD_KEYS_H

#include "base/arena.h"
#include "state/state.h"

struct wf_op;

enum wf_old_key { WF_OLD_CA, WF_OLD_ENCRYPTION_KEY, WF_OLD_KEY_KINDS };

// Notes both keys if the server had the CA key. by_restore: a restore has left the server out.
void wf_old_keys_note_removal(struct wf_op *op, const char *node, bool by_restore);
// Call when the CA with that ID is retired, or the key rotation with that number has finished.
void wf_old_keys_replaced(struct wf_op *op, enum wf_old_key key, int64_t number);

// Marks a state that is being restored, before its first entry. number is the mark's value.
int wf_state_note_undone_rotation(struct wf_state *s, enum wf_old_key key, int64_t number,
                                  struct wf_err *err);

struct wf_old_keys {
    bool held[WF_OLD_KEY_KINDS];     // by a removed server
    bool restored[WF_OLD_KEY_KINDS]; // a restore has undone the key's rotation
    const char *holders;             // the first few of those servers, with commas; or ""
};

// Fills *out, in an arena that cannot fail.
int wf_state_old_keys(struct wf_state_reader *r, struct wf_arena *a, struct wf_old_keys *out,
                      struct wf_err *err);

#endif
