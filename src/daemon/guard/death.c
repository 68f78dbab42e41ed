// SPDX-License-Identifier: Apache-2.0
#include "daemon/guard/death.h"

#include <errno.h>
#include <signal.h>
#include <stdatomic.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "base/telemetry/log.h"
#include "daemon/guard/history.h"
#include "daemon/guard/proc.h"
#include "daemon/runtime/crashes.h"
#include "daemon/runtime/exit.h"

enum { RECORD_S = 3 }; // a hung disk or a damaged stack must not keep the process alive for longer

static pid_t process;
static _Atomic pid_t blamed; // the first thread that has failed
static struct wf_death death;

static void on_crash(int signal, bool external, bool parks)
{
    bool no_memory = signal == 0 || (!external && errno == ENOMEM);
    pid_t first = 0;
    if (getpid() != process) // a forked child
        return;
    if (!atomic_compare_exchange_strong(&blamed, &first, gettid()) && first != gettid()) {
        sleep(RECORD_S); // the first thread ends the process
        return;
    }
    alarm(RECORD_S);
    if (first == 0) {
        death.at = wf_clock_unix_ms();
        death.cause = external ? WF_CAUSE_KILL : no_memory ? WF_CAUSE_MEMORY : WF_CAUSE_CRASH;
        if (!external) // another process's signal hits any thread
            death.work = wf_work_current();
    }
    death.signal = signal;
    death.parks = parks;
    prctl(PR_GET_NAME, death.thread);
    wf_crash_history_note_death(&death); // the unwinder may crash, too
    wf_stack_trace(&death.stack);
    wf_crash_history_note_death(&death);
    alarm(0);
}

void wf_death_watch(void)
{
    process = getpid();
    wf_crashes_observe(on_crash);
}

static void log_abort(const struct wf_worker *worker, enum wf_crash_cause cause)
{
    char work[WF_WORK_DESCRIPTION_SIZE];
    struct wf_thread_stat stat = wf_thread_stat_of(worker->tid);
    alarm(RECORD_S); // the thread may hold a lock that the log needs
    wf_log(WF_LOG_ERROR,
           cause == WF_CAUSE_HANG ? "a thread makes no progress: aborting to be restarted"
                                  : "a thread takes too much memory: aborting to be restarted",
           "thread", stat.name, "work", wf_work_describe(&worker->scope.work, work), "state",
           stat.state == 'R' ? "running" : "waiting", "to_do", "see docs/runbooks/crashes.md",
           NULL);
    alarm(0);
}

void wf_death_abort(const struct wf_worker *worker, enum wf_crash_cause cause)
{
    pid_t first = 0;
    if (atomic_compare_exchange_strong(&blamed, &first, worker->tid)) {
        death =
            (struct wf_death){.at = wf_clock_unix_ms(), .cause = cause, .work = worker->scope.work};
        wf_crash_history_note_death(&death);
        log_abort(worker, cause);
        tgkill(process, worker->tid, SIGABRT);
    }
    sleep(RECORD_S); // the thread may block the signal, and a container's first process ignores it
    _exit(WF_EXIT_INTERNAL);
}
