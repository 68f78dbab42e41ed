// SPDX-License-Identifier: Apache-2.0
// Checklists: a kind of thing (state/core/resources/things.h). Each stage of a service's life may have one, which
// has the stage's name. Production has one built in.
#ifndef WF_STATE_CHECKLIST_H
#define WF_STATE_CHECKLIST_H

#include "state/core/machine.h"

// Returns "production" for WF__STAGE__PRODUCTION; "" for a number that is no stage.
const char *wf_stage_word(int stage);

// Returns a stage's checklist, never NULL. It has no points if the stage asks for nothing. In the
// arena.
const Wf__Checklist *wf_checklist_of(struct wf_db *db, struct wf_arena *a, int stage);

#endif
