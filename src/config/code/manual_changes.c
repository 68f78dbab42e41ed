// SPDX-License-Identifier: Apache-2.0
#include "config/code/manual_changes.h"

#include "config/code/check.h"
#include "config/code/former_names.h"
#include "proto/fields.h"
#include "proto/time.h"

// Returns 0 if m is NULL or has no such time.
static wf_unix_ms time_of(const void *m, const char *field)
{
    const void *t = m ? wf_field_message(m, field) : NULL;
    return t ? wf_timestamp_ms(t) : 0;
}

static void report_window(const struct wf_manual_options *o, bool keep, const char *what,
                          const struct wf_item *item, wf_unix_ms end)
{
    char until[WF_RFC3339_SIZE];
    if (end <= o->now)
        return;
    g_autofree char *phrase = g_strdup_printf(
        keep ? "%s%s %s stays until %s" : "ends %s%s %s, which was to last until %s", what,
        item->section->word, item->name, wf_rfc3339(end, until));
    (keep ? o->report_kept : o->report)(o->ctx, phrase);
}

static void check_switch(const struct wf_manual_options *o, struct wf_item *wanted,
                         const struct wf_item *stored, const char *field, const char *undoing)
{
    if (!wf_field_flag(stored->m, field) || wf_item_mentions(wanted, field))
        return;
    const char *kind = wanted->section->word;
    g_autofree char *phrase =
        o->keep ? g_strdup_printf("%s %s stays %s", kind, wanted->name, field)
                : g_strdup_printf("%s %s %s, which is %s", undoing, kind, wanted->name, field);
    *(protobuf_c_boolean *)wf_field_at(wanted->m, field) = o->keep;
    o->report(o->ctx, phrase);
}

// A window in the files that has ended, as an old export leaves it, counts as no window.
static void check_maintenance(const struct wf_manual_options *o, struct wf_item *item,
                              const Wf__Service *stored)
{
    Wf__Service *wanted = (Wf__Service *)item->m;
    wf_unix_ms end = time_of(stored, "maintenance_ends_at");
    bool planned = time_of(wanted, "maintenance_ends_at") > o->now;
    bool interrupts = time_of(stored, "maintenance_starts_at") <= o->now &&
                      time_of(wanted, "maintenance_starts_at") > o->now &&
                      time_of(wanted, "maintenance_starts_at") < end;
    bool removed = !wanted->maintenance_ends_at && wf_item_mentions(item, "maintenance_ends_at");
    if (removed || (planned && !interrupts))
        return;
    // The planned window would replace the running one, so it waits for a later apply.
    if (!planned || end > o->now) {
        wanted->maintenance_starts_at = stored->maintenance_starts_at;
        wanted->maintenance_ends_at = stored->maintenance_ends_at;
    }
    report_window(o, true, "the maintenance of ", item, end);
}

// An import's files have `shadow: true`, also after the service has gone live.
static void keep_live(const struct wf_manual_options *o, Wf__Service *wanted,
                      const Wf__Service *stored)
{
    if (!wanted->shadow || stored->shadow)
        return;
    g_autofree char *phrase =
        g_strdup_printf("service %s stays live. Remove its `shadow: true`, or run `watchfire "
                        "service shadow %s`",
                        wanted->name, stored->name);
    wanted->shadow = false;
    o->report_kept(o->ctx, phrase);
}

// True if a file's times are those of the planned window. Without a start, the window began when it was applied.
static bool is_planned(wf_unix_ms start, wf_unix_ms end, const void *planned, wf_unix_ms now)
{
    return end == time_of(planned, "ends_at") &&
           (start != 0 ? start == time_of(planned, "starts_at")
                       : time_of(planned, "starts_at") <= now);
}

// Extending, ending or correcting a window is no drift from a file that still has its planned times. Nor is a
// different past: that would rewrite the status page's history.
static void keep_actual_times(const struct wf_manual_options *o, Wf__Maintenance *wanted,
                              const Wf__Maintenance *stored)
{
    const Wf__TimeSpan *planned = stored->n_exceptions > 0 ? stored->exceptions[0]->planned : NULL;
    bool as_planned = planned && is_planned(time_of(wanted, "starts_at"),
                                            time_of(wanted, "ends_at"), planned, o->now);
    bool past = wanted->ends_at && time_of(wanted, "ends_at") <= o->now &&
                time_of(stored, "ends_at") <= o->now;

    if (*stored->monthly || stored->n_hours > 0 || *wanted->monthly || wanted->n_hours > 0 ||
        !(as_planned || past))
        return;
    wanted->starts_at = stored->starts_at;
    wanted->ends_at = stored->ends_at;
}

bool wf_service_windows_differ(struct wf_setup *files, struct wf_setup *cluster)
{
    const GPtrArray *items = wf_setup_section(files, &wf__service__descriptor)->items;

    for (unsigned i = 0; i < items->len; i++) {
        const struct wf_item *item = items->pdata[i];
        const void *stored = wf_setup_find(cluster, &wf__service__descriptor, item->name);
        wf_unix_ms end = time_of(item->m, "maintenance_ends_at");
        if (stored && end != 0 &&
            (end != time_of(stored, "maintenance_ends_at") ||
             time_of(item->m, "maintenance_starts_at") != time_of(stored, "maintenance_starts_at")))
            return true;
    }
    return false;
}

