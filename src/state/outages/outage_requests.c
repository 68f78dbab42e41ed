// SPDX-License-Identifier: Apache-2.0
#include "state/outages/outage_requests.h"

#include <glib.h>
#include <string.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/incident/activity.h"
#include "state/alerts/alert_requests.h"
#include "state/escalation/escalation_parts.h"
#include "state/responders/muster.h"
#include "state/outages/cause_tables.h"
#include "state/outages/dependencies.h"
#include "state/services/memo.h"
#include "state/services/service_names.h"
#include "state/outages/nearby_alerts.h"

enum {
    LISTED_MAX = 1000,
    SKIPPED_MAX = 100,
    SERVICES_MAX = 100,
    SERVICES_SHOWN = 10,
    CHECKED_PER_SERVICE =
        20, // once a service depends on the cause, its further alerts need no check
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

// --- naming the cause ---------------------------------------------------------------------------

struct service_tally {
    unsigned checked;
    bool named;
};

struct naming_job {
    struct wf_op *op;
    const char *user;
    struct wf_cause cause;
    struct wf_named_cause naming;
    bool listed;         // the caller has chosen the alerts
    bool involved;       // the caller may name this cause
    GHashTable *tallies; // struct service_tally by the service's name
    Wf__HoldAlertsResponse *out;
};

static void skip(struct naming_job *job, const Wf__Alert *m, const char *reason)
{
    struct wf_arena *a = job->op->arena;

    if (job->out->n_skipped == SKIPPED_MAX)
        return;
    Wf__SkippedAlert *s = WF_NEW(a, Wf__SkippedAlert, wf__skipped_alert__init);
    s->alert_id = wf_arena_text(a, m->id);
    s->service = wf_arena_text(a, m->service);
    s->reason = reason;
    job->out->skipped = wf_arena_grow(a, job->out->skipped, job->out->n_skipped++, s);
}

static const char *fault_of(struct naming_job *job, const Wf__Alert *m)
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
    return wf_naming_fault(&c, &job->cause, &job->naming, wf_timestamp_ms(m->triggered_at));
}

static void consider(void *ctx, const Wf__Alert *m)
{
    struct naming_job *job = ctx;
    struct wf_arena *a = job->op->arena;
    struct service_tally *tally = g_hash_table_lookup(job->tallies, m->service);

    if (wf_alert_number(m->id) == job->cause.alert)
        return;
    job->involved |=
        m->state == WF__ALERT_STATE__ACKNOWLEDGED && strcmp(m->acknowledged_by, job->user) == 0;
    if (!tally) {
        tally = wf_arena_calloc(a, 1, sizeof *tally);
        g_hash_table_insert(job->tallies, wf_arena_text(a, m->service), tally);
    }
    if (!job->listed &&
        (tally->checked++ >= CHECKED_PER_SERVICE || strcmp(m->service, job->cause.service) == 0))
        return;
    const char *fault = fault_of(job, m);
    if (fault) {
        skip(job, m, fault);
    } else if (!tally->named) {
        tally->named = true;
        job->out->services = wf_arena_grow(a, job->out->services, job->out->n_services++,
                                           wf_arena_text(a, m->service));
    }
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
        wf_nearby_alerts(&op->s->db, job->cause.alert, job->cause.opened_at - WF_CAUSE_WINDOW_MS,
                         job->cause.began_at + WF_CAUSE_WINDOW_MS, consider, job);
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

Wf__HoldAlertsResponse *wf_outage_hold(struct wf_op *op, const Wf__Actor *by,
                                       const Wf__HoldAlertsRequest *r)
{
    g_autoptr(GHashTable) tallies = g_hash_table_new(g_str_hash, g_str_equal);
    struct naming_job job = {
        .op = op,
        .user = by->name,
        .naming = {by->role == WF__ROLE__ADMIN ? "" : by->name, op->s->meta.last_seq, op->time},
        .listed = r->n_alert_ids > 0,
        .tallies = tallies,
        .out = WF_NEW(op->arena, Wf__HoldAlertsResponse, wf__hold_alerts_response__init)};
    struct wf_cause stored;
    struct wf_alert a;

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
    for (size_t i = 0; i < job.out->n_services; i++)
        wf_cause_name(op, a.number, job.out->services[i], &job.naming);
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

// Like escalating, this needs no rights to the services.
Wf__ReleaseAlertsResponse *wf_outage_release(struct wf_op *op, const Wf__Actor *by,
                                             const Wf__ReleaseAlertsRequest *r)
{
    Wf__ReleaseAlertsResponse *out =
        WF_NEW(op->arena, Wf__ReleaseAlertsResponse, wf__release_alerts_response__init);
    struct wf_db *db = &op->s->db;
    struct wf_alert a;

    wf_need_text(op, "behind", r->behind, 1, WF_USER_NAME_MAX);
    wf_need_name_list(op, "services", r->services, r->n_services, SERVICES_MAX);
    if (!wf_fits(op) || !wf_need_alert(op, r->behind, &a) ||
        (*r->team && !wf_need_thing(op, &wf_kind_team, "team", r->team)))
        return NULL;
    for (size_t i = 0; i < r->n_services; i++)
        if (!wf_need_thing(op, &wf_kind_service, "services",
                           wf_service_current_name(db, op->arena, r->services[i])))
            return NULL;
    for (const char *name = ""; (name = wf_symptom_service_after(db, op->arena, a.number, name));) {
        int64_t released = is_chosen(op, r, name) ? wf_symptoms_release(op, a.number, name) : 0;
        out->released += (uint32_t)released;
        if (released > 0)
            out->services = wf_arena_grow(op->arena, out->services, out->n_services++,
                                          wf_arena_text(op->arena, name));
    }
    if (out->released > 0)
        wf_alert_say(op, &a, by, WF__PAGER_ACTION__LINKED,
                     wf_arena_printf(op->arena, "%s stopped the alerts of %s from waiting for %s",
                                     wf_display_name(op, by->name),
                                     list_of(op, out->services, out->n_services), a.m->id));
    return out;
}

const char *wf_outage_release_words(struct wf_op *op, const Wf__ReleaseAlertsResponse *r)
{
    if (!r)
        return NULL;
    return r->released == 0 ? "Nothing was done: these alerts no longer wait."
                            : wf_arena_printf(op->arena, "The alerts of %s no longer wait.",
                                              list_of(op, r->services, r->n_services));
}

void wf_alerts_release(struct wf_op *op, const Wf__ReleaseAlertsRequest *r)
{
    Wf__ReleaseAlertsResponse *answer = wf_outage_release(op, op->actor, r);

    if (answer)
        op->response = &answer->base;
}
