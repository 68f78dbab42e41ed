// SPDX-License-Identifier: Apache-2.0
#include "query/preview/sample_labels.h"

#include <string.h>

#include "domain/pager/match/labels.h"
#include "proto/arena.h"

// One matcher of a route, which is on a label or on a line of the details.
struct condition {
    Wf__Route alone; // a route with only this matcher
    struct wf_matcher matcher;
    const Wf__Service *service;
};

size_t wf_route_count_matchers(const Wf__Route *r)
{
    return r->n_matchers + r->n_detail_matchers;
}

static bool read_condition(struct wf_sampled_route from, size_t i, struct condition *out)
{
    const Wf__Route *r = from.route;
    bool on_details = i >= r->n_matchers;
    const char **text = on_details ? &r->detail_matchers[i - r->n_matchers] : &r->matchers[i];

    out->service = from.service;
    out->alone = (Wf__Route){.name = "",
                             .matchers = text,
                             .n_matchers = !on_details,
                             .detail_matchers = text,
                             .n_detail_matchers = on_details};
    return !wf_matcher_read(*text, &out->matcher);
}

size_t wf_route_count_choices(const Wf__Route *r)
{
    struct condition condition;
    size_t most = 1;

    for (size_t i = 0; i < wf_route_count_matchers(r); i++) {
        size_t n = 1;
        if (read_condition((struct wf_sampled_route){.route = r}, i, &condition) &&
            condition.matcher.pattern)
            for (const char *c = condition.matcher.value; *c; c++)
                n += *c == '|';
        most = MAX(most, n);
    }
    return most;
}

void wf_sample_add_label(struct wf_arena *a, struct wf_sample_alert *alert, const char *name,
                         const char *value)
{
    Wf__Label *l = wf_arena_message(a, &wf__label__descriptor);

    l->name = wf_arena_text(a, name);
    l->value = wf_arena_text(a, value);
    alert->signal.labels = wf_arena_grow(a, alert->signal.labels, alert->signal.n_labels++, l);
}

static bool holds(struct wf_arena *a, const struct wf_sample_alert *alert,
                  const struct condition *condition)
{
    return wf_sample_matches(a, alert, condition->service, &condition->alone);
}

static bool has_value(struct wf_arena *a, const struct wf_sample_alert *alert,
                      const struct condition *condition)
{
    const char *name = condition->matcher.name;

    if (condition->alone.n_matchers > 0)
        return wf_label_find(&alert->signal, name) != NULL;
    return strstr(alert->signal.details, wf_arena_printf(a, "\n%s: ", name)) != NULL;
}

// Gives the alert that value, if the condition then has the wanted result.
static bool try_value(struct wf_arena *a, struct wf_sample_alert *alert,
                      const struct condition *condition, const char *value, bool wanted)
{
    struct wf_sample_alert changed = *alert;
    const char *name = condition->matcher.name;

    if (condition->alone.n_matchers > 0)
        wf_sample_add_label(a, &changed, name, value);
    else
        changed.signal.details =
            wf_arena_printf(a, "%s\n%s: %s", alert->signal.details, name, value);
    if (holds(a, &changed, condition) != wanted)
        return false;
    *alert = changed;
    return true;
}

// Tries the chosen alternative of the matcher, or its last, and then an unrelated value. A pattern such as db.* matches
// its own text.
static bool choose_value(struct wf_arena *a, struct wf_sample_alert *alert,
                         const struct condition *condition, size_t choice, bool wanted)
{
    const struct wf_matcher *m = &condition->matcher;
    g_auto(GStrv) values = g_strsplit(m->value, "|", m->pattern ? 0 : 1);
    const char *own = *values ? values[MIN(choice, g_strv_length(values) - 1)] : "";

    return try_value(a, alert, condition, own, wanted) ||
           try_value(a, alert, condition, "other", wanted);
}

bool wf_sample_make_match(struct wf_arena *a, struct wf_sample_alert *alert,
                          struct wf_sampled_route r, size_t choice)
{
    struct condition condition;
    bool assumed = false;

    for (size_t i = 0; i < wf_route_count_matchers(r.route); i++) {
        if (!read_condition(r, i, &condition))
            return false;
        if (holds(a, alert, &condition))
            continue;
        if (has_value(a, alert, &condition))
            return false;
        assumed |= !choose_value(a, alert, &condition, choice, true);
    }
    if (assumed && alert->assumed_route)
        return false;
    if (assumed)
        alert->assumed_route = r.route->name;
    return true;
}

bool wf_sample_make_fail(struct wf_arena *a, struct wf_sample_alert *alert,
                         struct wf_sampled_route r, size_t matcher, size_t choice)
{
    struct condition condition;

    return read_condition(r, matcher, &condition) && !has_value(a, alert, &condition) &&
           choose_value(a, alert, &condition, choice, false);
}
