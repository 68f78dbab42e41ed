// SPDX-License-Identifier: Apache-2.0
#include "query/incident/replay.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/match/labels.h"
#include "domain/pager/match/matcher.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/forecast/forecast.h"
#include "state/alert_rules/route.h"

enum { REACTION_MS = 10000 };                 // nobody adds a responder sooner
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
    X(NO_SERVICE, UNKNOWN, "The alert has no integration, its integration was disabled or removed in the old pager, or its service does not exist here.") \
    X(NO_TIMELINE, UNKNOWN, "The history does not say who was on call in this schedule.") \
    X(UNKNOWN_PERSON, UNKNOWN, "Somebody who was paged or on call is not in the dump.") \
    X(TOO_SHORT, UNKNOWN, "The alert ended just as its first page was due.") \
    X(ROUND_ROBIN, UNKNOWN, "The person is in this round robin, but whose turn it would have been is unknown.") \
    X(REPEATED, UNKNOWN, "The old pager paged somebody new in a repeat, and only the first round is replayed.") \
    X(CHANGED_BY_RULE, UNKNOWN, "A rule that was not imported may have changed the alert, so what its sender sent is unknown.") \
    X(EDITED, UNKNOWN, "Somebody changed the alert's priority, tags or responders, so what its sender sent is unknown.") \
    X(MAYBE_MANUAL, UNKNOWN, "Somebody may have added a responder or assigned the alert, but the history does not say so.") \
    X(ROUTED_BY_ID, UNKNOWN, "The routes match a responder's ID but not its name, and the sender may use either.") \
    X(UNCONFIRMED, UNKNOWN, "Opsgenie lists a recipient whom Watchfire would not page, but shows no notification to them.") \
    X(RECIPIENT_TIME, UNKNOWN, "Opsgenie lists a recipient from the beginning, and the history does not say when it paged them.") \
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
    const struct wf_forecast *branches;
    bool opsgenie;
    bool unlogged; // people may have done things that the history lacks
    bool several_responders;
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
    int64_t unseen = r->opsgenie ? 0 : b->starts - r->triggered;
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

// True if Opsgenie may have listed the person at the beginning, and paged them when Watchfire would.
static bool is_listed_early(const struct replay *r, const Wf__PastPage *old, struct page p)
{
    return r->opsgenie && !r->q->recipients_when_due && wf_timestamp_ms(old->at) < p.at &&
           (is_near(old, r->triggered) || is_near(old, p.branch->starts));
}

// True if the page is the first for one of several responders, and the old pager did not send it then.
static bool may_be_added_later(const struct replay *r, const Wf__PastPage *old, struct page p)
{
    return r->unlogged && r->branches->next && r->out->n_old_pages > 0 &&
           p.at == p.branch->round.people[0]->at && p.at <= r->stopped &&
           (!old || p.at < wf_timestamp_ms(old->at));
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
    if (old && is_near(old, p.at)) {
        if (old->unconfirmed && r->out->n_old_pages > 1 && !r->q->recipients_when_due)
            differ(r, RECIPIENT_TIME, LAST, p); // they may belong to a later step
        return;
    }
    if (old && is_listed_early(r, old, p)) {
        if (!old->unconfirmed || p.at == first || p.at <= r->stopped)
            differ(r, RECIPIENT_TIME, LAST, p);
        return;
    }
    if (replaces_somebody(r, p.at))
        differ(r, OTHER_PERSON, p.at, p);
    else if (may_be_added_later(r, old, p))
        differ(r, MAYBE_MANUAL, p.at, p);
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
    bool missing = !own || (b->round.n_people == 0 && own->at > r->stopped + SLACK_MS);
    bool manual =
        r->unlogged && (r->several_responders || old->owner) && at > r->triggered + REACTION_MS;

    if (missing && old->unconfirmed)
        differ(r, UNCONFIRMED, LAST, here);
    else if (missing && manual)
        differ(r, MAYBE_MANUAL, at + SLACK_MS - 1, here);
    else if (r->pages->len == 0)
        differ(r, NO_PEOPLE, at, here);
    else if (!*old->user)
        differ(r, UNKNOWN_PERSON, at - SLACK_MS, here);
    else if (missing)
        differ(r, at >= round_ends ? REPEATED : MISSING_PERSON, at + SLACK_MS - 1, here);
}

// --- rules that were not imported ----------------------------------------------------------------

