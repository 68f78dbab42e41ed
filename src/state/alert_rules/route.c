// SPDX-License-Identifier: Apache-2.0
#include "state/alert_rules/route.h"

#include <string.h>
#include <sys/param.h>

#include "domain/pager/match/labels.h"
#include "domain/pager/match/matcher.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/near.h"
#include "state/core/resources/ownership.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/oncall/holidays.h"
#include "state/alerts/alert_text.h"
#include "state/alerts/decoys.h"
#include "state/escalation/escalation.h"
#include "state/alerts/fan_out.h"
#include "state/alerts/ledger.h"
#include "state/alerts/worsening.h"
#include "state/services/restriction.h"
#include "state/services/service_names.h"
#include "state/alert_rules/silence.h"
#include "domain/pager/time/hours.h"
#include "state/integrations/late.h"
#include "state/alert_rules/clocks.h"
#include "state/services/service.h"
#include "state/degraded/alone.h"

static void check_detail_matchers(struct wf_op *op, Wf__Route *r)
{
    const char *within = op->within;

    op->within = wf_arena_printf(op->arena, "%sdetail_", within); // the checks name "matchers"
    wf_take_matchers(op, &r->detail_matchers, &r->n_detail_matchers, NULL, 0);
    wf_need_matchers(op, r->detail_matchers, r->n_detail_matchers);
    op->within = within;
}

// The team whose holidays the route can follow.
static const char *team_of(const Wf__Route *r, const Wf__Service *service)
{
    return *r->owner_team ? r->owner_team : service->team;
}

static bool overrides_service(const Wf__Route *r)
{
    return *r->policy || r->wait_before_paging;
}

static void check_destination(struct wf_op *op, const Wf__Route *r)
{
    int64_t ms;

    if (*r->policy && *r->to_label)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "policy", 0,
                        "a route with to_label uses each service's own escalation policy: remove "
                        "policy or to_label");
    if (!overrides_service(r) && (r->to_service[0] == '\0') == (r->to_label[0] == '\0'))
        wf_refuse_field(op, WF_WHY_REQUIRED, "to_service", 0,
                        "a route needs either a service to go to, or a label that names one");
    wf_need_duration(op, "wait_before_paging", r->wait_before_paging, 1, 1, WF_WAIT_MAX_S, &ms);
    if (r->wait_before_paging && *r->to_label)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "wait_before_paging", 0,
                        "a route with to_label uses each service's own wait: remove "
                        "wait_before_paging or to_label");
    if (r->use_target_routes && (*r->policy || !(*r->to_service || *r->to_label)))
        wf_refuse_field(op, WF_WHY_BAD_RULE, "use_target_routes", 0,
                        "use_target_routes lets another service choose the escalation policy: "
                        "set to_service or to_label, and no policy");
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    Wf__Route *r = (Wf__Route *)thing;
    const Wf__Route *old = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_route, r->name);

    wf_need_line(op, "service", r->service, 1, WF_USER_NAME_MAX);
    wf_need_line(op, "to_label", r->to_label, 0, WF_NAME_MAX);
    wf_take_matchers(op, &r->matchers, &r->n_matchers, old ? old->matchers : NULL,
                     old ? old->n_matchers : 0);
    wf_need_matchers(op, r->matchers, r->n_matchers);
    check_detail_matchers(op, r);
    wf_need_hours(op, "hours", r->hours, r->n_hours, r->time_zone);
    wf_need_holidays(op, r->holidays, r->n_holidays, r->n_hours);
    if (r->team_holidays) {
        const Wf__Service *s =
            (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_service, r->service);
        wf_need_team_holidays(op, r->n_hours, s ? team_of(r, s) : r->owner_team);
    }
    if (r->outside_hours && r->n_hours == 0)
        wf_refuse_field(op, WF_WHY_REQUIRED, "hours", 0, "outside_hours requires hours");
    check_destination(op, r);
    if (!wf_fits(op) || !wf_need_own_thing(op, &wf_kind_service, "service", r->service))
        return;
    // An alert that pages other people can still suppress the alerts that depend on its service.
    if (overrides_service(r) && *r->to_service &&
        !wf_need_own_thing(op, &wf_kind_service, "to_service", r->to_service))
        return;
    int64_t others =
        wf_db_int(&op->s->db, 0, "SELECT count(*) FROM routes WHERE service = ? AND name <> ?",
                  "ss", r->service, r->name);
    int max = wf_raised_limit(op, WF_ROUTES_V2_MAX, WF_ROUTES_MAX);
    if (r->revision == 0)
        wf_near(op, r->service, others, others + 1, max, "routes");
    if (others >= max)
        wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "service", max,
                     "%s has %d routes, as many as a service can: let a label name the service",
                     r->service, max);
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Route *old = before, *r = after;

    op->s->may_have.routes = true;
    if (r && *r->time_zone)
        wf_clock_keep(op, r->time_zone);
    if (old)
        wf_db_run(&op->s->db, "DELETE FROM routes WHERE service = ? AND name = ?", "ss",
                  old->service, old->name);
    if (r)
        wf_db_run(&op->s->db, "INSERT INTO routes VALUES(?, ?, ?)", "sis", r->service,
                  (int64_t)r->position, r->name);
    if (old && old->wait_before_paging && wf_has_schema(op, WF_SCHEMA_7) &&
        wf_duration_ms(old->wait_before_paging) != wf_duration_ms(r ? r->wait_before_paging : NULL))
        wf_holds_look(op, ""); // its alerts can be in any service that it has ever led to
}

