// SPDX-License-Identifier: Apache-2.0
#include "state/alert_rules/matches.h"

#include "domain/pager/match/matcher.h"
#include "domain/pager/match/matcher_syntax.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/alerts/alerts.h"
#include "state/alert_rules/silence.h"
#include "state/services/service_names.h"

int wf_read_matchers(struct wf_arena *a, const char ***matchers, size_t *n, struct wf_err *err)
{
    const char *problem;

    if (*n <= WF_MATCHERS_MAX && (problem = wf_matchers_normalize(a, matchers, n)))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_MATCHER, "%s", problem);
    if (*n > WF_MATCHERS_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_MANY, "%zu matchers, at most %d",
                              *n, WF_MATCHERS_MAX);
    for (size_t i = 0; i < *n; i++)
        if ((problem = wf_matcher_fault((*matchers)[i])))
            return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_MATCHER,
                                  "the matcher %s cannot be read: %s",
                                  wf_arena_cut(a, (*matchers)[i], WF_NAME_MAX), problem);
    return WF_OK;
}

static sqlite3_stmt *select_open(struct wf_db *db, const Wf__MatchAlertsRequest *q)
{
    if (!*q->service)
        return wf_db_query(
            db, "SELECT id FROM open_alerts WHERE id > 0 AND owner NOT GLOB '@*' ORDER BY id DESC",
            "");
    return wf_db_query(db,
                       "SELECT id FROM open_alerts WHERE owner = ?1"
                       " UNION SELECT alert FROM routed WHERE ?2 AND service = ?1"
                       " UNION SELECT alert FROM routed WHERE ?2 AND service > ?1 || '/'"
                       " AND service < ?1 || '0' ORDER BY 1 DESC",
                       "si", q->service, (int64_t)q->route);
}

int wf_query_matches(struct wf_state_reader *r, const Wf__MatchAlertsRequest *q,
                     const Wf__Silence *silence, ProtobufCMessage **out, struct wf_err *err)
{
    struct wf_arena *a = &r->arena;
    Wf__MatchAlertsResponse *answer =
        WF_NEW(a, Wf__MatchAlertsResponse, wf__match_alerts_response__init);
    int64_t steps = INT64_C(4) * WF_SILENCE_STEPS;
    ProtobufCMessage *service = NULL;

    answer->matchers = q->matchers;
    answer->n_matchers = q->n_matchers;
    int rc = wf_read_matchers(a, &answer->matchers, &answer->n_matchers, err);
    if (rc == WF_OK && (*q->service || q->route))
        rc = wf_thing_get(r, &wf_kind_service, q->service, &service, err);
    if (rc != WF_OK)
        return rc;
    Wf__Silence planned = *silence;
    planned.service = q->service;
    planned.matchers = answer->matchers;
    planned.n_matchers = answer->n_matchers;
    for (size_t i = 0; i < answer->n_matchers; i++) {
        const char *warning = wf_matcher_warning(a, answer->matchers[i]);
        if (warning)
            answer->warnings =
                wf_arena_grow(a, answer->warnings, answer->n_warnings++, wf_arena_text(a, warning));
    }
    answer->alerts = wf_reader_rows(r, WF_MATCH_SHOWN_MAX);
    sqlite3_stmt *rows = select_open(r->db, q);
    while (wf_db_next(r->db, rows)) {
        struct wf_arena_mark mark = wf_arena_here(a);
        Wf__Alert *m = wf_alert_read(r->db, a, sqlite3_column_int64(rows, 0));
        if (!m)
            break;
        steps -= (int64_t)wf__alert__get_packed_size(m) / 4;
        const void *of =
            *q->service ? service : wf_thing_find(r->db, a, &wf_kind_service, m->service);
        if (!of)
            continue;
        enum wf_match match =
            wf_service_matchers_test(a, answer->matchers, answer->n_matchers, of, m->signal,
                                     q->route ? WF_ANY_RECIPIENT : WF_EVERY_RECIPIENT, &steps);
        answer->incomplete = steps < 0 || answer->checked == WF_MATCH_CHECKED_MAX;
        if (answer->incomplete)
            break;
        answer->checked++;
        if (match == WF_MATCH_YES && (q->route || wf_silence_applies(r->db, a, &planned, of)) &&
            answer->matched++ < WF_MATCH_SHOWN_MAX)
            answer->alerts[answer->n_alerts++] = m;
        else
            wf_arena_back(a, mark);
    }
    wf_db_done(rows);
    *out = &answer->base;
    return WF_OK;
}
