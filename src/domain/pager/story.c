// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/story.h"

#include <strings.h>
#include <sys/param.h>

#include "domain/pager/outage_times.h"
#include "proto/arena.h"

#define UPDATED_TEXT "The affected components have been updated."
#define MERGED_TEXT  "Another incident was merged into this one. " UPDATED_TEXT

// --- names ---------------------------------------------------------------------------------------

const char **wf_components_current(const Wf__Site *site, struct wf_arena *a, const char **names,
                                   size_t n)
{
    if (!site || site->n_renamed_groups == 0)
        return names;
    const char **current = (const char **)wf_arena_calloc(a, n + 1, sizeof(char *));
    for (size_t i = 0; i < n; i++)
        current[i] = wf_site_current_name(site, names[i]);
    return current;
}

void wf_site_own_groups(const Wf__Site *site, struct wf_arena *a, Wf__Bulletin *b)
{
    const char **own = (const char **)wf_arena_calloc(a, b->n_groups + 1, sizeof *own);
    const char **named = wf_components_current(site, a, b->groups, b->n_groups);
    size_t n = 0;

    for (size_t i = 0; site && i < site->n_groups && n < b->n_groups; i++)
        if (wf_group_place(named, b->n_groups, site->groups[i]) < b->n_groups)
            own[n++] = site->groups[i];
    b->groups = own;
    b->n_groups = n;
}

static void append(struct wf_arena *a, const char ***names, size_t *n, const char *name)
{
    *names = (const char **)wf_arena_grow(a, (void *)*names, (*n)++, (void *)name);
}

void wf_states_add(struct wf_arena *a, Wf__ComponentStates *states, enum wf_impact impact,
                   const char *name)
{
    if (impact == WF_IMPACT_DEGRADED)
        append(a, &states->degraded, &states->n_degraded, name);
    else if (impact == WF_IMPACT_PARTIAL)
        append(a, &states->partial_outage, &states->n_partial_outage, name);
    else if (impact == WF_IMPACT_MAJOR)
        append(a, &states->major_outage, &states->n_major_outage, name);
}

// Returns the states that the post itself has set, under the components' current names.
static Wf__ComponentStates own_states(const Wf__Site *site, struct wf_arena *a,
                                      const Wf__Bulletin *b)
{
    Wf__ComponentStates own = WF__COMPONENT_STATES__INIT;

    if (!b->states)
        return own;
    own = *b->states;
    own.degraded = wf_components_current(site, a, own.degraded, own.n_degraded);
    own.partial_outage = wf_components_current(site, a, own.partial_outage, own.n_partial_outage);
    own.major_outage = wf_components_current(site, a, own.major_outage, own.n_major_outage);
    own.operational = wf_components_current(site, a, own.operational, own.n_operational);
    return own;
}

// --- one post after another ----------------------------------------------------------------------

static Wf__Bulletin *copy_of(struct wf_arena *a, const Wf__Bulletin *b)
{
    Wf__Bulletin *copy = wf_arena_alloc(a, sizeof *copy);

    *copy = *b;
    return copy;
}

// Gives a post the states that it inherits from the derived bulletin that its author saw, which may be NULL.
static void inherit(const Wf__Site *site, struct wf_arena *a, Wf__Bulletin *b,
                    const Wf__Bulletin *before)
{
    const Wf__ComponentStates *earlier = before && before->level != 0 ? before->states : NULL;

    if (site)
        wf_site_own_groups(site, a, b);
    if (!b->states && !earlier)
        return;
    Wf__ComponentStates own = own_states(site, a, b);
    // If its components have recovered or are deleted, the incident is no worse than it was posted.
    if (b->n_groups == 0) {
        if (earlier && own.n_degraded + own.n_partial_outage + own.n_major_outage == 0)
            b->states = before->states;
        return;
    }
    if (earlier && before->n_groups == 0)
        earlier = NULL;
    b->states = wf_arena_message(a, &wf__component_states__descriptor);
    for (size_t i = 0; i < b->n_groups; i++) {
        enum wf_impact impact = wf_states_impact(&own, b->groups[i]);
        if (impact == WF_IMPACT_NONE)
            impact = wf_states_impact(earlier, b->groups[i]);
        wf_states_add(a, b->states, impact, b->groups[i]);
    }
}

