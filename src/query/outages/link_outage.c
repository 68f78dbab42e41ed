// SPDX-License-Identifier: Apache-2.0
#include "query/outages/link_outage.h"

#include <string.h>
#include <sys/param.h>

#include "domain/pager/delivery/outage_notice.h"
#include "domain/pager/hold_text.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/outage_text.h"
#include "proto/arena.h"
#include "proto/time.h"
#include "query/outages/cause_choices.h"
#include "query/outages/outage.h"
#include "query/outages/outage_summary.h"
#include "query/outages/shared_place.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/core/resources/display_names.h"
#include "state/incident/incident.h"
#include "state/integrations/sources.h"
#include "state/outages/cause_facts.h"
#include "state/outages/symptoms.h"

enum { WAITS_MAX = 12, NOTICED_MAX = 10 };

struct reading {
    struct wf_state_reader *reader;
    struct wf_db *db;
    struct wf_arena *a;
    const char *user;
    const Wf__Alert *alert; // the link's, or NULL
    const Wf__Page *notice; // to a team, or NULL
    struct wf_link_outage out;
};

static struct reading begin(struct wf_state_reader *reader, const char *user)
{
    return (struct reading){
        reader, reader->db, &reader->arena, user,
        .out.waits = wf_arena_calloc(&reader->arena, WAITS_MAX, sizeof(struct wf_link_wait))};
}

static const char *name_of(const struct reading *r, const char *kind, const char *id)
{
    return *id ? wf_display_name_of(r->db, r->a, kind, id) : "";
}

// --- who waits ----------------------------------------------------------------------------------

static bool is_noticed(const struct reading *r, const char *service)
{
    for (size_t i = 0; r->notice && i < r->notice->n_held_services; i++)
        if (strcmp(r->notice->held_services[i], service) == 0)
            return true;
    return false;
}

static void add_service(const struct reading *r, struct wf_waiting_team *t,
                        const Wf__ServiceSymptoms *s)
{
    const char *service = name_of(r, "service", s->service);
    const char *count = s->waiting > 1 ? wf_arena_printf(r->a, " (%u alerts)", s->waiting) : "";
    int64_t pages_at = wf_timestamp_ms(s->pages_at);

    if (t->n_service_ids == 0)
        *t = (struct wf_waiting_team){.team_id = r->notice ? "" : s->team,
                                      .name = *s->team ? name_of(r, "team", s->team) : "",
                                      .services = "",
                                      .pages_at = pages_at};
    t->services =
        wf_arena_printf(r->a, "%s%s%s%s", t->services, *t->services ? ", " : "", service, count);
    t->service_ids = wf_arena_grow(r->a, t->service_ids, t->n_service_ids++, (void *)s->service);
    t->alerts += s->waiting;
    t->pages_at = MIN(t->pages_at, pages_at);
}

// A team's notice shows only its own services.
static void add_teams(const struct reading *r, struct wf_link_wait *w)
{
    const Wf__Outage *o = w->outage;
    size_t own = SIZE_MAX;

    w->teams = wf_arena_calloc(r->a, o->n_services + 1, sizeof *w->teams);
    for (size_t i = 0; i < o->n_services; i++) {
        const Wf__ServiceSymptoms *s = o->services[i];
        if (s->waiting == 0 || (r->notice && !is_noticed(r, s->service)))
            continue;
        if (w->n_teams == 0 ||
            (!r->notice && (!*s->team || strcmp(w->teams[w->n_teams - 1].team_id, s->team) != 0)))
            w->n_teams++;
        add_service(r, &w->teams[w->n_teams - 1], s);
        w->alerts += s->waiting;
        const Wf__Symptom *symptom = r->alert ? r->alert->symptom : nullptr;
        if (r->notice || (symptom && symptom->pages_at && strcmp(symptom->cause_id, w->id) == 0 &&
                          strcmp(r->alert->service, s->service) == 0))
            own = w->n_teams - 1;
    }
    if (own == SIZE_MAX)
        return;
    const struct wf_waiting_team first = w->teams[own];
    memmove(w->teams + 1, w->teams, own * sizeof *w->teams);
    w->teams[0] = first;
    w->own = w->teams;
}

