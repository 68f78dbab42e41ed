// SPDX-License-Identifier: Apache-2.0
#include "base/work/set_aside.h"

#include <pthread.h>
#include <stdatomic.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct wf_crash_table table;
static uint64_t changes;
static atomic_bool has_rows;
static const char *crash_reports = "";

static void unlock(bool changed)
{
    changes += changed;
    has_rows = table.n > 0;
    pthread_mutex_unlock(&lock);
}

bool wf_is_set_aside(const struct wf_work *work)
{
    if (!has_rows || work->kind == WF_WORK_UNKNOWN)
        return false;
    pthread_mutex_lock(&lock);
    bool changed = wf_crash_table_note_version(&table, work, wf_clock_unix_ms());
    bool blocked = wf_crash_table_blocks(&table, work);
    unlock(changed);
    return blocked;
}

bool wf_has_crashed(const struct wf_work *work)
{
    bool found = false;
    pthread_mutex_lock(&lock);
    for (unsigned i = 0; i < table.n; i++)
        found |= table.rows[i].work.kind == work->kind;
    unlock(false);
    return found;
}

bool wf_is_suspect(const struct wf_work *work)
{
    pthread_mutex_lock(&lock);
    bool suspect = wf_crash_table_suspects(&table, work);
    unlock(false);
    return suspect;
}

int wf_fail_set_aside(struct wf_err *err)
{
    return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_SET_ASIDE, WF_SET_ASIDE_TEXT);
}

void wf_set_aside_load(const struct wf_crash_table *loaded, const char *reports)
{
    pthread_mutex_lock(&lock);
    table = *loaded;
    crash_reports = reports;
    unlock(true);
}

const char *wf_crash_reports(void)
{
    return crash_reports;
}

uint64_t wf_set_aside_read(struct wf_crash_table *out)
{
    pthread_mutex_lock(&lock);
    uint64_t n = changes;
    if (out)
        *out = table;
    unlock(false);
    return n;
}

void wf_set_aside_age(int64_t delay_ms)
{
    pthread_mutex_lock(&lock);
    unlock(wf_crash_table_age(&table, wf_clock_unix_ms(), delay_ms));
}

void wf_set_aside_retry_all(void)
{
    pthread_mutex_lock(&lock);
    unlock(wf_crash_table_retry_all(&table, wf_clock_unix_ms()));
}
