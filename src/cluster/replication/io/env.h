// SPDX-License-Identifier: Apache-2.0
// The outside world of a node: clocks, randomness, timers, work off the loop, and the few file
// operations that state images need. The daemon implements them with libuv and POSIX. The simulator
// implements them on its virtual clock, so that one seed always gives the same run.
//
// Consensus thread only, except wf_env_work.run and struct wf_files, which a pool thread also uses.
// No function here calls back before it has returned.
#ifndef WF_REPLICATION_ENV_H
#define WF_REPLICATION_ENV_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/clock.h"
#include "base/result.h"

// A timer. The owner embeds it, sets fire and arg, and stops it before freeing it.
struct wf_timer {
    void (*fire)(void *arg);
    void *arg;
    void *impl; // for the env; NULL at first
};

// Work for a pool thread. The owner keeps it alive until done is called on the loop. done is always
// called.
struct wf_env_work {
    void (*run)(void *arg);  // pool thread
    void (*done)(void *arg); // loop, later
    void *arg;
    void *impl;
};

// File operations, by path. Every function returns WF_OK or fills err. Any thread, but only one at
// a time for the same file.
struct wf_files {
    void *ctx;
    // Size of the file in bytes. WF_NOT_FOUND if there is none.
    int (*size)(void *ctx, const char *path, uint64_t *out, struct wf_err *err);
    // Checks that the file system of dir has room for `bytes` more of a state image and for the
    // node's other needs. If not, RESOURCE_EXHAUSTED with reason NO_ROOM.
    int (*need)(void *ctx, const char *dir, uint64_t bytes, struct wf_err *err);
    // Reads exactly n bytes at offset.
    int (*read)(void *ctx, const char *path, uint64_t offset, void *out, size_t n,
                struct wf_err *err);
    // Writes n bytes at offset and creates the file if needed. Not durable yet.
    int (*write)(void *ctx, const char *path, uint64_t offset, const void *data, size_t n,
                 struct wf_err *err);
    // Syncs the file `from`, renames it to `to`, and syncs the directory.
    int (*publish)(void *ctx, const char *from, const char *to, struct wf_err *err);
    // Removes the file. Succeeds if there is none.
    int (*remove)(void *ctx, const char *path, struct wf_err *err);
    // Calls each(arg, name) for every file name in the directory, in any order. Changes made
    // meanwhile may be missed.
    int (*list)(void *ctx, const char *dir, void (*each)(void *arg, const char *name), void *arg,
                struct wf_err *err);
};

struct wf_env {
    void *ctx;

    wf_mono_ns (*mono_ns)(void *ctx);
    wf_unix_ms (*unix_ms)(void *ctx);
    // Returns a uniform number in [min, max], both included. For election timers and ids, not for
    // secrets.
    uint64_t (*random)(void *ctx, uint64_t min, uint64_t max);

    // Fires after first_ms, then every repeat_ms unless that is 0. Restarts a running timer.
    void (*timer_start)(void *ctx, struct wf_timer *t, uint64_t first_ms, uint64_t repeat_ms);
    void (*timer_stop)(void *ctx, struct wf_timer *t); // allowed for a timer that never ran

    // Fires t once, after the events that already wait in this turn of the loop have been handled,
    // so that their work can be batched (libuv: a check or idle handle). A second call before t
    // fires has no effect. timer_stop cancels it.
    void (*soon)(void *ctx, struct wf_timer *t);

    // Runs w on the pool.
    void (*work)(void *ctx, struct wf_env_work *w);

    const struct wf_files *files;
};

// File operations on the local file system (files.c).
extern const struct wf_files wf_files_posix;

#endif
