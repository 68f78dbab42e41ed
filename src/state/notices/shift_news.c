// SPDX-License-Identifier: Apache-2.0
#include "state/notices/shift_news.h"

#include <glib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/delivery.h"
#include "proto/time.h"
#include "state/core/actors.h"
#include "state/core/db/marks.h"
#include "state/core/due.h"
#include "state/core/resources/things.h"
#include "state/notices/notices.h"
#include "state/notices/shift_delivery.h"
#include "state/oncall/shift_journal.h"
#include "state/oncall/shift_sweep.h"

enum { PERIODS_SHOWN = 4, NAMES_SHOWN = 3 }; // in a message that may be an SMS
enum { HOUR_MS = 3600 * 1000 };
enum { CAME = 1, WENT = 2 }; // in WF_MARK_HANDOFF_TOLD

// --- notices that explain a change --------------------------------------------------------------

struct wf_held_notice {
    const char *user, *schedule;
    struct wf_notice notice;
};

// Of a person's several notices, the one with the highest rank is sent. 0: the kind is not held.
static int rank_of(Wf__NoticeKind kind)
{
    switch (kind) {
    case WF__NOTICE_KIND__SUCCESSOR:
        return 3;
    case WF__NOTICE_KIND__SWAP_ENDED:
        return 2;
    case WF__NOTICE_KIND__SWAP_CANCELLED:
    case WF__NOTICE_KIND__COVER_ACCEPTED:
        return 1;
    default:
        return 0;
    }
}

bool wf_shift_news_hold(struct wf_op *op, const char *user, const char *schedule,
                        const struct wf_notice *notice)
{
    struct wf_shift_journal *j = rank_of(notice->kind) > 0 ? wf_shift_journal_open(op) : NULL;

    if (!j)
        return false;
    struct wf_held_notice *h = wf_arena_alloc(j->arena, sizeof *h);
    const Wf__MessageFacts *facts =
        wf_arena_clone(j->arena, &wf_facts_complete(op->arena, &notice->facts)->base);
    *h = (struct wf_held_notice){wf_arena_text(j->arena, user),
                                 wf_arena_text(j->arena, schedule),
                                 {notice->kind, wf_arena_text(j->arena, notice->text), *facts}};
    // If this part of the command is taken back, the mark goes with it.
    wf_mark_set(&op->s->db, WF_MARK_HELD_NOTICE, "", wf_due_id(op, (int64_t)j->n_held + 1), 1);
    j->held = wf_arena_grow(j->arena, j->held, j->n_held++, h);
    return true;
}

// --- the difference -----------------------------------------------------------------------------

// What one person is told.
struct news {
    const char *user;
    struct wf_held_notice *lead; // may be NULL
    bool gains, loses;
    const char *schedule; // of all periods; "": they are in several, or it is deleted
    Wf__ChangedPeriod *first[PERIODS_SHOWN];
    size_t n_first;
    int32_t n_more;
    const char *more_in[NAMES_SHOWN];
    size_t n_more_in;
};

struct round {
    struct wf_op *op;
    struct wf_arena *a; // the journal's
    GHashTable *by_user;
    struct news **all; // in the order of their creation, which is the same on every node
    size_t n;
};

// A user's latest period in the schedule that is being compared.
struct latest {
    struct news *news;
    wf_unix_ms until;
    Wf__ChangedPeriod *period; // NULL: it is only counted
};

static struct news *news_for(struct round *r, const char *user)
{
    struct news *n = g_hash_table_lookup(r->by_user, user);

    if (n)
        return n;
    char *name = wf_arena_text(r->a, user);
    n = wf_arena_calloc(r->a, 1, sizeof *n);
    n->user = name;
    g_hash_table_insert(r->by_user, name, n);
    r->all = wf_arena_grow(r->a, r->all, r->n++, n);
    return n;
}

// schedule is NULL if it is deleted.
static void count_more(struct news *n, const char *schedule)
{
    size_t i = 0;

    n->n_more++;
    while (schedule && i < n->n_more_in && strcmp(n->more_in[i], schedule) != 0)
        i++;
    if (schedule && i == n->n_more_in && i < NAMES_SHOWN)
        n->more_in[n->n_more_in++] = schedule;
}

// Returns the place for a period that starts then, after making room. NULL if it is not among the first.
static Wf__ChangedPeriod **place_for(struct news *n, wf_unix_ms starts)
{
    if (n->n_first == PERIODS_SHOWN) {
        const Wf__ChangedPeriod *last = n->first[PERIODS_SHOWN - 1];
        if (wf_timestamp_ms(last->starts_at) <= starts)
            return NULL;
        count_more(n, *last->deleted_schedule ? NULL : last->schedule);
        n->n_first--;
    }
    size_t i = n->n_first++;
    for (; i > 0 && wf_timestamp_ms(n->first[i - 1]->starts_at) > starts; i--)
        n->first[i] = n->first[i - 1];
    return &n->first[i];
}

