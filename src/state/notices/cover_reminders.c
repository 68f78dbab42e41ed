// SPDX-License-Identifier: Apache-2.0
#include "state/notices/cover_reminders.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/state.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/users.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/resources/ownership.h"
#include "state/core/resources/things.h"
#include "state/oncall/overrides.h"
#include "state/oncall/schedule.h"
#include "state/oncall/time_off.h"
#include "state/oncall/user_shifts.h"
#include "state/notices/notices.h"
#include "state/chat/messages/shift_chat.h"
#include "state/alert_rules/clocks.h"
#include "state/policies/conflicts.h"

static const int64_t MINUTE = 60000, HOUR = 3600000, DAY = 86400000;
enum { DAYS_AHEAD = 8, SHIFTS_MAX = 200 };

// One user's shifts that need cover.
struct need {
    struct wf_op *op;
    const Wf__Schedule *schedule;
    const char *id, *user; // of the request, or of this version of the time off
    wf_unix_ms asked_at;
    struct wf_period period;
    Wf__Override **requests; // the pending ones
    size_t n_requests;
    Wf__Shift **shifts;
    size_t n_shifts;
};

static void notify(const struct need *need, const char *to, Wf__NoticeKind kind,
                   Wf__ShiftSeries *shifts)
{
    struct wf_notice notice = {kind, "Shifts still need cover", {.id = need->schedule->name}};

    notice.facts.user = strcmp(to, need->user) != 0 ? need->user : "";
    if (need->n_requests > 0 && need->requests[0]->in_return &&
        strcmp(need->id, need->requests[0]->id) == 0) // time off needs cover of any kind
        notice.facts.other_starts_at = need->requests[0]->in_return->starts_at;
    if (kind == WF__NOTICE_KIND__COVER_REMINDER && wf_has_schema(need->op, WF_SCHEMA_9))
        notice.text = wf_arena_printf(
            need->op->arena, "%s. %s", notice.text,
            wf_cover_request_sentence(need->op, need->requests[0], need->n_requests));
    wf_facts_set_shifts(&notice.facts, shifts);
    wf_notices_tell_of_shifts(need->op, to, need->schedule->name, &notice);
}

// --- when ---------------------------------------------------------------------------------------

// Returns the last full hour in the period that is on a weekday and between these hours, or 0.
static wf_unix_ms last_working_hour(const struct wf_zone *zone, struct wf_period p, int first,
                                    int last)
{
    enum { EPOCH_WEEKDAY = 3, SATURDAY = 5 }; // from Monday
    wf_local_ms earliest = wf_zone_shows(zone, p.from);

    for (wf_local_ms t = wf_zone_shows(zone, p.until) / HOUR * HOUR; t > earliest; t -= HOUR)
        if ((t / DAY + EPOCH_WEEKDAY) % 7 < SATURDAY && t % DAY >= first * HOUR &&
            t % DAY <= last * HOUR)
            return wf_zone_when(zone, t);
    return 0;
}

// Returns when the user hears of a shift: at 10:00 with so much notice if possible, or else as the time allows.
static wf_unix_ms reminder_time(const struct need *need, const char *user, wf_unix_ms starts,
                                int64_t notice)
{
    struct wf_op *op = need->op;
    const char *own = wf_user_zone(&op->s->db, op->arena, user);
    wf_unix_ms from = need->asked_at + 30 * MINUTE, at;
    struct wf_zone zone;

    if (!(own && wf_clock_find(&op->s->db, op->arena, own, &zone)) &&
        !wf_clock_find(&op->s->db, op->arena, need->schedule->time_zone, &zone))
        zone = (struct wf_zone){.n = 1};
    if ((at = last_working_hour(&zone, (struct wf_period){from, starts - notice}, 10, 10)) ||
        (at = last_working_hour(&zone, (struct wf_period){from, starts - 4 * HOUR}, 10, 10)) ||
        (at = last_working_hour(&zone, (struct wf_period){from, starts - HOUR}, 9, 16)))
        return at;
    return starts > need->asked_at ? starts - MIN(HOUR, (starts - need->asked_at) / 4)
                                   : need->asked_at + 5 * MINUTE;
}

// --- whom ---------------------------------------------------------------------------------------

