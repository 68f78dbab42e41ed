// SPDX-License-Identifier: Apache-2.0
#include "state/preview/route_samples.h"

#include <string.h>

#include "base/limits/previews.h"
#include "domain/pager/match/labels.h"
#include "proto/arena.h"
#include "state/preview/losses.h"

struct searcher {
    struct wf_survey_diff *c;
    const struct wf_sample_search *search;
    struct wf_arena arena;
    GHashTable *outcomes; // of the alerts so far
    GQueue unvaried;      // alerts with a new outcome
    size_t tried;
};

// --- labels for a matcher ---

// One matcher of a route, which is on a label or on a line of the details.
struct condition {
    Wf__Route alone; // the route with only this matcher
    struct wf_matcher matcher;
    const Wf__Service *service;
};

static size_t count_conditions(const Wf__Route *r)
{
    return r->n_matchers + r->n_detail_matchers;
}

static bool read_condition(const struct searcher *s, const Wf__Route *r, size_t i,
                           struct condition *out)
{
    bool on_details = i >= r->n_matchers;
    const Wf__Service *service = wf_service_in(s->c->after, r->service);

    out->service = service ? service : wf_service_in(s->c->before, r->service);
    out->alone = (Wf__Route){.name = ""};
    out->alone.matchers = out->alone.detail_matchers =
        on_details ? &r->detail_matchers[i - r->n_matchers] : &r->matchers[i];
    out->alone.n_matchers = !on_details;
    out->alone.n_detail_matchers = on_details;
    return !wf_matcher_read(*out->alone.matchers, &out->matcher);
}

static bool holds(struct searcher *s, const struct wf_sample_alert *alert,
                  const struct condition *condition)
{
    return wf_sample_matches(&s->arena, alert, condition->service, &condition->alone);
}

static void add_label(struct wf_arena *a, Wf__Signal *signal, const char *name, const char *value)
{
    Wf__Label *l = wf_arena_message(a, &wf__label__descriptor);

    l->name = wf_arena_text(a, name);
    l->value = wf_arena_text(a, value);
    signal->labels = wf_arena_grow(a, signal->labels, signal->n_labels++, l);
}

static bool has_value(struct searcher *s, const Wf__Signal *signal,
                      const struct condition *condition)
{
    const char *name = condition->matcher.name;

    if (condition->alone.n_matchers > 0)
        return wf_label_find(signal, name) != NULL;
    return strstr(signal->details, wf_arena_printf(&s->arena, "\n%s: ", name)) != NULL;
}

// Gives the alert that value, if the condition then has the wanted result.
static bool try_value(struct searcher *s, struct wf_sample_alert *alert,
                      const struct condition *condition, const char *value, bool wanted)
{
    struct wf_sample_alert changed = *alert;
    const char *name = condition->matcher.name;

    if (condition->alone.n_matchers > 0)
        add_label(&s->arena, &changed.signal, name, value);
    else
        changed.signal.details =
            wf_arena_printf(&s->arena, "%s\n%s: %s", alert->signal.details, name, value);
    if (holds(s, &changed, condition) != wanted)
        return false;
    *alert = changed;
    return true;
}

// Returns the number of values that the matcher offers: those between the bars of a pattern such as db|web.
static size_t count_values(const struct wf_matcher *m)
{
    size_t n = 1;

    for (const char *c = m->value; m->pattern && *c; c++)
        n += *c == '|';
    return n;
}

// Gives the alert a value for which the condition has the wanted result: the matcher's value with that number, or
// its last, or an unrelated value. A pattern such as db.* matches its own text.
static bool choose_value(struct searcher *s, struct wf_sample_alert *alert,
                         const struct condition *condition, size_t number, bool wanted)
{
    const struct wf_matcher *m = &condition->matcher;
    g_auto(GStrv) values = g_strsplit(m->value, "|", m->pattern ? 0 : 1);
    const char *own = *values ? values[MIN(number, g_strv_length(values) - 1)] : "";

    return try_value(s, alert, condition, own, wanted) ||
           try_value(s, alert, condition, "other", wanted);
}

// Adds labels until the route matches. False if it contradicts those that the alert has.
static bool make_match(struct searcher *s, struct wf_sample_alert *alert, const Wf__Route *r,
                       size_t number)
{
    struct condition condition;
    bool assumed = false;

    for (size_t i = 0; i < count_conditions(r); i++) {
        if (!read_condition(s, r, i, &condition))
            return false;
        if (holds(s, alert, &condition))
            continue;
        if (has_value(s, &alert->signal, &condition))
            return false;
        assumed |= !choose_value(s, alert, &condition, number, true);
    }
    if (assumed && alert->assumed_route)
        return false;
    if (assumed)
        alert->assumed_route = r->name;
    return true;
}

// --- the search ---

static bool is_minor(const struct wf_sample_alert *alert)
{
    return strcmp(wf_label_of("", &alert->signal, "severity"), "critical") != 0;
}

