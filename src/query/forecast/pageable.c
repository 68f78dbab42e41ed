// SPDX-License-Identifier: Apache-2.0
#include "query/forecast/pageable.h"

#include <glib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "domain/pager/time/follow.h"
#include "proto/fields.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/resources/ownership.h"
#include "state/core/resources/things.h"
#include "state/self_monitoring/owners.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/low_urgency.h"
#include "state/forecast/outlook.h"
#include "state/alert_rules/route.h"
#include "state/services/service.h"

// --- operators ---

static void find_suppression(struct wf_forecaster *f, struct wf_arena *a,
                             const Wf__Service *service, wf_unix_ms now,
                             struct wf_operator_paging *out)
{
    Wf__Signal lost = wf_owners_new_signal("", true, "Region example is lost");
    const Wf__Hold *hold = wf_forecast_routed(f, a, service, &lost, now)->holds[0];

    out->silence = hold && hold->kind == WF__HOLD_KIND__SILENCE ? hold->name : NULL;
    out->in_maintenance = hold && hold->kind == WF__HOLD_KIND__MAINTENANCE;
}

static struct wf_reachability copy_reach(struct wf_arena *a, struct wf_reachability r)
{
    const char **texts[] = {&r.user, &r.provider, &r.failing_provider, &r.failure};

    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++)
        *texts[i] = *texts[i] ? wf_arena_text(a, *texts[i]) : NULL;
    r.failed_page = NULL;
    return r;
}

struct wf_reachability wf_state_user_reach(struct wf_state_reader *r, const char *user)
{
    WF_SCOPED_FORECASTER(f, r->db);

    return copy_reach(&r->arena, *wf_reach_of(&f, user, WF__URGENCY__HIGH));
}

int wf_state_operator_paging(struct wf_state_reader *r, wf_unix_ms now,
                             struct wf_operator_paging *out, struct wf_err *err)
{
    struct wf_chosen people = {0}, admins = {0};
    WF_SCOPED_FORECASTER(f, r->db);

    wf_arena_reset(&r->arena);
    *out = (struct wf_operator_paging){0};
    const Wf__Service *service = wf_owners(r->db, &r->arena, &people);
    const Wf__Policy *policy = wf_policy_of(r->db, &r->arena, service);
    for (size_t i = 0; i < policy->n_steps; i++)
        wf_step_people(r->db, &r->arena, policy->steps[i], now, &people);
    for (size_t i = 0; i < people.n && !out->takes_low_urgency; i++) {
        Wf__Contact *all[WF_CONTACTS_MAX];
        size_t n = wf_operator_contacts(r->db, &r->arena, people.user[i], all);
        out->takes_low_urgency =
            wf_contacts_have_rule((const Wf__Contact *const *)all, n, WF__URGENCY__LOW);
    }
    const struct wf_reachability
        *first = wf_forecast_policy(&f, &r->arena, policy, WF__URGENCY__HIGH, now).best,
        *any = first;
    wf_owners_admins(r->db, &r->arena, &admins);
    for (size_t i = 0; i < admins.n && any->level != WF_REACH_WOKEN; i++)
        any = wf_reach_better(any, wf_reach_of(&f, admins.user[i], WF__URGENCY__HIGH));
    out->by_policy = service && wf_has_contact(first);
    out->first = copy_reach(&r->arena, out->by_policy ? *first : *any);
    out->any = copy_reach(&r->arena, *any);
    if (out->by_policy)
        find_suppression(&f, &r->arena, service, now, out);
    return wf_reader_finish(r, WF_OK, err);
}

// --- first responders ---

static bool has_worked(struct wf_state_reader *r, const char *kind, const char *name)
{
    return wf_mark(r->db, WF_MARK_WORKED, wf_arena_printf(&r->arena, "%s %s", kind, name), "") != 0;
}

// Returns the route of a critical alert without labels, or NULL, and moves *s to its target.
static const Wf__Route *route_plain_alert(struct wf_state_reader *r, const Wf__Service **s,
                                          wf_unix_ms now)
{
    Wf__Signal plain = WF__SIGNAL__INIT;
    struct wf_case c = {r->db, &r->arena, *s, &plain, now, .steps = wf_route_steps(&plain)};

    plain.severity = WF__ALERT_SEVERITY__CRITICAL;
    const Wf__Route *route = wf_route_find(&c);
    *s = c.service;
    return route;
}

