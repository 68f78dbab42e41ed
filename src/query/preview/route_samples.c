// SPDX-License-Identifier: Apache-2.0
#include "query/preview/route_samples.h"

#include <string.h>

#include "base/assert.h"
#include "base/limits/previews.h"
#include "domain/pager/match/labels.h"
#include "query/preview/losses.h"
#include "query/preview/sample_labels.h"

struct searcher {
    struct wf_survey_diff *c;
    const struct wf_sample_search *search;
    struct wf_arena arena;
    GHashTable *pairs; // digests of the pairs of chains that alerts have taken
    GHashTable *taken; // see taken_key()
    GQueue unvaried;   // alerts that have taken a new pair
    size_t samples, route_tests;
};

// --- what becomes of one alert ---

struct outcome {
    GArray *was, *is, *pairs;       // as in struct wf_routed_sample
    GPtrArray *tested;              // routes, some of them twice
    GHashTable *routes;             // those in the chains
    const Wf__Route *left, *gained; // the first changed route before and after, or NULL
    bool differs;                   // some chain is only on one side
};

static void outcome_clear(struct outcome *o)
{
    g_array_unref(o->was);
    g_array_unref(o->is);
    g_array_unref(o->pairs);
    g_ptr_array_unref(o->tested);
    g_hash_table_unref(o->routes);
}
#define SCOPED_OUTCOME __attribute__((cleanup(outcome_clear))) struct outcome

static const struct wf_route_chain *chain_at(const GArray *chains, unsigned i)
{
    return &g_array_index(chains, struct wf_route_chain, i);
}

static bool is_same_chain(const struct wf_route_chain *a, const struct wf_route_chain *b)
{
    return memcmp(a->routes, b->routes, sizeof a->routes) == 0 &&
           strcmp(a->to.service, b->to.service) == 0;
}

// Returns the chain's position in the list, or the list's length.
static unsigned find_chain(const GArray *chains, const struct wf_route_chain *chain)
{
    unsigned i = 0;

    while (i < chains->len && !is_same_chain(chain_at(chains, i), chain))
        i++;
    return i;
}

// A chain that applies on one side has its hours on the other side too, so no chain behind it applies there.
static void list_pairs(struct outcome *o)
{
    unsigned *in_was = g_new(unsigned, o->is->len);

    for (unsigned k = 0; k < o->is->len; k++)
        in_was[k] = find_chain(o->was, chain_at(o->is, k));
    for (unsigned i = 0; i < o->was->len; i++) {
        unsigned in_is = find_chain(o->is, chain_at(o->was, i));
        for (unsigned k = 0; k <= in_is && k < o->is->len; k++) {
            struct wf_chain_pair pair = {chain_at(o->was, i), chain_at(o->is, k)};
            if (in_was[k] < i)
                continue;
            g_array_append_val(o->pairs, pair);
            o->differs |= k != in_is;
        }
    }
    g_free(in_was);
    WF_ASSERT(o->pairs->len > 0);
}

// Adds the routes of the chains to the set. Returns the first that is changed, or NULL.
static const Wf__Route *note_routes(const struct searcher *s, const GArray *chains,
                                    GHashTable *routes)
{
    const Wf__Route *changed = NULL;

    for (unsigned i = 0; i < chains->len; i++) {
        const struct wf_route_chain *chain = chain_at(chains, i);
        for (size_t k = 0; k < chain->n_routes; k++)
            g_hash_table_add(routes, (void *)chain->routes[k]);
        changed = changed ? changed : wf_first_changed_route(s->c, chain);
    }
    return changed;
}

static struct outcome route_alert(struct searcher *s, const struct wf_sample_alert *alert)
{
    struct outcome o = {.pairs = g_array_new(false, false, sizeof(struct wf_chain_pair)),
                        .tested = g_ptr_array_new(),
                        .routes = g_hash_table_new(NULL, NULL)};

    o.was = wf_route_chains(&s->arena, s->c->before, s->search->from, alert, o.tested);
    o.is = wf_route_chains(&s->arena, s->c->after, s->search->to, alert, o.tested);
    o.left = note_routes(s, o.was, o.routes);
    o.gained = note_routes(s, o.is, o.routes);
    list_pairs(&o);
    s->route_tests += o.tested->len + o.pairs->len;
    return o;
}

// --- what is known so far ---

// False if an earlier alert with that origin has taken each of the sample's pairs.
static bool note_pairs(struct searcher *s, const struct wf_routed_sample *sample,
                       const char *origin)
{
    bool any = false;

    for (unsigned i = 0; i < sample->pairs->len; i++) {
        const struct wf_chain_pair *pair = &g_array_index(sample->pairs, struct wf_chain_pair, i);
        // Behind other chains, a pair applies only outside their hours.
        const ptrdiff_t behind =
            (pair->was - chain_at(sample->was, 0)) + (pair->is - chain_at(sample->is, 0));
        g_autoptr(GChecksum) digest = g_checksum_new(G_CHECKSUM_MD5);
        g_checksum_update(digest, (const void *)pair->was, sizeof *pair->was);
        g_checksum_update(digest, (const void *)pair->is, sizeof *pair->is);
        g_checksum_update(digest, (const void *)origin, -1);
        g_checksum_update(digest, (const void *)&behind, sizeof behind);
        g_checksum_update(digest, (const void *)&sample->minor, sizeof sample->minor);
        any |= g_hash_table_add(s->pairs, g_strdup(g_checksum_get_string(digest)));
    }
    return any;
}