static const Wf__Incident *incident_of(const struct reading *r, const Wf__Outage *o)
{
    return o->place_hold ? wf_incident_read(r->db, r->a,
                                            wf_incident_number(o->place_hold->incident_id), false)
                         : wf_open_incident_of(r->db, r->a, o->cause);
}

static bool commands(const struct reading *r, const Wf__Incident *inc)
{
    return inc && !inc->resolved_at && strcmp(inc->commander, r->user) == 0;
}

static struct wf_link_wait wait_of(const struct reading *r, const Wf__Outage *o)
{
    const Wf__Incident *inc = incident_of(r, o);
    const Wf__Alert *cause = o->place_hold ? nullptr : o->cause;
    struct wf_link_wait w = {
        .outage = o,
        .id = o->cause->id,
        .name = cause ? name_of(r, "service", cause->service) : o->place_hold->place,
        .summary = cause ? wf_signal_current(cause).summary : "",
        .worker = name_of(r, "user", o->worked_on_by),
        .incident_id = inc && !inc->visibility ? inc->id : "",
        .recovered =
            cause && wf_alert_has_recovered(r->db, r->a,
                                            wf_alert_read(r->db, r->a, wf_alert_number(cause->id))),
        .is_own_alert = cause && r->alert && strcmp(cause->id, r->alert->id) == 0,
        .may_extend =
            o->waits_until && cause && cause->resolved_at && !r->notice && commands(r, inc)};

    w.may_undo = o->named && cause && !cause->resolved_at && !r->notice &&
                 (w.is_own_alert || commands(r, inc) || strcmp(o->worked_on_by, r->user) == 0);
    add_teams(r, &w);
    return w;
}

// With always, the wait is added even if no alert waits any more.
static void add_wait(struct reading *r, const Wf__Outage *o, bool always)
{
    struct wf_link_outage *out = &r->out;

    if (!o || out->n_waits == WAITS_MAX)
        return;
    for (size_t i = 0; i < out->n_waits; i++)
        if (strcmp(out->waits[i].id, o->cause->id) == 0)
            return;
    struct wf_link_wait w = wait_of(r, o);
    if (always || w.alerts > 0)
        out->waits[out->n_waits++] = w;
}

static void add_noticed_alerts(struct reading *r, const Wf__Outage *o)
{
    struct wf_link_outage *out = &r->out;

    out->noticed = wf_arena_calloc(r->a, NOTICED_MAX, sizeof *out->noticed);
    for (size_t i = 0; i < o->n_services; i++) {
        const Wf__ServiceSymptoms *s = o->services[i];
        for (size_t k = 0;
             is_noticed(r, s->service) && k < s->n_alerts && out->n_noticed < NOTICED_MAX; k++)
            out->noticed[out->n_noticed++] =
                (struct wf_noticed_alert){s->alerts[k], name_of(r, "service", s->service)};
    }
}

// --- which is the cause? ------------------------------------------------------------------------

// Only an alert that the reader's own page lists, and that is no symptom, can be proposed in its place.
static bool may_propose(const Wf__GetOutageResponse *around, const char *id)
{
    for (size_t i = 0; around->proposed_cause && i < around->n_alerting; i++)
        if (strcmp(around->alerting[i]->alert->id, id) == 0)
            return !around->alerting[i]->waits;
    return false;
}

static void add_choices(struct reading *r, const Wf__GetOutageResponse *around)
{
    struct wf_link_outage *out = &r->out;

    if (!around->proposed_cause)
        return;
    out->proposed = around->proposed_cause;
    out->proposed_service = name_of(r, "service", out->proposed->service);
    out->proposed_summary = wf_signal_current(out->proposed).summary;
    out->choices = wf_arena_calloc(r->a, around->n_alerting + 1, sizeof *out->choices);
    for (size_t i = 0; i < around->n_alerting; i++) {
        Wf__AlertingService *row = around->alerting[i];
        if (strcmp(row->alert->id, out->proposed->id) != 0)
            out->choices[out->n_choices++] =
                (struct wf_cause_choice){row, name_of(r, "service", row->alert->service),
                                         wf_signal_current(row->alert).summary};
    }
}

// --- the incident -------------------------------------------------------------------------------

