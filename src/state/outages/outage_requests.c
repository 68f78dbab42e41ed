// SPDX-License-Identifier: Apache-2.0
#include "state/outages/outage_requests.h"

#include <glib.h>
#include <string.h>

#include "proto/time.h"
#include "state/alerts/alert_requests.h"
#include "state/alerts/ledger.h"
#include "state/auth/access.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/escalation/escalation_parts.h"
#include "state/incident/activity.h"
#include "state/incident/incident.h"
#include "state/outages/cause_facts.h"
#include "state/outages/cause_tables.h"
#include "state/outages/dependencies.h"
#include "state/outages/nearby_alerts.h"
#include "state/outages/outage_counts.h"
#include "state/outages/place_holds.h"
#include "state/outages/symptom_news.h"
#include "state/responders/muster.h"
#include "state/services/memo.h"
#include "state/services/restriction.h"
#include "state/services/service_names.h"

enum {
    LISTED_MAX = 1000,
    SKIPPED_MAX = 100,
    SERVICES_MAX = 100,
    SERVICES_SHOWN = 10,
};

static const char *list_of(struct wf_op *op, const char *const *names, size_t n)
{
    const char *text = names[0];

    for (size_t i = 1; i < n && i < SERVICES_SHOWN; i++)
        text = wf_arena_printf(op->arena, "%s%s%s", text, i + 1 == n ? " and " : ", ", names[i]);
    return n > SERVICES_SHOWN
               ? wf_arena_printf(op->arena, "%s and %zu more", text, n - SERVICES_SHOWN)
               : text;
}

bool wf_outage_need_commander(struct wf_op *op, const Wf__Incident *inc, const char *doing)
{
    if (wf_commands(op, inc))
        return true;
    return wf_need_command_access(op, inc) &&
           wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_NOT_COMMANDER, inc->commander,
                            inc->command_epoch,
                            "only the commander of %s can %s: ask %s, or take over", inc->id, doing,
                            wf_display_name(op, inc->commander));
}

void wf_outage_skip(struct wf_arena *a, Wf__SkippedAlert ***list, size_t *n, const Wf__Alert *m,
                    const char *reason)
{
    if (*n == SKIPPED_MAX)
        return;
    Wf__SkippedAlert *s = WF_NEW(a, Wf__SkippedAlert, wf__skipped_alert__init);
    s->alert_id = wf_arena_text(a, m->id);
    s->service = wf_arena_text(a, m->service);
    s->reason = reason;
    *list = wf_arena_grow(a, *list, (*n)++, s);
}

uint32_t wf_outage_count_teams(struct wf_op *op, const char *const *services, size_t n)
{
    g_autoptr(GHashTable) teams = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);

    for (size_t i = 0; i < n; i++) {
        const Wf__Service *service = wf_memo_service(op, services[i]);
        if (service && *service->team)
            g_hash_table_add(teams, g_strdup(service->team));
    }
    return g_hash_table_size(teams);
}

// --- naming the cause ---------------------------------------------------------------------------

// The alerts of one service in one place.
struct group {
    const char *service;
    int64_t place;
    unsigned checked;
    bool named, insists;
};

struct naming_job {
    struct wf_op *op;
    const char *user;
    struct wf_cause cause;
    struct wf_named_cause naming;
    bool listed;        // the caller has chosen the alerts
    bool involved;      // the caller may name this cause
    GHashTable *groups; // by service and place
    struct group **named;
    size_t n_named;
    Wf__HoldAlertsResponse *out;
};

static struct group *group_of(struct naming_job *job, const Wf__Alert *m)
{
    struct wf_arena *a = job->op->arena;
    const struct wf_place place = wf_place_of(m->signal);
    int64_t in = wf_has_schema(job->op, WF_SCHEMA_10) ? wf_place_key(&place) : 0;
    g_autofree char *key = g_strdup_printf("%lld %s", (long long)in, m->service);
    struct group *g = g_hash_table_lookup(job->groups, key);

    if (!g) {
        g = wf_arena_calloc(a, 1, sizeof *g);
        *g = (struct group){.service = wf_arena_text(a, m->service), .place = in};
        g_hash_table_insert(job->groups, wf_arena_text(a, key), g);
    }
    return g;
}

