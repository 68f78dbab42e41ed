// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_alerts.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "domain/pager/suggested_severity.h"
#include "domain/wording/team_pages.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/chat/commands/chat_names.h"
#include "state/chat/commands/chat_overview.h"
#include "state/chat/commands/chat_targets.h"
#include "state/chat/commands/chat_verbs.h"
#include "state/core/db/rows.h"
#include "state/core/queries/audience.h"
#include "state/alerts/request_replies.h"
#include "state/core/refuse.h"
#include "state/incident/incident.h"
#include "state/responders/command_handover.h"
#include "state/escalation/escalation.h"
#include "state/integrations/late.h"

enum { SHOWN = 10 };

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

static void warn_unless_paged(struct wf_typed *t, const Wf__CallPeopleResponse *done,
                              const char *user)
{
    if (!wf_is(t->op, user) && !wf_alert_person(done->alert, user) &&
        !(done->commander_request && wf_alert_person(done->commander_request, user)))
        wf_typed_say(t,
                     "Warning: %s is NOT paged. To page several people, begin with all their "
                     "names, with commas.",
                     wf_display_name(t->op, user));
}

// Whoever types "page ada bo help" or "page @ada help @bo" may believe that both are paged.
static void warn_of_people_in_reason(struct wf_typed *t, const Wf__CallPeopleResponse *done)
{
    const struct wf_meanings first = wf_typed_meanings(t, t->rest, WF_FIND_PEOPLE);
    int left = WF_TARGETS_MAX;

    if (first.n == 1 && *t->rest != '@')
        warn_unless_paged(t, done, first.all[0].id);
    for (const char *p = t->rest; left > 0 && (p = strpbrk(p, "<@")); left--) {
        size_t n = wf_typed_mention_length(t, p);
        if (n > 0)
            warn_unless_paged(t, done, wf_typed_user(t, wf_arena_copy(t->op->arena, p, n)));
        p += n > 0 ? n : 1;
    }
}

// For logs of schema 9 and earlier, in which the list is one word.
static void take_targets_v9(struct wf_typed *t, struct wf_targets *targets)
{
    char *list = wf_typed_word(t);

    for (char *one; targets->n <= WF_TARGETS_MAX && (one = strsep(&list, ","));)
        targets->all[targets->n++] = wf_typed_user(t, one);
}

void wf_verb_page(struct wf_typed *t)
{
    Wf__CallPeopleRequest r = WF__CALL_PEOPLE_REQUEST__INIT;
    struct wf_targets targets = {};
    bool named = wf_typed_names_incident(t);
    const Wf__Incident *inc = named ? wf_typed_incident(t) : wf_typed_incident_here(t);

    if (named && !inc)
        return;
    if (!wf_has_schema(t->op, WF_SCHEMA_10))
        take_targets_v9(t, &targets);
    else if (!wf_typed_take_targets(t, &targets))
        return;
    if (!*t->rest) {
        wf_refuse(t->op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                  "say whom and why: page ada,db the primary is gone");
        return;
    }
    r.targets = targets.all;
    r.n_targets = targets.n;
    r.why = wf_typed_prose(t, t->rest);
    r.incident_id = inc ? inc->id : "";
    const Wf__CallPeopleResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_CALL_PEOPLE, &r);
    if (!done)
        return;
    if (!inc && wf_reply_hides_number(t->op, done->alert))
        wf_typed_say(t, "Responders are paged: %s", done->alert->signal->summary);
    else
        wf_typed_say(t, "%s%s%s: %s", done->alert->id, inc ? " calls to " : "", r.incident_id,
                     done->alert->signal->summary);
    say_who_is_paged(t, done->alert);
    if (done->commander_request)
        say_who_is_paged(t, done->commander_request);
    if (wf_has_schema(t->op, WF_SCHEMA_10))
        warn_of_people_in_reason(t, done);
}

const char *wf_typed_only_alert(struct wf_typed *t)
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
    wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED, "%s: say which, like %s ALT-42",
              several ? "several alerts have come to you" : "no alert pages you now",
              t->verb->name);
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

