// SPDX-License-Identifier: Apache-2.0
#include "state/auth/deactivated.h"
#include "domain/pager/delivery/chat_command.h"
#include "state/chat/commands/chat_names.h"
#include "state/chat/commands/chat_schedules.h"
#include "state/chat/commands/chat_who.h"

#include <glib.h>
#include <string.h>

#include "base/text/words.h"
#include "proto/on_call_label.h"
#include "proto/post_label.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/incident/roles.h"
#include "state/oncall/shifts.h"
#include "state/responders/team_choice.h"
#include "state/policies/policy.h"
#include "state/services/service_names.h"

enum {
    LIST_BYTES = 2800, // display names make the lines longer, and Slack shows 4,000 characters
    SCHEDULES_SHOWN_V8 = 20,
    PEOPLE_SHOWN = 10,
    NAME_SHOWN = 64,
};

static const char *label_of(struct wf_op *op, const char *user)
{
    return wf_has_schema(op, WF_SCHEMA_10) && wf_user_is_skipped(&op->s->db, user)
               ? WF_DEACTIVATED_LABEL
               : "";
}

static void say_on_call(struct wf_typed *t, const char *schedule)
{
    struct wf_op *op = t->op;
    const struct wf_shifts_asked now = {.from = op->time, .until = op->time + 1, .max = 1};
    const char *names = "";
    Wf__Shift **shifts;

    if (wf_shifts_find(&op->s->db, op->arena, schedule, &now, &shifts) > 0)
        for (size_t i = 0; i < shifts[0]->n_users; i++)
            names = wf_arena_printf(op->arena, "%s%s%s%s", names, i ? ", " : "",
                                    shifts[0]->users[i], label_of(op, shifts[0]->users[i]));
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

static bool has_room(const struct wf_typed *t, size_t lines)
{
    return wf_has_schema(t->op, WF_SCHEMA_9) ? strlen(t->reply->text) < LIST_BYTES
                                             : lines < SCHEDULES_SHOWN_V8;
}

static const char *as_id(struct wf_op *op, const char *name)
{
    g_autofree char *lower = g_ascii_strdown(name, -1);

    return wf_arena_text(op->arena, g_strdelimit(lower, WF_BLANKS, '-'));
}

// Lists the schedules whose IDs or display names contain the text.
static void say_schedules(struct wf_typed *t, const char *text)
{
    size_t lines = 0;

    for (const char *name = ""; (name = schedule_after(t->op, name));) {
        if (!strstr(name, text) && !(wf_has_schema(t->op, WF_SCHEMA_10) &&
                                     strstr(as_id(t->op, wf_schedule_title(t->op, name)), text)))
            continue;
        if (!has_room(t, lines++)) {
            wf_typed_say(t, "There are more schedules: who %s",
                         wf_has_schema(t->op, WF_SCHEMA_9) ? "TEAM, SERVICE or SCHEDULE"
                                                           : "SCHEDULE");
            return;
        }
        say_on_call(t, name);
    }
}

static const char *names_of(struct wf_op *op, const struct wf_chosen *people)
{
    const char *names = people->n > 0 ? "" : "NOBODY";

    for (size_t i = 0; i < people->n && i < PEOPLE_SHOWN; i++)
        names =
            wf_arena_printf(op->arena, "%s%s%s%s", names, i > 0 ? ", " : "",
                            wf_display_name(op, people->user[i]), label_of(op, people->user[i]));
    return people->n > PEOPLE_SHOWN
               ? wf_arena_printf(op->arena, "%s and %zu more", names, people->n - PEOPLE_SHOWN)
               : names;
}

static void say_team(struct wf_typed *t, const Wf__Team *team)
{
    struct wf_op *op = t->op;
    const struct wf_team_question q = {
        .db = &op->s->db, .arena = op->arena, .team = team, .caller = "", .at = op->time};
    const char *shown = wf_text_or(team->display_name, team->name);
    struct wf_chosen members = {0};
    const char **schedules;
    size_t n = wf_team_rotations(&q, &schedules);

    if (n == 0) {
        wf_team_choose_members(&q, &members);
        wf_typed_say(t, "The team %s has no schedule, so a page goes to every member: %s", shown,
                     names_of(op, &members));
        return;
    }
    wf_typed_say(t, "The team %s:", shown);
    for (size_t i = 0; i < n && has_room(t, i); i++)
        say_on_call(t, schedules[i]);
}

static void say_steps(struct wf_typed *t, const Wf__Policy *p)
{
    struct wf_op *op = t->op;

    for (size_t i = 0; i < p->n_steps; i++) {
        struct wf_chosen people = {0};
        wf_policy_people(&op->s->db, op->arena, p, i, op->time, WF__URGENCY__HIGH, &people);
        wf_typed_say(t, "Step %zu: %s", i + 1, names_of(op, &people));
    }
}

static void say_service(struct wf_typed *t, const Wf__Service *service)
{
    struct wf_op *op = t->op;
    const Wf__Policy *p = wf_policy_of(&op->s->db, op->arena, service);
    const char *shown = wf_text_or(service->display_name, service->name);

    if (p->n_steps == 0 || service->shadow) {
        wf_typed_say(t, "The service %s pages NOBODY: it %s.", shown,
                     service->shadow ? "is in shadow mode" : "has no escalation steps");
        return;
    }
    wf_typed_say(t, "The escalation policy of the service %s pages:", shown);
    say_steps(t, p);
}

static void say_policy(struct wf_typed *t, const Wf__Policy *p)
{
    wf_typed_say(t, "The escalation policy %s pages%s", wf_text_or(p->display_name, p->name),
                 p->n_steps > 0 ? ":" : " NOBODY: it has no steps.");
    say_steps(t, p);
}

// A team's answer may have shown the schedule.
static void say_schedule_once(struct wf_typed *t, const char *name)
{
    if (!strstr(t->reply->text, wf_arena_printf(t->op->arena, "On call in %s:", name)))
        say_on_call(t, name);
}

static void say_person(struct wf_typed *t, const char *user)
{
    struct wf_op *op = t->op;
    const char **schedules,
        *shown = wf_arena_printf(op->arena, "%s%s", wf_display_name(op, user), label_of(op, user));
    size_t n = wf_shifts_schedules_of(op, user, &schedules), lines = 0;

    if (op->s->alone) { // the copy has no plans
        wf_typed_say(t, "The shifts of %s cannot be listed now. Type who, to see all schedules.",
                     shown);
        return;
    }
    for (size_t i = 0; i < n && lines < PEOPLE_SHOWN; i++) {
        const struct wf_user_shift s = wf_next_shift(op, user, schedules[i], op->time, false);
        if (!s.schedule)
            continue;
        wf_typed_say(t, "%s is on call in %s from %s until %s.", shown,
                     wf_schedule_title(op, s.schedule),
                     s.from > op->time ? wf_chat_time(op->arena, s.from) : "now",
                     wf_chat_time(op->arena, s.until));
        lines++;
    }
    if (lines == 0)
        wf_typed_say(t, "%s has no shift in the next %d days.", shown, WF_SHIFT_DAYS_AHEAD);
}

static const void *resource(struct wf_typed *t, const struct wf_kind *kind, const char *id)
{
    return wf_thing_find(&t->op->s->db, t->op->arena, kind, id);
}

static void say_meaning(struct wf_typed *t, const struct wf_meaning *m, bool has_service)
{
    const void *found;

    if (m->kind == WF_FIND_PEOPLE)
        say_person(t, m->id);
    else if (m->kind == WF_FIND_SCHEDULES)
        say_schedule_once(t, m->id);
    else if (m->kind == WF_FIND_TEAMS && (found = resource(t, &wf_kind_team, m->id)))
        say_team(t, found);
    else if (m->kind == WF_FIND_SERVICES && (found = resource(t, &wf_kind_service, m->id)))
        say_service(t, found);
    else if (m->kind == WF_FIND_POLICIES && !has_service &&
             (found = resource(t, &wf_kind_policy, m->id)))
        say_policy(t, found); // a service's policy often has its name
}

// Shows each kind that has the name, and asks only if one kind has it twice. False if nothing has it.
static bool say_meanings(struct wf_typed *t)
{
    size_t mention = wf_has_schema(t->op, WF_SCHEMA_10) ? wf_typed_mention_length(t, t->rest) : 0;
    const char *name =
        mention > 0
            ? wf_arena_printf(t->op->arena, "user:%s",
                              wf_typed_user(t, wf_arena_copy(t->op->arena, t->rest, mention)))
            : t->rest;
    const struct wf_meanings found = wf_typed_whole_meanings(t, name, ~0U);
    unsigned kinds = 0;

    for (size_t i = 0; i < found.n; i++) {
        if (kinds & found.all[i].kind) {
            wf_typed_ask_which(t, name, &found);
            return true;
        }
        kinds |= found.all[i].kind;
    }
    for (size_t i = 0; i < found.n; i++)
        say_meaning(t, &found.all[i], kinds & WF_FIND_SERVICES);
    return found.n > 0;
}

// Finds IDs in logs of schema 9, a service's former ID, and parts of schedules' names.
static void say_named(struct wf_typed *t)
{
    struct wf_op *op = t->op;
    struct wf_db *db = &op->s->db;
    const char *typed = wf_typed_prose(t, t->rest);
    const char *name = wf_arena_cut(op->arena, as_id(op, typed + (*typed == '@')), NAME_SHOWN);
    const Wf__Team *team = (void *)wf_thing_find(db, op->arena, &wf_kind_team, name);
    const Wf__Service *service = (void *)wf_thing_find(
        db, op->arena, &wf_kind_service, wf_service_current_name(db, op->arena, name));

    if (team)
        say_team(t, team);
    if (wf_thing_find(db, op->arena, &wf_kind_schedule, name))
        say_schedule_once(t, name);
    if (service)
        say_service(t, service);
    if (!*t->reply->text)
        say_schedules(t, name);
    if (!*t->reply->text)
        wf_refuse(
            op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME,
            "there is no team, service or schedule \"%s\". Without a name, who lists the schedules",
            wf_has_schema(op, WF_SCHEMA_10) ? wf_arena_cut(op->arena, typed, NAME_SHOWN) : name);
}

// For logs of schema 8 and earlier.
static void say_named_schedule_v8(struct wf_typed *t)
{
    const char *schedule = wf_typed_word(t);

    if (wf_need_thing(t->op, &wf_kind_schedule, "text", schedule))
        say_on_call(t, schedule);
}

void wf_verb_who(struct wf_typed *t)
{
    bool named = wf_typed_names_incident(t);
    const Wf__Incident *inc = named ? wf_typed_incident(t) : wf_typed_incident_here(t);

    if (!named && *t->rest) {
        t->implied = NULL; // a question's buttons must not name the incident
        if (!say_meanings(t))
            (wf_has_schema(t->op, WF_SCHEMA_9) ? say_named : say_named_schedule_v8)(t);
        return;
    }
    if (inc)
        say_roles(t, inc);
    if (!named)
        say_schedules(t, "");
    if (!*t->reply->text)
        wf_typed_say(t, "There is no schedule.");
}