// Returns NULL if the period is only counted.
static Wf__ChangedPeriod *add_period(struct round *r, struct news *n,
                                     const struct wf_journal_entry *e,
                                     const struct wf_shift_sweep *s, bool gained)
{
    const struct wf_sweep_side *other = &s->sides[!gained];
    const char *schedule = s->sides[1].c->exists ? e->name : NULL;
    Wf__ChangedPeriod **place = place_for(n, s->at);

    *(gained ? &n->gains : &n->loses) = true;
    n->schedule = schedule && (!n->schedule || n->schedule == schedule) ? schedule : "";
    if (!place) {
        count_more(n, schedule);
        return NULL;
    }
    Wf__ChangedPeriod *p = *place = WF_NEW(r->a, Wf__ChangedPeriod, wf__changed_period__init);
    p->schedule = e->name;
    p->deleted_schedule = schedule ? "" : e->title ? e->title : e->name;
    p->gained = gained;
    p->starts_at = wf_arena_time(r->a, s->at);
    p->immediate = s->at == r->op->time;
    size_t others = wf_coverage_names(r->a, other->c, other->only, &p->other_users);
    p->n_other_users = others <= NAMES_SHOWN ? others : 0;
    for (size_t i = 0; i < p->n_other_users; i++)
        p->other_users[i] = wf_arena_text(r->a, p->other_users[i]);
    return p;
}

// Adds the sweep's period to the news of those who are on call on that side only.
static void add_side(struct round *r, const struct wf_journal_entry *e,
                     const struct wf_shift_sweep *s, bool gained, struct latest *latest)
{
    const struct wf_sweep_side *side = &s->sides[gained];
    wf_people rest = side->only;

    for (unsigned i = 0; rest; i++, rest >>= 1) {
        struct latest *l = &latest[i];
        if (!(rest & 1) || strcmp(side->c->names[i], r->op->journal->author) == 0)
            continue;
        if (!l->news)
            l->news = news_for(r, side->c->names[i]);
        if (l->until != s->at)
            l->period = add_period(r, l->news, e, s, gained);
        else if (l->period) // other people take part in the rest
            l->period->n_other_users = 0;
        l->until = s->until;
        if (l->period)
            l->period->ends_at = s->until < s->end ? wf_arena_time(r->a, s->until) : NULL;
    }
}

static void compare(struct round *r, const struct wf_journal_entry *e)
{
    struct wf_op *op = r->op;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct latest latest[2][WF_PEOPLE_MAX] = {};
    struct wf_shift_sweep s;

    wf_shift_sweep_begin(&s, wf_shifts_before(op, op->arena, e), wf_shifts_after(op, op->arena, e),
                         op->time);
    while (wf_shift_sweep_next(&s)) {
        add_side(r, e, &s, false, latest[0]);
        add_side(r, e, &s, true, latest[1]);
    }
    wf_arena_back(op->arena, mark);
}

static void choose_leads(struct round *r)
{
    struct wf_op *op = r->op;

    for (size_t i = 0; i < op->journal->n_held; i++) {
        struct wf_held_notice *h = op->journal->held[i];
        if (!wf_mark(&op->s->db, WF_MARK_HELD_NOTICE, "", wf_due_id(op, (int64_t)i + 1)))
            continue;
        struct news *n = news_for(r, h->user);
        struct wf_notice *lead = n->lead ? &n->lead->notice : NULL;
        if (!lead || rank_of(h->notice.kind) > rank_of(lead->kind)) {
            n->lead = h;
        } else if (h->notice.kind == lead->kind && lead->kind == WF__NOTICE_KIND__SWAP_ENDED) {
            lead->facts.other_number++;
        } else if (h->notice.kind == lead->kind && lead->kind == WF__NOTICE_KIND__SUCCESSOR) {
            lead->facts.number |= h->notice.facts.number;
            lead->facts.other_number |= h->notice.facts.other_number;
            lead->facts.from_users =
                wf_arena_grow(r->a, lead->facts.from_users, lead->facts.n_from_users++,
                              (void *)h->notice.facts.user);
        }
    }
    if (op->journal->n_held > 0)
        wf_marks_drop(&op->s->db, WF_MARK_HELD_NOTICE, "");
}

// --- sending ------------------------------------------------------------------------------------

static bool has_handoff_messages(struct wf_op *op, const Wf__ChangedPeriod *p)
{
    const Wf__Schedule *s =
        p->immediate && !*p->deleted_schedule
            ? (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, p->schedule)
            : NULL;

    return s && s->notices;
}

static struct wf_notice notice_of(struct wf_op *op, struct news *n)
{
    const Wf__MessageFacts *by = &op->journal->by;
    bool one = n->n_first == 1;
    struct wf_notice notice =
        n->lead ? n->lead->notice
                : *WF_NOTICE(SHIFT_DIFFERENCE, "Your shifts have changed", .user = by->user,
                             .user_label = by->user_label, .id = n->schedule,
                             .detail = n->gains && n->loses ? "BOTH"
                                       : n->gains           ? (one ? "ON" : "GAINED")
                                                            : (one ? "OFF" : "LOST"));