static const char *fault_of(struct naming_job *job, const Wf__Alert *m, bool *outlasted)
{
    struct wf_op *op = job->op;
    const Wf__Service *stored = wf_memo_service(op, m->service);

    if (m->state == WF__ALERT_STATE__RESOLVED)
        return "is already resolved";
    if (!stored)
        return "is a request for responders";
    Wf__Service service = *stored;
    service.shadow = m->shadow;
    struct wf_case c = {&op->s->db, op->arena,        &service,  m->signal,
                        op->time,   WF_SILENCE_STEPS, .alert = m};
    const char *fault =
        wf_naming_fault(&c, &job->cause, &job->naming, wf_timestamp_ms(m->triggered_at));
    if (fault || !wf_has_schema(op, WF_SCHEMA_10))
        return fault;
    const struct wf_naming_doubt doubt = wf_naming_doubt(&c, &job->cause);
    *outlasted = doubt.outlasted;
    return job->listed ? NULL : doubt.reason;
}

static void name_group(struct naming_job *job, struct group *g)
{
    Wf__HoldAlertsResponse *out = job->out;
    size_t i = 0;

    g->named = true;
    job->named = wf_arena_grow(job->op->arena, job->named, job->n_named++, g);
    while (i < out->n_services && strcmp(out->services[i], g->service) != 0)
        i++;
    if (i == out->n_services)
        out->services =
            wf_arena_grow(job->op->arena, out->services, out->n_services++, (void *)g->service);
}

static void consider(void *ctx, const Wf__Alert *m)
{
    struct naming_job *job = ctx;
    bool outlasted = false;

    if (wf_alert_number(m->id) == job->cause.alert)
        return;
    job->involved |=
        m->state == WF__ALERT_STATE__ACKNOWLEDGED && strcmp(m->acknowledged_by, job->user) == 0;
    struct group *g = group_of(job, m);
    if (!job->listed &&
        (g->checked++ >= WF_NAMING_CHECKED || strcmp(m->service, job->cause.service) == 0))
        return;
    const char *fault = fault_of(job, m, &outlasted);
    if (fault) {
        wf_outage_skip(job->op->arena, &job->out->skipped, &job->out->n_skipped, m, fault);
        return;
    }
    g->insists |= outlasted;
    if (!g->named)
        name_group(job, g);
}

static void count_held(void *ctx, const Wf__Alert *m)
{
    struct naming_job *job = ctx;
    const struct group *g = group_of(job, m);
    struct wf_op *op = job->op;
    struct wf_db *db = &op->s->db;

    job->out->alerts +=
        g->named && wf_naming_takes(db, m, &job->cause, g->insists) &&
        !(*job->naming.user &&
          wf_restricted_by(db, op->arena, wf_memo_service(op, m->service), m, job->naming.user));
}

static void visit_nearby(struct naming_job *job, void (*visit)(void *ctx, const Wf__Alert *m))
{
    wf_alerts_near_cause(&job->op->s->db, &job->cause, visit, job);
}

static bool need_cause(struct wf_op *op, const char *id, struct wf_alert *a)
{
    if (!wf_need_text(op, "behind", id, 1, WF_USER_NAME_MAX) || !wf_need_live_alert(op, id, a))
        return false;
    const Wf__Alert *m = a->m;
    const char *instead = *m->merged_into                                    ? m->merged_into
                          : m->hold && m->hold->kind == WF__HOLD_KIND__GROUP ? m->hold->alert_id
                                                                             : NULL;
    if (instead)
        return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_A_CAUSE, "behind", 0,
                            "%s pages in place of %s: name %s as the cause", instead, m->id,
                            instead);
    return wf_can_be_cause(op, m) ||
           wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_A_CAUSE, "behind", 0,
                        "other alerts cannot wait for %s, because %s: name another alert as the "
                        "cause",
                        m->id,
                        m->urgency == WF__URGENCY__LOW
                            ? "it has low urgency"
                            : "it is a test, a hotline call, about Watchfire itself or in doubt");
}

static bool choose_services(struct naming_job *job, const Wf__HoldAlertsRequest *r)
{
    struct wf_op *op = job->op;
    struct wf_alert a;

    if (!job->listed)
        visit_nearby(job, consider);
    for (size_t i = 0; i < r->n_alert_ids; i++) {
        if (!wf_need_alert(op, r->alert_ids[i], &a))
            return false;
        consider(job, a.m);
    }
    return job->involved ||
           wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NOT_INVOLVED,
                     "to name %s as the cause, acknowledge it or one of the other alerts first, or "
                     "command its incident",
                     r->behind);
}