static bool should_answer(const struct need *need, const char *user, Wf__ShiftSeries *shifts)
{
    for (size_t i = 0; i < need->n_requests; i++) {
        Wf__Override o = *need->requests[i];
        if (*o.user ? strcmp(o.user, user) != 0 : wf_cover_declined_by(&o, user))
            continue;
        if (*o.user)
            return true;
        if (wf_timestamp_ms(o.starts_at) < wf_timestamp_ms(shifts->starts_at))
            o.starts_at = shifts->starts_at;
        if (wf_timestamp_ms(o.starts_at) < wf_timestamp_ms(o.ends_at) &&
            wf_is_free_to_cover(&need->op->s->db, need->op->arena, &o, user))
            return true;
    }
    return false;
}

// Returns the shifts of which the user is to be reminded now, or NULL. Sets the timer for the next reminder. The user
// "*" stands for the colleagues, whose working hours are taken to be the requester's.
static Wf__ShiftSeries *due_for(const struct need *need, const char *user)
{
    struct wf_op *op = need->op;
    const char *schedule = need->schedule->name;
    const char *part = wf_arena_printf(op->arena, "%s %s", need->id, user);
    wf_unix_ms told = wf_mark(&op->s->db, WF_MARK_COVER_REMINDED, schedule, part);
    Wf__Shift **shift = need->shifts, **end = shift + need->n_shifts;

    while (shift < end && wf_timestamp_ms((*shift)->ends_at) <= told)
        shift++;
    if (shift == end)
        return NULL;
    wf_unix_ms starts = MAX(need->period.from, wf_timestamp_ms((*shift)->starts_at));
    wf_unix_ms at = *user == '*' ? reminder_time(need, need->user, starts, 2 * DAY)
                                 : reminder_time(need, user, starts, 4 * HOUR);
    wf_due_by(op, WF_DUE_COVER_REMINDER, schedule, MAX(at, op->time + 1));
    if (at > op->time || op->work > WF_DUE_STEP)
        return NULL;
    for (; shift < end && wf_timestamp_ms((*shift)->starts_at) < starts + 3 * DAY; shift++)
        told = wf_timestamp_ms((*shift)->ends_at);
    wf_mark_set(&op->s->db, WF_MARK_COVER_REMINDED, schedule, part, told);
    return wf_shift_series(&op->s->db, op->arena, NULL, schedule, need->user,
                           (struct wf_period){starts, need->period.until});
}

static void follow_up(struct need *need)
{
    struct wf_op *op = need->op;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const struct wf_shifts_asked q = {MAX(op->time, need->period.from), need->period.until,
                                      SHIFTS_MAX, WF_SHIFTS_WITH, need->user};
    const char *owner = wf_owner_person(&op->s->db, op->arena, &need->schedule->base);
    bool swap = need->n_requests > 0 && need->requests[0]->in_return;
    struct wf_chosen asked = {0};
    Wf__ShiftSeries *shifts;

    need->n_shifts = wf_user_shifts(&op->s->db, op->arena, need->schedule->name, &q, &need->shifts,
                                    &(bool){false});
    if ((shifts = due_for(need, need->user)))
        notify(need, need->user, WF__NOTICE_KIND__COVER_UNANSWERED, shifts);
    if (*owner && strcmp(owner, need->user) != 0 && !swap && (shifts = due_for(need, owner)))
        notify(need, owner, WF__NOTICE_KIND__COVER_UNANSWERED, shifts);
    if ((shifts = due_for(need, "*"))) {
        for (size_t i = 0; i < need->n_requests; i++)
            wf_choose(op->arena, &asked, &need->requests[i]->user, 1, NULL);
        wf_schedule_members(op->arena, need->schedule, wf_timestamp_ms(shifts->starts_at), &asked);
    }
    for (size_t i = 0; i < asked.n; i++, op->work++)
        if (*asked.user[i] && strcmp(asked.user[i], need->user) != 0 &&
            should_answer(need, asked.user[i], shifts))
            notify(need, asked.user[i], WF__NOTICE_KIND__COVER_REMINDER, shifts);
    wf_arena_back(op->arena, mark);
}

static void follow_time_off(struct need need, const Wf__TimeOff *t, Wf__Override **all, size_t n)
{
    bool volunteers = false;

    need.id = wf_arena_printf(need.op->arena, "%s/%llu", t->id, (unsigned long long)t->revision);
    need.user = t->user;
    need.asked_at = wf_timestamp_ms(t->updated_at);
    need.period = WF_PERIOD_OF(t);
    for (size_t i = 0; i < n; i++) {
        struct wf_period p = WF_PERIOD_OF(all[i]);
        if (wf_time_off_contains(t, all[i]))
            need.requests = wf_arena_grow(need.op->arena, need.requests, need.n_requests++, all[i]);
        volunteers |= !all[i]->offered && strcmp(all[i]->user, t->user) == 0 &&
                      p.from < need.period.until && p.until > need.period.from &&
                      all[i]->revision > t->revision;
    }
    if (need.n_requests > 0 || !volunteers)
        follow_up(&need);
}

