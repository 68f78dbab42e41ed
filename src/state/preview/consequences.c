// SPDX-License-Identifier: Apache-2.0
#include "state/preview/consequences.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/previews.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/oncall/shift_report.h"
#include "state/paging/alerts/owners.h"

#define CAUSE(name) WF__CONSEQUENCE_CAUSE__##name
#define KIND(name)  WF__CONSEQUENCE_KIND__##name

static const wf_unix_ms DAY_MS = 24 * 3600 * 1000LL;

struct comparison {
    struct wf_op *op;
    const struct wf_survey *before, *after;
    const struct wf_surveyed *was, *is; // the item being compared; one of them may be NULL
    GHashTable *losses;                 // of struct wf_period, by a pair of policies
    Wf__PreviewChangesResponse *out;
};

static Wf__Consequence *add(struct comparison *c, Wf__ConsequenceKind kind, bool warning)
{
    Wf__Consequence *m = WF_NEW(c->op->arena, Wf__Consequence, wf__consequence__init);
    const struct wf_surveyed *item = c->is ? c->is : c->was;

    m->kind = kind;
    m->severity = warning ? WF__CONSEQUENCE_SEVERITY__WARNING : WF__CONSEQUENCE_SEVERITY__NOTICE;
    m->resource_kind = item->kind;
    m->resource = item->name;
    m->added = !c->was;
    m->cause = c->is ? CAUSE(UNSPECIFIED) : CAUSE(DELETED);
    c->out->consequences =
        wf_arena_grow(c->op->arena, c->out->consequences, c->out->n_consequences++, m);
    return m;
}

static void set_period(struct comparison *c, Wf__Consequence *m, struct wf_period p, wf_unix_ms end)
{
    m->starts_at = p.from > c->op->time ? wf_arena_time(c->op->arena, p.from) : NULL;
    m->ends_at = p.until < end ? wf_arena_time(c->op->arena, p.until) : NULL;
}

// Says whether an item has somebody at a time, and lowers *until to when that may change.
typedef bool covered_fn(const struct wf_survey *s, const struct wf_surveyed *item, wf_unix_ms at,
                        wf_unix_ms *until);

// Returns the first period that only `was` covers, or {0}. Without `was`, any uncovered time counts.
static struct wf_period first_loss(struct comparison *c, covered_fn *covered,
                                   const struct wf_surveyed *was, const struct wf_surveyed *is,
                                   wf_unix_ms end)
{
    struct wf_period lost = {0};

    for (wf_unix_ms at = c->op->time, until; at < end; at = until) {
        until = end;
        if ((!is || !covered(c->after, is, at, &until)) &&
            (!was || covered(c->before, was, at, &until)))
            lost = (struct wf_period){lost.until != 0 ? lost.from : at, until};
        else if (lost.until != 0)
            break;
    }
    return lost;
}

// --- rules ---

// Every other field counts, so that a new setting is announced unless somebody lists it here.
static bool affects_paging(const ProtobufCMessage *thing, const ProtobufCFieldDescriptor *f)
{
    static const char *const harmless[] = {
        "display_name", "manager", "owner_team", "runbook_url",        "runbooks_need_login",
        "board_group",  "checks",  "comment",    "former_names",       "author",
        "greeting",     "unit",    "transcribe", "voicemail_greeting", NULL};

    return wf_thing_field_changes(thing->descriptor, f) && !g_strv_contains(harmless, f->name);
}

static void compare_fields(struct comparison *c)
{
    const ProtobufCMessageDescriptor *d = c->was && c->is ? c->is->thing->descriptor : NULL;
    Wf__Consequence *m = NULL;

    for (unsigned i = 0; d && i < d->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &d->fields[i];
        if (wf_field_equal(f, c->was->thing, c->is->thing) || !affects_paging(c->is->thing, f))
            continue;
        if (!m) {
            m = add(c, KIND(RULES_CHANGED), false);
            m->fields = wf_arena_calloc(c->op->arena, d->n_fields, sizeof *m->fields);
        }
        m->fields[m->n_fields++] = f->name;
    }
}

// For resources that affect existing services by being there.
static void compare_rule(struct comparison *c)
{
    if (c->was && c->is)
        compare_fields(c);
    else
        add(c, KIND(RULES_CHANGED), false);
}

// --- people ---

