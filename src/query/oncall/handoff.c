// SPDX-License-Identifier: Apache-2.0
#include "query/oncall/handoff.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/schedules.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/waiting.h"
#include "proto/time.h"
#include "state/auth/deactivated.h"
#include "state/core/queries/audience.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/oncall/shifts.h"
#include "state/alerts/alerts.h"
#include "state/notices/handoff_notes.h"
#include "state/alert_rules/silence.h"
#include "domain/wording/alerts.h"

enum {
    LISTED = 10,
    TITLE_MAX = 200,
    SERVICES_MAX = 1000,
    ALERTS_MAX = 1000,
    SILENCES_MAX = 500,
    INCIDENTS_MAX = 200
};

// An alert without its text.
struct found_alert {
    int64_t number;
    Wf__AlertState state;
    bool snoozed;
    wf_unix_ms ack_ends;
};

struct survey {
    struct wf_db *db;
    struct wf_arena *a;
    wf_unix_ms at;
    Wf__Handoff *h;
    GHashTable *policies; // that page the schedule
    GHashTable *own;      // the services that have such a policy
    GHashTable *services; // those, and the services of routes with such a policy
    struct found_alert *alerts;
    size_t n_alerts, alerts_read, silences_read;
};

// --- shifts -------------------------------------------------------------------------------------

static void read_shifts(struct survey *s)
{
    enum { AROUND_DAYS = 35 };
    const wf_unix_ms around = AROUND_DAYS * 86400000LL;
    struct wf_shifts_asked q = {
        .from = s->at - around, .until = s->at + 1, .max = (size_t)2 * WF_SHIFTS_SHOWN_MAX};
    Wf__Handoff *h = s->h;
    Wf__Shift **list;
    size_t n = wf_shifts_find(s->db, s->a, h->schedule, &q, &list);

    for (size_t i = 0; i < n; i++)
        if (list[i]->n_users > 0 && wf_timestamp_ms(list[i]->ends_at) <= s->at) {
            h->previous = list[i]->users;
            h->n_previous = list[i]->n_users;
        }
    q = (struct wf_shifts_asked){.from = s->at, .until = INT64_MAX, .max = 3};
    n = wf_shifts_find(s->db, s->a, h->schedule, &q, &list);
    for (size_t i = 0; i < n && h->n_next == 0; i++)
        if (wf_timestamp_ms(list[i]->starts_at) <= s->at) {
            h->users = list[i]->users;
            h->n_users = list[i]->n_users;
            h->ends_at = i + 1 < n ? list[i]->ends_at : NULL;
        } else {
            h->next = list[i]->users;
            h->n_next = list[i]->n_users;
        }
    wf_add_skipped_users(s->db, s->a, h->users, h->n_users, &h->deactivated, &h->n_deactivated);
    wf_add_skipped_users(s->db, s->a, h->next, h->n_next, &h->deactivated, &h->n_deactivated);
}

// --- services -----------------------------------------------------------------------------------

// Adds the resources of a kind that refer to "WORD/NAME" to a set.
static void add_referrers(struct survey *s, int64_t kind, const char *word, const char *name,
                          GHashTable *set)
{
    sqlite3_stmt *q =
        wf_db_query(s->db, "SELECT thing FROM named WHERE user = ? || '/' || ? AND kind = ?", "ssi",
                    word, name, kind);

    while (wf_db_next(s->db, q)) {
        if (g_hash_table_size(set) == SERVICES_MAX) {
            s->h->incomplete = true;
            break;
        }
        g_hash_table_add(set, wf_arena_text(s->a, wf_db_text(q, 0)));
    }
    wf_db_done(q);
}

static void find_services(struct survey *s)
{
    g_autoptr(GHashTable) routes = g_hash_table_new(g_str_hash, g_str_equal);
    GHashTableIter i;
    void *name;

    add_referrers(s, WF__CONFIG_CHANGED__THING_POLICY, "schedule", s->h->schedule, s->policies);
    for (g_hash_table_iter_init(&i, s->policies); g_hash_table_iter_next(&i, &name, NULL);) {
        add_referrers(s, WF__CONFIG_CHANGED__THING_SERVICE, "policy", name, s->own);
        add_referrers(s, WF__CONFIG_CHANGED__THING_ROUTE, "policy", name, routes);
    }
    for (g_hash_table_iter_init(&i, s->own); g_hash_table_iter_next(&i, &name, NULL);)
        g_hash_table_add(s->services, name);
    for (g_hash_table_iter_init(&i, routes); g_hash_table_iter_next(&i, &name, NULL);) {
        const Wf__Route *r = (void *)wf_thing_find(s->db, s->a, &wf_kind_route, name);
        const char *service = !r ? "" : *r->to_service ? r->to_service : r->service;
        if (*service)
            g_hash_table_add(s->services, wf_arena_text(s->a, service));
    }
}

