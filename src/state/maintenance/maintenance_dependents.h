// SPDX-License-Identifier: Apache-2.0
// The services outside a maintenance that depend on its services, directly or indirectly. Whoever books the maintenance
// is shown them, and their teams' channels are told. Both functions do nothing before schema 10.
#ifndef WF_STATE_MAINTENANCE_DEPENDENTS_H
#define WF_STATE_MAINTENANCE_DEPENDENTS_H

#include "state/maintenance/maintenance_windows.h"

// Lists them as in CreateMaintenanceResponse.dependents, in the arena. There are none if m is NULL or over.
size_t wf_maintenance_dependents(struct wf_op *op, const Wf__Maintenance *m, const char ***out);

// Call after a maintenance has changed. A channel is told once, also of repeating maintenance. It is told again only of
// further dependents, or if the work has moved to another time. One of old and m may be NULL.
void wf_maintenance_tell_dependents(struct wf_op *op, const Wf__Maintenance *old,
                                    const Wf__Maintenance *m);

#endif
