// SPDX-License-Identifier: Apache-2.0
#include "state/chat/chat_commands.h"

#include <string.h>
#include <strings.h>

#include "base/limits/alerts.h"
#include "domain/pager/suggested_severity.h"
#include "domain/wording/team_pages.h"
#include "proto/post_label.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/principal.h"
#include "state/chat/chat_incident.h"
#include "state/chat/chat_outage.h"
#include "state/core/queries/audience.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/incident/acting.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/incident/sitrep.h"
#include "state/oncall/shifts.h"
#include "state/paging/alerts/answers.h"
#include "state/paging/alerts/command_handover.h"
#include "state/paging/alerts/escalation.h"
#include "state/paging/delivery/chat.h"
#include "state/paging/delivery/contacts.h"
#include "state/paging/delivery/incident_channel.h"
#include "state/paging/ingest/late.h"
#include "state/practice/loop.h"

enum { SHOWN = 10, PART_SHOWN = 700, MINUTE_MS = 60000 };

// --- reading ------------------------------------------------------------------------------------

static void say_incident(struct wf_typed *t, const Wf__Incident *inc)
{
    wf_typed_say(t, "%s %s %s: %s. IC is %s%s", inc->id,
                 wf_enum_name(&wf__incident_state__descriptor, (int)inc->state),
                 wf_enum_name(&wf__severity__descriptor, (int)inc->severity), inc->title,
                 wf_display_name(t->op, inc->commander), wf_acting_label(inc->roles[0]));
}

static void say_alert(struct wf_typed *t, const Wf__Alert *m)
{
    wf_typed_say(t, "%s %s, %s%s: %s", m->id, *m->service ? m->service : "call",
                 *m->acknowledged_by ? "acknowledged by "
                 : m->hold           ? "held back"
                                     : "NOT acknowledged",
                 m->acknowledged_by, wf_arena_cut(t->op->arena, m->signal->summary, 120));
}

// For logs of schema 8 and earlier, whose replies list the alerts themselves.
static void say_newest_alerts_v8(struct wf_typed *t)
{
    struct wf_db *db = &t->op->s->db;
    int64_t all[SHOWN + 1];
    const Wf__Alert *m;
    size_t n = wf_rows_numbers(
        db, wf_db_query(db, "SELECT id FROM open_alerts ORDER BY id DESC", ""), all, SHOWN + 1);
    for (size_t i = 0; i < n && i < SHOWN; i++)
        if ((m = wf_alert_read(db, t->op->arena, all[i])))
            say_alert(t, m);
    if (n == 0 || n > SHOWN)
        wf_typed_say(t, "%s",
                     n == 0 ? "No alert is open." : "More are open: watchfire alert list --open");
}

