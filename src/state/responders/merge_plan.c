// SPDX-License-Identifier: Apache-2.0
#include "state/responders/merge_plan.h"

#include <string.h>
#include <sys/param.h>

#include "domain/pager/alert_kind.h"
#include "domain/pager/bulletin.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/display_names.h"
#include "state/incident/activity.h"
#include "state/incident/roles.h"
#include "state/incident/tasks.h"
#include "state/alerts/alerts.h"

// --- the plan ---

// The pages that an incident sends by itself, such as the offer of a role, are no requests. Old requests have no kind.
static bool is_request(const Wf__Alert *m)
{
    return wf_alert_is_request(m) || m->kind == WF__ALERT_KIND__UNSPECIFIED;
}

// Reads the open alerts or requests that belong to the incident.
static size_t read_open(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                        enum wf_pager_mark list, Wf__Alert ***out)
{
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT n FROM marks CROSS JOIN open_alerts ON id = n"
                                  " WHERE kind = ? AND name = ? ORDER BY n",
                                  "is", (int64_t)list, inc->id);

    *out = NULL;
    while (wf_db_next(db, q)) {
        Wf__Alert *m = wf_alert_read(db, a, sqlite3_column_int64(q, 0));
        if (m && strcmp(m->incident_id, inc->id) == 0 && (list == WF_MARK_ALERTS || is_request(m)))
            *out = wf_arena_grow(a, *out, n++, m);
    }
    return n;
}

static bool is_unanswered(const Wf__PagedPerson *p)
{
    return p->paged_at && !p->answer && !p->relieved;
}

// An action long before the request is not enough: the person may have gone to bed since. Before schema 10, no earlier
// action counted.
static bool works_in(struct wf_db *db, const Wf__Incident *inc, const Wf__PagedPerson *p)
{
    wf_unix_ms acted = wf_mark(db, WF_MARK_ACTIVE, inc->id, p->user);

    return acted >= wf_timestamp_ms(p->paged_at) ||
           (wf_schema_version(db) >= WF_SCHEMA_10 &&
            wf_active_until(db, inc, p->user) > wf_db_int(db, 0, "SELECT time FROM meta", ""));
}

static void add_joined(struct wf_db *db, struct wf_arena *a, struct wf_merge_plan *plan,
                       const Wf__Alert *request, const Wf__Incident *other)
{
    for (size_t i = 0; i < request->n_people && !request->for_commander; i++) {
        const Wf__PagedPerson *p = request->people[i];
        if (!is_unanswered(p) || !works_in(db, other, p))
            continue;
        struct wf_already_joined *joined = wf_arena_alloc(a, sizeof *joined);
        *joined = (struct wf_already_joined){p->user, wf_alert_number(request->id)};
        plan->joined = wf_arena_grow(a, plan->joined, plan->n_joined++, joined);
    }
}

struct wf_merge_plan wf_merge_plan(struct wf_db *db, struct wf_arena *a,
                                   const Wf__Incident *duplicate, const Wf__Incident *kept)
{
    struct wf_merge_plan plan = {.duplicate = duplicate, .kept = kept};
    size_t open_tasks =
        wf_tasks_without_due_date(db, a, wf_incident_number(duplicate->id), &plan.tasks);
    size_t room = wf_tasks_room(db, wf_incident_number(kept->id));
    Wf__Alert **own;

    plan.n_alerts = read_open(db, a, duplicate, WF_MARK_ALERTS, &plan.alerts);
    plan.n_requests = read_open(db, a, duplicate, WF_MARK_CALLS, &plan.requests);
    plan.n_tasks = MIN(open_tasks, room);
    plan.tasks_left = open_tasks - plan.n_tasks;
    plan.tasks_due =
        wf_tasks_open(db, a, wf_incident_number(duplicate->id), &(Wf__Task **){}) - open_tasks;
    if (kept->resolved_at)
        return plan;
    for (size_t i = 0; i < plan.n_requests; i++)
        add_joined(db, a, &plan, plan.requests[i], kept);
    for (size_t i = 0, n = read_open(db, a, kept, WF_MARK_CALLS, &own); i < n; i++)
        add_joined(db, a, &plan, own[i], duplicate);
    return plan;
}