const Wf__Bulletin *wf_author_saw(const Wf__Site *site, struct wf_arena *a,
                                  const Wf__AuthorView *view)
{
    Wf__Bulletin *b = wf_arena_message(a, &wf__bulletin__descriptor);

    b->level = view->level_before;
    b->groups = view->groups;
    b->n_groups = view->n_groups;
    b->states = view->states;
    inherit(site, a, b, NULL);
    return b;
}

// --- posts that have not seen each other ---------------------------------------------------------

struct component {
    const char *name;
    wf_unix_ms decided;           // by the latest post that set its state, or removed it
    wf_unix_ms lowered;           // by the latest post that lowered its default state
    bool is_stated;               // its state is no default
    wf_unix_ms shown[WF_IMPACTS]; // when a post last showed it in each state since then, or 0
};

struct history {
    const Wf__Site *site;
    struct wf_arena *a;
    struct component **components;
    size_t n;
    wf_unix_ms resolved;
};

static enum wf_impact impact_in(const Wf__Bulletin *b, const char *name)
{
    return b ? wf_bulletin_impact(b, name) : WF_IMPACT_NONE;
}

static struct component *component(struct history *h, const char *name)
{
    for (size_t i = 0; i < h->n; i++)
        if (strcasecmp(h->components[i]->name, name) == 0)
            return h->components[i];
    struct component *c = wf_arena_calloc(h->a, 1, sizeof *c);
    c->name = name;
    h->components = (struct component **)wf_arena_grow(h->a, (void *)h->components, h->n++, c);
    return c;
}

// Records a post that took the story from `before`, which may be NULL, to `after`, as its author saw it.
static void record(struct history *h, const Wf__Bulletin *stored, const Wf__Bulletin *before,
                   const Wf__Bulletin *after)
{
    Wf__ComponentStates own = own_states(h->site, h->a, stored);
    bool saw_all = !stored->view; // whatever the clocks say
    wf_unix_ms at = saw_all ? stored->at_ms : stored->view->at_ms;

    if (saw_all)
        h->resolved = MIN(h->resolved, at);
    for (size_t i = 0; before && i < before->n_groups; i++)
        component(h, before->groups[i]);
    for (size_t i = 0; i < after->n_groups; i++)
        component(h, after->groups[i]);
    for (size_t i = 0; i < own.n_operational; i++)
        component(h, own.operational[i]);
    for (size_t i = 0; i < h->n; i++) {
        struct component *c = h->components[i];
        enum wf_impact impact = impact_in(after, c->name);
        bool states = wf_states_impact(&own, c->name) != WF_IMPACT_NONE;
        bool removes =
            (impact == WF_IMPACT_NONE && impact_in(before, c->name) != WF_IMPACT_NONE) ||
            wf_group_place(own.operational, own.n_operational, c->name) < own.n_operational;
        // A lower default state does not overrule a state that was set without the author's knowledge.
        bool lowers = impact < impact_in(before, c->name) && (saw_all || !c->is_stated);
        bool decides = states || removes || lowers;
        if (!saw_all && at < MAX(MAX(c->decided, h->resolved), states || removes ? 0 : c->lowered))
            continue;
        c->decided = states || removes ? at : MIN(c->decided, at);
        c->lowered = lowers ? at : c->lowered;
        c->is_stated = decides ? states : c->is_stated;
        for (int k = 0; k < WF_IMPACTS; k++)
            if (saw_all || (decides && c->shown[k] <= at))
                c->shown[k] = 0;
        c->shown[impact] = MAX(c->shown[impact], at);
    }
}

static bool has_set(const Wf__Bulletin *b, const char *name, enum wf_impact impact)
{
    return b && wf_states_impact(b->states, name) == impact;
}

// Gives b the worst state that still stands for each component. `other` is what b adds to `before`; both may be NULL.
static void combine(const struct history *h, Wf__Bulletin *b, const Wf__Bulletin *before,
                    const Wf__Bulletin *other)
{
    b->n_groups = 0;
    b->groups = NULL;
    b->states = NULL;
    enum wf_impact usual = wf_bulletin_impact(b, NULL);
    b->states = wf_arena_message(h->a, &wf__component_states__descriptor);
    for (size_t i = 0; i < h->n; i++) {
        const struct component *c = h->components[i];
        enum wf_impact impact = WF_IMPACT_MAJOR;
        while (impact != WF_IMPACT_NONE && c->shown[impact] == 0)
            impact--;
        if (impact == WF_IMPACT_NONE)
            continue;
        append(h->a, &b->groups, &b->n_groups, c->name);
        if (impact != usual || has_set(before, c->name, impact) || has_set(other, c->name, impact))
            wf_states_add(h->a, b->states, impact, c->name);
    }
    if (h->site)
        wf_site_own_groups(h->site, h->a, b);
    if (b->n_groups > 0)
        return;
    // Without components, the story has one state for the whole page.
    bool replaces = other && other->n_groups == 0 &&
                    (!b->components_only || impact_in(other, NULL) > impact_in(before, NULL));
    const Wf__Bulletin *whole = replaces ? other : before;
    b->states = whole ? whole->states : NULL;
    if (b->components_only)
        b->level = whole ? whole->level : WF__STORY_LEVEL__UNSPECIFIED;
}

