// SPDX-License-Identifier: Apache-2.0
#include "query/reports/review/proposals.h"

#include <string.h>

#include "proto/time.h"
#include "state/self_monitoring/owners.h"
#include "state/services/service.h"
#include "query/reports/review/past_routing.h"
#include "query/reports/review/route_draft.h"

enum { MINUTE_MS = 60000, LABELS_TRIED = 8 };
enum { OCCASION_MS = 10 * MINUTE_MS }; // alerts that open within this time are one occasion

static const int64_t wait_minutes[] = {1, 2, 5, 10, 15};

struct search {
    struct wf_what_if *w;
    struct wf_disturbances *all;
    const struct wf_noisy_alert *noisy;
    const Wf__Alert *latest; // of the noisy alert
    Wf__AlertSeverity worst; // likewise
    wf_unix_ms *starts;      // of each alert, with the current settings
    Wf__ProposalOutcome before;
    struct wf_evidence *e;
};

static bool is_noisy(const struct search *s, const struct wf_past_alert *p)
{
    return p->noise_key == s->noisy->key;
}

static uint32_t pages_of(const struct wf_past_alert *p)
{
    uint32_t n = 0;

    for (size_t i = 0; i < p->n_pages; i++)
        n += wf_what_if_sent_at(p, p->pages[i]) != WF_NEVER;
    return n;
}

// Counts the latest replay.
static Wf__ProposalOutcome outcome_of(struct search *s)
{
    Wf__ProposalOutcome outcome = WF__PROPOSAL_OUTCOME__INIT;
    const void *figure = wf_arena_alloc(&s->all->arena, 1); // a new address counts afresh

    for (size_t i = 0; i < s->w->alerts->len; i++) {
        const struct wf_past_alert *p = s->w->alerts->pdata[i];
        outcome.service_pages += pages_of(p);
        outcome.pages += is_noisy(s, p) ? pages_of(p) : 0;
    }
    for (const struct wf_noisy_message *m = s->noisy->first; m; m = m->next) {
        const struct wf_past_alert *p = g_hash_table_lookup(s->w->by_number, &m->alert);
        struct wf_disturbance d = {p ? wf_what_if_sent_at(p, m->at) : m->at, .person = m->person};
        if (d.at == WF_NEVER)
            continue;
        d.night = wf_disturbance_night(s->all, d.person, d.at);
        outcome.disturbed_nights += wf_disturbance_count(s->all, figure, &d) == WF_NEW_NIGHT;
    }
    return outcome;
}

static bool is_changed(const struct search *s, size_t i)
{
    const struct wf_past_alert *p = s->w->alerts->pdata[i];

    return p->n_pages > 0 && p->starts > s->starts[i];
}

// Notes which other alerts the latest replay has changed.
static void list_affected(const struct search *s)
{
    struct wf_evidence *e = s->e;

    e->n_affected = 0;
    e->more_affected = false;
    for (size_t i = 0; i < s->w->alerts->len && !e->more_affected; i++) {
        const struct wf_past_alert *p = s->w->alerts->pdata[i];
        bool skip = is_noisy(s, p) || !is_changed(s, i);
        for (size_t k = 0; k < e->n_affected; k++)
            skip |= e->affected[k]->noise_key == p->noise_key;
        if (!skip && e->n_affected == WF_AFFECTED_SHOWN)
            e->more_affected = true;
        else if (!skip)
            e->affected[e->n_affected++] = p;
    }
}

// Counts the alerts that the latest replay has changed. False if that speaks against the change.
static bool weigh_side_effects(const struct search *s, Wf__Proposal *x)
{
    wf_unix_ms first = WF_NEVER, last = 0;

    for (size_t i = 0; i < s->w->alerts->len; i++) {
        const struct wf_past_alert *p = s->w->alerts->pdata[i];
        bool noisy = is_noisy(s, p), pages = pages_of(p) > 0;
        bool needless = p->m->no_action || (p->recovered != WF_NEVER && p->answered == WF_NEVER);
        if (!is_changed(s, i))
            continue;
        if ((*p->m->incident_id && !(noisy && x->kind == WF__PROPOSAL_KIND__GROUP)) ||
            (x->kind == WF__PROPOSAL_KIND__LOW_URGENCY_AT_NIGHT && !needless))
            return false;
        x->delayed += noisy && pages;
        x->others_delayed += !noisy && pages;
        x->others_avoided += !noisy && !pages;
        if (noisy && (!pages || x->kind != WF__PROPOSAL_KIND__WAIT)) {
            first = MIN(first, p->opened);
            last = MAX(last, p->opened);
        }
    }
    // One storm shows that grouping helps, but not that its alert always ends by itself.
    return x->kind == WF__PROPOSAL_KIND__GROUP || last - first > OCCASION_MS;
}

