// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/cover_parts.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/schedules.h"
#include "proto/time.h"
#include "state/core/actors.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/oncall/override_checks.h"
#include "state/oncall/override_rules.h"
#include "state/oncall/time_off.h"
#include "state/oncall/user_shifts.h"

bool wf_is_time_off_id(const struct wf_op *op, const char *id)
{
    return wf_has_schema(op, WF_SCHEMA_4) && strncmp(id, "off-", strlen("off-")) == 0;
}

static bool has_name(const char *const *names, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(names[i], name) == 0)
            return true;
    return false;
}

size_t wf_need_time_off_requests(struct wf_op *op, const char *id, const char *schedule,
                                 Wf__Override ***out)
{
    const Wf__TimeOff *t = wf_need_time_off(op, id);
    const char **schedules = &schedule;
    size_t n_schedules =
        *schedule ? 1
        : wf_has_schema(op, WF_SCHEMA_9)
            ? wf_schedules_asking(&op->s->db, op->arena, op->actor->name, op->time, &schedules)
            : wf_shifts_schedules_of(op, op->actor->name, &schedules);
    size_t n = 0;

    *out = NULL;
    if (!t)
        return 0;
    size_t all = wf_is(op, t->user) ? 0 : wf_time_off_requests(op, t, out);
    for (size_t i = 0; i < all; i++) {
        Wf__Override *o = (*out)[i];
        if ((!*o->user || wf_is(op, o->user)) && has_name(schedules, n_schedules, o->schedule))
            (*out)[n++] = o;
    }
    size_t open = 0;
    for (size_t i = 0; i < n; i++)
        if (!wf_cover_declined_by((*out)[i], op->actor->name))
            (*out)[open++] = (*out)[i];
    if (open > 0)
        return open;
    if (n == 0)
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NO_OFFER,
                  "this time off has no pending cover request to you, and no open request in %s",
                  *schedule ? wf_arena_cut(op->arena, schedule, WF_USER_NAME_MAX)
                            : "your schedules");
    return n;
}

static size_t need_requests(struct wf_op *op, const Wf__AcceptShiftRequest *r, Wf__Override ***out)
{
    if (wf_is_time_off_id(op, r->id))
        return wf_need_time_off_requests(op, r->id, r->schedule, out);
    Wf__Override *o = wf_need_override(op, r->id);

    *out = wf_arena_grow(op->arena, NULL, 0, o);
    if (!o)
        return 0;
    if (!o->offered || wf_is(op, o->instead_of) || (*o->user && !wf_is(op, o->user)))
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NO_OFFER,
                  "%s is not a pending request to you, so you cannot accept it", o->id);
    else if (*r->schedule)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "schedule", 0,
                        "a schedule can be chosen only when you accept time off: leave it out");
    else if (o->in_return)
        wf_refuse_field(op, WF_WHY_BAD_RULE, r->starts_at ? "starts_at" : "ends_at", 0,
                        "a swap can be accepted only as a whole: leave out the start and the end");
    return wf_fits(op) ? 1 : 0;
}

// A request, cut at the limits of the accepted hours. A part in which the requester has no shift is NULL.
struct pieces {
    Wf__Override *before, *accepted, *after;
};

static Wf__Override *piece(struct wf_op *op, const Wf__Override *o, struct wf_period within)
{
    wf_unix_ms from = MAX(MAX(op->time, within.from), wf_timestamp_ms(o->starts_at));
    wf_unix_ms until = MIN(within.until, wf_timestamp_ms(o->ends_at));

    if (from >= until)
        return NULL;
    Wf__Override *part = wf_arena_alloc(op->arena, sizeof *part);
    *part = *o;
    part->starts_at = wf_arena_time(op->arena, from);
    part->ends_at = wf_arena_time(op->arena, until);
    return wf_has_hours(op, o->schedule, o->instead_of, part->starts_at, part->ends_at) ? part
                                                                                        : NULL;
}

// True if an earlier request has all of o's hours, as when somebody was asked both by name and with everyone.
static bool is_repeated(const struct pieces *earlier, size_t n, const Wf__Override *o)
{
    for (size_t i = 0; i < n; i++) {
        const Wf__Override *e = earlier[i].accepted;
        if (strcmp(e->schedule, o->schedule) == 0 &&
            wf_timestamp_ms(e->starts_at) <= wf_timestamp_ms(o->starts_at) &&
            wf_timestamp_ms(o->ends_at) <= wf_timestamp_ms(e->ends_at))
            return true;
    }
    return false;
}