enum wf_routed_alerts wf_state_routed_alerts(struct wf_state_reader *r, const Wf__Service *s,
                                             wf_unix_ms now)
{
    if (!wf_db_int(r->db, 0, "SELECT 1 FROM routes WHERE service = ?", "s", s->name))
        return WF_ROUTED_NONE;
    return wf_route_takes_all(route_plain_alert(r, &s, now)) ? WF_ROUTED_ALL : WF_ROUTED_SOME;
}

static bool is_meant_to_page(const Wf__Service *s)
{
    return !s->shadow && s->stage != WF__STAGE__DEACTIVATED && s->stage != WF__STAGE__SUNSET &&
           (*s->policy || strcmp(s->name, WF_OWNERS_SERVICE) != 0);
}

// True if the page had no urgent alert, or if somebody else has got that alert or is about to.
static bool is_harmless(struct wf_state_reader *r, const Wf__Page *failed, const Wf__Policy *policy)
{
    const Wf__Alert *m = wf_alert_read(r->db, &r->arena, (int64_t)failed->alert);

    for (size_t i = 0; m && i < m->n_people; i++)
        if (strcmp(m->people[i]->user, failed->user) != 0 && m->people[i]->paged_at &&
            !m->people[i]->unreachable && !m->people[i]->failing)
            return true;
    return !m || m->urgency != WF__URGENCY__HIGH || m->acknowledged_at ||
           (m->escalates_at && m->step < policy->n_steps);
}

// Returns NULL if nobody is on call, and the policy's schedules have always had gaps.
static struct wf_first_responder *first_responder(struct wf_state_reader *r,
                                                  const struct wf_forecast *x)
{
    struct wf_first_responder *result = wf_arena_alloc(&r->arena, sizeof *result);
    bool has_schedule = false;

    *result = (struct wf_first_responder){*x->round.first, .policy = x->policy->name};
    const Wf__Page *failed = result->reach.failure ? result->reach.failed_page : NULL;
    result->missed_once = failed && is_harmless(r, failed, x->policy) &&
                          !wf_failure_is_repeated(r->db, &r->arena, failed);
    for (size_t i = 0; i < x->policy->n_steps && x->round.n_people == 0; i++) {
        const Wf__PolicyStep *step = x->policy->steps[i];
        has_schedule |= step->n_schedules > 0;
        for (size_t k = 0; k < step->n_schedules && !result->schedule; k++)
            if (has_worked(r, "schedule", step->schedules[k]))
                result->schedule = step->schedules[k];
    }
    return has_schedule && !result->schedule ? NULL : result;
}

// Returns NULL if the service's critical alerts are not meant to wake anybody now. Policies that work
// are remembered in `working`, so that most services need no forecast.
static const struct wf_first_responder *check_service(struct wf_state_reader *r,
                                                      struct wf_forecaster *f, const Wf__Service *s,
                                                      wf_unix_ms now, GHashTable *working,
                                                      size_t *work)
{
    const Wf__Service *target = s;
    const Wf__Route *route = route_plain_alert(r, &target, now);

    if (*s->policy && !wf_route_takes_all(route))
        target = s;
    if (!is_meant_to_page(s) || !is_meant_to_page(target))
        return NULL;
    struct wf_first_responder *result = g_hash_table_lookup(working, target->policy);
    if (result)
        return result;
    const struct wf_forecast *x = wf_forecast_routed(f, &r->arena, target, NULL, now);
    *work += 1 + x->round.n_people;
    Wf__HoldKind hold = x->n_holds > 0 ? x->holds[0]->kind : WF__HOLD_KIND__UNSPECIFIED;
    if (x->urgency != WF__URGENCY__HIGH || hold == WF__HOLD_KIND__SILENCE ||
        hold == WF__HOLD_KIND__MAINTENANCE)
        return NULL;
    result = first_responder(r, x);
    if (result && !hold && wf_can_be_paged(&result->reach))
        g_hash_table_insert(working, g_strdup(target->policy), result);
    return result;
}