// --- in words ---

enum { ITEMS_SHOWN = 8, ITEMS_KEPT = 100, TITLE_SHOWN = 80 };

struct description {
    struct wf_db *db;
    struct wf_arena *a;
    const struct wf_merge_plan *plan;
    const char **lines;
    size_t n_lines;
    const char *items[ITEMS_KEPT]; // of the next line
    size_t n_items;
};

static const char *name_of(const struct description *d, const char *user)
{
    return wf_display_name_of(d->db, d->a, "user", user);
}

static void add_item(struct description *d, const char *item)
{
    if (d->n_items < ITEMS_KEPT)
        d->items[d->n_items] = item;
    d->n_items++;
}

static void add_person(struct description *d, const char *user)
{
    const char *name = name_of(d, user);

    for (size_t i = 0; i < MIN(d->n_items, ITEMS_KEPT); i++)
        if (strcmp(d->items[i], name) == 0)
            return;
    add_item(d, name);
}

static void say(struct description *d, const char *line)
{
    d->lines = (const char **)wf_arena_grow(d->a, (void *)d->lines, d->n_lines++, (void *)line);
}

// Says "label: A, B and 3 more." if there are items, and begins a new list.
static void say_list(struct description *d, const char *label)
{
    size_t n = d->n_items;

    if (n > ITEMS_SHOWN) {
        d->items[ITEMS_SHOWN - 1] = wf_arena_printf(d->a, "%zu more", n - (ITEMS_SHOWN - 1));
        n = ITEMS_SHOWN;
    }
    if (n > 0)
        say(d, wf_arena_printf(d->a, "%s: %s.", label, wf_bulletin_list(d->a, d->items, n)));
    d->n_items = 0;
}

static const char *moving(const struct description *d, const char *what)
{
    return wf_arena_printf(d->a, "%s that move to %s", what, d->plan->kept->id);
}

static void describe_alerts(struct description *d)
{
    const struct wf_merge_plan *plan = d->plan;

    for (size_t i = 0; i < plan->n_alerts; i++)
        add_item(d, wf_arena_printf(
                        d->a, "%s (%s)", plan->alerts[i]->id,
                        wf_display_name_of(d->db, d->a, "service", plan->alerts[i]->service)));
    say_list(d, moving(d, "Open alerts"));
    if (plan->n_alerts > 0 && plan->kept->resolved_at)
        say(d, "Alerts that stay open page again: resolve them if the problem is over.");
}

static bool has_joined(const struct wf_merge_plan *plan, const Wf__Alert *request, const char *user)
{
    for (size_t i = 0; i < plan->n_joined; i++)
        if (plan->joined[i]->request == wf_alert_number(request->id) &&
            strcmp(plan->joined[i]->user, user) == 0)
            return true;
    return false;
}

static void describe_unanswered(struct description *d)
{
    const struct wf_merge_plan *plan = d->plan;

    for (size_t i = 0; i < plan->n_requests; i++)
        for (size_t k = 0; k < plan->requests[i]->n_people; k++) {
            const Wf__PagedPerson *p = plan->requests[i]->people[k];
            if (is_unanswered(p) && !has_joined(plan, plan->requests[i], p->user))
                add_person(d, p->user);
        }
    say_list(d,
             plan->kept->resolved_at
                 ? wf_arena_printf(d->a, "No longer paged, because %s is resolved", plan->kept->id)
                 : wf_arena_printf(d->a, "Still paged, now to join %s", plan->kept->id));
    for (size_t i = 0; i < plan->n_joined; i++)
        add_person(d, plan->joined[i]->user);
    say_list(d, "No longer paged, because they have already joined");
}

