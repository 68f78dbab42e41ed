// SPDX-License-Identifier: Apache-2.0
#include "state/outages/causes.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/alerts.h"
#include "domain/pager/match/matcher.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/due.h"
#include "state/core/resources/things.h"
#include "state/escalation/primary_step.h"
#include "state/hotlines/calls.h"
#include "state/incident/incident.h"
#include "state/outages/cause_tables.h"
#include "state/outages/dependencies.h"
#include "state/outages/leaders.h"
#include "state/outages/place_holds.h"
#include "state/outages/planned_causes.h"
#include "state/outbox/waking.h"
#include "state/responders/muster.h"
#include "state/services/restriction.h"

// Causes of one service. If more come first and hold nothing, the alert pages.
enum { TRIED_MAX = 10 };

// The search for one alert's cause.
struct search {
    struct wf_case *c;
    int64_t alert; // 0 in a forecast
    wf_unix_ms opened;
    bool paging;
    bool has_places; // the schema is 10 or later
    struct wf_place place;
    struct wf_dependencies dependencies;
    // While the alert waits: the causes that have held it, the current one first.
    struct wf_cause earlier[TRIED_MAX];
    size_t n_earlier;
    bool widespread; // a cause that has held it has had symptoms in another service
    struct wf_cause_match *best;
    size_t best_rank;
};

// --- 1. Match -----------------------------------------------------------------------------------
//
// An alert is a symptom if its service depends on the cause's, it is no more severe, it opened within 15 minutes of the
// cause's opening or worsening, and both have the same values for the labels in inhibit_equal. From schema 10, they must
// not differ in their environment, nor, without inhibit_equal, in their place.

bool wf_is_ordinary_alert(struct wf_db *db, const Wf__Signal *signal, const Wf__Alert *alert)
{
    return !signal->test && !wf_is_hotline_alert(db, signal) &&
           !(alert && (alert->kind || alert->drill || !*alert->service));
}

bool wf_can_be_cause(struct wf_op *op, const Wf__Alert *m)
{
    return m->urgency == WF__URGENCY__HIGH && wf_is_ordinary_alert(&op->s->db, m->signal, m) &&
           wf_may_stand_in(op, m);
}

int64_t wf_cause_labels(struct wf_db *db, const Wf__Service *of_cause, const char *service,
                        const Wf__Signal *signal)
{
    uint8_t hash[WF_HASH_SIZE];
    struct wf_hash h;

    if (of_cause->n_inhibit_equal == 0)
        return 0;
    bool has_places = wf_schema_version(db) >= WF_SCHEMA_10, missing = false;
    wf_hash_init(&h);
    for (size_t i = 0; i < of_cause->n_inhibit_equal; i++) {
        const char *name = of_cause->inhibit_equal[i];
        if (has_places && wf_place_part_of(name) == WF_PLACE_ENVIRONMENT) {
            // The values are compared in any case, whatever their spelling.
            wf_hash_update(&h, wf_place_label(signal, WF_PLACE_ENVIRONMENT) ? "1" : "0", 1);
            continue;
        }
        missing |= !*wf_label_of(service, signal, name) || wf_label_is_cut(signal, name);
        wf_hash_labels(&h, service, signal, &name, 1);
    }
    wf_hash_final(&h, hash);
    if (missing)
        return -1;
    struct wf_reader r = wf_reader_of(hash, sizeof hash);
    return (int64_t)(wf_get_u64(&r) >> 1 | 1);
}

// Planned work may break a dependent at any time.
static bool began_together(const struct wf_cause *cause, wf_unix_ms opened)
{
    return (cause->planned && opened >= cause->opened_at) ||
           llabs(opened - cause->opened_at) <= WF_CAUSE_WINDOW_MS ||
           llabs(opened - cause->began_at) <= WF_CAUSE_WINDOW_MS;
}

static bool has_same_labels(const struct wf_case *c, const struct wf_cause *cause,
                            const Wf__Service *of_cause)
{
    return of_cause && cause->labels != -1 &&
           cause->labels == wf_cause_labels(c->db, of_cause, c->service->name, c->signal);
}

