// SPDX-License-Identifier: Apache-2.0
#include "state/preview/consequences.h"

#include <string.h>

#include "base/assert.h"
#include "base/limits/alerts.h"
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
    GHashTable *losses;                 // of struct losses, by a pair of policies
    GPtrArray *found;
};

static Wf__Consequence *add(struct comparison *c, Wf__ConsequenceKind kind, bool warning)
{
    Wf__Consequence *m = WF_NEW(c->op->arena, Wf__Consequence, wf__consequence__init);
    const struct wf_surveyed *item = c->is ? c->is : c->was;

    WF_ASSERT(item);
    m->kind = kind;
    m->severity = warning ? WF__CONSEQUENCE_SEVERITY__WARNING : WF__CONSEQUENCE_SEVERITY__NOTICE;
    m->resource_kind = item->kind;
    m->resource = item->name;
    m->added = !c->was;
    m->cause = c->is ? CAUSE(UNSPECIFIED) : CAUSE(DELETED);
    g_ptr_array_add(c->found, m);
    return m;
}

static void add_field(struct comparison *c, Wf__Consequence *m, const char *field)
{
    m->fields =
        wf_arena_grow(c->op->arena, m->fields, m->n_fields++, wf_arena_text(c->op->arena, field));
}

static void set_period(struct comparison *c, Wf__Consequence *m, struct wf_period p, wf_unix_ms end)
{
    m->starts_at = p.from > c->op->time ? wf_arena_time(c->op->arena, p.from) : NULL;
    m->ends_at = p.until < end ? wf_arena_time(c->op->arena, p.until) : NULL;
}

// Says whether an item has somebody at a time, and lowers *until to when that may change.
typedef bool covered_fn(const struct wf_surveyed *item, wf_unix_ms at, wf_unix_ms *until);

// The first period, and the longest if the first would understate the loss.
struct losses {
    struct wf_period periods[2];
    size_t n;
};

static wf_unix_ms length_of(struct wf_period p)
{
    return p.until - p.from;
}

// Finds the periods that only `was` covers. Without `was`, any uncovered time counts.
static struct losses find_losses(struct comparison *c, covered_fn *covered,
                                 const struct wf_surveyed *was, const struct wf_surveyed *is,
                                 wf_unix_ms end)
{
    struct wf_period first = {0}, longest = {0}, latest = {0};

    for (wf_unix_ms at = c->op->time, until; at < end; at = until) {
        until = end;
        if ((is && covered(is, at, &until)) || (was && !covered(was, at, &until)))
            continue;
        latest = (struct wf_period){latest.until == at ? latest.from : at, until};
        if (first.until == 0 || first.from == latest.from)
            first = latest;
        if (length_of(latest) > length_of(longest))
            longest = latest;
    }
    size_t n = length_of(longest) > 2 * length_of(first) ? 2 : first.until != 0;
    return (struct losses){{first, longest}, n};
}

// --- rules ---

// Every other field counts, so that a new setting is announced unless somebody lists it here.
static bool affects_paging(const ProtobufCMessage *thing, const ProtobufCFieldDescriptor *f)
{
    static const char *const harmless[] = {"display_name",
                                           "manager",
                                           "owner_team",
                                           "runbook_url",
                                           "runbooks_need_login",
                                           "board_group",
                                           "checks",
                                           "comment",
                                           "former_names",
                                           "stage",
                                           "greeting",
                                           "unit",
                                           "transcribe",
                                           "voicemail_greeting",
                                           "phone_number",
                                           NULL};

    if (strcmp(f->name, "owner_team") == 0 && wf_field_flag(thing, "team_holidays"))
        return true;
    return wf_thing_field_changes(thing->descriptor, f) && !g_strv_contains(harmless, f->name);
}

// Returns NULL if no field that matters differs.
static Wf__Consequence *compare_fields(struct comparison *c)
{
    const ProtobufCMessageDescriptor *d = c->is->thing->descriptor;
    Wf__Consequence *m = NULL;

    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++) {
        if (wf_field_equal(f, c->was->thing, c->is->thing) || !affects_paging(c->is->thing, f))
            continue;
        m = m ? m : add(c, KIND(RULES_CHANGED), false);
        add_field(c, m, f->name);
    }
    return m;
}

// For resources that affect existing services by being there.
static Wf__Consequence *find_rule_change(struct comparison *c)
{
    return c->was && c->is ? compare_fields(c) : add(c, KIND(RULES_CHANGED), false);
}

static void compare_rule(struct comparison *c)
{
    find_rule_change(c);
}

// Only the silences of a restricted team's members apply to its services.
static void compare_team(struct comparison *c)
{
    if (c->was && c->is &&
        (wf_field_flag(c->was->thing, "restricted") || wf_field_flag(c->is->thing, "restricted")))
        compare_fields(c);
}

