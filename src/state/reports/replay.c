// SPDX-License-Identifier: Apache-2.0
#include "state/reports/replay.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/paging/forecast/forecast.h"

enum { SLACK_MS = 90000 };                    // by which the old pager may have been early or late
static const wf_unix_ms LAST = INT64_MAX - 1; // for a doubt that any difference outweighs

// clang-format off
#define CAUSES(X) \
    X(OTHER_PERSON, SOMEBODY_ELSE, "Watchfire would page another person than the old pager did.") \
    X(EXTRA_PERSON, SOMEBODY_ELSE, "Watchfire would also page somebody whom the old pager did not.") \
    X(MISSING_PERSON, SOMEBODY_ELSE, "Watchfire would leave out somebody whom the old pager paged.") \
    X(WAS_QUIET, SOMEBODY_ELSE, "Watchfire would page, but the old pager paged nobody.") \
    X(OWNER_PAGED, SOMEBODY_ELSE, "No step has anybody on call, so the alert would go to the service's owner.") \
    X(NO_PEOPLE, NOBODY, "The alert reaches no escalation policy with somebody to page.") \
    X(PAGES_EARLIER, OTHER_TIME, "Watchfire would page earlier than the old pager did.") \
    X(PAGES_LATER, OTHER_TIME, "Watchfire would page later than the old pager did.") \
    X(MORE_URGENT, OTHER_TIME, "The alert had low urgency, and would now wake somebody.") \
    X(LESS_URGENT, OTHER_TIME, "The alert was urgent, and would now wake nobody.") \
    X(INCOMPLETE, UNKNOWN, "The history lacks the alert's content or whom it paged.") \
    X(NO_SERVICE, UNKNOWN, "The alert did not come from an integration whose service exists here.") \
    X(NO_TIMELINE, UNKNOWN, "The history does not say who was on call in this schedule.") \
    X(UNKNOWN_PERSON, UNKNOWN, "Somebody who was paged or on call is not in the dump.") \
    X(TOO_SHORT, UNKNOWN, "The alert ended just as its first page was due.") \
    X(ROUND_ROBIN, UNKNOWN, "The person is in this round robin, but whose turn it would have been is unknown.") \
    X(REPEATED, UNKNOWN, "The old pager paged somebody new in a repeat, and only the first round is replayed.") \
    X(WAIT_UNKNOWN, UNKNOWN, "The same person is paged after a wait, but PagerDuty does not record how long it waited.")
#define NAME(code, outcome, text) code,
#define ROW(code, outcome, text) {#code, WF__REPLAY_OUTCOME__##outcome, text},
enum cause { CAUSES(NAME) };
static const struct {
    const char *code;
    Wf__ReplayOutcome outcome;
    const char *text;
} causes[] = {CAUSES(ROW)};
// clang-format on

// A page that Watchfire would send, or just a place in the rules.
struct page {
    const struct wf_forecast *branch;
    const char *user, *schedule;
    size_t step; // from 1
    wf_unix_ms at;
};

struct replay {
    const Wf__ReplayAlertsRequest *q;
    struct wf_arena *a;
    const Wf__PastAlert *alert;
    Wf__ReplayedAlert *out;
    wf_unix_ms triggered, stopped;
    GArray *pages;       // struct page: each person's first
    wf_unix_ms found_at; // of the earliest difference so far
};

static void add_rule(const struct replay *r, const char *kind, const char *name)
{
    if (!name || !*name)
        return;
    Wf__Dependent *rule = r->out->rules[r->out->n_rules++] =
        WF_NEW(r->a, Wf__Dependent, wf__dependent__init);
    rule->kind = kind;
    rule->name = name;
}

