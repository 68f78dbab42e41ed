// SPDX-License-Identifier: Apache-2.0
// Savepoints, with which a rule can try something, and go on after undoing it. A refusal needs none (undo.h).
#ifndef WF_STATE_SAVEPOINT_H
#define WF_STATE_SAVEPOINT_H

#include "state/core/machine.h"

// wf_apply_try() begins changes that are then either kept or taken back. Tries may be nested.
struct wf_meta wf_apply_try(struct wf_op *op);
void wf_apply_keep(struct wf_op *op);
void wf_apply_take_back(struct wf_op *op, const struct wf_meta *before);

#endif
