// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/spooled_status.h"

#include <inttypes.h>
#include <sys/param.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/incident/spooled_post.h"
#include "state/status_page/news.h"
#include "state/status_page/post_edit.h"
#include "state/status_page/returned.h"
#include "state/status_page/shown.h"
#include "state/status_page/stories.h"
#include "state/degraded/updates.h"
#include "state/status_page/story_audience.h"

#define LINK_OWNER "link" // of a story that only leads to another

static bool is_unused(struct wf_db *db, uint64_t story)
{
    return story >= WF_PROVISIONAL_STORY &&
           !wf_db_int(db, 0, "SELECT 1 FROM stories WHERE id = ?", "i", (int64_t)story);
}

static void begin_story(struct wf_op *op, Wf__Bulletin *b, uint64_t story)
{
    b->story = story;
    b->after_story = wf_story_last_number(&op->s->db);
}

static void resend_later(struct wf_op *op, uint64_t story)
{
    wf_resend_later(op, WF_DUE_RESEND_STORY, wf_due_id(op, (int64_t)story), WF_RESEND_ALWAYS);
}

// The leader no longer knows which files the mirror has.
static void renew_mirror(struct wf_db *db)
{
    wf_mark_set(db, WF_MARK_MIRROR, "", "", wf_mark(db, WF_MARK_MIRROR, "", "") + 1);
}

// Customers have got a link to the story `given`, and the incident continues in the story of `current`.
static void link_to(struct wf_op *op, uint64_t given, const Wf__Bulletin *current)
{
    if (is_unused(&op->s->db, given)) {
        Wf__Bulletin *link = wf_bulletin_after(op->arena, current);
        begin_story(op, link, given);
        wf_story_end_as_part(op, LINK_OWNER, link, current);
    } else if (given < WF_PROVISIONAL_STORY) {
        resend_later(op, given);
    }
}

// The same, and the subscribers of both stories get `current` again.
static void lead_to(struct wf_op *op, uint64_t given, const Wf__Bulletin *current)
{
    link_to(op, given, current);
    resend_later(op, current->story);
}

void wf_story_resolve_superseded(struct wf_op *op, const Wf__Incident *inc)
{
    if (!wf_has_schema(op, WF_SCHEMA_6) || !inc->resolved_at || *inc->duplicate_of)
        return;
    const Wf__Bulletin *last = wf_story_newest(&op->s->db, op->arena, inc->id);
    if (last && last->level != 0 && !last->view && wf_is_superseded(last->no_quorum))
        wf_story_resolve(op, inc->id, wf_bulletin_after(op->arena, last));
}

// For a post whose components do not count, if the cluster has told customers nothing about the incident.
// Subscribers get the result as a repeat.
static const Wf__Bulletin *show_superseded(struct wf_op *op, const Wf__Incident *inc,
                                           const Wf__StatusPost *post, uint64_t story)
{
    Wf__Bulletin *b = wf_story_draft(&op->s->db, op->arena, inc, post);

    begin_story(op, b, story);
    b->n_groups = 0;
    b->states = NULL;
    b->next_ms = 0;
    b->same = true;
    wf_story_add(op, inc->id, b);
    if (inc->resolved_at && b->kind != WF__BULLETIN_KIND__RESOLVED)
        wf_story_resolve(op, inc->id, b);
    return b;
}

// Returns what the author of the draft b saw. A post that was accepted before schema 7 has seen nothing.
static Wf__AuthorView *view_of(struct wf_op *op, const Wf__Bulletin *b)
{
    const Wf__SpooledPost *accepted = wf_accepted_post(op);

    if (accepted && accepted->view)
        return accepted->view;
    Wf__AuthorView *view = WF_NEW(op->arena, Wf__AuthorView, wf__author_view__init);
    const Wf__Bulletin *before =
        accepted ? NULL : wf_story_present(&op->s->db, op->arena, b->story);
    view->level = b->level;
    view->at_ms = MAX(wf_when(op), before ? before->at_ms : 0);
    if (before && before->level != 0) {
        view->level_before = before->level;
        view->groups = before->groups;
        view->n_groups = before->n_groups;
        view->states = before->states;
    }
    return view;
}

