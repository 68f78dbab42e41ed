// SPDX-License-Identifier: Apache-2.0
#include "state/responders/muster.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/delivery.h"
#include "domain/pager/delivery/way.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/methods.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/incident/activity.h"
#include "state/incident/incident.h"
#include "state/incident/notes.h"
#include "state/alerts/alert_requests.h"
#include "state/alerts/alert_text.h"
#include "state/integrations/sources.h"
#include "state/responders/incident_commander.h"
#include "state/alerts/ledger.h"
#include "state/escalation/person_state.h"
#include "state/alerts/quiet.h"
#include "state/responders/joining.h"
#include "state/responders/team_pages.h"
#include "state/outbox/not_notified.h"
#include "state/services/restriction.h"

enum { SUMMARY_SHOWN = 120 };

// --- an incident's lists ------------------------------------------------------------------------

// Lists its alerts or calls, newest first.
static size_t listed(struct wf_db *db, enum wf_pager_mark kind, const char *incident,
                     int64_t out[WF_LINKED_MAX])
{
    return wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ? ORDER BY n DESC", "is",
                    (int64_t)kind, incident),
        out, WF_LINKED_MAX);
}

size_t wf_muster_calls(struct wf_db *db, const char *incident, int64_t out[WF_LINKED_MAX])
{
    return listed(db, WF_MARK_CALLS, incident, out);
}

int64_t wf_muster_next_open_call(struct wf_db *db, const char *incident, int64_t after)
{
    return wf_db_int(db, 0,
                     "SELECT min(n) FROM marks CROSS JOIN open_alerts ON id = n"
                     " WHERE kind = ? AND name = ? AND n > ?",
                     "isi", (int64_t)WF_MARK_CALLS, incident, after);
}

void wf_muster_trim(struct wf_db *db, enum wf_pager_mark kind, const char *incident)
{
    wf_db_run(db,
              "DELETE FROM marks WHERE kind = ?1 AND name = ?2 AND n <= (SELECT n FROM marks"
              " WHERE kind = ?1 AND name = ?2 ORDER BY n DESC LIMIT 1 OFFSET ?3)"
              " AND NOT (?4 AND EXISTS(SELECT 1 FROM open_alerts WHERE id = n))",
              "isii", (int64_t)kind, incident, (int64_t)WF_LINKED_MAX,
              (int64_t)(kind == WF_MARK_CALLS));
}

static void enlist(struct wf_op *op, const struct wf_alert *a)
{
    enum wf_pager_mark kind = a->service ? WF_MARK_ALERTS : WF_MARK_CALLS;
    struct wf_db *db = &op->s->db;
    int64_t all[WF_LINKED_MAX];

    if (kind == WF_MARK_CALLS && wf_has_schema(op, WF_SCHEMA_9)) {
        wf_mark_set(db, kind, a->m->incident_id, a->m->id, a->number);
        wf_muster_trim(db, kind, a->m->incident_id);
        return;
    }
    if (listed(db, kind, a->m->incident_id, all) == WF_LINKED_MAX)
        wf_mark_set(db, kind, a->m->incident_id, wf_alert_id(op->arena, all[WF_LINKED_MAX - 1]), 0);
    wf_mark_set(db, kind, a->m->incident_id, a->m->id, a->number);
}

// --- calls --------------------------------------------------------------------------------------

Wf__Alert *wf_muster_call(struct wf_op *op, const struct wf_muster_call *call,
                          const struct wf_chosen *c)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    bool drill = call->incident && call->incident->drill;
    bool is_quiet = call->low && wf_has_schema(op, WF_SCHEMA_8);
    struct wf_alert a;

    // In a page of several alerts, a drill's comes behind the real ones.
    s.summary = drill ? wf_drill_marked(op->arena, call->summary) : call->summary;
    s.severity = drill || is_quiet ? WF__ALERT_SEVERITY__INFO : WF__ALERT_SEVERITY__CRITICAL;
    s.source = call->by == &wf_the_pager ? "Watchfire" : wf_display_name(op, call->by->name);
    s.url = call->url && call->url[0] != '\0'                  ? call->url
            : call->incident && !wf_is_private(call->incident) ? call->incident->call_url
                                                               : "";
    wf_alert_new(op, wf_arena_printf(op->arena, "@%s", call->whose), NULL, wf_alert_fit(op, &s),
                 &a);
    if ((a.m->for_commander = call->escalates_at != 0))
        a.m->escalates_at = wf_arena_time(op->arena, call->escalates_at);
    if ((a.m->worded_from = wf_facts_to_store(op, call->facts)))
        a.m->kind = call->kind ? call->kind : WF__ALERT_KIND__RESPONDER_REQUEST;
    if (call->by->kind == WF__ACTOR_KIND__USER && wf_has_schema(op, WF_SCHEMA_7))
        a.m->requested_by = call->by->name;
    if (call->low)
        a.m->urgency = WF__URGENCY__LOW;
    if (call->incident) {
        // Somebody's screen or chat channel may still show a duplicate.
        a.m->incident_id = call->by != &wf_the_pager && wf_has_schema(op, WF_SCHEMA_9)
                               ? wf_incident_survivor(&op->s->db, op->arena, call->incident)->id
                               : call->incident->id;
        a.m->drill = drill;
        wf_joining_note_work(op, a.m->incident_id, call->by);
        enlist(op, &a);
        wf_activity_note(op, wf_incident_number(a.m->incident_id), call->by);
    }
    if (call->teams)
        wf_team_pages_begin(op, a.m, call->teams);
    wf_alert_call(op, &a, call->by, c);
    op->work++;
    return a.m;
}

