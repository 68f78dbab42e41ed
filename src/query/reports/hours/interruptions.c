// SPDX-License-Identifier: Apache-2.0
#include "query/reports/hours/interruptions.h"

#include "domain/pager/alert_kind.h"
#include "proto/time.h"
#include "state/core/queries/audience.h"
#include "state/core/queries/page.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/alerts/alerts.h"
#include "domain/wording/alerts.h"

enum { JOINED_MS = 15 * 60000, TEXT_BYTES = 200, MINUTE_LENGTH = 16 };

struct joining {
    struct wf_duty *d;
    struct wf_tally *t;
    // Only for a list, which is about one person.
    const Wf__ListInterruptionsRequest *q;
    Wf__ListInterruptionsResponse *list;
    struct wf_page page;    // its key is the time
    Wf__Interruption *open; // the listed interruption that the next page may join
};

wf_unix_ms wf_interruptions_kept_since(struct wf_db *db, wf_unix_ms now)
{
    return wf_schema_version(db) < WF_SCHEMA_4 ? now : wf_mark(db, WF_MARK_UPGRADED, "", "");
}

// Returns the time from the page to something that followed it, or NULL.
static Google__Protobuf__Duration *time_until(struct wf_arena *a, wf_unix_ms from,
                                              const Google__Protobuf__Timestamp *at)
{
    if (!at || wf_timestamp_ms(at) < from)
        return NULL;
    Google__Protobuf__Duration *d = wf_arena_alloc(a, sizeof *d);
    wf_duration_init(d, wf_timestamp_ms(at) - from);
    return d;
}

static void describe_alert(struct wf_state_reader *r, const struct wf_urgent_page *p,
                           Wf__Interruption *row)
{
    struct wf_arena *a = &r->arena, scratch;
    struct wf_state_audience audience;

    wf_arena_init_sure(&scratch);
    row->alert_id = wf_alert_id(a, p->alert);
    Wf__Alert *m = wf_alert_read(r->db, &scratch, p->alert);
    if (m) {
        wf_describe_alert(wf_state_audience_init(&audience, r->db, &scratch), m);
        row->summary = wf_arena_cut(a, wf_alert_title(m), TEXT_BYTES);
        row->service = wf_arena_text(a, m->service);
        row->acknowledged_in = time_until(a, p->at, m->acknowledged_at);
        row->resolved_in = time_until(a, p->at, m->resolved_at);
        row->no_action = m->no_action;
    }
    if (m && wf_schema_version(r->db) >= WF_SCHEMA_3) {
        const Wf__AlertNote *note = wf_rows_doc(
            r->db, &scratch, &wf__alert_note__descriptor,
            wf_db_query(r->db, "SELECT doc FROM alert_notes WHERE alert = ? ORDER BY seq DESC", "i",
                        p->alert));
        row->note = note ? wf_arena_cut(a, note->text, TEXT_BYTES) : "";
    }
    wf_arena_free(&scratch);
}

static void list_interruption(struct joining *j, const struct wf_urgent_page *p,
                              const struct wf_duty_zone *zone, bool wake_up)
{
    struct wf_arena *a = &j->d->r->arena;

    if (j->page.more || (j->q->wake_ups && !wake_up) ||
        (*j->q->page_token && p->at <= j->page.below))
        return;
    Wf__Interruption *row = WF_NEW(a, Wf__Interruption, wf__interruption__init);
    row->at = wf_arena_time(a, p->at);
    row->local_time = wf_tally_date(j->t, wf_zone_shows(&zone->clock, p->at), MINUTE_LENGTH);
    row->time_zone = zone->name;
    row->wake_up = wake_up;
    row->alerts = p->alerts;
    row->channel = p->channel;
    describe_alert(j->d->r, p, row);
    row->service = wf_tally_current_name(j->t, row->service);
    if (wf_page_take(&j->page, &row->base, p->at))
        j->list->interruptions[j->list->n_interruptions++] = j->open = row;
}

// With a filter, only pages during the chosen shifts count.
static bool is_only_in_shifts(const struct wf_duty *d)
{
    return d->n_only + d->teams.n_teams > 0;
}

// Pages come in the order of their times. An interruption counts where its first page does.
static void add_page(void *ctx, const struct wf_urgent_page *p)
{
    struct joining *j = ctx;
    struct wf_duty *d = j->d;
    bool only_in_shifts = is_only_in_shifts(d);
    struct wf_duty_person *person = p->alerts == 0   ? NULL
                                    : only_in_shifts ? g_hash_table_lookup(d->people, p->user)
                                                     : wf_duty_person(d, p->user);

    if (!person)
        return;
    bool joins = p->at - person->paged_at <= JOINED_MS;
    person->paged_at = p->at;
    if (joins) {
        if (j->open)
            j->open->alerts += p->alerts;
        return;
    }
    j->open = NULL;
    if (only_in_shifts && !wf_duty_is_on_call(person, p->at))
        return;
    const struct wf_duty_zone *zone = wf_duty_zone_at(d, person, p->at);
    wf_local_ms local = wf_zone_shows(&zone->clock, p->at);
    if (local / WF_DAY_MS < d->first_day || local / WF_DAY_MS > d->last_day)
        return;
    bool wake_up = wf_duty_is_night(d, local);
    person->m.interruptions++;
    person->m.wake_ups += wake_up;
    wf_duty_note_zone(d, person, zone);
    if (j->list)
        list_interruption(j, p, zone, wake_up);
}