static size_t cut_requests(struct wf_op *op, const Wf__AcceptShiftRequest *r,
                           Wf__Override *const *list, size_t n, struct pieces *out)
{
    struct wf_period hours = {wf_timestamp_ms(r->starts_at),
                              r->ends_at ? wf_timestamp_ms(r->ends_at) : INT64_MAX};
    size_t found = 0;

    for (size_t i = 0; i < n; i++) {
        Wf__Override *accepted = piece(op, list[i], hours);
        if (accepted && !is_repeated(out, found, accepted))
            out[found++] =
                (struct pieces){piece(op, list[i], (struct wf_period){0, hours.from}), accepted,
                                piece(op, list[i], (struct wf_period){hours.until, INT64_MAX})};
    }
    if (found == 0)
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_ON_CALL,
                  "%s needs no cover in those hours: choose hours within the request",
                  list[0]->instead_of);
    return found;
}

// Returns how many of the first parts are in the same schedule.
static size_t in_one_schedule(const struct pieces *parts, size_t n)
{
    size_t same = 1;

    while (same < n && strcmp(parts[same].accepted->schedule, parts->accepted->schedule) == 0)
        same++;
    return same;
}

static bool need_room(struct wf_op *op, const struct pieces *parts, size_t n)
{
    size_t schedules = 0;

    for (size_t first = 0, end = 0; first < n; first = end, schedules++) {
        const char *schedule = parts[first].accepted->schedule;
        size_t more = 0;
        end = first + in_one_schedule(parts + first, n - first);
        for (size_t i = first; i < end; i++)
            more += (size_t)(parts[i].before != NULL) + (size_t)(parts[i].after != NULL);
        if ((more > 0 && !wf_need_override_room(op, schedule, more)) ||
            !wf_need_roster_room(op, schedule, op->actor->name, ""))
            return false;
    }
    return (schedules <= WF_SHIFTS_STEP && n <= WF_OVERRIDES_MAX / 2) ||
           wf_refuse_field(op, WF_WHY_TOO_MANY, "schedule", WF_SHIFTS_STEP,
                           "you can accept %d requests in %d schedules at once: choose a schedule "
                           "or a shorter period",
                           WF_OVERRIDES_MAX / 2, WF_SHIFTS_STEP);
}

static void keep_requested(struct wf_op *op, Wf__Override *rest)
{
    if (!rest)
        return;
    rest->id = "";
    wf_override_put(op, rest,
                    wf_arena_printf(op->arena, "%s still needs cover in %s from %s until %s",
                                    rest->instead_of, rest->schedule,
                                    wf_override_time(op, rest->starts_at),
                                    wf_override_time(op, rest->ends_at)));
}

// Accepts the parts of one schedule.
static void accept_parts(struct wf_op *op, const struct pieces *parts, size_t n)
{
    Wf__Override all = *parts->accepted;

    for (size_t i = 0; i < n; i++) {
        Wf__Override *o = parts[i].accepted;
        o->user = op->actor->name;
        o->offered = false;
        wf_override_put(op, o, wf_override_sentence(op, o));
        keep_requested(op, parts[i].before);
        keep_requested(op, parts[i].after);
        if (wf_timestamp_ms(o->starts_at) < wf_timestamp_ms(all.starts_at))
            all.starts_at = o->starts_at;
        if (wf_timestamp_ms(o->ends_at) > wf_timestamp_ms(all.ends_at))
            all.ends_at = o->ends_at;
    }
    wf_shifts_refresh(op, all.schedule);
    wf_close_covered_requests(op, &all);
}

// Returns the number of parts, or 0 after refusing. Writes nothing.
static size_t need_parts(struct wf_op *op, const Wf__AcceptShiftRequest *r, Wf__Override ***list,
                         struct pieces **parts)
{
    size_t n = need_requests(op, r, list);

    if (n == 0 || !wf_need_recipient(op, "", op->actor->name, WF__INCIDENT_ROLE__UNSPECIFIED))
        return 0;
    *parts = wf_arena_calloc(op->arena, n, sizeof **parts);
    n = cut_requests(op, r, *list, n, *parts);
    return n > 0 && need_room(op, *parts, n) ? n : 0;
}

bool wf_override_check_accept_parts(struct wf_op *op, const Wf__AcceptShiftRequest *r)
{
    Wf__Override **list;
    struct pieces *parts;

    return need_parts(op, r, &list, &parts) > 0;
}

void wf_cover_accept_parts(struct wf_op *op, const Wf__AcceptShiftRequest *r)
{
    Wf__Override **list;
    struct pieces *parts = NULL;
    size_t n = need_parts(op, r, &list, &parts);

    if (n == 0)
        return;
    for (size_t first = 0, same = 0; first < n; first += same) {
        same = in_one_schedule(parts + first, n - first);
        accept_parts(op, parts + first, same);
    }
    for (size_t i = 0; i < n; i++)
        list[i] = parts[i].accepted;
    op->s->hooks->notify_cover(op, WF_COVER_ACCEPTED, list, n);
    Wf__AcceptShiftResponse *response =
        WF_ANSWER(op, Wf__AcceptShiftResponse, wf__accept_shift_response__init);
    response->override = list[0];
    response->n_risks = op->s->hooks->risks_of_override(op, list[0], &response->risks);
    response->overrides = list;
    response->n_overrides = wf_is_time_off_id(op, r->id) ? n : 0;
}
