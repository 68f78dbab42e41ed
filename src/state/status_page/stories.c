// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/stories.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/state.h"
#include "domain/pager/postmortem.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/events/events.h"
#include "state/incident/incident.h"
#include "state/status_page/added_components.h"
#include "state/status_page/incident_times.h"
#include "state/status_page/news.h"
#include "state/status_page/returned.h"
#include "state/status_page/shown.h"
#include "state/status_page/site.h"
#include "state/status_page/still_affected.h"
#include "state/status_page/story_audience.h"

Wf__Bulletin *wf_bulletin_read(struct wf_db *db, struct wf_arena *a, int64_t number)
{
    return wf_rows_doc(db, a, &wf__bulletin__descriptor,
                       wf_db_query(db, "SELECT doc FROM bulletins WHERE id = ?", "i", number));
}

Wf__Bulletin *wf_story_newest(struct wf_db *db, struct wf_arena *a, const char *owner)
{
    return wf_bulletin_read(
        db, a,
        wf_db_int(db, 0,
                  "SELECT newest FROM stories WHERE owner = ? ORDER BY level = 0, newest DESC", "s",
                  owner));
}

Wf__Bulletin *wf_story_latest(struct wf_db *db, struct wf_arena *a, uint64_t story)
{
    return wf_bulletin_read(
        db, a, wf_db_int(db, 0, "SELECT newest FROM stories WHERE id = ?", "i", (int64_t)story));
}

const char *wf_story_owner(struct wf_db *db, struct wf_arena *a, uint64_t story)
{
    const char *owner = wf_rows_text(
        db, a, wf_db_query(db, "SELECT owner FROM stories WHERE id = ?", "i", (int64_t)story));

    return owner ? owner : "";
}

uint64_t wf_story_last_number(struct wf_db *db)
{
    return (uint64_t)wf_db_int(db, 0, "SELECT max(id) FROM stories WHERE id < ?", "i",
                               (int64_t)WF_PROVISIONAL_STORY);
}

Wf__Bulletin *wf_bulletin_after(struct wf_arena *a, const Wf__Bulletin *before)
{
    Wf__Bulletin *b = WF_NEW(a, Wf__Bulletin, wf__bulletin__init);

    if (before) {
        *b = *before;
        b->next_ms = b->edited_ms = 0;
        b->same = false;
        b->states = NULL;
        b->headline = "";
        b->view = NULL;
        b->components_only = false;
        b->merged_story = 0;
        b->outage_start_ms = b->outage_end_ms = b->corrected_ms = b->effective_ms = 0;
        b->incident_start_ms = b->incident_end_ms = 0;
    }
    return b;
}

bool wf_bulletin_is_same(const Wf__Bulletin *a, const Wf__Bulletin *b)
{
    bool same = a->level == b->level && a->starts_ms == b->starts_ms && a->ends_ms == b->ends_ms &&
                a->n_groups == b->n_groups && strcmp(a->title, b->title) == 0 &&
                strcmp(a->body, b->body) == 0;

    for (size_t i = 0; same && i < a->n_groups; i++) {
        enum wf_impact state = wf_states_impact(b->states, a->groups[i]);
        same = wf_group_place(b->groups, b->n_groups, a->groups[i]) < b->n_groups &&
               (state == WF_IMPACT_NONE || state == wf_states_impact(a->states, a->groups[i]));
    }
    return same;
}

void wf_story_add(struct wf_op *op, const char *owner, Wf__Bulletin *b)
{
    struct wf_db *db = &op->s->db;
    const Wf__Bulletin *before = wf_story_latest(db, op->arena, b->story);
    const struct wf_story shown = wf_returned_before_change(op, b->story);

    if (b->story == 0)
        b->story = 1 + wf_story_last_number(db);
    b->number = 1 + (uint64_t)wf_db_int(db, 0, "SELECT max(id) FROM bulletins", "");
    b->at_ms = op->no_quorum ? wf_when(op) : op->time;
    if (b->view && before) // updates stay in the order of their times
        b->at_ms = MAX(b->at_ms, before->at_ms);
    b->no_quorum = op->no_quorum;
    b->same = b->same || (before && wf_bulletin_is_same(before, b));
    struct wf_bytes doc = wf_row_pack(op->arena, &b->base);
    wf_db_run(db, "INSERT INTO bulletins VALUES(?, ?, ?)", "iib", (int64_t)b->number,
              (int64_t)b->story, doc.data, doc.len);
    wf_db_run(db, "REPLACE INTO stories VALUES(?, ?, ?, ?)", "isii", (int64_t)b->story, owner,
              (int64_t)b->level, (int64_t)b->number);
    wf_story_add_groups(db, b, b->groups, b->n_groups);
    if (b->kind != WF__BULLETIN_KIND__MERGED) // its components go on in another story
        wf_returned_after_change(op, &shown);
    wf_news_look(op);
}

