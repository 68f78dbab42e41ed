// SPDX-License-Identifier: Apache-2.0
#include "query/reports/noise.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/queue.h>

#include "state/alerts/alerts.h"

enum { BUCKETS = 1 << 17, SUMMARY_BYTES = 200 };

struct noise_group {
    SLIST_ENTRY(noise_group) link;
    uint64_t key;
    int64_t latest; // alert number
    uint32_t alerts, pages, no_action;
};

struct noise_table {
    struct wf_arena arena, scratch;
    SLIST_HEAD(noise_bucket, noise_group) * buckets;
    size_t n;
    bool incomplete;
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

static void count_point(struct wf_tally *t, const struct wf_data_point *p,
                        const struct wf_tally_row *service)
{
    struct noise_group *group = p->kind == WF_POINT_NOISE && service
                                    ? group_of(t->ctx, p->noise.summary_key + (uintptr_t)service)
                                    : NULL;

    if (!group)
        return;
    group->latest = MAX(group->latest, p->alert);
    group->alerts += p->noise.opened;
    group->pages += p->noise.pages;
    group->no_action += p->noise.no_action;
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
    t->ctx = &table;
    t->each = count_point;
    int rc = wf_tally_count(t, err);
    t->ctx = NULL;
    t->each = NULL;
    if (rc == WF_OK)
        rank(t->r, &table, limit, report);
    wf_arena_free(&table.scratch);
    wf_arena_free(&table.arena);
    return rc;
}
