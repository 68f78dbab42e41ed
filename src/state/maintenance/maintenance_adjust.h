// SPDX-License-Identifier: Apache-2.0
// Who may change a maintenance, and AdjustMaintenance. maintenance.proto has the rules.
#ifndef WF_STATE_MAINTENANCE_ADJUST_H
#define WF_STATE_MAINTENANCE_ADJUST_H

#include "state/maintenance/maintenance_windows.h"

// True if the caller owns the service, or is in its team. The admin role does not count.
bool wf_may_maintain(struct wf_op *op, const Wf__Service *service);
// True if the caller may put that service in maintenance. Also true for an unknown name, which is refused later.
bool wf_may_add_to_maintenance(struct wf_op *op, const char *name);
// The same, and refuses with NOT_MANAGER.
bool wf_need_addable_service(struct wf_op *op, const char *name);
// True if the maintenance has services, and wf_may_maintain() holds for all of them.
bool wf_maintenance_is_shared(struct wf_op *op, const ProtobufCMessage *thing);
// Refuses with ROLE_TOO_LOW if m is announced and the caller is no commander. m may be NULL.
bool wf_need_announcer(struct wf_op *op, const Wf__Maintenance *m);
// Refuses with TEAM_RESTRICTED if one of m's services is closed to the caller. Call it before m suppresses more.
bool wf_need_maintainable(struct wf_op *op, const Wf__Maintenance *m);

// True if the caller may change m, whatever the change is.
bool wf_may_change_maintenance(struct wf_op *op, const Wf__Maintenance *m);

// Refuses new times with which a window that is over would run on. The status page would count the gap as maintenance.
bool wf_need_no_reopening(struct wf_op *op, const Wf__Maintenance *m, struct wf_window was,
                          struct wf_window is);

// Refuses as wf_maintenance_adjust() would, and writes nothing.
bool wf_check_adjustment(struct wf_op *op, const Wf__AdjustMaintenanceRequest *r);
void wf_maintenance_adjust(struct wf_op *op, const Wf__AdjustMaintenanceRequest *r);

#endif
