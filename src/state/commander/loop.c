// SPDX-License-Identifier: Apache-2.0
#include "state/commander/loop.h"

#include "base/limits/state.h"
#include "base/text/span.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/update.h"
#include "state/core/db/schema.h"
#include "state/customers/affected.h"
#include "state/customers/summary.h"
#include "state/incident/incident.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_prompts.h"
#include "state/commander/rotation.h"

enum {
    MINUTE = 60000,
    HOUR = 60 * MINUTE,
    SITREP_AHEAD = 4 * MINUTE, // less than the least time between sitreps
    HAND_OVER_AHEAD = 20 * MINUTE,
    CLOCKS_DIFFER = 10000, // a front may show a prompt before the cluster's time has come to it
    QUESTIONS = 6,
    PROMPTS = 4,
    CUSTOMERS_QUIET = 3 // intervals after an answer
};

static const char *const questions[QUESTIONS] = {
    "Does a group need support?", "Does anybody need a break or sleep?",
    "Are customers informed?",    "Do we understand the whole impact?",
    "Is it time for a sitrep?",   "Has every group what it needs?"};

static const Wf__CommandLoop untouched = WF__COMMAND_LOOP__INIT;

static const Wf__CommandLoop *loop_of(const Wf__Incident *inc)
{
    return inc->loop ? inc->loop : &untouched;
}

static int64_t interval_of(const Wf__CommandLoop *loop)
{
    return loop->interval ? wf_duration_ms(loop->interval) : WF_LOOP_S_DEFAULT * 1000;
}

static wf_unix_ms later_of(wf_unix_ms a, const Google__Protobuf__Timestamp *b)
{
    return a > wf_timestamp_ms(b) ? a : wf_timestamp_ms(b);
}

// --- the prompts --------------------------------------------------------------------------------

static Wf__Prompt *prompt(struct wf_arena *a, int kind, wf_unix_ms from, const char *text)
{
    Wf__Prompt *p = WF_NEW(a, Wf__Prompt, wf__prompt__init);

    p->kind = (Wf__PromptKind)kind;
    p->asked_at = wf_arena_time(a, from);
    p->text = text;
    return p;
}

static Wf__Prompt *sitrep_due(struct wf_arena *a, const Wf__Incident *inc, wf_unix_ms at)
{
    wf_unix_ms due = wf_timestamp_ms(inc->next_sitrep_due_at);
    wf_unix_ms from = later_of(due - SITREP_AHEAD, loop_of(inc)->sitrep_quiet_until);
    unsigned number = inc->last_sitrep + 1;

    at = at > from ? at : from;
    return prompt(a, WF__PROMPT_KIND__SITREP_DUE, from,
                  at < due ? wf_arena_printf(a, "Sitrep %u is due in %s", number,
                                             WF_SPAN_AS(due - at, WF_SPAN_MINUTES))
                           : wf_arena_printf(a, "Sitrep %u is %s overdue", number,
                                             WF_SPAN_AS(at - due, WF_SPAN_MINUTES)));
}

// NULL while the command is offered to somebody.
static Wf__Prompt *hand_over(struct wf_arena *a, const Wf__Incident *inc, wf_unix_ms at)
{
    const Wf__CommandRotation *t = inc->rotation;
    wf_unix_ms since = later_of(wf_timestamp_ms(inc->roles[0]->taken_at), inc->reopened_at);
    int64_t turn = t ? wf_duration_ms(t->turn) : WF_TURN_S * 1000;
    wf_unix_ms ends = t ? wf_timestamp_ms(t->next_at) : since + turn;
    wf_unix_ms from = later_of(ends - (turn / 4 < HAND_OVER_AHEAD ? turn / 4 : HAND_OVER_AHEAD),
                               loop_of(inc)->hand_over_quiet_until);

    if (inc->roles[0]->offer)
        return NULL;
    return prompt(a, WF__PROMPT_KIND__HAND_OVER, from,
                  wf_arena_printf(a, "In command for %s: hand over?",
                                  WF_SPAN_AS((at > from ? at : from) - since, WF_SPAN_MINUTES)));
}

