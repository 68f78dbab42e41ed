// SPDX-License-Identifier: Apache-2.0
// Puts overrides back as they were before an offboarding changed or deleted them. From schema 10.
#ifndef WF_STATE_ONCALL_OVERRIDE_RESTORE_H
#define WF_STATE_ONCALL_OVERRIDE_RESTORE_H

#include "state/core/machine.h"

// True if both have the same people, hours and swap, or both are NULL.
bool wf_overrides_agree(const Wf__Override *a, const Wf__Override *b);

// True if the override can be put back: it has not ended, and nobody has changed what the offboarding made of it. after is
// NULL if the offboarding deleted it. A swap that was ended stays so once that half has begun.
bool wf_override_is_restorable(struct wf_op *op, const Wf__Override *before,
                               const Wf__Override *after);

// Stores it with its former ID and its former rank among the overrides. The caller refreshes the shifts.
void wf_override_restore(struct wf_op *op, const Wf__Override *before, const char *leaver);

#endif