    notice.facts.changed_periods = n->first;
    notice.facts.n_changed_periods = n->n_first;
    notice.facts.more_changes = n->n_more;
    notice.facts.more_schedules = n->more_in;
    notice.facts.n_more_schedules = n->n_more_in;
    for (size_t i = n->n_first; i-- > 0;)
        if (n->first[i]->gained && has_handoff_messages(op, n->first[i]))
            notice.facts.handoff_schedule = n->first[i]->schedule;
    return notice;
}

static void replace_handoffs(struct wf_op *op, const char *user, const Wf__MessageFacts *f)
{
    for (size_t i = 0; i < f->n_changed_periods; i++) {
        const Wf__ChangedPeriod *p = f->changed_periods[i];
        if (has_handoff_messages(op, p))
            wf_mark_set(&op->s->db, WF_MARK_HANDOFF_TOLD, p->schedule, user,
                        p->gained ? CAME : WENT);
    }
}

// The subject under which a user's messages are counted. No service is called so.
static const char *subject_of(struct wf_op *op, const char *user)
{
    return wf_arena_printf(op->arena, "shifts of %s", user);
}

// Beyond the hourly limit, one later message stands for all that were dropped.
static bool is_within_limit(struct wf_op *op, const char *user)
{
    wf_unix_ms oldest =
        wf_db_int(&op->s->db, 0,
                  "SELECT made_at FROM pages WHERE subject = ? AND made_at > ?"
                  " ORDER BY made_at DESC LIMIT 1 OFFSET ?",
                  "sii", subject_of(op, user), op->time - HOUR_MS, (int64_t)WF_NOTICES_HOURLY - 1);

    if (oldest != 0)
        wf_due_by(op, WF_DUE_SHIFT_NEWS, user, MIN(oldest, op->time) + HOUR_MS);
    return oldest == 0;
}

// The timer stands for the news until the user is reactivated or removed.
static void postpone_if_deactivated(struct wf_op *op, const char *user)
{
    if (wf_user_is_deactivated(&op->s->db, user))
        wf_due_by(op, WF_DUE_SHIFT_NEWS, user, op->time + 24 * HOUR_MS);
}

static void send_news(struct wf_op *op, struct news *n)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const struct wf_notice notice = notice_of(op, n);

    if ((n->lead || is_within_limit(op, n->user)) &&
        wf_shift_message_send(op, n->user, n->lead ? n->lead->schedule : n->schedule,
                              subject_of(op, n->user), &notice))
        replace_handoffs(op, n->user, &notice.facts);
    else
        postpone_if_deactivated(op, n->user);
    op->work++;
    wf_arena_back(op->arena, mark);
}

void wf_shift_news_send(struct wf_op *op)
{
    struct wf_shift_journal *j = op->journal;

    if (!j || !j->arena)
        return;
    if (!op->dry && !op->s->planning) {
        g_autoptr(GHashTable) by_user = g_hash_table_new(g_str_hash, g_str_equal);
        struct round r = {.op = op, .a = j->arena, .by_user = by_user};
        choose_leads(&r);
        for (size_t i = 0; i < j->n_entries; i++)
            compare(&r, j->entries[i]);
        for (size_t i = 0; i < r.n; i++)
            send_news(op, r.all[i]);
    }
    wf_shift_journal_clear(j);
}

// why: "DEACTIVATED", or "" for the hourly limit.
static void send_summary(struct wf_op *op, const char *user, const char *why)
{
    if (!wf_shift_message_send(op, user, "", subject_of(op, user),
                               WF_NOTICE(SHIFT_DIFFERENCES_OMITTED, "Your shifts have changed",
                                         .id = "", .detail = why)))
        postpone_if_deactivated(op, user);
    op->work++;
}

void wf_shift_news_fall_due(struct wf_op *op, const char *user)
{
    send_summary(op, user, "");
}

void wf_shift_news_catch_up(struct wf_op *op, const char *user)
{
    if (op->dry || op->s->planning || wf_due_at(&op->s->db, WF_DUE_SHIFT_NEWS, user) == 0)
        return;
    wf_due_set(op, WF_DUE_SHIFT_NEWS, user, 0);
    send_summary(op, user, "DEACTIVATED");
}

bool wf_shift_news_had_handoff(struct wf_op *op, const char *schedule, const char *user, bool comes)
{
    return wf_has_schema(op, WF_SCHEMA_10) &&
           wf_mark(&op->s->db, WF_MARK_HANDOFF_TOLD, schedule, user) == (comes ? CAME : WENT);
}

void wf_shift_news_forget_handoff(struct wf_op *op, const char *schedule)
{
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_marks_drop(&op->s->db, WF_MARK_HANDOFF_TOLD, schedule);
}