// The offer follows a moment after the acceptance, and sends no message of its own.
static void suggest_acceptance(struct wf_typed *t, const Wf__Alert *request)
{
    struct wf_op *op = t->op;
    const Wf__Incident *inc =
        wf_incident_read(&op->s->db, op->arena, wf_incident_number(request->incident_id), false);

    if (inc && !wf_is(op, inc->commander) && wf_commander_request_offers(op, request, inc))
        wf_typed_say(t, "To take command: accept %s ic", inc->id);
}

void wf_verb_ack(struct wf_typed *t)
{
    Wf__AcknowledgeAlertRequest r = WF__ACKNOWLEDGE_ALERT_REQUEST__INIT;
    const char *id = wf_typed_word(t);
    const Wf__AcknowledgeAlertResponse *done;

    // At the merge, other alerts may be paging the user.
    if (t->op->spooled && t->op->spooled->alert != 0)
        id = wf_alert_id(t->op->arena, (int64_t)t->op->spooled->alert);
    r.alert_id = *id ? wf_typed_alert_id(t, id) : wf_typed_only_alert(t);
    if (!r.alert_id || !(done = wf_typed_ask(t, WF__COMMAND__REQUEST_ACKNOWLEDGE_ALERT, &r)))
        return;
    if (wf_reply_hides_number(t->op, done->alert))
        wf_typed_say(t, "%s.",
                     wf_reply_to_request(t->op, done->alert, WF__ANSWER__ACKNOWLEDGE,
                                         t->op->answer_counted));
    else
        wf_typed_say_alert(t, done->alert);
    if (done->alert->for_commander && *done->alert->requested_by && done->alert->worded_from &&
        !*done->alert->incident_id)
        suggest_declaration(t, done->alert);
    else if (done->alert->for_commander && wf_has_schema(t->op, WF_SCHEMA_9))
        suggest_acceptance(t, done->alert);
}

static void say_commander(struct wf_typed *t, const Wf__Alert *request)
{
    struct wf_op *op = t->op;
    const char *paged = wf_display_name(op, request->people[request->n_people - 1]->user);

    if (!wf_has_schema(op, WF_SCHEMA_9) || wf_timestamp_ms(request->triggered_at) >= wf_when(op))
        wf_typed_say(t, "%s is paged as incident commander. You will be told the answer.", paged);
    else if (*request->acknowledged_by)
        wf_typed_say(t, "%s has already accepted as incident commander.",
                     wf_display_name(op, request->acknowledged_by));
    else
        wf_typed_say(t, "%s is already being paged as incident commander.", paged);
}

static void page_incident_commander(struct wf_typed *t)
{
    Wf__CallPeopleRequest r = WF__CALL_PEOPLE_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);
    const char *rotation = "oncall:ic";

    if (!inc)
        return;
    r.targets = &rotation;
    r.n_targets = 1;
    r.why = *t->rest ? wf_typed_prose(t, t->rest) : inc->title;
    r.incident_id = inc->id;
    const Wf__CallPeopleResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_CALL_PEOPLE, &r);
    if (done)
        say_commander(t, done->alert);
}

void wf_verb_commander(struct wf_typed *t)
{
    Wf__CallCommanderRequest r = WF__CALL_COMMANDER_REQUEST__INIT;
    const Wf__CallCommanderResponse *done;

    if (wf_has_schema(t->op, WF_SCHEMA_9) &&
        (wf_typed_names_incident(t) || (!*t->rest && wf_typed_incident_here(t)))) {
        page_incident_commander(t);
        return;
    }
    const char *id = wf_typed_word(t);
    r.alert_id = wf_typed_alert_id(t, id);
    if (!*id)
        wf_refuse(t->op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                  "name the alert, as in: commander ALT-42");
    else if ((done = wf_typed_ask(t, WF__COMMAND__REQUEST_CALL_COMMANDER, &r)))
        say_commander(t, done->alert);
}