void wf_muster_move_call(struct wf_op *op, struct wf_alert *call, const Wf__Incident *inc)
{
    wf_mark_set(&op->s->db, WF_MARK_CALLS, call->m->incident_id, call->m->id, 0);
    call->m->incident_id = inc->id;
    enlist(op, call);
    wf_alert_go_on(op, call);
}

void wf_muster_dismiss(struct wf_op *op, int64_t call, const Wf__Actor *by, const char *why)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_alert a;

    if (wf_alert_load(op, call, &a) && !a.service && a.m->state != WF__ALERT_STATE__RESOLVED)
        wf_alert_end(op, &a, by, why);
    op->work++;
    wf_arena_back(op->arena, mark);
}

bool wf_muster_dismiss_all(struct wf_op *op, const Wf__Incident *inc)
{
    const char *why = wf_arena_printf(op->arena, "%s is resolved", inc->id);
    int64_t all[WF_LINKED_MAX];
    size_t n = listed(&op->s->db, WF_MARK_CALLS, inc->id, all);
    bool has_older = n == WF_LINKED_MAX && wf_has_schema(op, WF_SCHEMA_9);

    while (n > 0 && op->s->people < WF_ENTRY_PEOPLE)
        wf_muster_dismiss(op, all[--n], &wf_the_pager, why);
    for (int64_t call = 0;
         has_older && (call = wf_muster_next_open_call(&op->s->db, inc->id, call)) != 0;) {
        if (op->s->people >= WF_ENTRY_PEOPLE)
            return false;
        wf_muster_dismiss(op, call, &wf_the_pager, why);
    }
    return n == 0;
}

// --- alerts -------------------------------------------------------------------------------------

bool wf_check_takes_alerts(struct wf_op *op, const Wf__Incident *inc)
{
    return wf_need_real(op, inc, "have a real alert") && wf_need_open(op, inc, "give it an alert");
}

const Wf__Incident *wf_need_open_incident(struct wf_op *op, const char *id)
{
    const Wf__Incident *inc = wf_incident_load(op, id);

    return inc && wf_check_takes_alerts(op, inc) ? inc : NULL;
}

void wf_muster_tie(struct wf_op *op, struct wf_alert *a, const Wf__Incident *inc)
{
    if (strcmp(a->m->incident_id, inc->id) == 0)
        return;
    wf_mark_set(&op->s->db, WF_MARK_ALERTS, a->m->incident_id, a->m->id, 0);
    a->m->incident_id = inc->id;
    enlist(op, a);
    wf_commander_invite_askers(op, wf_alert_number(a->m->commander_call_id),
                               wf_incident_number(inc->id));
    wf_alert_say(
        op, a, op->actor, WF__PAGER_ACTION__LINKED,
        wf_arena_printf(op->arena, "%s attached %s to %s", op->display, a->m->id, inc->id));
    wf_note_append(op, wf_incident_number(inc->id),
                   wf_arena_printf(op->arena, "%s of %s belongs to this: %s", a->m->id,
                                   a->m->service,
                                   wf_arena_cut(op->arena, a->m->signal->summary, SUMMARY_SHOWN)));
    wf_alert_go_on(op, a);
}

void wf_muster_inherit(struct wf_op *op, struct wf_alert *a, const Wf__Alert *from)
{
    const char *own = a->m->incident_id;

    if (!*from->incident_id || wf_muster_incident(op, a))
        return;
    a->m->incident_id = from->incident_id;
    if (wf_muster_incident(op, a))
        enlist(op, a);
    else
        a->m->incident_id = own;
}

