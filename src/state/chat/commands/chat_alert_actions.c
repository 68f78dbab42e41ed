// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_alert_actions.h"

#include <glib.h>
#include <inttypes.h>
#include <limits.h>
#include <string.h>
#include <strings.h>

#include "base/limits/alerts.h"
#include "base/text/words.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/match/matcher_like.h"
#include "domain/pager/suggested_severity.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/chat/commands/chat_alerts.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/commands/chat_names.h"
#include "state/chat/commands/chat_targets.h"
#include "state/chat/forms/chat_fields.h"
#include "state/chat/commands/chat_incident.h"
#include "state/chat/commands/chat_merge.h"
#include "state/chat/commands/chat_outage.h"
#include "state/chat/commands/chat_overview.h"
#include "state/chat/commands/chat_warnings.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/alerts/alert_requests.h"
#include "state/alerts/answers.h"
#include "state/alerts/move.h"
#include "state/alerts/request_replies.h"
#include "state/escalation/escalation.h"
#include "state/escalation/person_state.h"
#include "state/integrations/late.h"
#include "state/outages/cause_ids.h"
#include "state/outages/causes.h"

enum { SUMMARY_SHOWN = 200, PEOPLE_SHOWN = 10, SAME_END_MS = 5 * 60000 };
enum { CHOICES_TRIED = 3 * WF_CHAT_CHOICES_MAX }; // of one kind: this runs on the consensus thread

// --- what the commands share --------------------------------------------------------------------

static bool is_number(const char *word)
{
    return *word && !word[strspn(word, G_CSET_DIGITS)];
}

static bool names_alert(const struct wf_typed *t)
{
    return strncasecmp(t->rest, "ALT-", strlen("ALT-")) == 0 ||
           (is_number(wf_typed_peek(t)) && wf_typed_duration(t->rest, NULL) == 0);
}

// Takes the alert's ID from the text. Returns the open alert, or NULL after refusing. or_only: without an ID, the only
// alert that pages the user is meant.
static const Wf__Alert *take_alert(struct wf_typed *t, bool or_only)
{
    struct wf_op *op = t->op;
    const char *id = names_alert(t) ? wf_typed_alert_id(t, wf_typed_word(t)) : NULL;
    struct wf_alert a;

    if (op->spooled && op->spooled->alert != 0) // at the merge, other alerts may be paging the user
        id = wf_alert_id(op->arena, (int64_t)op->spooled->alert);
    if (!id && or_only)
        id = wf_typed_only_alert(t);
    else if (!id)
        wf_typed_refuse_usage(t, "");
    if (!id || !wf_need_alert(op, id, &a))
        return NULL;
    if (a.m->state != WF__ALERT_STATE__RESOLVED)
        return a.m;
    wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_ALERT_RESOLVED, "%s is already resolved by %s",
              a.m->id, wf_display_name(op, a.m->resolved_by));
    return NULL;
}

static Wf__ChatForm *open_form(struct wf_typed *t, const Wf__Alert *m)
{
    return wf_typed_open_form(t, m->id,
                              wf_arena_cut(t->op->arena, m->signal->summary, SUMMARY_SHOWN));
}

// Names the people to whom the alert has come since then, and whom it still pages.
static void say_paged(struct wf_typed *t, const Wf__Alert *m, wf_unix_ms since)
{
    size_t shown = 0, reached = 0;

    for (size_t i = 0; i < m->n_people; i++) {
        const Wf__PagedPerson *p = m->people[i];
        if (!wf_person_is(p, WF_PERSON_CURRENT) || wf_timestamp_ms(p->paged_at) < since)
            continue;
        reached += !p->unreachable;
        if (shown++ < PEOPLE_SHOWN)
            wf_typed_say(t, "%s %s", p->user, p->unreachable ? "CANNOT be reached" : "is paged");
    }
    if (shown > PEOPLE_SHOWN)
        wf_typed_say(t, "And %zu more people.", shown - PEOPLE_SHOWN);
    if (reached == 0 && *m->service)
        wf_typed_say(t, "Warning: NOBODY else is being paged for %s. Find somebody yourself.",
                     m->id);
}

