// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/parking.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/telemetry/log.h"
#include "base/work/set_aside.h"
#include "daemon/runtime/disk_space.h"
#include "daemon/runtime/exit.h"
#include "daemon/runtime/node_dir.h"
#include "cluster/replication/log/log_store_sqlite.h"
#include "cluster/replication/node/recover.h"

// Ten minutes: if the entry is an endless loop, each try interrupts last-gasp paging.
enum { RETRY_LOOKS = 1200 };

static void on_closed(void *arg)
{
    (void)arg;
}

// A skip needs every member that may have received the entry. The state may lack the newest member.
static void read_members(struct wf_parking *p)
{
    struct wf_log_store *store = NULL;
    struct wf_recover_report report;
    struct wf_err err;
    uv_loop_t loop;
    if (uv_loop_init(&loop) != 0)
        return;
    int rc = wf_log_store_sqlite_open(&store, p->dir, &loop, NULL, &err);
    if (rc == WF_OK) {
        rc = wf_recover_look(store, &report, &err);
        store->close(store->ctx, on_closed, NULL);
        uv_run(&loop, UV_RUN_DEFAULT);
        wf_log_store_sqlite_free(store);
    }
    uv_run(&loop, UV_RUN_DEFAULT);
    (void)uv_loop_close(&loop);
    if (rc != WF_OK) {
        wf_log(WF_LOG_ERROR, "cannot read the members from the Raft log", "why", err.msg, NULL);
        return;
    }
    p->skips.n_members = report.n;
    memcpy(p->skips.members, report.members, sizeof report.members);
}

static void show_crash(struct wf_parking *p)
{
    struct wf_crashed_work *work = &p->crashes.work;
    work->description[sizeof work->description - 1] = '\0';
    p->skips.crashed_index = p->crashes.index;
    p->skips.crashed_work.key = work->key;
    p->skips.crashed_work.retry_key = work->retry_key;
    p->skips.crashed_work.description = work->description;
    snprintf(p->why, sizeof p->why, "entry %" PRIu64 " of the log has crashed it twice",
             p->crashes.index);
}

void wf_parking_open(struct wf_parking *p, const char *dir, uint64_t applied)
{
    char path[WF_DIR_PATH_MAX];
    struct wf_err err;
    snprintf(path, sizeof path, "%s/crashes", dir);
    p->dir = dir;
    p->crashes = wf_crashes_open(path);
    p->skips_unreadable = wf_skip_store_open(&p->skips, dir, applied, &err) != WF_OK;
    if (p->skips_unreadable)
        wf_log(WF_LOG_ERROR, "cannot read the skip orders", "why", err.msg, NULL);
    const Wf__SkipOrder *prepared = wf_skip_store_orders(&p->skips).prepared;
    bool crashed = p->crashes.at_index >= WF_CRASHES_MAX && p->crashes.index > applied;
    bool full = wf_disk_space_is_full(dir);
    p->poisoned = crashed || prepared || p->skips_unreadable;
    p->skips.parked = p->parked = p->poisoned || full;
    p->skips.forget_crashes = wf_crashes_forget_entry;
    if (crashed)
        show_crash(p);
    else if (prepared)
        snprintf(p->why, sizeof p->why,
                 "entry %" PRIu64
                 " crashes the nodes, and `watchfire cluster skip` has not finished",
                 prepared->index);
    else if (p->skips_unreadable)
        snprintf(p->why, sizeof p->why, "it cannot read which crashing work to skip");
    else
        snprintf(p->why, sizeof p->why, "the disk is full");
    // This syncs the log, and a disk that may hang must not keep the node from paging.
    if (!full && (prepared || (crashed && p->crashes.hangs == 0)))
        read_members(p);
}

const struct wf_work wf_loading_log = {.kind = WF_WORK_JOB, .name = "raft-startup"};

void wf_parking_check_log(struct wf_parking *p)
{
    if (p->parked || !wf_is_set_aside(&wf_loading_log))
        return;
    p->skips.parked = p->parked = p->poisoned = p->log_crashes = true;
    snprintf(p->why, sizeof p->why, "loading its Raft log has crashed it twice");
}

void wf_parking_close(struct wf_parking *p)
{
    wf_skip_store_close(&p->skips);
}

static const char *advice(const struct wf_parking *p, bool retries)
{
    if (!p->poisoned)
        return "free up space, and the node resumes automatically: see df -h, df -i and quota";
    if (p->log_crashes)
        return "install a fixed version, or replace the server: see docs/runbooks/parked-node.md";
    if (p->skips_unreadable)
        return "copy the file skips from another member, and restart this node";
    if (retries)
        return "it hung or ran out of memory, and tries again after ten minutes. If other nodes "
               "are parked too, run `watchfire cluster skip`";
    return "run `watchfire cluster skip`, or see docs/runbooks/parked-node.md";
}

bool wf_parking_is_over(struct wf_parking *p)
{
    if (!p->poisoned && !wf_disk_space_is_full(p->dir)) {
        wf_log(WF_LOG_INFO, "disk space is available again", "data_dir", p->dir, NULL);
        return true;
    }
    if (p->log_crashes && !wf_is_set_aside(&wf_loading_log))
        return true;
    bool hung = p->skips.crashed_index != 0 && p->crashes.hangs > 0 && p->skips.n_members == 0;
    if (hung && p->looks >= RETRY_LOOKS && wf_crashes_forget_hang()) {
        wf_log(WF_LOG_WARN, "the node tries the entry again", NULL);
        return true;
    }
    if (p->looks++ % 120 == 0)
        wf_log(WF_LOG_ERROR, "this node is in degraded mode, and applies nothing", "why", p->why,
               "data_dir", p->dir, "to_do", advice(p, hung), NULL);
    return false;
}

void wf_parking_leave(const char *config, char *const *argv, bool needs_root)
{
    char program[WF_DIR_PATH_MAX] = "";
    if (!needs_root && access(config, R_OK) == 0 &&
        readlink("/proc/self/exe", program, sizeof program - 1) > 0) {
        if (argv)
            execv(program, argv);
        else
            execl(program, program, "--config", config, (char *)NULL);
    }
    wf_log(WF_LOG_ERROR, "the node cannot restart itself: start it again", NULL);
    _exit(WF_EXIT_DISK_FULL);
}
