// SPDX-License-Identifier: Apache-2.0
#include "query/alerts/waiting_groups.h"

#include <string.h>

#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/alerts/alerts.h"
#include "state/outages/symptoms.h"

enum { GROUPS_MAX = 10, SERVICES_LISTED = 10 };

struct group {
    int64_t cause; // its key in the table of groups
    int64_t oldest;
    uint32_t alerts;
    GHashTable *services; // a set of names
};

static void free_group(void *group)
{
    g_hash_table_unref(((struct group *)group)->services);
    g_free(group);
}

static void count_alert(GHashTable *groups, const struct wf_listed *m, const char *service)
{
    struct group *g = g_hash_table_lookup(groups, &m->cause);

    if (!g) {
        g = g_new(struct group, 1);
        *g = (struct group){.cause = m->cause,
                            .oldest = m->number,
                            .services =
                                g_hash_table_new_full(g_str_hash, g_str_equal, g_free, nullptr)};
        g_hash_table_add(groups, g);
    }
    g->alerts++;
    g->oldest = MIN(g->oldest, m->number);
    if (!g_hash_table_contains(g->services, service))
        g_hash_table_add(g->services, g_strdup(service));
}

static int largest_first(const void *a, const void *b)
{
    const struct group *x = a, *y = b;

    if (x->alerts != y->alerts)
        return x->alerts > y->alerts ? -1 : 1;
    return (x->oldest > y->oldest) - (x->oldest < y->oldest);
}

static int by_text(const void *a, const void *b)
{
    return strcmp(a, b);
}

// Returns NULL if the cause can no longer be read.
static Wf__WaitingGroup *describe(struct wf_db *db, struct wf_arena *a, const struct group *g)
{
    const Wf__Alert *oldest = wf_alert_read(db, a, g->oldest);
    Wf__Symptom *symptom = oldest ? wf_symptom_of(db, a, oldest) : nullptr;

    if (!symptom)
        return nullptr;
    Wf__WaitingGroup *out = WF_NEW(a, Wf__WaitingGroup, wf__waiting_group__init);
    g_autoptr(GList) names = g_list_sort(g_hash_table_get_keys(g->services), by_text);
    out->symptom = symptom;
    out->alerts = g->alerts;
    out->service_count = g_hash_table_size(g->services);
    out->services = (const char **)wf_arena_calloc(a, SERVICES_LISTED, sizeof *out->services);
    for (const GList *next = names; next && out->n_services < SERVICES_LISTED; next = next->next)
        out->services[out->n_services++] = wf_arena_text(a, next->data);
    return out;
}

void wf_waiting_groups_fill(struct wf_db *db, struct wf_arena *a, const GArray *matches,
                            Wf__ListAlertsResponse *answer)
{
    if (wf_schema_version(db) < WF_SCHEMA_9)
        return;
    g_autoptr(GHashTable) groups =
        g_hash_table_new_full(g_int64_hash, g_int64_equal, free_group, nullptr);
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT alert, cause, service FROM symptoms INDEXED BY symptoms_waiting WHERE ended_at = 0",
        "");

    while (wf_db_next(db, q)) {
        const struct wf_listed *m = wf_listed_find(matches, sqlite3_column_int64(q, 0));
        if (m && m->waiting && m->place != WF_PLACE_NONE && m->cause == sqlite3_column_int64(q, 1))
            count_alert(groups, m, (const char *)sqlite3_column_text(q, 2));
    }
    g_autoptr(GList) all = g_list_sort(g_hash_table_get_values(groups), largest_first);
    for (const GList *next = all; next && answer->n_waiting_groups < GROUPS_MAX;
         next = next->next) {
        Wf__WaitingGroup *group = describe(db, a, next->data);
        if (group)
            answer->waiting_groups =
                wf_arena_grow(a, answer->waiting_groups, answer->n_waiting_groups++, group);
    }
}
