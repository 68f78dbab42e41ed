// SPDX-License-Identifier: Apache-2.0
#include "query/alerts/service_activity.h"

#include <glib.h>
#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "proto/wire.h"
#include "state/auth/deactivated.h"
#include "state/core/db/rows.h"
#include "state/core/queries/team_filter.h"
#include "state/core/resources/things.h"
#include "state/alerts/alerts.h"
#include "state/forecast/forecast.h"
#include "query/forecast/planned_hold.h"
#include "state/maintenance/maintenance_reads.h"
#include "state/policies/policy.h"
#include "state/alerts/alert_scan.h"

enum { ALERTING_MAX = 100 };

struct survey {
    struct wf_db *db;
    struct wf_arena *arena;
    wf_unix_ms at;
    GHashTable *counts;  // Wf__ServiceActivity by service, with only the numbers of alerts
    GHashTable *on_call; // Wf__ServiceActivity by policy, with only what follows from the policy
    struct wf_forecaster *forecaster;
};

// Returns the entry for that key, which is empty at first.
static Wf__ServiceActivity *entry_of(struct survey *s, GHashTable *table, const char *key)
{
    Wf__ServiceActivity *entry = g_hash_table_lookup(table, key);

    if (!entry) {
        entry = wf_arena_message(s->arena, &wf__service_activity__descriptor);
        entry->service = wf_arena_text(s->arena, key);
        g_hash_table_insert(table, (void *)(uintptr_t)entry->service, entry);
    }
    return entry;
}

// As in lists of alerts, an alert is not counted if it is merged into an open alert of its service.
static bool is_folded(struct survey *s, const char *service, const char *merged_into)
{
    return *merged_into &&
           wf_db_int(s->db, 0, "SELECT 1 FROM open_alerts WHERE id = ? AND owner = ?", "is",
                     wf_alert_number(merged_into), service);
}

// Reads the three fields without unpacking the alert.
static void count_alert(struct survey *s, struct wf_bytes doc)
{
    enum { ALERT_SERVICE = 2, ALERT_STATE = 4, ALERT_MERGED_INTO = 30 };
    char service[WF_USER_NAME_MAX + 1] = "", merged_into[sizeof "ALT-9223372036854775807"] = "";
    struct wf_wire w = wf_wire_of(doc.data, doc.len);
    struct wf_wire_field f;
    uint64_t state = 0;

    while (wf_wire_next(&w, &f))
        if (f.number == ALERT_SERVICE && f.len > 0 && f.len < sizeof service)
            memcpy(service, f.data, f.len);
        else if (f.number == ALERT_MERGED_INTO && f.len > 0 && f.len < sizeof merged_into)
            memcpy(merged_into, f.data, f.len);
        else if (f.number == ALERT_STATE)
            state = f.value;
    if (!*service || is_folded(s, service, merged_into))
        return;
    Wf__ServiceActivity *counts = entry_of(s, s->counts, service);
    counts->triggered += state == WF__ALERT_STATE__TRIGGERED;
    counts->acknowledged += state == WF__ALERT_STATE__ACKNOWLEDGED;
    counts->silenced += state == WF__ALERT_STATE__SILENCED;
    if (wf_packed_alert_is_waiting(doc, (Wf__AlertState)state)) {
        counts->waiting++;
        counts->waiting_acknowledged += state == WF__ALERT_STATE__ACKNOWLEDGED;
    }
}

static const Wf__ServiceActivity *on_call_for(struct survey *s, const Wf__Service *service)
{
    bool known = g_hash_table_contains(s->on_call, service->policy);
    Wf__ServiceActivity *entry = entry_of(s, s->on_call, service->policy);

    if (known)
        return entry;
    const Wf__Policy *policy = wf_policy_of(s->db, s->arena, service);
    struct wf_forecast_round round =
        wf_forecast_policy(s->forecaster, s->arena, policy, WF__URGENCY__HIGH, s->at);
    entry->on_call =
        (const char **)wf_arena_calloc(s->arena, round.n_people + 1, sizeof *entry->on_call);
    entry->unreachable = round.n_people > 0 && !wf_can_be_paged(round.first);
    for (size_t i = 0; i < round.n_people && round.people[i]->step == round.people[0]->step; i++)
        entry->on_call[entry->n_on_call++] = wf_arena_text(s->arena, round.people[i]->reach->user);
    wf_add_skipped_users(s->db, s->arena, entry->on_call, entry->n_on_call, &entry->deactivated,
                         &entry->n_deactivated);
    return entry;
}

