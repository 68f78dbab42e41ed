// SPDX-License-Identifier: Apache-2.0
#include "config/code/import_routes.h"

#include <string.h>

enum { DAY_S = 86400, POSITION_STEP = 10 };

const Wf__Service *wf_import_suppressed(struct wf_importer *im, const Wf__Service *owner)
{
    const char *id = wf_arena_printf(im->a, "%s-suppressed", owner->name), *about = im->about;
    Wf__Service *s = wf_import_find(im, &wf__service__descriptor, id);
    if (!s)
        s = wf_import_service(im, id, id);
    s->never_urgent = true; // or the operators would be told that it has no steps
    s->team = owner->team;
    s->owner_team = owner->owner_team;
    im->about = about;
    return s;
}

static void set_target(struct wf_rule_list *l, Wf__Route *r, struct wf_rule_action action)
{
    if (action.suppress) {
        r->to_service = wf_import_suppressed(l->im, l->service)->name;
        return;
    }
    if (action.wait_s > 0)
        r->wait_before_paging =
            wf_import_seconds(l->im, "the wait before paging", action.wait_s, 1, DAY_S);
    r->policy = action.policy ? action.policy : "";
    r->use_target_routes = action.to != NULL;
    if (action.to)
        r->to_service = action.to->name;
    else if (!*r->policy && !r->wait_before_paging)
        r->to_service = l->service->name;
}

// Returns NULL if the alternative exceeds a route's limits.
static Wf__Route *route_of(struct wf_arena *a, const struct wf_alternative *when)
{
    Wf__Route *r = wf_arena_message(a, &wf__route__descriptor);
    size_t bytes = 0;
    r->matchers = wf_arena_calloc(a, WF_MATCHERS_MAX, sizeof *r->matchers);
    r->detail_matchers = wf_arena_calloc(a, WF_MATCHERS_MAX, sizeof *r->detail_matchers);
    for (size_t i = 0; i < when->n; i++) {
        bytes += strlen(when->matchers[i]);
        if (when->on_details[i])
            r->detail_matchers[r->n_detail_matchers++] = when->matchers[i];
        else
            r->matchers[r->n_matchers++] = when->matchers[i];
    }
    if (bytes > WF_MATCHERS_BYTES || !wf_import_hours(a, when->minutes, &r->hours, &r->n_hours))
        return NULL;
    r->time_zone = r->n_hours > 0 ? when->zone : "";
    return r;
}

// Returns why the rule is left out, or NULL.
static const char *add_routes(struct wf_rule_list *l, const char *title,
                              struct wf_import_condition when, struct wf_rule_action action)
{
    struct wf_arena *a = l->im->a;
    size_t n = l->n;
    if (when.unsupported)
        return wf_arena_printf(a, "routes do not support %s", when.unsupported);
    if (action.suppress && l->incomplete)
        return "it could suppress the alerts of an earlier rule that is left out or narrowed";
    if (action.suppress && when.wider)
        return "it could suppress more alerts than before";
    for (size_t i = 0; i < when.n; i++) {
        if (when.any[i].minutes && !memchr(when.any[i].minutes, true, WF_WEEK_MINUTES))
            continue;
        if (n == WF_ROUTES_MAX)
            return wf_arena_printf(a, "a service has at most %d routes", WF_ROUTES_MAX);
        Wf__Route *r = l->routes[n++] = route_of(a, &when.any[i]);
        if (!r)
            return "its conditions or hours exceed the limits of a route";
        r->display_name = *title ? title : "rule";
        set_target(l, r, action);
    }
    l->n = n;
    return NULL;
}

void wf_rule_list_add(struct wf_rule_list *l, const char *title, struct wf_import_condition when,
                      struct wf_rule_action action)
{
    const char *policy = action.policy ? action.policy : action.to ? action.to->policy : "";
    const char *why = add_routes(l, title, when, action);
    if (!l->first_policy && *policy && !action.suppress)
        l->first_policy = policy;
    if ((why || when.narrower) && !action.suppress)
        l->incomplete = true;
    if (why)
        wf_import_remark(l->im, "the routing rule \"%s\" is left out: %s", title, why);
}

static bool changes_nothing(const Wf__Route *r, const Wf__Service *s)
{
    return !*r->policy && strcmp(r->to_service, s->name) == 0;
}

void wf_rule_list_finish(struct wf_rule_list *l, struct wf_rule_action rest)
{
    struct wf_importer *im = l->im;
    Wf__Service *s = l->service;
    const char *about = im->about;
    if (!*s->policy && rest.to)
        s->policy = rest.to->policy;
    if (!*s->policy && l->first_policy && (!l->only_routes || l->incomplete))
        s->policy = l->first_policy;
    if (l->n == 0 && rest.wait_s > 0 && !rest.to && !rest.suppress) {
        s->wait_before_paging = wf_import_seconds(im, "wait_before_paging", rest.wait_s, 1, DAY_S);
        rest.wait_s = 0;
    }
    if (rest.to || rest.policy || rest.wait_s > 0 ||
        (rest.suppress && (*s->policy || l->notifies_nobody)))
        wf_rule_list_add(l, "default", wf_when_constant(true), rest);
    if (l->incomplete && *s->policy)
        wf_import_remark(im, "alerts that match no route follow the escalation policy %s",
                         s->policy);
    while (l->n > 0 && changes_nothing(l->routes[l->n - 1], s))
        l->n--;
    for (size_t i = 0; i < l->n; i++) {
        Wf__Route *draft = l->routes[i];
        Wf__Route *r =
            wf_import_new(im, &wf__route__descriptor, "",
                          wf_arena_printf(im->a, "%s: %s", s->name, draft->display_name));
        draft->name = r->name;
        draft->display_name = r->display_name;
        *r = *draft;
        r->service = s->name;
        r->owner_team = s->owner_team;
        r->position = POSITION_STEP * ((uint32_t)i + 1);
    }
    im->about = about;
}