const struct wf_kind wf_kind_route = {
    .service = &wf__route_service__descriptor,
    .type = &wf__route__descriptor,
    .names = {{.field = "manager"},
              {.field = "owner_team", .kind = &wf_kind_team},
              {.field = "service", .kind = &wf_kind_service},
              {.field = "to_service", .kind = &wf_kind_service},
              {.field = "policy", .kind = &wf_kind_policy}},
    .check = check,
    .changed = changed,
};

int64_t wf_route_steps(const Wf__Signal *s)
{
    bool large = s->n_labels > WF_LABELS_V2_MAX;

    for (size_t i = 0; !large && i < s->n_labels; i++)
        large = s->labels[i]->n_more_values > 0 || strlen(s->labels[i]->value) > WF_LABEL_VALUE_MAX;
    return large ? WF_SILENCE_STEPS : WF_ROUTE_STEPS;
}

bool wf_route_can_page(const struct wf_case *c, const Wf__Service *service)
{
    return !service->shadow && wf_policy_of(c->db, c->arena, service)->n_steps > 0;
}

bool wf_route_same_target(const Wf__Service *a, const Wf__Service *b)
{
    return strcmp(a->name, b->name) == 0 && strcmp(a->policy, b->policy) == 0;
}

bool wf_route_keeps(struct wf_db *db, const Wf__Alert *m, const Wf__Signal *repeat)
{
    bool worse = repeat->severity < m->signal->severity || (m->signal->ticket && !repeat->ticket) ||
                 wf_email_is_worse(db, m, repeat);

    return !m->doubted && (m->moved || !worse);
}

bool wf_route_shortens_wait(const struct wf_alert *a, const Wf__Service *to)
{
    return a->m->hold && strcmp(a->service->name, to->name) == 0 &&
           wf_service_wait_ms(to) < wf_service_wait_ms(a->service);
}

// A spooled alert is routed by its time of arrival, so the cluster agrees with degraded mode.
static struct wf_case case_of(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                              const Wf__Signal *s)
{
    return (struct wf_case){&op->s->db,
                            op->arena,
                            service,
                            s,
                            wf_when(op),
                            wf_route_steps(s),
                            .time_in_doubt = wf_alone_doubts_time(op),
                            .by = by == op->actor && by->kind != WF__ACTOR_KIND__NODE ? by : NULL};
}

