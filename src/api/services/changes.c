// SPDX-License-Identifier: Apache-2.0
// StageChanges. This file takes as many changes as fit in a command, and adds to each what the
// front adds to its own request.
#include "api/services/changes.h"

#include <glib.h>

#include "api/core/clocks.h"
#include "api/core/context.h"
#include "api/core/read.h"
#include "api/core/write.h"
#include "api/core/zones.h"
#include "api/services/rules.h"
#include "api/services/schedule.h"
#include "proto/fields.h"

enum { ROOM = WF_COMMAND_MAX - 1024 }; // the rest is for request id, caller and name
// The front's work for one request, and what counts beyond 1 for each change.
enum { MOST = 200, ZONE = 30, LAYER = 4, HOURLY = 100 };
enum { TAG = 4 }; // before each change

static int no_memory(struct wf_err *err)
{
    return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
                          "the server is out of memory: try again");
}

static int check_user(const Wf__User *u, struct wf_err *err)
{
    struct wf_zone zone;
    int rc = *u->time_zone ? wf_zone_read(u->time_zone, 0, 0, &zone, err) : WF_OK;
    return rc == WF_OK ? rc : wf_wrap(err, rc, "user %.63s", u->name);
}

static int plan_schedule(const struct wf_staging *g, Wf__StagedChange *s, struct wf_err *err)
{
    const Wf__ConfigChanged *c = s->change->config;
    Wf__GetScheduleRequest get = WF__GET_SCHEDULE_REQUEST__INIT;
    Wf__Schedule before = *c->schedule; // so a new one keeps how far its turns have moved
    ProtobufCMessage *found = NULL;
    get.name = *c->renamed_from ? c->renamed_from : before.name;
    before.revision = 0;
    int rc = wf_state_query(g->reader, &get.base, &found, err);
    if (rc == WF_OK && c->action == WF__CONFIG_ACTION__UPDATED)
        before = *((Wf__GetScheduleResponse *)found)->schedule;
    if (rc == WF_OK || rc == WF_NOT_FOUND)
        rc = wf_plan_change(g->reader, s->change->config->schedule, &before, s->change->immediately,
                            g->now, g->arena, &s->plan, err);
    return rc == WF_OK ? rc : wf_wrap(err, rc, "schedule %.63s", get.name);
}

static int add_plan(const struct wf_staging *g, Wf__StagedChange *s, struct wf_err *err)
{
    const Wf__ConfigChanged *c = s->change->config;
    struct wf_zone_clock clock;
    if (!c || (c->action != WF__CONFIG_ACTION__CREATED && c->action != WF__CONFIG_ACTION__UPDATED))
        return WF_OK;
    if (c->thing_case == WF__CONFIG_CHANGED__THING_USER)
        return check_user(c->user, err);
    if (wf_clock_for(g->now, &c->base, &clock) &&
        !(s->clock = wf_arena_clone(g->arena, &clock.m.base)))
        return no_memory(err);
    return c->thing_case == WF__CONFIG_CHANGED__THING_SCHEDULE ? plan_schedule(g, s, err) : WF_OK;
}

static size_t work_of_layers(Wf__Layer *const *layers, size_t n)
{
    size_t work = 0;
    for (size_t i = 0; i < n; i++)
        work += LAYER * (1 + layers[i]->n_hours) +
                (layers[i]->unit == WF__TURN_UNIT__HOUR ? HOURLY / MAX(layers[i]->length, 1) : 0);
    return work;
}

// Adds the change's time zone to those that are held.
static size_t work_of(const Wf__ConfigChanged *c, GHashTable *zones)
{
    if (!c || !c->thing_case)
        return 1;
    GTimeZone *tz = wf_zone_hold(wf_field_text((ProtobufCMessage *)c->team, "time_zone"));
    size_t work = !tz ? 1 : g_hash_table_add(zones, tz) ? ZONE : 2;
    if (c->thing_case != WF__CONFIG_CHANGED__THING_SCHEDULE)
        return work;
    const Wf__TemporaryRules *t = c->schedule->temporary;
    return work + work_of_layers(c->schedule->layers, c->schedule->n_layers) +
           (t ? work_of_layers(t->layers, t->n_layers) : 0);
}

int wf_staging_fill(const struct wf_staging *g, Wf__Change *const *changes, size_t n,
                    Wf__StageChangesCommand *c, struct wf_err *err)
{
    g_autoptr(GHashTable) zones =
        g_hash_table_new_full(NULL, NULL, (GDestroyNotify)g_time_zone_unref, NULL);
    size_t bytes = 0, work = 0;
    n = MIN(n, MOST);
    Wf__StagedChange *all = wf_arena_calloc(g->arena, n + 1, sizeof *all);
    c->changes = wf_arena_calloc(g->arena, n + 1, sizeof *c->changes);
    if (!all || !c->changes)
        return no_memory(err);
    for (size_t i = 0; i < n; i++) {
        work += work_of(changes[i]->config, zones);
        if (i > 0 && work > MOST)
            break;
        wf__staged_change__init(&all[i]);
        all[i].change = changes[i];
        int rc = add_plan(g, &all[i], err);
        if (rc != WF_OK)
            return rc;
        bytes += TAG + wf__staged_change__get_packed_size(&all[i]);
        if (i > 0 && bytes > ROOM)
            break;
        c->changes[c->n_changes++] = &all[i];
    }
    return WF_OK;
}

static void stage(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                  const Wf__ReadInfo *info)
{
    const Wf__StageChangesRequest *r = (const void *)wf_call_request(call);
    Wf__StageChangesCommand c = WF__STAGE_CHANGES_COMMAND__INIT;
    struct wf_arena arena;
    struct wf_err err;
    (void)info;
    c.name = r->name;
    c.staged = r->staged;
    wf_arena_init(&arena, WF_CALL_MEMORY_MAX);
    const struct wf_staging g = {api->reader, wf_api_time(api), &arena};
    if (wf_staging_fill(&g, r->changes, r->n_changes, &c, &err) == WF_OK)
        wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                      &(struct wf_write_extra){.body = &c.base});
    else
        wf_api_fail(api, call, &err);
    wf_arena_free(&arena);
}

void wf_stage_changes(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    static const struct wf_rule behind_the_fence = {.kind = WF_RULE_LOOK, .look = stage};
    (void)who;
    wf_read(api, call, &behind_the_fence);
}
