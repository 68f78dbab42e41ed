// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_shifts.h"

#include <glib.h>
#include <string.h>
#include <strings.h>

#include "base/text/words.h"
#include "domain/pager/delivery/chat_command.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/commands/chat_names.h"
#include "state/chat/commands/chat_schedules.h"
#include "state/chat/forms/chat_fields.h"
#include "state/chat/forms/chat_menus.h"
#include "state/chat/commands/chat_warnings.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/oncall/shifts.h"
#include "state/oncall/swaps.h"
#include "state/contact_methods/contacts.h"

static const int64_t DAY = 86400000;
enum { DAYS_BACK = 35, PARTS_MAX = 200, SAME_END_MS = 5 * 60000 };

// --- asking for cover ---------------------------------------------------------------------------

static void open_cover(struct wf_typed *t, struct wf_user_shift shift)
{
    Wf__ChatForm *form = wf_typed_offer_form(
        t, shift.schedule,
        wf_arena_printf(t->op->arena, "Your shift in %s. You stay on call until somebody accepts.",
                        wf_schedule_title(t->op, shift.schedule)));

    if (!form)
        return;
    form->n_values = 0;
    wf_typed_prefill_time(t, "from", shift.from);
    wf_typed_prefill_time(t, "until", shift.until);
}

static void request_cover(struct wf_typed *t, struct wf_user_shift shift)
{
    Wf__OfferShiftRequest r = WF__OFFER_SHIFT_REQUEST__INIT;
    struct wf_op *op = t->op;
    const char *person = wf_typed_value(t, "person");

    r.schedule = shift.schedule;
    r.starts_at = wf_arena_time(op->arena, shift.from);
    r.ends_at = wf_arena_time(op->arena, shift.until);
    r.reason = wf_typed_prose(t, wf_typed_value(t, "reason"));
    if (*person && !(r.to = wf_typed_need_person(t, person)))
        return;
    const Wf__OfferShiftResponse *done =
        wf_typed_ask_and_warn(t, WF__COMMAND__REQUEST_OFFER_SHIFT, &r);
    if (!done)
        return;
    wf_typed_say(t, "You have asked %s to cover %s. You stay on call until %s.",
                 *r.to ? wf_display_name(op, r.to) : "everybody in the schedule",
                 wf_override_period(op, done->override),
                 *r.to ? "they accept" : "somebody accepts");
    wf_typed_offer_cancellation(t, "Cancel the request", done->override->id);
}

void wf_verb_cover(struct wf_typed *t)
{
    struct wf_op *op = t->op;
    struct wf_chat_period period = {};

    wf_typed_skip_fillers(t);
    bool bare = !*t->rest;
    const char *schedule = wf_typed_take_schedule(t);
    if (!schedule)
        return;
    bool upcoming = strcasecmp(wf_typed_peek(t), "next") == 0 && *wf_typed_word(t);
    bool dated = !upcoming && wf_typed_take_period(t, &period);
    bool filled = wf_typed_fill(t) && !bare;
    wf_unix_ms from = wf_typed_seconds(wf_typed_value(t, "from"));
    wf_unix_ms until = wf_typed_seconds(wf_typed_value(t, "until"));
    struct wf_user_shift shift = wf_next_shift(op, op->actor->name, schedule,
                                               MAX(op->time, dated ? period.from : from), upcoming);
    int64_t length = wf_typed_duration(wf_typed_value(t, "for"), NULL);

    if ((*t->rest && !wf_has_schema(op, WF_SCHEMA_10)) ||
        (*wf_typed_value(t, "from") && from == 0)) {
        wf_typed_refuse_usage(t, "");
    } else if (t->command->from_form && until != 0) {
        request_cover(t, (struct wf_user_shift){schedule, MAX(op->time, from), until});
    } else if (dated &&
               (!shift.schedule || shift.from >= period.until || period.until <= op->time)) {
        wf_typed_say_no_shift(t, op->actor->name, schedule, &period);
    } else if (!shift.schedule) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_ON_CALL,
                  "you have no shift%s%s in the next %d days", *schedule ? " in " : "", schedule,
                  WF_SHIFT_DAYS_AHEAD);
    } else if (!filled) {
        open_cover(t, shift);
    } else {
        if (dated) // a period may have several shifts
            shift.until = period.has_end ? period.until : MIN(shift.until, period.until);
        shift.until = length > 0 ? MIN(shift.until, shift.from + length) : shift.until;
        request_cover(t, shift);
    }
}

