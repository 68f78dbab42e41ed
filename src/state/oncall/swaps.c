// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/swaps.h"

#include <string.h>

#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/oncall/override_rules.h"

// A handoff that moves by an hour or two must not end every swap.
enum { PERCENT_KEPT = 90 };

// --- the pair -----------------------------------------------------------------------------------

// Before schema 9, the second half is a plain override, which the partner has created by accepting the first half.
static bool is_unlinked_return(const Wf__Override *back, const Wf__Override *first)
{
    return first->in_return && !first->offered && !first->swap && !back->in_return &&
           !back->offered && wf_id_number("ovr-", back->id) > wf_id_number("ovr-", first->id) &&
           strcmp(first->instead_of, back->user) == 0 &&
           strcmp(first->user, back->instead_of) == 0 &&
           wf_timestamp_ms(first->in_return->starts_at) <= wf_timestamp_ms(back->starts_at) &&
           wf_timestamp_ms(first->in_return->ends_at) == wf_timestamp_ms(back->ends_at);
}

// People may swap the same shifts back and forth, so the nearest match counts.
static Wf__Override *other_half_before_schema_9(const Wf__Override *o, Wf__Override *const *list,
                                                size_t n)
{
    Wf__Override *first = NULL;

    for (size_t i = 0; i < n; i++) {
        if (is_unlinked_return(list[i], o))
            return list[i];
        if (is_unlinked_return(o, list[i]))
            first = list[i];
    }
    return first;
}

Wf__Override *wf_swap_other_half(const Wf__Override *o, Wf__Override *const *list, size_t n)
{
    if (!o->swap)
        return other_half_before_schema_9(o, list, n);
    for (size_t i = 0; i < n; i++)
        if (strcmp(list[i]->id, o->swap->other_half) == 0)
            return list[i];
    return NULL;
}

static void link_half(struct wf_arena *a, Wf__Override *half, const Wf__Override *other,
                      const char *swap)
{
    half->swap = WF_NEW(a, Wf__SwapHalf, wf__swap_half__init);
    half->swap->id = swap;
    half->swap->other_half = other->id;
    half->in_return = WF_NEW(a, Wf__TimeSpan, wf__time_span__init);
    half->in_return->starts_at = other->starts_at;
    half->in_return->ends_at = other->ends_at;
}

void wf_swap_put(struct wf_op *op, Wf__Override *first, Wf__Override *second)
{
    bool linked = wf_has_schema(op, WF_SCHEMA_9);

    if (linked) {
        link_half(op->arena, first, second, first->id);
        link_half(op->arena, second, first, first->id);
    }
    wf_override_put(op, first, wf_override_sentence(op, first));
    wf_override_put(op, second, wf_override_sentence(op, second));
    if (linked) { // the second half has only just got its ID
        first->swap->other_half = second->id;
        wf_override_amend(op, first);
    }
}

void wf_swap_detach(struct wf_op *op, const Wf__Override *half)
{
    Wf__Override plain = *half;

    plain.swap = NULL;
    plain.in_return = NULL;
    wf_override_amend(op, &plain);
}

static bool has_begun(const struct wf_op *op, const Google__Protobuf__Timestamp *starts_at)
{
    return wf_timestamp_ms(starts_at) <= op->time;
}

static bool has_ended(const struct wf_op *op, const Wf__Override *half)
{
    return wf_timestamp_ms(half->ends_at) <= op->time;
}

const char *wf_swap_open_half(struct wf_op *op, const char *id)
{
    const Wf__Override *o = wf_override_find(op, id);

    return o && o->swap && has_ended(op, o) ? o->swap->other_half : id;
}

// --- judging ------------------------------------------------------------------------------------

