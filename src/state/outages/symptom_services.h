// SPDX-License-Identifier: Apache-2.0
// The services whose alerts have waited in an incident: for one of its alerts, or for one of its place holds.
#ifndef WF_STATE_OUTAGES_SYMPTOM_SERVICES_H
#define WF_STATE_OUTAGES_SYMPTOM_SERVICES_H

#include "state/core/machine.h"

// Adds those that inc->symptom_services lacks.
void wf_symptom_services_add(struct wf_db *db, struct wf_arena *a, Wf__Incident *inc);
// The same from schema 10, for an incident that is being resolved. Retention deletes the alerts later.
void wf_symptom_services_keep(struct wf_op *op, Wf__Incident *inc);

#endif
