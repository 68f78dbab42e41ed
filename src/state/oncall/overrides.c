// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/overrides.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/limits/schedules.h"
#include "base/limits/state.h"
#include "proto/arena.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/near.h"
#include "state/core/resources/ownership.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/oncall/cover_chains.h"
#include "state/oncall/cover_parts.h"
#include "state/oncall/override_checks.h"
#include "state/oncall/override_rules.h"
#include "state/oncall/restricted_shifts.h"
#include "state/oncall/skipped_days.h"
#include "state/oncall/swaps.h"
#include "state/oncall/time_off_cover.h"
#include "state/oncall/user_shifts.h"

// --- checks -------------------------------------------------------------------------------------

const char *wf_override_time(struct wf_op *op, const Google__Protobuf__Timestamp *t)
{
    char text[WF_RFC3339_SIZE];

    return wf_arena_text(op->arena, wf_rfc3339(wf_timestamp_ms(t) / 1000 * 1000, text));
}

bool wf_need_shift_period(struct wf_op *op, const char *schedule,
                          Google__Protobuf__Timestamp **starts,
                          const Google__Protobuf__Timestamp *ends)
{
    wf_unix_ms last = wf_db_int(&op->s->db, op->time,
                                "SELECT ends_at FROM plans WHERE schedule = ?", "s", schedule);

    if (wf_timestamp_ms(*starts) < op->time)
        *starts = wf_arena_time(op->arena, op->time);
    if (!ends)
        return wf_refuse_field(op, WF_WHY_REQUIRED, "ends_at", 0, "ends_at is missing");
    if (wf_timestamp_ms(ends) <= wf_timestamp_ms(*starts))
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", 0,
                               "the end must be in the future, and after the start");
    return wf_timestamp_ms(ends) <= last ||
           wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", WF_SHIFTS_DAYS,
                           "shifts are planned %d days ahead: choose an earlier end",
                           WF_SHIFTS_DAYS);
}

// True if that user is on call all the time between.
static bool is_on_call(struct wf_op *op, const char *schedule, const char *user, wf_unix_ms from,
                       wf_unix_ms until, enum wf_checked_by by)
{
    const struct wf_shifts_asked q = {from, until, 1, WF_SHIFTS_WITHOUT, user};
    Wf__Shift **list;

    if (by == WF_CHECKED_BY_RULE)
        wf_shifts_catch_up(op, schedule);
    return wf_shifts_find(&op->s->db, op->arena, schedule, &q, &list) == 0;
}

bool wf_has_hours(struct wf_op *op, const char *schedule, const char *user,
                  const Google__Protobuf__Timestamp *starts,
                  const Google__Protobuf__Timestamp *ends)
{
    const struct wf_shifts_asked q = {MAX(op->time, wf_timestamp_ms(starts)), wf_timestamp_ms(ends),
                                      1, WF_SHIFTS_WITH, user};
    Wf__Shift **list;

    return wf_shifts_find(&op->s->db, op->arena, schedule, &q, &list) > 0;
}

// Whether one that was made before has already done what o is to do, in a part of its hours.
static bool collides(struct wf_op *op, const Wf__Override *o, const Wf__Override *before,
                     enum wf_checked_by by)
{
    wf_unix_ms a = wf_timestamp_ms(o->starts_at), b = wf_timestamp_ms(o->ends_at);
    wf_unix_ms c = wf_timestamp_ms(before->starts_at), d = wf_timestamp_ms(before->ends_at);

    if (before->offered || strcmp(o->instead_of, before->instead_of) != 0 ||
        (before->no_effect && before->no_effect != WF__NO_EFFECT__REPLACED))
        return false;
    if (o->instead_of[0] == '\0')
        return strcmp(o->user, before->user) == 0;
    return !is_on_call(op, o->schedule, o->instead_of, a > c ? a : c, b < d ? b : d, by);
}

static const Wf__Override *find_collision(struct wf_op *op, const Wf__Override *o,
                                          enum wf_checked_by by)
{
    Wf__Override **list;
    size_t n =
        wf_overrides_between(&op->s->db, op->arena, o->schedule, wf_timestamp_ms(o->starts_at),
                             wf_timestamp_ms(o->ends_at), &list);

    for (size_t i = 0; i < n; i++)
        if (collides(op, o, list[i], by))
            return list[i];
    return NULL;
}