// The first and the last question are about groups, which most incidents do not have.
static const char *question_text(struct wf_db *db, const Wf__Incident *inc, unsigned i)
{
    bool groups = false;

    for (size_t k = 0; k < inc->n_roles; k++)
        groups = groups || *inc->roles[k]->group;
    if ((i > 0 && i < QUESTIONS - 1) || wf_schema_version(db) < WF_SCHEMA_5)
        return questions[i];
    if (i == 0)
        return groups ? questions[i] : "Does anybody need support?";
    return groups ? "Does every group have what it needs?" : "Does everybody have what they need?";
}

static Wf__Prompt *question(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    const Wf__CommandLoop *loop = loop_of(inc);
    unsigned i = (unsigned)loop->answered % QUESTIONS;
    wf_unix_ms last =
        later_of(later_of(wf_timestamp_ms(inc->declared_at), inc->reopened_at), loop->answered_at);

    return prompt(a, (int)i + 1, last + interval_of(loop), question_text(db, inc, i));
}

// NULL unless key customers are waiting. Their account owners have one interval to contact them.
static Wf__Prompt *key_customers(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                                 const Wf__CustomerSummary *s)
{
    wf_unix_ms since = s && s->waiting > 0 ? wf_affected_since(db, inc) : 0;

    if (since == 0)
        return NULL;
    return prompt(a, WF__PROMPT_KIND__KEY_CUSTOMERS,
                  later_of(since + interval_of(loop_of(inc)), loop_of(inc)->customers_quiet_until),
                  wf_arena_printf(a, "%u key customer%s not been contacted", s->waiting,
                                  s->waiting == 1 ? " has" : "s have"));
}

static void add_detail(struct wf_arena *a, Wf__Prompt *p, const char *sentence)
{
    p->detail = wf_arena_printf(a, "%s%s%s", p->detail, *p->detail ? " " : "", sentence);
}

// Adds what is known about customers to the prompts that it bears on.
static void explain(struct wf_arena *a, Wf__Prompt *p, const Wf__CustomerSummary *s, wf_unix_ms at)
{
    bool informed = p->kind == WF__PROMPT_KIND__CUSTOMERS;
    wf_unix_ms due = wf_timestamp_ms(s->update_due_at);

    at = later_of(at, p->asked_at);
    if (informed && due > at)
        add_detail(a, p,
                   wf_arena_printf(a, "A status update is due in %s.",
                                   WF_SPAN_AS(due - at, WF_SPAN_MINUTES)));
    else if (informed && due != 0)
        add_detail(a, p,
                   wf_arena_printf(a, "The status update is %s overdue.",
                                   WF_SPAN_AS(at - due, WF_SPAN_MINUTES)));
    if (s->waiting > 0 && (informed || p->kind == WF__PROMPT_KIND__KEY_CUSTOMERS))
        add_detail(a, p, wf_arena_printf(a, "Still waiting: %s.", s->waiting_names));
    if (s->tickets > 0 &&
        (informed || p->kind == WF__PROMPT_KIND__IMPACT || p->kind == WF__PROMPT_KIND__SITREP ||
         p->kind == WF__PROMPT_KIND__SITREP_DUE))
        add_detail(a, p,
                   wf_arena_printf(a, "%u support ticket%s%s%s.", s->tickets,
                                   s->tickets == 1 ? "" : "s", *s->ticket_trend ? ": " : "",
                                   s->ticket_trend));
}

struct wf_prompts wf_loop_prompts(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                                  wf_unix_ms at)
{
    struct wf_prompts found = {NULL, NULL};

    if (inc->resolved_at)
        return found;
    const Wf__CustomerSummary *customers = wf_customer_summary(db, a, inc);
    Wf__Prompt *all[PROMPTS] = {sitrep_due(a, inc, at), hand_over(a, inc, at),
                                key_customers(db, a, inc, customers),
                                loop_of(inc)->off ? NULL : question(db, a, inc)};
    for (int i = 0; i < PROMPTS; i++) {
        if (!all[i])
            continue;
        if (customers)
            explain(a, all[i], customers, at);
        wf_unix_ms from = wf_timestamp_ms(all[i]->asked_at);
        if (from <= at && !found.now)
            found.now = all[i];
        if (from > at && (!found.next || from < wf_timestamp_ms(found.next->asked_at)))
            found.next = all[i];
    }
    return found;
}