// --- people ---

static void find_unpageable_user(struct comparison *c)
{
    const struct wf_surveyed *was = c->was, *is = c->is;
    bool lost = was && !was->fault, put_on_call = is->in_use && !(was && was->in_use);
    bool removed = is->fault == CAUSE(DELETED);

    if (!lost && !put_on_call)
        return;
    Wf__Consequence *m = add(c, KIND(USER_UNPAGEABLE), lost && (is->in_use || !removed));
    m->cause = is->fault;
    m->added = !lost;
    m->unpageable = is->in_use || (!removed && is->fault != CAUSE(NO_ROLE));
}

// A removed user stays in the survey, with the fault DELETED.
static void compare_user(struct comparison *c)
{
    const struct wf_surveyed *was = c->was, *is = c->is;

    if (!is)
        return;
    if (was && was->fault == CAUSE(DELETED) && is->fault != CAUSE(DELETED))
        add(c, KIND(USER_RECREATED), true);
    if (was && was->sends_alerts && !is->sends_alerts)
        add(c, KIND(SOURCE_STOPS), true)->cause = is->fault;
    if (is->fault)
        find_unpageable_user(c);
    if (!was || !(is->in_use || is->last_resort) || (is->fault && !was->fault))
        return;
    if (was->fault && !is->fault) {
        Wf__Consequence *m = add(c, KIND(RESPONDERS_CHANGED), false);
        m->after = &m->resource;
        m->n_after = 1;
    } else if (strcmp(was->rules ? was->rules : "", is->rules ? is->rules : "") != 0) {
        add(c, KIND(RULES_CHANGED), false);
    }
}

// --- schedules ---

static bool has_on_call(const struct wf_surveyed *schedule, wf_unix_ms at, wf_unix_ms *until)
{
    return wf_coverage_at(schedule->coverage, at, until) != 0;
}