// Everything but the time.
static bool is_symptom_of(const struct search *s, const struct wf_cause *cause)
{
    size_t i = wf_dependency_index(&s->dependencies, cause->service);

    return i > 0 && cause->severity <= s->c->signal->severity &&
           has_same_labels(s->c, cause, s->dependencies.service[i]) &&
           wf_place_difference(&cause->place, &s->place, cause->labels != 0) == WF_PLACE_PARTS;
}

bool wf_symptom_has_moved(struct wf_op *op, const struct wf_alert *a, Wf__Signal *repeat)
{
    const Wf__Signal *first = a->m->signal;

    if (wf_cause_of_hold(a->m->hold) == 0 || !wf_has_schema(op, WF_SCHEMA_10))
        return false;
    const struct wf_place was = wf_place_of(first), is = wf_place_of(repeat);
    if (memcmp(&was, &is, sizeof was) == 0)
        return false;
    repeat->severity = first->severity;
    repeat->ticket = first->ticket;
    return true;
}

// A cause in shadow mode holds only alerts in shadow mode, and an outsider's alert holds none of a restricted team.
static bool may_hold(const struct wf_case *c, const struct wf_cause *cause)
{
    return (!cause->shadow || c->service->shadow) &&
           wf_may_suppress(c->db, c->arena, cause->alert, c->service, c->alert);
}

// --- 2. Somebody is awake -----------------------------------------------------------------------
//
// A cause holds its symptoms while its page is being sent, for 10 minutes after that page has arrived, and for 30 minutes
// after a person's answer or the last action of its incident's commander.

static bool is_answered(struct wf_op *op, const Wf__Alert *m)
{
    return m->shadow || wf_acknowledged_in_primary(op, m) ||
           (m->state == WF__ALERT_STATE__ACKNOWLEDGED && wf_alert_person(m, m->acknowledged_by));
}

// A time that is still to come is from before the cluster's time was set back.
static wf_unix_ms later(const struct wf_op *op, wf_unix_ms at, const Google__Protobuf__Timestamp *t)
{
    return t && wf_timestamp_ms(t) <= op->time ? MAX(at, wf_timestamp_ms(t)) : at;
}

static void note_activity(struct wf_op *op, const struct wf_alert *a, struct wf_cause *cause)
{
    const Wf__PagedPerson *p = wf_alert_person(a->m, a->m->acknowledged_by);
    const Wf__Incident *inc = wf_muster_incident(op, a);

    if (p)
        cause->active_at = later(op, cause->active_at, p->answered_at);
    else if (cause->phase == WF_CAUSE_PAGING) // the primary pager has just reported an answer
        cause->active_at = op->time;
    else
        cause->active_at = later(op, cause->active_at, a->m->acknowledged_at);
    if (inc && wf_incident_is_commanded(op, inc))
        cause->active_at = later(op, cause->active_at, inc->commander_active_at);
    cause->incident = inc ? (int64_t)wf_incident_number(inc->id) : 0;
}

bool wf_cause_is_neglected(struct wf_op *op, const struct wf_alert *a)
{
    struct wf_cause cause;

    if (!wf_causes_exist(op) || !wf_cause_read(&op->s->db, op->arena, a->number, &cause) ||
        cause.shadow || cause.phase != WF_CAUSE_ANSWERED || !wf_has_symptoms(&op->s->db, a->number))
        return false;
    note_activity(op, a, &cause);
    return op->time >= cause.active_at + WF_CAUSE_ANSWERED_MS;
}

