// SPDX-License-Identifier: Apache-2.0
// Routes: a kind of thing (state/core/resources/things.h), and where they take a new alert. While a routed alert is
// open, its key at the first service leads to it, whatever becomes of the route. Only a worse
// severity is routed again. At the target the same key is another alert: else the first service
// could acknowledge and resolve the target's own.
#ifndef WF_STATE_ROUTE_H
#define WF_STATE_ROUTE_H

#include "base/limits/alerts.h"
#include "domain/pager/match/matcher.h"
#include "state/alert_rules/holds.h"

enum { WF_ROUTE_HOPS_MAX = 5 }; // routes that one alert takes

// Returns the steps that matching routes may take. A large signal gets more.
int64_t wf_route_steps(const Wf__Signal *s);
// True if the service has a policy with steps, and is not in shadow mode.
bool wf_route_can_page(const struct wf_case *c, const Wf__Service *service);

// True if both are the same service with the same escalation policy.
bool wf_route_same_target(const Wf__Service *a, const Wf__Service *b);

// True if the repeat is not routed again, and so stays with the open alert.
bool wf_route_keeps(struct wf_db *db, const Wf__Alert *m, const Wf__Signal *repeat);

// True if the alert is suppressed, and routes have now chosen a shorter wait in its service.
bool wf_route_shortens_wait(const struct wf_alert *a, const Wf__Service *to);

// Tests the route's matchers on labels and details, but not its hours. Does not use c->db.
enum wf_match wf_route_test_matchers(struct wf_case *c, const Wf__Route *r);

// Takes the first route that matches, and the routes that follow by use_target_routes. Returns the
// last one, and makes c->service its target, with the chosen policy and wait. NULL: none matches.
// Also sets c->wait_route.
// A route that depends on something that was cut is the last resort of a service that cannot page.
const Wf__Route *wf_route_find(struct wf_case *c);

// Returns the signal with the service's fixed responders as its first labels, which are the last to be cut.
const Wf__Signal *wf_route_add_responders(struct wf_arena *a, const Wf__Service *service,
                                          const Wf__Signal *s);

// Returns a query for the documents of a service's routes, in order.
sqlite3_stmt *wf_routes_of(struct wf_db *db, const char *service);

// Like wf_alert_open(), also for an alert that was routed away from the service. The second one is
// for a command.
int64_t wf_route_open(struct wf_db *db, const char *service, const char *key);
int64_t wf_route_alert(struct wf_op *op, const char *service, const char *key);

// The open alerts with one key: several if the alert has several recipients (state/alerts/fan_out.h).
// The functions above return the first.
struct wf_keyed_alerts {
    size_t n;
    int64_t number[WF_RECIPIENTS_MAX + 1];
};
void wf_route_open_all(struct wf_db *db, const char *service, const char *key,
                       struct wf_keyed_alerts *out);
void wf_route_alerts(struct wf_op *op, const char *service, const char *key,
                     struct wf_keyed_alerts *out);

// True if the service is nearly full, and a signal needs no room there since it goes to another one.
// anew: its open alert, if any, is resolved before. ahead: signals of the command that come before it.
// by: who triggers it by hand, or NULL.
bool wf_route_spares(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                     const Wf__Signal *s, bool anew, size_t ahead);

// True if the caller is an outsider of this service, or of a restricted service to which its routes may lead.
bool wf_route_reaches_restricted(struct wf_op *op, const Wf__Service *service);

// Like wf_alert_signal(), by way of the service's routes.
Wf__Alert *wf_route_signal(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                           const Wf__Signal *s);

#endif
