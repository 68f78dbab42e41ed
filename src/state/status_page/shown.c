// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/shown.h"

#include <sys/param.h>

#include "base/limits.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/status_page/site.h"

enum {
    POST_COST = 400,             // a post counts for so many bytes more than it has
    PRESENT_BYTES = 1024 * 1024, // over a hundred posts of the greatest length
    MERGES_MAX = 64,             // of a chain in which each duplicate was merged into the next
};

static const Wf__Bulletin *read_part(struct wf_db *db, struct wf_arena *a,
                                     struct wf_story_part part, struct wf_story *shown, int merges)
{
    int64_t present = PRESENT_BYTES, *bytes = part.bytes ? part.bytes : &present;
    int64_t story = (int64_t)part.story, below = part.below != 0 ? (int64_t)part.below : INT64_MAX;
    int64_t all = wf_db_int(db, 0, "SELECT count(*) FROM bulletins WHERE story = ?", "i", story);
    struct wf_story_entry *entries =
        wf_arena_calloc(a, (size_t)all + part.n_newer + 1, sizeof *entries);
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc FROM bulletins WHERE story = ? AND id < ? ORDER BY id DESC LIMIT ?", "iii",
        story, below, all);

    for (; n < part.n_newer; n++)
        entries[n].stored = part.newer[n];
    while ((n == 0 || *bytes > 0) && wf_db_next(db, q)) {
        const Wf__Bulletin *b = wf_row_doc(db, a, &wf__bulletin__descriptor, q);
        if (!b)
            break;
        // A long post-mortem must not displace the updates from which uptime is computed.
        *bytes -= POST_COST + (b->kind == WF__BULLETIN_KIND__POST_MORTEM
                                   ? MIN(sqlite3_column_bytes(q, 0), WF_COMMAND_MAX)
                                   : sqlite3_column_bytes(q, 0));
        entries[n++].stored = b;
        if (!part.bytes && b->level == 0)
            break;
    }
    wf_db_done(q);
    for (size_t i = 0; i < n && merges < MERGES_MAX; i++) {
        const Wf__Bulletin *b = entries[i].stored;
        struct wf_story_part duplicate = {part.site, b->merged_story, .below = b->number};
        if (b->merged_story != 0)
            entries[i].merged = read_part(db, a, duplicate, &(struct wf_story){0}, merges + 1);
    }
    return wf_story_derive(part.site, a, entries, n, shown);
}

const Wf__Bulletin *wf_story_read(struct wf_db *db, struct wf_arena *a, struct wf_story_part part,
                                  struct wf_story *shown)
{
    struct wf_story unused;

    return read_part(db, a, part, shown ? shown : &unused, 0);
}

struct wf_story wf_story_whole(struct wf_db *db, struct wf_arena *a, uint64_t story,
                               const Wf__Bulletin *draft)
{
    int64_t bytes = WF_SITE_BYTES;
    struct wf_story_part part = {wf_site_read(db, a), story, .newer = &draft,
                                 .n_newer = draft != NULL, .bytes = &bytes};
    struct wf_story shown;

    wf_story_read(db, a, part, &shown);
    return shown;
}

const Wf__Bulletin *wf_story_present(struct wf_db *db, struct wf_arena *a, uint64_t story)
{
    return wf_story_read(db, a, (struct wf_story_part){wf_site_read(db, a), .story = story}, NULL);
}

const Wf__Bulletin *wf_bulletin_with_components(struct wf_db *db, struct wf_arena *a,
                                                const Wf__Bulletin *b)
{
    if (!b || !wf_bulletin_is_relative(b) || wf_schema_version(db) < WF_SCHEMA_7)
        return b;
    struct wf_story_part part = {wf_site_read(db, a), b->story, b->number, &b, .n_newer = 1};
    return wf_story_read(db, a, part, NULL);
}
