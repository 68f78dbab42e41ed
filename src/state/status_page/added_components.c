// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/added_components.h"

#include <ctype.h>
#include <string.h>

#include "base/hash.h"
#include "base/limits/state.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/status_page/components.h"
#include "state/status_page/site.h"
#include "state/status_page/stories.h"

// A mark has a hash of the name, because redactions do not search marks.
static const char *part_of(struct wf_arena *a, const char *name)
{
    enum { BYTES = 8 };
    uint8_t hash[WF_HASH_SIZE];
    char *folded = wf_arena_text(a, name);

    for (char *c = folded; *c != '\0'; c++)
        *c = (char)tolower((uint8_t)*c);
    wf_hash_pair(folded, strlen(folded), "", 0, hash);
    return wf_hex(hash, BYTES, wf_arena_alloc(a, 2 * BYTES + 1));
}

static void mark(struct wf_op *op, const Wf__Incident *inc, const char *name, bool added)
{
    wf_mark_set(&op->s->db, WF_MARK_ADDED_COMPONENT, inc->id, part_of(op->arena, name), added);
}

// A first post gets all the incident's components anyway.
static bool needs_marks(struct wf_op *op, const Wf__Incident *inc)
{
    return wf_has_schema(op, WF_SCHEMA_9) &&
           (inc->drill || wf_story_newest(&op->s->db, op->arena, inc->id));
}

void wf_added_components_update(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;

    if (!needs_marks(op, inc))
        return;
    const Wf__Incident *old = wf_incident_read(db, op->arena, wf_incident_number(inc->id), false);
    const Wf__Site *site = wf_site_read(db, op->arena);
    for (size_t i = 0; old && i < inc->n_component_groups; i++)
        if (!wf_component_is_listed(site, old->component_groups, old->n_component_groups,
                                    inc->component_groups[i]))
            mark(op, inc, inc->component_groups[i], true);
}

void wf_added_components_merge(struct wf_op *op, const Wf__Incident *duplicate,
                               const Wf__Incident *into)
{
    if (into->resolved_at || !needs_marks(op, into))
        return;
    for (size_t i = 0; i < duplicate->n_component_groups; i++)
        if (!wf_db_int(&op->s->db, 0,
                       "SELECT 1 FROM stories s CROSS JOIN story_groups g ON g.story = s.id"
                       " WHERE owner = ? AND name = ?",
                       "ss", into->id, duplicate->component_groups[i]))
            mark(op, into, duplicate->component_groups[i], true);
}

void wf_added_components_posted(struct wf_op *op, const Wf__Incident *inc,
                                const Wf__StatusPost *post)
{
    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    if (!op->spooled) {
        wf_marks_drop(&op->s->db, WF_MARK_ADDED_COMPONENT, inc->id);
        return;
    }
    // An author without a quorum may not have seen the other additions.
    for (size_t i = 0; i < post->n_component_groups; i++)
        mark(op, inc, post->component_groups[i], false);
}

const char **wf_added_components(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                                 const char *const *listed, size_t n_listed, size_t *n)
{
    const char **added = (const char **)wf_arena_calloc(a, WF_LIST_MAX, sizeof(char *));

    *n = 0;
    if (wf_is_private(inc))
        return added;
    for (size_t i = 0; i < inc->n_component_groups && n_listed + *n < WF_LIST_MAX; i++) {
        const char *name = inc->component_groups[i];
        if (wf_mark(db, WF_MARK_ADDED_COMPONENT, inc->id, part_of(a, name)) != 0 &&
            !wf_component_is_listed(wf_site_read(db, a), listed, n_listed, name))
            added[(*n)++] = name;
    }
    return added;
}
