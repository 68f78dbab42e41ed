// SPDX-License-Identifier: Apache-2.0
// The feed from the consensus thread to the backup threads: the applied entries and, from time to
// time, a pinned state. The sections below say which thread calls a function. The consensus thread
// never waits.
#ifndef WF_DAEMON_BACKUP_FEED_H
#define WF_DAEMON_BACKUP_FEED_H

#include <glib.h>
#include <pthread.h>
#include <stdbool.h>

#include "api/core/node_ask.h"
#include "daemon/backup/backup_format.h"
#include "state/state.h"

// The latest moment that the consensus thread has reported.
struct wf_backup_moment {
    wf_unix_ms time; // by the cluster's clock
    uint64_t incarnation;
    struct wf_backup_event last; // the feed sets it
    int schema;                  // likewise
};

// Records of consecutive entries.
struct wf_backup_run {
    struct wf_buf records;
    struct wf_backup_place from, to; // equal if there are no records
    struct wf_backup_moment at;      // when the run was taken
};

// The state just before a schema migration.
struct wf_backup_migration {
    bool happened;              // the schema version has risen
    bool needless;              // there is no earlier state of this cluster to keep
    struct wf_state_image *pin; // NULL: it could not be pinned
    struct wf_backup_moment at;
    wf_mono_ns since;
};

// The owner embeds the feed.
struct wf_backup_feed {
    pthread_mutex_t lock; // guards the members below
    pthread_cond_t change;
    struct wf_backup_run run;
    // All records since the last pinned state, for differential backups. It stops following run
    // at the buffer's limit, and at a redaction.
    struct wf_backup_run since_state;
    struct wf_backup_event last; // at run.to
    int schema;                  // likewise
    bool gap;                    // entries were left out; only a new state closes the gap
    bool stop;                   // no thread waits any more
    bool wanted;                 // a backup thread wants a pinned state
    struct wf_state_image *pin, *spent;
    struct wf_backup_moment now, pinned_at;
    struct wf_backup_migration migration;
    GHashTable *members;        // the names of current and removed members
    uint64_t configuration;     // the membership that they are from
    _Atomic bool current;       // as of the last look; needs no lock
    struct wf_backup_ages ages; // needs no lock
    // The free space that a full backup needs on the data directory's disk; needs no lock.
    _Atomic uint64_t room_needed;
    // When the storing of the current state and the current log started, by wf_clock_mono_ns(). 0:
    // nothing is being stored, or a warning was given.
    _Atomic wf_mono_ns state_since, log_since;
};

void wf_backup_feed_init(struct wf_backup_feed *f);
// Has the feed keep the records for differential backups. Call before any thread uses it.
void wf_backup_feed_keep_records(struct wf_backup_feed *f);
// Call when no thread uses the feed any more.
void wf_backup_feed_destroy(struct wf_backup_feed *f);

// --- consensus thread ----------------------------------------------------------------------------

// Begin again with this state: at the start, and after an image has replaced the state.
void wf_backup_feed_begin(struct wf_backup_feed *f, const struct wf_state *state);
// Call before a batch is applied. Pins the state if the batch has a schema migration. f is NULL if
// the node makes no backups.
void wf_backup_feed_prepare(struct wf_backup_feed *f, const struct wf_batch *batch,
                            struct wf_state *state);
// Add the batch that the state has just applied.
void wf_backup_feed_add(struct wf_backup_feed *f, const struct wf_batch *batch,
                        const struct wf_state *state);
// Call often. Pins the state if a backup thread wants it and current says that the state is the
// cluster's newest.
void wf_backup_feed_look(struct wf_backup_feed *f, struct wf_state *state,
                         const struct wf_backup_moment *now, bool current);

// Returns true if storing a state or a log takes too long, once for each.
bool wf_backup_feed_is_slow(struct wf_backup_feed *f, wf_mono_ns now);

// Returns the age of the backups in seconds: everything that was applied before then is in a
// backup. Returns WF_NO_BACKUP if there is none yet. Once that is late it counts from the start.
// While states or uploads fail it counts from the first of them.
uint32_t wf_backup_feed_age(const struct wf_backup_feed *f);

// --- backup threads ------------------------------------------------------------------------------

// Wait until ms milliseconds have passed, more than that many bytes of records are collected, there
// is a gap (if gap is set), or the end has come. Returns false at the end.
bool wf_backup_feed_wait(struct wf_backup_feed *f, int64_t ms, size_t records, bool gap);
// The same for the thread that stores states, which a migration also wakes.
bool wf_backup_feed_wait_for_state(struct wf_backup_feed *f, int64_t ms, bool gap);
// Takes the migration since the last call, if any. The caller ends out->pin. Returns the state's
// schema version, or 0 if the state is empty.
int wf_backup_feed_take_migration(struct wf_backup_feed *f, struct wf_backup_migration *out);
// Have a new state stored, because the stored files have a hole.
void wf_backup_feed_want_state(struct wf_backup_feed *f);
// Copy all records since the last pinned state. Returns false if some are missing, or a new state is
// wanted. The caller frees out->records in either case.
bool wf_backup_feed_since_state(struct wf_backup_feed *f, struct wf_backup_run *out);
// True if the cluster has or had a member of that name.
bool wf_backup_feed_knows(struct wf_backup_feed *f, const char *node);
// Take the collected records, possibly none. The caller frees out->records.
void wf_backup_feed_take(struct wf_backup_feed *f, struct wf_backup_run *out);
// Wait for a pinned state. *at is the moment when it was pinned. Returns NULL at the end, and
// while a migration has to be taken first. A pinned state closes all earlier gaps.
struct wf_state_image *wf_backup_feed_pin(struct wf_backup_feed *f, struct wf_backup_moment *at);
void wf_backup_feed_unpin(struct wf_backup_feed *f, struct wf_state_image *pin);

// Any thread. Ends all waits.
void wf_backup_feed_stop(struct wf_backup_feed *f);

#endif
