// SPDX-License-Identifier: Apache-2.0
// A schedule for tests. Its plans are computed as an API worker computes them, in UTC.
#ifndef WF_TEST_SCHEDULE_FIXTURE_H
#define WF_TEST_SCHEDULE_FIXTURE_H

#include "world.h"

#include <stdio.h>
#include <string.h>

#include "domain/pager/time/plan.h"
#include "domain/pager/time/rota.h"

#define HOURS(n) ((int64_t)(n)*3600000)
#define DAYS(n)  (24 * HOURS(n))

static const struct wf_zone utc = {.n = 1};
// A Monday. world_open() begins earlier.
static const char *const BEGIN = "2026-12-07T09:00:00Z";

// --- plans ----------------------------------------------------------------------------------------

struct made {
    Wf__SchedulePlan m;
    Wf__PlannedLayer layers[4], *list[4];
    uint32_t numbers[4][2][1000];
};

static inline Wf__SchedulePlan *plan(struct made *p, const Wf__Schedule *s, uint64_t revision,
                                     wf_unix_ms from, wf_unix_ms until)
{
    wf__schedule_plan__init(&p->m);
    p->m.revision = revision;
    p->m.time_zones = "2026a";
    p->m.starts = (uint32_t)(from / WF_MINUTE_MS);
    p->m.ends = (uint32_t)(until / WF_MINUTE_MS);
    p->m.layers = p->list;
    for (size_t i = 0; i < s->n_layers; i++) {
        struct wf_timeline t = {0};
        Wf__PlannedLayer *l = p->list[i] = &p->layers[i];
        wf_rota_turns(s->layers[i], &utc, from, until, &t);
        wf__planned_layer__init(l);
        l->minutes = p->numbers[i][0];
        l->users = p->numbers[i][1];
        l->n_minutes = l->n_users = wf_plan_write(&t, from, until, l->minutes, l->users);
        wf_timeline_free(&t);
        p->m.n_layers++;
    }
    return &p->m;
}

// --- a schedule -----------------------------------------------------------------------------------

struct ops {
    Wf__Schedule m;
    Wf__Layer layer, *layers[1];
};

// "ops": ricardo, chris and tia for a week each, from Monday 09:00 on. ricardo begins.
static inline struct ops *fill(struct ops *o)
{
    static const char *users[] = {"ricardo", "chris", "tia"};
    wf__schedule__init(&o->m);
    wf__layer__init(&o->layer);
    o->layer.users = users;
    o->layer.n_users = 3;
    o->layer.unit = WF__TURN_UNIT__WEEK;
    o->layer.first_handover = "2026-12-07T09:00";
    o->layers[0] = &o->layer;
    o->m.layers = o->layers;
    o->m.n_layers = 1;
    o->m.name = "ops";
    o->m.time_zone = "UTC";
    return o;
}

static inline int create(struct world *w, const char *who, Wf__Schedule *s)
{
    static struct made p;
    Wf__CreateScheduleRequest r = WF__CREATE_SCHEDULE_REQUEST__INIT;
    r.schedule = s;
    if (!w->plan)
        w->plan = plan(&p, s, 0, w->now - HOURS(1), w->now + DAYS(400));
    return world_do(w, who, &r.base);
}

static inline void begin(struct world *w)
{
    struct ops o;
    world_open(w);
    assert_int_equal(wf_rfc3339_parse(BEGIN, &w->now), 0);
    assert_int_equal(create(w, "sam", &fill(&o)->m), WF_OK);
}

// Who is on call that many hours from the beginning on, as "ricardo chris" or "".
static inline const char *at(struct world *w, int hours)
{
    static char text[128];
    Wf__GetOnCallRequest q = WF__GET_ON_CALL_REQUEST__INIT;
    Google__Protobuf__Timestamp t;
    wf_unix_ms begun;
    wf_rfc3339_parse(BEGIN, &begun);
    wf_timestamp_init(&t, begun + HOURS(hours));
    q.at = &t;
    q.schedule = "ops";
    Wf__GetOnCallResponse *a = query(w, &q.base);
    assert_non_null(a);
    text[0] = '\0';
    for (size_t i = 0; i < a->on_call[0]->n_users; i++)
        strcat(strcat(text, i > 0 ? " " : ""), a->on_call[0]->users[i]);
    return text;
}

// An override from one hour to another one, counted from now.
static inline int override(struct world *w, const char *who, int from, int until, const char *user,
                           const char *instead_of)
{
    Wf__CreateOverrideRequest r = WF__CREATE_OVERRIDE_REQUEST__INIT;
    Wf__Override o = WF__OVERRIDE__INIT;
    Google__Protobuf__Timestamp a, b;
    wf_timestamp_init(&a, w->now + HOURS(from));
    wf_timestamp_init(&b, w->now + HOURS(until));
    o.schedule = "ops";
    o.starts_at = &a;
    o.ends_at = &b;
    o.user = user;
    o.instead_of = instead_of;
    r.override = &o;
    return world_do(w, who, &r.base);
}

#endif