static bool need_free_hours(struct wf_op *op, const Wf__Override *o, enum wf_checked_by by)
{
    const Wf__Override *other = find_collision(op, o, by);

    return !other ||
           wf_refuse_holder(
               op, WF_ALREADY_EXISTS, WF_WHY_OVERLAPS, other->user, 0,
               "%s already covers this period: %s is on call%s%s from %s until %s; cancel it "
               "first: watchfire oncall cancel %s",
               other->id, other->user[0] != '\0' ? wf_named(op, "user", other->user) : "nobody",
               other->instead_of[0] != '\0' ? " instead of " : "", other->instead_of,
               wf_override_time(op, other->starts_at), wf_override_time(op, other->ends_at),
               other->id);
}

static int overrides_max(const struct wf_op *op)
{
    return wf_raised_limit(op, WF_OVERRIDES_V2_MAX, WF_OVERRIDES_MAX);
}

bool wf_need_roster_room(struct wf_op *op, const char *schedule, const char *user,
                         const char *partner)
{
    if (!wf_has_schema(op, WF_SCHEMA_3)) // the limit on overrides is enough
        return true;
    int64_t others = wf_db_int(&op->s->db, 0,
                               "SELECT count(DISTINCT user) FROM overrides WHERE schedule = ?"
                               " AND ends_at > ? AND user NOT IN ('', ?, ?)",
                               "siss", schedule, op->time, user, partner);

    return others + !!*user + !!*partner <= WF_OVERRIDE_PEOPLE_MAX ||
           wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "", WF_OVERRIDE_PEOPLE_MAX,
                        "the upcoming overrides of %s can name %d different people: cancel some, "
                        "or split the schedule",
                        wf_named(op, "schedule", schedule), WF_OVERRIDE_PEOPLE_MAX);
}

// Half of a schedule's overrides are enough for one who does not decide over it.
static bool need_own_room(struct wf_op *op, const char *schedule, size_t more)
{
    struct wf_db *db = &op->s->db;
    const Wf__Schedule *s =
        (Wf__Schedule *)wf_thing_find(db, op->arena, &wf_kind_schedule, schedule);
    if ((s && wf_caller_owns(op, &s->base)) || op->by_admin)
        return true;
    Wf__Override **list;
    size_t n = wf_overrides_between(db, op->arena, schedule, op->time, INT64_MAX, &list), own = 0;

    for (size_t i = 0; i < n; i++)
        own += wf_is(op, list[i]->made_by);
    return own + more <= (size_t)overrides_max(op) / 2 || wf_as_admin(op) ||
           wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "", overrides_max(op) / 2,
                        "%s has %zu upcoming overrides and requests in %s: cancel some, or ask its "
                        "manager",
                        op->display, own, wf_named(op, "schedule", schedule));
}

bool wf_need_override_room(struct wf_op *op, const char *schedule, size_t more)
{
    int64_t n = wf_db_int(&op->s->db, 0,
                          "SELECT count(*) FROM overrides WHERE schedule = ? AND ends_at > ?", "si",
                          schedule, op->time);

    op->work += (unsigned)n / 8; // a change set reads them for each new one
    if (n + (int64_t)more > overrides_max(op) / 2 && !need_own_room(op, schedule, more))
        return false;
    wf_near(op, schedule, n, n + (int64_t)more, overrides_max(op), "overrides to come");
    return n + (int64_t)more <= overrides_max(op) ||
           wf_refuse_at(
               op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "", overrides_max(op),
               "%s can have %d upcoming overrides and requests: cancel some, or edit its layers",
               wf_named(op, "schedule", schedule), overrides_max(op));
}

bool wf_need_shift_say(struct wf_op *op, const char *schedule, bool own)
{
    ProtobufCMessage *s = wf_need_thing(op, &wf_kind_schedule, "schedule", schedule);
    const char *manager = s ? ((Wf__Schedule *)s)->manager : "";

    if (!s)
        return false;
    if (own || wf_caller_owns(op, s) || wf_as_admin(op))
        return true;
    if (*((Wf__Schedule *)s)->owner_team)
        return wf_refuse_outsider(op, s, "schedule",
                                  "put others on call; for your own shifts, request cover");
    return wf_refuse_holder(
        op, WF_PERMISSION_DENIED, WF_WHY_NOT_MANAGER, manager, 0,
        wf_has_schema(op, WF_SCHEMA_4)
            ? "%s owns schedule %s: only they, or an admin, can put others on call; for your own "
              "shifts, request cover"
            : "%s manages schedule %s: only they, or an admin, can put others on "
              "call; for your own shifts, request cover",
        manager[0] != '\0' ? wf_display_name(op, manager) : "nobody",
        wf_named(op, "schedule", schedule));
}

