// SPDX-License-Identifier: Apache-2.0
#include "daemon/guard/guard.h"

#include <errno.h>
#include <glib.h>
#include <pthread.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/telemetry/log.h"
#include "base/work/set_aside.h"
#include "base/work/task.h"
#include "daemon/guard/death.h"
#include "daemon/guard/history.h"
#include "daemon/guard/proc.h"
#include "daemon/runtime/exit.h"
#include "daemon/runtime/parking.h"
#include "daemon/runtime/shortage.h"
#include "daemon/runtime/thread.h"

enum {
    WORKERS_MAX = 512,
    IDLE_TICK_MS = WF_BEAT_MS + 5, // so that wf_crash_guard_skip_idle_tick() comes first
    BUSY_TICK_MS = 20,
    LOOP_HANG_MS = 25000, // outside any work; before systemd's watchdog, which names no thread
    SUSPECT_MS = 2000,    // without progress; then the guard asks why. Idle loops sleep for less
    SLOW_DISK_MS = 1000,  // a sync that takes longer explains a thread's wait
    SHORTAGE_S = 15,      // without descriptors, a node accepts no alert and sends no page
    RETRY_SPREAD_MS = 120000, // nodes must not all crash at the same moment again
    GROWTH_SUSPECT = 32 << 20,
    GROWTH_MAX = 1 << 30,
};

// What is known about a thread. Times are sums of ticks, so a stopped process does not seem to hang.
struct watched {
    pid_t tid;
    uint64_t scopes, steps;
    unsigned work_ms, loop_ms; // without progress
    uint64_t cpu_ms;           // one more than at the last tick; 0: not read then
    uint64_t faults;           // at the last tick; 0: not read in this work yet
    int64_t growth;            // of resident memory, credited to this work
};

struct guard {
    struct wf_worker workers[WORKERS_MAX];
    struct watched watched[WORKERS_MAX], before[WORKERS_MAX];
    unsigned n;
    int64_t resident, memory_limit;
    struct wf_memory_note note;
    unsigned shortage_s;
};

static atomic_bool stopping;

// The guard sleeps on this timer, which another thread can postpone without waking it.
static struct {
    int timer;
    _Atomic wf_mono_ns skip_until;
    _Atomic int64_t resident;   // at the last tick
    _Atomic uint64_t set_aside; // likewise: wf_set_aside_read()
} idle;

// Returns how much of a tick without progress counts against the thread. Waiting for a processor is no hang.
static unsigned stalled_ms(const struct wf_worker *worker, const struct watched *was,
                           struct watched *w, unsigned tick_ms)
{
    if ((worker->scope.limit == WF_HANG_NEVER || was->work_ms < SUSPECT_MS) &&
        (!worker->loop || was->loop_ms < SUSPECT_MS))
        return tick_ms;
    struct wf_thread_stat stat = wf_thread_stat_of(w->tid);
    w->cpu_ms = stat.cpu_ms + 1;
    if (stat.state != 'R' || was->cpu_ms == 0)
        return tick_ms;
    return (unsigned)MIN(w->cpu_ms - was->cpu_ms, tick_ms);
}

// Returns true if a thread has begun some work since the last tick.
static bool follow_workers(struct guard *g, unsigned tick_ms)
{
    unsigned n_before = g->n;
    bool begun = false;
    memcpy(g->before, g->watched, n_before * sizeof *g->before);
    g->n = wf_workers_list(g->workers, WORKERS_MAX);
    for (unsigned i = 0; i < g->n; i++) {
        const struct wf_worker *now = &g->workers[i];
        const struct watched *was = g->before;
        struct watched *w = &g->watched[i];
        *w = (struct watched){.tid = now->tid, .scopes = now->scopes, .steps = now->steps};
        while (was < g->before + n_before && was->tid != now->tid)
            was++;
        bool known = was < g->before + n_before;
        begun |= now->scope.work.kind != WF_WORK_UNKNOWN && (!known || was->scopes != now->scopes);
        if (!known)
            continue;
        bool stalled = was->steps == now->steps;
        unsigned counted_ms = stalled ? stalled_ms(now, was, w, tick_ms) : 0;
        w->loop_ms = stalled ? was->loop_ms + counted_ms : tick_ms;
        if (was->scopes != now->scopes)
            continue;
        w->work_ms = stalled ? was->work_ms + counted_ms : 0;
        w->faults = was->faults;
        w->growth = was->growth;
    }
    return begun;
}

