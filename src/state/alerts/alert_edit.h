// SPDX-License-Identifier: Apache-2.0
// Changes that an integration key makes to existing alerts. Unlike triggers, they are not spooled,
// and they count towards the key's daily quota in the same way.
#ifndef WF_STATE_ALERT_EDIT_H
#define WF_STATE_ALERT_EDIT_H

#include "state/core/machine.h"

void wf_alert_edit(struct wf_op *op, const Wf__AlertEditCommand *c);

#endif