// From schema 10, no form opens if its command would be refused whatever the user chooses. Loads *a.
static bool may_open(struct wf_typed *t, const Wf__Alert *m, const char *verb, struct wf_alert *a)
{
    *a = (struct wf_alert){.m = (Wf__Alert *)m};
    return !wf_has_schema(t->op, WF_SCHEMA_10) ||
           (wf_need_alert(t->op, m->id, a) && wf_check_control(t->op, m->id, a, verb));
}

// Services are offered for a move, and the other kinds for a reassignment.
static bool is_offered(const struct wf_op *op, const struct wf_alert *a, const struct wf_kind *kind,
                       const char *value)
{
    struct wf_op probe = *op; // takes the refusal

    if (!wf_has_schema(op, WF_SCHEMA_10))
        return kind != &wf_kind_service || strcmp(value, a->m->service) != 0;
    return (kind == &wf_kind_service ? wf_can_move_to : wf_check_assignee)(&probe, a, value);
}

// Appends the resources of a kind that would take the alert. False if they do not all fit.
static bool add_choices(struct wf_typed *t, const struct wf_alert *a, const struct wf_kind *kind,
                        const char *prefix, const char *label)
{
    struct wf_op *op = t->op;
    Wf__ChatForm *form = t->reply->form;
    int tried = 0;

    for (const char *name = ""; (name = wf_thing_after(&op->s->db, op->arena, kind, name));) {
        const char *value = wf_arena_printf(op->arena, "%s%s", prefix, name);
        const ProtobufCMessage *thing = wf_thing_find(&op->s->db, op->arena, kind, name);
        const char *shown = thing ? wf_text_or(wf_field_text(thing, "display_name"), name) : name;
        if (++tried > CHOICES_TRIED ||
            (is_offered(op, a, kind, value) &&
             !wf_typed_choice(t, &form->choices, &form->n_choices, value,
                              wf_arena_printf(op->arena, "%s%s", label, shown))))
            return false;
    }
    return true;
}

// --- responding ---------------------------------------------------------------------------------

void wf_verb_snooze(struct wf_typed *t)
{
    Wf__SnoozeAlertRequest r = WF__SNOOZE_ALERT_REQUEST__INIT;
    Google__Protobuf__Duration duration;
    struct wf_arena *a = t->op->arena;
    const char *word = wf_typed_prose(t, t->rest);

    if (is_number(word)) {
        wf_typed_refuse(
            t, wf_arena_printf(a, "say which: snooze ALT-%.20s, or snooze %.20sm", word, word));
        return;
    }
    const Wf__Alert *m = take_alert(t, true);
    if (!m)
        return;
    if (!wf_typed_fill(t)) {
        struct wf_alert alert;
        if (!wf_has_schema(t->op, WF_SCHEMA_10) ||
            (wf_need_alert(t->op, m->id, &alert) &&
             wf_check_answer(t->op, m->id, &alert, WF__ANSWER__SNOOZE)))
            open_form(t, m);
        return;
    }
    r.alert_id = m->id;
    r.duration = &duration;
    wf_duration_init(&duration, wf_typed_duration(wf_typed_value(t, "for"), NULL));
    const Wf__SnoozeAlertResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_SNOOZE_ALERT, &r);
    if (done && done->alert->snoozed && done->alert->ack_ends_at)
        wf_typed_say(t, "%s is snoozed until %s.", m->id,
                     wf_chat_time(a, wf_timestamp_ms(done->alert->ack_ends_at)));
    else if (done && wf_reply_hides_number(t->op, m))
        wf_typed_say(
            t, "%s.",
            wf_reply_to_request(t->op, done->alert, WF__ANSWER__SNOOZE, t->op->answer_counted));
    else if (done)
        wf_typed_say_alert(t, done->alert);
}

// A second press would wake one more step, and a late press would overrule whoever works on the alert.
static bool is_late_press(struct wf_typed *t, const Wf__Alert *m)
{
    struct wf_op *op = t->op;
    const Wf__PagedPerson *own = wf_alert_person(m, op->actor->name);

    if (!t->command->pressed || !*m->service || wf_page_may_escalate(m, op->actor->name))
        return false;
    if (*m->acknowledged_by) {
        wf_typed_say(t, "Nothing was done: %s is acknowledged by %s.", m->id,
                     wf_display_name(op, m->acknowledged_by));
    } else if (own && own->answer == WF__ANSWER__ESCALATE) {
        wf_typed_say(t, "Nothing was done: you have already escalated %s.", m->id);
        say_paged(t, m, 0);
    } else {
        return false;
    }
    wf_typed_say(t, "To escalate it anyway, type: escalate %s", m->id);
    t->reply->rejected = true;
    return true;
}

