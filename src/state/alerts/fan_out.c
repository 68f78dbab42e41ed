// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/fan_out.h"

#include <string.h>

#include "domain/pager/match/labels.h"
#include "state/core/db/rows.h"
#include "state/escalation/escalation.h"
#include "state/alerts/ledger.h"
#include "state/services/restriction.h"
#include "state/services/service.h"
#include "state/degraded/spooled.h"

struct open_alerts {
    size_t n;
    struct wf_alert all[WF_RECIPIENTS_MAX + 1];
};

static const Wf__Label *recipients_of(const Wf__Signal *s)
{
    const Wf__Label *l = wf_recipients_label(s);

    return l ? l : wf_label_find(s, "responder");
}

static bool lists(const Wf__Alert *m, const char *label, const char *recipient)
{
    const Wf__Label *l = wf_label_find(m->signal, label);

    return l && wf_label_has(l, recipient);
}

bool wf_fans_out(const Wf__Signal *s, const Wf__Alert *open)
{
    const Wf__Label *l = recipients_of(s);

    return l && (l->n_more_values > 0 || (open && !lists(open, l->name, l->value)));
}

const Wf__Signal *wf_branch_signal(const struct wf_case *c, const struct wf_branch *b)
{
    Wf__Signal *s = wf_arena_alloc(c->arena, sizeof *s);
    Wf__Label *own = wf_arena_alloc(c->arena, sizeof *own);

    *own = b->recipients;
    *s = *c->signal;
    s->labels = wf_arena_calloc(c->arena, s->n_labels, sizeof *s->labels);
    for (size_t i = 0; i < s->n_labels; i++)
        s->labels[i] =
            strcmp(c->signal->labels[i]->name, own->name) == 0 ? own : c->signal->labels[i];
    return s;
}

// --- planning ---

static struct wf_branch *branch_at(struct wf_branches *plan, const Wf__Service *service)
{
    for (size_t i = 0; i < plan->n; i++)
        if (wf_route_same_target(plan->all[i].service, service))
            return &plan->all[i];
    return NULL;
}

// Like branch_at(). Recipients who share an alert get the shortest of their waits.
static struct wf_branch *join_branch(struct wf_branches *plan, const struct wf_branch *b)
{
    struct wf_branch *same = branch_at(plan, b->service);

    if (same && wf_service_wait_ms(b->service) < wf_service_wait_ms(same->service)) {
        same->service = b->service;
        same->wait_route = b->wait_route;
        same->route = b->route ? b->route : same->route;
    }
    return same;
}

static bool is_full(const struct wf_case *c, const Wf__Service *service)
{
    return wf_room_for(c->db, c->arena, service, c->service->name, c->by, c->signal) <= 0;
}

// A recipient stays with its open alert, unless the repeat is worse: the rule of state/alert_rules/route.h.
static const Wf__Service *served_by(const struct open_alerts *open, const struct wf_case *c,
                                    const Wf__Label *recipient)
{
    for (size_t i = 0; i < open->n; i++) {
        const Wf__Alert *m = open->all[i].m;
        if (lists(m, recipient->name, recipient->value) && wf_route_keeps(c->db, m, c->signal))
            return open->all[i].service;
    }
    return NULL;
}

// Moves a branch with one recipient to the service that the routes choose. Returns a doubt, or NULL.
static const char *route_branch(struct wf_case *c, const Wf__Label *list, struct wf_branch *b)
{
    struct wf_case one = *c;
    struct wf_branch seen = *b;
    const char *json;

    if (wf_recipients_start(list) > 0) { // routes for the list's JSON text keep working
        json = wf_arena_printf(c->arena, "[\"%s\"]", b->recipients.value);
        seen.recipients.more_values = &json;
        seen.recipients.n_more_values = 1;
    }
    one.signal = wf_branch_signal(c, &seen);
    const Wf__Route *r = wf_route_find(&one);
    c->steps = one.steps;
    if (c->steps < 0)
        return "the routes take too long to match";
    if (!r || (wf_route_same_target(one.service, c->service) && !r->wait_before_paging))
        return NULL;
    if (is_full(c, one.service))
        return wf_arena_printf(c->arena, "%s has too many open alerts", one.service->name);
    b->service = one.service;
    b->route = r;
    b->wait_route = one.wait_route;
    return NULL;
}

