// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/story_audience.h"

#include <strings.h>

#include "state/core/db/schema.h"
#include "state/status_page/stories.h"

// Lists the components that the story has named by this bulletin. "" stands for all of them.
static sqlite3_stmt *query_named(struct wf_db *db, const Wf__Bulletin *b)
{
    return wf_db_query(db,
                       "SELECT name FROM story_groups WHERE story IN (SELECT ?1 UNION ALL"
                       " SELECT old.id FROM stories s CROSS JOIN stories old USING(owner)"
                       " WHERE ?3 AND s.id = ?1 AND old.newest = 0) AND since <= ?2",
                       "iii", (int64_t)b->story, (int64_t)b->number,
                       (int64_t)(wf_schema_version(db) >= WF_SCHEMA_7));
}

static bool keeps_its_audience(struct wf_db *db, const Wf__Bulletin *b)
{
    return wf_schema_version(db) >= WF_SCHEMA_9 && b->ends_ms == 0;
}

static bool has_audience(struct wf_db *db, const Wf__Bulletin *b)
{
    sqlite3_stmt *q = query_named(db, b);
    bool found = wf_db_next(db, q);

    wf_db_done(q);
    return found;
}

void wf_story_add_groups(struct wf_db *db, const Wf__Bulletin *b, const char *const *groups,
                         size_t n)
{
    if (n == 0 && keeps_its_audience(db, b) && has_audience(db, b))
        return;
    for (size_t i = 0; i == 0 || i < n; i++)
        wf_db_run(db, "INSERT OR IGNORE INTO story_groups VALUES(?, ?, ?)", "isi",
                  (int64_t)b->story, n > 0 ? groups[i] : "", (int64_t)b->number);
}

static bool has_chosen(const Wf__Site *site, const Wf__Subscriber *s, const char *name)
{
    const char *current = wf_site_current_name(site, name);

    for (size_t i = 0; i < s->n_groups; i++)
        if (strcasecmp(wf_site_current_name(site, s->groups[i]), current) == 0)
            return true;
    return false;
}

bool wf_story_concerns(struct wf_op *op, const Wf__Site *site, const Wf__Bulletin *b,
                       const Wf__Subscriber *s)
{
    struct wf_db *db = &op->s->db;
    Wf__Bulletin shown = *b;
    bool named_theirs = false, named_any = false;

    wf_site_own_groups(site, op->arena, &shown);
    if (s->n_groups == 0 ||
        (shown.n_groups > 0 && wf_bulletin_meets(site, &shown, s->groups, s->n_groups)))
        return true;
    sqlite3_stmt *q = query_named(db, b);
    while (wf_db_next(db, q)) {
        const char *name = wf_db_text(q, 0);
        named_theirs |= *name == '\0' || has_chosen(site, s, name);
        named_any |= wf_site_component(site, name) != NULL;
    }
    return named_theirs || (shown.n_groups == 0 && !(named_any && keeps_its_audience(db, b)));
}
