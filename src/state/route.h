// SPDX-License-Identifier: Apache-2.0
// Routes: a kind of thing (state/things.h), and where they take a new alert. While a routed alert is
// open, its key at the first service leads to it, whatever becomes of the route. Only a worse
// severity is routed again. At the target the same key is another alert: else the first service
// could acknowledge and resolve the target's own.
#ifndef WF_STATE_ROUTE_H
#define WF_STATE_ROUTE_H

#include "state/holds.h"

// Returns the first route that matches, and makes c->service its target. NULL: none does.
const Wf__Route *wf_route_find(struct wf_case *c);

// Like wf_alert_open(), also for an alert that was routed away from the service. The second one is
// for a command.
int64_t wf_route_open(struct wf_db *db, const char *service, const char *key);
int64_t wf_route_alert(struct wf_op *op, const char *service, const char *key);

// True if the service is nearly full, and a signal needs no room there since it goes to another one.
// anew: its open alert, if any, is resolved before. ahead: signals of the command that come before it.
bool wf_route_spares(struct wf_op *op, const Wf__Service *service, const Wf__Signal *s, bool anew,
                     size_t ahead);

// Like wf_alert_signal(), by way of the service's routes.
Wf__Alert *wf_route_signal(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                           const Wf__Signal *s);

#endif
