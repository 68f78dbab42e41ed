// SPDX-License-Identifier: Apache-2.0
// The chat command that merges incidents. The API worker gives it the sentences of PreviewMerge as the values "effect".
#ifndef WF_STATE_CHAT_MERGE_H
#define WF_STATE_CHAT_MERGE_H

#include "state/chat/commands/chat_typed.h"

void wf_verb_merge(struct wf_typed *t);

// True if another real incident is open.
bool wf_chat_can_merge(struct wf_db *db, const Wf__Incident *inc);
// Appends the newest open incidents that are neither private nor drills, except that number.
void wf_typed_incident_choices(struct wf_typed *t, uint64_t except, Wf__ChatChoice ***choices,
                               size_t *n);

#endif
