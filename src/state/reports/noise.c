// SPDX-License-Identifier: Apache-2.0
#include "state/reports/noise.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/queue.h>

#include "proto/time.h"
#include "state/core/db/schema.h"
#include "state/paging/alerts/alerts.h"
#include "state/paging/delivery/waiting.h"
#include "state/reports/alert_facts.h"

enum { BUCKETS = 1 << 17, RECENT = 1 << 12, READ_AHEAD = 64, SUMMARY_BYTES = 200 };

struct noise_group {
    SLIST_ENTRY(noise_group) link;
    uint64_t key;
    int64_t latest; // alert number
    uint32_t alerts, pages, no_action;
};

struct noise_table {
    struct wf_arena arena, scratch;
    SLIST_HEAD(noise_bucket, noise_group) * buckets;
    // An alert's events come close together, so most of them find it here.
    struct recent_alert {
        int64_t number;
        struct wf_alert_facts facts;
        struct noise_group *group; // once it is known
        int64_t page;              // one for which it counts, if it was read ahead; or 0
    } * recent;
    int64_t last_read; // the highest alert number
    size_t n;
    bool incomplete;
    bool is_split; // the last event with notifications had only a part of a page's
};

// FNV-1a. A year's review computes a million keys, and a collision would only join two of its rows.
static uint64_t mix(uint64_t hash, char c)
{
    return (hash ^ (uint8_t)c) * UINT64_C(0x100000001b3);
}

uint64_t wf_noise_key_of(const char *service, const char *summary, size_t len)
{
    uint64_t hash = UINT64_C(0xcbf29ce484222325);
    bool in_number = false;

    for (const char *s = service; *s; s++)
        hash = mix(hash, *s);
    hash = mix(hash, '\0');
    for (size_t i = 0; i < len; i++) {
        char c = summary[i];
        in_number = (c >= '0' && c <= '9') || (in_number && (c == '.' || c == ','));
        hash = in_number ? hash : mix(hash, c);
    }
    return hash;
}

uint64_t wf_noise_key(const Wf__Alert *alert)
{
    return wf_noise_key_of(alert->service, alert->signal->summary, strlen(alert->signal->summary));
}

// Finds or adds the alert's group. Returns NULL if the table is full.
static struct noise_group *group_of(struct noise_table *table, uint64_t key)
{
    struct noise_group *group;
    struct noise_bucket *bucket = &table->buckets[key % BUCKETS];
    SLIST_FOREACH(group, bucket, link)
    {
        if (group->key == key)
            return group;
    }
    if (table->n == WF_NOISE_GROUPS_MAX) {
        table->incomplete = true;
        return NULL;
    }
    group = wf_arena_calloc(&table->arena, 1, sizeof *group);
    group->key = key;
    SLIST_INSERT_HEAD(bucket, group, link);
    table->n++;
    return group;
}

// The rows of `told` whose page was somebody's first message about an urgent alert. ?1 is WF_RANK_LOW.
#define COUNTED_PAGES " FROM told WHERE due_at > 0 AND rank < ?1"

static void read_pages_ahead(struct wf_tally *t, int64_t first)
{
    struct noise_table *table = t->ctx;
    sqlite3_stmt *q =
        wf_db_query(t->r->db, "SELECT alert, page" COUNTED_PAGES " AND alert >= ?2 AND alert < ?3",
                    "iii", (int64_t)WF_RANK_LOW, first, first + READ_AHEAD);

    while (wf_db_next(t->r->db, q))
        table->recent[(uint64_t)sqlite3_column_int64(q, 0) % RECENT].page =
            sqlite3_column_int64(q, 1);
}

// Alerts open in the order of their numbers, so the alerts after the last one that was read are needed next.
static struct recent_alert *recent_alert(struct wf_tally *t, int64_t number)
{
    struct noise_table *table = t->ctx;
    struct recent_alert *alert = &table->recent[(uint64_t)number % RECENT];
    if (alert->number == number)
        return alert;
    struct wf_alert_facts facts[READ_AHEAD];
    size_t n = number == table->last_read + 1 ? READ_AHEAD : 1;
    wf_alert_facts_read_range(t, number, n, facts);
    for (size_t i = 0; i < n; i++)
        table->recent[((uint64_t)number + i) % RECENT] =
            (struct recent_alert){.number = number + (int64_t)i, .facts = facts[i]};
    if (n == READ_AHEAD && t->schema >= WF_SCHEMA_4)
        read_pages_ahead(t, number);
    table->last_read = MAX(table->last_read, number + (int64_t)n - 1);
    return alert;
}

// Returns the group of an alert of a chosen service, or NULL.
static struct noise_group *group_by_number(struct wf_tally *t, int64_t number, wf_unix_ms at)
{
    struct recent_alert *alert = recent_alert(t, number);
    if (alert->facts.noise_key == 0 || !wf_tally_includes(t, alert->facts.service, at))
        return NULL;
    if (!alert->group && (alert->group = group_of(t->ctx, alert->facts.noise_key)))
        alert->group->latest = MAX(alert->group->latest, number);
    return alert->group;
}

