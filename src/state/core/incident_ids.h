// SPDX-License-Identifier: Apache-2.0
// The provisional numbers of incidents that were declared without a quorum.
#ifndef WF_STATE_CORE_INCIDENT_IDS_H
#define WF_STATE_CORE_INCIDENT_IDS_H

#include "state/core/machine.h"

// Returns the number of the incident that a number stands for; 0 for an unknown provisional number.
uint64_t wf_incident_resolve(struct wf_db *db, uint64_t number);

#endif
