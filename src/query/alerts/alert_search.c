// SPDX-License-Identifier: Apache-2.0
#include "state/incident/duplicates.h"
#include "query/alerts/alert_search.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/delivery.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/match/matcher.h"
#include "domain/pager/waiting.h"
#include "proto/names.h"
#include "proto/wire.h"
#include "state/auth/access.h"
#include "state/core/incident_ids.h"
#include "state/core/queries/page.h"
#include "state/core/db/rows.h"
#include "state/core/queries/team_filter.h"
#include "state/core/resources/things.h"
#include "state/alerts/alerts.h"
#include "state/integrations/sources.h"
#include "state/outbox/not_notified.h"
#include "state/alert_rules/matches.h"
#include "state/services/service_names.h"
#include "state/alert_rules/silence.h"
#include "query/alerts/alert_differences.h"
#include "query/alerts/alert_fold.h"
#include "state/alerts/alert_scan.h"
#include "query/alerts/alert_words.h"
#include "domain/wording/alerts.h"
#include "state/outages/cause_ids.h"
#include "state/outages/symptoms.h"
#include "query/alerts/waiting_groups.h"

enum { TEAM_CACHE = 1024, UNLIMITED_BYTES = 128 * 1024 };
// A sort key is the alert's number, with its rank above these bits. It fits a page token.
enum { NUMBER_BITS = 53 };
// A page matches its alerts against silences with the steps of this many single alerts.
enum { SILENCE_SHARES = 8 };

struct team_entry {
    char service[WF_USER_NAME_MAX + 1];
    bool in_team;
};

struct search {
    struct wf_state_reader *reader;
    const Wf__ListAlertsRequest *q;
    uint64_t incident; // the number that q->incident_id stands for
    struct wf_alert_words words;
    const char **matchers;
    size_t n_matchers;
    struct team_entry *teams; // a cache by the hash of the service's name
    struct wf_team_filter *filter;
    struct wf_buf *text; // of the current alert
    int64_t *keys;       // of the matches
    size_t n_keys;
    Wf__AlertCounts *counts;
    GArray *matches; // if the request folds: struct wf_listed, newest first
};

bool wf_lists_open_alerts(const Wf__ListAlertsRequest *q)
{
    return q->open || *q->behind || *q->same_as || q->waiting == WF__WAITING_FILTER__WAITING ||
           (q->state && q->state != WF__ALERT_STATE__RESOLVED);
}

bool wf_searches_alerts(const ProtobufCMessage *request)
{
    const Wf__ListAlertsRequest *q = (const void *)request;

    return request->descriptor == &wf__list_alerts_request__descriptor &&
           (*q->query || q->n_matchers > 0);
}

static bool folds(const Wf__ListAlertsRequest *q)
{
    return q->fold || q->fold_merged || q->group_waiting || *q->behind || *q->same_as;
}

static bool needs_all_matches(const Wf__ListAlertsRequest *q)
{
    return q->problems_first || q->count || q->all_ids || folds(q);
}

static int64_t number_of(int64_t key)
{
    return key & ((INT64_C(1) << NUMBER_BITS) - 1);
}

// --- filters ------------------------------------------------------------------------------------

static bool is_in_team(struct search *s, const char *name)
{
    struct team_entry *cached = &s->teams[g_str_hash(name) % TEAM_CACHE];

    if (strcmp(cached->service, name) != 0) {
        struct wf_state_reader *r = s->reader;
        const Wf__Service *service = (void *)wf_thing_find(
            r->db, &r->arena, &wf_kind_service, wf_service_current_name(r->db, &r->arena, name));
        cached->in_team = service && (!*s->q->team || strcmp(service->team, s->q->team) == 0) &&
                          wf_team_filter_passes_service(s->filter, service->name);
        g_strlcpy(cached->service, name, sizeof cached->service);
    }
    return cached->in_team;
}

static bool is_assigned(const Wf__Alert *m, const char *user)
{
    const Wf__PagedPerson *p = wf_alert_person(m, user);

    if (*m->acknowledged_by)
        return strcmp(m->acknowledged_by, user) == 0 || (p && p->needed);
    return p && !p->relieved && p->answer != WF__ANSWER__ESCALATE && !m->hold;
}

