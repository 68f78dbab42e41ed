// SPDX-License-Identifier: Apache-2.0
// Deploys and other changes of services. Each is an event. From schema 4 on it is also a row, by which
// alerts and incidents find it. The results are deterministic, so rules may use them too.
#ifndef WF_STATE_SERVICE_CHANGES_H
#define WF_STATE_SERVICE_CHANGES_H

#include "state/core/machine.h"
#include "watchfire/v1/change.pb-c.h"

// The rule of ReportChange.
void wf_change_report(struct wf_op *op, const Wf__ReportChangeRequest *r);
// A key with the scope "changes:write" may name the service of a change. Refuses an unknown service.
bool wf_need_changed_service(struct wf_op *op, const Wf__IntakeItem *item);

// Records a change that came with an integration key.
void wf_change_take_in(struct wf_op *op, const Wf__Actor *by, const char *service,
                       const Wf__IntakeItem *item);

// Both return the number of changes in *out, newest first, in the arena and with display names.
// ListChangesRequest says which they are. A drill has none.
size_t wf_changes_of_alert(struct wf_db *db, struct wf_arena *a, const Wf__Alert *alert,
                           Wf__ServiceChange ***out);
size_t wf_changes_of_incident(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                              Wf__ServiceChange ***out);

int wf_query_changes(struct wf_state_reader *r, const Wf__ListChangesRequest *q,
                     ProtobufCMessage **out, struct wf_err *err);

#endif