// The value of the line "name: value" in an alert's details, as a label.
static Wf__Label detail_of(struct wf_arena *a, const Wf__Signal *s, const char *name)
{
    Wf__Label l = WF__LABEL__INIT;
    size_t n = strlen(name);

    l.name = name;
    l.cut = wf_signal_is_cut(s, "details");
    l.value = strcmp(name, "details") == 0 ? s->details : "";
    for (const char *line = s->details; *line && !*l.value; line += *line == '\n') {
        size_t len = strcspn(line, "\n");
        if (strncmp(line, name, n) == 0 && strncmp(line + n, ": ", 2) == 0) {
            l.value = wf_arena_copy(a, line + n + 2, len - n - 2);
            l.cut = l.cut && !line[len];
        }
        line += len;
    }
    return l;
}

// Details are long, so their steps count as those of a large signal do.
static enum wf_match test_detail(struct wf_case *c, const char *matcher)
{
    enum { SCALE = WF_SILENCE_STEPS / WF_ROUTE_STEPS };
    int64_t scale = wf_route_steps(c->signal) == WF_ROUTE_STEPS ? SCALE : 1;
    int64_t steps = c->steps * scale - (int64_t)strlen(c->signal->details) / SCALE;
    Wf__Signal only = WF__SIGNAL__INIT;
    struct wf_matcher m;

    if (wf_matcher_read(matcher, &m))
        return WF_MATCH_NO;
    struct wf_arena_mark mark = wf_arena_here(c->arena);
    Wf__Label label = detail_of(c->arena, c->signal, m.name), *labels = &label;
    only.labels = &labels;
    only.n_labels = 1;
    enum wf_match match = wf_matchers_test(&matcher, 1, "", &only, WF_ANY_RECIPIENT, &steps);
    c->steps = steps < 0 ? -1 : steps / scale;
    wf_arena_back(c->arena, mark);
    return match;
}

enum wf_match wf_route_test_matchers(struct wf_case *c, const Wf__Route *r)
{
    enum wf_match match = wf_service_matchers_test(c->arena, r->matchers, r->n_matchers, c->service,
                                                   c->signal, WF_ANY_RECIPIENT, &c->steps);

    for (size_t i = 0; i < r->n_detail_matchers && match != WF_MATCH_NO; i++) {
        enum wf_match detail = test_detail(c, r->detail_matchers[i]);
        match = detail == WF_MATCH_YES ? match : detail;
    }
    return match;
}

// Tests the route's matchers and hours.
static enum wf_match test_route(struct wf_case *c, const Wf__Route *r)
{
    enum wf_match match = wf_route_test_matchers(c, r);
    struct wf_zone zone;
    wf_unix_ms until;

    if (match == WF_MATCH_NO || r->n_hours == 0)
        return match;
    if (c->time_in_doubt || !wf_clock_find(c->db, c->arena, r->time_zone, &zone))
        return WF_MATCH_UNKNOWN;
    struct wf_holidays holidays = {.dates = r->holidays, .n = r->n_holidays};
    if (r->team_holidays)
        wf_team_holidays_add(c->db, team_of(r, c->service), c->at, &holidays);
    bool within = wf_hours_within_except(r->hours, r->n_hours, holidays, &zone, c->at, &until);
    return within == !r->outside_hours ? match : WF_MATCH_NO;
}

// A sender's labels do not change when a service is renamed.
static const void *service_named(struct wf_case *c, const char *name)
{
    const void *found = wf_thing_find(c->db, c->arena, &wf_kind_service, name);
    const char *current = found ? name : wf_service_current_name(c->db, c->arena, name);

    return current == name ? found : wf_thing_find(c->db, c->arena, &wf_kind_service, current);
}

// Returns the route's service, or NULL. Of a label's values, the first that names a service counts.
static const Wf__Service *target_of(struct wf_case *c, const Wf__Route *r)
{
    const Wf__Label *l = *r->to_label ? wf_label_find(c->signal, r->to_label) : NULL;
    const char *name = *r->to_label ? wf_label_of("", c->signal, r->to_label) : r->to_service;
    const void *to =
        overrides_service(r) && !*name ? (const void *)c->service : service_named(c, name);

    for (size_t i = 0; !to && l && i < l->n_more_values && (c->steps -= WF_ROW_STEPS) >= 0; i++)
        to = service_named(c, l->more_values[i]);
    return wf_service_with_policy(c->db, c->arena, to, r->policy);
}

