// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_overview.h"

#include "proto/names.h"
#include "proto/post_label.h"
#include "state/auth/access.h"
#include "state/chat/commands/chat_commands.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/alerts/alerts.h"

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

void wf_verb_home(struct wf_typed *t)
{
    if (t->chat != WF__CHANNEL__SLACK) {
        wf_typed_refuse(t, "only Slack has a Home tab. Use status and who");
        return;
    }
    t->reply->home = t->op->actor->name;
    wf_typed_say(t, "Your alerts, requests, tasks and shifts are in the Home tab of this app.");
}