// True if at least half of a figure is gone, and at least two.
static bool halves(uint32_t before, uint32_t after)
{
    return after + 2 <= before && 2 * after <= before;
}

// True if the latest replay, whose outcome is in x, is worth proposing. Counts its side effects in x.
static bool helps(const struct search *s, Wf__Proposal *x)
{
    bool fewer_pages = x->kind != WF__PROPOSAL_KIND__LOW_URGENCY_AT_NIGHT &&
                       halves(s->before.pages, x->after->pages);

    return (halves(s->before.disturbed_nights, x->after->disturbed_nights) || fewer_pages) &&
           weigh_side_effects(s, x);
}

// Milder changes are tried first, and win a tie.
static bool is_better(const Wf__Proposal *x, const Wf__Proposal *best)
{
    if (!best || x->after->disturbed_nights != best->after->disturbed_nights)
        return !best || x->after->disturbed_nights < best->after->disturbed_nights;
    if (x->kind == WF__PROPOSAL_KIND__LOW_URGENCY_AT_NIGHT)
        return false;
    if (x->after->pages != best->after->pages)
        return x->after->pages < best->after->pages;
    return x->kind == best->kind &&
           x->others_delayed + x->others_avoided < best->others_delayed + best->others_avoided;
}

// Returns a service with only the name and the fields that this kind of proposal sets.
static Wf__Service change_of(const Wf__Service *s, Wf__ProposalKind kind,
                             Google__Protobuf__FieldMask *mask)
{
    static const char *fields[] = {"wait_before_paging", "group_by", "support_hours", "time_zone",
                                   "always_urgent_from"};
    Wf__Service change = WF__SERVICE__INIT;

    change.name = s->name;
    mask->paths = fields + (kind - WF__PROPOSAL_KIND__WAIT);
    mask->n_paths = 1;
    if (kind == WF__PROPOSAL_KIND__WAIT) {
        change.wait_before_paging = s->wait_before_paging;
    } else if (kind == WF__PROPOSAL_KIND__GROUP) {
        change.group_by = s->group_by;
        change.n_group_by = s->n_group_by;
    } else {
        change.support_hours = s->support_hours;
        change.n_support_hours = s->n_support_hours;
        change.time_zone = s->time_zone;
        change.always_urgent_from = s->always_urgent_from;
        mask->n_paths = 3;
    }
    return change;
}

static void try_settings(struct search *s, Wf__ProposalKind kind, const Wf__Service *settings)
{
    Google__Protobuf__FieldMask mask = GOOGLE__PROTOBUF__FIELD_MASK__INIT;
    Wf__Service change = change_of(settings, kind, &mask);
    Wf__Proposal x = WF__PROPOSAL__INIT;

    if (!wf_what_if_replay(s->w, settings))
        return;
    Wf__ProposalOutcome after = outcome_of(s);
    x.kind = kind;
    x.service = &change;
    x.update_mask = &mask;
    x.before = &s->before;
    x.after = &after;
    if (!helps(s, &x) || !is_better(&x, s->e->proposal))
        return;
    s->e->proposal = wf_arena_clone(&s->w->t->r->arena, &x.base);
    list_affected(s);
}

static void try_waits(struct search *s)
{
    Wf__Service settings = *s->w->service;
    Google__Protobuf__Duration wait;

    settings.wait_before_paging = &wait;
    for (size_t i = 0; i < G_N_ELEMENTS(wait_minutes); i++) {
        wf_duration_init(&wait, wait_minutes[i] * MINUTE_MS);
        if (wf_duration_ms(&wait) > wf_service_wait_ms(s->w->service))
            try_settings(s, WF__PROPOSAL_KIND__WAIT, &settings);
    }
}

static void set_trial_wait(const struct search *s, int64_t ms)
{
    for (size_t i = 0; i < s->w->alerts->len; i++) {
        struct wf_past_alert *p = s->w->alerts->pdata[i];
        p->trial_wait_ms = is_noisy(s, p) ? ms : 0;
    }
}