static void visit_step(struct wf_tally *t, const struct wf_tally_part *part)
{
    const struct wf_urgent_page_visitor *v = t->ctx;

    if (part->figures->pages > 0 && *part->user)
        v->visit(v->ctx, &(struct wf_urgent_page){.at = part->point->at,
                                                  .user = part->user,
                                                  .alert = part->point->alert,
                                                  .alerts = part->figures->pages});
}

#define PAGES     "SELECT at, user, alert, alerts, channel"
#define IN_PERIOD " WHERE at >= ? AND at < ? ORDER BY at, user"

static sqlite3_stmt *query_pages(const struct wf_tally *t, wf_unix_ms from, wf_unix_ms until,
                                 struct wf_urgent_page_visitor v)
{
    struct wf_db *db = t->r->db;

    if (v.wants_docs)
        return wf_db_query(db,
                           PAGES ", doc FROM urgent_pages LEFT JOIN alerts ON id = alert" IN_PERIOD,
                           "ii", from, until);
    if (v.users && t->schema >= WF_SCHEMA_9)
        return wf_db_query(db,
                           PAGES ", NULL FROM json_each(?) CROSS JOIN urgent_pages"
                                 " INDEXED BY urgent_pages_to ON user = value" IN_PERIOD,
                           "sii", v.users, from, until);
    return wf_db_query(db, PAGES ", NULL FROM urgent_pages" IN_PERIOD, "ii", from, until);
}

int wf_urgent_pages_each(const struct wf_tally *t, wf_unix_ms from, wf_unix_ms until,
                         struct wf_urgent_page_visitor v, struct wf_err *err)
{
    struct wf_db *db = t->r->db;
    wf_unix_ms since = wf_interruptions_kept_since(db, until);
    int rc = WF_OK;

    if (from < since) {
        struct wf_tally *steps = wf_tally_new(t->r, t->ask);
        steps->from = from;
        steps->until = MIN(since, until);
        steps->all = true;
        steps->counted = visit_step;
        steps->ctx = &v;
        rc = wf_tally_count(steps, err);
        steps->ctx = NULL;
    }
    if (rc != WF_OK || since >= until)
        return rc;
    sqlite3_stmt *q = query_pages(t, from, until, v);
    for (size_t n = 0; rc == WF_OK && wf_db_next(db, q); n++) {
        struct wf_urgent_page p = {sqlite3_column_int64(q, 0),
                                   wf_db_text(q, 1),
                                   sqlite3_column_int64(q, 2),
                                   (uint32_t)sqlite3_column_int(q, 3),
                                   (Wf__Channel)sqlite3_column_int(q, 4),
                                   {0}};
        if (v.wants_docs && (p.doc.data = sqlite3_column_blob(q, 5)))
            p.doc.len = (size_t)sqlite3_column_bytes(q, 5);
        v.visit(v.ctx, &p);
        if (n % WF_REPORT_STEP == 0)
            rc = wf_tally_check_time(t, err);
    }
    wf_db_done(q);
    return rc;
}

// Returns the people whose pages count as a JSON array, or NULL unless there are so few that the index finds them faster.
// User names need no escapes.
static const char *few_users(const struct wf_duty *d)
{
    enum { FEW = 20 };
    const char *names = "";
    GHashTableIter it;
    void *name;

    if (!is_only_in_shifts(d) || g_hash_table_size(d->people) > FEW)
        return NULL;
    for (g_hash_table_iter_init(&it, d->people); g_hash_table_iter_next(&it, &name, NULL);)
        names = wf_arena_printf(&d->r->arena, "%s%s\"%s\"", names, *names ? "," : "",
                                (const char *)name);
    return wf_arena_printf(&d->r->arena, "[%s]", names);
}

static int add_pages(struct joining *j, struct wf_err *err)
{
    return wf_urgent_pages_each(
        j->t, wf_duty_from(j->d) - WF_DAY_MS, wf_duty_until(j->d) + 1,
        (struct wf_urgent_page_visitor){add_page, j, false, few_users(j->d)}, err);
}

int wf_interruptions_count(struct wf_duty *d, struct wf_tally *t, struct wf_err *err)
{
    return add_pages(&(struct joining){.d = d, .t = t}, err);
}

int wf_interruptions_list(struct wf_duty *d, struct wf_tally *t,
                          const Wf__ListInterruptionsRequest *q, ProtobufCMessage **out,
                          struct wf_err *err)
{
    struct joining j = {.d = d, .t = t, .q = q};
    int rc = wf_page_begin(&j.page, q->page_size, q->page_token, err);

    if (rc != WF_OK)
        return rc;
    j.list =
        WF_NEW(&d->r->arena, Wf__ListInterruptionsResponse, wf__list_interruptions_response__init);
    j.list->interruptions = wf_reader_rows(d->r, j.page.size);
    rc = add_pages(&j, err);
    j.list->next_page_token = wf_page_next(&j.page, &d->r->arena);
    *out = &j.list->base;
    return rc;
}