const char *wf_story_url(struct wf_op *op, const Wf__Bulletin *b)
{
    const Wf__Site *site = wf_site_read(&op->s->db, op->arena);

    return site ? wf_arena_printf(op->arena, "%s/incidents/%" PRIu64, site->url, b->story) : "";
}

const char *wf_story_title(struct wf_db *db, struct wf_arena *a, const Wf__Bulletin *b)
{
    enum { NAMED = 3 };
    Wf__Bulletin shown = *b;

    wf_site_own_groups(wf_site_read(db, a), a, &shown);
    if (shown.n_groups == 0 || shown.n_groups > NAMED)
        return "Service disruption";
    return wf_arena_printf(a, "Disruption of %s",
                           wf_bulletin_list(a, shown.groups, shown.n_groups));
}

bool wf_bulletin_meets(const Wf__Site *site, const Wf__Bulletin *b, const char *const *groups,
                       size_t n)
{
    const char *named[WF_LIST_MAX];
    size_t n_named = b->n_groups < WF_LIST_MAX ? b->n_groups : WF_LIST_MAX;

    for (size_t i = 0; i < n_named; i++)
        named[i] = wf_site_current_name(site, b->groups[i]);
    for (size_t i = 0; i < n; i++)
        if (wf_group_place(named, n_named, wf_site_current_name(site, groups[i])) < n_named)
            return true;
    return n == 0 || b->n_groups == 0;
}

static Wf__StoryLevel level_of(const Wf__Incident *inc, Wf__StatusKind kind,
                               const Wf__Bulletin *before)
{
    if (kind == WF__STATUS_KIND__RESOLVED)
        return WF__STORY_LEVEL__UNSPECIFIED;
    if (inc->state == WF__INCIDENT_STATE__RESOLVED)
        return before ? before->level : WF__STORY_LEVEL__UNSPECIFIED;
    bool unsure =
        kind == WF__STATUS_KIND__INVESTIGATING ||
        (kind == WF__STATUS_KIND__UPDATE && inc->state == WF__INCIDENT_STATE__INVESTIGATING &&
         (!before || before->level < WF__STORY_LEVEL__CONFIRMED));
    return inc->state == WF__INCIDENT_STATE__MAJOR ? WF__STORY_LEVEL__MAJOR
           : unsure                                ? WF__STORY_LEVEL__INVESTIGATING
                                                   : WF__STORY_LEVEL__CONFIRMED;
}

const Wf__Bulletin *wf_story_to_take_over(struct wf_db *db, struct wf_arena *a,
                                          const Wf__Incident *inc, const char *const *groups,
                                          size_t n)
{
    const Wf__Bulletin *b = wf_story_newest(db, a, WF_STORY_AUTOMATIC);

    return b && b->level != 0 && inc->state != WF__INCIDENT_STATE__RESOLVED &&
                   wf_bulletin_meets(wf_site_read(db, a), b, groups, n)
               ? b
               : NULL;
}

// For a resolved incident whose posts were all withdrawn: true if the last that subscribers heard was an ongoing outage.
static bool was_withdrawn_while_open(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    enum { POSTS_READ = 64 };
    int64_t seqs[POSTS_READ];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT seq FROM status_posts WHERE incident = ? ORDER BY number DESC", "i",
                    (int64_t)wf_incident_number(inc->id)),
        seqs, POSTS_READ);

    for (size_t i = 0; i < n; i++) {
        const Wf__Event *e = wf_event_read(db, a, (uint64_t)seqs[i]);
        if (!e || e->what_case != WF__EVENT__WHAT_STATUS_CHANGED)
            continue;
        if (e->status_changed->kind == WF__STATUS_KIND__RESOLVED)
            return false;
        if (wf_timestamp_ms(e->status_changed->posted_at) <= wf_timestamp_ms(inc->resolved_at))
            return true;
    }
    return false;
}

// Subscribers are not sent a post that only corrects or adds a past outage.
static void set_outage_times(Wf__Bulletin *b, const Wf__StatusPost *post, bool was_open)
{
    b->outage_start_ms = wf_timestamp_ms(post->outage->started_at);
    b->outage_end_ms = wf_timestamp_ms(post->outage->ended_at);
    b->corrected_ms = post->previous_outage ? wf_timestamp_ms(post->posted_at) : 0;
    b->same = b->level == 0 && !was_open;
}

