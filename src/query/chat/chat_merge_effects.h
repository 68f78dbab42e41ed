// SPDX-License-Identifier: Apache-2.0
// What a merge that is typed in a chat would do. For a reader's thread.
#ifndef WF_STATE_READS_CHAT_MERGE_EFFECTS_H
#define WF_STATE_READS_CHAT_MERGE_EFFECTS_H

#include "base/arena.h"
#include "state/state.h"
#include "watchfire/internal/v1/pager.pb-c.h"

// If the command is "merge" with two incidents, adds the sentences of PreviewMerge as the values "effect".
void wf_state_add_merge_effects(struct wf_state_reader *r, struct wf_arena *a, Wf__ChatCommand *c);

#endif