// Later differences follow from the earliest one, so only that is kept.
static void differ(struct replay *r, enum cause cause, wf_unix_ms at, struct page where)
{
    const struct wf_forecast *b = where.branch;

    if (at >= r->found_at)
        return;
    r->found_at = at;
    r->out->outcome = causes[cause].outcome;
    r->out->cause = causes[cause].code;
    r->out->description = causes[cause].text;
    r->out->step = (uint32_t)where.step;
    r->out->rules = (Wf__Dependent **)wf_arena_calloc(r->a, 4, sizeof(void *));
    r->out->n_rules = 0;
    add_rule(r, "service", b ? b->service->name : r->alert->service);
    add_rule(r, "route", b && b->route ? b->route->name : NULL);
    add_rule(r, "policy", b ? b->policy->name : NULL);
    add_rule(r, "schedule", where.schedule);
}

static void append_name(struct wf_arena *a, const char ***list, size_t *n, const char *name)
{
    for (size_t i = 0; i < *n; i++)
        if (strcmp((*list)[i], name) == 0)
            return;
    *list = (const char **)wf_arena_grow(a, (void *)*list, (*n)++, wf_arena_text(a, name));
}

// --- the old pager -------------------------------------------------------------------------------

static bool on_call_then(void *ctx, const char *schedule, wf_unix_ms at, const char *const **users,
                         size_t *n)
{
    struct replay *r = ctx;
    const char **found = NULL;
    bool known = false, stranger = false;

    *n = 0;
    for (size_t i = 0; i < r->q->n_timelines; i++) {
        const Wf__PastTimeline *t = r->q->timelines[i];
        if (strcmp(t->schedule, schedule) != 0)
            continue;
        known = true;
        for (size_t k = 0; k < t->n_shifts && *n < WF_LIST_MAX; k++) {
            const Wf__PastShift *s = t->shifts[k];
            if (at < wf_timestamp_ms(s->starts_at) || at >= wf_timestamp_ms(s->ends_at))
                continue;
            stranger |= !*s->user;
            append_name(r->a, &found, n, s->user);
        }
    }
    if ((!known || stranger) && at <= r->stopped)
        differ(r, known ? UNKNOWN_PERSON : NO_TIMELINE, at - SLACK_MS,
               (struct page){.schedule = schedule});
    *users = found;
    return true;
}

static Wf__PastPage *old_page(const struct replay *r, const char *user)
{
    for (size_t i = 0; i < r->out->n_old_pages; i++)
        if (strcmp(r->out->old_pages[i]->user, user) == 0)
            return r->out->old_pages[i];
    return NULL;
}

static bool is_near(const Wf__PastPage *old, wf_unix_ms at)
{
    return llabs(wf_timestamp_ms(old->at) - at) <= SLACK_MS;
}

static void read_old_pages(const struct replay *r)
{
    r->out->old_pages =
        (Wf__PastPage **)wf_arena_calloc(r->a, r->alert->n_pages + 1, sizeof(void *));
    for (size_t i = 0; i < r->alert->n_pages; i++) {
        const Wf__PastPage *p = r->alert->pages[i];
        Wf__PastPage *known = *p->user ? old_page(r, p->user) : NULL;
        if (!known)
            r->out->old_pages[r->out->n_old_pages++] = wf_arena_clone(r->a, &p->base);
        else if (wf_timestamp_ms(p->at) < wf_timestamp_ms(known->at))
            known->at = p->at;
    }
}

// --- Watchfire -----------------------------------------------------------------------------------

static struct page *new_page(const struct replay *r, const char *user)
{
    for (unsigned i = 0; i < r->pages->len; i++)
        if (strcmp(g_array_index(r->pages, struct page, i).user, user) == 0)
            return &g_array_index(r->pages, struct page, i);
    return NULL;
}