Wf__Bulletin *wf_story_draft(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                             const Wf__StatusPost *post)
{
    const Wf__Bulletin *own = wf_story_newest(db, a, inc->id);
    const Wf__Bulletin *before =
        own ? own
            : wf_story_to_take_over(db, a, inc, post->component_groups, post->n_component_groups);

    Wf__Bulletin *b = wf_bulletin_after(a, before);
    b->kind = (Wf__BulletinKind)post->kind;
    b->level = level_of(inc, post->kind, before);
    b->body = post->body;
    b->groups = post->component_groups;
    b->n_groups = post->n_component_groups;
    b->states = post->states;
    wf_bulletin_keep_level(db, a, before, b);
    b->next_ms = wf_timestamp_ms(post->next_update_at);
    wf_times_give_bulletin(inc, b, !before);
    if (inc->start_corrected && !before) // as for any outage that is added afterwards
        b->same = b->level == 0 && !was_withdrawn_while_open(db, a, inc);
    if (post->outage)
        set_outage_times(b, post,
                         before ? before->level != 0 : was_withdrawn_while_open(db, a, inc));
    if (post->title[0] != '\0' || !own)
        b->title = post->title[0] != '\0' ? post->title : wf_story_title(db, a, b);
    return b;
}

void wf_story_post(struct wf_op *op, const Wf__Incident *inc, Wf__StatusPost *post)
{
    if (inc->drill)
        return;
    Wf__Bulletin *b = wf_story_draft(&op->s->db, op->arena, inc, post);
    wf_story_add(op, inc->id, b);
    post->url = wf_story_url(op, b);
    wf_returned_settle(op, inc);
}

void wf_bulletin_drop_text(Wf__Bulletin *b, const Wf__Bulletin *last)
{
    b->components_only = b->same = true;
    b->kind = WF__BULLETIN_KIND__UPDATE;
    b->level = last->level;
    b->title = last->title;
    b->body = "";
    b->next_ms = last->next_ms;
}

Wf__Bulletin *wf_bulletin_of_merge(struct wf_arena *a, const Wf__Bulletin *last, uint64_t merged)
{
    Wf__Bulletin *b = wf_bulletin_after(a, last);

    wf_bulletin_drop_text(b, last);
    b->number = 0;
    b->merged_story = merged;
    return b;
}

// The components keep their states, although the incident's next post may have other defaults.
static void move_story(struct wf_op *op, const Wf__Bulletin *last, const Wf__Incident *into)
{
    Wf__Bulletin *b = wf_bulletin_of_merge(op->arena, last, 0);

    wf_db_run(&op->s->db, "UPDATE stories SET owner = ? WHERE id = ?", "si", into->id,
              (int64_t)last->story);
    b->level = level_of(into, WF__STATUS_KIND__UPDATE, last);
    if (wf_has_schema(op, WF_SCHEMA_7) && b->level != last->level)
        wf_story_add(op, into->id, b);
}

// Passes the story that ends with `last` on to the incident `kept`, whose own story ends with `other`. Both may be NULL.
static void pass_on(struct wf_op *op, const char *duplicate, const Wf__Bulletin *last,
                    const Wf__Incident *kept, const Wf__Bulletin *other)
{
    struct wf_db *db = &op->s->db;

    last = wf_bulletin_with_components(db, op->arena, last);
    if (!last || last->level == 0)
        return;
    if (!other || other->level == 0) {
        if (kept->resolved_at)
            wf_story_resolve(op, duplicate, wf_bulletin_after(op->arena, last));
        else
            move_story(op, last, kept);
        return;
    }
    if (wf_has_schema(op, WF_SCHEMA_7)) {
        Wf__Bulletin *b = wf_bulletin_of_merge(op->arena, other, last->story);
        wf_story_add(op, kept->id, b);
        wf_db_run(db,
                  "INSERT OR IGNORE INTO story_groups SELECT ?, name, ? FROM story_groups"
                  " WHERE story = ?",
                  "iii", (int64_t)b->story, (int64_t)b->number, (int64_t)last->story);
    }
    wf_story_end_as_part(op, duplicate, wf_bulletin_after(op->arena, last), other);
}

void wf_story_merge(struct wf_op *op, const char *duplicate, const char *into)
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *kept = wf_incident_read(db, op->arena, wf_incident_number(into), false);
    const Wf__Incident *inc = wf_incident_read(db, op->arena, wf_incident_number(duplicate), false);
    const Wf__Bulletin *last = wf_story_newest(db, op->arena, duplicate);

    if (kept && inc && !last)
        wf_added_components_merge(op, inc, kept);
    else if (kept)
        pass_on(op, duplicate, last, kept, wf_story_newest(db, op->arena, into));
}

