// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_feed.h"

#include <stdatomic.h>
#include <string.h>
#include <time.h>
#include <sys/param.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/telemetry/log.h"
#include "daemon/backup/migration_backup.h"
#include "daemon/runtime/thread.h"
#include "proto/wire.h"
#include "query/storage/compaction.h"

enum {
    MIGRATION_PIN_MS = 10 * 60 * 1000,  // the WAL grows while a hung backup thread leaves a pin
    MIGRATION_LOST_MS = 60 * 60 * 1000, // a loss cannot be repaired, so its alert ends by itself
    SINCE_STATE_MAX = 16 * 1024 * 1024, // more than a week of 1,000 alerts a day
};

void wf_backup_feed_init(struct wf_backup_feed *f)
{
    *f = (struct wf_backup_feed){.gap = false};
    wf_buf_init(&f->run.records, WF_BACKUP_LOG_MAX);
    pthread_mutex_init(&f->lock, NULL);
    pthread_mutex_init(&f->ages.lock, NULL);
    pthread_cond_init(&f->change, NULL);
}

void wf_backup_feed_keep_records(struct wf_backup_feed *f)
{
    wf_buf_init(&f->since_state.records, SINCE_STATE_MAX);
}

void wf_backup_feed_destroy(struct wf_backup_feed *f)
{
    g_clear_pointer(&f->members, g_hash_table_unref);
    wf_state_image_end(f->pin);
    wf_state_image_end(f->spent);
    wf_state_image_end(f->migration.pin);
    wf_buf_free(&f->run.records);
    wf_buf_free(&f->since_state.records);
    pthread_cond_destroy(&f->change);
    pthread_mutex_destroy(&f->lock);
    pthread_mutex_destroy(&f->ages.lock);
}

// --- consensus thread ----------------------------------------------------------------------------

// The next scheduled backup is then a full one.
static void forget_since_state(struct wf_backup_feed *f)
{
    wf_buf_free(&f->since_state.records);
    f->since_state.to.index = UINT64_MAX;
}

// Drop the collected records, because a log with a gap is useless, and continue at place.
static void skip_to(struct wf_backup_feed *f, const struct wf_backup_place *place)
{
    wf_buf_free(&f->run.records);
    f->run.from = f->run.to = *place;
    forget_since_state(f);
    f->gap = true;
    pthread_cond_broadcast(&f->change);
}

static void note_last_event(struct wf_backup_feed *f, const struct wf_state *state)
{
    if (f->last.seq > 0 && wf_state_schema(state) > f->schema) {
        f->migration.happened = f->gap = true;
        pthread_cond_broadcast(&f->change);
    } else if (!f->migration.happened) { // a prepared migration may have been refused
        wf_state_image_end(f->migration.pin);
        f->migration = (struct wf_backup_migration){.pin = NULL};
    }
    f->schema = wf_state_schema(state);
    f->last.seq = wf_state_last_seq(state);
    (void)wf_state_head(state, f->last.hash);
}

void wf_backup_feed_begin(struct wf_backup_feed *f, const struct wf_state *state)
{
    struct wf_backup_place place = {.index = wf_state_applied(state)};
    wf_state_digest(state, place.digest);
    pthread_mutex_lock(&f->lock);
    note_last_event(f, state);
    skip_to(f, &place);
    pthread_mutex_unlock(&f->lock);
}

static bool has_migration(const struct wf_batch *batch)
{
    struct wf_wire_field field;
    for (unsigned i = 0; i < batch->n; i++) {
        struct wf_wire w = wf_wire_of(batch->commands[i].data, batch->commands[i].len);
        while (wf_wire_next(&w, &field))
            if (field.number == WF__COMMAND__REQUEST_MIGRATE)
                return true;
    }
    return false;
}

void wf_backup_feed_prepare(struct wf_backup_feed *f, const struct wf_batch *batch,
                            struct wf_state *state)
{
    uint64_t incarnation, members;
    struct wf_err err;
    if ((uint32_t)wf_state_schema(state) >= wf_state_knows(state) || !has_migration(batch))
        return;
    if (!f) {
        wf_log(WF_LOG_WARN, "migrating the schema without a backup: this node makes no backups",
               NULL);
        return;
    }
    wf_state_membership(state, &incarnation, &members);
    pthread_mutex_lock(&f->lock);
    struct wf_backup_migration *m = &f->migration;
    if (!m->pin) { // of two migrations in a row, the earlier state serves both releases
        m->at = (struct wf_backup_moment){batch->time, wf_state_life(state, incarnation), f->last,
                                          f->schema};
        m->since = wf_clock_mono_ns();
        if (wf_state_image_begin(state, &m->pin, &err) != WF_OK)
            wf_log(WF_LOG_WARN, "cannot read the state before the migration", "why", err.msg, NULL);
    }
    pthread_mutex_unlock(&f->lock);
}

