// SPDX-License-Identifier: Apache-2.0
#include "api/services/schedule.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/core/context.h"
#include "api/core/read.h"
#include "api/core/write.h"
#include "api/core/zones.h"
#include "api/services/rules.h"
#include "api/services/schedule_follow.h"
#include "base/assert.h"
#include "base/telemetry/log.h"
#include "domain/pager/time/follow.h"
#include "domain/pager/time/plan.h"
#include "domain/pager/time/rota.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "query/oncall/covered_turn.h"
#include "query/oncall/zone_use.h"

static const wf_unix_ms HOUR = 3600000, DAY = 24 * 3600000;

// --- a plan --------------------------------------------------------------------------------------

// A plan with its memory. Begins as {0}.
struct planned {
    Wf__SchedulePlan m;
    Wf__PlannedLayer layers[2 * WF_LAYERS_MAX], *list[2 * WF_LAYERS_MAX];
    char time_zones[WF_ZONES_VERSION_SIZE];
    size_t handovers, handovers_max;
    struct wf_timeline days; // of all layers, see wf_rota_days()
    // Set by the caller if the edit waits for the next handoff.
    struct wf_state_reader *reader;
    const char *stored_name;
};

static void planned_free(struct planned *p)
{
    for (size_t i = 0; i < p->m.n_layers; i++)
        free(p->layers[i].minutes);
    free(p->m.skipped);
    wf_timeline_free(&p->days);
}

// Whether there is something to plan. What is wrong with the rules is the state's to say, which
// names each field.
static bool can_plan(Wf__Layer *const *layers, size_t n)
{
    const char *field;
    bool good = n <= WF_LAYERS_MAX;
    for (size_t i = 0; i < n && good; i++)
        good = layers[i]->n_users > 0 && layers[i]->n_users <= WF_LIST_MAX &&
               layers[i]->length <= WF_TURN_MAX && layers[i]->n_hours <= WF_HOURS_MAX &&
               !wf_rota_fault(layers[i], &field);
    return good;
}

struct horizon {
    const char *zone, *zone_before; // of the schedule
    wf_unix_ms now, from, until;
    const Wf__TemporaryRules *temporary;
    bool skips_days; // some layer does
};

// Skipped days are always planned from here on, so that timelines of the past show them too.
static wf_unix_ms skips_from(const struct horizon *h)
{
    enum { DAYS_BACK = 92 };
    return h->now / WF_MINUTE_MS * WF_MINUTE_MS - DAYS_BACK * DAY;
}

// Reads the layer's clock. *clock_before is the one that it had before the change.
static int read_clocks(const struct horizon *h, const Wf__Layer *layer, const Wf__Layer *before,
                       struct wf_zone *clock, struct wf_zone *clock_before, struct wf_err *err)
{
    const char *name = *layer->time_zone ? layer->time_zone : h->zone;
    const char *name_before = before && *before->time_zone ? before->time_zone : h->zone_before;
    int rc = wf_zone_read(name, (h->skips_days ? skips_from(h) : h->from) - DAY, h->until + DAY,
                          clock, err);

    if (rc == WF_OK &&
        (!before || strcmp(name, name_before) == 0 ||
         wf_zone_read(name_before, h->now - DAY, h->now + DAY, clock_before, NULL) != WF_OK))
        *clock_before = *clock;
    return rc;
}

// Leave only the hours of temporary rules, or only the others.
static void clip(const struct horizon *h, bool temporary, struct wf_timeline *t)
{
    struct wf_timeline when = {0}, out = {0};
    wf_unix_ms a = wf_timestamp_ms(h->temporary->starts_at) / WF_MINUTE_MS * WF_MINUTE_MS;
    wf_unix_ms b = wf_timestamp_ms(h->temporary->ends_at) / WF_MINUTE_MS * WF_MINUTE_MS;
    wf_timeline_set(&when, INT64_MIN, temporary ? 0 : WF_PERSON(0));
    wf_timeline_set(&when, a, temporary ? WF_PERSON(0) : 0);
    wf_timeline_set(&when, b > a ? b : a, temporary ? 0 : WF_PERSON(0));
    wf_timeline_stack(&out, t, &when, WF_WITHIN);
    wf_timeline_free(&when);
    wf_timeline_free(t);
    *t = out;
}