// Everybody in a channel sees a request's Decline button, and each decline pages the next person.
static bool is_needless_decline(struct wf_typed *t, const Wf__Alert *m)
{
    const Wf__PagedPerson *own = wf_alert_person(m, t->op->actor->name);

    if (!t->command->pressed || *m->service || (own && own->answer != WF__ANSWER__ESCALATE))
        return false;
    wf_typed_say(t,
                 own ? "Nothing was done: you have already declined %s."
                     : "Nothing was done: %s does not ask you, so you need not decline it.",
                 wf_reply_name(t->op, m));
    return true;
}

void wf_verb_escalate(struct wf_typed *t)
{
    Wf__EscalateAlertRequest r = WF__ESCALATE_ALERT_REQUEST__INIT;
    const Wf__Alert *m = take_alert(t, !*t->rest);

    if (!m || is_late_press(t, m) || is_needless_decline(t, m))
        return;
    if (*t->rest) { // "escalate ALT-7 to @ada" must not page somebody else
        wf_typed_refuse(t, wf_arena_printf(t->op->arena,
                                           "escalate pages the next step. To choose who is paged, "
                                           "type: reassign %s WHO",
                                           m->id));
        return;
    }
    r.alert_id = m->id;
    const Wf__EscalateAlertResponse *done =
        wf_typed_ask(t, WF__COMMAND__REQUEST_ESCALATE_ALERT, &r);
    if (!done)
        return;
    if (m->kind == WF__ALERT_KIND__MAINTENANCE_CAUSE) {
        wf_typed_say(t,
                     "The alerts no longer wait for the maintenance, and their teams are paged.");
        return;
    }
    if (wf_reply_hides_number(t->op, m))
        wf_typed_say(
            t, "%s.",
            wf_reply_to_request(t->op, done->alert, WF__ANSWER__ESCALATE, t->op->answer_counted));
    else
        wf_typed_say(t, *m->service ? "%s is escalated." : "You have declined %s.", m->id);
    say_paged(t, done->alert, wf_when(t->op));
}

// For logs of schema 9, in which each word is a target. False after refusing.
static bool read_assignees_v9(struct wf_typed *t, struct wf_targets *targets)
{
    struct wf_arena *a = t->op->arena;
    char *list =
        wf_arena_printf(a, "%s %s", wf_typed_value(t, "person"), wf_typed_value(t, "target"));

    for (char *one; targets->n <= WF_TARGETS_MAX && (one = strsep(&list, "," WF_BLANKS));) {
        const char *name = *one ? wf_typed_need_user(t, one) : "";
        if (!name)
            return false;
        if (*one)
            targets->all[targets->n++] =
                wf_mention_member(a, one) ? wf_arena_printf(a, "user:%s", name) : name;
    }
    return true;
}

// False after refusing or asking.
static bool read_assignees(struct wf_typed *t, struct wf_targets *targets)
{
    const char *person = wf_typed_value(t, "person");

    if (!wf_has_schema(t->op, WF_SCHEMA_10))
        return read_assignees_v9(t, targets);
    if (*person && !(person = wf_typed_need_person(t, person)))
        return false;
    if (*person)
        wf_targets_add(targets, wf_arena_printf(t->op->arena, "user:%s", person));
    return wf_typed_read_targets(t, wf_typed_value(t, "target"), targets);
}

