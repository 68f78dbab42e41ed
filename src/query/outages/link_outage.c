// SPDX-License-Identifier: Apache-2.0
#include "query/outages/link_outage.h"

#include <string.h>
#include <sys/param.h>

#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/resources/display_names.h"
#include "query/outages/outage.h"

static void add_waiting(struct wf_db *db, struct wf_arena *a, const Wf__ServiceSymptoms *s,
                        struct wf_link_outage *out)
{
    struct wf_waiting_team *t = out->n_waiting > 0 ? &out->waiting[out->n_waiting - 1] : NULL;
    const char *service = wf_display_name_of(db, a, "service", s->service);
    const char *count = s->waiting > 1 ? wf_arena_printf(a, " (%u alerts)", s->waiting) : "";

    out->waiting_alerts += s->waiting;
    if (t && *s->team && strcmp(t->team, s->team) == 0) {
        t->services = wf_arena_printf(a, "%s, %s%s", t->services, service, count);
        t->pages_at = MIN(t->pages_at, wf_timestamp_ms(s->pages_at));
        return;
    }
    out->waiting[out->n_waiting++] = (struct wf_waiting_team){
        .team = s->team,
        .service = s->service,
        .name = *s->team ? wf_display_name_of(db, a, "team", s->team) : service,
        .services = *s->team ? wf_arena_printf(a, "%s%s", service, count) : count,
        .pages_at = wf_timestamp_ms(s->pages_at)};
}

static void add_choices(struct wf_db *db, struct wf_arena *a, const Wf__GetOutageResponse *r,
                        struct wf_link_outage *out)
{
    wf_unix_ms first = INT64_MAX, last = 0;

    out->choices = wf_arena_calloc(a, r->n_alerting + 1, sizeof *out->choices);
    for (; out->n_choices < r->n_alerting; out->n_choices++) {
        const Wf__AlertingService *s = r->alerting[out->n_choices];
        out->choices[out->n_choices] = (struct wf_cause_choice){
            s->alert->id, wf_display_name_of(db, a, "service", s->alert->service),
            wf_signal_current(s->alert).summary, s->alerts};
        first = MIN(first, wf_timestamp_ms(s->alert->triggered_at));
        last = MAX(last, wf_timestamp_ms(s->alert->triggered_at));
        out->began_within_ms = last - first;
    }
}

struct wf_link_outage wf_link_outage_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    const Wf__GetOutageResponse *r = wf_outage_around(db, a, m, NULL);
    struct wf_link_outage out = {0};

    // The alert's own symptoms come last, and matter more than those of its cause.
    for (size_t i = r->n_outages; i-- > 0 && out.n_waiting == 0;) {
        const Wf__Outage *o = r->outages[i];
        out.cause_id = o->cause->id;
        out.cause_service = o->place_hold ? o->place_hold->place
                                          : wf_display_name_of(db, a, "service", o->cause->service);
        out.worker = *o->worked_on_by ? wf_display_name_of(db, a, "user", o->worked_on_by) : "";
        out.is_cause = strcmp(o->cause->id, m->id) == 0;
        out.waiting = wf_arena_calloc(a, o->n_services + 1, sizeof *out.waiting);
        for (size_t k = 0; k < o->n_services; k++)
            if (o->services[k]->waiting > 0)
                add_waiting(db, a, o->services[k], &out);
    }
    add_choices(db, a, r, &out);
    return out;
}