// Applies the filters for which the alert must be unpacked.
static bool content_matches(struct search *s, struct wf_alert_scan *scan)
{
    const Wf__ListAlertsRequest *q = s->q;
    struct wf_arena *a = &s->reader->arena;
    int64_t steps = WF_SILENCE_STEPS;

    if (s->words.n + s->n_matchers == 0 && !s->teams && !*q->assignee && !*q->incident_id)
        return true;
    struct wf_arena_mark mark = wf_arena_here(a);
    const Wf__Alert *m = wf_alert_words_may_match(&s->words, a, scan->doc.data, scan->doc.len)
                             ? wf_row_doc(s->reader->db, a, &wf__alert__descriptor, scan->rows)
                             : NULL;
    bool matches = m &&
                   (!*q->incident_id ||
                    (*m->service && s->incident &&
                     wf_incident_leads_to(s->reader->db, a, wf_incident_number(m->incident_id),
                                          s->incident))) &&
                   (!*q->assignee || is_assigned(m, q->assignee)) &&
                   (!s->teams || is_in_team(s, m->service)) &&
                   wf_alert_words_match(&s->words, a, s->text, m) &&
                   wf_matchers_match(s->matchers, s->n_matchers, m->service, m->signal, &steps);
    scan->bytes += 4 * (WF_SILENCE_STEPS - steps); // a step costs more than reading a byte
    wf_arena_back(a, mark);
    return matches;
}

// Only an alert without a service is unpacked: it is a request, or Watchfire's alert about itself.
static bool is_request_or_test(struct search *s, const struct wf_alert_scan *scan)
{
    enum { ALERT_SERVICE = 2 };
    struct wf_arena *a = &s->reader->arena;

    if (wf_packed_field(scan->doc.data, scan->doc.len, ALERT_SERVICE).len > 0)
        return wf_packed_alert_is_test(scan->doc);
    struct wf_arena_mark mark = wf_arena_here(a);
    Wf__Alert *m = wf_row_doc(s->reader->db, a, &wf__alert__descriptor, scan->rows);
    if (m && !m->kind)
        wf_describe_alert(&(struct wf_audience){.arena = a}, m);
    bool request = m && (wf_alert_is_request(m) || wf_alert_is_incident_duty(m) ||
                         m->kind == WF__ALERT_KIND__HOLD_ENDING ||
                         m->kind == WF__ALERT_KIND__MAINTENANCE_CAUSE);
    wf_arena_back(a, mark);
    return request;
}

// Higher ranks come first. In a folded list, a storm must not push a cause or a single alert down, and an
// acknowledged alert that waits stands with the other waiting alerts.
static int64_t rank_of(const Wf__ListAlertsRequest *q, const struct wf_listed *m)
{
    enum { STATES = WF__ALERT_STATE__RESOLVED, SEVERITIES = WF__ALERT_SEVERITY__INFO + 1 };
    int state = q->fold && m->waiting ? WF__ALERT_STATE__SILENCED : m->state;
    int rank =
        (WF__ALERT_STATE__RESOLVED - state) * SEVERITIES + WF__ALERT_SEVERITY__INFO - m->severity;

    if (q->urgent_first && !m->low_urgency)
        rank += STATES * SEVERITIES;
    if (q->fold)
        return (m->is_cause * 2 * STATES * SEVERITIES + rank) * 2 + (m->identical == 0);
    return q->problems_first ? rank : 0;
}

static void accept_match(struct search *s, const struct wf_listed *m)
{
    if (m->place == WF_PLACE_NONE)
        return;
    wf_alert_counts_add(s->counts, m->state, m->waiting);
    if (m->place == WF_PLACE_ROW && wf_listed_in_tab(s->q, m))
        s->keys[s->n_keys++] = m->number | rank_of(s->q, m) << NUMBER_BITS;
}

// Every open console asks for counts, so most filters apply without unpacking.
static void consider(struct search *s, struct wf_alert_scan *scan)
{
    const Wf__ListAlertsRequest *q = s->q;

    if (q->category &&
        is_request_or_test(s, scan) != (q->category == WF__ALERT_CATEGORY__REQUESTS)) {
        s->counts->other_category++;
        return;
    }
    const struct wf_listed m = wf_listed_read(q, scan->number, scan->doc);
    if ((q->severity && m.severity != q->severity) ||
        (*q->merged_into && m.merged_into != wf_alert_number(q->merged_into)) ||
        !content_matches(s, scan))
        return;
    if (s->matches)
        g_array_append_val(s->matches, m);
    else
        accept_match(s, &m);
}

static int fold(struct search *s, struct wf_err *err)
{
    int rc = wf_listed_fold(s->reader->db, s->q, s->matches, err);

    for (size_t i = 0; rc == WF_OK && i < s->matches->len; i++)
        accept_match(s, &g_array_index(s->matches, struct wf_listed, i));
    return rc;
}