void wf_story_follow_merges(struct wf_op *op, uint64_t story)
{
    struct wf_db *db = &op->s->db;
    const char *owner = wf_story_owner(db, op->arena, story);
    const Wf__Incident *inc = wf_incident_read(db, op->arena, wf_incident_number(owner), false);

    if (!inc || !wf_has_schema(op, WF_SCHEMA_7))
        return;
    const Wf__Incident *kept = wf_incident_survivor(db, op->arena, inc);
    int64_t other = wf_db_int(
        db, 0, "SELECT max(newest) FROM stories WHERE owner = ? AND level <> 0 AND id <> ?", "si",
        kept->id, (int64_t)story);
    if (kept != inc || other != 0)
        pass_on(op, owner, wf_story_latest(db, op->arena, story), kept,
                wf_bulletin_read(db, op->arena, other));
}

void wf_story_resolve(struct wf_op *op, const char *owner, Wf__Bulletin *b)
{
    struct wf_op now = *op;

    now.no_quorum = NULL;
    b->kind = WF__BULLETIN_KIND__RESOLVED;
    b->level = WF__STORY_LEVEL__UNSPECIFIED;
    b->body = "This incident has been resolved.";
    wf_story_add(&now, owner, b);
}

void wf_story_end_as_part(struct wf_op *op, const char *owner, Wf__Bulletin *b,
                          const Wf__Bulletin *other)
{
    b->kind = WF__BULLETIN_KIND__MERGED;
    b->level = WF__STORY_LEVEL__UNSPECIFIED;
    b->body =
        wf_arena_printf(op->arena, WF_STORY_MERGED "%s", other->title, wf_story_url(op, other));
    wf_story_add(op, owner, b);
}

// Takes a post-mortem off the site, whoever owns its story by now. Its row stays, empty and in no story,
// and another such row follows: numbers are never used twice, and the newest tells of a change.
static void withdraw(struct wf_op *op, int64_t number)
{
    struct wf_db *db = &op->s->db;
    int64_t story = wf_db_int(db, 0, "SELECT story FROM bulletins WHERE id = ?", "i", number);

    wf_db_run(db, "UPDATE bulletins SET story = -1, doc = x'' WHERE id = ?", "i", number);
    wf_db_run(db, "INSERT INTO bulletins VALUES(NULL, -1, x'')", "");
    wf_db_run(db,
              "UPDATE stories SET newest = (SELECT coalesce(max(id), 0) FROM bulletins"
              " WHERE story = ?1) WHERE id = ?1",
              "i", story);
    wf_news_look(op);
}

// Subscribers who have not had the first version yet get this one in its place.
static void replace_for_subscribers(struct wf_op *op, int64_t first, Wf__Bulletin b)
{
    b.same = false;
    struct wf_bytes doc = wf_row_pack(op->arena, &b.base);
    wf_db_run(&op->s->db, "UPDATE bulletins SET doc = ? WHERE id = ?", "bi", doc.data, doc.len,
              first);
}

void wf_story_postmortem(struct wf_op *op, const Wf__Incident *inc, const Wf__Postmortem *p)
{
    struct wf_db *db = &op->s->db;
    int64_t shown = wf_mark(db, WF_MARK_REVIEW, inc->id, "");
    int64_t first = wf_mark(db, WF_MARK_REVIEW, inc->id, "first");

    if (shown != 0)
        withdraw(op, shown);
    if (!p->on_status_site) {
        wf_db_run(db, "UPDATE bulletins SET doc = x'' WHERE id = ?", "i", first);
        wf_marks_drop(db, WF_MARK_REVIEW, inc->id);
        return;
    }
    const Wf__Bulletin *last = wf_story_newest(db, op->arena, inc->id);
    Wf__Bulletin *b = wf_bulletin_after(op->arena, last);
    if (!last) {
        b->story =
            (uint64_t)wf_db_int(db, 0, "SELECT max(id) FROM stories WHERE owner = ?", "s", inc->id);
        b->groups = inc->component_groups;
        b->n_groups = inc->n_component_groups;
        b->title = wf_story_title(db, op->arena, b);
    }
    b->kind = WF__BULLETIN_KIND__POST_MORTEM;
    b->same = first != 0;
    wf_postmortem_to_bulletin(op->arena, p, b);
    wf_story_add(op, inc->id, b);
    wf_mark_set(db, WF_MARK_REVIEW, inc->id, "", (int64_t)b->number);
    if (first != 0)
        replace_for_subscribers(op, first, *b);
    else
        wf_mark_set(db, WF_MARK_REVIEW, inc->id, "first", (int64_t)b->number);
}
