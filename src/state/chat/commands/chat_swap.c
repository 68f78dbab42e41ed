// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_swap.h"

#include <glib.h>

#include "base/text/words.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/time/dates.h"
#include "proto/time.h"
#include "state/chat/commands/chat_names.h"
#include "state/chat/commands/chat_schedules.h"
#include "state/chat/commands/chat_warnings.h"
#include "state/chat/forms/chat_fields.h"
#include "state/core/actors.h"
#include "state/core/refuse.h"
#include "state/oncall/shifts.h"

enum {
    NAME_SHOWN = 24,
    PARTS_MAX = 2 * WF_CHAT_CHOICES_MAX
}; // an option in Slack has 75 characters

// One person's half of a swap.
struct half {
    const char *user;
    bool dated;
    struct wf_chat_period period; // as typed
    struct wf_user_shift shift;
};

static void request(struct wf_typed *t, struct wf_user_shift mine, const struct half *theirs)
{
    Wf__OfferShiftRequest r = WF__OFFER_SHIFT_REQUEST__INIT;
    struct wf_arena *a = t->op->arena;

    r.schedule = mine.schedule;
    r.starts_at = wf_arena_time(a, MAX(t->op->time, mine.from));
    r.ends_at = wf_arena_time(a, mine.until);
    r.to = theirs->user;
    r.reason = wf_typed_prose(t, wf_typed_value(t, "reason"));
    r.in_return = WF_NEW(a, Wf__TimeSpan, wf__time_span__init);
    r.in_return->starts_at = wf_arena_time(a, MAX(t->op->time, theirs->shift.from));
    r.in_return->ends_at = wf_arena_time(a, theirs->shift.until);
    const Wf__OfferShiftResponse *done =
        wf_typed_ask_and_warn(t, WF__COMMAND__REQUEST_OFFER_SHIFT, &r);
    if (!done)
        return;
    wf_typed_say(t, "You have asked %s to take %s.", wf_display_name(t->op, r.to),
                 wf_override_period(t->op, done->override));
    wf_typed_say(
        t, "In return, you take their shift from %s until %s. Nothing changes until they accept.",
        wf_chat_time(a, wf_timestamp_ms(r.in_return->starts_at)),
        wf_chat_time(a, theirs->shift.until));
    wf_typed_offer_cancellation(t, "Cancel the request", done->override->id);
}

// --- the form -----------------------------------------------------------------------------------

// Lists the colleagues' shifts that have not begun. A choice's value is "USER FROM UNTIL", in seconds.
static size_t list_choices(struct wf_typed *t, struct wf_user_shift mine, Wf__ChatChoice ***choices)
{
    struct wf_op *op = t->op;
    struct wf_arena *a = op->arena;
    const struct wf_shifts_asked q = {
        .from = op->time, .until = mine.from + WF_SHIFT_DAYS_AHEAD * WF_DAY_MS, .max = PARTS_MAX};
    Wf__Shift **parts;
    size_t n_parts = wf_shifts_find(&op->s->db, a, mine.schedule, &q, &parts), n = 0;

    for (size_t i = 0; i < n_parts; i++) {
        wf_unix_ms from = wf_timestamp_ms(parts[i]->starts_at),
                   until = wf_timestamp_ms(parts[i]->ends_at);
        if (from <= op->time || until >= q.until || (from < mine.until && mine.from < until))
            continue;
        for (size_t k = 0; k < parts[i]->n_users; k++) {
            const char *user = parts[i]->users[k];
            if (!wf_is(op, user) &&
                !wf_typed_choice(
                    t, choices, &n,
                    wf_arena_printf(a, "%s %lld %lld", user, (long long)(from / 1000),
                                    (long long)(until / 1000)),
                    wf_arena_printf(a, "%s: %s to %s",
                                    wf_arena_cut(a, wf_display_name(op, user), NAME_SHOWN),
                                    wf_chat_time(a, from), wf_chat_time(a, until))))
                return n;
        }
    }
    return n;
}

static void open_form(struct wf_typed *t, struct wf_user_shift mine)
{
    struct wf_op *op = t->op;
    const char *title = wf_schedule_title(op, mine.schedule);
    Wf__ChatChoice **choices = nullptr;
    size_t n = list_choices(t, mine, &choices);

    if (n == 0) {
        wf_refuse(
            op, WF_FAILED_PRECONDITION, WF_WHY_NOT_ON_CALL,
            "nobody else has an upcoming shift in %s. To ask for cover instead, type: cover %s",
            title, mine.schedule);
        return;
    }
    Wf__ChatForm *form = wf_typed_offer_form(
        t, mine.schedule,
        wf_arena_printf(op->arena,
                        "Your shift in %s. Nothing changes until your colleague accepts.", title));
    if (!form)
        return;
    form->choices = choices;
    form->n_choices = n;
    form->n_values = 0;
    wf_typed_prefill_time(t, "from", mine.from);
    wf_typed_prefill_time(t, "until", mine.until);
    wf_typed_prefill(t, "reason", wf_typed_prose(t, wf_typed_value(t, "reason")));
}

