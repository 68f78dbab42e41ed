// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/auto_post.h"

#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/match/matcher.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/db/rows.h"
#include "state/alerts/ledger.h"
#include "state/hotlines/calls.h"
#include "state/integrations/episodes.h"
#include "state/integrations/late.h"
#include "state/integrations/mailbox.h"
#include "state/alert_rules/holds.h"
#include "state/services/service_names.h"
#include "state/status_page/shown.h"
#include "state/status_page/site.h"
#include "state/status_page/stories.h"

static const char detected[] = WF_STORY_DETECTED;
static const char gone[] = "Our automated systems no longer detect errors.";

// An open alert that keeps the post open, but may not cause a post, has only the mark "muted".
enum { UNPOSTED = 1, POSTED = 2 };

// An alert that counts has a mark, and a second one, "new", until the site has told of it.
// That one is called "held" while maintenance keeps a component out of the post.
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

// False if no mark has the old name.
static bool rename_marks(struct wf_db *db, const char *from, const char *to)
{
    wf_db_run(db, "UPDATE OR REPLACE marks SET name = ? WHERE kind = ? AND name = ?", "sis", to,
              (int64_t)WF_MARK_AUTO_POST, from);
    return sqlite3_changes(db->conn) > 0;
}

static bool is_post_open(struct wf_op *op)
{
    const Wf__Bulletin *last = wf_story_newest(&op->s->db, op->arena, WF_STORY_AUTOMATIC);

    return last && last->level != 0;
}

// True if the alert may not cause a post now. After a restore, it may have been resolved long ago.
static bool is_muted(struct wf_op *op, const Wf__Alert *m)
{
    return m->shadow ||
           (m->state == WF__ALERT_STATE__SILENCED &&
            !(m->hold && m->hold->kind == WF__HOLD_KIND__PRIMARY_PAGER)) ||
           (wf_has_schema(op, WF_SCHEMA_5) && wf_episode_doubted_until(&op->s->db, m) != 0);
}

static bool matches(struct wf_op *op, const Wf__Site *s, const struct wf_alert *a)
{
    const Wf__Alert *m = a->m;
    int64_t steps = WF_SILENCE_STEPS;

    if (s->n_auto_post == 0 || m->state == WF__ALERT_STATE__RESOLVED || m->drill ||
        m->signal->test || m->urgency != WF__URGENCY__HIGH || !a->service ||
        wf_is_hotline_alert(&op->s->db, m->signal) || wf_is_unfiltered_email(op, m->signal))
        return false;
    bool fits = wf_service_matchers_test(op->arena, s->auto_post, s->n_auto_post, a->service,
                                         m->signal, WF_ANY_RECIPIENT, &steps) == WF_MATCH_YES;
    wf_holds_count(op, WF_SILENCE_STEPS - steps);
    return fits;
}

// Returns the "muted" mark for an alert that does not count. before: its present mark.
static int64_t muted_mark(struct wf_op *op, const Wf__Site *s, const struct wf_alert *a,
                          bool counted, int64_t before)
{
    struct wf_db *db = &op->s->db;
    const Wf__Alert *m = a->m;

    if (!wf_has_schema(op, WF_SCHEMA_5) || m->state == WF__ALERT_STATE__RESOLVED)
        return 0;
    if (before != 0)
        return before;
    if (counted)
        return wf_mark(db, WF_MARK_AUTO_POST, "new", m->id) ||
                       wf_mark(db, WF_MARK_AUTO_POST, "held", m->id)
                   ? UNPOSTED
                   : POSTED;
    bool fires = wf_timestamp_ms(m->repeated_at) >= wf_taken(op);
    return fires && is_muted(op, m) && matches(op, s, a) ? UNPOSTED : 0;
}