void wf_verb_reassign(struct wf_typed *t)
{
    Wf__ReassignAlertRequest r = WF__REASSIGN_ALERT_REQUEST__INIT;
    struct wf_targets targets = {};
    const Wf__Alert *m = take_alert(t, false);

    if (!m)
        return;
    bool to_self = wf_word_among(wf_typed_prose(t, t->rest), "me") ||
                   strcasecmp(wf_typed_prose(t, t->rest), "to me") == 0;
    bool filled = wf_typed_fill(t);
    if (to_self)
        wf_targets_add(&targets, wf_arena_printf(t->op->arena, "user:%s", t->op->actor->name));
    else if (!read_assignees(t, &targets))
        return;
    r.n_targets = targets.n;
    if (r.n_targets == 0 && t->command->from_form) {
        wf_typed_refuse(t, "choose a person, a team or a schedule");
        return;
    }
    if (!filled || r.n_targets == 0) {
        struct wf_alert a;
        if (may_open(t, m, "reassign", &a) && open_form(t, m) &&
            add_choices(t, &a, &wf_kind_team, "team:", "Team "))
            add_choices(t, &a, &wf_kind_schedule, "schedule:", "Schedule ");
        return;
    }
    r.alert_id = m->id;
    r.targets = targets.all;
    const Wf__ReassignAlertResponse *done =
        wf_typed_ask(t, WF__COMMAND__REQUEST_REASSIGN_ALERT, &r);
    if (!done)
        return;
    wf_typed_say(t, "%s is reassigned.", m->id);
    say_paged(t, done->alert, t->op->time);
}

// For logs of schema 8.
static void move_without_form_v8(struct wf_typed *t)
{
    Wf__MoveAlertRequest r = WF__MOVE_ALERT_REQUEST__INIT;
    const Wf__MoveAlertResponse *done;

    r.alert_id = wf_typed_alert_id(t, wf_typed_word(t));
    r.service = wf_typed_word(t);
    if (!*r.service)
        wf_typed_refuse(t, "name the alert and its new service, as in: move ALT-42 postgres");
    else if ((done = wf_typed_ask(t, WF__COMMAND__REQUEST_MOVE_ALERT, &r)))
        wf_typed_say_alert(t, done->alert);
}

void wf_verb_move(struct wf_typed *t)
{
    Wf__MoveAlertRequest r = WF__MOVE_ALERT_REQUEST__INIT;

    if (!wf_has_schema(t->op, WF_SCHEMA_9)) {
        move_without_form_v8(t);
        return;
    }
    const Wf__Alert *m = take_alert(t, false);
    if (!m)
        return;
    if (!wf_typed_fill(t)) {
        struct wf_alert a;
        if (may_open(t, m, "move", &a) &&
            (!wf_has_schema(t->op, WF_SCHEMA_10) || wf_check_movable(t->op, m)) &&
            open_form(t, m) && !add_choices(t, &a, &wf_kind_service, "", ""))
            t->reply->form->n_choices = 0; // the name is typed instead
        return;
    }
    r.alert_id = m->id;
    r.service =
        wf_typed_need_id(t, wf_typed_prose(t, wf_typed_value(t, "service")), WF_FIND_SERVICES);
    if (!r.service)
        return;
    const char *before = wf_arena_text(t->op->arena, m->service);
    const Wf__MoveAlertResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_MOVE_ALERT, &r);
    if (!done)
        return;
    wf_typed_say_alert(t, done->alert);
    if (strcmp(before, done->alert->service) != 0 && done->alert->step > 0)
        say_paged(t, done->alert, t->op->time);
}

void wf_verb_alert_note(struct wf_typed *t)
{
    Wf__AddAlertNoteRequest r = WF__ADD_ALERT_NOTE_REQUEST__INIT;
    struct wf_alert a;

    // In an incident's channel, "note ALT-7 is the cause" is a sentence for the timeline.
    if (!t->command->pressed && !t->command->from_form && wf_typed_incident_here(t)) {
        wf_verb_note(t);
        return;
    }
    if (!wf_need_alert(t->op, wf_typed_alert_id(t, wf_typed_word(t)), &a))
        return;
    if (!wf_typed_fill(t)) {
        open_form(t, a.m);
        return;
    }
    r.alert_id = a.m->id;
    r.text = wf_typed_prose(t, wf_typed_value(t, "text"));
    if (wf_typed_ask(t, WF__COMMAND__REQUEST_ADD_ALERT_NOTE, &r))
        wf_typed_say(t, "The note is added to %s.", r.alert_id);
}

// --- silences -----------------------------------------------------------------------------------

