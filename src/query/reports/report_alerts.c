// SPDX-License-Identifier: Apache-2.0
#include "query/reports/report_alerts.h"

#include <string.h>

#include "domain/pager/alert_kind.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/queries/audience.h"
#include "state/core/events/events.h"
#include "state/core/queries/page.h"
#include "state/core/resources/things.h"
#include "state/alerts/alerts.h"
#include "state/outbox/lanes.h"
#include "state/outbox/waiting.h"
#include "query/reports/disturbances.h"
#include "query/reports/noise.h"
#include "domain/wording/alerts.h"

enum { SUMMARY_BYTES = 200, DEFAULT_DAYS = 7 };

struct entry {
    wf_unix_ms at;
    int64_t alert;   // 0: unknown
    int64_t took_ms; // negative: none
    const char *service, *user;
};

// Entries are numbered from 1 in the order of the log, and that number is the page token.
struct listing {
    const Wf__ListReportAlertsRequest *q;
    struct wf_arena scratch;
    struct wf_page page;
    uint64_t like;
    struct entry *ring; // the newest page.size + 1 entries before page.below
    int64_t total;
};

static uint32_t figure_of(const Wf__PagerFigures *m, Wf__ReportFigure figure)
{
    switch (figure) {
    case WF__REPORT_FIGURE__AFTER_HOURS:
        return m->after_hours;
    case WF__REPORT_FIGURE__SLEEPING_HOURS:
        return m->sleeping_hours;
    case WF__REPORT_FIGURE__ALERTS:
        return m->alerts;
    case WF__REPORT_FIGURE__ACKNOWLEDGED:
        return m->acknowledged;
    case WF__REPORT_FIGURE__RESOLVED:
        return m->resolved;
    case WF__REPORT_FIGURE__NO_ACTION:
        return m->no_action;
    default:
        return m->pages;
    }
}

static bool is_alike(struct wf_tally *t, struct listing *l, int64_t number)
{
    wf_arena_reset(&l->scratch);
    const Wf__Alert *m = wf_alert_read(t->r->db, &l->scratch, number);
    return m && wf_noise_key(m) == l->like;
}

static void append(struct listing *l, struct entry entry)
{
    if (++l->total < l->page.below)
        l->ring[l->total % (l->page.size + 1)] = entry;
}

static void keep(struct wf_tally *t, struct listing *l, struct entry entry, int64_t alert)
{
    if (*l->q->like && !is_alike(t, l, alert))
        return;
    entry.alert = alert;
    append(l, entry);
}

// A message with very many services has several events in a row, and only the last has its page.
static int64_t page_of(struct wf_tally *t, struct listing *l, uint64_t seq)
{
    wf_arena_reset(&l->scratch);
    const Wf__Event *e = wf_event_read(t->r->db, &l->scratch, seq);
    while (e && e->what_case == WF__EVENT__WHAT_PAGER && e->pager->n_notifications > 0) {
        if (e->pager->page != 0)
            return (int64_t)e->pager->page;
        e = wf_event_read(t->r->db, &l->scratch, e->seq + 1);
    }
    return 0;
}

// Keeps the n urgent alerts of one service for which the page was the first message.
static void keep_paged(struct wf_tally *t, struct listing *l, struct entry entry, int64_t page,
                       uint32_t n)
{
    sqlite3_stmt *q = wf_db_query(t->r->db,
                                  "SELECT alert, " WF_TOLD_SERVICE " FROM told"
                                  " WHERE page = ? AND due_at > 0 AND rank <= ?",
                                  "ii", page, (int64_t)WF_RANK_LOW);

    while (n > 0 && wf_db_next(t->r->db, q))
        if (strcmp(wf_tally_current_name(t, wf_db_text(q, 1)), entry.service) == 0) {
            keep(t, l, entry, sqlite3_column_int64(q, 0));
            n--;
        }
    wf_db_done(q);
    for (; n > 0; n--) // retention has deleted them
        keep(t, l, entry, 0);
}

static void consider(struct wf_tally *t, const struct wf_tally_part *part)
{
    struct listing *l = t->ctx;
    const Wf__ListReportAlertsRequest *q = l->q;
    const struct wf_data_point *p = part->point;
    uint32_t n = figure_of(part->figures, q->figure);

    if (n == 0 || (*q->user && strcmp(q->user, part->user) != 0) ||
        (*q->service && strcmp(wf_tally_current_name(t, q->service), part->service) != 0))
        return;
    const struct entry entry = {
        .at = p->at,
        .took_ms = p->kind == WF_POINT_ACTION ? p->action.took_ms[*q->user != '\0'] : -1,
        .service = part->service,
        .user = part->user};
    if (p->kind != WF_POINT_PAGES || p->pages.seq == 0)
        keep(t, l, entry, p->alert);
    else
        keep_paged(t, l, entry, page_of(t, l, p->pages.seq), n);
}