void wf_auto_post_follow(struct wf_op *op, const struct wf_alert *a)
{
    struct wf_db *db = &op->s->db;
    const char *id = a->m->id;
    bool asked = op->s->may_have.site && !op->s->alone && a->m->service[0] != '\0';
    const Wf__Site *s = asked ? wf_site_read(db, op->arena) : NULL;

    if (!s || (s->n_auto_post == 0 && a->m->state != WF__ALERT_STATE__RESOLVED))
        return;
    bool counted = wf_mark(db, WF_MARK_AUTO_POST, "", id) != 0;
    bool counts = !is_muted(op, a->m) && matches(op, s, a);
    int64_t was_muted = counted ? 0 : wf_mark(db, WF_MARK_AUTO_POST, "muted", id);
    int64_t muted = counts ? 0 : muted_mark(op, s, a, counted, was_muted);
    if (counts == counted && muted == was_muted)
        return;
    bool is_new = counts && was_muted != POSTED, first = is_new && !any_is_new(db);
    wf_mark_set(db, WF_MARK_AUTO_POST, "", id, counts);
    wf_mark_set(db, WF_MARK_AUTO_POST, "new", id, is_new);
    wf_mark_set(db, WF_MARK_AUTO_POST, "held", id, 0);
    if (muted != was_muted)
        wf_mark_set(db, WF_MARK_AUTO_POST, "muted", id, muted);
    // An alert that was silenced weeks ago must not keep the next outage's post open.
    if (first && wf_has_schema(op, WF_SCHEMA_5) && !is_post_open(op))
        wf_marks_drop(db, WF_MARK_AUTO_POST, "muted");
    if (counts ? first : !any_counts(db))
        wait_anew(op, s);
}

void wf_auto_post_changed(struct wf_op *op, const Wf__Site *before, const Wf__Site *after)
{
    size_t n = after ? after->n_auto_post : 0;
    bool same = n == (before ? before->n_auto_post : 0);

    op->s->may_have.site = true;
    for (size_t i = 0; same && i < n; i++)
        same = strcmp(before->auto_post[i], after->auto_post[i]) == 0;
    if (same && (after || !any_counts(&op->s->db)))
        return;
    if (wf_has_schema(op, WF_SCHEMA_5) && after)
        rename_marks(&op->s->db, "", "muted"); // new matchers are no recovery
    else if (wf_has_schema(op, WF_SCHEMA_5))
        wf_marks_drop(&op->s->db, WF_MARK_AUTO_POST, "muted");
    wf_marks_drop(&op->s->db, WF_MARK_AUTO_POST, "");
    wf_marks_drop(&op->s->db, WF_MARK_AUTO_POST, "new");
    wf_marks_drop(&op->s->db, WF_MARK_AUTO_POST, "held");
    wait_anew(op, after);
    if (n > 0)
        wf_alerts_look(op, "*");
}

// Mutes the new alerts that a restore has put in doubt since they were last stored. The condition on
// u.n is that of wf_episode_doubted_until().
static void mute_doubted(struct wf_db *db)
{
    wf_db_run(
        db,
        "UPDATE OR REPLACE marks SET name = 'muted' WHERE kind = ?1 AND name IN ('', 'new')"
        " AND part IN (SELECT m.part FROM marks m CROSS JOIN marks u WHERE m.kind = ?1"
        " AND m.name = 'new' AND u.kind = ?2 AND u.name = m.part AND u.part = '' AND u.n > 1)",
        "ii", (int64_t)WF_MARK_AUTO_POST, (int64_t)WF_MARK_UNENDED);
}

void wf_auto_post_maintenance_changed(struct wf_op *op)
{
    bool awaited = any_is_new(&op->s->db);

    if (rename_marks(&op->s->db, "held", "new") && !awaited)
        wait_anew(op, wf_site_read(&op->s->db, op->arena));
}

// The components that the post would name.
struct scope {
    const Wf__Site *site;
    const char **groups;
    size_t n;
    bool narrowed; // maintenance has removed some
    bool empty;    // maintenance has left nothing to post
};

// Maintenance without components, or a post without components, concerns the whole page.
static void exclude(struct scope *scope, const Wf__Bulletin *maintenance)
{
    size_t kept = 0;

    if (!wf_bulletin_meets(scope->site, maintenance, scope->groups, scope->n))
        return;
    for (size_t i = 0; i < scope->n; i++)
        if (!wf_bulletin_meets(scope->site, maintenance, &scope->groups[i], 1))
            scope->groups[kept++] = scope->groups[i];
    scope->n = kept;
    scope->narrowed = true;
    scope->empty = kept == 0;
}