static void compare_user(struct comparison *c)
{
    const struct wf_surveyed *was = c->was, *is = c->is;

    if (!is || is->fault == CAUSE(DELETED)) // their schedules and policies show the effect
        return;
    if (was && was->fault == CAUSE(DELETED))
        add(c, KIND(USER_RECREATED), true);
    bool lost = was && !was->fault, put_on_call = is->in_use && !(was && was->in_use);
    if (!is->fault || !(lost || put_on_call))
        return;
    Wf__Consequence *m = add(c, KIND(USER_UNPAGEABLE), lost);
    m->cause = is->fault;
    m->added = !lost;
    m->unpageable = is->in_use || is->fault != CAUSE(NO_ROLE);
}

static bool has_on_call(const struct wf_survey *s, const struct wf_surveyed *schedule,
                        wf_unix_ms at, wf_unix_ms *until)
{
    (void)s;
    return wf_coverage_at(schedule->coverage, at, until) != 0;
}

// A new schedule may be meant for certain hours only, but hardly to stay empty for a week.
static void find_gap(struct comparison *c)
{
    wf_unix_ms end = MIN(c->is->coverage->ends, c->was ? c->was->coverage->ends : INT64_MAX);
    struct wf_period gap = first_loss(c, has_on_call, c->was, c->is, end);

    if (gap.until == 0)
        return;
    bool warning = c->was || gap.until - gap.from > 7 * DAY_MS;
    Wf__Consequence *m = add(c, KIND(GAP), warning);
    m->unpageable = warning && c->is->in_use;
    set_period(c, m, gap, end);
}

static void add_shift_change(struct comparison *c, const Wf__ShiftChange *change)
{
    bool now = wf_timestamp_ms(change->starts_at) <= c->op->time;
    Wf__Consequence *m =
        add(c, now ? KIND(IMMEDIATE_HANDOFF) : KIND(SHIFTS_CHANGED), now && change->n_before > 0);

    m->starts_at = now ? NULL : change->starts_at;
    m->ends_at = change->ends_at;
    m->before = change->before;
    m->n_before = change->n_before;
    m->after = change->after;
    m->n_after = change->n_after;
}

static void compare_schedule(struct comparison *c)
{
    static const struct wf_coverage none = {.ends = INT64_MAX};

    if (c->is)
        find_gap(c);
    if (!c->was)
        return;
    const Wf__ScheduleImpact *impact =
        wf_shift_impact(c->op, c->op->arena, c->was->coverage, c->is ? c->is->coverage : &none,
                        &(struct wf_period){0});
    for (size_t i = 0; i < impact->n_changes; i++)
        if (impact->changes[i]->n_after > 0) {
            add_shift_change(c, impact->changes[i]);
            break;
        }
    for (size_t i = 0; i < impact->n_overrides; i++) {
        Wf__Override *o = impact->overrides[i]->override;
        Wf__Consequence *m = add(c, KIND(OVERRIDE_LOST), true);
        m->starts_at = o->starts_at;
        m->ends_at = o->ends_at;
        m->before = &o->user;
        m->n_before = *o->user != '\0';
    }
    if (((Wf__Schedule *)c->was->thing)->commanders !=
        (c->is && ((Wf__Schedule *)c->is->thing)->commanders))
        add(c, KIND(RULES_CHANGED), false);
}

// Lists the people of `of` who are not in `without`, at most WF_PAGED_MAX.
static size_t subtract(struct wf_arena *a, const struct wf_chosen *of,
                       const struct wf_chosen *without, const char ***out)
{
    g_autoptr(GHashTable) others = g_hash_table_new(g_str_hash, g_str_equal);
    size_t n = 0;

    for (size_t i = 0; i < without->n; i++)
        g_hash_table_add(others, (void *)(uintptr_t)without->user[i]);
    for (size_t i = 0; i < of->n && n < WF_PAGED_MAX; i++)
        if (!g_hash_table_contains(others, of->user[i]))
            *out = wf_arena_grow(a, *out, n++, wf_arena_text(a, of->user[i]));
    return n;
}

static const struct wf_chosen *people_of(const struct wf_surveyed *policy, size_t step)
{
    static const struct wf_chosen nobody;

    return step < ((Wf__Policy *)policy->thing)->n_steps ? &policy->steps[step].people : &nobody;
}