// Returns the newest status update of the incident, and of those that it was merged into. From schema 9.
static const Wf__Event *newest_status(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;
    const Wf__Event *newest = NULL;

    for (; inc && wf_has_schema(op, WF_SCHEMA_9);
         inc = wf_incident_read(db, op->arena, wf_incident_number(inc->duplicate_of), false)) {
        const Wf__Event *e = wf_status_current(db, op->arena, wf_incident_number(inc->id));
        if (e && (!newest || e->seq > newest->seq))
            newest = e;
    }
    return newest;
}

// True if the superseded post is newer than that update, and than the story's last bulletin from another spool.
static bool is_newer(struct wf_op *op, const Wf__Event *status, const Wf__Bulletin *last)
{
    return status &&
           (wf_post_follows(op, status) ||
            wf_timestamp_ms(status->status->posted_at) < wf_when(op)) &&
           !(last->no_quorum && wf_timestamp_ms(last->no_quorum->accepted_at) > wf_when(op));
}

// Adds the post to the incident's story, with what its author saw. A superseded post brings only its components,
// unless the story has no current text, or its text is the older update `rival`. Returns the story's newest bulletin.
static const Wf__Bulletin *add_post(struct wf_op *op, const Wf__Incident *inc,
                                    const Wf__StatusPost *post, uint64_t given,
                                    const Wf__Event *rival)
{
    struct wf_db *db = &op->s->db;
    const Wf__Bulletin *last = wf_story_newest(db, op->arena, inc->id);
    Wf__Bulletin *b = wf_story_draft(db, op->arena, inc, post);

    if (wf_has_schema(op, WF_SCHEMA_7)) {
        b->view = view_of(op, b);
        if (b->level != 0 && b->view->level != 0)
            b->level = b->view->level;
    }
    if (op->no_quorum->superseded) {
        if (last && last->level == 0 && last->kind != WF__BULLETIN_KIND__MERGED &&
            last->at_ms >= wf_when(op))
            return last; // customers have been told of its end
        b->same = true;  // subscribers get the result as a repeat
        b->next_ms = 0;
        if (last && last->level != 0 && !is_newer(op, rival, last))
            wf_bulletin_drop_text(b, last);
    }
    if (b->story == 0 && is_unused(db, given))
        begin_story(op, b, given);
    wf_story_add(op, inc->id, b);
    if (b->view && !op->s->alone)
        wf_returned_look(op, inc, b);
    return b;
}

// The post is not on the page, and the author had seen `current`. Subscribers must not get that again.
static void keep_newest_word(struct wf_op *op, const Wf__Incident *inc, const Wf__Bulletin *current,
                             uint64_t given)
{
    if (current->story != given) {
        link_to(op, given, current);
    } else if (inc->resolved_at && current->level == 0 && !op->spooled->post->resolved) {
        // They were told of an outage that has ended since.
        Wf__Bulletin *end = wf_bulletin_after(op->arena, current);
        end->same = true;
        wf_story_resolve(op, inc->id, end);
        resend_later(op, given);
    }
}

// True for the end of a story that no status update has made.
static bool is_news(const Wf__Bulletin *b, const Wf__Event *newest_update)
{
    return b->kind == WF__BULLETIN_KIND__MERGED ||
           (b->kind == WF__BULLETIN_KIND__RESOLVED &&
            newest_update->status->kind != WF__STATUS_KIND__RESOLVED &&
            b->at_ms > wf_timestamp_ms(newest_update->status->posted_at));
}

static void merge_superseded(struct wf_op *op, const Wf__Incident *posted_to, Wf__StatusPost *post,
                             uint64_t given)
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *inc = wf_incident_survivor(db, op->arena, posted_to);
    const Wf__Event *rival = newest_status(op, posted_to);
    bool counts =
        wf_has_schema(op, WF_SCHEMA_7) && !inc->resolved_at && !op->spooled->post->resolved;
    const Wf__Bulletin *current =
        counts ? add_post(op, inc, post, given, rival) : wf_story_newest(db, op->arena, inc->id);

    if (!current && is_unused(db, given))
        current = show_superseded(op, inc, post, given);
    bool is_automatic = !current; // the post had continued the automatic post
    if (is_automatic)
        current = wf_story_latest(db, op->arena, given);
    if (!current)
        return;
    // The subscribers who got the post follow the story to its end.
    wf_story_add_groups(db, current, post->component_groups, post->n_component_groups);
    bool is_outdated = is_automatic && current->level != 0 && current->at_ms < wf_when(op);
    if (!counts && !is_automatic && wf_post_follows(op, rival) && !is_news(current, rival))
        keep_newest_word(op, inc, current, given);
    else if (!is_outdated || !wf_has_schema(op, WF_SCHEMA_8))
        lead_to(op, given, current);
    post->url = wf_story_url(op, current);
}

