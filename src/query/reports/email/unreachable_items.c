// SPDX-License-Identifier: Apache-2.0
#include "query/reports/email/unreachable_items.h"

#include <string.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/resources/display_names.h"
#include "state/core/resources/ownership.h"
#include "state/core/resources/things.h"
#include "state/forecast/unreachable_shifts.h"

// The days also cover a handoff on the next Monday, after that day's email.
enum { DAYS_AHEAD = 8, ITEMS_MAX = 5, DATE = 10 };

// Adds the schedules that the policies of the user's services page.
static void add_paged_schedules(struct wf_tally *t, const char *user, GHashTable *schedules)
{
    struct wf_db *db = t->r->db;
    struct wf_arena *a = &t->r->arena;

    for (size_t i = 0; i < t->services.n; i++) {
        const struct wf_tally_row *row = t->services.by_name[i];
        const Wf__Service *service =
            wf_tally_manages(row, WF_TALLY_NOW, user)
                ? (void *)wf_thing_find(db, a, &wf_kind_service, row->m.name)
                : NULL;
        const Wf__Policy *policy =
            service ? (void *)wf_thing_find(db, a, &wf_kind_policy, service->policy) : NULL;
        for (size_t step = 0; policy && step < policy->n_steps; step++)
            for (size_t k = 0; k < policy->steps[step]->n_schedules; k++)
                g_hash_table_add(schedules, (void *)policy->steps[step]->schedules[k]);
    }
}

static const Wf__Schedule *next_schedule(struct wf_tally *t, const Wf__Schedule *after)
{
    return wf_rows_doc(
        t->r->db, &t->r->arena, &wf__schedule__descriptor,
        wf_db_query(t->r->db, "SELECT doc FROM things WHERE kind = ? AND name > ? ORDER BY name",
                    "is", (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE, after ? after->name : ""));
}

static Wf__NoticeItem *item_for(struct wf_tally *t, const struct wf_zone *zone,
                                const char *schedule, const struct wf_unreachable_shift *found)
{
    struct wf_db *db = t->r->db;
    struct wf_arena *a = &t->r->arena;
    Wf__NoticeItem *item = WF_NEW(a, Wf__NoticeItem, wf__notice_item__init);
    wf_unix_ms starts = wf_timestamp_ms(found->shift->starts_at);
    const char *when =
        starts <= t->ask->now
            ? "now"
            : wf_arena_printf(a, "from %s", wf_tally_date(t, wf_zone_shows(zone, starts), DATE));

    item->title = wf_display_name_of(db, a, "user", found->user);
    item->text = wf_arena_printf(a, "is on call in %s %s, and cannot be paged.",
                                 wf_display_name_of(db, a, "schedule", schedule), when);
    return item;
}

void wf_report_unreachable(struct wf_tally *t, const char *user, Wf__Notice *notice)
{
    struct wf_arena *a = &t->r->arena;
    g_autoptr(GHashTable) paged = g_hash_table_new(g_str_hash, g_str_equal);
    WF_SCOPED_OUTLOOK(outlook);
    struct wf_zone zone;
    size_t first = notice->n_items, total = 0;

    wf_tally_zone(t, user, t->ask->now + DAYS_AHEAD * WF_DAY_MS, &zone);
    wf_outlook_open(&outlook, t->r->db, t->ask->now, DAYS_AHEAD);
    add_paged_schedules(t, user, paged);
    for (const Wf__Schedule *s = NULL; (s = next_schedule(t, s));) {
        const struct wf_unreachable_shift **found;
        if (!g_hash_table_contains(paged, s->name) &&
            strcmp(wf_owner_person(t->r->db, a, &s->base), user) != 0)
            continue;
        size_t n = wf_unreachable_shifts(&outlook, a, s->name, &found);
        for (size_t i = 0; i < n; i++)
            if (total++ < ITEMS_MAX)
                notice->items = wf_arena_grow(a, notice->items, notice->n_items++,
                                              item_for(t, &zone, s->name, found[i]));
    }
    if (total == 0)
        return;
    notice->items[first]->heading = "Who cannot be paged";
    notice->items[notice->n_items - 1]->advice = wf_arena_printf(
        a, "%sAsk them to set up a contact method, or give their shifts to somebody else.",
        total > ITEMS_MAX ? wf_arena_printf(a, "On-call lists %zu more. ", total - ITEMS_MAX) : "");
}