int wf_query_prompt(struct wf_state_reader *r, const Wf__GetPromptRequest *q,
                    ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetPromptResponse *answer =
        WF_NEW(&r->arena, Wf__GetPromptResponse, wf__get_prompt_response__init);
    uint64_t number;
    int rc = wf_reader_need_incident(r, q->incident_id, &number, err);

    if (rc != WF_OK)
        return rc;
    const Wf__Incident *inc = wf_incident_read(r->db, &r->arena, number, false);
    if (!inc)
        return wf_db_fault(r->db, err);
    struct wf_prompts found = wf_loop_prompts(r->db, &r->arena, inc, wf_timestamp_ms(q->at));
    answer->prompt = found.now;
    answer->next = found.next;
    answer->commander = inc->commander;
    answer->command_epoch = inc->command_epoch;
    *out = &answer->base;
    return WF_OK;
}

// --- answers ------------------------------------------------------------------------------------

static Wf__CommandLoop *loop_to_change(struct wf_op *op, Wf__Incident *inc)
{
    if (!inc->loop)
        inc->loop = WF_NEW(op->arena, Wf__CommandLoop, wf__command_loop__init);
    return inc->loop;
}

// Returns the prompt that an answer is for, or NULL after refusing. It need not be the one that
// stands: a more urgent one may have come while the commander wrote.
static const Wf__Prompt *need_prompt(struct wf_op *op, const Wf__Incident *inc, Wf__PromptKind kind)
{
    const Wf__Prompt *p = kind == WF__PROMPT_KIND__SITREP_DUE ? sitrep_due(op->arena, inc, op->time)
                          : kind == WF__PROMPT_KIND__HAND_OVER
                              ? hand_over(op->arena, inc, op->time)
                              : question(&op->s->db, op->arena, inc);

    if (kind == WF__PROMPT_KIND__KEY_CUSTOMERS)
        p = key_customers(&op->s->db, op->arena, inc,
                          wf_customer_summary(&op->s->db, op->arena, inc));
    if (kind == WF__PROMPT_KIND__UNSPECIFIED) {
        const Wf__Prompt *stands = wf_loop_prompts(&op->s->db, op->arena, inc, op->time).now;
        return stands ? stands : p;
    }
    if (p && p->kind == kind &&
        ((int)kind <= QUESTIONS || wf_timestamp_ms(p->asked_at) <= op->time + CLOCKS_DIFFER))
        return p;
    wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_NO_PROMPT, "kind", 0,
                 "that question is not open, or is already answered: watchfire ic loop %s",
                 inc->id);
    return NULL;
}

static void move_on(struct wf_op *op, Wf__CommandLoop *loop, Wf__PromptKind kind, bool later)
{
    wf_unix_ms again = op->time + interval_of(loop);

    if (kind == WF__PROMPT_KIND__SITREP_DUE) {
        loop->sitrep_quiet_until = wf_arena_time(op->arena, again);
    } else if (kind == WF__PROMPT_KIND__HAND_OVER) {
        loop->hand_over_quiet_until = wf_arena_time(op->arena, later ? again : op->time + HOUR);
    } else if (kind == WF__PROMPT_KIND__KEY_CUSTOMERS) {
        loop->customers_quiet_until = wf_arena_time(
            op->arena, later ? again : op->time + CUSTOMERS_QUIET * interval_of(loop));
    } else {
        loop->answered = later ? loop->answered : kind;
        loop->answered_at = wf_arena_time(op->arena, op->time);
    }
}