// Gives a round robin's turn to the person whom the old pager chose, if they are in the step.
static void follow_turn(struct replay *r, struct wf_forecaster *f, struct page *p)
{
    Wf__PolicyStep step = *p->branch->policy->steps[p->step - 1], *steps = &step;
    Wf__Policy everybody = WF__POLICY__INIT;

    step.round_robin = false;
    everybody.steps = &steps;
    everybody.n_steps = 1;
    struct wf_forecast_round all =
        wf_forecast_policy(f, r->a, &everybody, p->branch->urgency, p->at);
    for (size_t i = 0; i < all.n_people && all.n_people > 1; i++) {
        const Wf__PastPage *old = old_page(r, all.people[i]->reach->user);
        if (!old || !is_near(old, p->at))
            continue;
        p->user = old->user;
        differ(r, ROUND_ROBIN, LAST, *p);
    }
}

static void read_branch(struct replay *r, struct wf_forecaster *f, const struct wf_forecast *b)
{
    // PagerDuty opens an incident only after the wait.
    int64_t unseen = strcmp(r->q->pager, "pagerduty") == 0 ? b->starts - r->triggered : 0;
    bool low = b->urgency == WF__URGENCY__LOW;
    const struct page here = {.branch = b};

    append_name(r->a, &r->out->services, &r->out->n_services, b->service->name);
    if (b->route)
        append_name(r->a, &r->out->services, &r->out->n_services, b->route->service);
    if (unseen > 0)
        differ(r, WAIT_UNKNOWN, LAST, here);
    if (b->round.n_people == 0 && b->policy->n_steps > 0 && !low && b->starts <= r->stopped)
        differ(r, r->out->n_old_pages > 0 ? NO_PEOPLE : OWNER_PAGED, b->starts, here);
    if (b->round.n_people > 0 && r->out->n_old_pages > 0 && low == !r->alert->low_urgency)
        differ(r, low ? LESS_URGENT : MORE_URGENT, b->starts + 1, here);
    for (size_t i = 0; i < b->round.n_people; i++) {
        const struct wf_forecast_person *who = b->round.people[i];
        struct page p = {b, who->reach->user, who->schedule, who->step + 1, who->at - unseen};
        if (b->policy->steps[who->step]->round_robin)
            follow_turn(r, f, &p);
        struct page *known = new_page(r, p.user);
        if (!known)
            g_array_append_val(r->pages, p);
        else if (p.at < known->at)
            *known = p;
    }
}

// --- comparing -----------------------------------------------------------------------------------

// True if the old pager paged somebody at that time whom Watchfire would not page then.
static bool replaces_somebody(const struct replay *r, wf_unix_ms at)
{
    for (size_t i = 0; i < r->out->n_old_pages; i++) {
        const Wf__PastPage *old = r->out->old_pages[i];
        const struct page *own = new_page(r, old->user);
        if (is_near(old, at) && !(own && is_near(old, own->at)))
            return true;
    }
    return false;
}

// first: when Watchfire would send its first page.
static void check_new_page(struct replay *r, struct page p, wf_unix_ms first)
{
    const Wf__PastPage *old = old_page(r, p.user);
    bool quiet = r->out->n_old_pages == 0;

    if (p.at <= MAX(r->stopped, first) || old) {
        Wf__PastPage *shown = r->out->pages[r->out->n_pages++] =
            WF_NEW(r->a, Wf__PastPage, wf__past_page__init);
        shown->user = p.user;
        shown->at = wf_arena_time(r->a, p.at);
    }
    if (old && is_near(old, p.at))
        return;
    if (replaces_somebody(r, p.at))
        differ(r, OTHER_PERSON, p.at, p);
    else if (old && p.at < wf_timestamp_ms(old->at))
        differ(r, PAGES_EARLIER, p.at, p);
    else if (old)
        differ(r, PAGES_LATER, wf_timestamp_ms(old->at) + SLACK_MS, p);
    else if (p.at + SLACK_MS < r->stopped || (p.at == first && !quiet))
        differ(r, quiet ? WAS_QUIET : EXTRA_PERSON, p.at, p);
    else if (quiet && p.at <= r->stopped)
        differ(r, TOO_SHORT, p.at, p);
}

