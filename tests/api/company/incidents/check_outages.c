// SPDX-License-Identifier: Apache-2.0
// Guarantee D: a component gets better only through a later post about it, an edit, a withdrawal or the incident's
// resolution. If an outage reappears from a server that was cut off, both commanders are paged.
#include <string.h>

#include "history.h"

static struct {
    bool affected[COMPONENTS];                 // on the cluster's page
    const struct action *ended_by[COMPONENTS]; // the last time
    int returned, ended;
} cluster;

void outages_open(void)
{
    memset(&cluster, 0, sizeof cluster);
    cluster.returned = -1;
}

static bool names(const char *const *list, size_t n, int component)
{
    while (n-- > 0)
        if (g_str_equal(list[n], component_names[component]))
            return true;
    return false;
}

// Returns the impact that a post states, or -1.
static int stated_impact(const Wf__ComponentStates *s, int component)
{
    return !s                                                         ? -1
           : names(s->major_outage, s->n_major_outage, component)     ? MAJOR_OUTAGE
           : names(s->partial_outage, s->n_partial_outage, component) ? PARTIAL_OUTAGE
           : names(s->degraded, s->n_degraded, component)             ? DEGRADED
           : names(s->operational, s->n_operational, component)       ? OPERATIONAL
                                                                      : -1;
}

// Returns the least impact that the action has told customers of.
static enum impact posted_impact(const struct action *a, int component)
{
    const Wf__PostStatusRequest *post = AS(a, PostStatus, post_status);

    if (!post || a->before->resolved_at)
        return OPERATIONAL;
    int stated = stated_impact(post->states, component);
    if (stated >= 0)
        return (enum impact)stated;
    return names(post->component_groups, post->n_component_groups, component) ? DEGRADED
                                                                              : OPERATIONAL;
}

// True if a person, by that action, may have improved what the post says of the component.
static bool overrules(const struct action *a, const struct action *post, int component)
{
    const Wf__PostStatusRequest *later = a->at > post->at ? AS(a, PostStatus, post_status) : NULL;
    const Wf__EditStatusPostRequest *edit = AS(a, EditStatusPost, edit_status_post);
    const Wf__WithdrawStatusPostRequest *withdrawal =
        AS(a, WithdrawStatusPost, withdraw_status_post);

    if (a->resolves)
        return !knew_of(post, a);
    if (edit && knew_of(a, post))
        return edit->states || edit->n_component_groups > 0;
    if (edit)
        return a->at > post->at && stated_impact(edit->states, component) >= 0;
    if (withdrawal)
        return withdrawal->number == post->number && knew_of(a, post);
    if (!later)
        return false;
    return later->kind == WF__STATUS_KIND__RESOLVED || stated_impact(later->states, component) >= 0;
}

static bool counts_on(int side, const struct action *a)
{
    return a->known_at[side] <= seen.now && !a->lost && a->incident >= 0 &&
           !history.incidents[a->incident].lost;
}

static bool still_stands(int side, const struct action *post, int component)
{
    // A restore gives the post's own server another state, which may reject it before the cluster does.
    if (post->known_at[CLUSTER] == NEVER && history.restored_at > post->at &&
        may_have_lost_access(post))
        return false;
    EACH_ACTION (a)
        if (counts_on(side, a) && are_related(a, post) && overrules(a, post, component))
            return false;
    return true;
}

static const char *kind_of(const struct action *post, const char *cause)
{
    const Wf__Incident *now = history.incidents[post->incident].now;
    bool handed_over = post->side != CLUSTER && now && g_str_equal(cause, "spool") &&
                       now->command_epoch != post->before->command_epoch;
    g_autofree char *kind = g_strdup_printf("D/improved-by-%s", handed_over ? "handoff" : cause);

    return g_intern_string(kind);
}

static void follow_cluster(void)
{
    for (int c = 0; c < COMPONENTS; c++) {
        bool affected = history.pages[CLUSTER].impact[c] != OPERATIONAL;
        if (cluster.affected[c] && !affected)
            cluster.ended_by[c] = history.actions->pdata[history.actions->len - 1];
        cluster.affected[c] = affected;
    }
}

void check_status_page(int side, const char *cause)
{
    static const char *const impacts[] = {"operational", "degraded", "a partial outage",
                                          "a major outage"};
    const struct status_page *page = &history.pages[side];

    if (!page->available)
        return;
    EACH_ACTION (post)
        for (int c = 0; c < COMPONENTS && counts_on(side, post); c++) {
            if (post->reported || page->impact[c] >= posted_impact(post, c) ||
                !still_stands(side, post, c))
                continue;
            post->reported = true;
            violate(kind_of(post, cause), "%s shows %s as %s, but %s has said that it is %s",
                    side_names[side], component_names[c], impacts[page->impact[c]], post->marker,
                    impacts[posted_impact(post, c)]);
        }
    if (side == CLUSTER)
        follow_cluster();
}

// Returns the commanders who have ended the outage: several incidents may have shared it.
static const char *ending_commanders(const struct action *last, int component, int64_t cut_at)
{
    g_autoptr(GString) all = g_string_new(survivor_of(last->incident)->commander);

    EACH_ACTION (post) {
        const Wf__Incident *inc =
            posted_impact(post, component) ? survivor_of(post->incident) : NULL;
        if (inc && time_of(inc->resolved_at) > cut_at)
            g_string_append_printf(all, " %s", inc->commander);
    }
    return g_intern_string(all->str);
}

// Pages the commanders of the incidents whose posts were just merged. One of them has brought the outage back.
static void expect_pages(int side, int component, const struct action *ending, const char *enders)
{
    g_autoptr(GString) commanders = g_string_new("");
    incident_set returning = 0;
    int returned = -1;

    EACH_ACTION (a)
        if (a->side == side && a->known_at[CLUSTER] == seen.now && !a->lost && *a->url) {
            returning |= BIT(a->incident);
            returned = returned < 0 || posted_impact(a, component) ? a->incident : returned;
            g_string_append_printf(commanders, "%s ", survivor_of(a->incident)->commander);
        }
    if (returned < 0) {
        violate("D/returns-without-post", "no post of %s explains its outage", side_names[side]);
        return;
    }
    expect_page("D/returns-unnoticed", g_strchomp(commanders->str), returned);
    expect_page("D/returns-unnoticed", enders, returned);
    cluster.returned = returning == BIT(returned) ? returned : -1;
    cluster.ended = ending->incident;
}

void check_returned_outages(int side, int64_t cut_at, const struct status_page *before)
{
    g_autoptr(GString) enders = g_string_new("");
    const struct action *last = NULL;
    int component = 0;

    for (int c = 0; c < COMPONENTS; c++) {
        const struct action *ending = cluster.ended_by[c];
        if (before->impact[c] == OPERATIONAL && cluster.affected[c] && ending &&
            ending->side == CLUSTER && ending->incident >= 0 &&
            ending->at > MAX(cut_at, history.restored_at)) {
            g_string_append_printf(enders, "%s ", ending_commanders(ending, c, cut_at));
            last = ending;
            component = c;
        }
    }
    if (last)
        expect_pages(side, component, last, g_strchomp(enders->str));
}

bool take_returned_outage(int *returned, int *ended)
{
    const Wf__Incident *duplicate = survivor_of(*returned = cluster.returned);
    const Wf__Incident *other = survivor_of(*ended = cluster.ended);

    cluster.returned = -1;
    return duplicate && other && !duplicate->resolved_at && other->resolved_at &&
           !duplicate->visibility && !other->visibility &&
           !(incidents_posted_in(history.pages[CLUSTER].open_entries) &
             history.incidents[*ended].family);
}