static void count_recent(struct survey *s, Wf__ServiceActivity *activity)
{
    enum { RECENT_DAYS = 30, RECENT_MAX = 200 };
    struct wf_alert_scan scan = wf_alert_scan_begin(s->db, activity->service, false, INT64_MAX);
    struct wf_arena_mark mark = wf_arena_here(s->arena);

    for (; scan.seen < RECENT_MAX && wf_alert_scan_next(s->db, &scan);
         wf_arena_back(s->arena, mark)) {
        const Wf__Alert *m = wf_row_doc(s->db, s->arena, &wf__alert__descriptor, scan.rows);
        if (!m || wf_timestamp_ms(m->triggered_at) < s->at - RECENT_DAYS * INT64_C(86400000))
            break;
        activity->recent += !m->signal->test;
        activity->recent_low_urgency += !m->signal->test && m->urgency == WF__URGENCY__LOW;
    }
    wf_db_done(scan.rows);
}

static Wf__ServiceActivity *activity_of(struct survey *s, const Wf__Service *service)
{
    const Wf__ServiceActivity *counts = g_hash_table_lookup(s->counts, service->name);
    Wf__ServiceActivity *activity = wf_arena_alloc(s->arena, sizeof *activity);

    *activity = *on_call_for(s, service);
    activity->service = service->name;
    activity->hold = wf_forecast_planned_hold(s->db, s->arena, service, s->at);
    if (counts) {
        activity->triggered = counts->triggered;
        activity->acknowledged = counts->acknowledged;
        activity->silenced = counts->silenced;
        activity->waiting = counts->waiting;
        activity->waiting_acknowledged = counts->waiting_acknowledged;
    }
    return activity;
}

static const Wf__Service *find_service(struct survey *s, const char *name)
{
    return (void *)wf_thing_find(s->db, s->arena, &wf_kind_service, name);
}

static int triggered_first(const void *a, const void *b)
{
    const Wf__ServiceActivity *x = a, *y = b;
    int order = (y->triggered > 0) - (x->triggered > 0);

    return order ? order : strcmp(x->service, y->service);
}

static void list_alerting(struct survey *s, const struct wf_team_filter *teams,
                          Wf__GetServiceActivityResponse *answer)
{
    g_autoptr(GList) all = g_list_sort(g_hash_table_get_values(s->counts), triggered_first);

    for (const GList *next = all; next && answer->n_alerting < ALERTING_MAX; next = next->next) {
        const char *name = ((const Wf__ServiceActivity *)next->data)->service;
        ProtobufCMessage *service = wf_team_filter_passes_service(teams, name)
                                        ? wf_thing_find(s->db, s->arena, &wf_kind_service, name)
                                        : NULL;
        if (service)
            answer->alerting =
                wf_arena_grow(s->arena, answer->alerting, answer->n_alerting++, service);
    }
}

int wf_query_service_activity(struct wf_state_reader *r, const Wf__GetServiceActivityRequest *q,
                              ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetServiceActivityResponse *answer =
        wf_arena_message(&r->arena, &wf__get_service_activity_response__descriptor);
    g_autoptr(GHashTable) counts = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) on_call = g_hash_table_new(g_str_hash, g_str_equal);
    WF_SCOPED_FORECASTER(forecaster, r->db);
    struct survey s = {r->db, &r->arena, wf_timestamp_ms(q->at), counts, on_call, &forecaster};
    WF_SCOPED_TEAM_FILTER(teams);

    if (q->n_services > WF_PAGE_SIZE_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_MANY,
                              "services has %zu names: ask for at most %d at once", q->n_services,
                              WF_PAGE_SIZE_MAX);
    int rc = wf_team_filter_begin(&teams, r, &q->base, err);
    if (rc != WF_OK)
        return rc;
    struct wf_alert_scan scan = wf_alert_scan_begin(r->db, "", true, INT64_MAX);
    while (wf_alert_scan_next(r->db, &scan))
        if (!q->exclude_tests || !wf_packed_alert_is_test(scan.doc))
            count_alert(&s, scan.doc);
    answer->incomplete = scan.incomplete;
    answer->activities = wf_reader_rows(r, q->n_services);
    for (size_t i = 0; i < q->n_services; i++) {
        const Wf__Service *service = find_service(&s, q->services[i]);
        if (!service)
            continue;
        Wf__ServiceActivity *activity = activity_of(&s, service);
        if (q->list_routed)
            wf_forecast_routed_away(r->db, &r->arena, service, s.at, activity);
        answer->activities[answer->n_activities++] = activity;
    }
    for (size_t i = 0; q->list_windows && i < answer->n_activities; i++) {
        Wf__ServiceActivity *activity = answer->activities[i];
        activity->n_windows = wf_service_windows(s.db, s.arena, find_service(&s, activity->service),
                                                 s.at, &activity->windows);
    }
    if (q->count_recent && answer->n_activities > 0)
        count_recent(&s, answer->activities[0]);
    if (q->alerting)
        list_alerting(&s, &teams, answer);
    *out = &answer->base;
    return WF_OK;
}