// A deactivation can be undone, so it ends no swap. The offboarding that follows does.
static bool is_gone(struct wf_op *op, const char *user)
{
    struct wf_user_row row;

    if (wf_may_hold(op, user, WF__INCIDENT_ROLE__UNSPECIFIED))
        return false;
    // While a user is being removed, they are still marked as deactivated.
    return !wf_user_is_deactivated(&op->s->db, user) ||
           (wf_has_schema(op, WF_SCHEMA_10) && !wf_user_find(&op->s->db, user, &row));
}

static bool is_broken(struct wf_op *op, const struct wf_override_effect *e)
{
    const Wf__SwapHalf *terms = e->m->swap;

    if (!terms ||
        (terms->last_shift_ends_at && wf_timestamp_ms(terms->last_shift_ends_at) <= op->time))
        return false;
    if (e->replaced == 0 || is_gone(op, e->m->user))
        return true;
    return terms->agreed && !has_begun(op, e->m->starts_at) &&
           e->replaced * 100 < wf_duration_ms(terms->agreed) * PERCENT_KEPT;
}

static struct wf_override_effect *find_other(const struct wf_coverage *c, const Wf__Override *half)
{
    for (size_t i = 0; i < c->n_overrides; i++)
        if (c->overrides[i].m && strcmp(c->overrides[i].m->id, half->swap->other_half) == 0)
            return &c->overrides[i];
    return NULL;
}

bool wf_swaps_remove_broken(struct wf_op *op, struct wf_arena *keep, struct wf_coverage *c,
                            Wf__Override **list, size_t *n)
{
    size_t known = c->n_broken;

    for (struct wf_override_effect *e = c->overrides; e < c->overrides + c->n_overrides; e++) {
        if (!e->m || !is_broken(op, e))
            continue;
        struct wf_override_effect *other = find_other(c, e->m);
        struct wf_broken_swap *b = wf_arena_calloc(keep, 1, sizeof *b);
        b->half = *e->m;
        b->other_stays = other && has_begun(op, other->m->starts_at) && !is_broken(op, other);
        c->broken = wf_arena_grow(keep, c->broken, c->n_broken++, b);
        if (other && b->other_stays) {
            other->m->swap = NULL;
            other->m->in_return = NULL;
        } else if (other) {
            other->m = NULL;
        }
        e->m = NULL;
    }
    *n = 0;
    for (size_t i = 0; i < c->n_overrides; i++)
        if (c->overrides[i].m)
            list[(*n)++] = c->overrides[i].m;
    return c->n_broken > known;
}

// --- ending -------------------------------------------------------------------------------------

struct cause {
    const char *code; // for the notice
    const char *text; // for the event log
    const char *user;
};

static struct cause user_is_gone(struct wf_op *op, const char *user)
{
    return (struct cause){"USER", wf_arena_printf(op->arena, "%s can no longer be on call", user),
                          user};
}

static void end_swap(struct wf_op *op, Wf__Override *half, bool other_stays, struct cause cause)
{
    Wf__Override *other = wf_override_find(op, half->swap->other_half);
    bool worked = !other || has_ended(op, other);
    const char *sentence =
        wf_arena_printf(op->arena, "The swap %s was ended: %s", half->swap->id, cause.text);
    const struct wf_notice *notice = WF_NOTICE(
        SWAP_ENDED, sentence, .id = half->schedule, .user = cause.user, .text = cause.code,
        .detail = worked        ? "WORKED"
                  : other_stays ? "RUNNING"
                                : "UNDONE",
        .to_users = &half->user, .n_to_users = 1, .from_users = &half->instead_of,
        .n_from_users = 1, .starts_at = half->starts_at, .ends_at = half->ends_at,
        .other_starts_at = half->in_return->starts_at, .other_ends_at = half->in_return->ends_at);

    wf_override_drop(op, half, sentence);
    if (!worked && !other_stays)
        wf_override_drop(op, other, sentence);
    else if (other)
        wf_swap_detach(op, other);
    op->work++;
    if (op->dry)
        return;
    op->s->hooks->notices_tell_of_shifts(op, half->user, half->schedule, notice);
    op->s->hooks->notices_tell_of_shifts(op, half->instead_of, half->schedule, notice);
}

