// SPDX-License-Identifier: Apache-2.0
#include "state/maintenance/maintenance_dependents.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/date.h"
#include "base/text/span.h"
#include "base/text/words.h"
#include "domain/wording/maintenance.h"
#include "proto/fields.h"
#include "state/auth/access.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/chat/messages/chat.h"
#include "state/services/service_names.h"

enum { LISTED_MAX = 200 };

static int by_text(const void *a, const void *b)
{
    return strcmp(a, b);
}

static int by_name_at(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

// Returns the dependents' names in order. They are in the arena. Each service's dependents are read once.
static GPtrArray *dependents_of(struct wf_op *op, const Wf__Maintenance *m)
{
    struct wf_db *db = &op->s->db;
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    GPtrArray *found = g_ptr_array_new();

    // While a service is being renamed, the old maintenance has its former name.
    for (size_t i = 0; i < m->n_services; i++) {
        char *name =
            wf_arena_text(op->arena, wf_service_current_name(db, op->arena, m->services[i]));
        if (g_hash_table_add(seen, name))
            g_ptr_array_add(found, name);
    }
    unsigned own = found->len;
    for (unsigned i = 0; i < found->len; i++) {
        sqlite3_stmt *q = wf_db_query(
            db, "SELECT thing FROM named WHERE user = 'service/' || ? AND kind = ?", "si",
            (const char *)found->pdata[i], (int64_t)WF__CONFIG_CHANGED__THING_SERVICE);
        while (wf_db_next(db, q)) {
            const char *name = (const char *)sqlite3_column_text(q, 0);
            if (g_hash_table_contains(seen, name))
                continue;
            char *copy = wf_arena_text(op->arena, name);
            g_hash_table_add(seen, copy);
            g_ptr_array_add(found, copy);
        }
    }
    if (own > 0)
        g_ptr_array_remove_range(found, 0, own);
    g_ptr_array_sort(found, by_name_at);
    return found;
}

static bool is_ahead(struct wf_op *op, const Wf__Maintenance *m, struct wf_window *next)
{
    return wf_has_schema(op, WF_SCHEMA_10) && m && m->n_services > 0 &&
           wf_window_next(&op->s->db, op->arena, m, op->time, next);
}

size_t wf_maintenance_dependents(struct wf_op *op, const Wf__Maintenance *m, const char ***out)
{
    if (!is_ahead(op, m, &(struct wf_window){}))
        return 0;
    g_autoptr(GPtrArray) all = dependents_of(op, m);
    size_t n = MIN(all->len, LISTED_MAX);

    *out = (const char **)wf_arena_calloc(op->arena, n + 1, sizeof **out);
    for (size_t i = 0; i < n; i++)
        (*out)[i] = all->pdata[i];
    return n;
}

// --- telling their teams ------------------------------------------------------------------------

static bool has_same(const Wf__Maintenance *old, const Wf__Maintenance *m, const char *field)
{
    return wf_field_equal(
        protobuf_c_message_descriptor_get_field_by_name(m->base.descriptor, field), &old->base,
        &m->base);
}

// An extended or slightly shifted window is the work that was announced. So is a series with an adjusted window.
static bool is_same_work(struct wf_op *op, const Wf__Maintenance *old, const Wf__Maintenance *m,
                         struct wf_window next)
{
    struct wf_window was;

    if (!is_ahead(op, old, &was))
        return false;
    return wf_windows_overlap(was, next) ||
           (wf_maintenance_repeats(m) && has_same(old, m, "monthly") && has_same(old, m, "hours") &&
            has_same(old, m, "time_zone"));
}

static const char *channel_of(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    const Wf__Service *s = (void *)wf_thing_find(db, op->arena, &wf_kind_service, name);
    const Wf__Team *team =
        s && *s->team ? (void *)wf_thing_find(db, op->arena, &wf_kind_team, s->team) : nullptr;

    return team ? team->chat_channel : "";
}

// A channel has readers in any time zone.
static const char *period_text(struct wf_op *op, const Wf__Maintenance *m, struct wf_window w)
{
    static const char format[] = "%a %d %b, %H:%M UTC";
    const char *again = wf_maintenance_repeats(m) ? " It repeats." : "";

    if (w.starts <= op->time)
        return wf_arena_printf(op->arena, "from now for %s, until %s.%s",
                               WF_SPAN_AS(w.ends - op->time, WF_SPAN_MINUTES),
                               WF_UTC_TEXT(w.ends, format), again);
    return wf_arena_printf(op->arena, "on %s (in %s), for %s.%s", WF_UTC_TEXT(w.starts, format),
                           WF_SPAN_AS(w.starts - op->time, WF_SPAN_ELAPSED),
                           WF_SPAN_AS(w.ends - w.starts, WF_SPAN_MINUTES), again);
}

static void tell_channel(struct wf_op *op, const char *channel, const Wf__Maintenance *m,
                         struct wf_window w, const GPtrArray *dependents)
{
    struct wf_arena *a = op->arena;

    wf_chat_say(
        op, channel,
        wf_arena_printf(a, "Maintenance of %s (%s) is planned %s %s",
                        wf_service_list_text(a, m->services, m->n_services),
                        wf_text_or(m->display_name, m->name), period_text(op, m, w),
                        wf_dependents_text(a, (const char *const *)dependents->pdata,
                                           dependents->len, wf_display_name(op, m->manager))));
}

void wf_maintenance_tell_dependents(struct wf_op *op, const Wf__Maintenance *old,
                                    const Wf__Maintenance *m)
{
    struct wf_window next;

    if (!op->s->chat || !is_ahead(op, m, &next))
        return;
    g_autoptr(GPtrArray) all = dependents_of(op, m);
    g_autoptr(GPtrArray) told =
        is_same_work(op, old, m, next) ? dependents_of(op, old) : g_ptr_array_new();
    g_autoptr(GHashTable) by_channel =
        g_hash_table_new_full(g_str_hash, g_str_equal, nullptr, (GDestroyNotify)g_ptr_array_unref);

    for (unsigned i = 0; i < all->len; i++) {
        bool known = told->len > 0 && bsearch((void *)&all->pdata[i], (void *)told->pdata,
                                              told->len, sizeof *told->pdata, by_name_at);
        const char *channel = known ? "" : channel_of(op, all->pdata[i]);
        if (!*channel)
            continue;
        if (!g_hash_table_contains(by_channel, channel))
            g_hash_table_insert(by_channel, (void *)(uintptr_t)channel, g_ptr_array_new());
        g_ptr_array_add(g_hash_table_lookup(by_channel, channel), all->pdata[i]);
    }
    g_autoptr(GList) channels = g_list_sort(g_hash_table_get_keys(by_channel), by_text);
    for (const GList *c = channels; c; c = c->next)
        tell_channel(op, c->data, m, next, g_hash_table_lookup(by_channel, c->data));
}