// --- hangs ---

static bool is_overdue(const struct guard *g, unsigned i)
{
    const struct wf_worker *worker = &g->workers[i];
    return (worker->scope.limit != WF_HANG_NEVER &&
            g->watched[i].work_ms > worker->scope.limit * 1000) ||
           (worker->loop && g->watched[i].loop_ms > LOOP_HANG_MS);
}

// A node whose disk hangs still pages from memory, and could not start again.
static bool may_wait_for_disk(const struct guard *g)
{
    wf_mono_ns began = wf_clock_mono_ns();
    for (unsigned i = 0; i < g->n; i++)
        if (is_overdue(g, i) && wf_thread_stat_of(g->watched[i].tid).state == 'D')
            return true;
    return !wf_crash_history_sync() || (wf_clock_mono_ns() - began) / 1000000 > SLOW_DISK_MS;
}

// Other threads may be waiting for the one that stopped first, so that one is blamed.
static void check_hangs(struct guard *g)
{
    unsigned first = g->n;
    for (unsigned i = 0; i < g->n; i++)
        if (is_overdue(g, i) &&
            (first == g->n || g->watched[i].work_ms > g->watched[first].work_ms))
            first = i;
    if (first == g->n)
        return;
    if (!may_wait_for_disk(g) && !stopping)
        wf_death_abort(&g->workers[first], WF_CAUSE_HANG);
    g->n = 0; // all clocks start again
}

// --- memory ---

// Growth goes to the working thread with the most new page faults. Shrinking relieves all of them.
static void credit_growth(struct guard *g, int64_t bytes)
{
    struct watched *busiest = NULL;
    uint64_t most = 0;
    for (unsigned i = 0; i < g->n; i++) {
        struct watched *w = &g->watched[i];
        if (g->workers[i].scope.work.kind == WF_WORK_UNKNOWN || (bytes == 0 && w->faults != 0))
            continue;
        uint64_t faults = wf_thread_stat_of(w->tid).faults + 1;
        if (w->faults != 0 && faults > w->faults + most) {
            most = faults - w->faults;
            busiest = w;
        }
        w->faults = faults;
        w->growth = MAX(w->growth + MIN(bytes, 0), 0);
    }
    if (busiest && bytes > 0)
        busiest->growth += bytes;
}

static void check_memory(struct guard *g)
{
    struct wf_memory_note note = {0};
    int64_t most = GROWTH_SUSPECT;
    int64_t resident = wf_resident_bytes();
    credit_growth(g, resident - g->resident);
    g->resident = resident;
    note.near_limit = g->resident > g->memory_limit / 2;
    for (unsigned i = 0; i < g->n; i++) {
        if (g->watched[i].growth < most)
            continue;
        most = g->watched[i].growth;
        note.growing = g->workers[i].scope.work;
        bool loads_log =
            strcmp(note.growing.name, wf_loading_log.name) == 0; // which may be that large
        if (!loads_log && most > MIN(GROWTH_MAX, g->memory_limit / 3 * 2))
            wf_death_abort(&g->workers[i], WF_CAUSE_MEMORY);
    }
    if (note.growing.kind || g->note.growing.kind || note.near_limit != g->note.near_limit)
        wf_crash_history_note_memory(&note);
    g->note = note;
}

// --- the thread ---

