// SPDX-License-Identifier: Apache-2.0
// The log thread: writes operations to a log database in the order of the requests. All waiting
// operations go into one transaction and share one fsync. Between transactions the thread keeps the
// files small. Reads take their place in the same order. After a failed read, write or sync it does
// nothing more, and reports the reason to the callers that wait.
//
// The owner embeds the struct and calls the functions on the loop's thread. Before
// wf_log_writer_start() the database belongs to the owner, and wf_log_writer_wait() writes at once.
#ifndef WF_REPLICATION_LOG_WRITER_H
#define WF_REPLICATION_LOG_WRITER_H

#include <sys/queue.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <uv.h>

#include "base/clock.h"
#include "base/telemetry/metrics.h"
#include "cluster/replication/io/bell.h"
#include "cluster/replication/log/log_db.h"
#include "cluster/replication/log/log_store.h"

enum wf_log_op_kind {
    WF_LOG_APPEND,
    WF_LOG_TRUNCATE,
    WF_LOG_SNAPSHOT,
    WF_LOG_VOTE,
    WF_LOG_VALUE,
    WF_LOG_READ,
    WF_LOG_VACUUM, // out of order: it waits until dropped records are removed
};

// One operation of the log thread.
struct wf_log_op {
    STAILQ_ENTRY(wf_log_op) next;
    enum wf_log_op_kind kind;
    wf_store_cb cb; // NULL: the caller waits in wf_log_writer_wait()
    void *arg;
    bool done;
    int rc;
    uint64_t first; // append: first index; truncate: index; snapshot: first kept; vote: term
    uint64_t vote;
    struct wf_manifest manifest; // a copy, freed with the operation
    const char *key;             // value: its key
    struct wf_bytes value;
    void *owned;                // freed with the operation
    struct wf_log_piece *piece; // read: belongs to the caller
    bool *vacuumed;             // vacuum: belongs to the caller
    unsigned n;
    struct wf_record records[];
};

STAILQ_HEAD(wf_log_ops, wf_log_op);

struct wf_log_writer {
    struct wf_log_db db; // belongs to the log thread while it runs, else to the owner
    size_t unswept;      // bytes appended since garbage was last removed; log thread only
    uv_loop_t *loop;
    struct wf_bell bell; // operations are finished
    bool bell_open;
    uv_timer_t later; // without a bell, the end is told when this has closed
    bool running;     // the log thread exists
    pthread_t thread;

    pthread_mutex_t lock; // guards asked, finished, stopping, broken, broken_why and exited
    pthread_cond_t wake;  // for the log thread
    pthread_cond_t reply; // for callers in wf_log_writer_wait()
    struct wf_log_ops asked, finished;
    struct wf_log_op *vacuum; // asked, and not in that list
    bool stopping;
    bool broken; // a write failed: nothing more is written
    struct wf_err broken_why;

    bool exited;                   // the log thread has ended
    _Atomic wf_mono_ns busy_since; // when the present transaction or checkpoint began; 0: idle

    bool told; // a callback has reported the failure
    void (*closed)(void *arg);
    void *closed_arg;
    struct wf_log_op *oom; // reserved operation that reports that memory ran out
    struct wf_log_metrics metric;
};

// Initialises w without a database. The owner then opens w->db. Call wf_log_writer_free() also
// after a failure. metrics may be NULL.
int wf_log_writer_init(struct wf_log_writer *w, uv_loop_t *loop, struct wf_metrics *metrics,
                       struct wf_err *err);
// Frees w, which must be closed or never started.
void wf_log_writer_free(struct wf_log_writer *w);

// Starts the log thread.
int wf_log_writer_start(struct wf_log_writer *w, struct wf_err *err);
// Writes all requested operations, closes the database, then calls done.
void wf_log_writer_close(struct wf_log_writer *w, void (*done)(void *arg), void *arg);

// Makes an operation with room for n records. NULL: out of memory.
struct wf_log_op *wf_log_op_new(enum wf_log_op_kind kind, unsigned n, wf_store_cb cb, void *arg);
void wf_log_op_free(struct wf_log_op *op); // for an operation that was not given to the writer

// Requests an operation. The writer must be started. cb is called on the loop, in order. After a
// failure only one cb is called, with the reason; later ones are not called.
void wf_log_writer_ask(struct wf_log_writer *w, struct wf_log_op *op);
// Reports that there was no memory for an operation. The log then stops, and cb gets the reason, as
// after a disk error.
void wf_log_writer_no_memory(struct wf_log_writer *w, wf_store_cb cb, void *arg);
// Writes the operation, waits for the result and frees op. op may be NULL if there was no memory
// for it; the call then fails.
int wf_log_writer_wait(struct wf_log_writer *w, struct wf_log_op *op, struct wf_err *err);

// Returns how long the log thread has been busy with one transaction or checkpoint; 0: idle. Any
// thread.
wf_mono_ns wf_log_writer_busy_ns(struct wf_log_writer *w);

#endif
