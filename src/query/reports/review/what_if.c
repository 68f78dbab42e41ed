// SPDX-License-Identifier: Apache-2.0
#include "query/reports/review/what_if.h"

#include <stdlib.h>
#include <string.h>

#include "domain/pager/delivery/throttle.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/outbox/waiting.h"
#include "state/alert_rules/flapping.h"
#include "state/outages/leaders.h"
#include "state/policies/policy.h"
#include "state/services/service.h"
#include "state/alerts/alert_scan.h"
#include "query/reports/noise.h"
#include "query/reports/review/past_routing.h"

// Each alert of a storm is examined again whenever its group's leader ends. This many steps take 0.2 s.
enum { STEPS_MAX = 500000 };
// Enough to read 250,000 routes. Older alerts then keep the waits that they had.
enum { ROUTE_STEPS_MAX = 250000 * WF_ROW_STEPS };

// --- history ------------------------------------------------------------------------------------

static void read_pages(struct wf_what_if *w, struct wf_past_alert *p)
{
    struct wf_db *db = w->t->r->db;
    g_autoptr(GArray) due = g_array_new(false, false, sizeof(wf_unix_ms));
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT due_at FROM told WHERE alert = ? AND due_at > 0 AND rank < ?", "ii",
                    p->number, (int64_t)WF_RANK_LOW);

    while (wf_db_next(db, q)) {
        wf_unix_ms at = sqlite3_column_int64(q, 0);
        p->began = MIN(p->began, at);
        if (at >= w->t->from && at < w->t->until)
            g_array_append_val(due, at);
    }
    p->pages = wf_arena_calloc(&w->arena, due->len + 1, sizeof *p->pages);
    for (; p->n_pages < due->len; p->n_pages++)
        p->pages[p->n_pages] = g_array_index(due, wf_unix_ms, p->n_pages);
}

// Returns the time in which an unacknowledged alert runs out of steps.
static int64_t escalation_ms(struct wf_what_if *w, const char *routed_policy)
{
    struct wf_db *db = w->t->r->db;
    const Wf__Policy *policy = wf_policy_of(
        db, &w->arena, wf_service_with_policy(db, &w->arena, w->service, routed_policy));
    int64_t round = 0;

    for (size_t i = 0; i < policy->n_steps; i++)
        round += wf_step_wait_ms(policy->steps[i]);
    return round * (policy->repeats + 1);
}

static bool has_waiting_route(struct wf_what_if *w, const char *service)
{
    struct wf_db *db = w->t->r->db;
    void *known;
    bool found = false;

    if (g_hash_table_lookup_extended(w->waiting_routes, service, NULL, &known))
        return known != NULL;
    for (sqlite3_stmt *q = wf_routes_of(db, service); wf_db_next(db, q);) {
        const Wf__Route *r = wf_row_doc(db, &w->arena, &wf__route__descriptor, q);
        found = found || (r && r->wait_before_paging);
    }
    g_hash_table_insert(w->waiting_routes, g_strdup(service), found ? w : NULL);
    return found;
}

// Applies today's routes, so that a proposed route is not proposed again once it exists.
static void read_route_wait(struct wf_what_if *w, struct wf_past_alert *p)
{
    struct wf_db *db = w->t->r->db;
    struct wf_arena_mark mark = wf_arena_here(&w->arena);
    const char *origin = wf_past_origin(db, &w->arena, p->m);
    struct wf_past_routing way = {0};

    if (origin && (has_waiting_route(w, origin) || has_waiting_route(w, w->service->name)) &&
        wf_past_route(db, &w->arena, p->m, origin, &way) && way.wait_route) {
        const Wf__Route *r =
            (const void *)wf_thing_find(db, &w->arena, &wf_kind_route, way.wait_route);
        p->route_wait_ms = wf_service_wait_ms(way.target);
        p->settings_at = MAX(p->settings_at, r ? wf_timestamp_ms(r->updated_at) : 0);
    }
    w->route_steps += way.steps;
    wf_arena_back(&w->arena, mark);
}