// Stands for: an alert has taken the route r together with the changed routes of that outcome. Further alerts of that kind
// would only combine unchanged routes, in very many ways.
static char *taken_key(const struct outcome *o, const Wf__Route *r)
{
    return g_strdup_printf("%p %p %p", (void *)o->left, (void *)o->gained, (void *)r);
}

static bool is_taken(const struct searcher *s, const struct outcome *o, const Wf__Route *r)
{
    g_autofree char *key = taken_key(o, r);
    bool differs_by_service = o->differs && !o->left && !o->gained; // a name or a key has moved

    return !differs_by_service && g_hash_table_contains(s->taken, key);
}

// --- the search ---

static bool may_go_on(const struct searcher *s)
{
    return s->samples < WF_PREVIEW_SAMPLES_MAX && s->route_tests < WF_PREVIEW_ROUTE_TESTS_MAX &&
           !s->c->limit->over(s->c->limit->ctx);
}

// If the alert takes a new pair of chains, visits and keeps it, and returns true. Alerts that get past a route by
// different labels have different origins: each of them may be the only one that can match a later route.
static bool try_alert(struct searcher *s, const struct wf_sample_alert *alert, const char *origin)
{
    SCOPED_OUTCOME o = route_alert(s, alert);
    bool minor = strcmp(wf_label_of("", &alert->signal, "severity"), "critical") != 0;
    const struct wf_routed_sample sample = {alert, o.was, o.is, o.pairs, minor};
    GHashTableIter routes;
    void *route;

    s->samples++;
    if (!note_pairs(s, &sample, origin))
        return false;
    g_hash_table_iter_init(&routes, o.routes);
    while (!minor && g_hash_table_iter_next(&routes, &route, NULL))
        g_hash_table_add(s->taken, taken_key(&o, route));
    s->search->visit(s->search->ctx, &sample);
    struct wf_sample_alert *kept = wf_arena_alloc(&s->arena, sizeof *kept);
    *kept = *alert;
    g_queue_push_tail(&s->unvaried, kept);
    return true;
}

// Tries the alert with what it needs to take the route. name is for a route by label, or NULL.
static void try_matching(struct searcher *s, struct wf_sample_alert alert,
                         struct wf_sampled_route r, size_t choice, const char *name)
{
    struct wf_arena_mark mark = wf_arena_here(&s->arena);

    if (name)
        wf_sample_add_label(&s->arena, &alert, r.route->to_label, name);
    if (!wf_sample_make_match(&s->arena, &alert, r, choice) || !try_alert(s, &alert, ""))
        wf_arena_back(&s->arena, mark);
}

// Tries the alert with a value that fails one of the route's matchers.
static void try_failing(struct searcher *s, struct wf_sample_alert alert, struct wf_sampled_route r,
                        size_t matcher, size_t choice)
{
    struct wf_arena_mark mark = wf_arena_here(&s->arena);
    g_autofree char *origin = g_strdup_printf("%p %zu %zu", (void *)r.route, matcher, choice);

    if (!wf_sample_make_fail(&s->arena, &alert, r, matcher, choice) ||
        !try_alert(s, &alert, origin))
        wf_arena_back(&s->arena, mark);
}

// Tries the alerts for which the route decides otherwise.
static void vary_for_route(struct searcher *s, const struct wf_sample_alert *alert,
                           const struct outcome *o, const Wf__Route *route)
{
    const Wf__Service *service = wf_service_in(s->c->after, route->service);
    const struct wf_sampled_route r = {
        route, service ? service : wf_service_in(s->c->before, route->service)};
    const GPtrArray *names = s->search->names;
    bool takes = g_hash_table_contains(o->routes, route);

    if (!takes && is_taken(s, o, route))
        return;
    if (*route->to_label && !wf_label_find(&alert->signal, route->to_label))
        for (unsigned i = 0; i < names->len && may_go_on(s); i++)
            try_matching(s, *alert, r, 0, names->pdata[i]);
    for (size_t choice = 0, n = wf_route_count_choices(route); choice < n && may_go_on(s);
         choice++) {
        for (size_t i = 0; takes && i < wf_route_count_matchers(route); i++)
            try_failing(s, *alert, r, i, choice);
        if (!takes)
            try_matching(s, *alert, r, choice, NULL);
    }
}

static void vary(struct searcher *s, const struct wf_sample_alert *alert)
{
    SCOPED_OUTCOME o = route_alert(s, alert);
    g_autoptr(GHashTable) done = g_hash_table_new(NULL, NULL);

    for (unsigned i = 0; i < o.tested->len && may_go_on(s); i++)
        if (g_hash_table_add(done, o.tested->pdata[i]))
            vary_for_route(s, alert, &o, o.tested->pdata[i]);
}

void wf_search_samples(struct wf_survey_diff *c, const struct wf_sample_search *search)
{
    g_autoptr(GHashTable) pairs = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GHashTable) taken = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct searcher s = {c, search, .pairs = pairs, .taken = taken, .unvaried = G_QUEUE_INIT};
    struct wf_sample_alert unlabelled = {.signal = WF__SIGNAL__INIT};

    wf_arena_init_sure(&s.arena);
    unlabelled.signal.severity = WF__ALERT_SEVERITY__CRITICAL;
    try_alert(&s, &unlabelled, "");
    while (!g_queue_is_empty(&s.unvaried) && may_go_on(&s))
        vary(&s, g_queue_pop_head(&s.unvaried));
    g_queue_clear(&s.unvaried);
    wf_arena_free(&s.arena);
}
