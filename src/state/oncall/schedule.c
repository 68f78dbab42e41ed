// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/schedule.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "domain/pager/time/follow.h"
#include "domain/pager/time/plan.h"
#include "domain/pager/time/rota.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/actors.h"
#include "state/core/events/audit.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/core/resources/update.h"
#include "state/oncall/calendars.h"
#include "state/oncall/followers.h"
#include "state/oncall/kept_shifts.h"
#include "state/oncall/past.h"
#include "state/oncall/schedule_names.h"
#include "state/oncall/shift_journal.h"
#include "state/oncall/shifts.h"
#include "state/oncall/skipped_days.h"

static const wf_unix_ms DAY = 86400000;
enum { PREVIEW_BYTES = 48 * 1024 }; // a month of hourly shifts

size_t wf_schedule_layers(struct wf_arena *a, const Wf__Schedule *schedule, Wf__Layer ***out)
{
    const Wf__Schedule rules = wf_rules_of(schedule), *s = &rules;
    size_t temporary = s->temporary ? s->temporary->n_layers : 0;

    *out = wf_arena_alloc(a, (s->n_layers + temporary + 1) * sizeof **out);
    if (s->n_layers > 0)
        memcpy(*out, s->layers, s->n_layers * sizeof **out);
    if (temporary > 0)
        memcpy(*out + s->n_layers, s->temporary->layers, temporary * sizeof **out);
    return s->n_layers + temporary;
}

bool wf_layer_has_ended(const Wf__Layer *layer, wf_unix_ms at)
{
    return layer->ends_at && wf_timestamp_ms(layer->ends_at) <= at;
}

void wf_schedule_members(struct wf_arena *a, const Wf__Schedule *s, wf_unix_ms at,
                         struct wf_chosen *c)
{
    const Wf__Schedule rules = wf_rules_of(s);
    Wf__Layer **layers;
    size_t n = wf_schedule_layers(a, s, &layers);

    if (rules.temporary && wf_timestamp_ms(rules.temporary->ends_at) <= at)
        n = rules.n_layers;
    for (size_t i = 0; i < n; i++)
        if (!wf_layer_has_ended(layers[i], at))
            wf_choose(a, c, layers[i]->users, layers[i]->n_users, NULL);
}

// --- checks -------------------------------------------------------------------------------------

static void check_layer(struct wf_op *op, const Wf__Layer *l)
{
    const char *field, *fault = wf_rota_fault(l, &field);

    wf_need_line(op, "name", l->name, 0, WF_NAME_MAX);
    if (l->n_users > WF_LIST_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "users", WF_LIST_MAX,
                        "users has %zu names, at most %d", l->n_users, WF_LIST_MAX);
    if (!wf_rota_has_people(l))
        wf_refuse_field(op, WF_WHY_REQUIRED, "users", 0,
                        "a layer has nobody: add at least one person");
    wf_need_line(op, "time_zone", l->time_zone, 0, WF_USER_NAME_MAX);
    wf_need_range(op, "length", l->length, 0, WF_TURN_MAX);
    if (l->n_hours > WF_HOURS_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "hours", WF_HOURS_MAX, "a layer has at most %d hours",
                        WF_HOURS_MAX);
    if (fault)
        wf_refuse_field(op, WF_WHY_BAD_RULE, field, 0, "%s %s", field, fault);
}

static size_t layers_max(const struct wf_op *op)
{
    return (size_t)wf_raised_limit(op, WF_LAYERS_V2_MAX, WF_LAYERS_MAX);
}

static void check_layers(struct wf_op *op, const char *within, Wf__Layer **layers, size_t n)
{
    const char *before = op->within;

    if (n > layers_max(op))
        wf_refuse_field(op, WF_WHY_TOO_MANY, "layers", (int64_t)layers_max(op),
                        "%zu layers, at most %zu", n, layers_max(op));
    op->within = within;
    for (size_t i = 0; i < n && n <= layers_max(op); i++)
        check_layer(op, layers[i]);
    op->within = before;
}

