// SPDX-License-Identifier: Apache-2.0
#include "state/responders/requests.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/spool.h"
#include "proto/time.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/private_texts.h"
#include "state/incident/activity.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/alerts/alerts.h"
#include "state/responders/command_handover.h"
#include "state/responders/joining.h"
#include "state/responders/team_pages.h"
#include "state/notices/notices.h"

enum {
    ANSWER_MS = 5 * 60 * 1000, // for each person, from when they were paged
    PAUSE_MS = 15 * 1000,      // a team's answers within this time share a notice
    NAMES_SHOWN = 10,
};

static void tell(struct wf_op *op, const char *asker, Wf__NoticeKind outcome,
                 const Wf__MessageFacts *facts)
{
    wf_notices_tell(op, asker, WF__PAGE_KIND__REMINDER,
                    &(struct wf_notice){outcome, "Your request has an outcome", *facts});
}

// --- commanders and responders ------------------------------------------------------------------

// True if the request still wants the person's answer. One commander is enough, and one member of a team.
static bool is_awaited(const Wf__Alert *m, const Wf__PagedPerson *p)
{
    return p->paged_at && !p->relieved && (!p->answer || p->answer == WF__ANSWER__RESOLVE) &&
           !(m->for_commander && *m->acknowledged_by);
}

// Returns what there is to say about the person, or UNSPECIFIED. told is what was said last.
static Wf__NoticeKind outcome_of(struct wf_op *op, const Wf__Alert *m, const Wf__PagedPerson *p,
                                 Wf__NoticeKind told)
{
    if (p->answer == WF__ANSWER__ACKNOWLEDGE)
        return wf_commander_has_declared(op, m, p->user) ? WF__NOTICE_KIND__COMMANDER_DECLARED
                                                         : WF__NOTICE_KIND__REQUEST_ACCEPTED;
    if (p->answer == WF__ANSWER__SNOOZE)
        return WF__NOTICE_KIND__REQUEST_POSTPONED;
    if (p->answer == WF__ANSWER__ESCALATE)
        return WF__NOTICE_KIND__REQUEST_DECLINED;
    if (!is_awaited(m, p))
        return WF__NOTICE_KIND__UNSPECIFIED;
    if (!m->resolved_at)
        return wf_timestamp_ms(p->paged_at) + ANSWER_MS <= op->time
                   ? WF__NOTICE_KIND__REQUEST_UNANSWERED
                   : WF__NOTICE_KIND__UNSPECIFIED;
    struct wf_user_row closer; // a request that ends with its alert or incident needs no answer
    return !told && strcmp(m->resolved_by, m->requested_by) != 0 &&
                   wf_user_find(&op->s->db, m->resolved_by, &closer)
               ? WF__NOTICE_KIND__REQUEST_CLOSED
               : WF__NOTICE_KIND__UNSPECIFIED;
}

// Sends one notice for the people with that news. False if there are none.
static bool report(struct wf_op *op, const Wf__Alert *m, const Wf__NoticeKind *news,
                   Wf__NoticeKind outcome, Wf__MessageFacts facts)
{
    const char *names[NAMES_SHOWN];

    facts.to_users = names;
    for (size_t i = 0; i < m->n_people; i++)
        if (news[i] == outcome && facts.n_to_users < NAMES_SHOWN)
            names[facts.n_to_users++] = m->people[i]->user;
        else if (news[i] == outcome)
            facts.other_number++;
    if (facts.n_to_users > 0)
        tell(op, m->requested_by, outcome, &facts);
    return facts.n_to_users > 0;
}

// Returns when to look at an answer that is not overdue yet. If a quorum returns just at the deadline, the answer may
// still be in a spool. The earlier look is then late, which makes the cluster wait for spools.
static wf_unix_ms next_look(const struct wf_op *op, const Wf__PagedPerson *p)
{
    wf_unix_ms deadline = wf_timestamp_ms(p->paged_at) + ANSWER_MS;

    return op->time < deadline - WF_MERGE_WAIT_MS ? deadline - WF_MERGE_WAIT_MS : deadline;
}