static void status(struct wf_typed *t)
{
    struct wf_db *db = &t->op->s->db;
    int64_t all[SHOWN + 1];
    const Wf__Incident *inc;

    if (wf_typed_names_incident(t)) {
        if ((inc = wf_typed_incident(t)))
            say_incident(t, inc);
        return;
    }
    size_t n = wf_rows_numbers(
        db, wf_db_query(db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", ""), all,
        SHOWN + 1);
    for (size_t i = 0; i < n && i < SHOWN; i++)
        if ((inc = wf_incident_read(db, t->op->arena, (uint64_t)all[i], false)))
            say_incident(t, inc);
    if (n == 0 || n > SHOWN)
        wf_typed_say(t, "%s",
                     n == 0 ? "No incident is open." : "More are open: watchfire incident list");
    if (wf_has_schema(t->op, WF_SCHEMA_9))
        wf_typed_say(t, WF_CHAT_OPEN_ALERTS);
    else
        say_newest_alerts_v8(t);
}

static void say_on_call(struct wf_typed *t, const char *schedule)
{
    struct wf_op *op = t->op;
    const struct wf_shifts_asked now = {.from = op->time, .until = op->time + 1, .max = 1};
    const char *names = "";
    Wf__Shift **shifts;

    if (wf_shifts_find(&op->s->db, op->arena, schedule, &now, &shifts) > 0)
        for (size_t i = 0; i < shifts[0]->n_users; i++)
            names = wf_arena_printf(op->arena, "%s%s%s", names, i ? ", " : "", shifts[0]->users[i]);
    wf_typed_say(t, "On call in %s: %s", schedule, *names ? names : "NOBODY");
}

static void say_roles(struct wf_typed *t, const Wf__Incident *inc)
{
    wf_typed_say(t, "%s: %s", inc->id, inc->title);
    for (size_t i = 0; i < inc->n_roles; i++)
        if (inc->roles[i]->holder[0] != '\0')
            wf_typed_say(
                t, "%s: %s%s",
                wf_role_label(t->op->arena, (int)inc->roles[i]->role, inc->roles[i]->group),
                wf_display_name(t->op, inc->roles[i]->holder), wf_acting_label(inc->roles[i]));
}

// The copy of degraded mode has no plans.
static const char *schedule_after(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;

    if (op->s->alone)
        return wf_thing_after(db, op->arena, &wf_kind_schedule, name);
    return wf_rows_text(
        db, op->arena,
        wf_db_query(db, "SELECT schedule FROM plans WHERE schedule > ? ORDER BY 1", "s", name));
}

static void who(struct wf_typed *t)
{
    struct wf_op *op = t->op;
    bool named = wf_typed_names_incident(t);
    const Wf__Incident *inc = named ? wf_typed_incident(t) : wf_typed_incident_here(t);
    const char *schedule = wf_typed_word(t);

    if (!named && *schedule) {
        if (wf_need_thing(op, &wf_kind_schedule, "text", schedule))
            say_on_call(t, schedule);
        return;
    }
    if (inc)
        say_roles(t, inc);
    for (int i = 0; !named && i <= 2 * SHOWN; i++) {
        schedule = schedule_after(op, schedule);
        if (!schedule)
            break;
        if (i < 2 * SHOWN)
            say_on_call(t, schedule);
        else
            wf_typed_say(t, "There are more schedules: who SCHEDULE");
    }
    if (!*t->reply->text)
        wf_typed_say(t, "There is no schedule.");
}

static void loop(struct wf_typed *t)
{
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc)
        return;
    struct wf_prompts p = wf_loop_prompts(&t->op->s->db, t->op->arena, inc, t->op->time);
    say_incident(t, inc);
    if (p.now)
        wf_typed_say(t, "Asked now: %s%s%s", p.now->text, *p.now->detail ? "\n" : "",
                     p.now->detail);
    else
        wf_typed_say(t, "Nothing is asked now.%s%s", p.next ? " Next: " : "",
                     p.next ? p.next->text : "");
}

// --- writing ------------------------------------------------------------------------------------

static void say_who_is_paged(struct wf_typed *t, const Wf__Alert *m)
{
    struct wf_state_audience audience;
    struct wf_audience *to = wf_state_audience_init(&audience, &t->op->s->db, t->op->arena);

    for (size_t i = 0; i < m->n_team_pages; i++)
        wf_typed_say(t, "%s", wf_describe_team_page(to, m->team_pages[i]));
    for (size_t i = 0; i < m->n_people; i++) {
        const Wf__PagedPerson *p = m->people[i];
        if (p->unreachable || !p->reason || !*p->reason->team)
            wf_typed_say(t, "%s %s", p->user, p->unreachable ? "CANNOT be reached" : "is paged");
    }
}

static void page(struct wf_typed *t)
{
    Wf__CallPeopleRequest r = WF__CALL_PEOPLE_REQUEST__INIT;
    const char *targets[WF_TARGETS_MAX + 1];
    bool named = wf_typed_names_incident(t);
    const Wf__Incident *inc = named ? wf_typed_incident(t) : wf_typed_incident_here(t);
    char *list = wf_typed_word(t);

    if (named && !inc)
        return;
    if (!*t->rest) {
        wf_refuse(t->op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                  "say whom and why: page ada,db the primary is gone");
        return;
    }
    for (char *one; r.n_targets <= WF_TARGETS_MAX && (one = strsep(&list, ","));)
        targets[r.n_targets++] = wf_typed_user(t, one);
    r.targets = targets;
    r.why = wf_typed_prose(t, t->rest);
    r.incident_id = inc ? inc->id : "";
    const Wf__CallPeopleResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_CALL_PEOPLE, &r);
    if (!done)
        return;
    wf_typed_say(t, "%s%s%s: %s", done->alert->id, inc ? " calls to " : "", r.incident_id,
                 done->alert->signal->summary);
    say_who_is_paged(t, done->alert);
}