static void add_days(struct planned *p, const struct horizon *h, const Wf__Layer *layer,
                     const struct wf_zone *clock, bool temporary)
{
    struct wf_timeline days = {0}, all = {0};
    wf_rota_days(layer, clock, skips_from(h), h->until, &days);
    if (h->temporary)
        clip(h, temporary, &days);
    wf_timeline_stack(&all, &p->days, &days, WF_JOINS);
    wf_timeline_free(&days);
    wf_timeline_free(&p->days);
    p->days = all;
}

static int write_skipped(struct planned *p, struct wf_err *err)
{
    p->m.skipped = p->days.failed ? NULL : calloc(p->days.n + 1, sizeof *p->m.skipped);
    if (!p->m.skipped)
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
                              "the server is out of memory: try again");
    for (size_t i = 0; i < p->days.n; i++)
        if ((p->days.steps[i].who == WF_ROTA_SKIPS) == (p->m.n_skipped % 2 == 0))
            p->m.skipped[p->m.n_skipped++] = (uint32_t)(p->days.steps[i].at / WF_MINUTE_MS);
    if (p->m.n_skipped % 2 == 1)
        p->m.skipped[p->m.n_skipped++] = p->m.ends + 1;
    return WF_OK;
}

// True if the edit removes the user who has the turn, and others cover the rest of it. The state keeps that turn
// (state/oncall/kept_shifts.h), so the user's successor must get the next one.
static bool removes_covered_user(const struct planned *p, const struct horizon *h,
                                 const Wf__Layer *before, const struct wf_zone *clock_before,
                                 const Wf__Layer *after)
{
    wf_unix_ms ends;
    const char *user = wf_rota_turn(before, clock_before, h->now, &ends);
    for (size_t i = 0; i < after->n_users; i++)
        if (strcmp(after->users[i], user) == 0)
            return false;
    return *user && !wf_rota_restarts(before, after) &&
           wf_state_turn_is_covered(p->reader, p->stored_name, user, h->now, ends);
}

static int plan_layer(struct planned *p, const struct horizon *h, const Wf__Layer *layer,
                      const Wf__Layer *before, bool temporary, struct wf_err *err)
{
    Wf__PlannedLayer *out = &p->layers[p->m.n_layers];
    struct wf_timeline t = {0};
    struct wf_zone clock, clock_before;
    Wf__Layer l = *layer;
    int rc = read_clocks(h, layer, before, &clock, &clock_before, err);
    if (rc != WF_OK)
        return rc;
    wf__planned_layer__init(out);
    l.moved = before ? wf_rota_moved(before, &clock_before, layer, &clock, h->now) : 0;
    if (before && p->reader && removes_covered_user(p, h, before, &clock_before, layer) &&
        *wf_rota_turn(&l, &clock, h->now, &(wf_unix_ms){0}))
        l.moved = (uint32_t)((l.moved + l.n_users - 1) % l.n_users);
    out->moved = l.moved;
    if (h->skips_days)
        add_days(p, h, layer, &clock, temporary);
    wf_rota_turns(&l, &clock, h->from, h->until, &t);
    if (h->temporary)
        clip(h, temporary, &t);
    out->minutes = t.failed ? NULL : malloc(2 * (t.n + 1) * sizeof *out->minutes);
    p->list[p->m.n_layers++] = out;
    if (out->minutes) {
        out->users = out->minutes + t.n + 1;
        out->n_minutes = out->n_users =
            wf_plan_write(&t, h->from, h->until, out->minutes, out->users);
    }
    wf_timeline_free(&t);
    p->handovers += out->n_minutes;
    if (!out->minutes)
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
                              "the server is out of memory: nothing was done; try again, or ask "
                              "another");
    return p->handovers <= p->handovers_max
               ? WF_OK
               : wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_MANY,
                                "these rules have more than %zu handoffs in %d days: use longer "
                                "shifts, or use fewer layers",
                                p->handovers_max, WF_SHIFTS_DAYS);
}

enum { SAME_PLACE = 1, SAME_START = 2, SAME_USERS = 4, SAME_NAME = 8 };