// Returns the matchers with commas, each cut to that many bytes.
static const char *matchers_text(struct wf_arena *a, const Wf__Silence *s, size_t most)
{
    const char *text = "";

    for (size_t i = 0; i < s->n_matchers; i++)
        text = wf_arena_printf(a, "%s%s%s", text, i > 0 ? ", " : "",
                               wf_arena_cut(a, s->matchers[i], most));
    return text;
}

static bool has_same_matchers(const Wf__Silence *a, const Wf__Silence *b)
{
    for (size_t i = 0; i < a->n_matchers && i < b->n_matchers; i++)
        if (strcmp(a->matchers[i], b->matchers[i]) != 0)
            return false;
    return a->n_matchers == b->n_matchers;
}

// Returns a silence that already does what this one would, or NULL.
static const Wf__Silence *same_silence(struct wf_op *op, const Wf__Silence *wanted)
{
    struct wf_db *db = &op->s->db;
    const Wf__Silence *found = NULL;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT doc FROM silences s CROSS JOIN things t ON kind = ? AND t.name = s.name"
                    " WHERE service = ? AND ends_at > ?",
                    "isi", (int64_t)WF__CONFIG_CHANGED__THING_SILENCE, wanted->service,
                    MAX(op->time, wf_timestamp_ms(wanted->ends_at) - SAME_END_MS));

    while (wf_db_next(db, q)) {
        const Wf__Silence *s = wf_row_doc(db, op->arena, &wf__silence__descriptor, q);
        if (s && has_same_matchers(s, wanted) && s->n_hours == 0 && !*s->monthly &&
            wf_timestamp_ms(s->starts_at) <= op->time &&
            (!found || strcmp(s->name, found->name) < 0))
            found = s;
    }
    return found;
}

static void say_silenced(struct wf_typed *t, const Wf__Silence *s, const char *already)
{
    struct wf_arena *a = t->op->arena;

    wf_typed_say(t, "Alerts of %s with %s are %ssilenced until %s.", s->service,
                 matchers_text(a, s, SUMMARY_SHOWN), already,
                 wf_chat_time(a, wf_timestamp_ms(s->ends_at)));
    wf_typed_say(t, "To end that earlier, type: unsilence %s", s->name);
    wf_chat_button(a, wf_typed_card(t), "End the silence", "unsilence %s", s->name);
}

void wf_verb_silence(struct wf_typed *t)
{
    Wf__CreateSilenceRequest r = WF__CREATE_SILENCE_REQUEST__INIT;
    Wf__Silence s = WF__SILENCE__INIT;
    struct wf_op *op = t->op;
    const Wf__Alert *m = take_alert(t, false);

    if (!m)
        return;
    if (!*m->service) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_IS_A_CALL,
                  "%s is a request, which cannot be silenced: resolve it instead", m->id);
        return;
    }
    s.n_matchers = wf_matchers_like(op->arena, m->signal, &s.matchers);
    if (!wf_has_schema(op, WF_SCHEMA_10))
        s.n_matchers = 1;
    if (!wf_typed_fill(t)) {
        if (open_form(t, m))
            t->reply->form->text =
                wf_arena_printf(op->arena, "Alerts of %s with %s will page nobody.", m->service,
                                matchers_text(op->arena, &s, INT_MAX));
        return;
    }
    s.name = wf_arena_printf(op->arena, "like-alt-%" PRId64 "-%" PRIu64, wf_alert_number(m->id),
                             op->s->meta.last_seq + 1);
    s.service = m->service;
    s.ends_at =
        wf_arena_time(op->arena, op->time + wf_typed_duration(wf_typed_value(t, "for"), NULL));
    s.comment = wf_text_or(wf_typed_prose(t, wf_typed_value(t, "reason")),
                           wf_arena_printf(op->arena, "Alerts like %s", m->id));
    r.silence = &s;
    const Wf__Silence *same = same_silence(op, &s);
    const Wf__CreateSilenceResponse *done =
        same ? NULL : wf_typed_ask_and_warn(t, WF__COMMAND__REQUEST_CREATE_SILENCE, &r);
    if (same || done)
        say_silenced(t, same ? same : done->silence, same ? "already " : "");
}