static void add_group(struct reading *r, const char *title, const char *text,
                      const Wf__OutageGroup *g)
{
    struct wf_link_group group = {.title = title, .text = text};

    for (size_t i = 0; g && i < g->n_services; i++) {
        const Wf__OutageService *s = g->services[i];
        const char *service = name_of(r, "service", s->service);
        if (i > 0 && strcmp(g->services[i - 1]->team, s->team) == 0)
            group.teams[group.n_teams - 1] =
                wf_arena_printf(r->a, "%s, %s", group.teams[group.n_teams - 1], service);
        else
            group.teams = wf_arena_grow(
                r->a, group.teams, group.n_teams++,
                wf_arena_printf(r->a, "%s: %s", *s->team ? name_of(r, "team", s->team) : "No team",
                                service));
    }
    r->out.groups[r->out.n_groups++] = group;
}

static void add_groups(struct reading *r, const Wf__OutageSummary *s)
{
    struct wf_outage_line lines[WF_OUTAGE_GROUPS];
    size_t n = wf_outage_lines(s, lines);

    for (size_t i = 0; i < n; i++)
        add_group(r, lines[i].name, lines[i].text, lines[i].group);
}

static void add_incident(struct reading *r, const Wf__Incident *inc)
{
    struct wf_link_outage *out = &r->out;
    Wf__PlaceHold **holds = nullptr;
    Wf__Outage **outages = nullptr;

    if (!inc || wf_is_private(inc) || inc->resolved_at)
        return;
    uint64_t number = wf_incident_number(inc->id);
    out->incident_id = inc->id;
    out->commands = commands(r, inc);
    for (size_t i = 0, n = wf_place_holds_shown(r->db, r->a, number, &holds); i < n; i++)
        if (wf_place_hold_lasts(holds[i]))
            out->holds = wf_arena_grow(r->a, out->holds, out->n_holds++, holds[i]);
    add_groups(r, wf_outage_summary(r->reader, number, WF_SUMMARY_COUNTS));
    if (!out->commands)
        return;
    WF_SCOPED_SAMPLER(sampler, r->db, r->a);
    out->shared_place = wf_shared_place_offer(&sampler, number);
    for (size_t i = 0, n = wf_outages_of_incident(r->db, r->a, number, &outages); i < n; i++)
        add_wait(r, outages[i], false);
}

// --- the links ----------------------------------------------------------------------------------

static const Wf__Outage *outage_of(const struct reading *r, const char *id)
{
    return *id ? wf_outage_of_cause(r->db, r->a, wf_cause_number(id)) : nullptr;
}

struct wf_link_outage wf_link_outage_of_page(struct wf_state_reader *reader,
                                             const struct wf_link_subject *s)
{
    struct reading r = begin(reader, s->user);

    if (s->alert) {
        Wf__Alert *m = wf_arena_clone(r.a, &s->alert->base);
        const Wf__GetOutageResponse *around = wf_outage_around(r.db, r.a, m, nullptr, s->user);
        wf_symptoms_fill(r.db, r.a, m);
        r.alert = m;
        for (size_t i = 0; i < around->n_outages; i++)
            add_wait(&r, around->outages[i], false);
        const Wf__Alert *other = may_propose(around, s->cause_id)
                                     ? wf_alert_read(r.db, r.a, wf_alert_number(s->cause_id))
                                     : nullptr;
        other = wf_cause_to_propose(r.db, r.a, other);
        add_choices(&r, other ? wf_outage_around(r.db, r.a, m, other, s->user) : around);
    }
    add_wait(&r, outage_of(&r, s->asked_about), false);
    if (s->offers_command || commands(&r, s->incident))
        add_incident(&r, s->incident);
    return r.out;
}

struct wf_link_outage wf_link_outage_of_notice(struct wf_state_reader *reader,
                                               const Wf__Page *notice)
{
    struct reading r = begin(reader, notice->user);
    const Wf__Outage *o = outage_of(&r, notice->facts->id);

    r.notice = wf_is_notice_to_team(notice) ? notice : nullptr;
    add_wait(&r, o, true);
    if (o && r.notice)
        add_noticed_alerts(&r, o);
    else if (o && commands(&r, incident_of(&r, o)))
        add_incident(&r, incident_of(&r, o));
    return r.out;
}