// --- overrides ----------------------------------------------------------------------------------

const char *wf_override_sentence(struct wf_op *op, const Wf__Override *o)
{
    const char *what =
        o->user[0] == '\0' ? wf_arena_printf(op->arena, "took %s off call", o->instead_of)
        : o->instead_of[0] == '\0'
            ? wf_arena_printf(op->arena, "put %s on call%s", o->user, o->taken ? " alone" : "")
            : wf_arena_printf(op->arena, "put %s on call instead of %s", o->user, o->instead_of);

    return wf_arena_printf(op->arena, "%s %s in %s from %s until %s", op->display, what,
                           o->schedule, wf_override_time(op, o->starts_at),
                           wf_override_time(op, o->ends_at));
}

static size_t gaps_of(struct wf_op *op, const Wf__Override *o, Wf__Shift ***out)
{
    const struct wf_shifts_asked q = {.from = wf_timestamp_ms(o->starts_at),
                                      .until = wf_timestamp_ms(o->ends_at),
                                      .max = WF_GAPS_SHOWN,
                                      .which = WF_SHIFTS_GAPS};

    return wf_shifts_and_skips(&op->s->db, op->arena, o->schedule, &q, out);
}

bool wf_need_override_people(struct wf_op *op, const Wf__Override *o)
{
    if (o->user[0] == '\0' && o->instead_of[0] == '\0')
        wf_refuse_field(op, WF_WHY_REQUIRED, "user", 0,
                        "name who goes on call, who is replaced, or both");
    if (o->user[0] != '\0')
        wf_need_recipient(op, "user", o->user, WF__INCIDENT_ROLE__UNSPECIFIED);
    if (o->instead_of[0] != '\0')
        wf_need_person(op, "instead_of", o->instead_of);
    if (o->user[0] != '\0' && strcmp(o->user, o->instead_of) == 0)
        wf_refuse_field(op, WF_WHY_TWICE, "instead_of", 0, "%s cannot replace themselves",
                        wf_named(op, "user", o->user));
    return wf_fits(op);
}

void wf_close_covered_requests(struct wf_op *op, const Wf__Override *cover)
{
    Wf__Override **list;

    if (!wf_has_schema(op, WF_SCHEMA_4) || (!*cover->instead_of && !cover->taken))
        return;
    if (op->bulk && wf_has_schema(op, WF_SCHEMA_5))
        return; // a change set announces no override, so the timer closes them and tells the askers
    size_t n = wf_overrides_between(&op->s->db, op->arena, cover->schedule,
                                    wf_timestamp_ms(cover->starts_at),
                                    wf_timestamp_ms(cover->ends_at), &list);
    for (size_t i = 0; i < n; i++) {
        Wf__Override *o = list[i];
        if (!o->offered || (!cover->taken && strcmp(o->instead_of, cover->instead_of) != 0))
            continue;
        op->work++;
        wf_shifts_catch_up(op, o->schedule);
        if (!wf_has_hours(op, o->schedule, o->instead_of, o->starts_at, o->ends_at))
            wf_override_drop(
                op, o,
                wf_arena_printf(op->arena,
                                "The cover request %s was closed, because %s replaces it", o->id,
                                cover->id));
    }
}

// Makes the override replace whoever is on call. If that is not one person throughout, it replaces everybody.
static bool need_one_on_call(struct wf_op *op, Wf__Override *o)
{
    const struct wf_shifts_asked q = {.from = wf_timestamp_ms(o->starts_at),
                                      .until = wf_timestamp_ms(o->ends_at),
                                      .max = WF_HANDOVERS_MAX};
    const char *replaced = "";
    bool several = false, gap = false;
    Wf__Shift **list;

    for (size_t i = 0, n = wf_shifts_and_skips(&op->s->db, op->arena, o->schedule, &q, &list);
         i < n; i++) {
        const Wf__Shift *s = list[i];
        if (s->n_users > 1)
            return wf_refuse_field(op, WF_WHY_REQUIRED, "instead_of", 0,
                                   "%s and %s are on call at the same time: say who is replaced, "
                                   "or add %s as an extra person",
                                   wf_named(op, "user", s->users[0]),
                                   wf_named(op, "user", s->users[1]),
                                   wf_named(op, "user", o->user));
        gap |= s->n_users == 0 && !s->skipped;
        if (s->n_users == 0 || strcmp(s->users[0], o->user) == 0)
            continue;
        several |= *replaced && strcmp(replaced, s->users[0]) != 0;
        replaced = s->users[0];
    }
    o->instead_of = several ? "" : replaced;
    o->taken = *replaced && (several || gap);
    return true;
}