// All layers together name no more people than one may.
static void check_crowd(struct wf_op *op, Wf__Layer *const *layers, size_t n)
{
    const char *names[WF_LIST_MAX + 1];
    size_t known = 0;

    for (size_t i = 0; i < n; i++)
        for (size_t u = 0; u < layers[i]->n_users && known <= WF_LIST_MAX; u++) {
            size_t k = 0;
            while (k < known && strcmp(names[k], layers[i]->users[u]) != 0)
                k++;
            if (k == known)
                names[known++] = layers[i]->users[u];
        }
    if (known > WF_LIST_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "layers", WF_LIST_MAX,
                        "a schedule names at most %d people", WF_LIST_MAX);
}

static void check_users(struct wf_op *op, const char *field, Wf__Layer *const *layers, size_t n)
{
    for (size_t i = 0; i < n && i < layers_max(op); i++)
        for (size_t u = 0; u < layers[i]->n_users && u < WF_LIST_MAX; u++)
            if (*layers[i]->users[u] && !wf_need_responder_role(op, field, layers[i]->users[u]))
                return;
}

// Adds unknown people to the violations. things.c looks them up only if there is none, since lists
// may be too long then.
static void check_people(struct wf_op *op, const Wf__Schedule *s)
{
    if (*s->manager)
        wf_need_person(op, "manager", s->manager);
    check_users(op, "layers.users", s->layers, s->n_layers);
    if (s->temporary)
        check_users(op, "temporary.layers.users", s->temporary->layers, s->temporary->n_layers);
}

static void check_temporary(struct wf_op *op, const Wf__TemporaryRules *t)
{
    if (!t)
        return;
    if (!t->starts_at || !t->ends_at ||
        wf_timestamp_ms(t->starts_at) >= wf_timestamp_ms(t->ends_at))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "temporary", 0,
                        "temporary rules need a starts_at, and an ends_at that is later");
    check_layers(op, "schedule.temporary.layers.", t->layers, t->n_layers);
}

static bool same_rules(const ProtobufCMessage *a, const ProtobufCMessage *b)
{
    static const char *const fields[] = {"time_zone", "layers", "temporary", "follows",
                                         "turns_ahead"};

    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++)
        if (!wf_field_equal(
                protobuf_c_message_descriptor_get_field_by_name(a->descriptor, fields[i]), a, b))
            return false;
    return true;
}

// The plan that has come with the command is for these rules, as of now.
static bool need_plan(struct wf_op *op, const Wf__SchedulePlan *plan, uint64_t revision,
                      Wf__Layer *const *layers, size_t n)
{
    if (plan && plan->revision != revision)
        return wf_refuse(op, WF_ABORTED, WF_WHY_STALE_REVISION,
                         "somebody has changed the schedule at the same moment: look again before "
                         "you change it");
    return (plan && wf_plan_fits(plan, n, layers) &&
            (wf_unix_ms)plan->starts * WF_MINUTE_MS <= op->time &&
            (wf_unix_ms)plan->ends * WF_MINUTE_MS > op->time) ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_BAD_PLAN,
                     "the node that took the request has worked out no shifts that fit these "
                     "rules: ask another node, and look at this one's clock and version");
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    Wf__Schedule *s = (Wf__Schedule *)thing;
    const Wf__SchedulePlan *plan = op->cmd->plan;
    const ProtobufCMessage *old =
        s->revision == 0 ? NULL : wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, s->name);
    Wf__Layer **layers;

    wf_schedule_names_check(op, s);
    op->s->hooks->notices_check(op, (const Wf__Schedule *)old, s);
    op->s->hooks->commanders_check(op, (const Wf__Schedule *)old, s);
    if (old && same_rules(old, thing))
        return;
    if (wf_need_line(op, "time_zone", s->time_zone, 1, WF_USER_NAME_MAX) && plan &&
        *plan->time_zones && plan->ends == 0)
        wf_refuse_field(op, WF_WHY_UNKNOWN_TIME_ZONE, "time_zone", 0,
                        "there is no time zone \"%s\": write it like \"Europe/Prague\"",
                        s->time_zone);
    wf_follower_check(op, s);
    if (*s->follows)
        return;
    check_layers(op, "schedule.layers.", s->layers, s->n_layers);
    check_temporary(op, s->temporary);
    size_t n = wf_schedule_layers(op->arena, s, &layers);
    if (wf_fits(op))
        check_crowd(op, layers, n);
    else
        check_people(op, s);
    if (!wf_fits(op) || !need_plan(op, plan, s->revision, layers, n))
        return;
    for (size_t i = 0; i < n; i++)
        layers[i]->moved = plan->layers[i]->moved;
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    wf_schedule_names_changed(op, before, after);
    wf_past_keep_schedule(op, before, after);
    if (after && wf_has_schema(op, WF_SCHEMA_9)) // first, because the notices set timers by it
        op->s->hooks->clock_keep(op, ((const Wf__Schedule *)after)->time_zone);
    op->s->hooks->notices_changed(op, before, after);
    if (after && wf_has_schema(op, WF_SCHEMA_3) && !wf_has_schema(op, WF_SCHEMA_9))
        op->s->hooks->clock_keep(op, ((const Wf__Schedule *)after)->time_zone);
    if (!after) {
        wf_shift_journal_note_deleted(op, before);
        wf_calendars_drop_schedule(op, ((const Wf__Schedule *)before)->name);
    }
    op->s->hooks->commanders_changed(op, before, after);
}