// Returns when the acknowledgement expires if nobody acts again, or INT64_MAX.
static wf_unix_ms expiry_of(const struct wf_op *op, const Wf__Alert *m, wf_unix_ms silent_at)
{
    // From then on it is a planned cause, whose planner is asked.
    if (m->ack_hold && m->ack_hold->kind == WF__HOLD_KIND__MAINTENANCE && m->ack_ends_at &&
        wf_has_schema(op, WF_SCHEMA_10))
        return wf_timestamp_ms(m->ack_ends_at);
    if (m->ack_hold && m->ack_hold->kind == WF__HOLD_KIND__INCIDENT)
        return MAX(silent_at, wf_timestamp_ms(m->ack_ends_at));
    return m->ack_ends_at && !m->ack_hold ? wf_timestamp_ms(m->ack_ends_at) : INT64_MAX;
}

static void follow_answer(struct wf_op *op, const struct wf_alert *a, struct wf_cause *cause)
{
    note_activity(op, a, cause);
    cause->phase = WF_CAUSE_ANSWERED;
    cause->until = cause->expected = cause->active_at + WF_CAUSE_ANSWERED_MS;
    if (cause->shadow) { // nobody can answer it
        cause->until = cause->expected = cause->began_at + WF_SYMPTOM_MAX_MS;
        return;
    }
    // An acknowledgement that expires pages its owner before any symptom pages, even if it was stored a moment late.
    wf_unix_ms expiry = expiry_of(op, a->m, cause->until);
    if (expiry > cause->until + WF_CAUSE_SENDING_MS)
        return;
    struct wf_ways ways = wf_ways_of(&op->s->db, op->arena, a->m->acknowledged_by);
    bool wakes = ways.loudest == WF_BY_PHONE && ways.waking == WF_WAKING_PRESENT;
    cause->until = MAX(cause->until, expiry);
    cause->expected = expiry + (wakes ? WF_CAUSE_WOKEN_MS : 0);
}

static int64_t paged_alert(const struct wf_cause *cause)
{
    return cause->planned ? cause->request : cause->alert;
}

// The stored row does not learn of a page's arrival until its alert is stored again.
static void follow_pages(struct wf_db *db, struct wf_arena *a, struct wf_cause *cause,
                         wf_unix_ms now)
{
    if (cause->woken_at == 0)
        cause->woken_at = wf_alert_woke_at(db, a, paged_alert(cause), cause->paging_at, now);
    if (cause->woken_at != 0)
        cause->until = cause->expected = cause->woken_at + WF_CAUSE_WOKEN_MS;
}

static void follow_sending(struct wf_op *op, struct wf_cause *cause)
{
    follow_pages(&op->s->db, op->arena, cause, op->time);
    if (cause->woken_at != 0 || !wf_alert_is_waking(&op->s->db, paged_alert(cause)))
        return;
    if (cause->sending_at == 0)
        cause->sending_at = op->time;
    cause->until = cause->sending_at + WF_CAUSE_SENDING_MS;
    cause->expected = cause->sending_at + WF_CAUSE_WOKEN_MS;
}

// Only a worsening or the end of an answer restarts the ten minutes. Further steps and repeats do not.
static void follow_paging(struct wf_op *op, const struct wf_alert *a, struct wf_cause *cause,
                          const struct wf_cause *before)
{
    struct wf_db *db = &op->s->db;

    if (before->phase != WF_CAUSE_PAGING || before->planned ||
        cause->began_at != before->began_at) {
        wf_unix_ms restarted = wf_mark(db, WF_MARK_RESTARTED, wf_due_id(op, a->number), "");
        cause->paging_at = MIN(op->time, MAX(MAX(cause->began_at, restarted), cause->active_at));
        cause->sending_at = cause->woken_at = 0;
    }
    cause->phase = WF_CAUSE_PAGING;
    cause->until = cause->expected = 0;
    if (wf_at_primary_step(op, a->m)) { // the primary pager wakes somebody
        cause->until = cause->expected = cause->paging_at + WF_CAUSE_WOKEN_MS;
        return;
    }
    follow_sending(op, cause);
}

