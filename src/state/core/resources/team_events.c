// SPDX-License-Identifier: Apache-2.0
#include "state/core/resources/team_events.h"

#include <stdlib.h>
#include <string.h>

#include "proto/arena.h"

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

const char **wf_names_without(struct wf_arena *a, const char *const *names, size_t n,
                              const char *const *others, size_t n_others, size_t *count)
{
    const char **sorted = (const char **)wf_arena_calloc(a, n_others + 1, sizeof *sorted);
    const char **left = (const char **)wf_arena_calloc(a, n + 1, sizeof *left);

    for (size_t i = 0; i < n_others; i++)
        sorted[i] = others[i];
    qsort((void *)sorted, n_others, sizeof *sorted, compare_names);
    *count = 0;
    for (size_t i = 0; i < n; i++)
        if (!bsearch((const void *)&names[i], (void *)sorted, n_others, sizeof *sorted,
                     compare_names))
            left[(*count)++] = names[i];
    return left;
}

void wf_team_event_abridge(struct wf_arena *a, Wf__ConfigChanged *c, const Wf__Team *old)
{
    Wf__TeamMembersChanged *m = wf_arena_message(a, &wf__team_members_changed__descriptor);
    Wf__Team *team = wf_arena_alloc(a, sizeof *team);

    *team = *c->team;
    m->added = wf_names_without(a, team->members, team->n_members, old->members, old->n_members,
                                &m->n_added);
    m->removed = wf_names_without(a, old->members, old->n_members, team->members, team->n_members,
                                  &m->n_removed);
    m->synced_added =
        wf_names_without(a, team->synced_members, team->n_synced_members, old->synced_members,
                         old->n_synced_members, &m->n_synced_added);
    m->synced_removed =
        wf_names_without(a, old->synced_members, old->n_synced_members, team->synced_members,
                         team->n_synced_members, &m->n_synced_removed);
    team->n_members = team->n_synced_members = 0;
    c->team = team;
    c->members_changed = m;
}