// The cause has ended, and its commander gives its symptoms more time to recover.
static Wf__HoldAlertsResponse *keep_waiting(struct wf_op *op, const Wf__Actor *by,
                                            const struct wf_alert *a)
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *inc = wf_open_incident_of(db, op->arena, a->m);
    struct wf_cause cause;

    if (!wf_cause_read(db, op->arena, a->number, &cause) || cause.until <= op->time ||
        !wf_has_symptoms(db, a->number) || !inc) {
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_ALERT_RESOLVED, "behind", 0,
                     inc ? "%s is resolved, and nothing waits for it any more: name an open alert "
                           "as the cause, or hold a place"
                         : "%s is resolved. Only the commander of its open incident can keep its "
                           "symptoms waiting",
                     a->m->id);
        return NULL;
    }
    if (!wf_outage_need_commander(op, inc, "keep alerts waiting"))
        return NULL;
    Wf__HoldAlertsResponse *out =
        WF_NEW(op->arena, Wf__HoldAlertsResponse, wf__hold_alerts_response__init);
    cause.until = cause.expected = op->time + WF_KEEP_WAITING_MS;
    cause.active_at = cause.extended_at = op->time;
    wf_cause_write(op, &cause);
    wf_due_set(op, WF_DUE_CAUSE, wf_due_id(op, a->number), cause.until);
    for (const char *name = ""; (name = wf_symptom_service_after(db, op->arena, a->number, name));)
        out->services = wf_arena_grow(op->arena, out->services, out->n_services++, (void *)name);
    wf_alert_say(op, a, by, WF__PAGER_ACTION__LINKED,
                 wf_arena_printf(op->arena, "%s kept the alerts of %s waiting for %d more minutes",
                                 wf_display_name(op, by->name),
                                 list_of(op, out->services, out->n_services),
                                 WF_KEEP_WAITING_MS / 60000));
    wf_activity_note(op, wf_incident_number(inc->id), by);
    wf_symptom_news_extended(op, a->number);
    out->cause = a->m;
    out->alerts = wf_symptom_sum(db, a->number, NULL).waiting;
    out->teams = wf_outage_count_teams(op, out->services, out->n_services);
    out->waits_until = wf_arena_time(op->arena, cause.until);
    return out;
}

Wf__HoldAlertsResponse *wf_outage_hold(struct wf_op *op, const Wf__Actor *by,
                                       const Wf__HoldAlertsRequest *r)
{
    g_autoptr(GHashTable) groups = g_hash_table_new(g_str_hash, g_str_equal);
    struct naming_job job = {
        .op = op,
        .user = by->name,
        .naming = {by->role == WF__ROLE__ADMIN ? "" : by->name, op->s->meta.last_seq, op->time},
        .listed = r->n_alert_ids > 0,
        .groups = groups,
        .out = WF_NEW(op->arena, Wf__HoldAlertsResponse, wf__hold_alerts_response__init)};
    struct wf_cause stored;
    struct wf_alert a;

    if (wf_has_schema(op, WF_SCHEMA_10) && wf_alert_load(op, wf_alert_number(r->behind), &a) &&
        a.service && a.m->state == WF__ALERT_STATE__RESOLVED)
        return keep_waiting(op, by, &a);
    if (!wf_need_range(op, "alert_ids", r->n_alert_ids, 0, LISTED_MAX) ||
        !need_cause(op, r->behind, &a))
        return NULL;
    const Wf__Incident *inc = wf_muster_incident(op, &a);
    bool works_on_it = job.involved = (inc && strcmp(inc->commander, by->name) == 0) ||
                                      (a.m->state == WF__ALERT_STATE__ACKNOWLEDGED &&
                                       strcmp(a.m->acknowledged_by, by->name) == 0);
    wf_cause_read(&op->s->db, op->arena, a.number, &stored);
    job.cause = wf_cause_update(op, &a, &stored);
    if (!choose_services(&job, r))
        return NULL;
    job.out->cause = a.m;
    if (job.out->n_services == 0)
        return job.out;
    wf_alert_say(op, &a, by, WF__PAGER_ACTION__LINKED,
                 wf_arena_printf(op->arena, "%s named %s as the cause of the alerts of %s",
                                 wf_display_name(op, by->name), a.m->id,
                                 list_of(op, job.out->services, job.out->n_services)));
    for (size_t i = 0; i < job.n_named; i++) {
        job.naming.place = job.named[i]->place;
        job.naming.insists = job.named[i]->insists;
        wf_cause_name(op, a.number, job.named[i]->service, &job.naming);
    }
    if (wf_has_schema(op, WF_SCHEMA_10)) {
        visit_nearby(&job, count_held);
        job.out->teams = wf_outage_count_teams(op, job.out->services, job.out->n_services);
    }
    wf_cause_note_namer(op, a.number, by, &job.naming);
    wf_symptom_release(op, a.number, false); // it may have waited for the wrong cause
    wf_cause_require(op, &a);
    if (works_on_it)
        wf_cause_note_work(op, &a);
    if (inc)
        wf_activity_note(op, wf_incident_number(inc->id), by);
    wf_alert_catch_up(op, &a);
    job.out->unattended = wf_cause_require(op, &a).until <= op->time;
    return job.out;
}