void wf_cover_reminders_fall_due(struct wf_op *op, const char *schedule)
{
    struct wf_db *db = &op->s->db;
    const struct wf_period ahead = {op->time, op->time + DAYS_AHEAD * DAY};
    const struct need base = {
        .op = op, .schedule = (void *)wf_thing_find(db, op->arena, &wf_kind_schedule, schedule)};
    Wf__Override **all;
    Wf__TimeOff **away;

    wf_db_run(db, "DELETE FROM marks WHERE kind = ? AND name = ? AND n <= ?", "isi",
              (int64_t)WF_MARK_COVER_REMINDED, schedule, base.schedule ? op->time : INT64_MAX);
    if (!base.schedule)
        return;
    size_t n = wf_overrides_between(db, op->arena, schedule, op->time, INT64_MAX, &all);
    if (n > 0 || wf_time_off_any(db, op->time))
        wf_due_by(op, WF_DUE_COVER_REMINDER, schedule, op->time + DAY);
    for (size_t i = 0; i < n; i++) {
        struct need need = {op,
                            base.schedule,
                            all[i]->id,
                            all[i]->instead_of,
                            .period = WF_PERIOD_OF(all[i]),
                            .requests = &all[i],
                            .n_requests = 1};
        if (!all[i]->offered || need.period.from > ahead.until ||
            *wf_time_off_of(db, op->arena, all[i]))
            continue;
        // Each decline changes updated_at. A request has the number of the event that created it.
        need.asked_at = wf_db_int(db, 0, "SELECT at FROM events WHERE seq = ?", "i",
                                  (int64_t)wf_id_number("ovr-", need.id));
        follow_up(&need);
    }
    const struct wf_coverage *shifts = wf_coverage_read(db, op->arena, schedule, ahead, SIZE_MAX);
    for (unsigned i = 0; i < shifts->n_names; i++)
        for (size_t k = wf_time_off_between(db, op->arena, shifts->names[i], ahead.from,
                                            ahead.until, &away);
             k-- > 0;)
            follow_time_off(base, away[k], all, n);
    op->work += (unsigned)(n + shifts->n_names) / 4;
}

// --- everybody has declined ---------------------------------------------------------------------

// True if the caller's refusal was the last one missing. Colleagues who are away themselves need not answer.
static bool all_declined(struct wf_op *op, const Wf__Schedule *s, const Wf__Override *o)
{
    struct wf_period p = WF_PERIOD_OF(o);
    struct wf_chosen members = {0};
    Wf__TimeOff **away;
    bool is_news = o->n_declined_by == 1;

    if (*o->user)
        return *wf_time_off_of(&op->s->db, op->arena, o);
    wf_schedule_members(op->arena, s, p.from, &members);
    for (size_t i = 0; i < members.n; i++) {
        const char *user = members.user[i];
        if (strcmp(user, o->instead_of) == 0 ||
            !wf_may_hold(op, user, WF__INCIDENT_ROLE__UNSPECIFIED) ||
            wf_time_off_between(&op->s->db, op->arena, user, p.from, p.until, &away) > 0)
            continue;
        if (!wf_cover_declined_by(o, user))
            return false;
        is_news |= wf_is(op, user);
    }
    return is_news;
}

void wf_cover_declined(struct wf_op *op, const Wf__Schedule *s, Wf__Override *const *list, size_t n)
{
    const struct need need = {op, s, .user = list[0]->instead_of};
    const char *owner = wf_owner_person(&op->s->db, op->arena, &s->base);
    Wf__ShiftSeries *shifts = NULL;

    for (size_t i = 0; i < n; i++)
        if (strcmp(list[i]->schedule, s->name) == 0 && all_declined(op, s, list[i]))
            shifts = wf_shift_series(&op->s->db, op->arena, shifts, s->name, need.user,
                                     WF_PERIOD_OF(list[i]));
    if (!shifts || shifts->count == 0)
        return;
    if (!*list[0]->user) // otherwise the one answer says it all
        notify(&need, need.user, WF__NOTICE_KIND__COVER_ALL_DECLINED, shifts);
    if (*owner && strcmp(owner, need.user) != 0 && !list[0]->in_return)
        notify(&need, owner, WF__NOTICE_KIND__COVER_ALL_DECLINED, shifts);
}