static Wf__Schedule *find(struct wf_op *op, const char *name)
{
    return (Wf__Schedule *)wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, name);
}

// Applying a waiting edit now is a change, even if no field changes.
static const char *updating(struct wf_op *op, const ProtobufCMessage *thing,
                            const Google__Protobuf__FieldMask *mask)
{
    const Wf__Schedule *s = (const Wf__Schedule *)thing;

    (void)mask;
    if (!op->cmd->update_schedule->immediately)
        return NULL;
    bool waits = wf_kept_until(s) > op->time;
    for (const char *name = ""; !waits && (name = wf_follower_after(op, s->name, name));) {
        const Wf__Schedule *follower = find(op, name);
        waits = follower && wf_kept_until(follower) > op->time;
    }
    return waits ? wf_arena_printf(op->arena, "%s changed the schedule %s, with immediate effect",
                                   op->display, s->name)
                 : NULL;
}

const struct wf_kind wf_kind_schedule = {
    .service = &wf__schedule_service__descriptor,
    .type = &wf__schedule__descriptor,
    .names = {{.field = "manager"},
              {.field = "owner_team", .kind = &wf_kind_team},
              {.field = "layers.users", .on_call = true},
              {.field = "temporary.layers.users", .on_call = true},
              {.field = "follows", .kind = &wf_kind_schedule},
              {.field = "followed.layers.users", .on_call = true},
              {.field = "followed.temporary.layers.users", .on_call = true},
              {.field = "kept_shifts.users", .on_call = true}},
    .check = check,
    .updating = updating,
    .is_shared = wf_follower_may_be_detached,
    .changed = changed,
    .current_name = wf_schedule_current_name,
};

// --- changes ------------------------------------------------------------------------------------

static void store_plan(struct wf_op *op, const Wf__Schedule *s, const Wf__SchedulePlan *plan,
                       enum wf_plan_cause cause)
{
    wf_shifts_plan(op, s, plan);
    wf_followers_update(op, s, plan, cause);
}

// The shifts follow; *gaps is when there is nobody. Those on call by the rules `kept`, unless it is NULL, stay so.
static size_t follow(struct wf_op *op, Wf__Schedule *s, const Wf__Schedule *kept, Wf__Shift ***gaps)
{
    const Wf__SchedulePlan *plan =
        *s->follows ? wf_shifts_plan_of(&op->s->db, op->arena, s->follows) : op->cmd->plan;

    if (!plan)
        return 0; // the state is damaged, and the node stops
    if (kept)
        wf_kept_shifts_update(op, kept, s, plan);
    else
        (void)wf_kept_shifts_end(op, s);
    store_plan(op, s, plan, kept ? WF_PLAN_EDITED : WF_PLAN_EDITED_NOW);
    // A follower's plan is extended with its primary's.
    wf_due_set(op, WF_DUE_SHIFTS, s->name, *s->follows ? 0 : op->time + DAY);
    if (op->bulk)
        return 0;
    return wf_shifts_and_skips(
        &op->s->db, op->arena, s->name,
        &(struct wf_shifts_asked){
            .from = op->time, .until = INT64_MAX, .max = WF_GAPS_SHOWN, .which = WF_SHIFTS_GAPS},
        gaps);
}