void wf_override_create(struct wf_op *op, const Wf__CreateOverrideRequest *r)
{
    if (!wf_need_message(op, "override", r->override))
        return;
    Wf__Override *o = WF_NEW(op->arena, Wf__Override, wf__override__init);
    o->schedule = r->override->schedule;
    o->starts_at = r->override->starts_at;
    o->ends_at = r->override->ends_at;
    o->user = r->override->user;
    o->instead_of = r->override->instead_of;
    o->reason = r->override->reason;
    op->within = "override.";
    if (!wf_need_shift_say(op, o->schedule, wf_is(op, o->user)))
        return;
    wf_need_line(op, "reason", o->reason, 0, WF_TITLE_MAX);
    wf_need_override_people(op, o);
    wf_need_shift_period(op, o->schedule, &o->starts_at, o->ends_at);
    bool replaces = r->replace && !*o->instead_of;
    if (!wf_fits(op) || !wf_need_open_schedule(op, o->schedule) ||
        (replaces && !need_one_on_call(op, o)) ||
        (!o->taken && !need_free_hours(op, o, WF_CHECKED_BY_RULE)) ||
        !wf_need_override_room(op, o->schedule, 1) ||
        !wf_need_roster_room(op, o->schedule, o->user, ""))
        return;
    wf_override_put(op, o, wf_override_sentence(op, o));
    wf_shifts_refresh(op, o->schedule);
    wf_close_covered_requests(op, o);
    if (op->bulk)
        return;
    op->s->hooks->notify_cover(op, WF_COVER_ASSIGNED, &o, 1);
    Wf__CreateOverrideResponse *answer =
        WF_NEW(op->arena, Wf__CreateOverrideResponse, wf__create_override_response__init);
    answer->n_risks = op->s->hooks->risks_of_override(op, o, &answer->risks);
    answer->override = o;
    answer->n_gaps = gaps_of(op, o, &answer->gaps);
    if (op->dry)
        answer->n_shifts =
            wf_shifts_and_skips(&op->s->db, op->arena, o->schedule,
                                &(struct wf_shifts_asked){.from = wf_timestamp_ms(o->starts_at),
                                                          .until = wf_timestamp_ms(o->ends_at),
                                                          .max = WF_SHIFTS_PREVIEWED},
                                &answer->shifts);
    op->response = &answer->base;
}

static void cancel(struct wf_op *op, Wf__Override *o)
{
    wf_override_drop(op, o,
                     wf_arena_printf(op->arena, "%s took back %s: %s%s%s in %s", op->display, o->id,
                                     o->user, o->instead_of[0] != '\0' ? " instead of " : "",
                                     o->instead_of, o->schedule));
}

static void cancel_other_half(struct wf_op *op, const Wf__Override *o,
                              Wf__DeleteOverrideResponse *answer)
{
    Wf__Override **list;
    size_t n = wf_overrides_between(&op->s->db, op->arena, o->schedule, 0, INT64_MAX, &list);
    Wf__Override *other = wf_swap_other_half(o, list, n);

    if (other && wf_timestamp_ms(other->ends_at) > op->time) {
        cancel(op, other);
        if (wf_has_schema(op, WF_SCHEMA_6))
            wf_override_keep_cancelled(op, other);
        answer->also_cancelled = other;
    } else {
        answer->already_served = other;
        if (other && other->swap)
            wf_swap_detach(op, other);
    }
}

