// SPDX-License-Identifier: Apache-2.0
// A service's fields maintenance_starts_at and maintenance_ends_at, from schema 9. They are a short way to a
// Maintenance, and suppress nothing by themselves. They keep what was written last, also after the window's end, so
// a file that sets them shows no drift. service.proto has the rules.
#ifndef WF_STATE_SERVICE_MAINTENANCE_H
#define WF_STATE_SERVICE_MAINTENANCE_H

#include "state/core/machine.h"

// Parts of the service's struct wf_kind.
// The service's team may send an update that sets nothing but these fields.
bool wf_service_maintenance_is_shared(struct wf_op *op, const ProtobufCMessage *thing);
void wf_service_maintenance_check(struct wf_op *op, Wf__Service *s);
const char *wf_service_maintenance_updating(struct wf_op *op, const Wf__Service *s);
void wf_service_maintenance_finish(struct wf_op *op, const ProtobufCMessage *request,
                                   const void *before, const void *after);

// Call after a maintenance has changed, so that the fields which show it follow. m is NULL if it is deleted.
void wf_service_maintenance_follow(struct wf_op *op, const Wf__Maintenance *old,
                                   const Wf__Maintenance *m);

// Call after the service is stored under its new name.
void wf_service_maintenance_rename(struct wf_op *op, const char *from, const char *to);

// Turns each service's window that is not over into a Maintenance.
void wf_service_maintenance_migrated(struct wf_op *op);

#endif