// How much speaks for two layers being one, before and after a change. 0: nothing.
static int likeness(const Wf__Layer *a, const Wf__Layer *b, bool same_place)
{
    const ProtobufCFieldDescriptor *users =
        protobuf_c_message_descriptor_get_field_by_name(&wf__layer__descriptor, "users");
    int like = (*a->name && strcmp(a->name, b->name) == 0 ? SAME_NAME : 0) |
               (wf_field_equal(users, &a->base, &b->base) ? SAME_USERS : 0) |
               (same_place ? SAME_PLACE : 0);
    return like && strcmp(a->first_handover, b->first_handover) == 0 ? like | SAME_START : like;
}

// Find what each layer was before, the most alike first. Places change when a layer comes or goes.
static void pair_layers(Wf__Layer *const *layers, size_t n, Wf__Layer *const *before,
                        size_t n_before, const Wf__Layer *was[WF_LAYERS_MAX])
{
    bool taken[WF_LAYERS_MAX] = {false};
    for (int like = SAME_NAME | SAME_USERS | SAME_START | SAME_PLACE; like > 0; like--)
        for (size_t i = 0; i < n; i++)
            for (size_t k = 0; k < n_before && !was[i]; k++)
                if (!taken[k] && likeness(layers[i], before[k], i == k) == like) {
                    was[i] = before[k];
                    taken[k] = true;
                }
}

static int plan_layers(struct planned *p, const struct horizon *h, Wf__Layer *const *layers,
                       size_t n, Wf__Layer *const *before, size_t n_before, bool temporary,
                       struct wf_err *err)
{
    const Wf__Layer *was[WF_LAYERS_MAX] = {NULL};
    int rc = WF_OK;
    pair_layers(layers, n, before, n_before, was);
    for (size_t i = 0; i < n && rc == WF_OK; i++)
        rc = plan_layer(p, h, layers[i], was[i], temporary, err);
    return rc;
}

static bool skips_days(Wf__Layer *const *layers, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (layers[i]->n_skip_days > 0)
            return true;
    return false;
}

// Plan a schedule from one time until another, in whole minutes. before: its rules until now, or
// NULL. On failure there is nothing to free.
static int plan(const Wf__Schedule *s, const Wf__Schedule *before, wf_unix_ms now, wf_unix_ms from,
                wf_unix_ms until, struct planned *p, struct wf_err *err)
{
    const Wf__TemporaryRules *t = s->temporary, *was = before ? before->temporary : NULL;
    struct horizon h = {s->time_zone,
                        (before ? before : s)->time_zone,
                        now,
                        from,
                        until,
                        t,
                        skips_days(s->layers, s->n_layers) ||
                            (t && skips_days(t->layers, t->n_layers))};
    wf__schedule_plan__init(&p->m);
    p->m.revision = before ? before->revision : 0;
    p->m.starts = (uint32_t)(from / WF_MINUTE_MS);
    p->m.ends = (uint32_t)(until / WF_MINUTE_MS);
    p->m.time_zones = p->time_zones;
    p->m.layers = p->list;
    // Not their sum: rules that schema 2 accepts must get a plan that it accepts.
    p->handovers_max =
        wf_plan_handoffs_max(t && t->n_layers > s->n_layers ? t->n_layers : s->n_layers);
    int rc = wf_zones_version(p->time_zones, err);
    if (rc == WF_OK)
        rc = plan_layers(p, &h, s->layers, s->n_layers, before ? before->layers : NULL,
                         before ? before->n_layers : 0, false, err);
    if (rc == WF_OK && t)
        rc = plan_layers(p, &h, t->layers, t->n_layers, was ? was->layers : NULL,
                         was ? was->n_layers : 0, true, err);
    if (rc == WF_OK && h.skips_days)
        rc = write_skipped(p, err);
    if (rc != WF_OK)
        planned_free(p);
    return rc;
}

// --- changes of rules ----------------------------------------------------------------------------

static wf_unix_ms minute(wf_unix_ms t)
{
    return t / WF_MINUTE_MS * WF_MINUTE_MS;
}

// True if this node has time zones, and none of that name. p is then the plan that says so.
static bool lacks_zone(const char *name, wf_unix_ms now, struct planned *p)
{
    struct wf_zone zone;
    struct wf_err err;
    if (wf_zones_version(p->time_zones, &err) != WF_OK ||
        wf_zone_read(name, now, now, &zone, &err) == WF_OK ||
        !wf_reason_is(err.reason, WF_WHY_UNKNOWN_TIME_ZONE))
        return false;
    wf__schedule_plan__init(&p->m);
    p->m.time_zones = p->time_zones;
    return true;
}