void wf_loop_answer(struct wf_op *op, const Wf__AnswerPromptRequest *r)
{
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);
    const Wf__Prompt *p;

    if (!inc || !wf_need_text(op, "answer", r->answer, !r->later, WF_REASON_MAX) ||
        !wf_need_command(op, inc, r->command_epoch) || !wf_need_open(op, inc, "answer its loop") ||
        !(p = need_prompt(op, inc, r->kind)))
        return;
    Wf__PromptAnswered *said = WF_NEW(op->arena, Wf__PromptAnswered, wf__prompt_answered__init);
    said->kind = p->kind;
    said->question = p->text;
    said->answer = r->answer;
    said->later = r->later;
    Wf__Event *e =
        wf_event_new(op, WF__EVENT__WHAT_PROMPT, "%s %s \"%s\"%s%s", op->display,
                     r->later ? "put off" : "answered", p->text, r->answer[0] != '\0' ? ": " : "",
                     wf_arena_cut(op->arena, r->answer, 300));
    e->prompt = said;
    wf_event_append(op, wf_incident_number(inc->id), e);
    move_on(op, loop_to_change(op, inc), p->kind, r->later);
    wf_incident_store(op, inc);
    struct wf_prompts found = wf_loop_prompts(&op->s->db, op->arena, inc, op->time);
    Wf__AnswerPromptResponse *answer =
        WF_ANSWER(op, Wf__AnswerPromptResponse, wf__answer_prompt_response__init);
    answer->answered = said;
    answer->next = found.now ? found.now : found.next;
}

void wf_loop_set(struct wf_op *op, const Wf__SetLoopRequest *r)
{
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);
    int64_t ms;

    if (!inc ||
        !wf_need_duration(op, "interval", r->interval, WF_LOOP_S_DEFAULT, WF_LOOP_S_MIN,
                          WF_LOOP_S_MAX, &ms) ||
        !wf_need_command(op, inc, r->command_epoch) || !wf_need_open(op, inc, "set its loop") ||
        !wf_need_change(op, ms != interval_of(loop_of(inc)) || !r->off != !loop_of(inc)->off,
                        wf_arena_printf(op->arena, "the loop of %s", inc->id)))
        return;
    Wf__CommandLoop *loop = loop_to_change(op, inc);
    loop->off = r->off;
    loop->interval = wf_arena_alloc(op->arena, sizeof *loop->interval);
    wf_duration_init(loop->interval, ms);
    Wf__Event *e =
        r->off ? wf_event_new(op, WF__EVENT__WHAT_LOOP, "%s turned the loop off", op->display)
               : wf_event_new(op, WF__EVENT__WHAT_LOOP, "%s set the loop to a question every %s",
                              op->display, WF_SPAN_AS(ms, WF_SPAN_MINUTES));
    e->loop = loop;
    wf_event_append(op, wf_incident_number(inc->id), e);
    wf_incident_store(op, inc);
    WF_ANSWER_INCIDENT(op, inc, Wf__SetLoopResponse, wf__set_loop_response__init);
}

// --- in chat ------------------------------------------------------------------------------------

void wf_loop_look(struct wf_op *op, const Wf__Incident *inc)
{
    if (wf_chat_has_channels(op))
        wf_due_set(op, WF_DUE_PROMPT, inc->id, op->time);
}

// The incident's channels were told each prompt once. p may be NULL.
static void tell_channels_before_schema_9(struct wf_op *op, const Wf__Incident *inc,
                                          const Wf__Prompt *p)
{
    struct wf_db *db = &op->s->db;
    const char *id = inc->id;
    // Tells this prompt from the others.
    int64_t which = p ? wf_timestamp_ms(p->asked_at) * 16 + p->kind : 0;

    if (p && which != wf_mark(db, WF_MARK_PROMPT, id, ""))
        wf_chat_say_in(op, wf_incident_number(id),
                       wf_arena_printf(op->arena,
                                       "%sTo %s: %s%s%s (/watchfire answer %s TEXT, or /watchfire "
                                       "later %s)",
                                       inc->drill ? WF_DRILL_MARK : "",
                                       wf_display_name(op, inc->commander), p->text,
                                       *p->detail ? "\n" : "", p->detail, id, id));
    wf_mark_set(db, WF_MARK_PROMPT, id, "", which);
}

void wf_loop_fall_due(struct wf_op *op, const char *id)
{
    const Wf__Incident *inc =
        wf_incident_read(&op->s->db, op->arena, wf_incident_number(id), false);

    if (!inc)
        return;
    struct wf_prompts found = wf_loop_prompts(&op->s->db, op->arena, inc, op->time);
    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_chat_prompt_follow(op, inc, found.now);
    else
        tell_channels_before_schema_9(op, inc, found.now);
    if (found.next)
        wf_due_set(op, WF_DUE_PROMPT, id, wf_timestamp_ms(found.next->asked_at));
}
