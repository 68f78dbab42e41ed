// SPDX-License-Identifier: Apache-2.0
// One Alertmanager replica may send "firing" just after another has sent "resolved" for the same start time. That replica
// sends its own "resolved" one group interval later.
//
// An alert that never stopped looks the same, if Alertmanager has resolved it because Prometheus was unreachable. So such
// a firing is postponed, never dropped: it opens an alert unless the second resolve arrives. Since schema 5.
#ifndef WF_STATE_LATE_FIRING_H
#define WF_STATE_LATE_FIRING_H

#include "state/core/machine.h"

// Call before an integration key's item is carried out. True if it is postponed, and nothing more is to be done.
bool wf_late_firing_postpones(struct wf_op *op, const char *service, const Wf__IntakeItem *item);
void wf_late_firing_fall_due(struct wf_op *op, const char *id);

#endif