// Returns when to look again, or 0.
static wf_unix_ms report_news(struct wf_op *op, const Wf__Alert *m)
{
    struct wf_db *db = &op->s->db;
    Wf__NoticeKind *news = wf_arena_calloc(op->arena, m->n_people + 1, sizeof *news);
    const char *awaited[NAMES_SHOWN];
    Wf__MessageFacts facts = {.request = m->kind,
                              .id = m->for_commander && m->worded_from ? m->worded_from->id : m->id,
                              .other_id = m->incident_id,
                              .from_users = awaited,
                              .number =
                                  *m->acknowledged_by || m->escalates_at, // help may still come
                              .drill = m->drill};
    wf_unix_ms next = INT64_MAX;

    for (size_t i = 0; i < m->n_people; i++) {
        const Wf__PagedPerson *p = m->people[i];
        if (strcmp(p->user, m->requested_by) == 0)
            continue;
        const char *part = wf_arena_printf(op->arena, "told %s", p->user);
        Wf__NoticeKind told = (Wf__NoticeKind)wf_mark(db, WF_MARK_REQUEST, m->id, part);
        Wf__NoticeKind outcome = outcome_of(op, m, p, told);
        if (outcome && outcome != told)
            wf_mark_set(db, WF_MARK_REQUEST, m->id, part, news[i] = outcome);
        if (outcome || !is_awaited(m, p) || m->resolved_at)
            continue;
        next = MIN(next, next_look(op, p));
        if (facts.n_from_users < NAMES_SHOWN)
            awaited[facts.n_from_users++] = p->user;
    }
    for (int k = WF__NOTICE_KIND__REQUEST_ACCEPTED; k <= WF__NOTICE_KIND__COMMANDER_DECLARED; k++)
        if (report(op, m, news, (Wf__NoticeKind)k, facts))
            wf_mark_set(db, WF_MARK_REQUEST, m->id, "", op->time);
    op->work += (unsigned)m->n_people / 8;
    return next == INT64_MAX ? 0 : next;
}

void wf_request_fall_due(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;

    wf_joining_accept(op, id);
    // The teams go first, so that the report says who is being asked now.
    wf_team_pages_fall_due(op, wf_due_id(op, wf_alert_number(id)));
    const Wf__Alert *m = wf_alert_read(db, op->arena, wf_alert_number(id));
    int64_t since = op->time - wf_mark(db, WF_MARK_REQUEST, id, "");

    if (m)
        wf_commander_offer(op, m);
    if (m && !m->for_commander && since >= 0 && since < PAUSE_MS) {
        wf_due_set(op, WF_DUE_REQUEST, id, op->time - since + PAUSE_MS);
        return;
    }
    if (m)
        wf_due_set(op, WF_DUE_REQUEST, id, report_news(op, m));
    if (!m || m->resolved_at)
        wf_marks_drop(db, WF_MARK_REQUEST, id);
}

void wf_request_report_now(struct wf_op *op, const Wf__Alert *m)
{
    if (*m->requested_by && !op->s->alone)
        report_news(op, m);
}

// An offer that a person has made stays open.
static void withdraw_automatic_offer(struct wf_op *op, const Wf__Alert *request, const char *user)
{
    struct wf_db *db = &op->s->db;
    const char *part = wf_arena_printf(op->arena, "offered %s", user), *caller = op->display;
    wf_unix_ms expires = wf_mark(db, WF_MARK_REQUEST, request->id, part);
    Wf__Incident *inc =
        wf_incident_read(db, op->arena, wf_incident_number(request->incident_id), false);
    const Wf__RoleOffer *offer = inc ? inc->roles[0]->offer : NULL;

    wf_mark_set(db, WF_MARK_REQUEST, request->id, part, 0);
    if (!offer || op->s->alone || strcmp(offer->to, user) != 0 ||
        wf_timestamp_ms(offer->expires_at) != expires)
        return;
    inc->roles[0]->offer = NULL;
    op->display = "Watchfire";
    wf_role_event(op, inc, inc->roles[0], WF__ROLE_ACTION__WITHDRAWN, "", user, "");
    op->display = caller;
    wf_incident_store(op, inc);
}