// Reads and tests the route at that position, or returns NULL. WF_ROUTE_STEPS covers WF_ROUTES_V2_MAX
// routes. Each further route brings its own share, so that the last one is reached.
static const Wf__Route *next_route(struct wf_case *c, sqlite3_stmt *q, int position,
                                   enum wf_match *match)
{
    int64_t before = c->steps;

    if (position >= WF_ROUTES_V2_MAX && before >= 0)
        c->steps += WF_ROUTE_STEPS / WF_ROUTES_V2_MAX;
    const Wf__Route *r = wf_case_next(c, &wf__route__descriptor, q);
    *match = r ? test_route(c, r) : WF_MATCH_NO;
    c->steps = c->steps < before ? c->steps : before;
    return r;
}

sqlite3_stmt *wf_routes_of(struct wf_db *db, const char *service)
{
    return wf_db_query(
        db,
        "SELECT doc FROM routes r CROSS JOIN things t ON kind = ? AND t.name = r.name"
        " WHERE service = ? ORDER BY position, r.name",
        "is", (int64_t)WF__CONFIG_CHANGED__THING_ROUTE, service);
}

// The services that an alert has left.
struct trail {
    const char *left[WF_ROUTE_HOPS_MAX];
    size_t n;
    bool doubt; // an earlier route may have matched
};

static bool has_left(const struct trail *t, const Wf__Service *service)
{
    for (size_t i = 0; i < t->n; i++)
        if (strcmp(t->left[i], service->name) == 0)
            return true;
    return false;
}

// Takes one route of c->service.
static const Wf__Route *take_route(struct wf_case *c, struct trail *t)
{
    const Wf__Route *r, *fallback = NULL;
    const Wf__Service *fallback_to = NULL;
    bool fallback_unsafe = false;
    enum wf_match match;
    sqlite3_stmt *q = wf_routes_of(c->db, c->service->name);

    for (int i = 0; (r = next_route(c, q, i, &match)); i++) {
        if (match == WF_MATCH_NO)
            continue;
        const Wf__Service *to = target_of(c, r);
        t->doubt = t->doubt || match == WF_MATCH_UNKNOWN ||
                   (!to && wf_label_is_cut(c->signal, r->to_label));
        if (!to || has_left(t, to))
            continue;
        // In doubt, a target that can only page through its own routes is the very last resort.
        bool unsafe = t->doubt && !wf_route_can_page(c, to);
        if (unsafe && (!r->use_target_routes || to->shadow))
            continue;
        if (match == WF_MATCH_YES && !unsafe) {
            c->service = to;
            wf_db_done(q);
            return r;
        }
        if (!fallback || (fallback_unsafe && !unsafe)) {
            fallback_unsafe = unsafe;
            fallback = r;
            fallback_to = to;
        }
    }
    if (!fallback || c->steps < 0 || wf_route_can_page(c, c->service))
        return NULL;
    c->service = fallback_to;
    return fallback;
}

const Wf__Route *wf_route_find(struct wf_case *c)
{
    const char *from = c->service->name;
    struct trail t = {.n = 0};
    const Wf__Route *last = take_route(c, &t);
    const Wf__Route *waits = last && last->wait_before_paging ? last : NULL;

    while (last && last->use_target_routes && t.n + 1 < WF_ROUTE_HOPS_MAX && c->steps >= 0 &&
           strcmp(from, c->service->name) != 0) {
        // Each service brings its own steps. If they run out, the alert stays in that service.
        // A quarter of the used ones counts, which bounds the work for many recipients.
        int64_t steps = c->steps;
        t.left[t.n++] = from;
        from = c->service->name;
        c->steps += WF_ROUTE_STEPS;
        const Wf__Route *next = take_route(c, &t);
        c->steps = MAX(steps - (steps + WF_ROUTE_STEPS - c->steps) / 4, 0);
        if (!next)
            break;
        last = next;
        waits = next->wait_before_paging ? next : waits;
    }
    c->service =
        wf_service_with_wait(c->arena, c->service, waits ? waits->wait_before_paging : NULL);
    c->wait_route = waits ? waits->name : NULL;
    return last;
}