static const char *const rule_fields[] = {"time_zone", "layers", "temporary", "follows",
                                          "turns_ahead"};

static bool same_rules(const Wf__Schedule *a, const Wf__Schedule *b)
{
    for (size_t i = 0; i < G_N_ELEMENTS(rule_fields); i++)
        if (!wf_field_equal(protobuf_c_message_descriptor_get_field_by_name(
                                &wf__schedule__descriptor, rule_fields[i]),
                            &a->base, &b->base))
            return false;
    return true;
}

// Both layers end at the same time. The first shift of `part` may be cut short.
static bool ends_with(const Wf__PlannedLayer *whole, const Wf__PlannedLayer *part)
{
    if (part->n_minutes > whole->n_minutes)
        return false;
    for (size_t i = 0, k = whole->n_minutes - part->n_minutes; i < part->n_minutes; i++, k++)
        if (i == 0 ? part->minutes[i] > whole->minutes[k] : part->minutes[i] != whole->minutes[k])
            return false;
    return true;
}

// Most zones are the same in two versions of tzdata. So an older version is accepted if it gives
// the stored handoffs for the stored rules.
static int check_tzdata(struct wf_state_reader *reader, const char *name, wf_unix_ms now,
                        struct wf_err *err)
{
    const Wf__Schedule *s;
    const Wf__SchedulePlan *stored = wf_state_stored_plan(reader, name, &s);
    struct planned own = {.handovers = 0};
    int rc = wf_zones_version(own.time_zones, err);
    if (rc != WF_OK || !stored || strcmp(own.time_zones, stored->time_zones) >= 0)
        return rc;
    wf_unix_ms from = MAX(minute(now), (wf_unix_ms)stored->starts * WF_MINUTE_MS);
    wf_unix_ms until = (wf_unix_ms)stored->ends * WF_MINUTE_MS;
    const Wf__Schedule rules = wf_rules_of(s);
    if (until <= from || (rc = plan(&rules, &rules, now, from, until, &own, err)) != WF_OK)
        return rc;
    bool same = own.m.n_layers == stored->n_layers;
    for (size_t i = 0; same && i < stored->n_layers; i++)
        same = ends_with(stored->layers[i], own.m.layers[i]);
    planned_free(&own);
    return same ? WF_OK
                : wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_OLD_TIME_ZONES,
                                 "this server's time zone rules (tzdata %s) would move handoffs "
                                 "that were planned with %s: update tzdata on this server, or make "
                                 "the change through another server",
                                 own.time_zones, stored->time_zones);
}

int wf_plan_change(struct wf_state_reader *reader, const Wf__Schedule *s,
                   const Wf__Schedule *before, bool immediately, wf_unix_ms now, struct wf_arena *a,
                   Wf__SchedulePlan **out, struct wf_err *err)
{
    struct planned p = {.reader = immediately ? NULL : reader,
                        .stored_name = before ? before->name : ""};
    bool no_zone = *s->time_zone && lacks_zone(s->time_zone, now, &p);
    bool planned = *s->time_zone && !no_zone && can_plan(s->layers, s->n_layers) &&
                   (!s->temporary || can_plan(s->temporary->layers, s->temporary->n_layers));
    Wf__Schedule followed;
    int rc = WF_OK;
    *out = NULL;
    if (before && *before->follows && !*s->follows) { // whoever is on call stays on call
        followed = wf_rules_of(before);
        before = &followed;
    }
    if (planned && before && !same_rules(s, before))
        rc = check_tzdata(reader, before->name, now, err);
    if (planned &&
        rc == WF_OK) // from an hour earlier, since the cluster's time may not be there yet
        rc = plan(s, before, now, minute(now - HOUR), minute(now + WF_SHIFTS_DAYS * DAY), &p, err);
    if (rc != WF_OK || !(planned || no_zone))
        return rc;
    *out = wf_arena_clone(a, &p.m.base);
    planned_free(&p);
    return *out ? WF_OK
                : wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
                                 "the server is out of memory: try again");
}