// --- answering ----------------------------------------------------------------------------------

// False after saying what has become of a request that can no longer be answered.
static bool is_pending(struct wf_typed *t, const char *id)
{
    struct wf_op *op = t->op;
    const Wf__Override *o = wf_chat_override(&op->s->db, op->arena, id, op->time);

    if (g_str_has_prefix(id, "off-") || (o && o->offered))
        return true;
    if (!o)
        wf_typed_say(
            t, "Nothing was done: this request was declined or cancelled, or its shift is over.");
    else if (o->no_effect)
        wf_typed_say(t,
                     "Nothing was done: this request was accepted, but the shifts have changed "
                     "since, so it no longer applies. To see who is on call, type: who %s",
                     o->schedule);
    else if (wf_is(op, o->user))
        wf_typed_say(t, "Nothing was done: you already cover %s. To give it back, type: cancel %s",
                     wf_override_period(op, o), o->id);
    else
        wf_typed_say(t, "Nothing was done: %s already covers %s.",
                     *o->user ? wf_display_name(op, o->user) : "nobody", wf_override_period(op, o));
    return false;
}

void wf_verb_accept_cover(struct wf_typed *t)
{
    Wf__AcceptShiftRequest r = WF__ACCEPT_SHIFT_REQUEST__INIT;
    struct wf_op *op = t->op;
    const Wf__AcceptShiftResponse *done;

    r.id = wf_typed_lower_word(t);
    r.schedule = wf_typed_word(t);
    if (!is_pending(t, r.id) ||
        !(done = wf_typed_ask_and_warn(t, WF__COMMAND__REQUEST_ACCEPT_SHIFT, &r)))
        return;
    for (size_t i = 0; i < MAX(done->n_overrides, 1); i++) {
        const Wf__Override *o = i < done->n_overrides ? done->overrides[i] : done->override;
        wf_typed_say(t, "You cover for %s in %s.", wf_display_name(op, o->instead_of),
                     wf_override_period(op, o));
        if (o->in_return)
            wf_typed_say(t, "In return, they take your shift from %s until %s.",
                         wf_chat_time(op->arena, wf_timestamp_ms(o->in_return->starts_at)),
                         wf_chat_time(op->arena, wf_timestamp_ms(o->in_return->ends_at)));
    }
}

void wf_verb_decline_cover(struct wf_typed *t)
{
    Wf__DeclineShiftRequest r = WF__DECLINE_SHIFT_REQUEST__INIT;
    const Wf__DeclineShiftResponse *done;

    r.id = wf_typed_lower_word(t);
    r.schedule = wf_typed_word(t);
    if (is_pending(t, r.id) && (done = wf_typed_ask(t, WF__COMMAND__REQUEST_DECLINE_SHIFT, &r)))
        wf_typed_say(t, "You have declined to cover for %s.",
                     wf_display_name(t->op, done->override->instead_of));
}

static void say_cancelled(struct wf_typed *t, const Wf__Override *o,
                          const Wf__DeleteOverrideResponse *done)
{
    struct wf_op *op = t->op;

    if (done->also_cancelled)
        wf_typed_say(t, "The whole swap is cancelled: %s, and %s.", wf_override_period(op, o),
                     wf_override_period(op, done->also_cancelled));
    else if (done->already_served)
        wf_typed_say(t, "The rest of the swap is cancelled: %s. %s has already worked their half.",
                     wf_override_period(op, o), wf_display_name(op, done->already_served->user));
    else
        wf_typed_say(t, "The %s for %s is cancelled.", o->offered ? "cover request" : "override",
                     wf_override_period(op, o));
}

