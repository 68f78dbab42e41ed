// SPDX-License-Identifier: Apache-2.0
// What the webhooks of a primary pager do to alerts (docs/guides/backup-pager.md).
//
// The newest event for each key or keyless incident is kept, by the primary pager's own times. So a repeated or
// overtaken webhook changes nothing, and an acknowledgement that arrives before its alert still counts.
#ifndef WF_STATE_PRIMARY_WEBHOOKS_H
#define WF_STATE_PRIMARY_WEBHOOKS_H

#include "state/core/machine.h"

void wf_primary_event(struct wf_op *op, const Wf__PrimaryEventCommand *c);
// Applies the event that came before the alert with this ID.
void wf_primary_fall_due(struct wf_op *op, const char *alert);

#endif