// True if the service's urgency or routes depend on the label, or with "", on any label.
static bool depends_on(const struct replay *r, struct wf_db *db, const char *service,
                       const char *label)
{
    const Wf__Service *s = (void *)wf_thing_find(db, r->a, &wf_kind_service, service);
    bool any = !*label, found = s && (s->urgent_from || s->always_urgent_from) &&
                                (any || strcmp(label, "severity") == 0);
    struct wf_matcher m;

    for (sqlite3_stmt *q = wf_routes_of(db, service); wf_db_next(db, q);) {
        const Wf__Route *route = wf_row_doc(db, r->a, &wf__route__descriptor, q);
        if (!route)
            continue;
        found |= *route->to_label && (any || strcmp(label, route->to_label) == 0);
        found |= route->n_detail_matchers > 0 && (any || strcmp(label, "details") == 0);
        for (size_t i = 0; i < route->n_matchers && !found; i++)
            found = any || wf_matcher_read(route->matchers[i], &m) || strcmp(m.name, label) == 0;
    }
    return found;
}

// Returns a rule that may have changed the alert in a way that decides who is paged, or NULL.
static const Wf__UnimportedRule *changed_by(const struct replay *r, struct wf_db *db,
                                            const Wf__Signal *signal)
{
    int64_t steps = wf_route_steps(signal);

    for (size_t i = 0; i < r->q->n_unimported_rules; i++) {
        const Wf__UnimportedRule *rule = r->q->unimported_rules[i];
        if ((*rule->integration && strcmp(rule->integration, r->alert->integration) != 0) ||
            (wf_matchers_test(rule->matchers, rule->n_matchers, r->alert->service, signal,
                              WF_ANY_RECIPIENT, &steps) == WF_MATCH_NO &&
             steps >= 0))
            continue;
        bool matters = rule->changes_responders;
        for (size_t k = 0; k < r->out->n_services && !matters; k++)
            matters = depends_on(r, db, r->out->services[k], rule->label);
        if (matters)
            return rule;
    }
    return NULL;
}

// --- one alert -----------------------------------------------------------------------------------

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
    signal = wf_signal_fit(r->a, signal);
    const Wf__Label *responders = wf_label_find(signal, "responder");
    r->several_responders = responders && responders->n_more_values > 0;
    const struct wf_forecast *branches = r->branches =
        wf_forecast(f, r->a, service, signal, r->triggered);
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
    const Wf__UnimportedRule *rule = changed_by(r, f->db, signal);
    if (rule)
        r->out->unimported_rule = rule->title;
    if (rule || r->alert->edited)
        differ(r, rule ? CHANGED_BY_RULE : EDITED, INT64_MIN, (struct page){0});
}

// by_id is for a second try, with the responders' IDs instead of their names. It returns NULL unless
// that try agrees with the old pager.
static const Wf__ReplayedAlert *replay_as(struct replay r, struct wf_forecaster *f,
                                          const Wf__Signal *signal, bool by_id)
{
    g_autoptr(GArray) pages = g_array_new(false, false, sizeof(struct page));

    r.pages = pages;
    r.out = WF_NEW(r.a, Wf__ReplayedAlert, wf__replayed_alert__init);
    f->on_call = (struct wf_on_call_source){on_call_then, &r};
    replay_alert(&r, f, signal);
    f->on_call = (struct wf_on_call_source){0};
    if (by_id && r.out->outcome != WF__REPLAY_OUTCOME__SAME)
        return NULL;
    if (by_id)
        differ(&r, ROUTED_BY_ID, INT64_MIN, (struct page){.branch = r.branches});
    return r.out;
}

int wf_state_replay(struct wf_state_reader *reader, const Wf__ReplayAlertsRequest *q,
                    const struct wf_replay_signal *signals, struct wf_arena *a,
                    Wf__ReplayedAlert **out, struct wf_err *err)
{
    bool begun = wf_reader_begin(reader);
    WF_SCOPED_FORECASTER(f, reader->db);

    f.rules_only = true;
    for (size_t i = 0; i < q->n_alerts; i++) {
        struct wf_arena_mark mark = wf_arena_here(&reader->arena);
        struct replay r = {q, &reader->arena, q->alerts[i], .found_at = INT64_MAX};
        r.triggered = wf_timestamp_ms(r.alert->triggered_at);
        r.stopped = wf_timestamp_ms(r.alert->stopped_at);
        r.opsgenie = strcmp(q->pager, "opsgenie") == 0;
        r.unlogged = r.opsgenie && !r.alert->activity_known;
        const Wf__ReplayedAlert *result = replay_as(r, &f, signals[i].by_name, false);
        bool differs = result->outcome != WF__REPLAY_OUTCOME__SAME &&
                       result->outcome != WF__REPLAY_OUTCOME__UNKNOWN;
        const Wf__ReplayedAlert *by_id =
            differs && signals[i].by_id ? replay_as(r, &f, signals[i].by_id, true) : NULL;
        out[i] = wf_arena_clone(a, by_id ? &by_id->base : &result->base);
        wf_arena_back(&reader->arena, mark);
    }
    return wf_reader_end(reader, begun, WF_OK, err);
}