// Returns the id of the only alert that pages the user now, or NULL after refusing.
static const char *only_alert(struct wf_typed *t)
{
    struct wf_op *op = t->op;
    struct wf_db *db = &op->s->db;
    const char *found = NULL;
    int64_t all[2 * SHOWN];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT alert FROM " WF_PAGED_TO " ORDER BY alert >> 12, alert", "s",
                    op->actor->name),
        all, 2 * SHOWN);
    bool several = n == 2 * SHOWN;

    for (size_t i = 0; i < n && !several; i++) {
        const Wf__Alert *m = wf_alert_read(db, op->arena, all[i]);
        const Wf__PagedPerson *p = m ? wf_alert_person(m, op->actor->name) : NULL;
        if (!p || !p->rules_done_at)
            continue;
        several = found || (wf_said(op) < op->time && wf_timestamp_ms(p->paged_at) > wf_said(op));
        found = m->id;
    }
    if (found && !several)
        return found;
    wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED, "%s: say which, like ack ALT-42",
              several ? "several alerts have come to you" : "no alert pages you now");
    return NULL;
}

// Without a severity, the command would declare SEV1 for a critical alert.
static void suggest_declaration(struct wf_typed *t, const Wf__Alert *request)
{
    struct wf_op *op = t->op;
    const char *id = request->worded_from->id;

    if (wf_has_schema(op, WF_SCHEMA_8))
        wf_typed_say(
            t, "To take command: declare %s sev%d", id,
            (int)wf_suggested_severity(wf_commander_subject(&op->s->db, op->arena, request)));
    else
        wf_typed_say(t, "To take command: declare %s", id);
}

static void ack(struct wf_typed *t)
{
    Wf__AcknowledgeAlertRequest r = WF__ACKNOWLEDGE_ALERT_REQUEST__INIT;
    const char *id = wf_typed_word(t);
    const Wf__AcknowledgeAlertResponse *done;

    // At the merge, other alerts may be paging the user.
    if (t->op->spooled && t->op->spooled->alert != 0)
        id = wf_alert_id(t->op->arena, (int64_t)t->op->spooled->alert);
    r.alert_id = *id ? wf_typed_alert_id(t, id) : only_alert(t);
    if (!r.alert_id || !(done = wf_typed_ask(t, WF__COMMAND__REQUEST_ACKNOWLEDGE_ALERT, &r)))
        return;
    say_alert(t, done->alert);
    if (done->alert->for_commander && *done->alert->requested_by && done->alert->worded_from &&
        !*done->alert->incident_id)
        suggest_declaration(t, done->alert);
}

static void commander(struct wf_typed *t)
{
    Wf__CallCommanderRequest r = WF__CALL_COMMANDER_REQUEST__INIT;
    const char *id = wf_typed_word(t);
    const Wf__CallCommanderResponse *done;

    r.alert_id = wf_typed_alert_id(t, id);
    if (!*id)
        wf_refuse(t->op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                  "name the alert, as in: commander ALT-42");
    else if ((done = wf_typed_ask(t, WF__COMMAND__REQUEST_CALL_COMMANDER, &r)))
        wf_typed_say(t, "%s is paged as incident commander. You will be told the answer.",
                     wf_display_name(t->op, done->alert->people[done->alert->n_people - 1]->user));
}

static void move(struct wf_typed *t)
{
    Wf__MoveAlertRequest r = WF__MOVE_ALERT_REQUEST__INIT;
    const char *id = wf_typed_word(t);
    const Wf__MoveAlertResponse *done;

    r.alert_id = wf_typed_alert_id(t, id);
    r.service = wf_typed_word(t);
    if (!*r.service)
        wf_refuse(t->op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                  "name the alert and its new service, as in: move ALT-42 postgres");
    else if ((done = wf_typed_ask(t, WF__COMMAND__REQUEST_MOVE_ALERT, &r)))
        say_alert(t, done->alert);
}