static size_t preview(struct wf_op *op, const char *schedule, const Wf__TimeSpan *period,
                      Wf__Shift ***out)
{
    if (!op->dry || !period)
        return 0;
    const struct wf_shifts_asked q = {.from = wf_timestamp_ms(period->starts_at),
                                      .until = wf_timestamp_ms(period->ends_at),
                                      .max = WF_SHIFTS_SHOWN_MAX};
    size_t n = wf_shifts_and_skips(&op->s->db, op->arena, schedule, &q, out), bytes = 0, fit = 0;
    while (fit < n && bytes < PREVIEW_BYTES)
        bytes += wf__shift__get_packed_size((*out)[fit++]);
    return fit;
}

void wf_schedule_create(struct wf_op *op, const Wf__CreateScheduleRequest *r)
{
    wf_thing_create(op, r);
    if (!op->response)
        return;
    Wf__CreateScheduleResponse *answer = (Wf__CreateScheduleResponse *)(uintptr_t)op->response;
    answer->n_gaps = follow(op, answer->schedule, NULL, &answer->gaps);
    answer->n_shifts = preview(op, answer->schedule->name, r->preview, &answer->shifts);
}

// The plan has the advanced rotation. Returns a request that counts as a change of the rules, or NULL after refusing.
static const Wf__UpdateScheduleRequest *need_advance(struct wf_op *op, const Wf__Schedule *old,
                                                     const Wf__UpdateScheduleRequest *r)
{
    if (!old)
        return r;
    if (*old->follows) {
        wf_refuse_field(op, WF_WHY_BAD_RULE, "advance_layer", 0,
                        "%s follows %s: advance %s, or change turns_ahead", old->name, old->follows,
                        old->follows);
        return NULL;
    }
    if (!wf_need_range(op, "advance_layer", r->advance_layer, 1,
                       MIN(old->n_layers, r->schedule->n_layers)))
        return NULL;
    Wf__UpdateScheduleRequest *copy = wf_arena_clone(op->arena, &r->base);
    copy->schedule->layers[r->advance_layer - 1]->moved = WF_LIST_MAX; // no stored layer has this
    return copy;
}

static void end_kept_shifts(struct wf_op *op, Wf__Schedule *s)
{
    if (wf_kept_shifts_end(op, s))
        wf_shifts_refresh(op, s->name);
    for (const char *name = ""; (name = wf_follower_after(op, s->name, name));) {
        Wf__Schedule *follower = find(op, name);
        if (follower && wf_kept_shifts_end(op, follower))
            wf_shifts_refresh(op, name);
    }
}

void wf_schedule_update(struct wf_op *op, const Wf__UpdateScheduleRequest *r)
{
    const ProtobufCMessage *old = wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule,
                                                r->schedule ? r->schedule->name : "");

    if (r->advance_layer && !(r = need_advance(op, (const Wf__Schedule *)old, r)))
        return;
    wf_thing_update(op, r);
    if (!op->response)
        return;
    Wf__UpdateScheduleResponse *answer = (Wf__UpdateScheduleResponse *)(uintptr_t)op->response;
    const Wf__Schedule *kept = r->immediately || r->advance_layer ? NULL : (const void *)old;
    if (!same_rules(old, &answer->schedule->base))
        answer->n_gaps = follow(op, answer->schedule, kept, &answer->gaps);
    else if (!kept)
        end_kept_shifts(op, answer->schedule);
    answer->n_shifts = preview(op, answer->schedule->name, r->preview, &answer->shifts);
}

