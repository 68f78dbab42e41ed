// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/still_affected.h"

#include "base/limits/state.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/incident/incident.h"
#include "state/status_page/components.h"
#include "state/status_page/shown.h"
#include "state/status_page/site.h"
#include "state/status_page/status.h"
#include "state/status_page/stories.h"

static void append(struct wf_arena *a, const char ***names, size_t *n, const char *name)
{
    *names = (const char **)wf_arena_grow(a, (void *)*names, (*n)++, (void *)name);
}

static bool is_operational(const Wf__Site *site, const Wf__ComponentStates *s, const char *name)
{
    return s && wf_component_is_listed(site, s->operational, s->n_operational, name);
}

static bool has_state(const Wf__Site *site, const Wf__ComponentStates *s, const char *name)
{
    return s && (is_operational(site, s, name) ||
                 wf_component_is_listed(site, s->degraded, s->n_degraded, name) ||
                 wf_component_is_listed(site, s->partial_outage, s->n_partial_outage, name) ||
                 wf_component_is_listed(site, s->major_outage, s->n_major_outage, name));
}

static Wf__ComponentStates *copy_of(struct wf_arena *a, const Wf__ComponentStates *states)
{
    return states ? wf_arena_clone(a, &states->base)
                  : wf_arena_message(a, &wf__component_states__descriptor);
}

// Appends the earlier components that are missing. A name that the status page does not have may be a typo, and is
// dropped.
static void keep_listed(const Wf__Site *site, struct wf_arena *a, const char *const *earlier,
                        size_t n_earlier, const Wf__ComponentStates *states, const char ***names,
                        size_t *n)
{
    for (size_t i = 0; i < n_earlier && *n < WF_LIST_MAX; i++)
        if ((!site || wf_site_component(site, earlier[i])) &&
            !wf_component_is_listed(site, *names, *n, earlier[i]) &&
            !is_operational(site, states, earlier[i]))
            append(a, names, n, earlier[i]);
}

void wf_post_keep_affected(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                           Wf__StatusPost *post)
{
    const Wf__Site *site = wf_site_read(db, a);

    if (inc->drill) { // a drill has posts, but no story
        const Wf__StatusPost *last = wf_status_newest(db, a, wf_incident_number(inc->id));
        if (last && last->kind != WF__STATUS_KIND__RESOLVED)
            keep_listed(site, a, last->component_groups, last->n_component_groups, post->states,
                        &post->component_groups, &post->n_component_groups);
        return;
    }
    const Wf__Bulletin *last = wf_story_newest(db, a, inc->id);
    if (!last)
        last = wf_story_to_take_over(db, a, inc, post->component_groups, post->n_component_groups);
    if (!last || last->level == 0)
        return;
    // Without a site, wf_story_present() keeps all names.
    const Wf__Bulletin *shown = wf_story_present(db, a, last->story);
    if (!shown || shown->level == 0)
        return;
    keep_listed(site, a, shown->groups, shown->n_groups, post->states, &post->component_groups,
                &post->n_component_groups);
}

void wf_bulletin_keep_level(struct wf_db *db, struct wf_arena *a, const Wf__Bulletin *before,
                            Wf__Bulletin *b)
{
    if (!before || b->level == 0 || b->level >= before->level ||
        wf_schema_version(db) < WF_SCHEMA_10)
        return;
    const Wf__Site *site = wf_site_read(db, a);
    const Wf__Bulletin *shown = wf_bulletin_with_components(db, a, before);
    for (size_t i = 0; shown && shown->n_groups > 0 && i < b->n_groups; i++)
        if ((!site || wf_site_component(site, b->groups[i])) &&
            !wf_component_is_listed(site, shown->groups, shown->n_groups, b->groups[i]))
            b->level = before->level;
}

void wf_edit_keep_affected(struct wf_db *db, struct wf_arena *a, const Wf__StatusPost *post,
                           Wf__EditStatusPostRequest *edit)
{
    const Wf__Site *site = wf_site_read(db, a);
    const Wf__ComponentStates *old = post->states;

    if (edit->n_component_groups == 0 && !edit->states)
        return;
    if (old) {
        Wf__ComponentStates *states = copy_of(a, edit->states);
        for (size_t i = 0; i < post->n_component_groups; i++) {
            const char *name = post->component_groups[i];
            if (!has_state(site, states, name))
                wf_states_add(a, states, wf_states_impact(old, name), name);
        }
        for (size_t i = 0; i < old->n_operational && states->n_operational < WF_LIST_MAX; i++)
            if (!has_state(site, states, old->operational[i]) &&
                !wf_component_is_listed(site, edit->component_groups, edit->n_component_groups,
                                        old->operational[i]))
                append(a, &states->operational, &states->n_operational, old->operational[i]);
        edit->states = states;
    }
    keep_listed(site, a, post->component_groups, post->n_component_groups, edit->states,
                &edit->component_groups, &edit->n_component_groups);
}