const char *wf_outage_hold_words(struct wf_op *op, const Wf__HoldAlertsResponse *r)
{
    enum { SKIPPED_SHOWN = 3 };
    struct wf_arena *a = op->arena;

    if (!r)
        return NULL;
    if (r->waits_until)
        return wf_arena_printf(a, "The alerts of %s wait for %d more minutes.",
                               list_of(op, r->services, r->n_services), WF_KEEP_WAITING_MS / 60000);
    const char *text =
        r->n_services == 0 ? wf_arena_printf(a, "Nothing was put behind %s.", r->cause->id)
        : r->unattended    ? wf_arena_printf(a,
                                             "NOBODY works on %s yet. The alerts of %s keep paging "
                                                "until somebody acknowledges it.",
                                             r->cause->id, list_of(op, r->services, r->n_services))
                           : wf_arena_printf(a, "The alerts of %s wait while somebody works on %s.",
                                             list_of(op, r->services, r->n_services), r->cause->id);
    for (size_t i = 0; i < r->n_skipped && i < SKIPPED_SHOWN; i++)
        text = wf_arena_printf(a, "%s Skipped: %s (%s) %s.", text, r->skipped[i]->alert_id,
                               r->skipped[i]->service, r->skipped[i]->reason);
    return r->n_skipped > SKIPPED_SHOWN
               ? wf_arena_printf(a, "%s %zu more were skipped.", text, r->n_skipped - SKIPPED_SHOWN)
               : text;
}

void wf_alerts_hold(struct wf_op *op, const Wf__HoldAlertsRequest *r)
{
    Wf__HoldAlertsResponse *answer = wf_outage_hold(op, op->actor, r);

    if (answer)
        op->response = &answer->base;
}

// --- paging after all ---------------------------------------------------------------------------

static bool is_chosen(struct wf_op *op, const Wf__ReleaseAlertsRequest *r, const char *name)
{
    const Wf__Service *service = wf_memo_service(op, name);
    bool listed = r->n_services == 0;

    for (size_t i = 0; i < r->n_services; i++)
        listed |= strcmp(wf_service_current_name(&op->s->db, op->arena, r->services[i]), name) == 0;
    return listed && (!*r->team || (service && strcmp(service->team, r->team) == 0));
}

struct release_job {
    struct wf_op *op;
    const Wf__ReleaseAlertsRequest *r;
    int64_t cause;
};

// The server that took the release has paged for these alerts. In the cluster they may not wait at this moment, because
// they have only just been merged, or because the work on their cause is still in the spool.
static void release_merged(void *ctx, const Wf__Alert *m)
{
    const struct release_job *job = ctx;
    struct wf_op *op = job->op;
    int64_t number = wf_alert_number(m->id);

    if (is_chosen(op, job->r, m->service) &&
        ((!m->hold && m->step == 0) ||
         wf_db_int(&op->s->db, 0, "SELECT 1 FROM symptoms WHERE alert = ? AND cause = ?", "ii",
                   number, job->cause)))
        wf_symptom_release(op, number, true);
}

static void add_released(struct wf_op *op, const char *service, int64_t alerts,
                         Wf__ReleaseAlertsResponse *out)
{
    size_t i = 0;

    out->released += (uint32_t)alerts;
    while (i < out->n_services && strcmp(out->services[i], service) != 0)
        i++;
    if (i == out->n_services)
        out->services = wf_arena_grow(op->arena, out->services, out->n_services++,
                                      wf_arena_text(op->arena, service));
}

static void release(struct wf_op *op, const Wf__ReleaseAlertsRequest *r, int64_t cause,
                    Wf__ReleaseAlertsResponse *out)
{
    struct wf_db *db = &op->s->db;

    for (const char *name = ""; (name = wf_symptom_service_after(db, op->arena, cause, name));) {
        int64_t released = is_chosen(op, r, name) ? wf_symptoms_release(op, cause, name) : 0;
        if (released > 0)
            add_released(op, name, released, out);
    }
    if (op->spooled && !op->s->alone)
        wf_nearby_alerts(db, INT64_MAX, 0, wf_when(op), release_merged,
                         &(struct release_job){op, r, cause});
}