// True if the schedule has followers, and nothing else keeps the request from deleting it. Otherwise it may refuse.
// The files of a change set would still name the primary, so there the followers prevent it.
static bool only_followers_remain(struct wf_op *op, const Wf__DeleteScheduleRequest *r)
{
    if (!wf_has_schema(op, WF_SCHEMA_10) || op->bulk || !wf_follower_after(op, r->name, ""))
        return false;
    for (int i = 0; i < op->s->hooks->n_kinds; i++) {
        const struct wf_kind *by = op->s->hooks->kinds[i];
        if (by != &wf_kind_schedule && wf_thing_named_by(op, &wf_kind_schedule, r->name, by, ""))
            return false;
    }
    const Wf__Schedule *s = (void *)wf_need_own_thing(op, &wf_kind_schedule, "name", r->name);
    return s && wf_need_revision(op, r->revision, s->revision);
}

void wf_schedule_delete(struct wf_op *op, const Wf__DeleteScheduleRequest *r)
{
    Wf__Calendar **feeds = NULL;
    size_t n = wf_has_schema(op, WF_SCHEMA_9)
                   ? wf_calendars_of_schedule(&op->s->db, op->arena, r->name, &feeds)
                   : 0;
    const char **detached = NULL;
    size_t n_detached =
        only_followers_remain(op, r) ? wf_followers_detach(op, r->name, &detached) : 0;

    if (wf_fits(op))
        wf_thing_delete(op, r);
    if (!op->response)
        return;
    Wf__DeleteScheduleResponse *answer = (Wf__DeleteScheduleResponse *)(uintptr_t)op->response;
    answer->ended_calendars = feeds;
    answer->n_ended_calendars = n;
    answer->detached_followers = detached;
    answer->n_detached_followers = n_detached;
    for (size_t i = 0; i < n_detached; i++) // their plans were extended with the primary's
        wf_due_set(op, WF_DUE_SHIFTS, detached[i], op->time + DAY);
    wf_shifts_drop(op, r->name);
    wf_due_set(op, WF_DUE_SHIFTS, r->name, 0);
}

// --- the days ahead -----------------------------------------------------------------------------

void wf_schedule_fall_due(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    wf_unix_ms ends = wf_db_int(db, 0, "SELECT ends_at FROM plans WHERE schedule = ?", "s", name);
    char text[WF_RFC3339_SIZE];

    wf_db_run(db, "UPDATE plans SET wanted = 1 WHERE schedule = ?", "s", name);
    wf_due_set(op, WF_DUE_SHIFTS, name, op->time + DAY);
    if (ends >= op->time + WF_SHIFTS_DAYS_LOW * DAY)
        return;
    const char *sentence = wf_arena_printf(
        op->arena, "The shifts of %s are known until %s only: is tzdata installed on the nodes?",
        name, wf_rfc3339(ends, text));
    wf_cluster_event(op, WF__CLUSTER_ACTION__SHIFTS_END, "", name, sentence);
    op->s->hooks->risks_alarm(op, name, ends, sentence);
}

// One layer of the plan as it stands, from that minute on, and what is new behind it.
static Wf__PlannedLayer *join(struct wf_op *op, const Wf__SchedulePlan *old, uint32_t starts,
                              const Wf__SchedulePlan *more, size_t i)
{
    Wf__PlannedLayer *l = WF_NEW(op->arena, Wf__PlannedLayer, wf__planned_layer__init);
    struct wf_timeline t = {0};

    wf_plan_read(old->layers[i], (wf_unix_ms)old->starts * WF_MINUTE_MS, NULL, &t);
    wf_plan_read(more->layers[i], (wf_unix_ms)more->starts * WF_MINUTE_MS, NULL, &t);
    l->minutes = wf_arena_alloc(op->arena, (t.n + 1) * sizeof *l->minutes);
    l->users = wf_arena_alloc(op->arena, (t.n + 1) * sizeof *l->users);
    l->n_minutes = l->n_users =
        wf_plan_write(&t, (wf_unix_ms)starts * WF_MINUTE_MS, (wf_unix_ms)more->ends * WF_MINUTE_MS,
                      l->minutes, l->users);
    l->moved = more->layers[i]->moved;
    wf_timeline_free(&t);
    return l;
}

