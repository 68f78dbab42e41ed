// SPDX-License-Identifier: Apache-2.0
#include "state/chat/chat_overview.h"

#include <string.h>

#include "proto/names.h"
#include "proto/post_label.h"
#include "state/auth/access.h"
#include "state/chat/chat_commands.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/oncall/shifts.h"
#include "state/paging/alerts/alerts.h"

enum { SHOWN = 10 };

void wf_typed_say_incident(struct wf_typed *t, const Wf__Incident *inc)
{
    wf_typed_say(t, "%s %s %s: %s. IC is %s%s", inc->id,
                 wf_enum_name(&wf__incident_state__descriptor, (int)inc->state),
                 wf_enum_name(&wf__severity__descriptor, (int)inc->severity), inc->title,
                 wf_display_name(t->op, inc->commander), wf_acting_label(inc->roles[0]));
}

void wf_typed_say_alert(struct wf_typed *t, const Wf__Alert *m)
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
            wf_typed_say_alert(t, m);
    if (n == 0 || n > SHOWN)
        wf_typed_say(t, "%s",
                     n == 0 ? "No alert is open." : "More are open: watchfire alert list --open");
}

void wf_verb_status(struct wf_typed *t)
{
    struct wf_db *db = &t->op->s->db;
    int64_t all[SHOWN + 1];
    const Wf__Incident *inc;

    if (wf_typed_names_incident(t)) {
        if ((inc = wf_typed_incident(t)))
            wf_typed_say_incident(t, inc);
        return;
    }
    size_t n = wf_rows_numbers(
        db, wf_db_query(db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", ""), all,
        SHOWN + 1);
    for (size_t i = 0; i < n && i < SHOWN; i++)
        if ((inc = wf_incident_read(db, t->op->arena, (uint64_t)all[i], false)))
            wf_typed_say_incident(t, inc);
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

void wf_verb_who(struct wf_typed *t)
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
