// SPDX-License-Identifier: Apache-2.0
// The thread of last-gasp paging (delivery/degraded/gasp.h): its clock, its file, and its ways to other nodes. It
// never waits for the consensus thread. The main thread opens it. Then it runs on its own thread.
#ifndef WF_DAEMON_LIFEBOAT_H
#define WF_DAEMON_LIFEBOAT_H

#include "daemon/runtime/config.h"
#include "daemon/runtime/heap_trim.h"
#include "daemon/runtime/liaison.h"
#include "daemon/runtime/parking.h"
#include "daemon/runtime/thread.h"
#include "daemon/threads/handover.h"
#include "daemon/threads/spool_queue.h"
#include "delivery/degraded/spool_time.h"
#include "cluster/port/hub.h"

// All pointers must outlive the lifeboat.
struct wf_lifeboat_options {
    const struct wf_config *config;
    struct wf_hub *cluster;
    const struct wf_liaison *liaison;
    const struct wf_state *state;
    const struct wf_pager_key *key; // may be NULL
    const struct wf_parking *parking;
    struct wf_tls *tls;
    struct wf_metrics *metrics;
};

// The owner embeds it.
struct wf_lifeboat {
    struct wf_thread thread;
    struct wf_gasp *gasp;
    struct wf_hub hub;      // for a port of each front: its commands go to the spool
    atomic_uint fronts;     // each counts down when it has closed; the thread ends behind them
    atomic_bool well;       // wf_gasp_well() for other threads, which may outlive gasp
    _Atomic uint64_t round; // likewise, wf_gasp_round()
    // wf_gasp_has_unread_status() has been true since the start. It is cleared after wf_gasp_posts() changes.
    atomic_bool unread_status;
    // For lifeboat.c only.
    struct wf_lifeboat_options o;
    struct wf_port port;
    struct wf_gasp_way own;
    struct wf_handover handover;
    struct wf_state_reader *reader;
    struct wf_spool_file *file;
    atomic_bool holds, sealed;
    uint64_t stored;        // the number of the last record
    struct wf_asks waiting; // for the disk; index is the record that each needs
    uint64_t waiting_since; // the loop's time
    struct wf_spool_queue queue;
    struct wf_spool_time time;
    struct wf_heap_trim trim;
};

// After a failure the process has to end.
int wf_lifeboat_open(struct wf_lifeboat *b, const struct wf_lifeboat_options *o,
                     struct wf_err *err);
// Call after the thread has ended, and the fronts' ports are closed.
void wf_lifeboat_close(struct wf_lifeboat *b);

// Returns all options but random, store, clear and ctx.
struct wf_gasp_options wf_lifeboat_gasp_options(const struct wf_lifeboat_options *with,
                                                uv_loop_t *loop, struct wf_state_reader *reader);

// Any thread, as the process ends. No more commands are answered. True if the spool has something.
bool wf_lifeboat_seal(struct wf_lifeboat *b);

// Any thread. Spools an alert that this node has found, or its end. It needs a key.
void wf_lifeboat_signal(struct wf_lifeboat *b, const char *service, const Wf__Signal *s,
                        bool resolve);

#endif