static void compare_policy(struct comparison *c)
{
    if (!c->was || !c->is)
        return;
    size_t steps =
        MAX(((Wf__Policy *)c->was->thing)->n_steps, ((Wf__Policy *)c->is->thing)->n_steps);
    for (size_t i = 0; i < steps; i++) {
        const char **gone = NULL, **come = NULL;
        size_t n_gone = subtract(c->op->arena, people_of(c->was, i), people_of(c->is, i), &gone);
        size_t n_come = subtract(c->op->arena, people_of(c->is, i), people_of(c->was, i), &come);
        if (n_gone + n_come == 0)
            continue;
        Wf__Consequence *m = add(c, KIND(RESPONDERS_CHANGED), false);
        m->step = (uint32_t)i + 1;
        m->before = gone;
        m->n_before = n_gone;
        m->after = come;
        m->n_after = n_come;
    }
    compare_fields(c);
}

// --- services and routes ---

static bool reaches_somebody(const struct wf_survey *s, const struct wf_surveyed *policy,
                             wf_unix_ms at, wf_unix_ms *until)
{
    for (size_t i = 0; i < ((Wf__Policy *)policy->thing)->n_steps; i++) {
        const struct wf_surveyed_step *step = &policy->steps[i];
        for (size_t k = 0; k < step->people.n; k++) {
            const struct wf_surveyed *user = wf_survey_find(s, "user", step->people.user[k]);
            if (user && !user->fault)
                return true;
        }
        for (size_t k = 0; k < step->n_schedules; k++) {
            const struct wf_surveyed *schedule = wf_survey_find(s, "schedule", step->schedules[k]);
            if (schedule && wf_coverage_at(schedule->coverage, at, until) & schedule->pageable)
                return true;
        }
    }
    return false;
}

// Where alerts go: a service, and the policy that a route puts in place of the service's own.
struct destination {
    const char *service, *policy;
};

// Returns the policy that pages there, or NULL. *cause says why nobody would be paged.
static const struct wf_surveyed *policy_at(const struct wf_survey *s, struct destination d,
                                           Wf__ConsequenceCause *cause)
{
    const struct wf_surveyed *item = wf_survey_find(s, "service", d.service);
    const Wf__Service *service = item ? (Wf__Service *)item->thing : NULL;

    *cause = service ? CAUSE(SHADOW_MODE) : CAUSE(DELETED);
    if (!service || service->shadow)
        return NULL;
    item = wf_survey_find(s, "policy", *d.policy ? d.policy : service->policy);
    *cause = item ? CAUSE(NO_RESPONDER) : CAUSE(NO_POLICY);
    return item;
}

// True if the alerts that went to `from` reach nobody at `to`, at some time.
static bool find_unpageable(struct comparison *c, struct destination from, struct destination to)
{
    Wf__ConsequenceCause old_cause, cause;
    const struct wf_surveyed *was = policy_at(c->before, from, &old_cause);
    const struct wf_surveyed *is = policy_at(c->after, to, &cause);
    wf_unix_ms end = c->op->time + WF_PREVIEW_DAYS * DAY_MS;
    bool added = old_cause == CAUSE(DELETED);

    // Self-monitoring without a policy pages the admins.
    if ((!was && !added) || cause == CAUSE(DELETED) || (added && cause == CAUSE(SHADOW_MODE)) ||
        (cause == CAUSE(NO_POLICY) && strcmp(to.service, WF_OWNERS_SERVICE) == 0))
        return false;
    char *pair = wf_arena_printf(c->op->arena, "%s %s", was ? was->name : "", is ? is->name : "");
    struct wf_period *lost = g_hash_table_lookup(c->losses, pair);
    if (!lost) {
        lost = wf_arena_alloc(c->op->arena, sizeof *lost);
        *lost = first_loss(c, reaches_somebody, was, is, end);
        g_hash_table_insert(c->losses, pair, lost);
    }
    if (lost->until == 0)
        return false;
    Wf__Consequence *m = add(c, KIND(SERVICE_UNPAGEABLE), !added);
    m->cause = cause;
    m->unpageable = true;
    set_period(c, m, *lost, end);
    return true;
}

static void compare_service(struct comparison *c)
{
    struct destination own = {c->is ? c->is->name : c->was->name, ""};

    if (!find_unpageable(c, own, own) && c->was)
        compare_rule(c);
}

// Without the route, its alerts stay with the service that they arrive at.
static struct destination destination_of(const struct wf_surveyed *item, const char *service)
{
    const Wf__Route *r = item ? (Wf__Route *)item->thing : NULL;

    return (struct destination){r && *r->to_service ? r->to_service : service, r ? r->policy : ""};
}