// A first symptom waits for the request to the planner, which the cause's timer makes once that symptom is stored.
static void expect_request(const struct search *s, struct wf_cause *cause)
{
    const struct wf_case *c = s->c;
    const Google__Protobuf__Duration *wait = c->service->wait_before_paging;
    wf_unix_ms asked = c->alert ? c->at : s->opened + (wait ? wf_duration_ms(wait) : 0);

    cause->until = asked + WF_CAUSE_SENDING_MS;
    cause->expected = asked + WF_CAUSE_WOKEN_MS;
}

// After a stall, a symptom's timer can come before its cause's, which may page the owner. That timer looks at the symptoms.
static bool is_awake(const struct search *s, const struct wf_cause *cause)
{
    const struct wf_case *c = s->c;

    if (!c->alert) // a forecast
        return s->opened < cause->until && c->at < cause->expected;
    if (c->at < cause->until)
        return true;
    return cause->phase == WF_CAUSE_ANSWERED && s->n_earlier > 0 &&
           cause->alert == s->earlier[0].alert && wf_cause_is_due(c->db, cause->alert, c->at);
}

// The symptoms of a single service may be a coincidence, unless a person has said that they are not.
static wf_unix_ms limit_of(const struct search *s, const struct wf_cause *cause, bool named)
{
    const Wf__Service *service = s->c->service;
    wf_unix_ms since =
        wf_cause_is_place(cause->alert) ? MAX(s->opened, cause->began_at) : s->opened;

    if (service->inhibit_for)
        return since + wf_duration_ms(service->inhibit_for);
    bool widespread = named || cause->planned || cause->extended_at != 0 || s->widespread ||
                      wf_has_symptoms_beside(s->c->db, cause->alert, service->name);
    return since + (widespread ? WF_SYMPTOM_MAX_MS : WF_LONE_SYMPTOM_MS);
}

// --- 3. Late cause ------------------------------------------------------------------------------
//
// Once a person answers or names the cause, symptoms that already page stop, and their acknowledgements do not expire.

static bool stops_pages(const struct wf_cause *cause, bool named)
{
    return cause->phase == WF_CAUSE_ANSWERED || wf_cause_has_grace(cause) ||
           (named && cause->phase == WF_CAUSE_PAGING);
}

static Wf__Hold *hold_of(struct wf_case *c, const struct wf_cause *cause, wf_unix_ms ends)
{
    struct wf_place_hold place;

    if (!wf_place_hold_read(c->db, c->arena, cause->alert, &place))
        return wf_hold_new(c, WF__HOLD_KIND__DEPENDENCY, cause->service, cause->alert, ends);
    Wf__Hold *h = wf_hold_new(c, WF__HOLD_KIND__DEPENDENCY, place.m->incident_id, 0, ends);
    h->place_hold_id = place.m->id;
    h->cause = wf_arena_printf(c->arena, "the outage of %s", place.m->place);
    return h;
}

Wf__Hold *wf_cause_hold_late(struct wf_op *op, const struct wf_alert *a)
{
    const Wf__Alert *m = a->m;
    Wf__Service service = *a->service;
    struct wf_case c = {&op->s->db, op->arena,        &service,  m->signal,
                        op->time,   WF_SILENCE_STEPS, .alert = m};
    struct wf_cause_match found;

    // An alert of low urgency has sent its only message.
    if (!wf_has_causes(op) || m->urgency != WF__URGENCY__HIGH)
        return NULL;
    service.shadow = m->shadow;
    bool paging = wf_symptom_cause(c.db, a->number) == 0;
    if (paging && op->s->alone) // the other servers may know that the answer has ended
        return NULL;
    bool held = wf_cause_find(&c, wf_timestamp_ms(m->triggered_at), m->urgency, paging, &found);
    wf_holds_count(op, WF_SILENCE_STEPS - c.steps);
    return held ? hold_of(&c, &found.cause, found.review_at) : NULL;
}

// --- 4. Recovery --------------------------------------------------------------------------------
//
// The holds of an answered cause last 10 more minutes, and those of an unanswered cause only for its remaining time.
// A later alert of its service takes the symptoms over. A merged cause counts as ended.