static void describe_responders(struct description *d)
{
    const struct wf_merge_plan *plan = d->plan;

    for (size_t i = 0; i < plan->duplicate->n_roles; i++)
        if (*plan->duplicate->roles[i]->holder)
            add_person(d, plan->duplicate->roles[i]->holder);
    for (size_t i = 0; i < plan->n_requests; i++)
        for (size_t k = 0; k < plan->requests[i]->n_people; k++) {
            const Wf__PagedPerson *p = plan->requests[i]->people[k];
            if (!p->relieved &&
                (p->answer == WF__ANSWER__ACKNOWLEDGE || p->answer == WF__ANSWER__SNOOZE))
                add_person(d, p->user);
        }
    say_list(d,
             plan->kept->resolved_at ? "Responders who can stand down" : moving(d, "Responders"));
}

static void describe_tasks(struct description *d)
{
    const struct wf_merge_plan *plan = d->plan;

    for (size_t i = 0; i < plan->n_tasks; i++) {
        const Wf__Task *t = plan->tasks[i];
        const char *title = wf_arena_cut(d->a, t->title, TITLE_SHOWN);
        add_item(d, wf_arena_printf(d->a, "\"%s%s\" (%s)", title,
                                    strcmp(title, t->title) != 0 ? "..." : "",
                                    *t->owner ? name_of(d, t->owner) : "unassigned"));
    }
    say_list(d, moving(d, "Open tasks"));
    if (plan->tasks_left > 0)
        say(d, wf_arena_printf(d->a, "Open tasks that stay in %s, because %s is full: %zu.",
                               plan->duplicate->id, plan->kept->id, plan->tasks_left));
    if (plan->tasks_due > 0)
        say(d, wf_arena_printf(d->a, "Open action items that stay with the post-mortem of %s: %zu.",
                               plan->duplicate->id, plan->tasks_due));
}

static void describe_roles(struct description *d)
{
    const Wf__Incident *duplicate = d->plan->duplicate, *kept = d->plan->kept;

    for (size_t i = 0; i < duplicate->n_roles; i++) {
        const Wf__RoleAssignment *r = duplicate->roles[i];
        if (r->offer)
            add_item(d,
                     wf_arena_printf(d->a, "%s to %s", wf_role_label(d->a, (int)r->role, r->group),
                                     name_of(d, r->offer->to)));
    }
    say_list(d, "Offers of roles that are withdrawn");
    if (!kept->resolved_at)
        say(d, wf_arena_printf(d->a, "The roles of %s end. %s commands %s.", duplicate->id,
                               name_of(d, kept->commander), kept->id));
}

size_t wf_merge_plan_describe(struct wf_db *db, struct wf_arena *a,
                              const struct wf_merge_plan *plan, const char ***out)
{
    struct description d = {.db = db, .a = a, .plan = plan};

    describe_alerts(&d);
    describe_tasks(&d);
    describe_responders(&d);
    describe_unanswered(&d);
    describe_roles(&d);
    if (plan->duplicate->visibility && !plan->kept->visibility &&
        plan->n_tasks + plan->n_requests > 0)
        say(&d, wf_arena_printf(a, "%s is not quiet, so its chat channel can show what moves.",
                                plan->kept->id));
    *out = d.lines;
    return d.n_lines;
}

const char *wf_merge_plan_summary(struct wf_arena *a, const struct wf_merge_plan *plan)
{
    const struct {
        size_t n;
        const char *noun;
    } counts[] = {{plan->n_alerts, "alert"},
                  {plan->n_requests, "responder request"},
                  {plan->n_tasks, "task"}};
    const char *parts[sizeof counts / sizeof *counts];
    size_t n = 0;

    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++)
        if (counts[i].n > 0)
            parts[n++] = wf_arena_printf(a, "%zu %s%s", counts[i].n, counts[i].noun,
                                         counts[i].n == 1 ? "" : "s");
    return n > 0 ? wf_bulletin_list(a, parts, n) : "";
}