const Wf__Incident *wf_muster_incident(struct wf_op *op, const struct wf_alert *a)
{
    enum { MERGES_FOLLOWED = 8 };
    const char *id = a->m->incident_id;

    for (int i = 0; *id && i <= MERGES_FOLLOWED; i++) {
        const Wf__Incident *inc =
            wf_incident_read(&op->s->db, op->arena, wf_incident_number(id), false);
        if (inc && !inc->resolved_at) {
            wf_mark_set(&op->s->db, WF_MARK_COMMANDED, id, a->m->id, a->number);
            return inc;
        }
        id = inc ? inc->duplicate_of : "";
    }
    return NULL;
}

void wf_muster_attach(struct wf_op *op, const Wf__AttachAlertRequest *r)
{
    const Wf__Incident *inc = wf_need_open_incident(op, r->incident_id);
    struct wf_alert a;

    if (!inc || !wf_need_live_alert(op, r->alert_id, &a) ||
        !wf_need_unrestricted(op, &a, op->actor, "attach"))
        return;
    wf_muster_tie(op, &a, inc);
    WF_ANSWER(op, Wf__AttachAlertResponse, wf__attach_alert_response__init)->alert = a.m;
}

void wf_muster_fill_facts(struct wf_arena *a, Wf__Alert *m, Wf__Incident *inc)
{
    if (inc->title[0] == '\0')
        inc->title = wf_signal_line(a, m->signal->summary, WF_TITLE_MAX);
    if (inc->severity == 0 && m->signal->severity == WF__ALERT_SEVERITY__CRITICAL)
        inc->severity = WF__SEVERITY__SEV1;
    if (inc->severity == 0 && m->signal->severity == WF__ALERT_SEVERITY__ERROR)
        inc->severity = WF__SEVERITY__SEV2;
    if (inc->n_services == 0) {
        inc->services = &m->service;
        inc->n_services = 1;
    }
}

bool wf_muster_declaring(struct wf_op *op, const char *alert, Wf__Incident *inc, struct wf_alert *a)
{
    struct wf_err why;

    // A token that is only for incidents must not acknowledge alerts.
    if (wf_check_call(op->who, WF_METHOD_PATH(Alert, AttachAlert), WF__ROLE__RESPONDER, &why) !=
        WF_OK)
        return wf_refuse_err(op, &why);
    const Wf__Alert *request = wf_alert_read(&op->s->db, op->arena, wf_alert_number(alert));
    // A request for a commander stands for its alert.
    if (request && request->for_commander && *request->requested_by && request->worded_from &&
        *request->worded_from->id)
        alert = request->worded_from->id;
    if (!wf_need_live_alert(op, alert, a))
        return false;
    const Wf__Incident *has =
        wf_incident_read(&op->s->db, op->arena, wf_incident_number(a->m->incident_id), false);
    if (has && !has->resolved_at)
        return wf_refuse_holder(op, WF_ALREADY_EXISTS, WF_WHY_HAS_INCIDENT, has->commander,
                                has->command_epoch,
                                "%s belongs to %s already, which %s commands: watchfire brief %s",
                                alert, has->id, wf_display_name(op, has->commander), has->id);
    if (!wf_need_unrestricted(op, a, op->actor, "declare an incident from"))
        return false;
    wf_muster_fill_facts(op->arena, a->m, inc);
    return true;
}

// Chooses the people to whom somebody has escalated or reassigned the alert, and who have not responded.
// The declaration's acknowledgement would send them away. A declarer who is one of them speaks for all.
static void choose_wanted(struct wf_op *op, const Wf__Alert *m, struct wf_chosen *c)
{
    const Wf__PagedPerson *own = wf_alert_person(m, op->actor->name);

    if (!wf_has_schema(op, WF_SCHEMA_4) || m->escalated_seq == 0 ||
        m->state != WF__ALERT_STATE__TRIGGERED || m->urgency != WF__URGENCY__HIGH ||
        (own && own->rules_done_at))
        return;
    for (size_t i = 0; i < m->n_people; i++)
        if (wf_person_is(m->people[i], WF_PERSON_REACHED) && !m->people[i]->needed)
            wf_choose(op->arena, c, &m->people[i]->user, 1,
                      WF_PAGE_REASON(op->arena, NAMED, .requested_by = op->actor->name));
}

void wf_muster_declared(struct wf_op *op, const Wf__Incident *inc, struct wf_alert *a)
{
    struct wf_muster_call call = {.by = op->actor, .whose = inc->id, .incident = inc};
    struct wf_chosen wanted = {0};

    if (wf_is(op, inc->commander)) {
        choose_wanted(op, a->m, &wanted);
        if (wf_alert_answer(op, a, op->actor, WF__ANSWER__ACKNOWLEDGE, 0))
            wf_quiet_put(op, a, op->actor, NULL);
    }
    wf_muster_tie(op, a, inc);
    if (wanted.n == 0)
        return;
    call.summary = wf_arena_printf(op->arena, "Join %s: %s", inc->id, inc->title);
    wf_muster_call(op, &call, &wanted);
    if (wf_is_private(
            inc)) // they are not admitted, because anybody can reassign an alert to themselves
        wf_note_append(op, wf_incident_number(inc->id),
                       "The people whom the alert was paging were asked to join. Add them as "
                       "members, so that they can read this incident.");
}