// Tells both partners of both halves, and adds the other half's gaps to the answer.
static void announce_cancelled_swap(struct wf_op *op, Wf__Override swap,
                                    Wf__DeleteOverrideResponse *answer)
{
    const Wf__Override *other = answer->also_cancelled;
    Wf__Shift **gaps;

    swap.in_return = NULL;
    if (other) {
        swap.in_return = WF_NEW(op->arena, Wf__TimeSpan, wf__time_span__init);
        swap.in_return->starts_at = other->starts_at;
        swap.in_return->ends_at = other->ends_at;
        for (size_t i = 0, n = gaps_of(op, other, &gaps); i < n && answer->n_gaps < WF_GAPS_SHOWN;
             i++)
            answer->gaps = wf_arena_grow(op->arena, answer->gaps, answer->n_gaps++, gaps[i]);
    }
    op->s->hooks->notify_cover(op, WF_COVER_SWAP_CANCELLED, (Wf__Override *[]){&swap}, 1);
}

bool wf_override_check_cancel(struct wf_op *op, const Wf__Override *o)
{
    return wf_need_shift_say(op, o->schedule, wf_is(op, o->made_by) || wf_is(op, o->user));
}

void wf_override_delete(struct wf_op *op, const Wf__DeleteOverrideRequest *r)
{
    Wf__Override *cancelled = wf_override_find_cancelled(op, r->id);
    Wf__Override *o = cancelled ? cancelled : wf_need_override(op, wf_swap_open_half(op, r->id));

    if (!o || !wf_override_check_cancel(op, o))
        return;
    Wf__DeleteOverrideResponse *answer =
        WF_NEW(op->arena, Wf__DeleteOverrideResponse, wf__delete_override_response__init);
    op->response = &answer->base;
    if (cancelled) { // scripts from before 0.4.0 delete both halves
        wf_override_delete_row(op, o);
        answer->n_gaps = gaps_of(op, o, &answer->gaps);
        return;
    }
    Wf__Override **links;
    size_t n =
        wf_overrides_between(&op->s->db, op->arena, o->schedule, op->time, INT64_MAX, &links);
    cancel(op, o);
    if (wf_has_schema(op, WF_SCHEMA_5))
        cancel_other_half(op, o, answer);
    wf_shifts_refresh(op, o->schedule);
    answer->n_passed_on = wf_cover_chain_cancel(op, o, links, n, &answer->passed_on);
    answer->n_gaps = gaps_of(op, o, &answer->gaps);
    if (answer->also_cancelled || answer->already_served)
        announce_cancelled_swap(op, *o, answer);
    else
        op->s->hooks->notify_cover(
            op, o->offered && wf_is(op, o->user) ? WF_COVER_DECLINED : WF_COVER_CANCELLED, &o, 1);
    answer->n_risks = op->s->hooks->risks_of_override(op, o, &answer->risks);
}

// --- offers -------------------------------------------------------------------------------------

bool wf_need_own_hours(struct wf_op *op, const Wf__Override *o)
{
    return wf_has_hours(op, o->schedule, o->instead_of, o->starts_at, o->ends_at) ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_ON_CALL,
                     "%s is not on call in %s from %s until %s",
                     wf_named(op, "user", o->instead_of), wf_named(op, "schedule", o->schedule),
                     wf_override_time(op, o->starts_at), wf_override_time(op, o->ends_at));
}

// True if an earlier request asks the same people for all of o's hours, on the same terms.
static bool repeats_request(const Wf__Override *o, const Wf__Override *before)
{
    const Wf__TimeSpan *a = o->in_return, *b = before->in_return;
    bool same_return = a && b ? wf_timestamp_ms(a->ends_at) == wf_timestamp_ms(b->ends_at) : a == b;

    return before->offered && same_return && strcmp(o->instead_of, before->instead_of) == 0 &&
           strcmp(o->user, before->user) == 0 &&
           wf_timestamp_ms(before->starts_at) <= wf_timestamp_ms(o->starts_at) &&
           wf_timestamp_ms(o->ends_at) <= wf_timestamp_ms(before->ends_at);
}

static bool need_new_request(struct wf_op *op, const Wf__Override *o)
{
    Wf__Override **list;

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return true;
    size_t n =
        wf_overrides_between(&op->s->db, op->arena, o->schedule, wf_timestamp_ms(o->starts_at),
                             wf_timestamp_ms(o->ends_at), &list);
    for (size_t i = 0; i < n; i++)
        if (repeats_request(o, list[i]))
            return wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_OVERLAPS,
                             "%s already requests cover for these hours; to ask again, cancel it "
                             "first: watchfire oncall cancel %s",
                             list[i]->id, list[i]->id);
    return true;
}