// Propose the request with the plan for the schedule as it will be; NULL: without.
static void propose(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                    const ProtobufCMessage *request, const Wf__Schedule *s,
                    const Wf__Schedule *before, bool immediately)
{
    Wf__SchedulePlan *made = NULL;
    struct wf_arena arena;
    struct wf_err err;
    wf_arena_init(&arena, WF_CALL_MEMORY_MAX);
    if (s && wf_plan_change(api->reader, s, before, immediately, wf_api_time(api), &arena, &made,
                            &err) != WF_OK)
        wf_api_fail(api, call, &err);
    else
        wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                      &(struct wf_write_extra){.body = request, .plan = made});
    wf_arena_free(&arena);
}

void wf_create_schedule(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__CreateScheduleRequest *q = (const void *)wf_call_request(call);
    propose(api, call, who, &q->base, q->schedule, NULL, true);
}

// Apply what the request changes of the rules. False: nothing.
static bool merge(Wf__Schedule *s, const Wf__UpdateScheduleRequest *q)
{
    const Google__Protobuf__FieldMask *mask = q->update_mask;
    bool any = false;
    for (size_t i = 0; i < G_N_ELEMENTS(rule_fields); i++) {
        const ProtobufCFieldDescriptor *f = protobuf_c_message_descriptor_get_field_by_name(
            &wf__schedule__descriptor, rule_fields[i]);
        bool named = !mask || mask->n_paths == 0 ? wf_field_is_set(f, &q->schedule->base) : false;
        for (size_t k = 0; mask && k < mask->n_paths; k++)
            named = named || strcmp(mask->paths[k], rule_fields[i]) == 0;
        if (named)
            wf_field_share(f, &s->base, &q->schedule->base);
        any = any || named;
    }
    return any;
}

// A change keeps whoever is on call. So to advance a rotation, it is planned as if the next person were.
static const Wf__Schedule *advanced(struct wf_arena *a, const Wf__Schedule *before,
                                    const Wf__UpdateScheduleRequest *q)
{
    bool advances = before && q->advance_layer > 0 && q->advance_layer <= before->n_layers;
    Wf__Schedule *copy = advances ? wf_arena_clone(a, &before->base) : NULL;
    if (copy)
        copy->layers[q->advance_layer - 1]->moved++;
    return copy ? copy : before;
}

static bool is_immediate(const Wf__UpdateScheduleRequest *q)
{
    return q->immediately || q->advance_layer > 0;
}

int wf_plan_request(struct wf_state_reader *reader, ProtobufCMessage *request, wf_unix_ms now,
                    struct wf_arena *a, Wf__SchedulePlan **out, struct wf_err *err)
{
    const Wf__Schedule *given = (const void *)wf_field_message(request, "schedule");
    Wf__GetScheduleRequest get = WF__GET_SCHEDULE_REQUEST__INIT;
    ProtobufCMessage *found;
    if (!given)
        return WF_OK;
    if (request->descriptor != &wf__update_schedule_request__descriptor)
        return wf_plan_change(reader, given, NULL, true, now, a, out, err);
    get.name = given->name;
    int rc = wf_state_query(reader, &get.base, &found, err);
    if (rc != WF_OK)
        return rc == WF_NOT_FOUND ? WF_OK : rc;
    const Wf__Schedule *before = ((Wf__GetScheduleResponse *)found)->schedule;
    Wf__Schedule s = *before;
    wf_complete_follow_request(reader, a, before, now, (void *)request);
    before = advanced(a, before, (const void *)request);
    return merge(&s, (const void *)request)
               ? wf_plan_change(reader, &s, before, is_immediate((const void *)request), now, a,
                                out, err)
               : WF_OK;
}

// The state is as new as the request: the rules that stay are those that it meets.
static void update(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info)
{
    const Wf__UpdateScheduleRequest *q = (const void *)wf_call_request(call);
    Wf__GetScheduleRequest get = WF__GET_SCHEDULE_REQUEST__INIT;
    ProtobufCMessage *found = NULL;
    struct wf_err err;
    (void)info;
    get.name = q->schedule ? q->schedule->name : "";
    int rc = wf_state_query(api->reader, &get.base, &found, &err);
    if (rc != WF_OK && rc != WF_NOT_FOUND) {
        wf_api_fail(api, call, &err);
        return;
    }
    const Wf__Schedule *before = found ? ((Wf__GetScheduleResponse *)found)->schedule : NULL;
    Wf__Schedule s = WF__SCHEDULE__INIT;
    struct wf_arena arena;
    if (!wf_api_arena(call, &arena))
        return;
    if (before) {
        s = *before;
        Wf__UpdateScheduleRequest *copy = wf_arena_clone(&arena, &q->base);
        wf_complete_follow_request(api->reader, &arena, before, wf_api_time(api), copy);
        q = copy;
    }
    propose(api, call, who, &q->base, before && merge(&s, q) ? &s : NULL,
            advanced(&arena, before, q), is_immediate(q));
    wf_arena_free(&arena);
}