// Splits "broken: ... impact: ... doing: ... who: ..." in place. False if it is not like that.
static bool split(char *text, const char *parts[4])
{
    static const char *const names[] = {"broken:", "impact:", "doing:", "who:"};

    for (int i = 0; i < 4; i++) {
        char *at = text;
        size_t len = strlen(names[i]);
        while (*at &&
               (strncasecmp(at, names[i], len) != 0 || (at > text && !strchr(WF_BLANKS, at[-1]))))
            at++;
        if (!*at || (i == 0 && at > text))
            return false;
        char *end = at;
        while (end > text && strchr(WF_BLANKS, end[-1]))
            end--;
        *end = '\0';
        parts[i] = text = at + len + strspn(at + len, WF_BLANKS);
    }
    return true;
}

static void say_sitrep(struct wf_typed *t, const Wf__Incident *inc, const Wf__Sitrep *s)
{
    static const char *const labels[] = {"What is broken", "Impact", "Being done", "Who"};
    const char *const parts[] = {s->what_is_broken, s->impact, s->being_done, s->who};
    char at[WF_RFC3339_SIZE];

    wf_rfc3339(wf_timestamp_ms(s->posted_at) / MINUTE_MS * MINUTE_MS, at);
    if (wf_has_schema(t->op, WF_SCHEMA_4)) // the front shows it in the reader's time zone
        wf_typed_say(t, "%s of %s, %s: %s", wf_numbered(t->op->arena, "Sitrep", s->number), inc->id,
                     at, inc->title);
    else
        wf_typed_say(t, "Sitrep %u of %s, %.5s UTC: %s", s->number, inc->id,
                     at + strlen("2012-06-30T"), inc->title);
    for (int i = 0; i < 4; i++)
        wf_typed_say(t, "%s: %s%s", labels[i], wf_arena_cut(t->op->arena, parts[i], PART_SHOWN),
                     strlen(parts[i]) > PART_SHOWN ? "…" : "");
}

// A second press of "Send without quorum" has a new ID.
static bool was_just_confirmed(struct wf_typed *t, const Wf__PostSitrepRequest *r)
{
    struct wf_op *op = t->op;
    const Wf__Sitrep *s =
        t->command->without_quorum && !wf_accepted_post(op)
            ? wf_sitrep_read(&op->s->db, op->arena, wf_incident_number(r->incident_id), 0)
            : NULL;

    return s && op->time - wf_timestamp_ms(s->posted_at) < 5 * MINUTE_MS &&
           strcmp(s->what_is_broken, r->what_is_broken) == 0 && strcmp(s->impact, r->impact) == 0 &&
           strcmp(s->being_done, r->being_done) == 0 && strcmp(s->who, r->who) == 0;
}

static void sitrep(struct wf_typed *t)
{
    Wf__PostSitrepRequest r = WF__POST_SITREP_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);
    const Wf__PostSitrepResponse *done;
    const char *parts[4] = {wf_typed_value(t, "broken"), wf_typed_value(t, "impact"),
                            wf_typed_value(t, "doing"), wf_typed_value(t, "who")};
    bool typed = !t->command->from_form;

    if (!inc)
        return;
    t->rest = wf_typed_prose(t, t->rest);
    if (wf_has_schema(t->op, WF_SCHEMA_4) && strcasecmp(t->rest, "new") == 0) {
        wf_verb_sitrep_form(t, inc);
        return;
    }
    if (typed && !*t->rest) {
        if (wf_typed_brief_instead(t, inc))
            return;
        const Wf__Sitrep *s =
            wf_sitrep_read(&t->op->s->db, t->op->arena, wf_incident_number(inc->id), 0);
        if (s)
            say_sitrep(t, inc, s);
        else
            wf_typed_say(t, "%s has no sitrep yet: %s", inc->id, inc->title);
        return;
    }
    if (typed && !split(t->rest, parts)) {
        wf_refuse(t->op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                  "a sitrep has four parts: sitrep broken: ... impact: ... doing: ... who: ...");
        return;
    }
    r.incident_id = inc->id;
    r.what_is_broken = parts[0];
    r.impact = parts[1];
    r.being_done = parts[2];
    r.who = parts[3];
    if (was_just_confirmed(t, &r))
        wf_typed_say(t, "This sitrep of %s is already posted.", inc->id);
    else if ((done = wf_typed_ask(t, WF__COMMAND__REQUEST_POST_SITREP, &r)))
        say_sitrep(t, inc, done->sitrep);
}

