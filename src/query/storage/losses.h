// SPDX-License-Identifier: Apache-2.0
// What people still depend on among the entries after a certain time: a quorum recovery that was made from an
// older log drops it. A reader's thread.
#ifndef WF_STATE_READS_LOSSES_H
#define WF_STATE_READS_LOSSES_H

#include "proto/arena.h"
#include "state/state.h"

struct wf_loss {
    wf_unix_ms at;
    const char *subject; // an alert's service, or the heading of a status post
    const char *text;
};

struct wf_loss_list {
    struct wf_loss **all; // newest first
    size_t n;
};

struct wf_losses {
    // Open and urgent. Drills and tests do not count, nor do alerts about Watchfire itself, which the new cluster raises again.
    struct wf_loss_list alerts;
    struct wf_loss_list posts; // on the status page
};

// Returns what was triggered or posted after that time, in the arena. Nothing for the time 0.
struct wf_losses wf_state_losses(struct wf_state_reader *r, struct wf_arena *a, wf_unix_ms after);

#endif