static void follow_end(struct wf_op *op, const Wf__Alert *m, struct wf_cause *cause)
{
    if (cause->phase == WF_CAUSE_ENDED)
        return;
    if (cause->phase == WF_CAUSE_PAGING)
        follow_pages(&op->s->db, op->arena, cause, op->time);
    const Wf__PagedPerson *p = wf_alert_person(m, m->resolved_by);
    bool answered = cause->phase == WF_CAUSE_ANSWERED || *m->merged_into ||
                    (p && p->answer == WF__ANSWER__RESOLVE);
    cause->ended_at = m->resolved_at ? MIN(op->time, wf_timestamp_ms(m->resolved_at)) : op->time;
    if (cause->phase == WF_CAUSE_PAGING && cause->paging_at > cause->ended_at) {
        // A spool has reported the end late. Only an earlier answer counts.
        answered = true;
        cause->until = cause->active_at + WF_CAUSE_ANSWERED_MS;
    }
    cause->phase = WF_CAUSE_ENDED;
    if (answered && cause->until >= cause->ended_at) {
        cause->active_at = cause->ended_at;
        cause->until = cause->ended_at + WF_CAUSE_GRACE_MS;
    }
    cause->expected = cause->until;
}

bool wf_cause_has_grace(const struct wf_cause *cause)
{
    return cause->phase == WF_CAUSE_ENDED && cause->active_at >= cause->ended_at;
}

// After a lost quorum that may be long ago. The page then waits for the spools, which may have an answer or the same page.
wf_unix_ms wf_cause_hold_ended(struct wf_op *op, const struct wf_alert *a, const Wf__Hold *was)
{
    wf_unix_ms ended = MIN(op->time, wf_timestamp_ms(was->ends_at));
    struct wf_cause cause;

    if (wf_causes_exist(op) &&
        wf_cause_read(&op->s->db, op->arena, wf_symptom_cause(&op->s->db, a->number), &cause) &&
        cause.until != 0)
        ended = MIN(ended, cause.until);
    return ended;
}

static bool takes_over(const struct search *s, const struct wf_cause *cause)
{
    for (size_t i = 0; i < s->n_earlier; i++)
        if (s->earlier[i].phase == WF_CAUSE_ENDED && cause->alert > s->earlier[i].alert &&
            strcmp(cause->service, s->earlier[i].service) == 0)
            return true;
    return false;
}

// --- 5. Way out ---------------------------------------------------------------------------------
//
// Escalating, reassigning, moving, unacknowledging or worsening a symptom releases it for good (wf_symptom_release()).
// If that happened before the alert waited, only a person who names its cause afterwards can hold it.

static bool must_page(const Wf__Alert *m, const struct wf_cause *cause,
                      const struct wf_named_cause *naming)
{
    if (!m)
        return false;
    if (naming)
        return m->escalated_seq > naming->seq || wf_timestamp_ms(m->worsened_at) > naming->at;
    return m->escalated_seq != 0 || m->moved ||
           (m->worsened_at && wf_timestamp_ms(m->worsened_at) >= cause->opened_at);
}

const char *wf_way_out_fault(struct wf_case *c, const struct wf_named_cause *naming)
{
    static const Wf__Alert unopened = WF__ALERT__INIT;

    if (c->alert && (wf_symptom_is_released(c->db, wf_alert_number(c->alert->id)) ||
                     must_page(c->alert, NULL, naming)))
        return "was told to page, or got worse";
    const char *team = *naming->user
                           ? wf_restricted_by(c->db, c->arena, c->service,
                                              c->alert ? c->alert : &unopened, naming->user)
                           : NULL;
    return team ? wf_arena_printf(c->arena, "is restricted by the team %s", team) : NULL;
}

// --- 6. Naming the cause ------------------------------------------------------------------------
//
// A person makes services depend on one alert, without the tests of severity and of a single service. From schema 10,
// that holds only the environments and places of the alerts that the person has chosen.