// The first service gets no alert of its own if it is full, or has no policy.
static void drop_dead_end(struct wf_case *c, struct wf_branches *plan)
{
    struct wf_branch *home = branch_at(plan, c->service);

    if (!home || plan->n == 1 ||
        (!is_full(c, c->service) && (c->service->shadow || wf_route_can_page(c, c->service))))
        return;
    plan->doubt =
        wf_arena_printf(c->arena, "no route takes %s%s, and %s cannot page",
                        wf_arena_cut(c->arena, home->recipients.value, WF_NAME_MAX),
                        home->recipients.n_more_values > 0 ? " and others" : "", c->service->name);
    *home = plan->all[--plan->n];
}

// Routes each recipient of a further list, such as teams beside responders, together with the
// recipients of one branch. Adds a branch for each service that the plan does not reach yet.
static void plan_further(struct wf_case *c, const Wf__Label *list, const struct wf_branch *with,
                         size_t n_open, struct wf_branches *plan)
{
    struct wf_case narrowed = *c;

    narrowed.signal = wf_branch_signal(c, with);
    for (size_t i = wf_recipients_start(list); i <= list->n_more_values && narrowed.steps >= 0;
         i++) {
        struct wf_branch b = {.service = c->service, .recipients = *list};
        b.recipients.value = wf_label_value(list, i);
        b.recipients.n_more_values = 0;
        b.recipients.cut = false;
        narrowed.steps -= WF_ROW_STEPS + (int64_t)c->signal->n_labels;
        const char *doubt = route_branch(&narrowed, list, &b);
        plan->doubt = doubt ? doubt : plan->doubt;
        b.recipients.cut = list->cut;
        if (join_branch(plan, &b) || (!b.route && n_open > 0))
            continue;
        if (n_open + plan->n < WF_RECIPIENTS_MAX)
            plan->all[plan->n++] = b;
        else
            plan->doubt = "it has too many recipients";
    }
    c->steps = narrowed.steps;
}

static void make_plan(struct wf_case *c, const struct open_alerts *open, struct wf_branches *plan)
{
    const Wf__Label *l = recipients_of(c->signal);
    size_t routed = open->n; // so that one key never has more alerts than wf_keyed_alerts holds

    *plan = (struct wf_branches){.n = 0};
    for (size_t i = l ? wf_recipients_start(l) : 0; l && i <= l->n_more_values; i++) {
        struct wf_branch b = {.service = c->service, .recipients = *l};
        b.recipients.value = wf_label_value(l, i);
        b.recipients.n_more_values = 0;
        b.recipients.cut = false;
        const Wf__Service *served = served_by(open, c, &b.recipients);
        const char *doubt = served                         ? NULL
                            : routed++ < WF_RECIPIENTS_MAX ? route_branch(c, l, &b)
                                                           : "it has too many recipients";
        plan->doubt = doubt ? doubt : plan->doubt;
        b.service = served ? served : b.service;
        b.recipients.cut = l->cut;
        struct wf_branch *same = join_branch(plan, &b);
        if (same) {
            same->recipients.more_values[same->recipients.n_more_values++] = b.recipients.value;
        } else if (plan->n <= WF_RECIPIENTS_MAX) {
            b.recipients.more_values =
                wf_arena_calloc(c->arena, l->n_more_values + 1, sizeof(char *));
            plan->all[plan->n++] = b;
        }
    }
    if (l && plan->n == 1)
        plan->all[0].recipients = *l;
    for (size_t i = 0, n = plan->n; i < c->signal->n_labels; i++) {
        const Wf__Label *list = c->signal->labels[i];
        for (size_t k = 0; k < n && list != l && wf_label_lists_recipients(list); k++)
            plan_further(c, list, &plan->all[k], open->n, plan);
    }
    drop_dead_end(c, plan);
}

void wf_fan_out_plan(struct wf_case *c, struct wf_branches *out)
{
    make_plan(c, &(struct open_alerts){.n = 0}, out);
}

// --- opening and repeating ---

