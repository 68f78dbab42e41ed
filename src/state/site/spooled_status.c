// SPDX-License-Identifier: Apache-2.0
#include "state/site/spooled_status.h"

#include <inttypes.h>

#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/incident/spooled_post.h"
#include "state/site/news.h"
#include "state/site/post_edit.h"
#include "state/site/stories.h"
#include "state/paging/spool/updates.h"

#define RESOLVED_TEXT "This incident has been resolved."
#define LINK_OWNER    "link" // of a story that only leads to another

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
static void lead_to(struct wf_op *op, uint64_t given, const Wf__Bulletin *current)
{
    if (is_unused(&op->s->db, given)) {
        Wf__Bulletin *link = wf_bulletin_after(op->arena, current);
        begin_story(op, link, given);
        wf_story_end_as_part(op, LINK_OWNER, link, current);
    } else if (given < WF_PROVISIONAL_STORY) {
        resend_later(op, given);
    }
    resend_later(op, current->story);
}

static void add_resolution(struct wf_op *op, const Wf__Incident *inc, Wf__Bulletin *b)
{
    struct wf_op now = *op;

    now.no_quorum = NULL;
    b->kind = WF__BULLETIN_KIND__RESOLVED;
    b->level = WF__STORY_LEVEL__UNSPECIFIED;
    b->body = RESOLVED_TEXT;
    wf_story_add(&now, inc->id, b);
}

void wf_story_resolve_superseded(struct wf_op *op, const Wf__Incident *inc)
{
    if (!wf_has_schema(op, WF_SCHEMA_6) || !inc->resolved_at || *inc->duplicate_of)
        return;
    const Wf__Bulletin *last = wf_story_newest(&op->s->db, op->arena, inc->id);
    if (last && last->level != 0 && wf_is_superseded(last->no_quorum))
        add_resolution(op, inc, wf_bulletin_after(op->arena, last));
}

// The cluster has told customers nothing about this incident. Subscribers get the result as a repeat.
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
        add_resolution(op, inc, b);
    return b;
}

static void merge_superseded(struct wf_op *op, const Wf__Incident *inc, Wf__StatusPost *post,
                             uint64_t given)
{
    struct wf_db *db = &op->s->db;
    const Wf__Bulletin *current = wf_story_newest(db, op->arena, inc->id);

    if (!current && is_unused(db, given))
        current = show_superseded(op, inc, post, given);
    if (!current) // the post had continued the automatic post
        current = wf_story_latest(db, op->arena, given);
    if (!current)
        return;
    // The subscribers who got the post follow the story to its end.
    wf_story_add_groups(db, current, post->component_groups, post->n_component_groups);
    lead_to(op, given, current);
    post->url = wf_story_url(op, current);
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
        merge_superseded(op, wf_incident_survivor(db, op->arena, inc), post, given);
        return;
    }
    Wf__Bulletin *b = wf_story_draft(db, op->arena, inc, post);
    if (b->story == 0 && is_unused(db, given))
        begin_story(op, b, given);
    wf_story_add(op, inc->id, b);
    post->url = wf_story_url(op, b);
    if (!accepted)
        op->result.post->story = (uint32_t)b->story;
    else if (b->story != given || wf_mark(db, WF_MARK_RESEND, inc->id, "") == WF_RESEND_ALWAYS)
        lead_to(op, given, b);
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

    wf_marks_drop(db, WF_MARK_RESEND, story);
    renew_mirror(db);
    if (current && sent < (int64_t)current->number)
        resend(op, current, sent != WF_RESEND_ALWAYS);
    else if (!current && other)
        lead_to(op, (uint64_t)number, other);
    else if (!current) // the mirror must lose the page of a rejected post
        wf_story_mark_revised(op, number, op->time);
}