static int descending(const void *a, const void *b)
{
    int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;

    return (x < y) - (x > y);
}

// --- the request --------------------------------------------------------------------------------

static int check_id(const char *field, const char *id, struct wf_err *err)
{
    if (*id && wf_alert_number(id) == 0)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_MALFORMED,
                              "%s: must be an alert's id, such as ALT-41", field);
    return WF_OK;
}

static int prepare(struct search *s, struct wf_err *err)
{
    struct wf_arena *a = &s->reader->arena;

    if (needs_all_matches(s->q) && !wf_lists_open_alerts(s->q))
        return wf_fail_reason(
            err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
            "open: required with problems_first, count, all_ids, fold, fold_merged and "
            "group_waiting");
    int rc = check_id("merged_into", s->q->merged_into, err);
    if (rc == WF_OK && !wf_cause_is_place(wf_cause_number(s->q->behind)))
        rc = check_id("behind", s->q->behind, err);
    if (rc == WF_OK)
        rc = check_id("same_as", s->q->same_as, err);
    if (rc == WF_OK)
        rc = wf_alert_words_parse(&s->words, a, s->q->query, err);
    if (rc == WF_OK)
        rc = wf_team_filter_begin(s->filter, s->reader, &s->q->base, err);
    if (rc != WF_OK)
        return rc;
    if (*s->q->team || s->q->n_teams > 0)
        s->teams = wf_arena_calloc(a, TEAM_CACHE, sizeof *s->teams);
    s->matchers = s->q->matchers;
    s->n_matchers = s->q->n_matchers;
    return s->n_matchers > 0 ? wf_read_matchers(a, &s->matchers, &s->n_matchers, err) : WF_OK;
}

// A misspelt name must not look like an all-clear.
static int check_names(struct wf_state_reader *r, const Wf__ListAlertsRequest *q,
                       struct wf_err *err)
{
    ProtobufCMessage *thing;
    struct wf_user_row user;
    uint64_t incident;
    int rc = *q->service ? wf_thing_get(r, &wf_kind_service, q->service, &thing, err) : WF_OK;

    if (rc == WF_OK && *q->team)
        rc = wf_thing_get(r, &wf_kind_team, q->team, &thing, err);
    if (rc == WF_OK && *q->incident_id)
        rc = wf_reader_need_incident(r, q->incident_id, &incident, err);
    if (rc == WF_OK && *q->assignee && !wf_user_find(r->db, q->assignee, &user))
        rc = wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "there is no user \"%s\"",
                            wf_arena_cut(&r->arena, q->assignee, WF_USER_NAME_MAX));
    return rc;
}

// A folded row stands for its identical alerts, so they are included. It only counts its symptoms, so they are not.
static void fill_ids(struct search *s, Wf__ListAlertsResponse *answer)
{
    struct wf_arena *a = &s->reader->arena;
    size_t n_matches = s->matches ? s->matches->len : 0;

    answer->alert_ids = wf_reader_rows(s->reader, MAX(s->n_keys, n_matches));
    for (size_t i = 0; i < s->n_keys; i++)
        answer->alert_ids[answer->n_alert_ids++] = wf_alert_id(a, number_of(s->keys[i]));
    for (size_t i = 0; i < n_matches; i++) {
        const struct wf_listed *m = &g_array_index(s->matches, struct wf_listed, i);
        if (m->place == WF_PLACE_IDENTICAL && wf_listed_in_tab(s->q, m))
            answer->alert_ids[answer->n_alert_ids++] = wf_alert_id(a, m->number);
    }
}

