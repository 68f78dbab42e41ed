// SPDX-License-Identifier: Apache-2.0
#include "state/site/auto_post.h"

#include <string.h>

#include "pager/match/matcher.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/events.h"
#include "state/core/rows.h"
#include "state/paging/alerts/ledger.h"
#include "state/paging/rules/holds.h"
#include "state/site/site.h"
#include "state/site/stories.h"

static const char detected[] = WF_STORY_DETECTED;
static const char gone[] = "Our automated systems no longer detect errors.";

// An alert that counts has a mark, and a second one, "new", until the site has told of it.
static bool any_is_new(struct wf_db *db)
{
    return wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ? AND name = 'new'", "i",
                     (int64_t)WF_MARK_AUTO_POST);
}

static bool any_counts(struct wf_db *db)
{
    return wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_AUTO_POST);
}

static void wait_anew(struct wf_op *op, const Wf__Site *s)
{
    enum { AFTER_MS = 60000 };

    wf_due_set(op, WF_DUE_AUTO_POST, "",
               op->time + (!s              ? 0
                           : s->auto_after ? wf_duration_ms(s->auto_after)
                                           : AFTER_MS));
}

static bool counts(struct wf_op *op, const Wf__Site *s, const Wf__Alert *m)
{
    int64_t steps = WF_SILENCE_STEPS;

    if (m->state == WF__ALERT_STATE__RESOLVED || m->state == WF__ALERT_STATE__SILENCED ||
        m->shadow || m->drill || m->urgency != WF__URGENCY__HIGH)
        return false;
    bool fits = wf_matchers_match(s->auto_post, s->n_auto_post, m->service, m->signal, &steps);
    wf_holds_count(op, WF_SILENCE_STEPS - steps);
    return fits;
}

void wf_auto_post_follow(struct wf_op *op, const struct wf_alert *a)
{
    struct wf_db *db = &op->s->db;
    bool asked = op->s->may_have.site && !op->s->alone && a->m->service[0] != '\0';
    const Wf__Site *s = asked ? wf_site_read(db, op->arena) : NULL;

    if (!s || s->n_auto_post == 0)
        return;
    bool now = counts(op, s, a->m);
    if (now == (wf_mark(db, WF_MARK_AUTO_POST, "", a->m->id) != 0))
        return;
    bool awaited = any_is_new(db);
    wf_mark_set(db, WF_MARK_AUTO_POST, "", a->m->id, now);
    wf_mark_set(db, WF_MARK_AUTO_POST, "new", a->m->id, now);
    if (now ? !awaited : !any_counts(db))
        wait_anew(op, s);
}

void wf_auto_post_changed(struct wf_op *op, const Wf__Site *before, const Wf__Site *after)
{
    size_t n = after ? after->n_auto_post : 0;
    bool same = n == (before ? before->n_auto_post : 0);

    op->s->may_have.site = true;
    for (size_t i = 0; same && i < n; i++)
        same = strcmp(before->auto_post[i], after->auto_post[i]) == 0;
    if (same)
        return;
    wf_marks_drop(&op->s->db, WF_MARK_AUTO_POST, "");
    wf_marks_drop(&op->s->db, WF_MARK_AUTO_POST, "new");
    wait_anew(op, after);
    if (n > 0)
        wf_alerts_look(op, "*");
}

// True if people tell customers of these groups already.
static bool is_told(struct wf_op *op, const Wf__Site *s)
{
    struct wf_db *db = &op->s->db;
    int64_t open[WF_LIST_MAX];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT newest FROM stories WHERE level >= ? ORDER BY level, id", "i",
                    (int64_t)WF__STORY_LEVEL__INVESTIGATING),
        open, WF_LIST_MAX);

    for (size_t i = 0; i < n; i++) {
        const Wf__Bulletin *b = wf_bulletin_read(db, op->arena, open[i]);
        if (b && wf_bulletin_meets(b, s->auto_groups, s->n_auto_groups))
            return true;
    }
    return false;
}

static void post(struct wf_op *op, Wf__Bulletin *b)
{
    Wf__StatusPost *p = WF_NEW(op->arena, Wf__StatusPost, wf__status_post__init);
    Wf__Event *e =
        wf_event_new(op, WF__EVENT__WHAT_SITE, "The status site has posted by itself: %s", b->body);
    const Wf__Actor *caller = op->actor;

    wf_story_add(op, WF_STORY_AUTOMATIC, b);
    p->kind = (Wf__StatusKind)b->kind;
    p->title = b->title;
    p->body = b->body;
    p->component_groups = b->groups;
    p->n_component_groups = b->n_groups;
    p->url = wf_story_url(op, b);
    e->site = WF_NEW(op->arena, Wf__SiteChanged, wf__site_changed__init);
    e->site->post = p;
    op->actor = &wf_the_pager;
    wf_event_append(op, 0, e);
    op->actor = caller;
}

void wf_auto_post_fall_due(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    const Wf__Site *s = wf_site_read(db, op->arena);
    const Wf__Bulletin *last = wf_story_newest(db, op->arena, WF_STORY_AUTOMATIC);
    bool open = last && last->level != 0, news = any_is_new(db);

    (void)id;
    wf_marks_drop(db, WF_MARK_AUTO_POST, "new");
    if (open ? any_counts(db) : !news || !s || is_told(op, s))
        return;
    Wf__Bulletin *b = wf_bulletin_after(op->arena, open ? last : NULL);
    b->kind = open ? WF__BULLETIN_KIND__RESOLVED : WF__BULLETIN_KIND__INVESTIGATING;
    b->level = open ? WF__STORY_LEVEL__UNSPECIFIED : WF__STORY_LEVEL__INVESTIGATING;
    b->body = open ? gone : detected;
    if (!open) {
        b->title = "Potential platform errors";
        b->groups = s->auto_groups;
        b->n_groups = s->n_auto_groups;
    }
    post(op, b);
}
