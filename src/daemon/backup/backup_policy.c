// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_policy.h"

enum {
    DAY_MS = 24 * 3600 * 1000,
    RECENT_PERIOD_MS = DAY_MS / 4,
    RECENT_PERIODS = 2,
    FULL_EVERY_DAYS = 2,
    SMALL_BYTES = 1024 * 1024, // a smaller full backup is cheap enough to take every hour
};

struct wf_backup_policy wf_backup_policy_of(const struct wf_config_backup *config)
{
    bool scheduled = *config->keep_text || *config->every_minutes_text;
    return (struct wf_backup_policy){
        .days = scheduled && !*config->keep_days_text ? 0 : config->keep_days,
        .count = config->keep,
        .every_ms = (int64_t)config->every_minutes * 60000,
        // The storage behind a program may expire log files after a few hours.
        .differential = !scheduled && !config->program,
    };
}

static void keep_first_of_periods(struct wf_backup_candidate *backups, size_t n, int64_t period_ms,
                                  unsigned periods)
{
    for (size_t i = n; periods > 0 && i-- > 0;) {
        if (i > 0 && backups[i - 1].time / period_ms == backups[i].time / period_ms)
            continue;
        backups[i].keep = true;
        periods--;
    }
}

static void keep_count(const struct wf_backup_policy *p, struct wf_backup_candidate *backups,
                       size_t n)
{
    const struct wf_backup_candidate *last = NULL;
    size_t kept = WF_BACKUPS_ALWAYS_KEPT;
    for (size_t i = 0; i + WF_BACKUPS_ALWAYS_KEPT < n; i++) {
        int64_t since = last ? backups[i].time - last->time : p->every_ms;
        if (since >= 0 && since < p->every_ms / 2) // negative: the clock was set back
            continue;
        last = &backups[i];
        backups[i].keep = true;
        kept++;
    }
    for (size_t i = 0; i + WF_BACKUPS_ALWAYS_KEPT < n && kept > p->count; i++) {
        kept -= backups[i].keep;
        backups[i].keep = false;
    }
}

void wf_backup_policy_select(const struct wf_backup_policy *p, struct wf_backup_candidate *backups,
                             size_t n)
{
    for (size_t i = 0; i < n; i++)
        backups[i].keep = i + WF_BACKUPS_ALWAYS_KEPT >= n;
    if (p->days == 0) {
        keep_count(p, backups, n);
        return;
    }
    keep_first_of_periods(backups, n, RECENT_PERIOD_MS, RECENT_PERIODS);
    keep_first_of_periods(backups, n, DAY_MS, p->days + 1);
}

bool wf_backup_policy_needs_full(const struct wf_backup_policy *p,
                                 const struct wf_backup_activity *a)
{
    int64_t days = a->now / DAY_MS - a->full_time / DAY_MS;
    return !p->differential || a->full_bytes < SMALL_BYTES || a->log_bytes > a->full_bytes ||
           days < 0 || days >= FULL_EVERY_DAYS || a->elapsed_ms / DAY_MS >= FULL_EVERY_DAYS ||
           a->idle_ms + p->every_ms >= DAY_MS; // thinning counts only days with a backup
}
