// SPDX-License-Identifier: Apache-2.0
// What `watchfire doctor` reads about maintenance. Any thread that has a reader.
#ifndef WF_STATE_MAINTENANCE_STATUS_H
#define WF_STATE_MAINTENANCE_STATUS_H

#include "state/state.h"

// Returns the service's first window of maintenance that is running or does not repeat, or NULL. Leaves the reader's
// last response valid.
const Wf__MaintenanceWindow *
wf_state_unusual_maintenance(struct wf_state_reader *r, const Wf__Service *service, wf_unix_ms now);

#endif