static void answer_prompt(struct wf_typed *t, bool later)
{
    Wf__AnswerPromptRequest r = WF__ANSWER_PROMPT_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);
    const Wf__AnswerPromptResponse *done;

    if (!inc)
        return;
    r.incident_id = inc->id;
    r.answer = wf_typed_prose(t, t->rest);
    r.later = later;
    if ((done = wf_typed_ask(t, WF__COMMAND__REQUEST_ANSWER_PROMPT, &r)))
        wf_typed_say(t, "%s%s in %s: %s", inc->drill ? WF_DRILL_MARK : "",
                     later ? "Put off" : "Answered", inc->id, done->answered->question);
}

static void answer(struct wf_typed *t)
{
    answer_prompt(t, false);
}

static void later(struct wf_typed *t)
{
    answer_prompt(t, true);
}

// --- the command --------------------------------------------------------------------------------

static const struct verb {
    const char *name, *help;
    void (*run)(struct wf_typed *t);
} verbs[] = {
    {"status", "[INC-42]: what is open", status},
    {"who", "[SCHEDULE or INC-42]: who is on call, and who has which role", who},
    {"page", "[INC-42] WHO,WHO WHY: page people, teams, schedules or services", page},
    {"ack", "[ALT-42]: you are on it", ack},
    {"sitrep", "[INC-42] [broken: ... impact: ... doing: ... who: ...]: the newest, or post one",
     sitrep},
    {"loop", "[INC-42]: what the commander is asked", loop},
    {"answer", "[INC-42] TEXT: answer that", answer},
    {"later", "[INC-42]: put it off", later},
};

// From schema 4 on. A verb without help is explained in the line before.
static const struct verb incident_verbs[] = {
    {"declare", "[ALT-42] [sev2] [TITLE]: declare an incident, and command it", wf_verb_declare},
    {"brief", "[INC-42]: everything that a newcomer needs", wf_verb_brief},
    {"note", "[INC-42] [TEXT]: add to the timeline", wf_verb_note},
    {"severity", "[INC-42] sev1: change the severity", wf_verb_severity},
    {"confirm", "| major | unconfirm | reopen [INC-42] [REASON]: change the state",
     wf_verb_confirm},
    {"major", NULL, wf_verb_major},
    {"unconfirm", NULL, wf_verb_unconfirm},
    {"reopen", NULL, wf_verb_reopen},
    {"offer", "[INC-42] [ROLE @NAME]: offer ic, ops, ops/GROUP, comms, scribe or liaison",
     wf_verb_offer},
    {"accept", "| decline [INC-42] [ROLE]: respond to an offer", wf_verb_accept},
    {"decline", NULL, wf_verb_decline},
    {"ic", NULL, wf_verb_ic},
    {"take", "[INC-42] ROLE [REASON]: take a vacant role, or take over", wf_verb_take},
    {"task", "[INC-42] [[@NAME] TITLE, or done 3]: list, add or close tasks", wf_verb_task},
    {"update",
     "[INC-42] [investigating|identified|progress|resolved [next 30m]: TEXT]: tell customers",
     wf_verb_update},
    {"resolve", "[INC-42 or ALT-42] [REASON]: resolve the incident, or an alert", wf_verb_resolve},
};

static const struct verb *verb_at(const struct wf_typed *t, size_t i)
{
    enum {
        N = sizeof verbs / sizeof *verbs,
        MORE = sizeof incident_verbs / sizeof *incident_verbs
    };

    static const struct verb since_7 = {"commander", "ALT-42: page an incident commander",
                                        commander};
    static const struct verb since_8 = {
        "move", "ALT-42 SERVICE: give the alert to another service, which is paged", move};
    static const struct verb since_9[] = {
        {"hold", "[ALT-43 ...] behind ALT-42: name the cause, so that the others stop paging",
         wf_verb_hold},
        {"release", "[team TEAM, or SERVICE ...] behind ALT-42: page for alerts that wait",
         wf_verb_release}};

    if (i < N)
        return &verbs[i];
    if (i >= N + MORE + 2 && i < N + MORE + 4 && wf_has_schema(t->op, WF_SCHEMA_9))
        return &since_9[i - (N + MORE + 2)];
    if (i == N + MORE && wf_has_schema(t->op, WF_SCHEMA_7))
        return &since_7;
    if (i == N + MORE + 1 && wf_has_schema(t->op, WF_SCHEMA_8))
        return &since_8;
    return i < N + MORE && wf_has_schema(t->op, WF_SCHEMA_4) ? &incident_verbs[i - N] : NULL;
}

