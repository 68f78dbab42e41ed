// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_schedules.h"

#include <glib.h>

#include "base/text/words.h"
#include "domain/pager/time/dates.h"
#include "proto/time.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/commands/chat_names.h"
#include "state/core/actors.h"
#include "state/core/resources/things.h"
#include "state/oncall/shifts.h"
#include "state/oncall/user_shifts.h"

enum { PARTS_MAX = 200 };

const char *wf_schedule_title(struct wf_op *op, const char *schedule)
{
    const Wf__Schedule *s =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, schedule);

    return s ? wf_text_or(s->display_name, s->name) : schedule;
}

const char *wf_override_period(struct wf_op *op, const Wf__Override *o)
{
    return wf_arena_printf(op->arena, "%s from %s until %s", wf_schedule_title(op, o->schedule),
                           wf_chat_time(op->arena, wf_timestamp_ms(o->starts_at)),
                           wf_chat_time(op->arena, wf_timestamp_ms(o->ends_at)));
}

struct wf_user_shift wf_next_shift(struct wf_op *op, const char *user, const char *schedule,
                                   wf_unix_ms after, bool upcoming)
{
    const struct wf_shifts_asked q = {after, after + WF_SHIFT_DAYS_AHEAD * WF_DAY_MS, PARTS_MAX,
                                      WF_SHIFTS_WITH, user};
    const char **schedules = &schedule;
    size_t n = *schedule ? 1 : wf_shifts_schedules_of(op, user, &schedules);
    struct wf_user_shift first = {};

    for (size_t i = 0; i < n; i++) {
        Wf__Shift **list;
        size_t found =
            wf_user_shifts(&op->s->db, op->arena, schedules[i], &q, &list, &(bool){false});
        size_t k = upcoming && found > 0 && wf_timestamp_ms(list[0]->starts_at) <= after;
        if (k < found && (!first.schedule || wf_timestamp_ms(list[k]->starts_at) < first.from))
            first = (struct wf_user_shift){schedules[i],
                                           MAX(after, wf_timestamp_ms(list[k]->starts_at)),
                                           wf_timestamp_ms(list[k]->ends_at)};
    }
    return first;
}

const char *wf_typed_lower_word(struct wf_typed *t)
{
    g_autofree char *lower = g_ascii_strdown(wf_typed_word(t), -1);

    return wf_arena_text(t->op->arena, lower);
}

const char *wf_typed_take_schedule(struct wf_typed *t)
{
    if (*t->rest != '@' && wf_typed_meanings(t, t->rest, WF_FIND_SCHEDULES).n > 0)
        return wf_typed_need_id(t, wf_typed_take_name(t, WF_FIND_SCHEDULES), WF_FIND_SCHEDULES);
    // For logs of schema 9.
    g_autofree char *lower = g_ascii_strdown(wf_typed_peek(t), -1);
    return wf_thing_revision(&t->op->s->db, &wf_kind_schedule, lower) ? wf_typed_lower_word(t) : "";
}

void wf_typed_say_no_shift(struct wf_typed *t, const char *user, const char *schedule,
                           const struct wf_chat_period *period)
{
    struct wf_op *op = t->op;
    bool own = wf_is(op, user);

    t->reply->rejected = true;
    wf_typed_say(
        t, "Nothing was done: %s no shift%s%s %s. To see the next shifts, type: who %s",
        own ? "you have" : wf_arena_printf(op->arena, "%s has", wf_display_name(op, user)),
        *schedule ? " in " : "", wf_schedule_title(op, schedule),
        period
            ? wf_arena_printf(op->arena, "from %s until %s", wf_chat_time(op->arena, period->from),
                              wf_chat_time(op->arena, period->until))
            : wf_arena_printf(op->arena, "that begins in the next %d days", WF_SHIFT_DAYS_AHEAD),
        user);
}

void wf_typed_offer_cancellation(struct wf_typed *t, const char *label, const char *id)
{
    wf_typed_say(t, "To undo that, type: cancel %s", id);
    wf_chat_button(t->op->arena, wf_typed_card(t), label, "cancel %s", id);
}