static void consider_disturbance(struct wf_disturbances *all, const struct wf_disturbance *d)
{
    struct listing *l = all->ctx;
    const Wf__ListReportAlertsRequest *q = l->q;
    const char *service = d->service ? d->service->m.name : "", *user = d->person->m.user;
    bool nights = q->figure == WF__REPORT_FIGURE__DISTURBED_NIGHTS;

    if ((*q->user && strcmp(q->user, user) != 0) ||
        (*q->service && strcmp(wf_tally_current_name(all->t, q->service), service) != 0) ||
        (*q->like && d->key != l->like))
        return;
    if (wf_disturbance_count(all, l, d) >= (nights ? WF_NEW_NIGHT : WF_NEW_INTERRUPTION))
        append(l, (struct entry){d->at, d->alert, -1, service, user});
}

static int list_disturbances(struct wf_tally *t, struct listing *l, struct wf_err *err)
{
    struct wf_disturbances all;

    wf_disturbances_init(&all, t, t->from, consider_disturbance, l);
    int rc = wf_disturbances_scan(&all, t->from, t->until, err);
    wf_disturbances_clear(&all);
    return rc;
}

static Wf__ReportAlert *row_of(struct wf_tally *t, struct listing *l, const struct entry *entry)
{
    struct wf_arena *a = &t->r->arena;
    Wf__ReportAlert *row = WF_NEW(a, Wf__ReportAlert, wf__report_alert__init);

    row->at = wf_arena_time(a, entry->at);
    row->alert_id = entry->alert != 0 ? wf_alert_id(a, entry->alert) : "";
    row->service = entry->service;
    row->user = entry->user;
    if (entry->took_ms >= 0) {
        row->took = wf_arena_alloc(a, sizeof *row->took);
        wf_duration_init(row->took, entry->took_ms);
    }
    wf_arena_reset(&l->scratch);
    Wf__Alert *m = wf_alert_read(t->r->db, &l->scratch, entry->alert);
    if (m) {
        struct wf_state_audience audience;
        wf_describe_alert(wf_state_audience_init(&audience, t->r->db, &l->scratch), m);
        row->summary = wf_arena_cut(a, wf_alert_title(m), SUMMARY_BYTES);
    }
    return row;
}

static int prepare(struct wf_tally *t, struct listing *l, struct wf_err *err)
{
    const Wf__ListReportAlertsRequest *q = l->q;
    Wf__Alert *like = NULL;
    int rc = wf_page_begin(&l->page, q->page_size, q->page_token, err);

    t->from = q->starts_at ? wf_timestamp_ms(q->starts_at) : t->until - DEFAULT_DAYS * WF_DAY_MS;
    if (rc == WF_OK)
        rc = wf_tally_check_period(t, err);
    if (rc == WF_OK && *q->like)
        rc = wf_alert_get(t->r, q->like, &like, err);
    if (rc != WF_OK)
        return rc;
    if (like)
        l->like = wf_noise_key(like);
    l->ring = wf_arena_calloc(&t->r->arena, l->page.size + 1, sizeof *l->ring);
    return WF_OK;
}

// A misspelt name must not look like a quiet week.
static int check_names(struct wf_tally *t, const Wf__ListReportAlertsRequest *q, struct wf_err *err)
{
    ProtobufCMessage *service;

    if (*q->user && !wf_user_read(t->r->db, &t->r->arena, q->user))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER,
                              "nothing was found, and there is no user \"%s\"",
                              wf_arena_cut(&t->r->arena, q->user, WF_USER_NAME_MAX));
    return *q->service ? wf_thing_get(t->r, &wf_kind_service, wf_tally_current_name(t, q->service),
                                      &service, err)
                       : WF_OK;
}

static Wf__ListReportAlertsResponse *respond(struct wf_tally *t, struct listing *l)
{
    Wf__ListReportAlertsResponse *r =
        WF_NEW(&t->r->arena, Wf__ListReportAlertsResponse, wf__list_report_alerts_response__init);

    r->total = (uint32_t)l->total;
    r->alerts = wf_reader_rows(t->r, l->page.size);
    for (int64_t n = l->total < l->page.below ? l->total : l->page.below - 1; n > 0; n--) {
        Wf__ReportAlert *row = row_of(t, l, &l->ring[n % (l->page.size + 1)]);
        if (!wf_page_take(&l->page, &row->base, n))
            break;
        r->alerts[r->n_alerts++] = row;
    }
    r->next_page_token = wf_page_next(&l->page, &t->r->arena);
    return r;
}

int wf_report_alerts(struct wf_tally *t, const Wf__ListReportAlertsRequest *q,
                     ProtobufCMessage **out, struct wf_err *err)
{
    struct listing l = {.q = q};
    int rc = prepare(t, &l, err);

    if (rc != WF_OK)
        return rc;
    wf_arena_init_sure(&l.scratch);
    t->ctx = &l;
    t->counted = consider;
    bool of_review = q->figure == WF__REPORT_FIGURE__INTERRUPTIONS ||
                     q->figure == WF__REPORT_FIGURE__DISTURBED_NIGHTS;
    rc = of_review ? list_disturbances(t, &l, err) : wf_tally_count(t, err);
    t->ctx = NULL;
    if (rc == WF_OK && l.total == 0)
        rc = check_names(t, q, err);
    if (rc == WF_OK)
        *out = &respond(t, &l)->base;
    wf_arena_free(&l.scratch);
    return rc;
}