static void undo(struct wf_op *op, const Wf__ReleaseAlertsRequest *r, int64_t cause,
                 Wf__ReleaseAlertsResponse *out)
{
    for (const char *name = "";
         (name = wf_named_service_after(&op->s->db, op->arena, cause, name));)
        if (is_chosen(op, r, name))
            add_released(op, name, wf_cause_unname(op, cause, name), out);
}

// Lists the place holds that `behind` names, and returns their number. It may refuse.
static size_t place_holds_behind(struct wf_op *op, const char *behind,
                                 int64_t out[WF_PLACE_HOLDS_READ])
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *inc = wf_incident_read(db, op->arena, wf_incident_number(behind), false);
    struct wf_place_hold hold;

    if (inc)
        return wf_place_holds_of(db,
                                 wf_incident_number(wf_incident_survivor(db, op->arena, inc)->id),
                                 true, out, WF_PLACE_HOLDS_READ);
    out[0] = wf_cause_number(behind);
    return wf_place_hold_read(db, op->arena, out[0], &hold) ||
           wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_INCIDENT, "behind", 0,
                        "there is no \"%s\": name the cause, or the incident that holds the place",
                        behind);
}

static void record_release(struct wf_op *op, const Wf__Actor *by, const Wf__ReleaseAlertsRequest *r,
                           const struct wf_alert *cause, const Wf__ReleaseAlertsResponse *out)
{
    const char *sentence = wf_arena_printf(
        op->arena, "%s stopped the alerts of %s from waiting for %s", wf_display_name(op, by->name),
        list_of(op, out->services, out->n_services), cause->m ? cause->m->id : r->behind);

    if (cause->m) {
        wf_alert_say(op, cause, by, WF__PAGER_ACTION__LINKED, sentence);
        return;
    }
    wf_ledger_put(op, by, 0, wf_ledger_record(op, WF__PAGER_ACTION__LINKED, 0), sentence);
}

// Like escalating, this needs no rights to the services.
Wf__ReleaseAlertsResponse *wf_outage_release(struct wf_op *op, const Wf__Actor *by,
                                             const Wf__ReleaseAlertsRequest *r)
{
    Wf__ReleaseAlertsResponse *out =
        WF_NEW(op->arena, Wf__ReleaseAlertsResponse, wf__release_alerts_response__init);
    bool of_place =
        wf_has_schema(op, WF_SCHEMA_10) &&
        (wf_incident_number(r->behind) != 0 || wf_cause_is_place(wf_cause_number(r->behind)));
    int64_t causes[WF_PLACE_HOLDS_READ];
    struct wf_alert a = {};
    size_t n = 0;

    wf_need_text(op, "behind", r->behind, 1, WF_USER_NAME_MAX);
    wf_need_name_list(op, "services", r->services, r->n_services, SERVICES_MAX);
    if (wf_fits(op) && of_place && r->undo)
        wf_refuse_at(
            op, WF_INVALID_ARGUMENT, WF_WHY_NOT_A_CAUSE, "undo", 0,
            "only the naming of a cause can be undone: release the incident's place instead");
    else if (wf_fits(op) && of_place)
        n = place_holds_behind(op, r->behind, causes);
    else if (wf_fits(op) && wf_need_alert(op, r->behind, &a))
        causes[n++] = a.number;
    if (!wf_fits(op) || (*r->team && !wf_need_thing(op, &wf_kind_team, "team", r->team)))
        return NULL;
    for (size_t i = 0; i < r->n_services; i++)
        if (!wf_need_thing(op, &wf_kind_service, "services",
                           wf_service_current_name(&op->s->db, op->arena, r->services[i])))
            return NULL;
    for (size_t i = 0; i < n; i++)
        (r->undo ? undo : release)(op, r, causes[i], out);
    if (out->n_services > 0)
        record_release(op, by, r, &a, out);
    return out;
}

const char *wf_outage_release_words(struct wf_op *op, const Wf__ReleaseAlertsResponse *r)
{
    if (!r)
        return NULL;
    return r->n_services == 0 ? "Nothing was done: these alerts no longer wait."
                              : wf_arena_printf(op->arena, "The alerts of %s no longer wait.",
                                                list_of(op, r->services, r->n_services));
}

void wf_alerts_release(struct wf_op *op, const Wf__ReleaseAlertsRequest *r)
{
    Wf__ReleaseAlertsResponse *answer = wf_outage_release(op, op->actor, r);

    if (answer)
        op->response = &answer->base;
}