void wf_request_back_out(struct wf_op *op, Wf__Alert *request, const char *user)
{
    wf_unix_ms next_page = op->time;

    withdraw_automatic_offer(op, request, user);
    if (strcmp(request->acknowledged_by, user) != 0)
        return;
    for (size_t i = 0; i < request->n_people; i++) {
        const Wf__PagedPerson *p = request->people[i];
        if (p->answer == WF__ANSWER__ACKNOWLEDGE) { // somebody else is coming too
            request->acknowledged_by = p->user;
            return;
        }
        next_page = MAX(next_page, wf_timestamp_ms(p->paged_at) + ANSWER_MS);
    }
    request->state = WF__ALERT_STATE__TRIGGERED;
    request->acknowledged_by = "";
    if (!*request->commander_call_id) // otherwise the whole rotation has been paged
        request->escalates_at = wf_arena_time(op->arena, next_page);
}

// --- events -------------------------------------------------------------------------------------

static void follow_alert_event(struct wf_op *op, const Wf__Event *e)
{
    const Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, wf_alert_number(e->pager->alert_id));

    if (!m)
        return;
    wf_team_pages_look(op, m);
    if (*m->service ||
        e->pager->action != WF__PAGER_ACTION__DECLINED) // declining to join is no work
        wf_activity_note(op, wf_incident_number(m->incident_id), e->actor);
}

void wf_requests_follow_event(struct wf_op *op, uint64_t incident, const Wf__Event *e)
{
    if (e->actor->kind != WF__ACTOR_KIND__USER || !wf_has_schema(op, WF_SCHEMA_9))
        return;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    if (incident != 0) {
        wf_activity_note_event(op, incident, e);
        wf_joining_follow_event(op, incident, e);
    } else if (e->what_case == WF__EVENT__WHAT_PAGER && *e->pager->alert_id) {
        follow_alert_event(op, e);
    }
    wf_arena_back(op->arena, mark);
}

// --- roles --------------------------------------------------------------------------------------

// role is the offered role as it is now, or NULL.
static Wf__NoticeKind outcome_of_offer(struct wf_op *op, const Wf__RoleOffer *offer,
                                       const Wf__RoleAssignment *role)
{
    if (role && strcmp(role->holder, offer->to) == 0)
        return WF__NOTICE_KIND__REQUEST_ACCEPTED;
    if (wf_timestamp_ms(offer->expires_at) <= op->time)
        return WF__NOTICE_KIND__REQUEST_UNANSWERED;
    return wf_is(op, offer->to) ? WF__NOTICE_KIND__REQUEST_DECLINED
                                : WF__NOTICE_KIND__REQUEST_CLOSED;
}

void wf_requests_follow_offers(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;
    uint64_t number = wf_incident_number(inc->id);
    const Wf__Incident *old = wf_has_schema(op, WF_SCHEMA_7) && !op->s->alone && !inc->resolved_at
                                  ? wf_incident_read(db, op->arena, number, false)
                                  : NULL;

    for (size_t i = 0; old && i < old->n_roles; i++) {
        const Wf__RoleAssignment *was = old->roles[i];
        const Wf__RoleAssignment *role = wf_role_find(inc, (int)was->role, was->group);
        Wf__RoleOffer *offer = was->offer;
        if (!offer || (role && role->offer && strcmp(role->offer->to, offer->to) == 0))
            continue;
        bool command = was->role == WF__INCIDENT_ROLE__COMMANDER;
        if (command) // the request for a commander may end with the offer
            wf_incident_command_changed(op, inc->id);
        if (wf_is(op, offer->by) ||
            (wf_is_private(inc) && !wf_incident_has_member(db, number, offer->by)))
            continue;
        tell(op, offer->by, outcome_of_offer(op, offer, role),
             WF_FACTS(.request = WF__ALERT_KIND__HANDOFF, .other_id = inc->id,
                      .detail = command ? "" : wf_role_label(op->arena, (int)was->role, ""),
                      .to_users = &offer->to, .n_to_users = 1, .drill = inc->drill));
    }
}