void wf_update_schedule(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    static const struct wf_rule behind_the_fence = {.kind = WF_RULE_LOOK, .look = update};
    (void)who;
    wf_read(api, call, &behind_the_fence);
}

// --- the days ahead ------------------------------------------------------------------------------

static void on_extended(struct wf_ask *ask)
{
    wf_ask_free(ask); // what was refused is wanted still
}

void wf_plan_extend(struct wf_api *api, const Wf__Schedule *s, const Wf__SchedulePlan *old)
{
    Wf__ExtendScheduleCommand c = WF__EXTEND_SCHEDULE_COMMAND__INIT;
    wf_unix_ms now = wf_api_time(api), from = (wf_unix_ms)old->ends * WF_MINUTE_MS;
    char version[WF_ZONES_VERSION_SIZE], id[WF_ASSIGNED_ID_SIZE];
    struct planned p = {.handovers = 0};
    struct wf_command command;
    struct wf_err err;
    int rc = wf_zones_version(version, &err);
    if (rc == WF_OK && strcmp(version, old->time_zones) > 0)
        from = minute(now - HOUR);
    else if (rc == WF_OK && strcmp(version, old->time_zones) < 0)
        rc = wf_fail(&err, WF_FAILED_PRECONDITION,
                     "it uses tzdata %s, but this server has %s: install the newer tzdata",
                     old->time_zones, version);
    wf_unix_ms until = minute(now + WF_SHIFTS_DAYS * DAY);
    if (rc == WF_OK && until <= (wf_unix_ms)old->ends * WF_MINUTE_MS)
        return;
    if (rc == WF_OK)
        rc = plan(s, s, now, from, until, &p, &err);
    if (rc != WF_OK) {
        wf_log(WF_LOG_WARN, "a schedule's shifts were not extended", "schedule", s->name, "why",
               err.msg, NULL);
        return;
    }
    c.schedule = s->name;
    c.plan = &p.m;
    wf_command_by_node(&command, api->o.node, wf_assign_id(api, id),
                       WF__COMMAND__REQUEST_EXTEND_SCHEDULE, &c);
    (void)wf_port_ask(api->o.port, wf_ask_command(&command, on_extended, NULL));
    planned_free(&p);
}

// --- reads ---------------------------------------------------------------------------------------

// The time now, and not before what the state has seen: who has just taken the pager has it.
static wf_unix_ms now_of(struct wf_api *api)
{
    struct wf_state_view seen;
    struct wf_err err;
    wf_unix_ms now = wf_api_time(api);
    return wf_state_reader_view(api->reader, &seen, &err) == WF_OK && seen.time > now ? seen.time
                                                                                      : now;
}

// Answers a read whose field "at" is now unless it is given.
void wf_read_as_of_now(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info)
{
    union {
        ProtobufCMessage base;
        Wf__GetOnCallRequest on_call;
        Wf__GetHandoffRequest handoff;
        Wf__GetPromptRequest prompt;
        Wf__GetServiceActivityRequest activity;
        Wf__ListRisksRequest risks;
        Wf__PreviewPolicyRequest policy;
        Wf__ProveAlertRequest proof;
        Wf__SimulateAlertRequest simulation;
    } q;
    const ProtobufCMessage *asked = wf_call_request(call);
    Google__Protobuf__Timestamp now;
    (void)who;
    WF_ASSERT(asked->descriptor->sizeof_message <= sizeof q);
    memcpy(&q, asked, asked->descriptor->sizeof_message);
    wf_timestamp_init(&now, now_of(api));
    if (!wf_field_message(asked, "at"))
        *(Google__Protobuf__Timestamp **)wf_field_at(&q.base, "at") = &now;
    wf_read_answer(api, call, &q.base, info);
}

