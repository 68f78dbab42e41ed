// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_overview.h"

#include "base/text/words.h"
#include "domain/pager/alert_status.h"
#include "domain/pager/delivery/channel.h"
#include "proto/names.h"
#include "proto/post_label.h"
#include "state/auth/access.h"
#include "state/chat/commands/chat_commands.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/alerts/alerts.h"

enum { SHOWN = 10, INCIDENTS_LISTED = 5 };

void wf_typed_say_incident(struct wf_typed *t, const Wf__Incident *inc)
{
    wf_typed_say(t, "%s %s %s: %s. IC is %s%s", inc->id,
                 wf_enum_name(&wf__incident_state__descriptor, (int)inc->state),
                 wf_enum_name(&wf__severity__descriptor, (int)inc->severity), inc->title,
                 wf_display_name(t->op, inc->commander), wf_acting_label(inc->roles[0]));
}

// Returns the words before the name of whoever has the alert.
static const char *standing_of(const struct wf_op *op, const Wf__Alert *m)
{
    enum wf_alert_status status = wf_alert_status(m);

    if (!wf_has_schema(op, WF_SCHEMA_10))
        return *m->acknowledged_by ? "acknowledged by "
               : m->hold           ? "held back"
                                   : "NOT acknowledged";
    if (*m->acknowledged_by)
        return status == WF_ALERT_SNOOZED ? "snoozed by " : "acknowledged by ";
    if (m->hold)
        return status == WF_ALERT_WAITING ? "waiting" : "silenced";
    return "NOT acknowledged";
}

static const char *origin_of(const struct wf_op *op, const Wf__Alert *m)
{
    if (*m->service || !wf_has_schema(op, WF_SCHEMA_10))
        return wf_text_or(m->service, "call");
    return *m->requested_by ? "request" : "Watchfire";
}

void wf_typed_say_alert(struct wf_typed *t, const Wf__Alert *m)
{
    wf_typed_say(t, "%s %s, %s%s: %s", m->id, origin_of(t->op, m), standing_of(t->op, m),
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

// Has the API worker list the incident's alerts before the others. It says nothing more of a private incident.
static void list_first(struct wf_typed *t, const Wf__Incident *inc)
{
    Wf__ChatStatus *s = t->reply->status;

    if (s && !wf_is_private(inc) && s->n_incidents < INCIDENTS_LISTED &&
        (s->n_incidents == 0 || s->incidents[0] != wf_incident_number(inc->id)))
        s->incidents[s->n_incidents++] = wf_incident_number(inc->id);
}

// The rest of the command is its matchers, which the API worker reads.
static void ask_for_alerts(struct wf_typed *t, bool named)
{
    Wf__ChatStatus *s = WF_NEW(t->op->arena, Wf__ChatStatus, wf__chat_status__init);

    s->named = named;
    s->incidents = wf_arena_calloc(t->op->arena, INCIDENTS_LISTED, sizeof *s->incidents);
    s->matchers = (const char **)wf_arena_calloc(t->op->arena, 1, sizeof *s->matchers);
    if (*wf_typed_peek(t))
        s->matchers[s->n_matchers++] = t->rest;
    t->reply->status = s;
}

static void say_named_incident(struct wf_typed *t)
{
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc)
        return;
    wf_typed_say_incident(t, inc);
    if (!wf_has_schema(t->op, WF_SCHEMA_10) || wf_is_private(inc))
        return;
    ask_for_alerts(t, true);
    list_first(t, inc);
    wf_typed_say(t, WF_CHAT_OPEN_ALERTS);
}

void wf_verb_status(struct wf_typed *t)
{
    struct wf_db *db = &t->op->s->db;
    int64_t all[SHOWN + 1];
    const Wf__Incident *inc;

    if (wf_typed_names_incident(t)) {
        say_named_incident(t);
        return;
    }
    if (wf_has_schema(t->op, WF_SCHEMA_10)) {
        ask_for_alerts(t, false);
        if ((inc = wf_typed_incident_here(t)))
            list_first(t, inc);
    }
    size_t n = wf_rows_numbers(
        db, wf_db_query(db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", ""), all,
        SHOWN + 1);
    for (size_t i = 0; i < n && i < SHOWN; i++)
        if ((inc = wf_incident_read(db, t->op->arena, (uint64_t)all[i], false))) {
            wf_typed_say_incident(t, inc);
            list_first(t, inc);
        }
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
    if (!wf_channel_of(t->chat)->home_tab) {
        wf_typed_refuse(t, "only Slack has a Home tab. Use status and who");
        return;
    }
    t->reply->home = t->op->actor->name;
    wf_typed_say(t, "Your alerts, requests, tasks and shifts are in the Home tab of this app.");
}