// True if subscribers may have got an older post after this one, because of another server's spool.
static bool was_resent_meanwhile(struct wf_op *op, uint64_t story)
{
    enum { READ_MAX = 64 };
    struct wf_db *db = &op->s->db;
    int recent = 0;

    if (!wf_has_schema(op, WF_SCHEMA_7))
        return false;
    sqlite3_stmt *q = wf_db_query( // the rows that resend() adds
        db,
        "SELECT doc FROM bulletins WHERE story = -1 AND length(doc) > 0 ORDER BY id DESC LIMIT ?",
        "i", (int64_t)READ_MAX);
    bool found = false;
    while (wf_db_next(db, q)) {
        const Wf__Bulletin *row = wf_row_doc(db, op->arena, &wf__bulletin__descriptor, q);
        if (!row || row->at_ms < wf_when(op))
            continue;
        recent++;
        found |= row->resends && row->story == story;
    }
    return found || recent == READ_MAX; // when in doubt, send a repeat
}

void wf_story_post_spooled(struct wf_op *op, const Wf__Incident *inc, Wf__StatusPost *post)
{
    struct wf_db *db = &op->s->db;
    const Wf__SpooledPost *accepted = wf_accepted_post(op);
    uint64_t given =
        accepted ? accepted->story : WF_PROVISIONAL_STORY + op->spooled->id % WF_PROVISIONAL_STORY;

    if (inc->drill)
        return;
    renew_mirror(db);
    if (op->no_quorum->superseded) {
        merge_superseded(op, inc, post, given);
        return;
    }
    const Wf__Bulletin *b = add_post(op, inc, post, given, NULL);
    post->url = wf_story_url(op, b);
    if (!accepted) {
        op->result.post->story = (uint32_t)b->story;
        op->result.post->view = b->view;
        op->result.post->component_groups = b->groups;
        op->result.post->n_component_groups = b->view ? b->n_groups : 0;
    } else if (b->story != given || wf_mark(db, WF_MARK_RESEND, inc->id, "") == WF_RESEND_ALWAYS ||
               was_resent_meanwhile(op, given)) {
        lead_to(op, given, b);
    }
}

// The new row has no text of its own, so an edit or a withdrawal before its turn still counts.
static void resend(struct wf_op *op, const Wf__Bulletin *current, bool same_key)
{
    Wf__Bulletin b = WF__BULLETIN__INIT;

    b.number = 1 + (uint64_t)wf_db_int(&op->s->db, 0, "SELECT max(id) FROM bulletins", "");
    b.story = current->story;
    b.groups = current->groups;
    b.n_groups = current->n_groups;
    b.at_ms = op->time;
    b.resends = true;
    if (same_key)
        wf_mark_set(&op->s->db, WF_MARK_RESENT, wf_due_id(op, (int64_t)b.number),
                    WF_RESENT_BULLETIN, (int64_t)current->number);
    struct wf_bytes doc = wf_row_pack(op->arena, &b.base);
    wf_db_run(&op->s->db, "INSERT INTO bulletins VALUES(?, -1, ?)", "ib", (int64_t)b.number,
              doc.data, doc.len);
    wf_news_look(op);
}

void wf_story_resend_fall_due(struct wf_op *op, const char *story)
{
    struct wf_db *db = &op->s->db;
    int64_t number = wf_due_number(story), sent = wf_mark(db, WF_MARK_RESEND, story, "");
    const Wf__Bulletin *current = wf_story_latest(db, op->arena, (uint64_t)number);
    const Wf__Bulletin *other =
        wf_story_newest(db, op->arena,
                        wf_arena_printf(op->arena, "INC-%" PRId64,
                                        wf_mark(db, WF_MARK_RESEND, story, WF_RESEND_INCIDENT)));
    bool in_order = current && !current->no_quorum && !current->same &&
                    wf_resend_is_in_order(db, story, (int64_t)current->number);

    wf_marks_drop(db, WF_MARK_RESEND, story);
    renew_mirror(db);
    if (current && sent < (int64_t)current->number && !in_order)
        resend(op, current, sent != WF_RESEND_ALWAYS);
    else if (!current && other)
        lead_to(op, (uint64_t)number, other);
    else if (!current) // the mirror must lose the page of a rejected post
        wf_story_mark_revised(op, number, op->time);
}