static void add_alert(struct wf_what_if *w, const Wf__Alert *m, int64_t number)
{
    struct wf_past_alert *p = wf_arena_calloc(&w->arena, 1, sizeof *p);
    const struct wf_past_alert *last = w->alerts->len ? w->alerts->pdata[w->alerts->len - 1] : NULL;

    p->m = m;
    p->number = number;
    p->opened = wf_timestamp_ms(m->triggered_at);
    p->began = p->answered = WF_NEVER;
    p->recovered = m->resolved_at ? wf_timestamp_ms(m->resolved_at) : WF_NEVER;
    for (size_t i = 0; i < m->n_people; i++) {
        const Wf__PagedPerson *person = m->people[i];
        if (person->paged_at)
            p->began = MIN(p->began, wf_timestamp_ms(person->paged_at));
        if (person->answer == WF__ANSWER__ACKNOWLEDGE || person->answer == WF__ANSWER__RESOLVE)
            p->answered = MIN(p->answered, wf_timestamp_ms(person->answered_at));
        if (person->answer == WF__ANSWER__RESOLVE)
            p->recovered = WF_NEVER;
    }
    if (*m->merged_into) // it ended with another alert
        p->recovered = WF_NEVER;
    p->escalation_ms = last && strcmp(last->m->policy, m->policy) == 0
                           ? last->escalation_ms
                           : escalation_ms(w, m->policy);
    p->noise_key =
        wf_noise_key_of(w->service->name, m->signal->summary, strlen(m->signal->summary));
    read_pages(w, p);
    p->route_wait_ms = m->wait_before_paging ? wf_duration_ms(m->wait_before_paging) : 0;
    p->settings_at = wf_timestamp_ms(w->service->updated_at);
    if (w->route_steps < ROUTE_STEPS_MAX)
        read_route_wait(w, p);
    g_ptr_array_add(w->alerts, p);
    g_hash_table_insert(w->by_number, &p->number, p);
}

bool wf_what_if_load(struct wf_what_if *w, struct wf_tally *t, const char *service, int64_t newest)
{
    struct wf_db *db = t->r->db;

    *w = (struct wf_what_if){.t = t, .alerts = g_ptr_array_new()};
    w->by_number = g_hash_table_new(g_int64_hash, g_int64_equal);
    w->waiting_routes = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    wf_arena_init_sure(&w->arena);
    w->service = (const void *)wf_thing_find(db, &w->arena, &wf_kind_service, service);
    if (!w->service || wf_schema_version(db) < WF_SCHEMA_4)
        return false;
    struct wf_alert_scan scan = wf_alert_scan_begin(db, service, false, newest + 1);
    while (wf_alert_scan_next(db, &scan)) {
        const Wf__Alert *m = wf_row_doc(db, &w->arena, &wf__alert__descriptor, scan.rows);
        if (!m || wf_timestamp_ms(m->triggered_at) < t->from - WF_WAIT_MAX_S * 1000LL)
            break;
        if (!m->shadow && !m->signal->test)
            add_alert(w, m, scan.number);
    }
    wf_db_done(scan.rows);
    return !scan.incomplete;
}

void wf_what_if_clear(struct wf_what_if *w)
{
    g_ptr_array_unref(w->alerts);
    g_hash_table_unref(w->by_number);
    g_hash_table_unref(w->waiting_routes);
    wf_arena_free(&w->arena);
}

// --- the replay ---------------------------------------------------------------------------------

struct replay {
    struct wf_what_if *w;
    const Wf__Service *settings;
    const struct wf_zone *zone;
    GPtrArray *leaders; // alerts that page for their groups, oldest first
    wf_unix_ms sent_at; // of the service's latest message
    int64_t steps;
};

static int64_t wait_of(const struct wf_past_alert *p, const Wf__Service *settings)
{
    if (p->trial_wait_ms > 0)
        return p->trial_wait_ms;
    return p->route_wait_ms > 0 ? p->route_wait_ms : wf_service_wait_ms(settings);
}

static void set_flapping_balances(struct wf_what_if *w, const Wf__Service *settings)
{
    g_autoptr(GHashTable) zero_at = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);

    for (size_t i = w->alerts->len; i-- > 0;) {
        struct wf_past_alert *p = w->alerts->pdata[i];
        int64_t wait = wait_of(p, settings);
        const wf_unix_ms *earlier = g_hash_table_lookup(zero_at, p->m->signal->key);
        p->waited_ms = wf_flapping_balance(earlier ? *earlier : 0, p->opened, wait);
        if (wait == 0 || !*p->m->signal->key || !p->m->resolved_at)
            continue;
        wf_unix_ms next = wf_flapping_zero_at(p->m, p->waited_ms, wait);
        g_hash_table_insert(zero_at, (void *)(uintptr_t)p->m->signal->key,
                            g_memdup2(&next, sizeof next));
    }
}