static void carry_out(struct wf_typed *t)
{
    const char *verb = wf_typed_word(t);
    const struct verb *v;

    if (wf_accepted_post(t->op) && t->op->spooled->post->change) { // its words may mean another now
        wf_acting_merge(t->op);
        return;
    }
    for (size_t i = 0; (v = verb_at(t, i)); i++) {
        if (strcasecmp(verb, v->name) == 0) {
            v->run(t);
            return;
        }
    }
    if (*verb && strcasecmp(verb, "help") != 0)
        wf_typed_say(t, "Nothing was done: there is no \"%s\".",
                     wf_arena_cut(t->op->arena, verb, 40));
    for (size_t i = 0; (v = verb_at(t, i)); i++)
        if (v->help)
            wf_typed_say(t, "%s %s%s", v->name, v->help,
                         v->run == page && wf_has_schema(t->op, WF_SCHEMA_9)
                             ? " (a team's on-call first; all:TEAM pages every member)"
                             : "");
}

// A form that was not accepted stays open, and may be submitted again as it is.
static void obey_once(struct wf_typed *t, const Wf__Contact *contact)
{
    const Wf__ChatCommand *c = t->command;
    int64_t number = wf_contact_number(contact->id);

    if (wf_answer_came_before(t->op, number, c->id))
        wf_typed_say(t, "%s",
                     c->from_form ? "You have already submitted this form."
                                  : "Nothing was done: this command has had its answer");
    else if ((t->cmd = wf_act_for_contact(t->op, contact)))
        carry_out(t);
    if (c->from_form && (!wf_fits(t->op) || t->reply->rejected))
        wf_db_run(&t->op->s->db, "DELETE FROM replies WHERE contact = ? AND id = ?", "is", number,
                  c->id);
}

void wf_chat_obey(struct wf_op *op, const Wf__ChatCommand *c)
{
    const Wf__Provider *p = (void *)wf_need_thing(op, &wf_kind_provider, "provider", c->provider);
    struct wf_typed t = {.op = op,
                         .command = c,
                         .reply = WF_NEW(op->arena, Wf__AnswerResult, wf__answer_result__init)};

    if (!p || !wf_need_in_time(op) || !wf_need_line(op, "id", c->id, 1, WF_ACCOUNT_MAX) ||
        !wf_need_text(op, "text", c->text, 0, WF_BODY_MAX))
        return;
    if (!wf_is_chat(p->channel) || p->disabled || p->one_way) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NO_PROVIDER, "%s takes no commands", p->name);
        return;
    }
    const Wf__Contact *contact = wf_contact_at(op, p->channel, c->member);
    if (!contact || contact->disabled) {
        wf_refuse(
            op, WF_FAILED_PRECONDITION, WF_WHY_UNKNOWN_CONTACT,
            "nobody has your account as a verified contact that is on: watchfire contact add %s %s",
            p->channel == WF__CHANNEL__SLACK ? "slack" : "mattermost",
            wf_arena_cut(op->arena, c->member, 64));
        return;
    }
    if (!wf_need_trusted_provider(op, p->name, op->time) || !wf_need_trusted_contact(op, contact))
        return;
    t.rest = wf_arena_text(op->arena, c->text);
    t.chat = p->channel;
    if (t.chat == WF__CHANNEL__SLACK && wf_has_schema(op, WF_SCHEMA_4))
        t.channel = wf_incident_of_channel(&op->s->db, c->channel_id);
    t.own_channel = t.channel != 0;
    if (!t.own_channel)
        t.channel = wf_chat_incident(op, p->channel, c->channel_id, c->channel_name);
    obey_once(&t, contact);
    t.reply->stale = op->s->alone && op->cmd->request_case == WF__COMMAND__REQUEST_CHAT;
    op->contact = NULL;
    if (wf_fits(op))
        op->response = &t.reply->base;
}