// --- the story -----------------------------------------------------------------------------------

bool wf_bulletin_is_relative(const Wf__Bulletin *b)
{
    return b->level != 0 &&
           (b->view || b->components_only || b->kind == WF__BULLETIN_KIND__POST_MORTEM);
}

static Wf__Bulletin *derive_one(struct history *h, const struct wf_story_entry *e,
                                const Wf__Bulletin *before, bool keeps_history)
{
    const Wf__Bulletin *stored = e->stored, *other = e->merged;
    Wf__Bulletin *b = copy_of(h->a, stored);

    if (b->level == 0) {
        inherit(h->site, h->a, b, before);
        h->n = 0;
        h->resolved = b->kind == WF__BULLETIN_KIND__MERGED ? h->resolved : b->at_ms;
        return b;
    }
    if (b->kind == WF__BULLETIN_KIND__POST_MORTEM && before) {
        b->groups = before->groups;
        b->n_groups = before->n_groups;
        b->states = before->states;
        return b;
    }
    if (!b->view && !b->components_only) {
        inherit(h->site, h->a, b, before);
        if (keeps_history)
            record(h, stored, before, b);
        return b;
    }
    for (size_t i = 0; other && i < other->n_groups; i++) {
        struct component *c = component(h, other->groups[i]);
        c->shown[impact_in(other, c->name)] = b->at_ms;
        c->is_stated |= has_set(other, c->name, impact_in(other, c->name));
    }
    if (b->view) {
        const Wf__Bulletin *saw = wf_author_saw(h->site, h->a, b->view);
        Wf__Bulletin *posted = copy_of(h->a, stored);
        posted->level = b->view->level;
        inherit(h->site, h->a, posted, saw);
        record(h, stored, saw, posted);
        other = posted;
    }
    combine(h, b, before, other);
    return b;
}

static bool changes_a_state(const struct history *h, const Wf__Bulletin *before,
                            const Wf__Bulletin *b)
{
    for (size_t i = 0; i < h->n; i++)
        if (impact_in(before, h->components[i]->name) != impact_in(b, h->components[i]->name))
            return true;
    return impact_in(before, NULL) != impact_in(b, NULL);
}

const Wf__Bulletin *wf_story_derive(const Wf__Site *site, struct wf_arena *a,
                                    const struct wf_story_entry *entries, size_t n,
                                    struct wf_story *shown)
{
    Wf__Bulletin **posts = (Wf__Bulletin **)wf_arena_calloc(a, n + 1, sizeof *posts);
    const Wf__Bulletin *before = NULL, *written = NULL;
    struct history h = {.site = site, .a = a};
    bool keeps_history = false; // most stories have only ordinary posts
    size_t first = n;

    for (size_t i = 0; i < n; i++)
        keeps_history |= entries[i].stored->view || entries[i].stored->components_only;
    for (size_t i = n; i-- > 0;) {
        Wf__Bulletin *b = derive_one(&h, &entries[i], before, keeps_history);
        if (b->components_only) {
            b->body = b->merged_story != 0 ? MERGED_TEXT : UPDATED_TEXT;
            b->next_ms = before ? before->next_ms : 0;
        } else {
            wf_bulletin_say_new_times(a, b);
            written = b;
        }
        if (!b->components_only || changes_a_state(&h, before, b))
            posts[--first] = b;
        before = b;
    }
    *shown = (struct wf_story){.posts = (const Wf__Bulletin **)posts + first, .n = n - first};
    shown->unposted = wf_outage_apply_times(a, posts + first, n - first);
    if (!written || written == before)
        return before;
    Wf__Bulletin *now = copy_of(a, written);
    now->level = before->level;
    now->groups = before->groups;
    now->n_groups = before->n_groups;
    now->states = before->states;
    return now;
}