static void add_since_state(struct wf_backup_feed *f, const struct wf_batch *batch,
                            const struct wf_backup_place *place)
{
    struct wf_backup_run *run = &f->since_state;
    if (run->records.max == 0 || run->to.index != f->run.to.index)
        return;
    if (wf_backup_record_write(&run->records, batch, place->digest) == WF_OK)
        run->to = *place;
    else
        forget_since_state(f);
}

void wf_backup_feed_add(struct wf_backup_feed *f, const struct wf_batch *batch,
                        const struct wf_state *state)
{
    struct wf_backup_place place = {.index = batch->index};
    wf_state_digest(state, place.digest);
    pthread_mutex_lock(&f->lock);
    WF_ASSERT(batch->index == f->run.to.index + 1);
    note_last_event(f, state);
    add_since_state(f, batch, &place);
    if (wf_backup_record_write(&f->run.records, batch, place.digest) != WF_OK) {
        skip_to(f, &place); // the backup thread takes no records, or memory is short
    } else {
        f->run.to = place;
        if (f->run.records.len > WF_BACKUP_LOG_BYTES)
            pthread_cond_broadcast(&f->change);
    }
    pthread_mutex_unlock(&f->lock);
}

static void look_at_migration(struct wf_backup_feed *f)
{
    struct wf_backup_migration *m = &f->migration;
    wf_unix_ms lost = f->ages.migration_lost;
    if (lost != 0 && wf_clock_unix_ms() - lost > MIGRATION_LOST_MS)
        f->ages.migration_lost = 0;
    if (m->pin && wf_clock_mono_ns() - m->since > MIGRATION_PIN_MS * UINT64_C(1000000)) {
        wf_migration_backup_report_loss(&f->ages, "an earlier backup has not finished");
        wf_state_image_end(m->pin);
        m->pin = NULL;
    }
    if (m->happened)
        pthread_cond_broadcast(&f->change);
}

static void note_name(void *members, const char *name)
{
    g_hash_table_add(members, g_strdup(name));
}

static void note_member(void *members, const Wf__Member *m)
{
    note_name(members, m->name);
}

static void look_at_members(struct wf_backup_feed *f, struct wf_state *state)
{
    uint64_t incarnation, configuration;
    struct wf_err err;
    wf_state_membership(state, &incarnation, &configuration);
    if (!f->members)
        f->members = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    if (configuration != f->configuration &&
        wf_state_each_member(state, note_member, f->members, &err) == WF_OK &&
        wf_state_each_removed(state, note_name, f->members, &err) == WF_OK)
        f->configuration = configuration;
}

static struct wf_backup_moment moment(const struct wf_backup_feed *f)
{
    return (struct wf_backup_moment){f->now.time, f->now.incarnation, f->last, f->schema};
}

void wf_backup_feed_look(struct wf_backup_feed *f, struct wf_state *state,
                         const struct wf_backup_moment *now, bool current)
{
    // If the state is being replaced or memory is short, the next look tries again.
    struct wf_err err;
    pthread_mutex_lock(&f->lock);
    struct wf_state_image *spent = f->spent;
    f->now = *now;
    f->spent = NULL;
    if (current)
        look_at_members(f, state);
    f->current = current;
    // No new backup may have redacted text.
    if (f->since_state.records.len > 0 &&
        wf_state_compaction_requested(state) > f->since_state.from.index)
        forget_since_state(f);
    look_at_migration(f);
    if (f->wanted && current && !f->migration.happened &&
        wf_state_image_begin(state, &f->pin, &err) == WF_OK) {
        f->wanted = f->gap = false;
        f->pinned_at = moment(f);
        wf_buf_free(&f->since_state.records);
        f->since_state.from = f->since_state.to = f->run.to;
        pthread_cond_broadcast(&f->change);
    }
    pthread_mutex_unlock(&f->lock);
    wf_state_image_end(spent);
}

static bool is_slow(_Atomic wf_mono_ns *since, wf_mono_ns now)
{
    wf_mono_ns began = *since;
    return began != 0 && now - began > WF_BACKUP_SLOW_MS * UINT64_C(1000000) &&
           atomic_compare_exchange_strong(since, &began, 0);
}

bool wf_backup_feed_is_slow(struct wf_backup_feed *f, wf_mono_ns now)
{
    return is_slow(&f->state_since, now) || is_slow(&f->log_since, now);
}

// A log is useful only after a stored state.
uint32_t wf_backup_feed_age(const struct wf_backup_feed *f)
{
    wf_unix_ms state = f->ages.state, log = f->ages.log;
    wf_unix_ms whole = state == 0 ? f->ages.since : MAX(log, state);
    const wf_unix_ms failures[] = {f->ages.state_fails, f->ages.bucket_fails, f->ages.bucket_ok,
                                   f->ages.migration_fails, f->ages.migration_lost};
    for (size_t i = 0; i < sizeof failures / sizeof *failures; i++)
        whole = failures[i] != 0 ? MIN(failures[i], whole) : whole;
    wf_unix_ms age = wf_clock_unix_ms() - whole;
    if (state == 0 && age <= WF_BACKUP_LATE_MS)
        return WF_NO_BACKUP;
    return age < 0 ? 0 : (uint32_t)(age / 1000);
}