void wf_verb_unsilence(struct wf_typed *t)
{
    Wf__DeleteSilenceRequest r = WF__DELETE_SILENCE_REQUEST__INIT;

    r.name = wf_typed_word(t);
    if (!*r.name)
        wf_typed_refuse_usage(t, "");
    else if (t->command->pressed && !wf_thing_revision(&t->op->s->db, &wf_kind_silence, r.name))
        wf_typed_say(t, "That silence has already ended.");
    else if (wf_typed_ask(t, WF__COMMAND__REQUEST_DELETE_SILENCE, &r))
        wf_typed_say(t, "The silence %s has ended.", r.name);
}

// --- incidents ----------------------------------------------------------------------------------

bool wf_alert_lacks_incident(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    const Wf__Incident *inc = wf_incident_read(db, a, wf_incident_number(m->incident_id), false);

    return !inc || inc->resolved_at;
}

bool wf_alert_can_be_cause(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    (void)a;
    return !*m->merged_into && m->urgency == WF__URGENCY__HIGH && !m->shadow &&
           wf_is_ordinary_alert(db, m->signal, m) &&
           wf_cause_of_hold(m->hold ? m->hold : m->ack_hold) == 0;
}

// Typed without a severity, the command declares at once. The menu's entry asks first.
void wf_verb_alert_declare(struct wf_typed *t)
{
    struct wf_op *op = t->op;

    if (!t->command->pressed || strpbrk(t->rest, WF_BLANKS)) {
        wf_verb_declare(t);
        return;
    }
    const Wf__Alert *m = take_alert(t, false);
    if (!m)
        return;
    if (!wf_alert_lacks_incident(&op->s->db, op->arena, m))
        wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_HAS_INCIDENT, "%s already belongs to %s", m->id,
                  m->incident_id);
    else if (wf_need_role(op, wf_role_to_hold(op, WF__INCIDENT_ROLE__COMMANDER)) && open_form(t, m))
        wf_typed_prefill(t, "severity",
                         wf_arena_printf(op->arena, "sev%d", (int)wf_suggested_severity(m)));
}

static void open_attachment(struct wf_typed *t, const Wf__Alert *m)
{
    Wf__ChatChoice **choices = NULL;
    uint64_t own = wf_has_schema(t->op, WF_SCHEMA_10) ? wf_incident_number(m->incident_id) : 0;
    struct wf_alert a;
    size_t n = 0;

    if (!may_open(t, m, "attach", &a))
        return;
    wf_typed_incident_choices(t, own, &choices, &n);
    if (n == 0) {
        wf_refuse(t->op, WF_FAILED_PRECONDITION, WF_WHY_UNKNOWN_INCIDENT,
                  own == 0 ? "no incident is open to attach %s to. Declare one instead"
                           : "no other incident is open to attach %s to",
                  m->id);
        return;
    }
    Wf__ChatForm *form = open_form(t, m);
    if (!form)
        return;
    form->choices = choices;
    form->n_choices = n;
    if (n == 1)
        wf_typed_prefill(t, "into", choices[0]->value);
}

void wf_verb_attach(struct wf_typed *t)
{
    Wf__AttachAlertRequest r = WF__ATTACH_ALERT_REQUEST__INIT;
    const Wf__Alert *m = take_alert(t, false);

    if (!m)
        return;
    if (!wf_typed_fill(t)) {
        open_attachment(t, m);
        return;
    }
    r.alert_id = m->id;
    r.incident_id = wf_typed_incident_id(t, wf_typed_value(t, "into"));
    if (wf_typed_ask(t, WF__COMMAND__REQUEST_ATTACH_ALERT, &r))
        wf_typed_say(t, "%s is attached to %s.", r.alert_id, r.incident_id);
}

// A menu's entry cannot say what it would hold, so its reply lists that first.
void wf_verb_cause(struct wf_typed *t)
{
    if (t->command->pressed && wf_has_schema(t->op, WF_SCHEMA_10)) {
        const Wf__Alert *m = take_alert(t, false);
        t->reply->offered_cause = m ? (uint64_t)wf_alert_number(m->id) : 0;
        return;
    }
    t->rest = wf_arena_printf(t->op->arena, "behind %s", t->rest);
    wf_verb_hold(t);
}
