// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/crashes.h"

#include <fcntl.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/memory.h"
#include "base/telemetry/log.h"

static const int fatal[] = {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGSYS, SIGTRAP};
static struct sigaction before[NSIG];
static struct wf_crashes earlier;
static int fd = -1;
static _Atomic uint64_t applying, earlier_in_copy;
static atomic_bool in_copy, entry_forgotten;
static struct wf_crashed_work traced;
static _Thread_local bool applies, copies; // it is this thread that does

// The kernel keeps it when the process ends, so it needs no sync.
static bool store(uint64_t index, bool copy, bool hung)
{
    struct wf_crashes c = earlier;
    c.in_copy = earlier_in_copy + copy;
    if (entry_forgotten)
        c.at_index = c.hangs = 0;
    if (index != 0) {
        c.work = traced;
        c.at_index = index == c.index ? c.at_index + 1 : 1;
        c.hangs = (index == c.index ? c.hangs : 0) + hung;
        c.index = index;
    }
    return pwrite(fd, &c, sizeof c, 0) == sizeof c;
}

void wf_crashes_count(void)
{
    if (applies || copies)
        store(applies ? applying : 0, copies, false);
}

static wf_crash_observer *observer;

static void on_out_of_memory(void)
{
    wf_crashes_count_out_of_memory();
    observer(0, false, applies || copies);
}

void wf_crashes_observe(wf_crash_observer *fn)
{
    observer = fn;
    wf_on_out_of_memory(on_out_of_memory);
}

uint64_t wf_crashes_program(void)
{
    return earlier.program;
}

bool wf_crashes_repeated(void)
{
    return earlier.at_index >= WF_CRASHES_MAX;
}

// A fault comes again by itself, so that a core or a sanitizer shows its place.
static void on_fatal(int number, siginfo_t *info, void *context)
{
    (void)context;
    bool external = info->si_code <= 0 && info->si_pid != getpid();
    if (external) // a watchdog's signal hits any thread
        store(applying, in_copy, true);
    else
        wf_crashes_count();
    if (observer)
        observer(number, external, external ? applying || in_copy : applies || copies);
    sigaction(number, &before[number], NULL);
    if (info->si_code <= 0 || number == SIGSYS || number == SIGTRAP)
        raise(number);
}

struct wf_crashes wf_crashes_open(const char *path)
{
    struct sigaction action = {.sa_sigaction = on_fatal, .sa_flags = SA_SIGINFO | SA_ONSTACK};
    struct stat st;
    uint64_t program =
        stat("/proc/self/exe", &st) == 0 ? (uint64_t)st.st_mtime << 32 ^ (uint64_t)st.st_size : 1;
    fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (pread(fd, &earlier, sizeof earlier, 0) != sizeof earlier || earlier.program != program) {
        earlier = (struct wf_crashes){.program = program};
        if (!store(0, false, false))
            wf_log(WF_LOG_WARN, "crashes may not be counted: the file cannot be written", "file",
                   path, NULL);
    }
    earlier_in_copy = earlier.in_copy;
    for (size_t i = 0; i < sizeof fatal / sizeof *fatal; i++)
        sigaction(fatal[i], &action, &before[fatal[i]]);
    return earlier;
}

void wf_crashes_applying(uint64_t index)
{
    applying = index;
    applies = index != 0;
}

void wf_crashes_count_out_of_memory(void)
{
    if (applies || copies)
        store(applies ? applying : 0, copies, true);
}

bool wf_crashes_suspect(uint64_t index)
{
    return index == earlier.index;
}

void wf_crashes_trace(const Wf__SkippedWork *work)
{
    traced.key = 0;
    if (!work)
        return;
    snprintf(traced.description, sizeof traced.description, "%s", work->description);
    traced.retry_key = work->retry_key;
    traced.key = work->key;
}

bool wf_crashes_forget_entry(void)
{
    entry_forgotten = true;
    return store(0, false, false) && fsync(fd) == 0;
}

void wf_crashes_in_copy(bool inside)
{
    in_copy = copies = inside;
}

void wf_crashes_forget_copy(void)
{
    if (atomic_exchange(&earlier_in_copy, 0) != 0)
        store(0, false, false);
}

bool wf_crashes_forget_hang(void)
{
    struct wf_crashes c = earlier;
    c.at_index--;
    c.hangs--;
    return pwrite(fd, &c, sizeof c, 0) == sizeof c;
}