// --- backup threads ------------------------------------------------------------------------------

static bool await(struct wf_backup_feed *f, int64_t ms, size_t records, bool gap, bool migration)
{
    struct timespec until = wf_deadline(CLOCK_MONOTONIC, ms);
    pthread_mutex_lock(&f->lock);
    while (!f->stop && f->run.records.len <= records && !(gap && f->gap) &&
           !(migration && f->migration.happened) &&
           pthread_cond_clockwait(&f->change, &f->lock, CLOCK_MONOTONIC, &until) == 0)
        ;
    bool on = !f->stop;
    pthread_mutex_unlock(&f->lock);
    return on;
}

bool wf_backup_feed_wait(struct wf_backup_feed *f, int64_t ms, size_t records, bool gap)
{
    return await(f, ms, records, gap, false);
}

bool wf_backup_feed_wait_for_state(struct wf_backup_feed *f, int64_t ms, bool gap)
{
    return await(f, ms, SIZE_MAX, gap, true);
}

int wf_backup_feed_take_migration(struct wf_backup_feed *f, struct wf_backup_migration *out)
{
    const struct wf_backup_migration none = {.pin = NULL};
    pthread_mutex_lock(&f->lock);
    while (!f->stop && f->migration.happened && f->now.time == 0) // until the first look
        pthread_cond_wait(&f->change, &f->lock);
    *out = f->migration.happened ? f->migration : none;
    if (out->happened)
        f->migration = none;
    // A cluster that was just restored still has its source, and must not add files to the source's
    // incarnation. A new or rebuilt node may replay a migration of long ago.
    out->needless = out->pin && f->now.time != 0 &&
                    (out->at.incarnation != f->now.incarnation ||
                     f->now.time - out->at.time > WF_MIGRATION_BACKUP_KEEP_MS);
    int schema = f->last.seq > 0 ? f->schema : 0;
    pthread_mutex_unlock(&f->lock);
    return schema;
}

void wf_backup_feed_want_state(struct wf_backup_feed *f)
{
    pthread_mutex_lock(&f->lock);
    f->gap = true;
    pthread_cond_broadcast(&f->change);
    pthread_mutex_unlock(&f->lock);
}

bool wf_backup_feed_since_state(struct wf_backup_feed *f, struct wf_backup_run *out)
{
    const struct wf_backup_run *run = &f->since_state;
    pthread_mutex_lock(&f->lock);
    *out = (struct wf_backup_run){.from = run->from, .to = run->to, .at = moment(f)};
    wf_buf_init(&out->records, SINCE_STATE_MAX);
    bool complete = !f->gap && run->to.index == f->run.to.index &&
                    f->now.incarnation == f->pinned_at.incarnation &&
                    wf_buf_append(&out->records, run->records.data, run->records.len) == WF_OK;
    pthread_mutex_unlock(&f->lock);
    return complete;
}

bool wf_backup_feed_knows(struct wf_backup_feed *f, const char *node)
{
    pthread_mutex_lock(&f->lock);
    bool known = f->members && g_hash_table_contains(f->members, node);
    pthread_mutex_unlock(&f->lock);
    return known;
}

void wf_backup_feed_take(struct wf_backup_feed *f, struct wf_backup_run *out)
{
    pthread_mutex_lock(&f->lock);
    *out = f->run;
    out->at = moment(f);
    wf_buf_init(&f->run.records, WF_BACKUP_LOG_MAX);
    f->run.from = f->run.to;
    pthread_mutex_unlock(&f->lock);
}

struct wf_state_image *wf_backup_feed_pin(struct wf_backup_feed *f, struct wf_backup_moment *at)
{
    pthread_mutex_lock(&f->lock);
    f->wanted = true;
    while (!f->stop && !f->pin && !f->migration.happened)
        pthread_cond_wait(&f->change, &f->lock);
    struct wf_state_image *pin = f->pin;
    f->wanted = false;
    f->pin = NULL;
    *at = f->pinned_at;
    pthread_mutex_unlock(&f->lock);
    return pin;
}

void wf_backup_feed_unpin(struct wf_backup_feed *f, struct wf_state_image *pin)
{
    pthread_mutex_lock(&f->lock);
    WF_ASSERT(!f->spent); // at most one state is pinned, and looks are frequent
    f->spent = pin;
    pthread_mutex_unlock(&f->lock);
}

void wf_backup_feed_stop(struct wf_backup_feed *f)
{
    pthread_mutex_lock(&f->lock);
    f->stop = true;
    pthread_cond_broadcast(&f->change);
    pthread_mutex_unlock(&f->lock);
}