static Wf__SchedulePlan *append(struct wf_op *op, const Wf__SchedulePlan *old,
                                const Wf__SchedulePlan *more)
{
    Wf__SchedulePlan *plan = WF_NEW(op->arena, Wf__SchedulePlan, wf__schedule_plan__init);
    // The last week stays in the plan, since the cluster's time may be ahead and be set back.
    uint32_t from = (uint32_t)((op->time - 7 * DAY) / WF_MINUTE_MS);

    *plan = *more;
    plan->starts = from > old->starts && from < old->ends ? from : old->starts;
    plan->layers = wf_arena_alloc(op->arena, (more->n_layers + 1) * sizeof *plan->layers);
    for (size_t i = 0; i < more->n_layers; i++)
        plan->layers[i] = join(op, old, plan->starts, more, i);
    return plan;
}

static bool need_newer(struct wf_op *op, const Wf__Schedule *s, const Wf__SchedulePlan *old,
                       const Wf__SchedulePlan *more)
{
    int newer = strcmp(more->time_zones, old->time_zones);
    Wf__Layer **layers;
    size_t n = wf_schedule_layers(op->arena, s, &layers);

    if (newer < 0)
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_OLD_TIME_ZONES,
                         "%s was planned with time zones of %s, which are newer than %s: install "
                         "the newer tzdata",
                         s->name, old->time_zones, more->time_zones);
    if (more->revision != s->revision || (newer == 0 && more->starts != old->ends))
        return wf_refuse(op, WF_ABORTED, WF_WHY_STALE_REVISION,
                         "%s was changed or extended at the same moment", s->name);
    return (wf_plan_fits(more, n, layers) && more->ends > old->ends &&
            (newer == 0 || (wf_unix_ms)more->starts * WF_MINUTE_MS <= op->time)) ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_BAD_PLAN, "this is no plan for %s",
                     s->name);
}

// The first time at which somebody else is on call than before, as far as both reach; 0: never.
static wf_unix_ms first_difference(Wf__Shift *const *a, size_t n, Wf__Shift *const *b, size_t m)
{
    for (size_t i = 0; i < n && i < m; i++) {
        wf_unix_ms x = wf_timestamp_ms(a[i]->ends_at), y = wf_timestamp_ms(b[i]->ends_at);
        if (x != y && (x > y || i + 1 < n))
            return x < y ? x : y;
    }
    return 0;
}

void wf_schedule_extend(struct wf_op *op, const Wf__ExtendScheduleCommand *c)
{
    struct wf_db *db = &op->s->db;
    const Wf__Schedule *s =
        (const Wf__Schedule *)wf_need_thing(op, &wf_kind_schedule, "schedule", c->schedule);
    const Wf__SchedulePlan *old = s ? wf_shifts_plan_of(db, op->arena, c->schedule) : NULL;
    char text[WF_RFC3339_SIZE];
    Wf__Shift **before, **after;

    if (!old || !wf_need_message(op, "plan", c->plan) || !need_newer(op, s, old, c->plan))
        return;
    const struct wf_shifts_asked q = {
        .from = op->time, .until = INT64_MAX, .max = 2 * WF_HANDOVERS_MAX};
    bool newer = strcmp(c->plan->time_zones, old->time_zones) != 0;
    size_t n = newer ? wf_shifts_find(db, op->arena, s->name, &q, &before) : 0;
    store_plan(op, s, newer ? c->plan : append(op, old, c->plan), WF_PLAN_NO_EDIT);
    if (!newer)
        return;
    size_t m = wf_shifts_find(db, op->arena, s->name, &q, &after);
    wf_unix_ms moved = first_difference(before, n, after, m);
    if (moved != 0)
        wf_cluster_event(op, WF__CLUSTER_ACTION__SHIFTS_MOVED, "", s->name,
                         wf_arena_printf(op->arena,
                                         "Time zones of %s moved hand-overs of %s, the first one "
                                         "on %s",
                                         c->plan->time_zones, s->name, wf_rfc3339(moved, text)));
}