const char *wf_naming_fault(struct wf_case *c, const struct wf_cause *cause,
                            const struct wf_named_cause *naming, wf_unix_ms opened)
{
    const Wf__Service *of_cause =
        (void *)wf_thing_find(c->db, c->arena, &wf_kind_service, cause->service);
    struct wf_dependencies needed;

    if (!of_cause || !wf_is_ordinary_alert(c->db, c->signal, c->alert))
        return "never waits for another alert";
    if (strcmp(c->service->name, cause->service) == 0)
        return "belongs to the cause's own service";
    wf_dependencies_of(c->db, c->arena, of_cause, &needed);
    c->steps -= (int64_t)needed.n * 4 * WF_ROW_STEPS;
    if (wf_dependency_index(&needed, c->service->name) > 0)
        return wf_arena_printf(c->arena, "may be the real cause, because %s depends on %s",
                               cause->service, c->service->name);
    if (!began_together(cause, opened))
        return "did not open within 15 minutes of the cause";
    if (!has_same_labels(c, cause, of_cause))
        return wf_arena_printf(c->arena, "differs from the cause in a label that %s compares",
                               cause->service);
    const char *fault = wf_way_out_fault(c, naming);
    return fault || may_hold(c, cause) ? fault : "is restricted, or the cause is in shadow mode";
}

struct wf_naming_doubt wf_naming_doubt(struct wf_case *c, const struct wf_cause *cause)
{
    const struct wf_place place = wf_place_of(c->signal);
    enum wf_place_part part = wf_place_difference(&cause->place, &place, cause->labels != 0);
    struct wf_naming_doubt doubt = {
        .outlasted = wf_has_outlasted_cause(c->db, wf_alert_number(c->alert->id), cause->alert)};
    struct wf_dependencies needed;

    if (part == WF_PLACE_PARTS) {
        doubt.reason = doubt.outlasted ? "has outlasted an earlier cause" : NULL;
        return doubt;
    }
    const Wf__Label *label = wf_place_label(c->signal, part);
    doubt.reason = label ? wf_arena_printf(c->arena, "is in another %s than the cause",
                                           part == WF_PLACE_ENVIRONMENT ? "environment" : "place")
                         : "may be in another environment than the cause";
    wf_dependencies_of(c->db, c->arena, c->service, &needed);
    doubt.kept_apart = wf_dependency_index(&needed, cause->service) > 0 &&
                       cause->severity <= c->signal->severity && !must_page(c->alert, cause, NULL);
    return doubt;
}

bool wf_naming_takes(struct wf_db *db, const Wf__Alert *m, const struct wf_cause *cause,
                     bool insists)
{
    int64_t number = wf_alert_number(m->id);

    return !m->shadow && !(m->hold && wf_hold_is_planned(m->hold)) &&
           began_together(cause, wf_timestamp_ms(m->triggered_at)) &&
           !wf_symptom_is_released(db, number) &&
           (insists || !wf_has_outlasted_cause(db, number, cause->alert));
}

// --- the rules together -------------------------------------------------------------------------

struct wf_cause wf_cause_proposed(struct wf_db *db, const Wf__Service *service, const Wf__Alert *m)
{
    wf_unix_ms opened = wf_timestamp_ms(m->triggered_at);

    return (struct wf_cause){.alert = wf_alert_number(m->id),
                             .service = m->service,
                             .labels = wf_cause_labels(db, service, m->service, m->signal),
                             .severity = m->signal->severity,
                             .shadow = m->shadow,
                             .opened_at = opened,
                             .began_at = MAX(opened, wf_timestamp_ms(m->worsened_at)),
                             .place = wf_place_of(m->signal),
                             .planned = wf_planned_hold(m) != NULL};
}

