// SPDX-License-Identifier: Apache-2.0
#include "state/notices/shift_reminders.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/schedules.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/oncall/shifts.h"
#include "state/notices/notices.h"

enum { REMINDERS_MAX = 5, MINUTE_S = 60, DAY_S = 86400, LEAD_MAX_S = 7 * DAY_S };

void wf_shift_reminders_check(struct wf_op *op, const Wf__User *u)
{
    int64_t ms[REMINDERS_MAX];

    if (u->n_shift_reminders > REMINDERS_MAX) {
        wf_refuse_field(op, WF_WHY_TOO_MANY, "shift_reminders", REMINDERS_MAX,
                        "shift_reminders has %zu times, at most %d", u->n_shift_reminders,
                        REMINDERS_MAX);
        return;
    }
    for (size_t i = 0; i < u->n_shift_reminders; i++) {
        const char *field = wf_arena_printf(op->arena, "shift_reminders[%zu]", i);
        size_t first = 0;
        if (!wf_need_duration(op, field, u->shift_reminders[i], 0, MINUTE_S, LEAD_MAX_S, &ms[i]))
            continue;
        while (ms[first] != ms[i])
            first++;
        if (ms[i] % (MINUTE_S * 1000LL) != 0)
            wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0, "%s must be whole minutes", field);
        else if (first < i)
            wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0,
                            "%s repeats an earlier time: remove it", field);
    }
}

// The timer may just have fired at this very time, and must not send the same reminders again.
static void look_soon(struct wf_op *op, const char *schedule)
{
    wf_due_by(op, WF_DUE_SHIFT_REMINDER, schedule, op->time + 1);
}

void wf_shift_reminders_follow(struct wf_op *op, const Wf__User *u)
{
    const char **schedules;

    if (u->n_shift_reminders == 0)
        return;
    wf_mark_set(&op->s->db, WF_MARK_SHIFT_REMINDERS, "", "", 1);
    for (size_t i = 0, n = wf_shifts_schedules_of(op, u->name, &schedules); i < n; i++)
        look_soon(op, schedules[i]);
}

void wf_shift_reminders_look(struct wf_op *op, const char *schedule)
{
    if (wf_mark(&op->s->db, WF_MARK_SHIFT_REMINDERS, "", ""))
        look_soon(op, schedule);
}

struct round {
    struct wf_op *op;
    const char *schedule;
    const Wf__User **users; // read so far
    size_t n_users;
    wf_unix_ms next;
};

static const Wf__User *user_of(struct round *r, const char *name)
{
    for (size_t i = 0; i < r->n_users; i++)
        if (strcmp(r->users[i]->name, name) == 0)
            return r->users[i];
    Wf__User *u = wf_user_read(&r->op->s->db, r->op->arena, name);
    if (u)
        r->users = wf_arena_grow(r->op->arena, r->users, r->n_users++, u);
    return u;
}

static void consider(struct round *r, const char *user, wf_unix_ms starts)
{
    struct wf_op *op = r->op;
    const Wf__User *u = user_of(r, user);
    char text[WF_RFC3339_SIZE];
    bool due = false;

    for (size_t i = 0; u && i < u->n_shift_reminders; i++) {
        wf_unix_ms at = starts - wf_duration_ms(u->shift_reminders[i]);
        if (at > op->time)
            r->next = MIN(r->next, at);
        else if (at >= op->due_at)
            due = true;
    }
    if (!due)
        return;
    const char *stored = wf_arena_printf(op->arena, "Your shift in %s starts at %s", r->schedule,
                                         wf_rfc3339(starts, text));
    wf_notices_tell_of_shifts(op, user, r->schedule,
                              WF_NOTICE(SHIFT_REMINDER, stored, .id = r->schedule,
                                        .starts_at = wf_arena_time(op->arena, starts)));
}

void wf_shift_reminders_fall_due(struct wf_op *op, const char *schedule)
{
    enum { SHIFTS_PER_ROW = 16 }; // about as much work as one changed row
    const struct wf_shifts_asked q = {.from = op->time,
                                      .until = op->time + (LEAD_MAX_S + DAY_S) * 1000LL + 1,
                                      .max = (size_t)2 * WF_SHIFTS_SHOWN_MAX};
    // A day later, shifts that are now too far ahead may need a reminder.
    struct round r = {.op = op, .schedule = schedule, .next = op->time + DAY_S * 1000LL};
    Wf__Shift **list;
    size_t n = wf_shifts_find(&op->s->db, op->arena, schedule, &q, &list);

    for (size_t i = 1; i < n; i++)
        for (size_t k = 0; k < list[i]->n_users; k++)
            if (!wf_shift_has(list[i - 1], list[i]->users[k]))
                consider(&r, list[i]->users[k], wf_timestamp_ms(list[i]->starts_at));
    op->work += (unsigned)((n + r.n_users) / SHIFTS_PER_ROW);
    if (n > 0) // otherwise the schedule is gone
        wf_due_set(op, WF_DUE_SHIFT_REMINDER, schedule, r.next);
}