static void count_page_of(struct wf_tally *t, int64_t alert, wf_unix_ms at)
{
    struct noise_group *group = group_by_number(t, alert, at);

    if (group)
        group->pages++;
}

// Counts the urgent alerts for which the page was the first message. Most pages have one, and need no query.
static void count_page(struct wf_tally *t, const Wf__PagerRecord *r, wf_unix_ms at)
{
    const struct noise_table *table = t->ctx;
    int64_t named = wf_alert_number(r->alert_id), page = (int64_t)r->page;

    if (!table->is_split && r->n_notifications == 1 && r->notifications[0]->alerts == 1 &&
        recent_alert(t, named)->page == page) {
        count_page_of(t, named, at);
        return;
    }
    sqlite3_stmt *q = wf_db_query(t->r->db, "SELECT alert" COUNTED_PAGES " AND page = ?2", "ii",
                                  (int64_t)WF_RANK_LOW, page);
    while (wf_db_next(t->r->db, q))
        count_page_of(t, sqlite3_column_int64(q, 0), at);
}

static void count_event(struct wf_tally *t, const Wf__Event *e)
{
    struct noise_table *table = t->ctx;
    const Wf__PagerRecord *r = e->pager;
    wf_unix_ms at = wf_timestamp_ms(e->at);
    bool opened = r->action == WF__PAGER_ACTION__TRIGGERED;
    bool paged = r->action == WF__PAGER_ACTION__ESCALATED && !r->low_urgency;
    if (r->page != 0 && r->n_notifications > 0)
        count_page(t, r, at);
    if (r->n_notifications > 0)
        table->is_split = r->page == 0;
    if (!r->counted || !*r->service || !(opened || paged || r->no_action))
        return;
    struct noise_group *group = group_by_number(t, wf_alert_number(r->alert_id), at);
    if (!group)
        return;
    group->alerts += opened;
    group->pages += paged ? (uint32_t)r->n_users : 0;
    group->no_action += r->no_action != 0;
}

static int noisiest_first(const void *a, const void *b)
{
    const struct noise_group *x = *(struct noise_group *const *)a;
    const struct noise_group *y = *(struct noise_group *const *)b;
    if (x->pages != y->pages)
        return x->pages > y->pages ? -1 : 1;
    if (x->alerts != y->alerts)
        return x->alerts > y->alerts ? -1 : 1;
    return (x->latest < y->latest) - (x->latest > y->latest);
}

static void rank(struct wf_state_reader *r, struct noise_table *table, size_t limit,
                 Wf__GetPagerReportResponse *report)
{
    struct noise_group **sorted = wf_arena_calloc(&table->arena, table->n + 1, sizeof(void *));
    struct noise_group *group;
    size_t n = 0;
    for (size_t i = 0; i < BUCKETS; i++) {
        SLIST_FOREACH(group, &table->buckets[i], link)
        {
            sorted[n++] = group;
        }
    }
    qsort(sorted, n, sizeof(void *), noisiest_first);
    report->noisiest = wf_reader_rows(r, limit);
    report->noisiest_incomplete = table->incomplete;
    for (size_t i = 0; i < n && report->n_noisiest < limit; i++) {
        wf_arena_reset(&table->scratch);
        const Wf__Alert *alert = wf_alert_read(r->db, &table->scratch, sorted[i]->latest);
        if (!alert) // retention has just deleted it
            continue;
        Wf__NoisyAlert *row = WF_NEW(&r->arena, Wf__NoisyAlert, wf__noisy_alert__init);
        row->service = wf_arena_text(&r->arena, alert->service);
        row->summary = wf_arena_cut(&r->arena, alert->signal->summary, SUMMARY_BYTES);
        row->alert_id = wf_arena_text(&r->arena, alert->id);
        row->alerts = sorted[i]->alerts;
        row->pages = sorted[i]->pages;
        row->no_action = sorted[i]->no_action;
        report->noisiest[report->n_noisiest++] = row;
    }
}

int wf_tally_count_noise(struct wf_tally *t, size_t limit, Wf__GetPagerReportResponse *report,
                         struct wf_err *err)
{
    struct noise_table table = {0};
    wf_arena_init_sure(&table.arena);
    wf_arena_init_sure(&table.scratch);
    table.buckets = wf_arena_calloc(&table.arena, BUCKETS, sizeof *table.buckets);
    table.recent = wf_arena_calloc(&table.arena, RECENT, sizeof *table.recent);
    t->ctx = &table;
    t->each = count_event;
    int rc = wf_tally_count(t, err);
    t->ctx = NULL;
    t->each = NULL;
    if (rc == WF_OK)
        rank(t->r, &table, limit, report);
    wf_arena_free(&table.scratch);
    wf_arena_free(&table.arena);
    return rc;
}
