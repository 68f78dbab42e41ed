// SPDX-License-Identifier: Apache-2.0
#include "code/diff_settings.h"

#include <string.h>

#include "pager/cluster_settings.h"

static void *find(const struct wf_section *section, const char *name)
{
    const struct wf_item *item = g_hash_table_lookup(section->named, name);
    return item ? item->m : NULL;
}

static Wf__ClusterSettings *settings_of(const struct wf_setup *s)
{
    return find(wf_setup_section(s, &wf__cluster_settings__descriptor), WF_SETTINGS_NAME);
}

bool wf_diff_settings_prepare(struct wf_setup *files, const struct wf_setup *cluster)
{
    Wf__ClusterSettings *wanted = settings_of(files), *now = settings_of(cluster);
    Wf__Service *service =
        find(wf_setup_section(files, &wf__service__descriptor), WF_OWNERS_SERVICE);
    if (!wanted || !now)
        return false;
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
    return has_policy;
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