// Returns when the alert's group lets it page: p->starts if it leads the group.
static wf_unix_ms join_group(struct replay *r, struct wf_past_alert *p)
{
    for (unsigned i = 0; i < r->leaders->len; r->steps++) {
        const struct wf_past_alert *leader = r->leaders->pdata[i];
        if (leader->leads_until <= p->starts)
            g_ptr_array_remove_index(r->leaders, i);
        else if (memcmp(leader->group, p->group, sizeof p->group) == 0 &&
                 llabs(p->opened - leader->opened) <= wf_group_window_ms(r->settings))
            return leader->leads_until;
        else
            i++;
    }
    // A person who resolves the leader resolves its whole group, so only `recovered` releases others.
    p->leads_until = p->recovered == WF_NEVER ? WF_NEVER : p->recovered + 1;
    if (p->answered - p->began > p->escalation_ms)
        p->leads_until = MIN(p->leads_until, p->starts + p->escalation_ms);
    g_ptr_array_add(r->leaders, p);
    return p->starts;
}

// Returns p->starts if the alert pages then, and otherwise when to examine it again.
static wf_unix_ms examine(struct replay *r, struct wf_past_alert *p)
{
    struct wf_arena *a = &r->w->arena;
    int64_t wait_ms = wait_of(p, r->settings);
    Google__Protobuf__Duration own_wait;

    wf_duration_init(&own_wait, wait_ms);
    struct wf_case c = {r->w->t->r->db,
                        a,
                        wf_service_with_wait(a, r->settings, wait_ms > 0 ? &own_wait : NULL),
                        p->m->signal,
                        p->starts,
                        .policy = p->m->policy,
                        .waited_ms = p->waited_ms};
    const Wf__Hold *wait = wf_holds_wait(&c, p->opened);
    wf_unix_ms rises;

    if (wait)
        return wf_timestamp_ms(wait->ends_at);
    if (wf_service_urgency_in(c.db, r->zone, c.service, c.signal, c.at, &rises) == WF__URGENCY__LOW)
        return rises;
    return wf_group_key(&c, p->group) ? join_group(r, p) : p->starts;
}

// The alert joins a message that has yet to leave, or waits for the rate limit that all channels have.
static void send_first_message(struct replay *r, struct wf_past_alert *p)
{
    wf_unix_ms allowed = wf_throttle(WF__PAGE_KIND__ALERT, WF__CHANNEL__UNSPECIFIED, false,
                                     (struct wf_sent){&r->sent_at, 1});

    p->first_sent_at = p->starts <= r->sent_at ? r->sent_at : MAX(p->starts, allowed);
    if (p->first_sent_at <= p->recovered)
        r->sent_at = p->first_sent_at;
}

static int by_start(const void *a, const void *b, void *unused)
{
    const struct wf_past_alert *x = a, *y = b;

    (void)unused;
    if (x->starts != y->starts)
        return x->starts < y->starts ? -1 : 1;
    return x->number < y->number ? -1 : 1;
}

bool wf_what_if_replay(struct wf_what_if *w, const Wf__Service *settings)
{
    const struct wf_tally *t = w->t;
    g_autoptr(GSequence) queue = g_sequence_new(NULL);
    g_autoptr(GPtrArray) leaders = g_ptr_array_new();
    struct replay r = {w, settings, .leaders = leaders};
    struct wf_zone zone;
    struct wf_err unknown;

    if (settings->n_support_hours > 0 &&
        t->ask->zone(settings->time_zone, t->from - 2 * WF_DAY_MS, t->until + 8 * WF_DAY_MS, &zone,
                     &unknown) == WF_OK)
        r.zone = &zone;
    set_flapping_balances(w, settings);
    for (size_t i = 0; i < w->alerts->len; i++) {
        struct wf_past_alert *p = w->alerts->pdata[i];
        p->starts = p->began;
        if (p->starts != WF_NEVER)
            g_sequence_insert_sorted(queue, p, by_start, NULL);
    }
    while (!g_sequence_is_empty(queue) && r.steps++ < STEPS_MAX) {
        GSequenceIter *first = g_sequence_get_begin_iter(queue);
        struct wf_past_alert *p = g_sequence_get(first);
        struct wf_arena_mark mark = wf_arena_here(&w->arena);
        wf_unix_ms next = examine(&r, p);
        wf_arena_back(&w->arena, mark);
        g_sequence_remove(first);
        if (next == p->starts) {
            send_first_message(&r, p);
            continue;
        }
        p->starts = next <= p->recovered ? next : WF_NEVER;
        if (p->starts != WF_NEVER)
            g_sequence_insert_sorted(queue, p, by_start, NULL);
    }
    return g_sequence_is_empty(queue);
}

wf_unix_ms wf_what_if_sent_at(const struct wf_past_alert *p, wf_unix_ms at)
{
    if (p->starts == p->began)
        return at;
    if (p->starts == WF_NEVER)
        return WF_NEVER;
    at = MAX(at + p->starts - p->began, p->first_sent_at);
    return at <= p->recovered ? at : WF_NEVER;
}