static void check_old_page(struct replay *r, const Wf__PastPage *old, const struct wf_forecast *b)
{
    wf_unix_ms at = wf_timestamp_ms(old->at), round_ends = INT64_MAX;
    const struct page here = {.branch = b};
    const struct page *own = new_page(r, old->user);
    size_t steps = b->policy->n_steps;

    if (b->policy->repeats > 0 && steps > 0 && b->urgency == WF__URGENCY__HIGH)
        round_ends = b->round.step_at[steps - 1] + wf_step_wait_ms(b->policy->steps[steps - 1]);
    if (r->pages->len == 0)
        differ(r, NO_PEOPLE, at, here);
    else if (!*old->user)
        differ(r, UNKNOWN_PERSON, at - SLACK_MS, here);
    else if (!own || (b->round.n_people == 0 && own->at > r->stopped + SLACK_MS))
        differ(r, at >= round_ends ? REPEATED : MISSING_PERSON, at + SLACK_MS - 1, here);
}

static void replay_alert(struct replay *r, struct wf_forecaster *f, const Wf__Signal *signal)
{
    const void *service = wf_thing_find(f->db, r->a, &wf_kind_service, r->alert->service);
    wf_unix_ms first = INT64_MAX;

    r->out->id = r->alert->id;
    r->out->summary = signal ? signal->summary : "";
    r->out->triggered_at = r->alert->triggered_at;
    r->out->outcome = WF__REPLAY_OUTCOME__SAME;
    read_old_pages(r);
    if (service)
        append_name(r->a, &r->out->services, &r->out->n_services, r->alert->service);
    if (!service || !signal || r->alert->incomplete || r->triggered <= 0 ||
        r->stopped < r->triggered) {
        differ(r, service ? INCOMPLETE : NO_SERVICE, 0, (struct page){0});
        return;
    }
    const struct wf_forecast *branches = wf_forecast(f, r->a, service, signal, r->triggered);
    const struct wf_forecast *suspect = branches; // if somebody is missing
    read_branch(r, f, branches);
    for (const struct wf_forecast *b = branches->next; b; b = b->next) {
        read_branch(r, f, b);
        suspect = b->round.n_people == 0 ? b : suspect;
    }
    r->out->pages = (Wf__PastPage **)wf_arena_calloc(r->a, r->pages->len + 1, sizeof(void *));
    for (unsigned i = 0; i < r->pages->len; i++)
        first = MIN(first, g_array_index(r->pages, struct page, i).at);
    for (unsigned i = 0; i < r->pages->len; i++)
        check_new_page(r, g_array_index(r->pages, struct page, i), first);
    for (size_t i = 0; i < r->out->n_old_pages; i++)
        check_old_page(r, r->out->old_pages[i], suspect);
}

int wf_state_replay(struct wf_state_reader *reader, const Wf__ReplayAlertsRequest *q,
                    const Wf__Signal *const *signals, struct wf_arena *a, Wf__ReplayedAlert **out,
                    struct wf_err *err)
{
    bool begun = wf_reader_begin(reader);
    WF_SCOPED_FORECASTER(f, reader->db);

    f.rules_only = true;
    for (size_t i = 0; i < q->n_alerts; i++) {
        struct wf_arena_mark mark = wf_arena_here(&reader->arena);
        g_autoptr(GArray) pages = g_array_new(false, false, sizeof(struct page));
        Wf__ReplayedAlert result = WF__REPLAYED_ALERT__INIT;
        struct replay r = {q,       &reader->arena, q->alerts[i],
                           &result, .pages = pages, .found_at = INT64_MAX};
        r.triggered = wf_timestamp_ms(r.alert->triggered_at);
        r.stopped = wf_timestamp_ms(r.alert->stopped_at);
        f.on_call = (struct wf_on_call_source){on_call_then, &r};
        replay_alert(&r, &f, signals[i]);
        out[i] = wf_arena_clone(a, &result.base);
        wf_arena_back(&reader->arena, mark);
    }
    return wf_reader_end(reader, begun, WF_OK, err);
}