void wf_swaps_end_broken(struct wf_op *op, const struct wf_coverage *c)
{
    for (size_t i = 0; i < c->n_broken; i++) {
        Wf__Override *half = wf_arena_clone(op->arena, &c->broken[i]->half.base);
        end_swap(op, half, c->broken[i]->other_stays,
                 is_gone(op, half->user) ? user_is_gone(op, half->user)
                                         : (struct cause){"SHIFTS", "its shifts have changed", ""});
    }
}

// Returns the next upcoming half of a swap that is still stored, from list[*i] on, or NULL.
static Wf__Override *next_half(struct wf_op *op, Wf__Override *const *list, size_t n, size_t *i)
{
    while (*i < n) {
        const Wf__Override *listed = list[(*i)++];
        Wf__Override *stored = listed->swap ? wf_override_find(op, listed->id) : NULL;
        if (stored && stored->swap)
            return stored;
    }
    return NULL;
}

void wf_swaps_user_leaves(struct wf_op *op, const char *schedule, const char *leaver,
                          const char *successor)
{
    Wf__Override **list;
    size_t n = wf_overrides_between(&op->s->db, op->arena, schedule, op->time, INT64_MAX, &list);
    size_t i = 0;

    for (Wf__Override *half; (half = next_half(op, list, n, &i));) {
        bool works = strcmp(half->user, leaver) == 0;
        bool other_begun = has_begun(op, half->in_return->starts_at);
        bool other_over = wf_timestamp_ms(half->in_return->ends_at) <= op->time;
        // The leaver's own half decides, unless it is over.
        if (!works && !(other_over && strcmp(half->instead_of, leaver) == 0))
            continue;
        if ((!other_begun && !has_begun(op, half->starts_at)) ||
            (works && !*successor && wf_has_schema(op, WF_SCHEMA_10)) ||
            strcmp(works ? half->instead_of : half->user, successor) == 0)
            end_swap(op, half, other_begun, user_is_gone(op, leaver));
    }
}

void wf_swaps_end_all(struct wf_op *op, const char *schedule)
{
    Wf__Override **list;
    size_t n = wf_overrides_between(&op->s->db, op->arena, schedule, op->time, INT64_MAX, &list);
    size_t i = 0;

    for (Wf__Override *half; (half = next_half(op, list, n, &i));)
        end_swap(op, half, false, (struct cause){"SCHEDULE", "its schedule was deleted", ""});
}

// --- swaps from before schema 9 -----------------------------------------------------------------

static void link_stored(struct wf_op *op, const char *schedule)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    Wf__Override **list;
    size_t n = wf_overrides_between(&op->s->db, op->arena, schedule, 0, INT64_MAX, &list);

    for (size_t i = n;
         i-- > 0;) { // the newest first, so that each gets the return that followed it
        Wf__Override *first = list[i];
        if (first->offered || first->swap || !first->in_return)
            continue;
        Wf__Override *second = other_half_before_schema_9(first, list, n);
        if (!second) {
            wf_swap_detach(op, first);
            continue;
        }
        link_half(op->arena, first, second, first->id);
        link_half(op->arena, second, first, first->id);
        wf_override_amend(op, first);
        wf_override_amend(op, second);
    }
    wf_arena_back(op->arena, mark);
}

void wf_swaps_migrated(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    for (const char *schedule = "";
         (schedule = wf_rows_text(db, op->arena,
                                  wf_db_query(db,
                                              "SELECT schedule FROM overrides WHERE schedule > ?"
                                              " AND ends_at > ? ORDER BY schedule",
                                              "si", schedule, op->time)));) {
        link_stored(op, schedule);
        wf_due_by(op, WF_DUE_ROSTER, schedule, op->time);
    }
}
