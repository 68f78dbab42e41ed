// SPDX-License-Identifier: Apache-2.0
// Runbooks: a kind of resource (state/core/resources/things.h) that belongs to a service, and is changed by the service's owners.
// An alert's runbook is chosen when it is read, so an edit also reaches the alerts that are already open.
#ifndef WF_STATE_RUNBOOK_H
#define WF_STATE_RUNBOOK_H

#include "state/core/machine.h"
#include "watchfire/v1/runbook.pb-c.h"

// Returns the runbook that the alert's labels select, in the arena, or NULL.
Wf__Runbook *wf_runbook_of_alert(struct wf_db *db, struct wf_arena *a, const Wf__Alert *alert);

// The number of runbooks that a service has.
int64_t wf_runbooks_count(struct wf_db *db, const char *service);
// The same outside a query.
int wf_state_has_runbook(struct wf_state_reader *r, const char *service, bool *out,
                         struct wf_err *err);

int wf_query_runbooks(struct wf_state_reader *r, const Wf__ListRunbooksRequest *q,
                      ProtobufCMessage **out, struct wf_err *err);
int wf_query_runbook_versions(struct wf_state_reader *r, const Wf__ListRunbookVersionsRequest *q,
                              ProtobufCMessage **out, struct wf_err *err);
int wf_query_alert_runbook(struct wf_state_reader *r, const Wf__GetAlertRunbookRequest *q,
                           ProtobufCMessage **out, struct wf_err *err);

#endif