void wf_keep_adjusted_window(struct wf_setup *files, struct wf_setup *cluster,
                             const Wf__Maintenance *m, wf_unix_ms now)
{
    if (!m->from_service || m->n_services != 1)
        return;
    const void *planned = m->n_exceptions > 0 ? (const void *)m->exceptions[0]->planned : m;
    Wf__Service *wanted = wf_setup_find(files, &wf__service__descriptor, m->services[0]);
    const Wf__Service *stored = wf_setup_find(cluster, &wf__service__descriptor, m->services[0]);

    if (!wanted || !stored ||
        !is_planned(time_of(wanted, "maintenance_starts_at"),
                    time_of(wanted, "maintenance_ends_at"), planned, now))
        return;
    wanted->maintenance_starts_at = stored->maintenance_starts_at;
    wanted->maintenance_ends_at = stored->maintenance_ends_at;
}

static void keep_silenced_services(const struct wf_manual_options *o, struct wf_item *wanted,
                                   const Wf__Maintenance *stored)
{
    Wf__Maintenance *m = (Wf__Maintenance *)wanted->m;
    if (stored->n_services == 0 || wf_item_mentions(wanted, "services"))
        return;
    g_autofree char *phrase = g_strdup_printf(
        "maintenance %s keeps silencing its services, until its file has `services: []`",
        stored->name);

    o->report_kept(o->ctx, phrase);
    m->services = stored->services;
    m->n_services = stored->n_services;
    if (!wf_item_mentions(wanted, "include_open_alerts"))
        m->include_open_alerts = stored->include_open_alerts;
}

// Pruning spares every maintenance. The cluster deletes it after its end, and until then it can be corrected.
static void keep_booking(const struct wf_manual_options *o, struct wf_setup *files,
                         const Wf__Maintenance *stored)
{
    bool over = stored->ends_at && wf_timestamp_ms(stored->ends_at) <= o->now;
    g_autofree char *phrase = g_strdup_printf(
        "maintenance %s stays booked. To delete it, run `watchfire maintenance delete %s`",
        stored->name, stored->name);

    wf_setup_add(files, wf_arena_clone(&files->arena, &stored->base));
    if (o->prune && !over)
        o->report_kept(o->ctx, phrase);
}

static void check_temporary(const struct wf_manual_options *o, struct wf_item *item,
                            const Wf__Schedule *stored)
{
    Wf__Schedule *wanted = (Wf__Schedule *)item->m;
    if (time_of(wanted->temporary, "ends_at") > o->now)
        return;
    if (o->keep)
        wanted->temporary = stored->temporary;
    report_window(o, o->keep, "the temporary rotation of ", item,
                  time_of(stored->temporary, "ends_at"));
}

// Returns the files' items that the cluster lacks, by their former names.
static GHashTable *index_renames(const struct wf_section *files, const struct wf_section *cluster)
{
    GHashTable *renamed = g_hash_table_new(g_str_hash, g_str_equal);
    for (unsigned i = 0; i < files->items->len; i++) {
        struct wf_item *item = files->items->pdata[i];
        struct wf_names_of former = wf_item_former_names(item);
        for (size_t k = 0; k < former.n && !g_hash_table_contains(cluster->named, item->name); k++)
            g_hash_table_insert(renamed, (void *)former.names[k], item);
    }
    return renamed;
}

// Returns the files' item for a stored item, or NULL. It follows a service or schedule through a rename.
static struct wf_item *find_wanted(const struct wf_section *files, GHashTable *renamed,
                                   const struct wf_item *stored, bool prune)
{
    struct wf_item *item = g_hash_table_lookup(files->named, stored->name);
    struct wf_names_of former = wf_item_former_names(stored);
    if (!item)
        item = g_hash_table_lookup(renamed, stored->name);
    for (size_t k = former.n; prune && !item && k-- > 0;)
        item = g_hash_table_lookup(files->named, former.names[k]);
    return item;
}

static void check_item(const struct wf_manual_options *o, struct wf_setup *files,
                       GHashTable *renamed, const struct wf_item *stored)
{
    const ProtobufCMessageDescriptor *type = stored->section->type;
    struct wf_item *wanted = find_wanted(wf_setup_section(files, type), renamed, stored, o->prune);
    if (wanted) {
        check_switch(o, wanted, stored, "disabled", "re-enables");
        check_switch(o, wanted, stored, "paused", "resumes");
        if (type == &wf__service__descriptor) {
            check_maintenance(o, wanted, (const void *)stored->m);
            keep_live(o, (void *)wanted->m, (const void *)stored->m);
        }
        if (type == &wf__maintenance__descriptor) {
            keep_silenced_services(o, wanted, (const void *)stored->m);
            keep_actual_times(o, (void *)wanted->m, (const void *)stored->m);
        }
        if (type == &wf__schedule__descriptor)
            check_temporary(o, wanted, (const void *)stored->m);
    } else if (type == &wf__maintenance__descriptor) {
        keep_booking(o, files, (const void *)stored->m);
    } else if (o->prune && time_of(stored->m, "ends_at") > o->now) {
        if (o->keep)
            wf_setup_add(files, wf_arena_clone(&files->arena, stored->m));
        report_window(o, o->keep, "", stored, time_of(stored->m, "ends_at"));
    }
}

void wf_manual_changes(struct wf_setup *files, const struct wf_setup *cluster,
                       const struct wf_manual_options *o)
{
    for (size_t i = 0; i < files->n; i++) {
        const GPtrArray *items = cluster->sections[i].items;
        if (!files->sections[i].given || !files->sections[i].list_method)
            continue;
        g_autoptr(GHashTable) renamed = index_renames(&files->sections[i], &cluster->sections[i]);
        for (unsigned k = 0; k < items->len; k++)
            check_item(o, files, renamed, items->pdata[k]);
    }
}