#define KEYED_ALERTS                                                                               \
    "SELECT alert FROM routed WHERE service = ?1 AND key = ?2"                                     \
    " UNION ALL SELECT id FROM open_alerts WHERE owner = ?1 AND key = ?2"                          \
    " UNION ALL SELECT alert FROM routed WHERE service = ?1 || '/' || ?2"

int64_t wf_route_open(struct wf_db *db, const char *service, const char *key)
{
    return *key ? wf_db_int(db, 0, KEYED_ALERTS, "ss", service, key) : 0;
}

void wf_route_open_all(struct wf_db *db, const char *service, const char *key,
                       struct wf_keyed_alerts *out)
{
    out->n = *key ? wf_rows_numbers(db, wf_db_query(db, KEYED_ALERTS, "ss", service, key),
                                    out->number, sizeof out->number / sizeof *out->number)
                  : 0;
}

void wf_route_alerts(struct wf_op *op, const char *service, const char *key,
                     struct wf_keyed_alerts *out)
{
    if (op->s->may_have.routes && wf_has_schema(op, WF_SCHEMA_3)) {
        wf_route_open_all(&op->s->db, service, key, out);
        return;
    }
    out->number[0] = wf_route_alert(op, service, key);
    out->n = out->number[0] != 0;
}

int64_t wf_route_alert(struct wf_op *op, const char *service, const char *key)
{
    return (op->s->may_have.routes ? wf_route_open : wf_alert_open)(&op->s->db, service, key);
}

static int64_t room_of(const struct wf_case *c, const Wf__Service *from)
{
    return wf_room_for(c->db, c->arena, c->service, from->name, c->by, c->signal);
}

bool wf_route_reaches_restricted(struct wf_op *op, const Wf__Service *service)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_5) || op->actor->role == WF__ROLE__ADMIN ||
        !wf_restrictions_exist(db))
        return false;
    bool reaches = wf_is_outsider(db, service, op->actor);
    sqlite3_stmt *q = wf_routes_of(db, service->name);
    while (!reaches && wf_db_next(db, q)) {
        const Wf__Route *r = wf_row_doc(db, op->arena, &wf__route__descriptor, q);
        const void *to = r ? wf_thing_find(db, op->arena, &wf_kind_service, r->to_service) : NULL;
        reaches = to ? wf_is_outsider(db, to, op->actor) ||
                           (r->use_target_routes && !wf_caller_owns(op, to))
                     : r && *r->to_label && !wf_caller_owns(op, &service->base);
    }
    wf_db_done(q);
    return reaches;
}

const Wf__Signal *wf_route_add_responders(struct wf_arena *a, const Wf__Service *service,
                                          const Wf__Signal *s)
{
    if (service->n_fixed_responders == 0)
        return s;
    Wf__Signal *copy = wf_arena_alloc(a, sizeof *copy);
    *copy = *s;
    copy->labels = wf_arena_calloc(a, service->n_fixed_responders + s->n_labels, sizeof(void *));
    for (copy->n_labels = 0; copy->n_labels < service->n_fixed_responders; copy->n_labels++) {
        Wf__Label *l = copy->labels[copy->n_labels] = WF_NEW(a, Wf__Label, wf__label__init);
        l->name = "responder";
        l->value = service->fixed_responders[copy->n_labels];
    }
    for (size_t i = 0; i < s->n_labels; i++)
        copy->labels[copy->n_labels++] = s->labels[i];
    return copy;
}

bool wf_route_spares(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                     const Wf__Signal *s, bool anew, size_t ahead)
{
    struct wf_db *db = &op->s->db;

    if (!op->s->may_have.routes ||
        wf_mark(db, WF_MARK_OPEN, service->name, "") + WF_INTAKE_MAX <= WF_ALERTS_OPEN_MAX)
        return false;
    if (!anew && wf_route_open(db, service->name, s->key) != 0)
        return true;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const Wf__Signal *fit = wf_alert_fit(op, wf_route_add_responders(op->arena, service, s));
    int64_t steps = wf_route_steps(fit);
    struct wf_case c = case_of(op, by, service, fit);
    bool leaves = wf_route_find(&c) && strcmp(c.service->name, service->name) != 0 &&
                  room_of(&c, service) > (int64_t)ahead;
    wf_holds_count(op, steps - c.steps);
    wf_arena_back(op->arena, mark);
    return leaves;
}