struct wf_cause wf_cause_update(struct wf_op *op, const struct wf_alert *a,
                                const struct wf_cause *before)
{
    const Wf__Alert *m = a->m;
    struct wf_cause cause = *before;

    cause.alert = a->number;
    cause.service = m->service;
    cause.labels = wf_cause_labels(&op->s->db, a->service, m->service, m->signal);
    cause.severity = m->signal->severity;
    cause.shadow = m->shadow;
    cause.opened_at = later(op, cause.opened_at, m->triggered_at);
    cause.began_at = later(op, MAX(cause.began_at, cause.opened_at), m->worsened_at);
    if (wf_has_schema(op, WF_SCHEMA_10))
        cause.place = wf_place_of(m->signal);
    bool ended = m->state == WF__ALERT_STATE__RESOLVED || *m->merged_into;
    bool planned = wf_has_schema(op, WF_SCHEMA_10) && wf_planned_hold(m);
    bool idle = !wf_can_be_cause(op, m) || (wf_suppression(op, m) && !planned);
    if (idle || (!planned && !ended)) {
        cause.planned = false;
        cause.request = 0;
    }
    if (idle) {
        cause.phase = WF_CAUSE_IDLE;
        cause.until = cause.expected = 0;
    } else if (ended) {
        follow_end(op, m, &cause);
    } else if (planned) {
        if (wf_planned_follow(op, m, &cause))
            follow_sending(op, &cause);
    } else if (is_answered(op, m)) {
        follow_answer(op, a, &cause);
    } else {
        follow_paging(op, a, &cause, before);
    }
    return cause;
}

// An open cause comes before an ended one. Then come places, named causes, answered causes, and those of deeper dependencies.
// Among equals the first that is offered wins: the current cause, or the one that was named last.
static size_t rank_of(const struct search *s, const struct wf_cause *cause, bool named)
{
    enum { ANSWERED = 1 << 8, NAMED = 1 << 9, PLACE = 1 << 10, OPEN = 1 << 11 };
    size_t rank = cause->phase != WF_CAUSE_ENDED ? OPEN : 0;

    if (named)
        return rank + (wf_cause_is_place(cause->alert) ? PLACE : NAMED);
    return rank + (cause->phase == WF_CAUSE_ANSWERED ? ANSWERED : 0) +
           wf_dependency_index(&s->dependencies, cause->service);
}

// Considers the cause, and returns whether it holds the alert now.
static bool offer(struct search *s, struct wf_cause *cause, bool named)
{
    struct wf_case *c = s->c;
    struct wf_cause_match *best = s->best;

    if (!s->paging && wf_planned_is_unasked(cause, c->alert ? c->at : s->opened))
        expect_request(s, cause);
    else if (cause->phase == WF_CAUSE_PAGING)
        follow_pages(c->db, c->arena, cause, c->at);
    wf_unix_ms limit = limit_of(s, cause, named);
    if (c->at >= limit || !is_awake(s, cause) || (s->paging && !stops_pages(cause, named)) ||
        (cause->phase == WF_CAUSE_ENDED && s->opened > cause->ended_at))
        return false;
    size_t rank = rank_of(s, cause, named);
    if (best->cause.alert == 0 || rank > s->best_rank) {
        best->cause = *cause;
        best->review_at = limit;
        s->best_rank = rank;
    }
    best->limit = MAX(best->limit, limit);
    best->pages_at = MAX(best->pages_at, MIN(limit, cause->expected));
    return true;
}

static bool offer_dependency(struct search *s, struct wf_cause *cause)
{
    s->c->steps -= 4 * WF_ROW_STEPS;
    return is_symptom_of(s, cause) && !must_page(s->c->alert, cause, NULL) &&
           may_hold(s->c, cause) && offer(s, cause, false);
}

static void search_service(struct search *s, const Wf__Service *service)
{
    struct wf_case *c = s->c;
    const struct wf_cause_filter wanted = {
        .service = service->name,
        .labels = wf_cause_labels(c->db, service, c->service->name, c->signal),
        .severity = c->signal->severity,
        .place = &s->place};
    struct wf_cause all[2 * TRIED_MAX];
    size_t n = wf_causes_of(c->db, c->arena, &wanted, s->opened - WF_CAUSE_WINDOW_MS, c->at, all,
                            TRIED_MAX);
    bool held = false;

    if (s->has_places && !c->without_maintenance)
        n += wf_planned_causes_of(c->db, c->arena, &wanted, all + n, TRIED_MAX);
    for (size_t i = 0; i < n; i++) // further causes matter only if they hold the alert for longer
        if ((!held || all[i].expected > s->best->pages_at) &&
            (began_together(&all[i], s->opened) || takes_over(s, &all[i])))
            held |= offer_dependency(s, &all[i]);
}

