// SPDX-License-Identifier: Apache-2.0
// Ends the pauses before retries when a provider may work again. Retry-After still applies.
// Before schema 5, both functions do nothing.
#ifndef WF_STATE_PAGING_FAILOVER_RECOVERY_H
#define WF_STATE_PAGING_FAILOVER_RECOVERY_H

#include "state/core/machine.h"

// The node reaches the provider again, after a failed health check.
void wf_recovery_note(struct wf_op *op, const char *provider, const char *node);
// Resumes only bulk messages and those to account owners, because a provider's settings have changed.
void wf_recovery_resume_updates(struct wf_op *op);
// Returns the time of the latest of these calls, or 0.
wf_unix_ms wf_recovery_time(struct wf_db *db);

#endif
