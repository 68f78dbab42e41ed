// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/earlier_posts.h"

#include <inttypes.h>

#include "state/core/db/marks.h"

static const char *part_of(struct wf_arena *a, uint64_t story)
{
    return wf_arena_printf(a, "%" PRIu64, story);
}

void wf_earlier_posts_track(struct wf_op *op, const Wf__Site *before, const Wf__Site *after)
{
    struct wf_db *db = &op->s->db;

    if ((before && after) || !wf_has_schema(op, WF_SCHEMA_10))
        return;
    wf_marks_drop(db, WF_MARK_EARLIER_POSTS, "");
    if (!after)
        return;
    wf_mark_set(db, WF_MARK_EARLIER_POSTS, "", "",
                wf_db_int(db, 0, "SELECT max(id) FROM bulletins", ""));
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT id FROM stories WHERE level IN (?, ?) ORDER BY level, id", "ii",
                    (int64_t)WF__STORY_LEVEL__PLANNED, (int64_t)WF__STORY_LEVEL__MAINTENANCE);
    while (wf_db_next(db, q))
        wf_mark_set(db, WF_MARK_EARLIER_POSTS, "",
                    part_of(op->arena, (uint64_t)sqlite3_column_int64(q, 0)), 1);
}

static int64_t last_hidden(struct wf_db *db, const Wf__Site *site)
{
    return site->show_earlier_posts ? 0 : wf_mark(db, WF_MARK_EARLIER_POSTS, "", "");
}

uint64_t wf_earlier_posts_end(struct wf_db *db, struct wf_arena *a, const Wf__Site *site,
                              uint64_t story)
{
    int64_t last = last_hidden(db, site);

    return last == 0 || wf_mark(db, WF_MARK_EARLIER_POSTS, "", part_of(a, story)) ? 0
                                                                                  : (uint64_t)last;
}

void wf_earlier_posts_hide(struct wf_db *db, struct wf_arena *a, const Wf__Site *site,
                           struct wf_story *s)
{
    uint64_t end = s->n > 0 ? wf_earlier_posts_end(db, a, site, s->posts[0]->story) : 0;
    bool has_post = false;
    size_t n = 0;

    // A draft has the number 0.
    for (; n < s->n && (s->posts[n]->number == 0 || s->posts[n]->number > end); n++)
        has_post |= !s->posts[n]->components_only && s->posts[n]->kind != WF__BULLETIN_KIND__MERGED;
    if (n == s->n)
        return;
    s->n = has_post ? n : 0; // a merge alone does not publish the entry
    s->unposted = NULL;
}

void wf_earlier_posts_count(struct wf_db *db, const Wf__Site *site, Wf__SiteCondition *c)
{
    int64_t last = last_hidden(db, site);

    if (last == 0)
        return;
    c->hidden_open_entries =
        (uint32_t)wf_db_int(db, 0, "SELECT count(*) FROM stories WHERE level >= ? AND newest <= ?",
                            "ii", (int64_t)WF__STORY_LEVEL__INVESTIGATING, last);
    c->hidden_entries =
        c->hidden_open_entries +
        (uint32_t)wf_db_int(
            db, 0, "SELECT count(*) FROM stories WHERE level = 0 AND newest BETWEEN 1 AND ?", "i",
            last);
}