void wf_verb_cancel(struct wf_typed *t)
{
    Wf__DeleteOverrideRequest r = WF__DELETE_OVERRIDE_REQUEST__INIT;
    struct wf_op *op = t->op;
    const Wf__DeleteOverrideResponse *done;

    r.id = wf_swap_open_half(op, wf_typed_lower_word(t));
    const Wf__Override *o = wf_chat_override(&op->s->db, op->arena, r.id, op->time);
    if (!g_str_has_prefix(r.id, "ovr-"))
        wf_typed_refuse_usage(t, "");
    else if (!o)
        wf_typed_say(t, "Nothing was done: this was already declined or cancelled, or is over.");
    else if (t->command->pressed && !o->offered && !o->no_effect &&
             (o->swap || !wf_is(op, o->user))) // the button was for the request
        wf_typed_say(
            t, "Nothing was done: %s has accepted, and covers %s. To cancel that, type: cancel %s",
            wf_display_name(op, o->user), wf_override_period(op, o), o->id);
    else if ((done = wf_typed_ask_and_warn(t, WF__COMMAND__REQUEST_DELETE_OVERRIDE, &r)))
        say_cancelled(t, o, done);
}

// --- taking over --------------------------------------------------------------------------------

// The user's own schedules come first, so that they fit.
static void open_takeover(struct wf_typed *t)
{
    struct wf_op *op = t->op;
    Wf__ChatForm *form = wf_typed_open_form(t, "", "");
    const char **own;
    size_t n = wf_shifts_schedules_of(op, op->actor->name, &own);
    bool room = form != NULL;

    for (size_t i = 0; room && i < n; i++)
        room = wf_typed_choice(t, &form->choices, &form->n_choices, own[i],
                               wf_schedule_title(op, own[i]));
    if (room && n == 1 && !*wf_typed_value(t, "schedule"))
        wf_typed_prefill(t, "schedule", own[0]);
    for (const char *name = "";
         room && (name = wf_thing_after(&op->s->db, op->arena, &wf_kind_schedule, name));) {
        size_t i = 0;
        while (i < n && strcmp(own[i], name) != 0)
            i++;
        if (i == n)
            room = wf_typed_choice(t, &form->choices, &form->n_choices, name,
                                   wf_schedule_title(op, name));
    }
}

void wf_verb_takeover(struct wf_typed *t)
{
    Wf__TakePagerRequest r = WF__TAKE_PAGER_REQUEST__INIT;
    struct wf_op *op = t->op;
    const struct wf_shifts_asked now = {.from = op->time, .until = op->time + 1, .max = 1};
    Wf__Shift **shift;

    if (!wf_typed_fill(t)) {
        open_takeover(t);
        return;
    }
    wf_unix_ms until = op->time + wf_typed_duration(wf_typed_value(t, "for"), NULL);
    const char *id = wf_typed_need_id(t, wf_typed_value(t, "schedule"), WF_FIND_SCHEDULES);
    if (!id)
        return;
    g_autofree char *lower = g_ascii_strdown(id, -1);
    r.schedule = wf_arena_text(op->arena, lower);
    r.ends_at = wf_arena_time(op->arena, until);
    // A repeated command would otherwise add an override for the seconds since.
    if (wf_shifts_find(&op->s->db, op->arena, r.schedule, &now, &shift) > 0 &&
        shift[0]->n_users == 1 && wf_is(op, shift[0]->users[0]) &&
        wf_timestamp_ms(shift[0]->ends_at) > until - SAME_END_MS) {
        wf_typed_say(t, "You are already on call in %s until %s.",
                     wf_schedule_title(op, r.schedule),
                     wf_chat_time(op->arena, wf_timestamp_ms(shift[0]->ends_at)));
        return;
    }
    const Wf__TakePagerResponse *done =
        wf_typed_ask_and_warn(t, WF__COMMAND__REQUEST_TAKE_PAGER, &r);
    if (!done)
        return;
    const Wf__Override *o = done->overrides[0];
    wf_typed_say(t, "You are on call in %s until %s%s%s.", wf_schedule_title(op, r.schedule),
                 wf_chat_time(op->arena, until), *o->instead_of ? ", instead of " : "",
                 wf_display_name(op, o->instead_of));
    wf_typed_offer_cancellation(t, "End the takeover", o->id);
}

