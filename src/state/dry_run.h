// SPDX-License-Identifier: Apache-2.0
// Applies commands to a scratch copy of the state, and lists their consequences. This can take
// seconds, so call it on a pool thread.
#ifndef WF_STATE_DRY_RUN_H
#define WF_STATE_DRY_RUN_H

#include "base/arena.h"
#include "state/state.h"
#include "watchfire/v1/preview.pb-c.h"

struct wf_dry_command {
    struct wf_bytes packed;
    const char *position;              // "calls[2]"; "" for the commands of a change set
    const struct wf_principal *caller; // replaces the command's caller; may be NULL
};

struct wf_dry_run {
    struct wf_dry_command **commands;
    size_t n;
    wf_unix_ms now;
    const struct wf_state_limit *limit;
};

// A refusal is a consequence, and no error. The response has no descriptions, and is in the
// reader's arena.
int wf_state_dry_run(struct wf_state_reader *r, const struct wf_dry_run *run,
                     Wf__PreviewChangesResponse **out, struct wf_err *err);

// Adds a refusal to a response. field may be "".
void wf_dry_run_refuse(struct wf_arena *a, Wf__PreviewChangesResponse *r, uint32_t code,
                       const char *reason, const char *field, const char *message);

#endif