// A new schedule may be meant for certain hours only, but hardly to stay empty for a week.
static void find_gap(struct comparison *c)
{
    wf_unix_ms end = MIN(c->is->coverage->ends, c->was ? c->was->coverage->ends : INT64_MAX);
    struct losses gaps = find_losses(c, has_on_call, c->was, c->is, end);

    for (size_t i = 0; i < gaps.n; i++) {
        bool warning = c->was || length_of(gaps.periods[i]) > 7 * DAY_MS;
        Wf__Consequence *m = add(c, KIND(GAP), warning);
        m->unpageable = warning && c->is->in_use;
        set_period(c, m, gaps.periods[i], end);
    }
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

static void find_lost_rotation(struct comparison *c)
{
    const Wf__TemporaryRules *t = ((Wf__Schedule *)c->was->thing)->temporary;

    if (!t || wf_timestamp_ms(t->ends_at) <= c->op->time ||
        (c->is && ((Wf__Schedule *)c->is->thing)->temporary))
        return;
    Wf__Consequence *m = add(c, KIND(OVERRIDE_LOST), true);
    m->starts_at = t->starts_at;
    m->ends_at = t->ends_at;
    add_field(c, m, "temporary");
}

static bool has_commanders(const struct wf_surveyed *schedule)
{
    return schedule && ((Wf__Schedule *)schedule->thing)->commanders;
}

static void compare_schedule(struct comparison *c)
{
    static const struct wf_coverage none = {.ends = INT64_MAX};

    if (c->is)
        find_gap(c);
    if (has_commanders(c->was) != has_commanders(c->is))
        add_field(c, add(c, KIND(RULES_CHANGED), false), "commanders");
    if (!c->was)
        return;
    find_lost_rotation(c);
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
}

// --- escalation policies ---

// A sorted set of user names, which it borrows.
static GTree *new_names(void)
{
    return g_tree_new((GCompareFunc)strcmp);
}

static void add_name(GTree *names, const char *name)
{
    g_tree_insert(names, (void *)name, names);
}

// Lists the names that only `of` has, at most WF_PAGED_MAX.
static size_t subtract(struct wf_arena *a, GTree *of, GTree *without, const char ***out)
{
    const char *names[WF_PAGED_MAX];
    size_t n = 0;

    for (GTreeNode *i = g_tree_node_first(of); i && n < WF_PAGED_MAX; i = g_tree_node_next(i))
        if (!g_tree_lookup(without, g_tree_node_key(i)))
            names[n++] = g_tree_node_key(i);
    if (n > 0)
        *out = memcpy(wf_arena_alloc(a, n * sizeof *names), names, n * sizeof *names);
    return n;
}

// Frees both sets.
static void name_difference(struct comparison *c, Wf__Consequence *m, GTree *before, GTree *after)
{
    m->n_before = subtract(c->op->arena, before, after, &m->before);
    m->n_after = subtract(c->op->arena, after, before, &m->after);
    g_tree_unref(before);
    g_tree_unref(after);
}

static GTree *named_by(const struct wf_surveyed_step *step)
{
    GTree *names = new_names();

    for (size_t i = 0; i < step->n_people; i++)
        add_name(names, step->people[i]->name);
    return names;
}

// Everybody whom a policy pages within the horizon. It may be NULL.
static GTree *paged_by(const struct wf_surveyed *policy)
{
    GTree *names = new_names();

    for (size_t i = 0; policy && i < policy->n_steps; i++) {
        const struct wf_surveyed_step *step = &policy->steps[i];
        for (size_t k = 0; k < step->n_people; k++)
            if (!step->people[k]->fault)
                add_name(names, step->people[k]->name);
        for (size_t k = 0; k < step->n_schedules; k++) {
            const struct wf_surveyed *s = step->schedules[k];
            for (unsigned u = 0; u < s->coverage->n_names; u++)
                if (s->pageable & s->soon_on_call & WF_PERSON(u))
                    add_name(names, s->coverage->names[u]);
        }
    }
    return names;
}

// Returns NULL if step i has the same people. Their order counts only if `ordered`.
static Wf__Consequence *compare_step(struct comparison *c, size_t i, bool ordered)
{
    static const struct wf_surveyed_step none;
    const struct wf_surveyed_step *was = i < c->was->n_steps ? &c->was->steps[i] : &none;
    const struct wf_surveyed_step *is = i < c->is->n_steps ? &c->is->steps[i] : &none;
    bool same = was->n_people == is->n_people;

    for (size_t k = 0; same && k < is->n_people; k++)
        same = strcmp(was->people[k]->name, is->people[k]->name) == 0;
    if (same)
        return NULL;
    Wf__Consequence *m = add(c, KIND(RESPONDERS_CHANGED), false);
    name_difference(c, m, named_by(was), named_by(is));
    if (ordered || m->n_before + m->n_after > 0)
        return m;
    g_ptr_array_remove_index(c->found, c->found->len - 1);
    return NULL;
}

static void compare_policy(struct comparison *c)
{
    Wf__Consequence *m;

    if (!c->was || !c->is)
        return;
    const Wf__Policy *p = (Wf__Policy *)c->is->thing;
    for (size_t i = 0; i < MAX(c->was->n_steps, p->n_steps); i++)
        if ((m = compare_step(c, i, i < p->n_steps && p->steps[i]->round_robin)))
            m->step = (uint32_t)i + 1;
    if ((m = compare_fields(c)))
        name_difference(c, m, paged_by(c->was), paged_by(c->is));
}

// --- services and routes ---

static bool reaches_somebody(const struct wf_surveyed *policy, wf_unix_ms at, wf_unix_ms *until)
{
    for (size_t i = 0; i < policy->n_steps; i++) {
        const struct wf_surveyed_step *step = &policy->steps[i];
        for (size_t k = 0; k < step->n_people; k++)
            if (!step->people[k]->fault)
                return true;
        for (size_t k = 0; k < step->n_schedules; k++)
            if (wf_coverage_at(step->schedules[k]->coverage, at, until) &
                step->schedules[k]->pageable)
                return true;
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

// Reports if the alerts that went to `from` reach nobody at `to`, at some time. True if that is so all
// the time, which makes other entries about them needless.
static bool find_unpageable(struct comparison *c, struct destination from, struct destination to)
{
    Wf__ConsequenceCause old_cause, cause;
    const struct wf_surveyed *was = policy_at(c->before, from, &old_cause);
    const struct wf_surveyed *is = policy_at(c->after, to, &cause);
    wf_unix_ms end = c->after->horizon;
    bool added = old_cause == CAUSE(DELETED);

    // Self-monitoring without a policy pages the admins: see compare_settings().
    if ((!was && !added) || cause == CAUSE(DELETED) || (added && cause == CAUSE(SHADOW_MODE)) ||
        ((!is || is->n_steps == 0) && strcmp(to.service, WF_OWNERS_SERVICE) == 0))
        return false;
    char *pair = wf_arena_printf(c->op->arena, "%s %s", was ? was->name : "", is ? is->name : "");
    struct losses *lost = g_hash_table_lookup(c->losses, pair);
    if (!lost) {
        lost = wf_arena_alloc(c->op->arena, sizeof *lost);
        *lost = find_losses(c, reaches_somebody, was, is, end);
        g_hash_table_insert(c->losses, pair, lost);
    }
    // Without a policy, the description has no period, so one entry is enough.
    for (size_t i = 0; i < lost->n && (is || i == 0); i++) {
        Wf__Consequence *m = add(c, KIND(SERVICE_UNPAGEABLE), !added);
        m->cause = cause;
        m->unpageable = true;
        set_period(c, m, lost->periods[i], end);
    }
    return lost->n > 0 && (!is || length_of(lost->periods[0]) == end - c->op->time);
}

// Reports a changed rule, with the people who get its alerts if their policy is another one.
static Wf__Consequence *compare_destinations(struct comparison *c, struct destination from,
                                             struct destination to)
{
    Wf__ConsequenceCause unused;
    Wf__Consequence *m = find_rule_change(c);
    const struct wf_surveyed *was = m ? policy_at(c->before, from, &unused) : NULL;
    const struct wf_surveyed *is = m ? policy_at(c->after, to, &unused) : NULL;

    if (is && (!was || strcmp(was->name, is->name) != 0))
        name_difference(c, m, paged_by(was), paged_by(is));
    return m;
}

static void compare_service(struct comparison *c)
{
    struct destination own = {c->is ? c->is->name : c->was->name, ""};

    if (find_unpageable(c, own, own) ||
        (!c->was && !c->after->routes_by_label && strcmp(own.service, WF_OWNERS_SERVICE) != 0))
        return;
    Wf__Consequence *m = compare_destinations(c, own, own);
    if (!c->was || !c->is)
        return;
    if (m && wf_field_flag(c->is->thing, "shadow") && !wf_field_flag(c->was->thing, "shadow"))
        m->cause = CAUSE(SHADOW_MODE);
    compare_step(c, 0, false);
}

static void compare_settings(struct comparison *c)
{
    if (c->was->fault || !c->is->fault) {
        compare_step(c, 0, false);
        return;
    }
    Wf__Consequence *m = add(c, KIND(SERVICE_UNPAGEABLE), true);
    m->cause = c->is->fault;
    m->unpageable = true;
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

    if (!own_path)
        compare_rule(c);
    else if (!find_unpageable(c, from, to))
        compare_destinations(c, from, to);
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
        if (strcmp(from.service, to.service) == 0)
            compare_fields(c);
        else if (!find_unpageable(c, from, to))
            compare_destinations(c, from, to);
    }
}

static bool loses_scope(const Wf__RoutingKey *was, const Wf__RoutingKey *is)
{
    for (size_t i = 0; i < was->n_scopes; i++) {
        bool kept = false;
        for (size_t k = 0; k < is->n_scopes; k++)
            kept |= strcmp(was->scopes[i], is->scopes[k]) == 0;
        if (!kept)
            return true;
    }
    return false;
}

static void compare_key(struct comparison *c)
{
    Wf__RoutingKey *was = c->was ? (Wf__RoutingKey *)c->was->thing : NULL;
    const Wf__RoutingKey *is = c->is ? (Wf__RoutingKey *)c->is->thing : NULL;
    unsigned first = c->found->len;

    if (!was)
        return;
    bool used = was->last_used_at != NULL;
    if (!is)
        add(c, KIND(KEY_STOPS), used)->unpageable = used;
    else if (loses_scope(was, is))
        add_field(c, add(c, KIND(KEY_STOPS), used), "scopes");
    if (is && strcmp(was->service, is->service) != 0 &&
        !find_unpageable(c, (struct destination){was->service, ""},
                         (struct destination){is->service, ""}))
        add_field(c, add(c, KIND(RULES_CHANGED), false), "service");
    for (unsigned i = first; i < c->found->len; i++) {
        Wf__Consequence *m = c->found->pdata[i];
        m->resource = was->id; // the item's name is the hash of the secret
        m->key = was;
    }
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
        {"channel", compare_channel},    {"team", compare_team},
        {"settings", compare_settings},
    };

    if (c->was && c->was->secrets > (c->is ? c->is->secrets : 0))
        add(c, KIND(SECRET_LOST), true);
    if (c->was && c->is && c->is->suspended && !c->was->suspended)
        add(c, KIND(SUSPENDED), true);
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

GPtrArray *wf_consequences_find(struct wf_op *op, const struct wf_survey *before,
                                const struct wf_survey *after, const struct wf_state_limit *limit)
{
    g_autoptr(GHashTable) losses = g_hash_table_new(g_str_hash, g_str_equal);
    struct comparison c = {op, before, after, .losses = losses, .found = g_ptr_array_new()};
    GTreeNode *n;

    for (n = g_tree_node_first(before->items); n && !limit->over(limit->ctx);
         n = g_tree_node_next(n)) {
        c.was = g_tree_node_value(n);
        c.is = wf_survey_find(after, c.was->kind, c.was->name);
        compare_item(&c);
    }
    c.was = NULL;
    for (n = g_tree_node_first(after->items); n && !limit->over(limit->ctx);
         n = g_tree_node_next(n)) {
        c.is = g_tree_node_value(n);
        if (!wf_survey_find(before, c.is->kind, c.is->name))
            compare_item(&c);
    }
    g_ptr_array_sort(c.found, by_importance);
    return c.found;
}
