// SPDX-License-Identifier: Apache-2.0
// How maintenance suppresses alerts, from schema 9. The table maintenance_services has a row for each service of a
// maintenance, so an alert reads only its own service's windows that are not over.
#ifndef WF_STATE_MAINTENANCE_HOLDS_H
#define WF_STATE_MAINTENANCE_HOLDS_H

#include "state/alert_rules/holds.h"
#include "state/maintenance/maintenance_windows.h"

// Returns the hold of the service's running maintenance that ends last, or NULL.
Wf__Hold *wf_maintenance_hold(struct wf_case *c);
// The same for maintenance that includes open alerts, and has done so only since after that event.
Wf__Hold *wf_maintenance_hold_open(struct wf_case *c, uint64_t after_seq);
// True if maintenance suppresses the service's new alerts at that time.
bool wf_in_maintenance(struct wf_db *db, struct wf_arena *a, const char *service, wf_unix_ms at);

// Lists the maintenance of a service that has a window after that time, by end. In the arena.
size_t wf_maintenance_of_service(struct wf_db *db, struct wf_arena *a, const char *service,
                                 wf_unix_ms after, Wf__Maintenance ***out);

// Counts the alerts that maintenance suppresses in m's services. With `after`, only in the services that are not in
// maintenance at that time.
uint32_t wf_maintenance_held_alerts(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m,
                                    wf_unix_ms after);

// Brings paging in line with a change. One of the two may be NULL.
void wf_maintenance_holds_changed(struct wf_op *op, const Wf__Maintenance *old,
                                  const Wf__Maintenance *m);
// The timer WF_DUE_MAINTENANCE.
void wf_maintenance_holds_fall_due(struct wf_op *op, const char *name);

#endif