static void fill_page(struct search *s, struct wf_page *page, Wf__ListAlertsResponse *answer)
{
    struct wf_state_reader *r = s->reader;
    int budget = WF_NOT_NOTIFIED_ROWS;
    int64_t steps = (int64_t)SILENCE_SHARES * WF_SILENCE_STEPS;

    if (s->q->fold_merged)
        answer->folded = wf_arena_calloc(&r->arena, page->size, sizeof *answer->folded);
    if (s->q->fold) {
        answer->identical = wf_arena_calloc(&r->arena, page->size, sizeof *answer->identical);
        answer->differences = wf_reader_rows(r, page->size);
        answer->problems = (uint32_t)s->n_keys;
    }
    answer->alerts = wf_reader_rows(r, page->size);
    if (s->q->problems_first || s->q->fold)
        qsort(s->keys, s->n_keys, sizeof *s->keys, descending);
    if (s->q->all_ids)
        fill_ids(s, answer);
    for (size_t i = 0; i < s->n_keys && !page->more; i++) {
        int64_t key = s->keys[i], number = number_of(key);
        if (key >= page->below)
            continue;
        Wf__Alert *m = wf_alert_read(r->db, &r->arena, number);
        if (!m)
            continue;
        wf_not_notified_fill(r->db, &r->arena, m, &budget);
        wf_symptoms_fill(r->db, &r->arena, m);
        wf_alert_fill_unknown(r->db, &r->arena, m);
        wf_silence_fill(r->db, &r->arena, m, &steps);
        if (!wf_page_take(page, &m->base, key))
            continue;
        answer->alerts[answer->n_alerts++] = m;
        if (s->q->fold_merged)
            answer->folded[answer->n_folded++] = wf_listed_find(s->matches, number)->merged;
        if (s->q->fold) {
            const struct wf_listed *row = wf_listed_find(s->matches, number);
            answer->identical[answer->n_identical++] = row->identical;
            answer->differences[answer->n_differences++] =
                wf_alert_differences(r->db, &r->arena, row);
        }
    }
    if (s->q->group_waiting)
        wf_waiting_groups_fill(r->db, &r->arena, s->matches, answer);
}

// limit may be NULL.
static int list_alerts(struct wf_state_reader *r, const Wf__ListAlertsRequest *q,
                       const struct wf_state_limit *limit, ProtobufCMessage **out,
                       struct wf_err *err)
{
    Wf__ListAlertsResponse *answer =
        WF_NEW(&r->arena, Wf__ListAlertsResponse, wf__list_alerts_response__init);
    WF_SCOPED_BUF(text, 2 * (size_t)WF_SIGNAL_BYTES);
    WF_SCOPED_TEAM_FILTER(filter);
    g_autoptr(GArray) matches =
        folds(q) ? g_array_new(false, false, sizeof(struct wf_listed)) : NULL;
    struct search s = {.reader = r, .q = q, .filter = &filter, .text = &text, .matches = matches};
    bool all = needs_all_matches(q);
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);

    if (rc == WF_OK)
        rc = prepare(&s, err);
    if (rc != WF_OK)
        return rc;
    s.keys = wf_arena_alloc(&r->arena, (all ? WF_ALERT_SCAN_MAX : page.size + 1) * sizeof *s.keys);
    s.incident = wf_incident_resolve(r->db, wf_incident_number(q->incident_id));
    s.counts = WF_NEW(&r->arena, Wf__AlertCounts, wf__alert_counts__init);
    struct wf_alert_scan scan =
        wf_alert_scan_begin(r->db, wf_service_current_name(r->db, &r->arena, q->service),
                            wf_lists_open_alerts(q), all ? INT64_MAX : page.below);
    while (rc == WF_OK && (all || s.n_keys <= page.size) && wf_alert_scan_next(r->db, &scan)) {
        consider(&s, &scan);
        if (limit && scan.bytes > UNLIMITED_BYTES && limit->over(limit->ctx))
            rc = wf_fail(err, WF_DEADLINE_EXCEEDED, "the search was interrupted");
    }
    wf_db_done(scan.rows);
    if (rc == WF_OK && matches)
        rc = fold(&s, err);
    if (rc != WF_OK)
        return rc;
    fill_page(&s, &page, answer);
    answer->incomplete = scan.incomplete;
    if (scan.incomplete && !all && !page.more) {
        page.more = true;
        page.last = scan.number;
    }
    answer->next_page_token = wf_page_next(&page, &r->arena);
    if (q->count) {
        answer->counts = s.counts;
        s.counts->unfiltered =
            (uint32_t)wf_db_int(r->db, 0, "SELECT count(*) FROM open_alerts", "");
    }
    *out = &answer->base;
    return page.n > 0 ? WF_OK : check_names(r, q, err);
}

int wf_query_alerts(struct wf_state_reader *r, const Wf__ListAlertsRequest *q,
                    ProtobufCMessage **out, struct wf_err *err)
{
    return list_alerts(r, q, NULL, out, err);
}

int wf_state_search_alerts(struct wf_state_reader *r, const Wf__ListAlertsRequest *q,
                           const struct wf_state_limit *limit, ProtobufCMessage **out,
                           struct wf_err *err)
{
    bool begun = wf_reader_begin(r);

    return wf_reader_end(r, begun, list_alerts(r, q, limit, out, err), err);
}