// Tries the same waits for the noisy alert alone. No other alert may page later because of them.
static void try_route(struct search *s)
{
    struct wf_arena *a = &s->w->t->r->arena;
    const Wf__Proposal *best = NULL;
    struct wf_route_draft draft;
    Google__Protobuf__Duration wait;

    if (!wf_draft_route(s->w, s->noisy->key, &draft))
        return;
    for (size_t i = 0; i < G_N_ELEMENTS(wait_minutes); i++) {
        int64_t ms = wait_minutes[i] * MINUTE_MS;
        set_trial_wait(s, ms);
        if (ms <= draft.wait_ms || !wf_what_if_replay(s->w, s->w->service))
            continue;
        Wf__ProposalOutcome after = outcome_of(s);
        Wf__Proposal x = WF__PROPOSAL__INIT;
        x.kind = WF__PROPOSAL_KIND__WAIT;
        x.after = &after;
        if (helps(s, &x) && x.others_delayed + x.others_avoided == 0 && is_better(&x, best)) {
            best = wf_arena_clone(&s->w->arena, &x.base);
            wf_duration_init(&wait, ms);
        }
    }
    set_trial_wait(s, 0);
    if (!best)
        return;
    Wf__RouteProposal x = WF__ROUTE_PROPOSAL__INIT;
    x.route = draft.route;
    x.route->wait_before_paging = &wait;
    x.before = &s->before;
    x.after = best->after;
    x.delayed = best->delayed;
    s->e->route = wf_arena_clone(a, &x.base);
    s->e->route_condition = draft.condition;
}

static void try_group(struct search *s, const char *label)
{
    Wf__Service settings = *s->w->service;

    settings.group_by = &label;
    settings.n_group_by = 1;
    if (s->w->service->n_group_by == 0 && strlen(label) <= WF_USER_NAME_MAX)
        try_settings(s, WF__PROPOSAL_KIND__GROUP, &settings);
}

// The support hours are the waking hours of the person who was paged last.
static void try_low_urgency_at_night(struct search *s)
{
    const struct wf_noisy_message *last = s->noisy->last;
    Wf__Service settings = *s->w->service;
    Wf__Hours awake = WF__HOURS__INIT, *hours = &awake;

    awake.starts = wf_arena_printf(&s->w->arena, "%02d:00", WF_SLEEP_UNTIL);
    awake.ends = wf_arena_printf(&s->w->arena, "%02d:00", WF_SLEEP_FROM);
    settings.support_hours = &hours;
    settings.n_support_hours = 1;
    settings.time_zone = wf_duty_zone_at(&s->all->duty, last->person, last->at)->name;
    settings.always_urgent_from = (Wf__AlertSeverity)(s->worst - 1);
    if (s->w->service->n_support_hours == 0 && s->before.disturbed_nights > 0)
        try_settings(s, WF__PROPOSAL_KIND__LOW_URGENCY_AT_NIGHT, &settings);
}

static void gather(struct search *s, const struct wf_past_alert *p, struct wf_evidence *e)
{
    s->latest = s->latest ? s->latest : p->m;
    s->worst = MIN(s->worst, p->m->signal->severity);
    e->alerts++;
    e->pages += (uint32_t)p->n_pages;
    e->no_action += p->m->no_action != 0;
    if (p->opened < p->settings_at)
        e->avoided_since += (uint32_t)p->n_pages - pages_of(p);
    if (p->recovered == WF_NEVER)
        return;
    e->recovered++;
    e->recovered_after_answer += p->answered != WF_NEVER;
    e->longest_ms = MAX(e->longest_ms, p->recovered - p->opened);
}

struct wf_evidence wf_propose(struct wf_what_if *w, struct wf_disturbances *all,
                              const struct wf_noisy_alert *noisy)
{
    g_autoptr(GArray) times =
        g_array_sized_new(FALSE, FALSE, sizeof(wf_unix_ms), w->alerts->len + 1);
    wf_unix_ms *starts = (wf_unix_ms *)g_array_set_size(times, w->alerts->len + 1)->data;
    struct wf_evidence e = {0};
    struct search s = {w, all, noisy, .worst = WF__ALERT_SEVERITY__INFO, .starts = starts, .e = &e};

    if (!wf_what_if_replay(w, w->service))
        return e;
    for (size_t i = 0; i < w->alerts->len; i++) {
        const struct wf_past_alert *p = w->alerts->pdata[i];
        starts[i] = p->starts;
        if (is_noisy(&s, p) && p->n_pages > 0)
            gather(&s, p, &e);
    }
    // Problems of the pager itself need fixing, and no setting should hide them.
    if (e.alerts < 2 || strcmp(w->service->name, WF_OWNERS_SERVICE) == 0)
        return e;
    s.before = outcome_of(&s);
    try_waits(&s);
    try_group(&s, "summary");
    for (size_t i = 0; i < s.latest->signal->n_labels && i < LABELS_TRIED; i++)
        try_group(&s, s.latest->signal->labels[i]->name);
    try_group(&s, "source");
    try_group(&s, "service");
    try_low_urgency_at_night(&s);
    try_route(&s);
    e.heartbeat = wf_past_heartbeat(w->t->r->db, &w->arena, s.latest);
    return e;
}
