// SPDX-License-Identifier: Apache-2.0
// Turns changes into StageChanges commands. Any thread that owns the reader.
#ifndef WF_API_CHANGES_H
#define WF_API_CHANGES_H

#include "base/arena.h"
#include "state/state.h"
#include "watchfire/internal/v1/command.pb-c.h"

struct wf_staging {
    struct wf_state_reader *reader;
    wf_unix_ms now;
    struct wf_arena *arena; // for the command
};

// Adds as many of the changes to c as fit, and at least one. After an error, c->n_changes is the
// position of the change that caused it.
int wf_staging_fill(const struct wf_staging *g, Wf__Change *const *changes, size_t n,
                    Wf__StageChangesCommand *c, struct wf_err *err);

#endif
