// SPDX-License-Identifier: Apache-2.0
// What responses say about maintenance. All results are in the arena.
#ifndef WF_STATE_MAINTENANCE_READS_H
#define WF_STATE_MAINTENANCE_READS_H

#include "state/maintenance/maintenance_windows.h"

// Sets m->status and m->condition. Never store m afterwards.
void wf_maintenance_fill_status(struct wf_db *db, struct wf_arena *a, Wf__Maintenance *m,
                                wf_unix_ms now);

Wf__MaintenanceWindow *wf_window_describe(struct wf_arena *a, const Wf__Maintenance *m,
                                          struct wf_window w, wf_unix_ms now);

// Lists the running or next window of each maintenance and silence of a service, as in ServiceActivity.windows.
size_t wf_service_windows(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                          wf_unix_ms now, Wf__MaintenanceWindow ***out);

// Lists what overlaps m's window before or after a change, as in CreateMaintenanceResponse.overlaps. A window of
// zeros overlaps nothing.
size_t wf_maintenance_overlaps(struct wf_op *op, const Wf__Maintenance *m, struct wf_window was,
                               struct wf_window is, Wf__MaintenanceWindow ***out);

#endif