// The other half of a swap; NULL: there is none.
static Wf__Override *in_return(struct wf_op *op, const Wf__Override *o)
{
    if (!o->in_return)
        return NULL;
    Wf__Override *back = WF_NEW(op->arena, Wf__Override, wf__override__init);
    back->schedule = o->schedule;
    back->starts_at = o->in_return->starts_at;
    back->ends_at = o->in_return->ends_at;
    back->user = o->instead_of;
    back->instead_of = o->user;
    back->reason = o->reason;
    return back;
}

bool wf_need_return_shift(struct wf_op *op, const Wf__Override *o)
{
    return !wf_has_schema(op, WF_SCHEMA_10) ||
           wf_has_hours(op, o->schedule, o->user, o->in_return->starts_at, o->in_return->ends_at) ||
           wf_refuse(
               op, WF_FAILED_PRECONDITION, WF_WHY_NOT_ON_CALL,
               "%s has no shift in the period in return: choose another period, or request cover",
               wf_named(op, "user", o->user));
}

// Refuses a swap that its partner could not accept.
static bool need_possible_swap(struct wf_op *op, const Wf__Override *o)
{
    const Wf__Override *back = in_return(op, o);

    if (!back || !wf_has_schema(op, WF_SCHEMA_10))
        return true;
    // The second half would hand back what the first half has moved.
    if (wf_timestamp_ms(o->starts_at) < wf_timestamp_ms(back->ends_at) &&
        wf_timestamp_ms(back->starts_at) < wf_timestamp_ms(o->ends_at))
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "in_return", 0,
                               "the two periods overlap: choose periods that follow each other");
    if (*o->user && wf_need_return_shift(op, o) && find_collision(op, back, WF_CHECKED_BY_RULE))
        wf_refuse(
            op, WF_FAILED_PRECONDITION, WF_WHY_NOT_ON_CALL,
            "%s has already given away a part of the period in return: choose a shorter period",
            wf_named(op, "user", o->user));
    return wf_fits(op);
}

void wf_shift_offer(struct wf_op *op, const Wf__OfferShiftRequest *r)
{
    Wf__Override *o = WF_NEW(op->arena, Wf__Override, wf__override__init);

    o->schedule = r->schedule;
    o->starts_at = r->starts_at;
    o->ends_at = r->ends_at;
    o->user = r->to;
    o->instead_of = op->actor->name;
    o->reason = r->reason;
    o->in_return = r->in_return;
    o->offered = true;
    if (!wf_need_shift_say(op, o->schedule, true))
        return;
    wf_need_line(op, "reason", o->reason, 0, WF_TITLE_MAX);
    wf_need_override_people(op, o);
    wf_need_shift_period(op, o->schedule, &o->starts_at, o->ends_at);
    if (o->in_return) {
        op->within = "in_return.";
        wf_need_shift_period(op, o->schedule, &o->in_return->starts_at, o->in_return->ends_at);
        op->within = "";
    }
    if (!wf_fits(op) || !wf_need_own_hours(op, o) || !need_new_request(op, o) ||
        !wf_need_override_room(op, o->schedule, 1) ||
        !wf_need_roster_room(op, o->schedule, o->user, "") || !need_possible_swap(op, o))
        return;
    wf_override_put(op, o,
                    wf_arena_printf(op->arena, "%s offered %s their hours in %s from %s until %s",
                                    op->display, o->user[0] != '\0' ? o->user : "everybody",
                                    o->schedule, wf_override_time(op, o->starts_at),
                                    wf_override_time(op, o->ends_at)));
    op->s->hooks->notify_cover(op, WF_COVER_REQUESTED, &o, 1);
    if (o->in_return && wf_has_schema(op, WF_SCHEMA_5))
        wf_due_by(op, WF_DUE_COVER, o->schedule, wf_timestamp_ms(o->in_return->ends_at));
    Wf__OfferShiftResponse *answer =
        WF_NEW(op->arena, Wf__OfferShiftResponse, wf__offer_shift_response__init);
    answer->override = o;
    op->response = &answer->base;
}