static void search_named(struct search *s)
{
    struct wf_case *c = s->c;
    struct wf_cause all[TRIED_MAX];
    struct wf_named_cause namings[TRIED_MAX];
    size_t n =
        wf_causes_named_for(c->db, c->arena, c->service->name,
                            s->has_places ? wf_place_key(&s->place) : 0, all, namings, TRIED_MAX);

    for (size_t i = 0; i < n; i++)
        if (!wf_naming_fault(c, &all[i], &namings[i], s->opened) &&
            (!s->has_places || namings[i].insists ||
             !wf_has_outlasted_cause(c->db, s->alert, all[i].alert)))
            offer(s, &all[i], true);
}

// The oldest hold comes first, so an alert stays with the hold that it has.
static void search_places(struct search *s)
{
    struct wf_case *c = s->c;
    struct wf_cause all[WF_PLACE_HOLDS_READ];
    size_t n = wf_place_causes(c->db, c->arena, all, WF_PLACE_HOLDS_READ);
    struct wf_place_hold hold;

    for (size_t i = 0; i < n; i++, c->steps -= 4 * WF_ROW_STEPS)
        if (wf_place_hold_read(c->db, c->arena, all[i].alert, &hold) &&
            wf_place_hold_matches(c, hold.m) && !wf_place_hold_fault(c, &hold) &&
            !wf_place_has_recovered_for(c, &all[i], s->opened))
            offer(s, &all[i], true);
}

bool wf_cause_find(struct wf_case *c, wf_unix_ms opened, Wf__Urgency urgency, bool paging,
                   struct wf_cause_match *out)
{
    struct search s = {.c = c, .opened = opened, .paging = paging, .best = out};

    *out = (struct wf_cause_match){0};
    s.alert = c->alert ? wf_alert_number(c->alert->id) : 0;
    // An alert from the future pages: the cluster's time was set back.
    if (c->at < opened || !wf_db_int(c->db, 0, "SELECT max(alert) FROM causes", "") ||
        !wf_is_ordinary_alert(c->db, c->signal, c->alert) || wf_symptom_is_released(c->db, s.alert))
        return false;
    s.has_places = wf_schema_version(c->db) >= WF_SCHEMA_10;
    if (s.has_places)
        s.place = wf_place_of(c->signal);
    wf_dependencies_of(c->db, c->arena, c->service, &s.dependencies);
    c->steps -= (int64_t)s.dependencies.n * 4 * WF_ROW_STEPS;
    s.n_earlier = wf_causes_that_held(c->db, c->arena, s.alert, s.earlier, TRIED_MAX);
    s.widespread = s.n_earlier > 0 && wf_waited_beside_others(c->db, s.alert, c->service->name);
    for (size_t i = 0; i < s.n_earlier; i++)
        offer_dependency(&s, &s.earlier[i]);
    search_named(&s);
    if (s.has_places && urgency == WF__URGENCY__HIGH)
        search_places(&s);
    for (size_t i = 1; i < s.dependencies.n; i++)
        if (s.dependencies.service[i])
            search_service(&s, s.dependencies.service[i]);
    return out->cause.alert != 0;
}

Wf__Hold *wf_cause_hold(struct wf_case *c, wf_unix_ms opened, Wf__Urgency urgency)
{
    struct wf_cause_match found;

    if (!wf_cause_find(c, opened, urgency, false, &found))
        return NULL;
    return hold_of(c, &found.cause, c->alert ? found.review_at : found.pages_at);
}
