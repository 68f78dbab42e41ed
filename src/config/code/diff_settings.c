// SPDX-License-Identifier: Apache-2.0
#include "config/code/diff_settings.h"

#include <string.h>

#include "config/code/check.h"
#include "domain/pager/cluster_settings.h"
#include "proto/fields.h"
#include "proto/traits.h"

static void *find(const struct wf_section *section, const char *name)
{
    const struct wf_item *item = g_hash_table_lookup(section->named, name);
    return item ? item->m : NULL;
}

static Wf__ClusterSettings *settings_of(const struct wf_setup *s)
{
    return find(wf_setup_section(s, &wf__cluster_settings__descriptor), WF_SETTINGS_NAME);
}

struct needs {
    const struct wf_setup *files, *cluster;
    GHashTable *items;
    GQueue unvisited; // messages
};

static struct wf_item *omitted(const struct needs *n, const char *kind, const char *name)
{
    return find(wf_setup_kind(n->files, kind), name)
               ? NULL
               : g_hash_table_lookup(wf_setup_kind(n->cluster, kind)->named, name);
}

static void visit(struct needs *n, const ProtobufCMessage *m)
{
    for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);) {
        const char *kind = it.text ? wf_reference_kind(it.field->name) : NULL;
        struct wf_item *item = kind ? omitted(n, kind, *it.text) : NULL;
        if (it.nested)
            g_queue_push_tail(&n->unvisited, it.nested);
        else if (item && g_hash_table_add(n->items, item))
            g_queue_push_tail(&n->unvisited, item->m);
    }
}

GHashTable *wf_self_monitoring_items(const struct wf_setup *files, const struct wf_setup *cluster)
{
    struct needs n = {files, cluster, g_hash_table_new(NULL, NULL), G_QUEUE_INIT};
    struct wf_item *item = omitted(&n, "service", WF_OWNERS_SERVICE);
    const Wf__ClusterSettings *settings = settings_of(files);
    if (!item)
        return n.items;
    Wf__Service service = *(Wf__Service *)item->m;
    if (settings && *settings->self_monitoring_policy)
        service.policy = settings->self_monitoring_policy;
    g_hash_table_add(n.items, item);
    for (const ProtobufCMessage *m = &service.base; m; m = g_queue_pop_head(&n.unvisited))
        visit(&n, m);
    return n.items;
}

static void keep_omitted(const struct wf_setup *files, const Wf__ClusterSettings *now)
{
    const ProtobufCMessageDescriptor *d = &wf__cluster_settings__descriptor;
    const struct wf_item *item =
        g_hash_table_lookup(wf_setup_section(files, d)->named, WF_SETTINGS_NAME);
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++)
        if (!wf_field_has(d, f, WF_SET_BY_CLUSTER) && !wf_field_is_set(f, item->m) &&
            !wf_item_mentions(item, f->name))
            wf_field_share(f, item->m, &now->base);
}

void wf_diff_settings_prepare(struct wf_setup *files, const struct wf_setup *cluster)
{
    Wf__ClusterSettings *wanted = settings_of(files), *now = settings_of(cluster);
    Wf__Service *service =
        find(wf_setup_section(files, &wf__service__descriptor), WF_OWNERS_SERVICE);
    if (!wanted || !now)
        return;
    bool has_policy = *wanted->self_monitoring_policy != '\0';
    wanted->name = WF_SETTINGS_NAME;
    if (has_policy && service) {
        service->policy = wanted->self_monitoring_policy;
        service->shadow = false;
        wanted->self_monitoring_policy = "";
    }
    if (!*wanted->self_monitoring_policy)
        now->self_monitoring_policy = "";
    if (strcmp(wanted->heartbeat_url, now->heartbeat_url) == 0)
        wanted->heartbeat_url = "";
    now->heartbeat_url = "";
    keep_omitted(files, now);
}

char *wf_diff_settings_text(const struct wf_setup *s, const Wf__ClusterSettings *settings)
{
    Wf__ClusterSettings shown = *settings;
    if (*shown.heartbeat_url)
        shown.heartbeat_url = "(hidden)";
    return wf_setup_text(s, &shown.base);
}

bool wf_settings_for_export(const struct wf_section *section)
{
    Wf__ClusterSettings *s = find(section, WF_SETTINGS_NAME);
    if (s)
        s->heartbeat_url = s->self_monitoring_policy = "";
    return s && s->revision != 0;
}