static struct scope scope_of(struct wf_op *op, const Wf__Site *s)
{
    struct wf_db *db = &op->s->db;
    struct scope scope = {.site = s, .n = s->n_auto_groups};

    scope.groups = wf_arena_calloc(op->arena, scope.n + 1, sizeof *scope.groups);
    for (size_t i = 0; i < scope.n; i++)
        scope.groups[i] = s->auto_groups[i];
    if (!wf_has_schema(op, WF_SCHEMA_4))
        return scope;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    // Planned maintenance may begin in this same tick.
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT doc FROM stories s CROSS JOIN bulletins b ON b.id = newest WHERE level IN (?, ?)",
        "ii", (int64_t)WF__STORY_LEVEL__PLANNED, (int64_t)WF__STORY_LEVEL__MAINTENANCE);
    for (; wf_db_next(db, q); wf_arena_back(op->arena, mark)) {
        Wf__Bulletin *b = wf_row_doc(db, op->arena, &wf__bulletin__descriptor, q);
        if (b && b->starts_ms <= op->time)
            exclude(&scope, b);
    }
    return scope;
}

// True if people tell customers of these groups already.
static bool is_told(struct wf_op *op, const struct scope *scope)
{
    struct wf_db *db = &op->s->db;
    int64_t open[WF_LIST_MAX];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT newest FROM stories WHERE level >= ? ORDER BY level, id", "i",
                    (int64_t)WF__STORY_LEVEL__INVESTIGATING),
        open, WF_LIST_MAX);

    for (size_t i = 0; i < n; i++) {
        const Wf__Bulletin *b =
            wf_bulletin_with_components(db, op->arena, wf_bulletin_read(db, op->arena, open[i]));
        if (b && wf_bulletin_meets(scope->site, b, scope->groups, scope->n))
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

static void open_post(struct wf_op *op, const struct scope *scope)
{
    Wf__Bulletin *b = wf_bulletin_after(op->arena, NULL);

    b->kind = WF__BULLETIN_KIND__INVESTIGATING;
    b->level = WF__STORY_LEVEL__INVESTIGATING;
    b->title = "Potential platform errors";
    b->body = detected;
    b->groups = scope->groups;
    b->n_groups = scope->n;
    post(op, b);
}

// Adds the components whose maintenance has ended to the open post.
static void widen_post(struct wf_op *op, const Wf__Bulletin *last, const struct scope *scope)
{
    Wf__Bulletin *b = wf_bulletin_after(op->arena, last);

    for (size_t i = 0; i < scope->n && b->n_groups < WF_LIST_MAX; i++)
        if (!wf_bulletin_meets(scope->site, b, &scope->groups[i], 1))
            b->groups =
                wf_arena_grow(op->arena, b->groups, b->n_groups++, (void *)scope->groups[i]);
    if (b->n_groups > last->n_groups)
        post(op, b);
}

static void resolve_post(struct wf_op *op, const Wf__Bulletin *last)
{
    Wf__Bulletin *b = wf_bulletin_after(op->arena, last);

    b->kind = WF__BULLETIN_KIND__RESOLVED;
    b->level = WF__STORY_LEVEL__UNSPECIFIED;
    b->body = gone;
    post(op, b);
}

void wf_auto_post_fall_due(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    const Wf__Site *s = wf_site_read(db, op->arena);
    Wf__Bulletin *last = wf_story_newest(db, op->arena, WF_STORY_AUTOMATIC);

    if (wf_has_schema(op, WF_SCHEMA_5))
        mute_doubted(db);
    bool open = last && last->level != 0, news = s && any_is_new(db);
    struct scope scope = news ? scope_of(op, s) : (struct scope){.empty = true};

    (void)id;
    if (scope.narrowed)
        rename_marks(db, "new", "held");
    wf_marks_drop(db, WF_MARK_AUTO_POST, "new");
    if (open && !any_counts(db))
        resolve_post(op, last);
    else if (!open && !scope.empty && !is_told(op, &scope))
        open_post(op, &scope);
    else if (open && !scope.empty && wf_has_schema(op, WF_SCHEMA_4))
        widen_post(op, last, &scope);
}
