// SPDX-License-Identifier: Apache-2.0
// Finds the people on call who could not get in by themselves if the cluster lost its quorum. A reader's thread.
#ifndef WF_STATE_ACCOUNTS_LOCKED_OUT_H
#define WF_STATE_ACCOUNTS_LOCKED_OUT_H

#include "proto/arena.h"
#include "state/state.h"

struct wf_locked_out {
    const char **users; // sorted
    size_t n;
    bool provisional_logins; // the cluster allows them, so that an admin could let these people in
};

// A person is on call if a schedule's rotation or a pending override names them. A way in is a session, a token, a
// certificate that they have used, or a provisional login by email or single sign-on. A cluster with one voter
// cannot lose its quorum, and has no such people. The result is in the arena.
int wf_state_locked_out(struct wf_state_reader *r, struct wf_arena *a, wf_unix_ms now,
                        struct wf_locked_out *out, struct wf_err *err);

#endif