// --- handoffs -----------------------------------------------------------------------------------

// Returns the schedule in which the user is on call, or was last. NULL after refusing.
static const char *own_schedule(struct wf_typed *t)
{
    struct wf_op *op = t->op;
    const struct wf_shifts_asked q = {op->time - DAYS_BACK * DAY, op->time + 1, PARTS_MAX,
                                      WF_SHIFTS_WITH, op->actor->name};
    const char **schedules, *found = NULL, *other = NULL;
    size_t n = wf_schedules_of_user(&op->s->db, op->arena, op->actor->name, q.from, &schedules);
    wf_unix_ms latest = 0;

    for (size_t i = 0; i < n; i++) {
        Wf__Shift **list;
        size_t k = wf_shifts_find(&op->s->db, op->arena, schedules[i], &q, &list);
        wf_unix_ms last = k > 0 ? MIN(op->time, wf_timestamp_ms(list[k - 1]->ends_at)) : 0;
        if (k == 0 || last < latest)
            continue;
        other = last == latest ? found : NULL;
        found = schedules[i];
        latest = last;
    }
    if (found && !other)
        return found;
    wf_typed_refuse(
        t, found ? wf_arena_printf(op->arena, "say which: handoff %s, or handoff %s", other, found)
                 : "you have not been on call lately. Name the schedule, as in: handoff ops");
    return NULL;
}

static void save_note(struct wf_typed *t, const char *schedule)
{
    Wf__SetHandoffNoteRequest r = WF__SET_HANDOFF_NOTE_REQUEST__INIT;
    struct wf_op *op = t->op;
    const char *names = "";

    r.schedule = schedule;
    r.text = wf_typed_prose(t, wf_typed_value(t, "text"));
    const Wf__SetHandoffNoteResponse *done =
        wf_typed_ask(t, WF__COMMAND__REQUEST_SET_HANDOFF_NOTE, &r);
    if (!done)
        return;
    for (size_t i = 0; i < done->n_recipients; i++)
        names = wf_arena_printf(op->arena, "%s%s%s", names, i > 0 ? ", " : "",
                                wf_display_name(op, done->recipients[i]));
    if (!done->note)
        wf_typed_say(t, "Your note is deleted.");
    else if (!done->handoff_at)
        wf_typed_say(t, "Your note is saved. Nobody takes over from you in %s yet.",
                     wf_schedule_title(op, schedule));
    else if (wf_timestamp_ms(done->handoff_at) <= op->time)
        wf_typed_say(t, "Your note is sent to %s.", names);
    else
        wf_typed_say(t, "Your note is saved for %s, and is sent at the handoff: %s.", names,
                     wf_chat_time(op->arena, wf_timestamp_ms(done->handoff_at)));
}

void wf_verb_handoff(struct wf_typed *t)
{
    struct wf_op *op = t->op;
    const char *schedule = wf_typed_take_schedule(t);

    if (!schedule)
        return;
    bool only_shows = !*t->rest && !t->command->from_form;
    bool filled = wf_typed_fill(t);
    if (*t->rest) {
        wf_typed_refuse_usage(t, "");
        return;
    }
    if (!*schedule && t->command->from_form) {
        wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "this schedule no longer exists");
        return;
    }
    if (!*schedule && !(schedule = own_schedule(t)))
        return;
    if (filled) {
        save_note(t, schedule);
        return;
    }
    t->reply->handoff = schedule;
    if (only_shows && !wf_user_responds(&op->s->db, op->actor->name))
        return; // a viewer cannot leave a note
    if (only_shows) {
        wf_typed_say(t, "To leave a note for the next shift, type: handoff %s note TEXT", schedule);
        if (wf_typed_has_forms(t))
            wf_chat_note_button(op->arena, wf_typed_card(t), schedule);
    } else if (wf_typed_open_form(t, schedule, "")) {
        const char *note = wf_rows_text(
            &op->s->db, op->arena,
            wf_db_query(&op->s->db,
                        "SELECT text FROM handoff_notes WHERE schedule = ? AND author = ?", "ss",
                        schedule, op->actor->name));
        wf_typed_prefill(t, "text", note ? note : "");
    }
}
