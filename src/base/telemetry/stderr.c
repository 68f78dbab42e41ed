// SPDX-License-Identifier: Apache-2.0
#include "base/telemetry/stderr.h"

#include <errno.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdatomic.h>
#include <string.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/limits.h"

static struct {
    atomic_bool runs;
    atomic_bool stuck; // somebody has waited in vain, and lines wait still
    atomic_ulong written;
    sem_t lines;
    pthread_mutex_t lock; // guards the rest
    unsigned long taken, dropped;
    size_t begin, end; // of the lines that wait
} w = {.lock = PTHREAD_MUTEX_INITIALIZER};
static char kept[WF_LOG_KEPT_BYTES];

// One write per line keeps the lines of different writers apart. A failed write cannot be reported anywhere.
static void write_line(const char *line, size_t len)
{
    while (write(STDERR_FILENO, line, len) < 0 && errno == EINTR)
        continue;
}

static void write_next(void)
{
    pthread_mutex_lock(&w.lock);
    const char *line = kept + w.begin;
    size_t len = (size_t)((const char *)memchr(line, '\n', w.end - w.begin) - line) + 1;
    pthread_mutex_unlock(&w.lock);
    write_line(line, len);
    pthread_mutex_lock(&w.lock);
    w.begin += len;
    if (w.begin == w.end) {
        w.begin = w.end = 0;
        w.stuck = false;
    }
    w.written++;
    pthread_mutex_unlock(&w.lock);
}

static void *run(void *nothing)
{
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, NULL);
    pthread_setname_np(pthread_self(), "wf-stderr");
    for (;;)
        if (sem_wait(&w.lines) == 0)
            write_next();
    return nothing;
}

bool wf_stderr_start(void)
{
    pthread_t thread;
    w.runs = sem_init(&w.lines, 0, 0) == 0 && pthread_create(&thread, NULL, run, NULL) == 0 &&
             pthread_detach(thread) == 0;
    return w.runs;
}

// The process may end right behind a line, so its caller waits for it.
static void await(unsigned long number)
{
    wf_mono_ns until = wf_clock_mono_ns() + WF_LOG_WAIT_MS * 1000000ULL;
    while (w.written < number && !w.stuck && wf_clock_mono_ns() < until)
        usleep(100);
    pthread_mutex_lock(&w.lock);
    w.stuck = w.stuck || w.written < number;
    pthread_mutex_unlock(&w.lock);
}

unsigned long wf_stderr_put(const char *line, size_t len)
{
    if (!w.runs) {
        write_line(line, len);
        return 0;
    }
    pthread_mutex_lock(&w.lock);
    bool fits = len <= sizeof kept - w.end;
    unsigned long number = w.taken += fits, dropped = fits ? w.dropped : 0;
    if (fits) {
        memcpy(kept + w.end, line, len);
        w.end += len;
    }
    w.dropped = fits ? 0 : w.dropped + 1;
    pthread_mutex_unlock(&w.lock);
    if (fits) {
        sem_post(&w.lines);
        await(number);
    }
    return dropped;
}