void wf_get_team_timeline(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                          const Wf__ReadInfo *info)
{
    Wf__GetTeamTimelineRequest q = *(const Wf__GetTeamTimelineRequest *)wf_call_request(call);
    Google__Protobuf__Timestamp from, until;
    (void)who;
    wf_timestamp_init(&from, now_of(api));
    q.starts_at = q.starts_at ? q.starts_at : &from;
    wf_timestamp_init(&until, wf_timestamp_ms(q.starts_at) + 21 * DAY);
    q.ends_at = q.ends_at ? q.ends_at : &until;
    wf_read_answer(api, call, &q.base, info);
}

void wf_list_user_shifts(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                         const Wf__ReadInfo *info)
{
    Wf__ListUserShiftsRequest q = *(const Wf__ListUserShiftsRequest *)wf_call_request(call);
    Google__Protobuf__Timestamp from, until;
    q.user = *q.user ? q.user : who->name;
    wf_timestamp_init(&from, now_of(api));
    q.starts_at = q.starts_at ? q.starts_at : &from;
    wf_timestamp_init(&until, wf_timestamp_ms(q.starts_at) + 90 * DAY);
    q.ends_at = q.ends_at ? q.ends_at : &until;
    wf_read_answer(api, call, &q.base, info);
}

void wf_list_cover_requests(struct wf_api *api, struct wf_call *call,
                            const struct wf_principal *who, const Wf__ReadInfo *info)
{
    Wf__ListCoverRequestsRequest q = *(const Wf__ListCoverRequestsRequest *)wf_call_request(call);
    Google__Protobuf__Timestamp now;
    q.user = *q.user ? q.user : who->name;
    wf_timestamp_init(&now, now_of(api));
    q.at = q.at ? q.at : &now;
    wf_read_answer(api, call, &q.base, info);
}

void wf_list_time_off(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                      const Wf__ReadInfo *info)
{
    Wf__ListTimeOffRequest q = *(const Wf__ListTimeOffRequest *)wf_call_request(call);
    Google__Protobuf__Timestamp now;
    (void)who;
    wf_timestamp_init(&now, now_of(api));
    q.starts_at = q.starts_at ? q.starts_at : &now;
    wf_read_answer(api, call, &q.base, info);
}

// Cuts the past off a period, which may leave it empty, and gives it a default length. The new times are in `times`.
static void keep_future(struct wf_api *api, Google__Protobuf__Timestamp **starts,
                        Google__Protobuf__Timestamp **ends, wf_unix_ms length,
                        Google__Protobuf__Timestamp times[2])
{
    wf_unix_ms now = now_of(api), given = wf_timestamp_ms(*starts),
               from = given > now ? given : now;
    wf_unix_ms until = *ends ? wf_timestamp_ms(*ends) : from + length;
    wf_timestamp_init(&times[0], from);
    wf_timestamp_init(&times[1], until < from && until >= given ? from : until);
    *starts = &times[0];
    *ends = &times[1];
}

void wf_list_conflicts(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info)
{
    Wf__ListConflictsRequest q = *(const Wf__ListConflictsRequest *)wf_call_request(call);
    Google__Protobuf__Timestamp times[2];
    (void)who;
    keep_future(api, &q.starts_at, &q.ends_at, 28 * DAY, times);
    wf_read_answer(api, call, &q.base, info);
}

void wf_list_cover_candidates(struct wf_api *api, struct wf_call *call,
                              const struct wf_principal *who, const Wf__ReadInfo *info)
{
    Wf__ListCoverCandidatesRequest q =
        *(const Wf__ListCoverCandidatesRequest *)wf_call_request(call);
    Google__Protobuf__Timestamp times[2];
    (void)who;
    keep_future(api, &q.starts_at, &q.ends_at, DAY, times);
    wf_read_answer(api, call, &q.base, info);
}

void wf_get_shifts(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info)
{
    Wf__GetShiftsRequest q = *(const Wf__GetShiftsRequest *)wf_call_request(call);
    Google__Protobuf__Timestamp from, until;
    (void)who;
    wf_timestamp_init(&from, now_of(api));
    q.starts_at = q.starts_at ? q.starts_at : &from;
    wf_timestamp_init(&until, wf_timestamp_ms(q.starts_at) + 28 * DAY);
    q.ends_at = q.ends_at ? q.ends_at : &until;
    wf_read_answer(api, call, &q.base, info);
}