// --- the brief ----------------------------------------------------------------------------------

// Adds the channels on which a message of the request has left for each person from `from` on.
static void add_notified(struct wf_db *db, struct wf_arena *a, const Wf__Alert *call, size_t from,
                         Wf__GetBriefResponse *b, int *budget)
{
    enum { CHANNELS_SHOWN = 8 };
    Wf__ResponderNotification *of[WF_PAGED_MAX] = {0};
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc, at FROM told CROSS JOIN pages ON id = page WHERE alert = ? ORDER BY page",
        "i", wf_alert_number(call->id));

    while (--*budget > 0 && wf_db_next(db, q)) {
        const Wf__Page *page = wf_row_doc(db, a, &wf__page__descriptor, q);
        size_t i = from, k = 0;
        while (page && i < b->n_called && strcmp(b->called[i]->user, page->user) != 0)
            i++;
        if (!page || i == b->n_called || b->called[i]->answer || !wf_way_left(page))
            continue;
        if (!of[i]) {
            of[i] = b->notified[b->n_notified++] =
                WF_NEW(a, Wf__ResponderNotification, wf__responder_notification__init);
            of[i]->user = page->user;
            of[i]->notified_at = wf_arena_time(a, sqlite3_column_int64(q, 1));
            of[i]->channels = wf_arena_calloc(a, CHANNELS_SHOWN, sizeof *of[i]->channels);
        }
        while (k < of[i]->n_channels && of[i]->channels[k] != page->channel)
            k++;
        if (k == of[i]->n_channels && k < CHANNELS_SHOWN)
            of[i]->channels[of[i]->n_channels++] = page->channel;
    }
    wf_db_done(q);
}

static void add_called(struct wf_db *db, struct wf_arena *a, Wf__Alert *call,
                       Wf__GetBriefResponse *b, int *budget)
{
    const char *why = wf_arena_printf(a, "%s: %s", call->id,
                                      wf_arena_cut(a, call->signal->summary, SUMMARY_SHOWN));

    wf_not_notified_fill(db, a, call, budget);
    for (size_t i = 0; i < call->n_people && b->n_called < WF_PAGED_MAX; i++) {
        Wf__PagedPerson *p = call->people[i];
        size_t k = 0;
        while (k < b->n_called && strcmp(b->called[k]->user, p->user) != 0)
            k++;
        // Nobody waits for an answer to a call that has ended, or for somebody who was stood down.
        if (k < b->n_called || p->answer == WF__ANSWER__RESOLVE || p->relieved ||
            (call->resolved_at && !p->answer))
            continue;
        p->why = why;
        p->reason = NULL;
        if (!p->unreachable && wf_alert_fate(db, a, call, p, 0) == WF_FATE_FAILED)
            wf_person_apply(p, WF_PERSON_ON_UNREACHABLE);
        b->called[b->n_called++] = p;
    }
}

void wf_muster_brief(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                     Wf__GetBriefResponse *b)
{
    const char *id = wf_arena_printf(a, "INC-%llu", (unsigned long long)incident);
    int64_t all[WF_LINKED_MAX];
    size_t n = listed(db, WF_MARK_CALLS, id, all);
    int budget = WF_NOT_NOTIFIED_ROWS, pages = WF_NOT_NOTIFIED_ROWS;
    Wf__Alert *m;

    b->called = wf_arena_alloc(a, WF_PAGED_MAX * sizeof *b->called);
    b->notified = wf_arena_alloc(a, WF_PAGED_MAX * sizeof *b->notified);
    for (size_t i = 0; i < n && b->n_called < WF_PAGED_MAX; i++) {
        size_t from = b->n_called;
        if ((m = wf_alert_read(db, a, all[i])))
            add_called(db, a, m, b, &budget);
        if (b->n_called > from && !m->resolved_at)
            add_notified(db, a, m, from, b, &pages);
    }
    n = listed(db, WF_MARK_ALERTS, id, all);
    b->alerts = wf_arena_alloc(a, WF_LINKED_MAX * sizeof *b->alerts);
    for (size_t i = 0; i < n; i++) {
        if (!(m = wf_alert_read(db, a, all[i])))
            continue;
        wf_alert_fill_unknown(db, a, m);
        m->n_people = m->signal->n_labels = 0;
        m->signal->details = "";
        if (m->latest)
            m->latest->details = "";
        b->alerts[b->n_alerts++] = m;
    }
}
