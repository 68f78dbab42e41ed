// SPDX-License-Identifier: Apache-2.0
#include "state/route.h"

#include <string.h>

#include "pager/matcher.h"
#include "pager/signal.h"
#include "state/decoys.h"
#include "state/escalation.h"
#include "state/ledger.h"
#include "state/near.h"
#include "state/refuse.h"
#include "state/rows.h"
#include "state/silence.h"
#include "state/things.h"

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__Route *r = (Wf__Route *)thing;

    wf_need_line(op, "service", r->service, 1, WF_USER_NAME_MAX);
    wf_need_line(op, "to_label", r->to_label, 0, WF_NAME_MAX);
    wf_need_matchers(op, r->matchers, r->n_matchers);
    if ((r->to_service[0] == '\0') == (r->to_label[0] == '\0'))
        wf_refuse_field(op, WF_WHY_REQUIRED, "to_service", 0,
                        "a route needs either a service to go to, or a label that names one");
    if (!wf_fits(op) || !wf_need_own_thing(op, &wf_kind_service, "service", r->service))
        return;
    int64_t others =
        wf_db_int(&op->s->db, 0, "SELECT count(*) FROM routes WHERE service = ? AND name <> ?",
                  "ss", r->service, r->name);
    if (r->revision == 0)
        wf_near(op, r->service, others, others + 1, WF_ROUTES_MAX, "routes");
    if (others >= WF_ROUTES_MAX)
        wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "service", WF_ROUTES_MAX,
                     "%s has %d routes, as many as a service can: let a label name the service",
                     r->service, WF_ROUTES_MAX);
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Route *old = before, *r = after;

    op->s->may_have.routes = true;
    if (old)
        wf_db_run(&op->s->db, "DELETE FROM routes WHERE service = ? AND name = ?", "ss",
                  old->service, old->name);
    if (r)
        wf_db_run(&op->s->db, "INSERT INTO routes VALUES(?, ?, ?)", "sis", r->service,
                  (int64_t)r->position, r->name);
}

const struct wf_kind wf_kind_route = {
    .service = &wf__route_service__descriptor,
    .type = &wf__route__descriptor,
    .names = {{.field = "manager"},
              {.field = "service", .kind = &wf_kind_service},
              {.field = "to_service", .kind = &wf_kind_service}},
    .check = check,
    .changed = changed,
};

const Wf__Route *wf_route_find(struct wf_case *c)
{
    const char *from = c->service->name;
    const Wf__Route *r;
    sqlite3_stmt *q =
        wf_db_query(c->db,
                    "SELECT doc FROM routes r CROSS JOIN things t ON kind = ? AND t.name = r.name"
                    " WHERE service = ? ORDER BY position, r.name",
                    "is", (int64_t)WF__CONFIG_CHANGED__THING_ROUTE, from);

    while ((r = wf_case_next(c, &wf__route__descriptor, q))) {
        if (!wf_matchers_match(r->matchers, r->n_matchers, from, c->signal, &c->steps))
            continue;
        const char *name =
            r->to_label[0] != '\0' ? wf_label_of("", c->signal, r->to_label) : r->to_service;
        const void *to = wf_thing_find(c->db, c->arena, &wf_kind_service, name);
        if (to) {
            c->service = to;
            wf_db_done(q);
            break;
        }
    }
    return r;
}

int64_t wf_route_open(struct wf_db *db, const char *service, const char *key)
{
    int64_t number = wf_db_int(db, 0, "SELECT alert FROM routed WHERE service = ? AND key = ?",
                               "ss", service, key);

    return number != 0 ? number : wf_alert_open(db, service, key);
}

int64_t wf_route_alert(struct wf_op *op, const char *service, const char *key)
{
    return (op->s->may_have.routes ? wf_route_open : wf_alert_open)(&op->s->db, service, key);
}

static int64_t room_of(struct wf_db *db, const Wf__Service *service)
{
    return WF_ALERTS_OPEN_MAX - wf_mark(db, WF_MARK_OPEN, service->name, "");
}

bool wf_route_spares(struct wf_op *op, const Wf__Service *service, const Wf__Signal *s, bool anew,
                     size_t ahead)
{
    struct wf_db *db = &op->s->db;

    if (!op->s->may_have.routes || room_of(db, service) >= WF_INTAKE_MAX)
        return false;
    if (!anew && wf_route_open(db, service->name, s->key) != 0)
        return true;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_case c = {db,       op->arena,     service, wf_signal_fit_v2(op->arena, s),
                        op->time, WF_ROUTE_STEPS};
    bool leaves = wf_route_find(&c) && strcmp(c.service->name, service->name) != 0 &&
                  room_of(db, c.service) > (int64_t)ahead;
    wf_holds_count(op, WF_ROUTE_STEPS - c.steps);
    wf_arena_back(op->arena, mark);
    return leaves;
}

// True if the routes have chosen another service for an open alert, and that one can page.
static bool takes_over(const struct wf_case *c, const Wf__Alert *m)
{
    return c->steps >= 0 && strcmp(c->service->name, m->service) != 0 &&
           (m->shadow || !c->service->shadow) &&
           wf_policy_of(c->db, c->arena, c->service)->n_steps > 0;
}

Wf__Alert *wf_route_signal(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                           const Wf__Signal *s)
{
    struct wf_db *db = &op->s->db;
    struct wf_alert a;

    if (!op->s->may_have.routes)
        return wf_alert_signal(op, by, service, s);
    struct wf_case c = {db,       op->arena,     service, wf_signal_fit_v2(op->arena, s),
                        op->time, WF_ROUTE_STEPS};
    bool open = wf_alert_load(op, wf_route_open(db, service->name, s->key), &a) && a.service;
    if (open && !a.m->doubted && c.signal->severity >= a.m->signal->severity &&
        (s->ticket || !a.m->signal->ticket))
        return wf_alert_signal_to(op, by, a.service, s, a.number);
    const Wf__Route *r = wf_route_find(&c);
    bool leaves = r && strcmp(c.service->name, service->name) != 0;
    bool full = (leaves || open) && room_of(db, c.service) <= 0;
    wf_holds_count(op, WF_ROUTE_STEPS - c.steps);
    if (open && (full || !takes_over(&c, a.m)))
        return wf_alert_signal_to(op, by, a.service, s, a.number);
    const Wf__Alert *old = open ? a.m : NULL;
    if (old)
        wf_alert_end(op, &a, &wf_the_pager,
                     wf_arena_printf(op->arena, "it %s, and goes to %s",
                                     a.m->doubted ? "has fired anew" : "is worse now",
                                     c.service->name));
    a.m = wf_alert_signal_to(op, by, full ? service : c.service, s, 0);
    a.number = wf_alert_number(a.m->id);
    if (old)
        wf_decoy_took_over(op, a.number, old);
    if (full || c.steps < 0) {
        wf_alert_note(op, &a, WF__PAGER_ACTION__UNMATCHED,
                      full
                          ? wf_arena_printf(op->arena, "is not routed: %s has too many open alerts",
                                            c.service->name)
                          : "is not routed: the routes take too long to match");
    } else if (leaves) {
        wf_alert_note(
            op, &a, WF__PAGER_ACTION__ROUTED,
            wf_arena_printf(op->arena, "came from %s by the route %s", service->name, r->name));
        wf_db_run(db, "UPDATE open_alerts SET key = '' WHERE id = ?", "i", a.number);
        if (s->key[0] != '\0')
            wf_db_run(db, "REPLACE INTO routed VALUES(?, ?, ?)", "ssi", service->name, s->key,
                      a.number);
    }
    return a.m;
}