// --- alerts -------------------------------------------------------------------------------------

static bool concerns(const struct survey *s, const Wf__Alert *m)
{
    if (m->shadow || m->drill || *m->merged_into)
        return false;
    return *m->policy ? g_hash_table_contains(s->policies, m->policy)
                      : g_hash_table_contains(s->own, m->service);
}

static void find_alerts(struct survey *s, const char *service)
{
    sqlite3_stmt *q =
        wf_db_query(s->db, "SELECT id FROM open_alerts WHERE owner = ?", "s", service);

    while (wf_db_next(s->db, q)) {
        if (s->alerts_read == ALERTS_MAX) {
            s->h->incomplete = true;
            break;
        }
        struct wf_arena_mark mark = wf_arena_here(s->a);
        int64_t number = sqlite3_column_int64(q, 0);
        const Wf__Alert *m = wf_alert_read(s->db, s->a, number);
        s->alerts_read++;
        if (m && concerns(s, m))
            s->alerts[s->n_alerts++] =
                (struct found_alert){number, m->state, m->snoozed, wf_timestamp_ms(m->ack_ends_at)};
        wf_arena_back(s->a, mark);
    }
    wf_db_done(q);
}

static int compare_alerts(const void *a, const void *b)
{
    const struct found_alert *x = a, *y = b;

    if (x->snoozed != y->snoozed)
        return x->snoozed ? 1 : -1;
    if (x->snoozed && x->ack_ends != y->ack_ends)
        return x->ack_ends < y->ack_ends ? -1 : 1;
    if (x->state != y->state)
        return x->state < y->state ? -1 : 1;
    return (x->number < y->number) - (x->number > y->number);
}

static void list_alerts(struct survey *s)
{
    struct wf_state_audience audience;
    struct wf_audience *to = wf_state_audience_init(&audience, s->db, s->a);
    Wf__Handoff *h = s->h;

    qsort(s->alerts, s->n_alerts, sizeof *s->alerts, compare_alerts);
    for (const struct found_alert *f = s->alerts; f < s->alerts + s->n_alerts; f++) {
        uint32_t *count = f->snoozed ? &h->snoozed_count : &h->open_count;
        Wf__Alert *m = ++*count <= LISTED ? wf_alert_read(s->db, s->a, f->number) : NULL;
        if (!m)
            continue;
        Wf__HandoffAlert *row = WF_NEW(s->a, Wf__HandoffAlert, wf__handoff_alert__init);
        wf_describe_alert(to, m);
        row->id = m->id;
        row->service = m->service;
        row->title = wf_signal_line(s->a, wf_alert_title(m), TITLE_MAX);
        row->subject = m->subject;
        row->state = m->state;
        row->waiting = wf_alert_is_waiting(m);
        row->acknowledged_by = m->acknowledged_by;
        row->ack_ends_at = m->ack_ends_at;
        if (f->snoozed)
            h->snoozed_alerts = wf_arena_grow(s->a, h->snoozed_alerts, h->n_snoozed_alerts++, row);
        else
            h->open_alerts = wf_arena_grow(s->a, h->open_alerts, h->n_open_alerts++, row);
    }
}

// --- silences -----------------------------------------------------------------------------------

static const char *silence_title(struct wf_arena *a, const Wf__Silence *m)
{
    const char *title = *m->display_name ? m->display_name : m->comment;

    for (size_t i = 0; !*m->display_name && !*m->comment && i < m->n_matchers; i++)
        title = wf_arena_printf(a, "%s%s%s", title, i > 0 ? ", " : "", m->matchers[i]);
    return wf_signal_line(a, *title ? title : "All alerts", TITLE_MAX);
}

static void find_silences(struct survey *s, const char *service)
{
    Wf__Handoff *h = s->h;
    wf_unix_ms until;
    sqlite3_stmt *q =
        wf_db_query(s->db,
                    "SELECT doc FROM silences s CROSS JOIN things t ON kind = ? AND t.name = s.name"
                    " WHERE service = ? AND ends_at > ?",
                    "isi", (int64_t)WF__CONFIG_CHANGED__THING_SILENCE, service, s->at);

    while (wf_db_next(s->db, q)) {
        if (s->silences_read == SILENCES_MAX) {
            h->incomplete = true;
            break;
        }
        const Wf__Silence *m = wf_row_doc(s->db, s->a, &wf__silence__descriptor, q);
        s->silences_read++;
        if (!m || !wf_silence_is_active(s->db, s->a, m, s->at, &until))
            continue;
        Wf__HandoffSilence *row = WF_NEW(s->a, Wf__HandoffSilence, wf__handoff_silence__init);
        row->name = m->name;
        row->title = silence_title(s->a, m);
        row->service = m->service;
        row->ends_at = until == INT64_MAX ? NULL : wf_arena_time(s->a, until);
        h->silences = wf_arena_grow(s->a, h->silences, h->n_silences++, row);
    }
    wf_db_done(q);
}