int wf_state_first_responders(struct wf_state_reader *r, wf_unix_ms now, const char **after,
                              size_t budget, wf_first_responder_fn *each, void *ctx,
                              struct wf_err *err)
{
    g_autoptr(GHashTable) working = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    WF_SCOPED_FORECASTER(f, r->db);
    bool begun = wf_reader_begin(r);
    const char *name = *after;

    f.worst_turn = true; // or a problem would end and return with the turns
    for (size_t work = 0;
         work < budget && (name = wf_thing_after(r->db, &r->arena, &wf_kind_service, name));
         work++) {
        const Wf__Service *s =
            (Wf__Service *)wf_thing_find(r->db, &r->arena, &wf_kind_service, name);
        const struct wf_first_responder *result =
            s ? check_service(r, &f, s, now, working, &work) : NULL;
        if (result)
            each(ctx, name, result);
    }
    *after = name ? name : "";
    return wf_reader_end(r, begun, WF_OK, err);
}

int wf_state_newly_working(struct wf_state_reader *r, wf_unix_ms now,
                           void (*each)(void *ctx, const char *subject), void *ctx,
                           struct wf_err *err)
{
    WF_SCOPED_OUTLOOK(week);
    bool begun = wf_reader_begin(r);
    struct wf_arena *a = &r->arena;
    const char *name = "";

    wf_outlook_open(&week, r->db, now, 7);
    while ((name = wf_rows_text(
                r->db, a,
                wf_db_query(r->db, "SELECT user FROM contacts WHERE user > ? ORDER BY user LIMIT 1",
                            "s", name)))) {
        bool paged = has_worked(r, "user", name), woken = has_worked(r, WF_SUBJECT_WAKING, name);
        const struct wf_reachability *reach =
            paged && woken ? &wf_reach_nobody
                           : wf_reach_of(&week.forecaster, name, WF__URGENCY__HIGH);
        if (!paged && wf_can_be_paged(reach))
            each(ctx, wf_arena_printf(a, "user %s", name));
        if (!woken && reach->waking == WF_WAKING_PRESENT)
            each(ctx, wf_arena_printf(a, WF_SUBJECT_WAKING " %s", name));
    }
    for (name = ""; (name = wf_thing_after(r->db, a, &wf_kind_schedule, name));)
        if (!has_worked(r, "schedule", name) &&
            wf_periods_of(a, wf_outlook_gaps(&week, name)).n == 0)
            each(ctx, wf_arena_printf(a, "schedule %s", name));
    return wf_reader_end(r, begun, WF_OK, err);
}

bool wf_state_is_part_time(struct wf_state_reader *r, const char *schedule)
{
    const Wf__Schedule *s =
        (Wf__Schedule *)wf_thing_find(r->db, &r->arena, &wf_kind_schedule, schedule);
    size_t limited = 0;

    if (!s)
        return false;
    const Wf__Schedule rules = wf_rules_of(s);
    for (size_t i = 0; i < rules.n_layers; i++)
        limited += rules.layers[i]->n_hours + rules.layers[i]->n_skip_days > 0;
    return limited > 0 && limited == rules.n_layers;
}

void wf_state_mark_not_live(struct wf_state_reader *r, struct wf_arena *a, Wf__DoctorFinding *f)
{
    static const struct {
        const char *prefix, *service_field;
        const struct wf_kind *kind;
    } kinds[] = {{"service ", "name", &wf_kind_service},
                 {"mailbox ", "service", &wf_kind_mailbox},
                 {"hotline ", "service", &wf_kind_hotline},
                 {"schedule ", NULL, &wf_kind_schedule},
                 {"policy ", NULL, &wf_kind_policy}};
    struct wf_arena_mark mark = wf_arena_here(&r->arena);

    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        const char *field = kinds[i].service_field;
        if (!g_str_has_prefix(f->subject, kinds[i].prefix) || !(field || f->not_live))
            continue;
        const ProtobufCMessage *m =
            wf_thing_find(r->db, &r->arena, kinds[i].kind, f->subject + strlen(kinds[i].prefix));
        f->not_live =
            m && (!field || wf_service_is_trial(r->db, &r->arena, wf_field_text(m, field)));
        if (f->not_live)
            f->owner = wf_arena_text(a, wf_owner_person(r->db, &r->arena, m));
    }
    wf_arena_back(&r->arena, mark);
}