static void each_second(struct guard *g, int64_t retry_delay_ms)
{
    g->memory_limit = wf_memory_limit();
    wf_set_aside_age(retry_delay_ms);
    if (wf_has_used_up_descriptors())
        g->shortage_s++;
    else if (g->shortage_s > 0) // a leak soon takes the descriptors that others release
        g->shortage_s--;
    if (g->shortage_s < SHORTAGE_S)
        return;
    wf_log(WF_LOG_ERROR, "out of file descriptors: exiting to be restarted", "to_do",
           "see docs/runbooks/crashes.md", NULL);
    wf_crash_history_note_death(
        &(struct wf_death){.at = wf_clock_unix_ms(), .cause = WF_CAUSE_DESCRIPTORS});
    _exit(WF_EXIT_INTERNAL);
}

static void set_timer(unsigned ms)
{
    const struct itimerspec in = {.it_value.tv_nsec = ms * 1000000L};
    int rc = timerfd_settime(idle.timer, 0, &in, NULL);
    WF_ASSERT(rc == 0);
}

void wf_crash_guard_skip_idle_tick(void)
{
    if (wf_clock_mono_ns() < idle.skip_until && !wf_workers_have_time_limit() &&
        wf_resident_bytes() <= idle.resident && wf_set_aside_read(NULL) == idle.set_aside)
        set_timer(IDLE_TICK_MS);
}

// Sleeps for a tick, and up to skip_ms longer while the node is idle. Returns the time to count.
static unsigned await_tick(const struct guard *g, unsigned tick_ms, unsigned skip_ms)
{
    wf_mono_ns began = wf_clock_mono_ns();
    uint64_t expirations;
    for (unsigned i = 0; i < g->n; i++)
        if (g->workers[i].scope.limit != WF_HANG_NEVER ||
            (g->workers[i].loop && g->watched[i].loop_ms > WF_LOOP_STUCK_MS))
            skip_ms = 0;
    idle.resident = g->resident;
    idle.skip_until = began + (wf_mono_ns)skip_ms * 1000000;
    set_timer(tick_ms);
    while (read(idle.timer, &expirations, sizeof expirations) < 0)
        WF_ASSERT(errno == EINTR);
    uint64_t slept_ms = (wf_clock_mono_ns() - began) / 1000000;
    return (unsigned)MIN(slept_ms, tick_ms + skip_ms);
}

static void *run(void *guard)
{
    struct guard *g = guard;
    int64_t retry_delay_ms = g_random_int_range(0, RETRY_SPREAD_MS);
    unsigned tick_ms = IDLE_TICK_MS;
    pthread_setname_np(pthread_self(), "wf-guard");
    for (uint64_t uptime_ms = 0, second_at = 0; !stopping; uptime_ms += tick_ms) {
        if (uptime_ms >= second_at) {
            second_at = uptime_ms + 1000;
            each_second(g, retry_delay_ms);
        }
        idle.set_aside = wf_set_aside_read(NULL);
        wf_crash_history_save();
        int64_t resident = g->resident;
        bool begun = follow_workers(g, tick_ms);
        check_memory(g);
        // Work that only waits, for a modem or a mail server, needs no closer watch than an idle node.
        bool busy = begun || g->resident > resident;
        check_hangs(g);
        tick_ms = busy ? await_tick(g, BUSY_TICK_MS, 0)
                       : await_tick(g, IDLE_TICK_MS, (unsigned)(second_at - uptime_ms));
    }
    return NULL;
}

int wf_crash_guard_start(const char *data_dir, struct wf_err *err)
{
    static struct guard g;
    idle.timer = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC);
    if (idle.timer < 0)
        return wf_fail_errno(err, errno, "cannot create the crash guard's timer");
    wf_stack_prepare();
    wf_crash_history_open(data_dir);
    wf_workers_enable();
    wf_workers_join(false);
    wf_death_watch();
    int rc = wf_task_detach(run, &g); // it blocks while the disk hangs, so nobody waits for it
    return rc == 0 ? WF_OK : wf_fail_errno(err, rc, "cannot start its threads");
}

void wf_crash_guard_stop(void)
{
    if (!atomic_exchange(&stopping, true))
        wf_crash_history_note_stop();
}