bool wf_override_check_accept(struct wf_op *op, Wf__Override *o, Wf__Override **other_half,
                              enum wf_checked_by by)
{
    if (!o->offered || (o->user[0] != '\0' && !wf_is(op, o->user)))
        return wf_refuse_holder(op, WF_FAILED_PRECONDITION, WF_WHY_NO_OFFER, o->user, 0,
                                "you cannot accept %s: it is assigned to %s", o->id,
                                o->user[0] != '\0' ? o->user : "nobody");
    o->user = op->actor->name;
    o->offered = false;
    Wf__Override *back = *other_half = in_return(op, o);
    wf_need_override_people(op, o);
    wf_need_shift_period(op, o->schedule, &o->starts_at, o->ends_at);
    if (back)
        wf_need_shift_period(op, o->schedule, &back->starts_at, back->ends_at);
    // A request that is partly covered can be accepted. It takes only the hours that are left.
    return wf_fits(op) && wf_need_own_hours(op, o) &&
           (wf_has_schema(op, WF_SCHEMA_4) || need_free_hours(op, o, by)) &&
           wf_need_roster_room(op, o->schedule, o->user, back ? back->user : "") &&
           (!back || (wf_need_own_hours(op, back) && need_free_hours(op, back, by) &&
                      wf_need_override_room(op, o->schedule, 1)));
}

void wf_shift_accept(struct wf_op *op, const Wf__AcceptShiftRequest *r)
{
    if (wf_is_time_off_id(op, r->id) || r->starts_at || r->ends_at || *r->schedule) {
        wf_cover_accept_parts(op, r);
        return;
    }
    Wf__Override *o = wf_need_override(op, r->id), *back = NULL;

    if (!o || !wf_override_check_accept(op, o, &back, WF_CHECKED_BY_RULE))
        return;
    if (back)
        wf_swap_put(op, o, back);
    else
        wf_override_put(op, o, wf_override_sentence(op, o));
    wf_shifts_refresh(op, o->schedule);
    wf_close_covered_requests(op, o);
    if (back)
        wf_close_covered_requests(op, back);
    op->s->hooks->notify_cover(op, WF_COVER_ACCEPTED, &o, 1);
    Wf__AcceptShiftResponse *answer =
        WF_NEW(op->arena, Wf__AcceptShiftResponse, wf__accept_shift_response__init);
    answer->n_risks = op->s->hooks->risks_of_override(op, o, &answer->risks);
    answer->override = o;
    op->response = &answer->base;
}

static void decline(struct wf_op *op, Wf__Override *o)
{
    const char *sentence = wf_arena_printf(op->arena, "%s declined %s, the request of %s in %s",
                                           op->display, o->id, o->instead_of, o->schedule);

    if (*o->user) {
        wf_override_drop(op, o, sentence);
        return;
    }
    if (o->n_declined_by == WF_LIST_MAX) {
        o->declined_by++;
        o->n_declined_by--;
    }
    o->declined_by = wf_arena_grow(op->arena, o->declined_by, o->n_declined_by++,
                                   wf_arena_text(op->arena, op->actor->name));
    wf_override_put(op, o, sentence);
}

bool wf_override_check_decline(struct wf_op *op, const Wf__Override *o)
{
    return (o->offered && !wf_is(op, o->instead_of) && (!*o->user || wf_is(op, o->user))) ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NO_OFFER,
                     "%s is not a pending request to you, so you cannot decline it", o->id);
}

void wf_shift_decline(struct wf_op *op, const Wf__DeclineShiftRequest *r)
{
    Wf__Override *o = NULL, **list = &o;
    size_t n = 1, declined = 0;

    if (wf_is_time_off_id(op, r->id))
        n = wf_need_time_off_requests(op, r->id, r->schedule, &list);
    else if (!(o = wf_need_override(op, r->id)) || !wf_override_check_decline(op, o))
        return;
    if (!wf_fits(op))
        return;
    WF_ANSWER(op, Wf__DeclineShiftResponse, wf__decline_shift_response__init)->override = list[0];
    for (size_t i = 0; i < n; i++)
        if (!wf_cover_declined_by(list[i], op->actor->name))
            decline(op, list[declined++] = list[i]);
    if (declined > 0)
        op->s->hooks->notify_cover(op, WF_COVER_DECLINED, list, declined);
}

// --- the pager ----------------------------------------------------------------------------------