// True if the routes have chosen another service for an open alert, and that one can page.
static bool takes_over(const struct wf_case *c, const struct wf_alert *a)
{
    return c->steps >= 0 &&
           (!wf_route_same_target(c->service, a->service) ||
            wf_route_shortens_wait(a, c->service)) &&
           (a->m->shadow || !c->service->shadow) &&
           wf_policy_of(c->db, c->arena, c->service)->n_steps > 0;
}

// Asks the table, because may_have.routes differs between nodes once the last route is deleted.
static bool needs_fan_out(const struct wf_case *c, const Wf__Alert *open)
{
    return wf_fans_out(c->signal, open) &&
           ((open && strcmp(open->service, c->service->name) != 0) ||
            wf_db_int(c->db, 0, "SELECT 1 FROM routes WHERE service = ?", "s", c->service->name));
}

static const char *routed_text(struct wf_arena *a, const Wf__Route *r, const Wf__Alert *m,
                               const char *from)
{
    if (strcmp(m->service, from) == 0 && *m->policy)
        return wf_arena_printf(a, "follows the escalation policy %s, chosen by the route %s",
                               r->policy, r->name);
    return wf_arena_printf(a, "came from %s by the route %s", from, r->name);
}

Wf__Alert *wf_route_signal(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                           const Wf__Signal *s)
{
    struct wf_db *db = &op->s->db;
    struct wf_alert a;

    s = wf_route_add_responders(op->arena, service, s);
    if (!op->s->may_have.routes)
        return wf_alert_signal(op, by, service, s);
    Wf__Signal *fit = wf_alert_fit(op, s);
    int64_t steps = wf_route_steps(fit);
    struct wf_case c = case_of(op, by, service, fit);
    struct wf_keyed_alerts keyed;
    wf_route_open_all(db, service->name, s->key, &keyed);
    bool open = keyed.n > 0 && wf_alert_load(op, keyed.number[0], &a) && a.service;
    if (wf_has_schema(op, WF_SCHEMA_3) && (keyed.n > 1 || needs_fan_out(&c, open ? a.m : NULL))) {
        fit->summary = *s->summary ? fit->summary : ""; // a missing summary is no update
        return wf_fan_out(op, by, &c, &keyed);
    }
    if (open && wf_route_keeps(db, a.m, c.signal))
        return wf_alert_signal_to(op, by, a.service, s, a.number);
    const Wf__Route *r = wf_route_find(&c);
    bool leaves = r && strcmp(c.service->name, service->name) != 0;
    bool full = (leaves || open) && room_of(&c, service) <= 0;
    wf_holds_count(op, steps - c.steps);
    if (open && (full || !takes_over(&c, &a)))
        return wf_alert_signal_to(op, by, a.service, s, a.number);
    const Wf__Alert *old = open ? a.m : NULL;
    if (old)
        wf_alert_end(op, &a, &wf_the_pager,
                     wf_arena_printf(op->arena, "it %s, and goes to %s",
                                     a.m->doubted ? "has fired anew" : "is worse now",
                                     c.service->name));
    op->wait_route = full ? NULL : c.wait_route;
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
    } else if (leaves || (r && (*a.m->policy || a.m->wait_before_paging))) {
        wf_alert_note(op, &a, WF__PAGER_ACTION__ROUTED,
                      routed_text(op->arena, r, a.m, service->name));
        wf_db_run(db, "UPDATE open_alerts SET key = '' WHERE id = ?", "i", a.number);
        if (s->key[0] != '\0')
            wf_db_run(db, "REPLACE INTO routed VALUES(?, ?, ?)", "ssi", service->name, s->key,
                      a.number);
    }
    return a.m;
}
