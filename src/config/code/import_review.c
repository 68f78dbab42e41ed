// SPDX-License-Identifier: Apache-2.0
// Reports where an imported setup pages differently although every field was carried over, and
// where it exceeds the limits of a cluster.
#include "config/code/importer.h"
#include "domain/pager/capacity.h"

// True if there are times at which the step has nobody to page, or may have nobody.
static bool can_be_empty(struct wf_importer *im, const Wf__PolicyStep *step)
{
    const struct wf_section *teams = wf_setup_section(im->s, &wf__team__descriptor);
    for (size_t i = 0; i < step->n_schedules; i++)
        if (!g_hash_table_contains(im->with_gaps, step->schedules[i]))
            return false;
    for (size_t i = 0; i < step->n_teams; i++) {
        const struct wf_item *team = g_hash_table_lookup(teams->named, step->teams[i]);
        if (((const Wf__Team *)team->m)->n_members > 0)
            return false;
    }
    return step->n_users + step->n_managers_of == 0;
}

static void review_policy(struct wf_importer *im, const Wf__Policy *p, bool empty_steps_waited)
{
    size_t empty = 0;
    im->about = wf_arena_printf(im->a, "policy %s", p->name);
    for (size_t i = 0; i < p->n_steps; i++) {
        if (!can_be_empty(im, p->steps[i]))
            continue;
        empty++;
        if (empty_steps_waited && i + 1 < p->n_steps)
            wf_import_remark(im,
                             "when step %zu has nobody on call, step %zu pages at once instead of "
                             "after its delay",
                             i + 1, i + 2);
    }
    if (p->n_steps == 0)
        wf_import_remark(im, "it has no steps");
    else if (empty == p->n_steps)
        wf_import_remark(im, "when no step has anybody on call, an urgent alert pages the "
                             "service's owner, and the cluster's admins if that fails; before, "
                             "it paged nobody. Set the service's support hours to prevent this");
}

void wf_import_review(struct wf_importer *im, bool empty_steps_waited)
{
    const GPtrArray *policies = wf_setup_section(im->s, &wf__policy__descriptor)->items;
    for (unsigned i = 0; i < policies->len; i++) {
        const struct wf_item *item = policies->pdata[i];
        review_policy(im, (const Wf__Policy *)item->m, empty_steps_waited);
    }
    for (const struct wf_section *c = im->s->sections; c < im->s->sections + im->s->n; c++) {
        unsigned max = (unsigned)wf_capacity_of((Wf__ConfigChanged__ThingCase)c->number);
        im->about = "";
        if (c->list_method && c->items->len > max)
            wf_import_to_do(im,
                            "the dump has %u %s, but a cluster holds at most %u: remove some "
                            "before you apply it",
                            c->items->len, c->name, max);
    }
}
