// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/post_edit.h"

#include <inttypes.h>
#include <string.h>

#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/status_page/news.h"
#include "state/status_page/returned.h"
#include "state/status_page/stories.h"

enum { MERGES_MAX = 64 }; // followed from a duplicate to the incident that has its story now

static Wf__Bulletin *bulletin_after(struct wf_op *op, uint64_t story, uint64_t number)
{
    return wf_rows_doc(
        &op->s->db, op->arena, &wf__bulletin__descriptor,
        wf_db_query(&op->s->db, "SELECT doc FROM bulletins WHERE story = ? AND id > ? ORDER BY id",
                    "ii", (int64_t)story, (int64_t)number));
}

Wf__Bulletin *wf_bulletin_before(struct wf_op *op, uint64_t story, uint64_t number)
{
    return wf_rows_doc(
        &op->s->db, op->arena, &wf__bulletin__descriptor,
        wf_db_query(&op->s->db,
                    "SELECT doc FROM bulletins WHERE story = ? AND id < ? ORDER BY id DESC", "ii",
                    (int64_t)story, (int64_t)number));
}

static void store(struct wf_op *op, int64_t row, const Wf__Bulletin *b)
{
    struct wf_bytes doc = wf_row_pack(op->arena, &b->base);

    wf_db_run(&op->s->db, "UPDATE bulletins SET doc = ? WHERE id = ?", "bi", doc.data, doc.len,
              row);
}

void wf_bulletin_store(struct wf_op *op, const Wf__Bulletin *b)
{
    store(op, (int64_t)b->number, b);
}

// An ordinary post does not name its bulletin, but shares its time and kind.
static bool may_be_of(const Wf__Bulletin *b, const Wf__StatusPost *post)
{
    if (b->view)
        return post->no_quorum && post->no_quorum->id == b->no_quorum->id;
    return !b->components_only && b->at_ms == wf_timestamp_ms(post->posted_at) &&
           (int)b->kind == (int)post->kind;
}

// The text only breaks ties, because a redaction may have changed just one of the two.
static Wf__Bulletin *find_of_owner(struct wf_op *op, const char *owner, const Wf__StatusPost *post)
{
    struct wf_db *db = &op->s->db;
    Wf__Bulletin *found = NULL;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT doc FROM stories s JOIN bulletins b ON b.story = s.id"
                                  " WHERE owner = ? ORDER BY s.id, b.id",
                                  "s", owner);

    while (wf_db_next(db, q)) {
        Wf__Bulletin *b = wf_row_doc(db, op->arena, &wf__bulletin__descriptor, q);
        if (b && may_be_of(b, post) && (!found || strcmp(b->body, post->body) == 0))
            found = b;
    }
    return found;
}

Wf__Bulletin *wf_bulletin_of_post(struct wf_op *op, const Wf__Incident *inc,
                                  const Wf__StatusPost *post)
{
    for (int i = 0; inc && !inc->drill && i < MERGES_MAX; i++) {
        Wf__Bulletin *b = find_of_owner(op, inc->id, post);
        if (b || inc->duplicate_of[0] == '\0')
            return b;
        inc = wf_incident_read(&op->s->db, op->arena, wf_incident_number(inc->duplicate_of), false);
    }
    return NULL;
}

void wf_story_revised(struct wf_op *op, int64_t story)
{
    const Wf__Bulletin *first = story > 0 ? bulletin_after(op, (uint64_t)story, 0) : NULL;
    const Wf__Bulletin *b = first;

    if (!first)
        return;
    while (b && b->level < WF__STORY_LEVEL__MAINTENANCE)
        b = bulletin_after(op, b->story, b->number);
    wf_story_mark_revised(op, story, (b ? b : first)->at_ms);
}

void wf_story_mark_revised(struct wf_op *op, int64_t story, wf_unix_ms began)
{
    wf_mark_set(&op->s->db, WF_MARK_REVISED, wf_arena_printf(op->arena, "%012" PRId64, story),
                wf_arena_printf(op->arena, "%" PRId64, began), began);
}

// Replaces a heading in the story's bulletins from number `from` on, in the copy of a post-mortem
// that waits for subscribers, and where a merged story quotes it.
static void replace_title(struct wf_op *op, const Wf__Bulletin *old, uint64_t from,
                          const char *title)
{
    struct wf_db *db = &op->s->db;
    const char *quote = wf_arena_printf(op->arena, WF_STORY_MERGED, old->title);
    const char *link = wf_arena_printf(op->arena, "/%" PRIu64, old->story);

    for (int64_t row = (int64_t)from;; row++) {
        row =
            wf_db_int(db, 0, "SELECT id FROM bulletins WHERE id >= ? AND instr(doc, ?) ORDER BY id",
                      "ib", row, old->title, strlen(old->title));
        Wf__Bulletin *b = wf_bulletin_read(db, op->arena, row);
        if (!b)
            return;
        if (b->story == old->story && strcmp(b->title, old->title) == 0) {
            b->title = title;
        } else if (b->kind == WF__BULLETIN_KIND__MERGED &&
                   strncmp(b->body, quote, strlen(quote)) == 0) {
            const char *url = b->body + strlen(quote), *last = strrchr(url, '/');
            if (last && strcmp(last, link) != 0)
                continue;
            b->body = wf_arena_printf(op->arena, WF_STORY_MERGED "%s", title, url);
            wf_story_revised(op, (int64_t)b->story);
        } else {
            continue;
        }
        b->edited_ms = op->time;
        store(op, row, b);
    }
}

