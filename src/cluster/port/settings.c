// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/settings.h"

#include <glib.h>
#include <stdatomic.h>

// Settings change rarely, and only at an operator's request, so earlier snapshots are never freed.
struct snapshot {
    struct wf_settings settings;
    const struct snapshot *earlier;
};

static const struct snapshot empty;
static _Atomic(const struct snapshot *) current = &empty;
static _Atomic uint64_t current_index = UINT64_MAX;

uint64_t wf_settings_index(void)
{
    return current_index;
}

void wf_settings_set_index(uint64_t index)
{
    current_index = index;
}

const struct wf_settings *wf_settings_now(void)
{
    return &atomic_load(&current)->settings;
}

bool wf_settings_publish(const struct wf_settings *settings)
{
    const struct snapshot *now = atomic_load(&current);
    bool differs = g_strcmp0(settings->console_url, now->settings.console_url) != 0 ||
                   g_strcmp0(settings->recovery_key, now->settings.recovery_key) != 0 ||
                   settings->uploads_suspended != now->settings.uploads_suspended;
#define COMPARE(member, key)                                                                       \
    differs |= g_strcmp0(settings->member, now->settings.member) != 0 ||                           \
               settings->source.member != now->settings.source.member;
    WF_SETTINGS_TEXTS(COMPARE)
    if (!differs)
        return false;
    struct snapshot *next = g_new0(struct snapshot, 1);
#define COPY(member, key) next->settings.member = g_strdup(settings->member);
    WF_SETTINGS_TEXTS(COPY)
    next->settings.console_url = g_strdup(settings->console_url);
    next->settings.recovery_key = g_strdup(settings->recovery_key);
    next->settings.uploads_suspended = settings->uploads_suspended;
    next->settings.source = settings->source;
    next->settings.work = wf_work_current();
    next->earlier = now;
    atomic_store(&current, next);
    return true;
}