static void compare_route(struct comparison *c)
{
    const char *service = wf_field_text((c->is ? c->is : c->was)->thing, "service");
    struct destination from = destination_of(c->was, service), to = destination_of(c->is, service);
    // Otherwise the destination's own entry says it.
    bool own_path = *from.policy || *to.policy || strcmp(from.service, to.service) != 0;

    if (!own_path || !find_unpageable(c, from, to))
        compare_rule(c);
}

// --- ways in and out ---

static void compare_source(struct comparison *c)
{
    if (c->was && !c->was->fault && (!c->is || c->is->fault)) {
        Wf__ConsequenceCause cause = c->is ? c->is->fault : CAUSE(DELETED);
        bool broken = cause != CAUSE(DELETED) && cause != CAUSE(DISABLED);
        bool has_senders = c->was->thing->descriptor == &wf__hotline__descriptor ||
                           c->was->thing->descriptor == &wf__mailbox__descriptor;
        Wf__Consequence *m = add(c, KIND(SOURCE_STOPS), broken || has_senders);
        m->cause = cause;
        m->unpageable = broken;
    } else if (c->was && c->is) {
        struct destination from = {wf_field_text(c->was->thing, "service"), ""};
        struct destination to = {wf_field_text(c->is->thing, "service"), ""};
        if (strcmp(from.service, to.service) == 0 || !find_unpageable(c, from, to))
            compare_fields(c);
    }
}

static void compare_key(struct comparison *c)
{
    Wf__RoutingKey *key = c->was ? (Wf__RoutingKey *)c->was->thing : NULL;

    if (!key || (c->is && strcmp(key->service, wf_field_text(c->is->thing, "service")) == 0))
        return;
    bool in_use = !c->is && key->last_used_at;
    Wf__Consequence *m = add(c, c->is ? KIND(RULES_CHANGED) : KIND(KEY_STOPS), in_use);
    m->resource = key->id;
    m->key = key;
    m->unpageable = in_use;
}

static void compare_channel(struct comparison *c)
{
    if (!c->is)
        add(c, KIND(CHANNEL_LOST), true)->cause = CAUSE(NO_PROVIDER);
}

static void compare_item(struct comparison *c)
{
    static const struct {
        const char *kind;
        void (*compare)(struct comparison *c);
    } kinds[] = {
        {"user", compare_user},          {"schedule", compare_schedule},
        {"policy", compare_policy},      {"service", compare_service},
        {"route", compare_route},        {"silence", compare_rule},
        {"primary_pager", compare_rule}, {"holiday_calendar", compare_rule},
        {"hotline", compare_source},     {"mailbox", compare_source},
        {"heartbeat", compare_source},   {"probe", compare_source},
        {"vital", compare_source},       {"integration", compare_key},
        {"channel", compare_channel},
    };

    if (c->was && c->was->secrets > (c->is ? c->is->secrets : 0))
        add(c, KIND(SECRET_LOST), true);
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (strcmp(kinds[i].kind, (c->is ? c->is : c->was)->kind) == 0)
            kinds[i].compare(c);
}

static int by_importance(const void *a, const void *b)
{
    const Wf__Consequence *x = *(Wf__Consequence *const *)a, *y = *(Wf__Consequence *const *)b;

    return x->severity != y->severity ? (int)y->severity - (int)x->severity
           : x->kind != y->kind       ? (int)x->kind - (int)y->kind
                                      : strcmp(x->resource, y->resource);
}

void wf_consequences_find(struct wf_op *op, const struct wf_survey *before,
                          const struct wf_survey *after, Wf__PreviewChangesResponse *out)
{
    g_autoptr(GHashTable) losses = g_hash_table_new(g_str_hash, g_str_equal);
    struct comparison c = {op, before, after, .losses = losses, .out = out};

    for (GTreeNode *n = g_tree_node_first(before->items); n; n = g_tree_node_next(n)) {
        c.was = g_tree_node_value(n);
        c.is = wf_survey_find(after, c.was->kind, c.was->name);
        compare_item(&c);
    }
    c.was = NULL;
    for (GTreeNode *n = g_tree_node_first(after->items); n; n = g_tree_node_next(n)) {
        c.is = g_tree_node_value(n);
        if (!wf_survey_find(before, c.is->kind, c.is->name))
            compare_item(&c);
    }
    for (size_t i = 0; i < out->n_consequences; i++)
        out->unpageable |= out->consequences[i]->unpageable;
    if (out->n_consequences > 0)
        qsort(out->consequences, out->n_consequences, sizeof *out->consequences, by_importance);
}