void wf_story_refresh(struct wf_op *op, uint64_t story)
{
    struct wf_db *db = &op->s->db;
    const Wf__Bulletin *last = NULL;

    for (Wf__Bulletin *b; (b = bulletin_after(op, story, last ? last->number : 0)); last = b) {
        if (b->kind != WF__BULLETIN_KIND__POST_MORTEM)
            continue;
        b->level = last ? last->level : WF__STORY_LEVEL__UNSPECIFIED;
        b->groups = last ? last->groups : b->groups;
        b->n_groups = last ? last->n_groups : b->n_groups;
        wf_bulletin_store(op, b);
    }
    wf_db_run(db, "UPDATE stories SET level = ?, newest = ? WHERE id = ?", "iii",
              (int64_t)(last ? last->level : 0), (int64_t)(last ? last->number : 0),
              (int64_t)story);
    wf_db_run(db, "INSERT INTO bulletins VALUES(NULL, -1, x'')", ""); // changes the site's version
    wf_news_look(op);
}

// Returns the other story that shows the components of a duplicate's post since the merge, or 0.
static uint64_t story_of_survivor(struct wf_op *op, const Wf__Incident *inc, const Wf__Bulletin *b)
{
    const Wf__Incident *kept = wf_incident_survivor(&op->s->db, op->arena, inc);
    const Wf__Bulletin *last =
        kept != inc ? wf_story_newest(&op->s->db, op->arena, kept->id) : NULL;

    return last && last->story != b->story ? last->story : 0;
}

void wf_story_edit_post(struct wf_op *op, const Wf__Incident *inc, const Wf__StatusPost *post,
                        const Wf__EditStatusPostRequest *edit)
{
    Wf__Bulletin *b = wf_bulletin_of_post(op, inc, post);

    if (!b)
        return;
    const struct wf_story shown = wf_returned_before_change(op, b->story);
    const struct wf_story merged = wf_returned_before_change(op, story_of_survivor(op, inc, b));
    wf_story_revised(op, (int64_t)b->story);
    bool generated = strcmp(b->title, wf_story_title(&op->s->db, op->arena, b)) == 0 &&
                     !wf_bulletin_before(op, b->story, b->number);
    if (edit->body[0] != '\0' && !b->components_only)
        b->body = edit->body;
    if (edit->n_component_groups > 0 || (edit->states && edit->states->n_operational > 0)) {
        b->groups = edit->component_groups;
        b->n_groups = edit->n_component_groups;
    }
    if (edit->states)
        b->states = edit->states;
    b->edited_ms = op->time;
    wf_bulletin_store(op, b);
    for (size_t i = 0; i < b->n_groups; i++)
        wf_db_run(&op->s->db, "INSERT OR IGNORE INTO story_groups VALUES(?, ?, ?)", "isi",
                  (int64_t)b->story, b->groups[i], (int64_t)b->number);
    const char *title = generated ? wf_story_title(&op->s->db, op->arena, b) : b->title;
    if (edit->title[0] != '\0' && !b->components_only)
        title = edit->title;
    const Wf__Bulletin *first = bulletin_after(op, b->story, 0);
    if (first && strcmp(title, b->title) != 0)
        replace_title(op, b, first->number, title);
    wf_story_refresh(op, b->story);
    wf_returned_after_change(op, &shown);
    wf_returned_after_change(op, &merged);
}

// If only the automatic post is left, it resolves by itself again.
static void return_to_automatic(struct wf_op *op, const Wf__Bulletin *left)
{
    const Wf__Bulletin *other = wf_story_newest(&op->s->db, op->arena, WF_STORY_AUTOMATIC);

    if (strcmp(left->body, WF_STORY_DETECTED) != 0 || (other && other->level != 0))
        return;
    wf_db_run(&op->s->db, "UPDATE stories SET owner = ? WHERE id = ?", "si", WF_STORY_AUTOMATIC,
              (int64_t)left->story);
    wf_due_by(op, WF_DUE_AUTO_POST, "", op->time);
}

void wf_story_withdraw_post(struct wf_op *op, const Wf__Incident *inc, const Wf__StatusPost *post)
{
    struct wf_db *db = &op->s->db;
    const Wf__Bulletin *b = wf_bulletin_of_post(op, inc, post);

    if (!b)
        return;
    const Wf__Bulletin *before = wf_bulletin_before(op, b->story, b->number);
    Wf__Bulletin *after = bulletin_after(op, b->story, b->number);
    const struct wf_story shown = wf_returned_before_change(op, b->story);
    const struct wf_story merged = wf_returned_before_change(op, story_of_survivor(op, inc, b));
    wf_story_revised(op, (int64_t)b->story);
    if (b->outage_start_ms != 0)
        wf_story_mark_revised(op, (int64_t)b->story, b->outage_start_ms);
    if (b->incident_start_ms != 0)
        wf_story_mark_revised(op, (int64_t)b->story, b->incident_start_ms);
    wf_db_run(db, "UPDATE bulletins SET story = -1, doc = x'' WHERE id = ?", "i",
              (int64_t)b->number);
    if (!before || (post->title[0] != '\0' && strcmp(before->title, b->title) != 0))
        replace_title(op, b, b->number,
                      before ? before->title : wf_story_title(db, op->arena, after ? after : b));
    if (before && !after)
        return_to_automatic(op, before);
    wf_story_refresh(op, b->story);
    wf_returned_after_change(op, &shown);
    wf_returned_after_change(op, &merged);
    wf_story_follow_merges(op, b->story);
}