// A spooled item's id is the provisional number of one alert. A further alert gets a number that
// every node derives alike, so that its pages and acknowledgements are merged, too.
static Wf__Alert *signal_further(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                                 const Wf__Signal *s, int64_t number)
{
    const Wf__SpoolItem *item = op->spooled;
    uint8_t hash[WF_HASH_SIZE];
    struct wf_hash h;

    if (!item)
        return wf_alert_signal_to(op, by, service, s, number);
    wf_hash_init(&h);
    wf_hash_u64(&h, item->id);
    const char *policy = wf_service_routed_policy(op, service);
    wf_hash_update(&h, service->name, strlen(service->name) + (*policy != '\0'));
    wf_hash_update(&h, policy, strlen(policy));
    wf_hash_final(&h, hash);
    struct wf_reader r = wf_reader_of(hash, sizeof hash);
    Wf__SpoolItem further = *item;
    further.id = WF_PROVISIONAL + wf_get_u64(&r) % (9 * WF_PROVISIONAL);
    wf_db_run(&op->s->db, "INSERT OR IGNORE INTO spooled VALUES(?, ?, 0, 0)", "ii",
              (int64_t)further.id, further.at_ms);
    op->spooled = &further;
    Wf__Alert *m = wf_alert_signal_to(op, by, service, s, number);
    op->spooled = item;
    return m;
}

static void record_new(struct wf_op *op, const struct wf_case *c, const struct wf_branches *plan,
                       const struct wf_branch *b, Wf__Alert *m)
{
    struct wf_alert a = {.number = wf_alert_number(m->id), .m = m};
    const char *others = "";

    if (b->route) {
        wf_alert_note(op, &a, WF__PAGER_ACTION__ROUTED,
                      wf_arena_printf(op->arena, "came from %s by the route %s", c->service->name,
                                      b->route->name));
        wf_db_run(c->db, "UPDATE open_alerts SET key = '' WHERE id = ?", "i", a.number);
        if (*c->signal->key)
            wf_db_run(c->db, "REPLACE INTO routed VALUES(? || '/' || ?, ?, ?)", "sssi",
                      c->service->name, c->signal->key, m->id, a.number);
    }
    for (size_t i = 0; i < plan->n && strlen(others) < WF_SUMMARY_MAX; i++)
        if (&plan->all[i] != b)
            others = wf_arena_printf(op->arena, "%s%s%s", others, *others ? ", " : "",
                                     plan->all[i].service->name);
    if (*others)
        wf_alert_note(op, &a, WF__PAGER_ACTION__LINKED,
                      wf_arena_printf(op->arena,
                                      "has other recipients, who have their own alerts in %s",
                                      others));
    if (plan->doubt)
        wf_alert_note(
            op, &a, WF__PAGER_ACTION__UNMATCHED,
            wf_arena_printf(op->arena, "is not routed to every recipient: %s", plan->doubt));
}

// Takes the service's alert out of the list, and returns its number; 0 if there is none. An open
// alert keeps its wait, or ends in favour of a new alert that waits less.
static int64_t take_open(struct wf_op *op, struct open_alerts *open, const Wf__Service **service)
{
    for (size_t i = 0; i < open->n; i++) {
        struct wf_alert a = open->all[i];
        if (!wf_route_same_target(a.service, *service))
            continue;
        open->all[i] = open->all[--open->n];
        if (wf_route_shortens_wait(&a, *service) && wf_alert_load(op, a.number, &a)) {
            wf_alert_end(
                op, &a, &wf_the_pager,
                wf_arena_printf(op->arena, "it is worse now, and goes to %s", a.service->name));
            return 0;
        }
        *service = a.service;
        return a.number;
    }
    return 0;
}

Wf__Alert *wf_fan_out(struct wf_op *op, const Wf__Actor *by, struct wf_case *c,
                      const struct wf_keyed_alerts *keyed)
{
    struct open_alerts open = {.n = 0};
    struct wf_branches plan;
    int64_t steps = c->steps;
    Wf__Alert *first = NULL;

    for (size_t i = 0; i < keyed->n; i++) {
        struct wf_alert *a = &open.all[open.n];
        if (!wf_alert_load(op, keyed->number[i], a) || !a->service)
            continue;
        open.n++;
    }
    make_plan(c, &open, &plan);
    wf_holds_count(op, steps - c->steps);
    for (struct wf_branch *b = plan.all; b < plan.all + plan.n; b++) {
        int64_t number = take_open(op, &open, &b->service);
        op->wait_route = number == 0 ? b->wait_route : NULL;
        Wf__Alert *m = (first ? signal_further : wf_alert_signal_to)(
            op, by, b->service, wf_branch_signal(c, b), number);
        if (number == 0)
            record_new(op, c, &plan, b, m);
        first = first ? first : m;
    }
    for (size_t i = 0; i < open.n; i++) { // their recipients are no longer named
        Wf__Alert *m =
            wf_alert_signal_to(op, by, open.all[i].service, c->signal, open.all[i].number);
        first = first ? first : m;
    }
    return first ? first : wf_alert_signal(op, by, c->service, c->signal);
}