static int compare_silences(const void *a, const void *b)
{
    const Wf__HandoffSilence *x = *(Wf__HandoffSilence *const *)a;
    const Wf__HandoffSilence *y = *(Wf__HandoffSilence *const *)b;
    wf_unix_ms later = wf_timestamp_ms(x->ends_at) - wf_timestamp_ms(y->ends_at);

    return later == 0 ? strcmp(x->name, y->name) : later < 0 ? -1 : 1;
}

// --- incidents ----------------------------------------------------------------------------------

static bool is_among(const char *name, const char *const *names, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(names[i], name) == 0)
            return true;
    return false;
}

static bool is_involved(const struct survey *s, const Wf__Incident *inc)
{
    const Wf__Handoff *h = s->h;

    for (size_t i = 0; i < inc->n_services; i++)
        if (g_hash_table_contains(s->services, inc->services[i]))
            return true;
    for (size_t i = 0; i < inc->n_roles; i++) {
        const char *holder = inc->roles[i]->holder;
        if (is_among(holder, h->previous, h->n_previous) || is_among(holder, h->users, h->n_users))
            return true;
    }
    return false;
}

static void find_incidents(struct survey *s)
{
    const Wf__Schedule *schedule =
        (void *)wf_thing_find(s->db, s->a, &wf_kind_schedule, s->h->schedule);
    Wf__Handoff *h = s->h;
    int64_t open[INCIDENTS_MAX];
    size_t n = wf_rows_numbers(
        s->db, wf_db_query(s->db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", ""),
        open, INCIDENTS_MAX);

    h->incomplete |= n == INCIDENTS_MAX;
    for (size_t i = 0; schedule && i < n; i++) {
        const Wf__Incident *inc = wf_incident_read(s->db, s->a, (uint64_t)open[i], false);
        if (!inc || inc->drill || inc->visibility ||
            !(schedule->commanders || is_involved(s, inc)) || ++h->incident_count > LISTED)
            continue;
        Wf__HandoffIncident *row = WF_NEW(s->a, Wf__HandoffIncident, wf__handoff_incident__init);
        row->id = inc->id;
        row->title = inc->title;
        row->severity = inc->severity;
        row->commander = inc->commander;
        h->incidents = wf_arena_grow(s->a, h->incidents, h->n_incidents++, row);
    }
}

// --- the whole ----------------------------------------------------------------------------------

Wf__Handoff *wf_handoff_read(struct wf_db *db, struct wf_arena *a, const char *schedule,
                             wf_unix_ms at)
{
    g_autoptr(GHashTable) policies = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) own = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) services = g_hash_table_new(g_str_hash, g_str_equal);
    Wf__Handoff *h = WF_NEW(a, Wf__Handoff, wf__handoff__init);
    struct survey s = {.db = db,
                       .a = a,
                       .at = at,
                       .h = h,
                       .policies = policies,
                       .own = own,
                       .services = services,
                       .alerts = wf_arena_calloc(a, ALERTS_MAX, sizeof(struct found_alert))};
    GHashTableIter i;
    void *service;

    h->schedule = schedule;
    read_shifts(&s);
    wf_handoff_notes_read(db, a, at, h);
    find_services(&s);
    for (g_hash_table_iter_init(&i, services); g_hash_table_iter_next(&i, &service, NULL);) {
        find_alerts(&s, service);
        find_silences(&s, service);
    }
    if (g_hash_table_size(services) > 0)
        find_silences(&s, "");
    list_alerts(&s);
    find_incidents(&s);
    if (h->n_silences > 1)
        qsort((void *)h->silences, h->n_silences, sizeof(Wf__HandoffSilence *), compare_silences);
    h->silence_count = (uint32_t)h->n_silences;
    h->n_silences = MIN(h->n_silences, LISTED);
    return h;
}

int wf_query_handoff(struct wf_state_reader *r, const Wf__GetHandoffRequest *q,
                     ProtobufCMessage **out, struct wf_err *err)
{
    ProtobufCMessage *schedule;
    int rc = wf_thing_get(r, &wf_kind_schedule, q->schedule, &schedule, err);

    if (rc != WF_OK)
        return rc;
    Wf__GetHandoffResponse *answer =
        WF_NEW(&r->arena, Wf__GetHandoffResponse, wf__get_handoff_response__init);
    answer->handoff = wf_handoff_read(r->db, &r->arena, wf_arena_text(&r->arena, q->schedule),
                                      wf_timestamp_ms(q->at));
    *out = &answer->base;
    return WF_OK;
}