static bool may_go_on(const struct searcher *s)
{
    return s->tried < WF_PREVIEW_SAMPLES_MAX && !s->c->limit->over(s->c->limit->ctx);
}

// Routes the alert. If the outcome is new, visits and keeps the alert, and returns true.
static bool try_alert(struct searcher *s, const struct wf_sample_alert *alert)
{
    g_autoptr(GArray) was = wf_route_chains(&s->arena, s->c->before, s->search->from, alert, NULL);
    g_autoptr(GArray) is = wf_route_chains(&s->arena, s->c->after, s->search->to, alert, NULL);
    const struct wf_routed_sample sample = {alert, was, is, is_minor(alert)};
    const size_t head[] = {was->len, sample.minor};
    GByteArray *outcome = g_byte_array_new();

    s->tried++;
    g_byte_array_append(outcome, (void *)head, sizeof head);
    g_byte_array_append(outcome, (void *)was->data, was->len * g_array_get_element_size(was));
    g_byte_array_append(outcome, (void *)is->data, is->len * g_array_get_element_size(is));
    if (!g_hash_table_add(s->outcomes, g_byte_array_free_to_bytes(outcome)))
        return false;
    s->search->visit(s->search->ctx, &sample);
    g_queue_push_tail(&s->unvaried,
                      memcpy(wf_arena_alloc(&s->arena, sizeof *alert), alert, sizeof *alert));
    return true;
}

// Tries the alert with what it needs to take the route. name is for a route by label, or NULL.
static void try_matching(struct searcher *s, const struct wf_sample_alert *alert,
                         const Wf__Route *r, size_t number, const char *name)
{
    struct wf_arena_mark mark = wf_arena_here(&s->arena);
    struct wf_sample_alert changed = *alert;

    if (name)
        add_label(&s->arena, &changed.signal, r->to_label, name);
    if (!make_match(s, &changed, r, number) || !try_alert(s, &changed))
        wf_arena_back(&s->arena, mark);
}

// Tries the alert with a value that breaks the condition.
static void try_breaking(struct searcher *s, const struct wf_sample_alert *alert,
                         const struct condition *condition, size_t number)
{
    struct wf_arena_mark mark = wf_arena_here(&s->arena);
    struct wf_sample_alert changed = *alert;

    if (has_value(s, &alert->signal, condition) || !holds(s, alert, condition) ||
        !choose_value(s, &changed, condition, number, false) || !try_alert(s, &changed))
        wf_arena_back(&s->arena, mark);
}

// Tries the alerts for which the route decides otherwise.
static void vary_for_route(struct searcher *s, const struct wf_sample_alert *alert,
                           const Wf__Route *r)
{
    const GPtrArray *names = s->search->names;
    struct condition condition;
    size_t n_values = 1;

    for (size_t i = 0; i < count_conditions(r) && read_condition(s, r, i, &condition); i++) {
        size_t n = count_values(&condition.matcher);
        for (size_t number = 0; number < n; number++)
            try_breaking(s, alert, &condition, number);
        n_values = MAX(n_values, n);
    }
    if (*r->to_label && !wf_label_find(&alert->signal, r->to_label))
        for (unsigned i = 0; i < names->len && may_go_on(s); i++)
            try_matching(s, alert, r, 0, names->pdata[i]);
    for (size_t number = 0; number < n_values; number++)
        try_matching(s, alert, r, number, NULL);
}

static void vary(struct searcher *s, const struct wf_sample_alert *alert)
{
    g_autoptr(GPtrArray) tested = g_ptr_array_new();
    g_autoptr(GHashTable) done = g_hash_table_new(NULL, NULL);

    g_array_unref(wf_route_chains(&s->arena, s->c->before, s->search->from, alert, tested));
    g_array_unref(wf_route_chains(&s->arena, s->c->after, s->search->to, alert, tested));
    for (unsigned i = 0; i < tested->len && may_go_on(s); i++)
        if (g_hash_table_add(done, tested->pdata[i]))
            vary_for_route(s, alert, tested->pdata[i]);
}

void wf_search_samples(struct wf_survey_diff *c, const struct wf_sample_search *search)
{
    g_autoptr(GHashTable) outcomes =
        g_hash_table_new_full(g_bytes_hash, g_bytes_equal, (GDestroyNotify)g_bytes_unref, NULL);
    struct searcher s = {c, search, .outcomes = outcomes, .unvaried = G_QUEUE_INIT};
    struct wf_sample_alert unlabelled = {.signal = WF__SIGNAL__INIT};

    wf_arena_init_sure(&s.arena);
    unlabelled.signal.severity = WF__ALERT_SEVERITY__CRITICAL;
    try_alert(&s, &unlabelled);
    while (!g_queue_is_empty(&s.unvaried) && may_go_on(&s))
        vary(&s, g_queue_pop_head(&s.unvaried));
    g_queue_clear(&s.unvaried);
    wf_arena_free(&s.arena);
}
