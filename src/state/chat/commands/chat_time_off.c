// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_time_off.h"

#include <glib.h>

#include "domain/pager/delivery/chat_command.h"
#include "proto/time.h"
#include "state/chat/commands/chat_names.h"
#include "state/chat/commands/chat_schedules.h"
#include "state/chat/commands/chat_warnings.h"
#include "state/chat/forms/chat_fields.h"
#include "state/core/actors.h"
#include "state/oncall/time_off.h"

enum { REQUESTS_SHOWN = 8 };

static const char *period_of(struct wf_arena *a, const Wf__TimeOff *off)
{
    return wf_arena_printf(a, "from %s until %s", wf_chat_time(a, wf_timestamp_ms(off->starts_at)),
                           wf_chat_time(a, wf_timestamp_ms(off->ends_at)));
}

static void say_requests(struct wf_typed *t, const char *to, const Wf__RequestTimeOffResponse *done)
{
    Wf__Override **pending;

    if (done->n_requests == 0) {
        wf_typed_say(
            t, "%s",
            done->time_off && wf_time_off_requests(t->op, done->time_off, &pending) > 0
                ? "You have already asked for cover. You stay on call until somebody accepts."
                : "No new cover request was needed.");
        return;
    }
    wf_typed_say(t, "You have asked %s to cover these shifts, and stay on call until %s:",
                 *to ? wf_display_name(t->op, to) : "your colleagues",
                 *to ? "they accept" : "somebody accepts");
    for (size_t i = 0; i < done->n_requests && i < REQUESTS_SHOWN; i++)
        wf_typed_say(t, "• %s", wf_override_period(t->op, done->requests[i]));
    if (done->n_requests > REQUESTS_SHOWN)
        wf_typed_say(t, "And %zu more.", done->n_requests - REQUESTS_SHOWN);
}

static void request(struct wf_typed *t, struct wf_chat_period period)
{
    Wf__RequestTimeOffRequest r = WF__REQUEST_TIME_OFF_REQUEST__INIT;
    struct wf_arena *a = t->op->arena;
    const char *person = wf_typed_value(t, "person");

    r.starts_at = wf_arena_time(a, period.from);
    r.ends_at = wf_arena_time(a, period.until);
    r.reason = wf_typed_prose(t, wf_typed_value(t, "reason"));
    if (*person && !(r.to = wf_typed_need_person(t, person)))
        return;
    const Wf__RequestTimeOffResponse *done =
        wf_typed_ask_and_warn(t, WF__COMMAND__REQUEST_REQUEST_TIME_OFF, &r);
    if (!done)
        return;
    if (done->time_off)
        wf_typed_say(t, "Your time off is saved, %s.", period_of(a, done->time_off));
    else
        wf_typed_say(t, "Warning: your time off is NOT saved, because you have too many upcoming "
                        "periods. Delete some in the console.");
    say_requests(t, r.to, done);
    if (done->time_off)
        wf_typed_offer_cancellation(t, "Delete the time off", done->time_off->id);
}

void wf_verb_away(struct wf_typed *t)
{
    struct wf_chat_period period = {.from = t->op->time};
    bool dated = wf_typed_take_period(t, &period);

    (void)wf_typed_fill(t); // the form's required field is not typed
    int64_t length = wf_typed_duration(wf_typed_value(t, "for"), nullptr);
    if (t->command->from_form) {
        period.from = MAX(period.from, wf_typed_seconds(wf_typed_value(t, "from")));
        period.until = wf_typed_seconds(wf_typed_value(t, "until"));
    } else if (length > 0 && !period.has_end) {
        period.until = period.from + length;
    }
    if (period.until != 0 && !*t->rest) {
        request(t, period);
    } else if (wf_typed_offer_form(t, "",
                                   "Your colleagues are asked to cover your shifts. You stay on "
                                   "call until somebody accepts.") &&
               dated) {
        wf_typed_prefill_time(t, "from", period.from);
        wf_typed_prefill_time(t, "until", period.until);
    }
}

void wf_verb_cancel_time_off(struct wf_typed *t)
{
    Wf__DeleteTimeOffRequest r = WF__DELETE_TIME_OFF_REQUEST__INIT;
    struct wf_op *op = t->op;

    r.id = wf_typed_lower_word(t);
    if (t->command->pressed && !wf_time_off_find(&op->s->db, op->arena, r.id)) {
        wf_typed_say(t, "Nothing was done: this time off was already deleted or replaced.");
        return;
    }
    const Wf__DeleteTimeOffResponse *done =
        wf_typed_ask(t, WF__COMMAND__REQUEST_DELETE_TIME_OFF, &r);
    if (!done)
        return;
    wf_typed_say(t, "Your time off %s is deleted%s.", period_of(op->arena, done->time_off),
                 done->cancelled_requests > 0 ? ", with its open cover requests" : "");
    if (done->remaining_overrides > 0)
        wf_typed_say(t, "The cover that colleagues have accepted stays. To take those shifts back, "
                        "see On-call in the console.");
}