// The schedule that is meant; NULL after refusing.
static const char *which(struct wf_op *op, const char *name)
{
    const char *only = name;

    if (name[0] == '\0') {
        sqlite3_stmt *q = wf_db_query(&op->s->db, "SELECT schedule FROM plans LIMIT 2", "");
        for (int n = 0; wf_db_next(&op->s->db, q); n++)
            only = n == 0 ? wf_arena_text(op->arena, wf_db_text(q, 0)) : "";
        if (only[0] == '\0') {
            wf_refuse_field(op, WF_WHY_REQUIRED, "schedule", 0, "name the schedule");
            return NULL;
        }
    }
    return wf_need_thing(op, &wf_kind_schedule, "schedule", only) ? only : NULL;
}

// Whoever is on call between, but for the caller. *gap: for a part of it nobody is.
static size_t others(struct wf_op *op, const Wf__Shift *const *list, size_t n, bool *gap,
                     const char ***out)
{
    enum { SEEN = 1021 };
    const char *seen[SEEN] = {0}; // shifts share their names: most need no comparison
    size_t found = 0;

    *out = NULL;
    for (size_t i = 0; i < n; i++) {
        *gap = *gap || list[i]->n_users == 0;
        for (size_t u = 0; u < list[i]->n_users; u++) {
            const char *user = list[i]->users[u];
            size_t k = 0;
            if (seen[(uintptr_t)user % SEEN] == user)
                continue;
            seen[(uintptr_t)user % SEEN] = user;
            while (k < found && strcmp((*out)[k], user) != 0)
                k++;
            if (k == found && !wf_is(op, user))
                *out = wf_arena_grow(op->arena, *out, found++, (void *)(uintptr_t)user);
        }
    }
    return found;
}

static Wf__Override *take_from(struct wf_op *op, const char *schedule, const char *user,
                               const Google__Protobuf__Timestamp *until)
{
    Wf__Override *o = WF_NEW(op->arena, Wf__Override, wf__override__init);

    o->schedule = schedule;
    o->starts_at = wf_arena_time(op->arena, op->time);
    o->ends_at = (Google__Protobuf__Timestamp *)(uintptr_t)until;
    o->user = op->actor->name;
    o->instead_of = user;
    o->taken = true;
    wf_override_put(op, o, wf_override_sentence(op, o));
    return o;
}

void wf_pager_take(struct wf_op *op, const Wf__TakePagerRequest *r)
{
    struct wf_db *db = &op->s->db;
    const char *schedule = which(op, r->schedule), **from;
    Google__Protobuf__Timestamp *now = wf_arena_time(op->arena, op->time), *until = r->ends_at;
    struct wf_shifts_asked q = {.from = op->time, .until = op->time + 1, .max = 1};
    Wf__Shift **list;
    bool gap = false;

    if (!schedule || !wf_need_recipient(op, "", op->actor->name, WF__INCIDENT_ROLE__UNSPECIFIED) ||
        !wf_need_open_schedule(op, schedule))
        return;
    if (!until && wf_shifts_find(db, op->arena, schedule, &q, &list) > 0)
        until = list[0]->ends_at;
    if (!wf_need_shift_period(op, schedule, &now, until))
        return;
    q.until = wf_timestamp_ms(until);
    q.max = WF_HANDOVERS_MAX;
    size_t n = wf_shifts_find(db, op->arena, schedule, &q, &list);
    size_t k = others(op, (const Wf__Shift *const *)list, n, &gap, &from);
    if (k + gap == 0) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_ON_CALL, "%s is already on call in %s",
                  op->display, wf_named(op, "schedule", schedule));
        return;
    }
    if (!wf_need_override_room(op, schedule, 1) ||
        !wf_need_roster_room(op, schedule, op->actor->name, ""))
        return;
    Wf__TakePagerResponse *answer =
        WF_NEW(op->arena, Wf__TakePagerResponse, wf__take_pager_response__init);
    Wf__Override *o = take_from(op, schedule, k == 1 ? from[0] : "", until);
    answer->overrides = wf_arena_grow(op->arena, NULL, answer->n_overrides++, o);
    wf_shifts_refresh(op, schedule);
    wf_close_covered_requests(op, o);
    for (size_t i = 0; i < k; i++) {
        Wf__Override replaced = *o, *one = &replaced;
        replaced.instead_of = from[i];
        op->s->hooks->notify_cover(op, WF_COVER_ASSIGNED, &one, 1);
    }
    answer->n_risks = op->s->hooks->risks_of_override(op, o, &answer->risks);
    op->response = &answer->base;
}