static void submit_form(struct wf_typed *t, const char *schedule)
{
    const struct wf_user_shift mine = {schedule, wf_typed_seconds(wf_typed_value(t, "from")),
                                       wf_typed_seconds(wf_typed_value(t, "until"))};
    struct half theirs = {};

    t->rest = wf_arena_text(t->op->arena, wf_typed_value(t, "theirs"));
    theirs.user = wf_typed_word(t);
    theirs.shift.from = wf_typed_seconds(wf_typed_word(t));
    theirs.shift.until = wf_typed_seconds(wf_typed_word(t));
    if (!*schedule)
        wf_refuse(t->op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "this schedule no longer exists");
    else if (mine.from == 0 || mine.until == 0 || theirs.shift.until == 0)
        wf_typed_refuse(t,
                        "give the start and the end of your shift, and choose a shift in return");
    else
        request(t, mine, &theirs);
}

// --- the typed command --------------------------------------------------------------------------

// As in the CLI, a day means the shift that begins on it, or else the one that is running then. Without a day, it is the
// next shift that has not begun. False if there is none.
static bool find_shift(struct wf_op *op, const char *schedule, struct half *h)
{
    wf_unix_ms from = h->dated ? MAX(op->time, h->period.from) : op->time;

    h->shift = wf_next_shift(op, h->user, schedule, h->dated ? from - 1 : from, !h->period.has_end);
    if (!h->dated)
        return h->shift.schedule != nullptr;
    if (h->period.has_end) {
        h->shift.from = MAX(from, h->shift.from);
        h->shift.until = h->period.until;
    } else if (!h->shift.schedule || h->shift.from >= h->period.until) {
        // A search cuts a shift off at its own start, so this one walks there from now.
        h->shift = (struct wf_user_shift){schedule, op->time, op->time};
        for (int i = 0; i < PARTS_MAX && h->shift.schedule && h->shift.until <= from; i++)
            h->shift = wf_next_shift(op, h->user, schedule, h->shift.until, false);
    }
    return h->shift.schedule && h->shift.until > from && h->shift.from < h->period.until &&
           h->period.until > op->time;
}

// Finds the user's earliest shift among the schedules in which the colleague, if any, has a shift too. False after
// rejecting the command.
static bool find_shifts(struct wf_typed *t, const char *schedule, struct half *mine,
                        struct half *theirs)
{
    const char **schedules = &schedule;
    size_t n = *schedule ? 1 : wf_shifts_schedules_of(t->op, mine->user, &schedules);
    const struct half *lacking = mine;
    const char *lacking_in = schedule;

    for (size_t i = 0; i < n; i++) {
        struct half a = *mine, b = *theirs;
        if (!find_shift(t->op, schedules[i], &a) || (!lacking && a.shift.from >= mine->shift.from))
            continue;
        if (!*b.user || find_shift(t->op, schedules[i], &b)) {
            *mine = a;
            *theirs = b;
            lacking = nullptr;
        } else if (lacking) {
            lacking = theirs;
            lacking_in = schedules[i];
        }
    }
    if (lacking)
        wf_typed_say_no_shift(t, lacking->user, lacking_in,
                              lacking->dated ? &lacking->period : nullptr);
    return !lacking;
}

static void skip_fillers(struct wf_typed *t)
{
    while (*t->rest && wf_word_among(wf_typed_peek(t), "with for"))
        wf_typed_word(t);
}

void wf_verb_swap(struct wf_typed *t)
{
    struct half mine = {.user = t->op->actor->name}, theirs = {.user = ""};
    const char *schedule = wf_typed_take_schedule(t);

    if (!schedule)
        return;
    mine.dated = wf_typed_take_period(t, &mine.period);
    skip_fillers(t);
    if (wf_typed_names_person(t) && !(theirs.user = wf_typed_take_user(t)))
        return;
    if (*theirs.user && !wf_need_person(t->op, "to", theirs.user))
        return;
    skip_fillers(t);
    theirs.dated = *theirs.user && wf_typed_take_period(t, &theirs.period);
    (void)wf_typed_fill(t); // the form's required fields are not typed
    wf_unix_ms pressed = wf_typed_seconds(wf_typed_value(t, "from"));

    if (t->command->from_form) {
        submit_form(t, schedule);
        return;
    }
    if (pressed != 0) { // the button below a shift
        mine.dated = true;
        mine.period = (struct wf_chat_period){pressed, MAX(pressed, t->op->time) + 1, false};
    }
    if (wf_is(t->op, theirs.user))
        wf_typed_refuse(t, "you cannot swap with yourself: name a colleague");
    else if (!find_shifts(t, schedule, &mine, &theirs))
        return;
    else if (*theirs.user && !*t->rest)
        request(t, mine.shift, &theirs);
    else
        open_form(t, mine.shift);
}
