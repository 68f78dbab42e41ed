// SPDX-License-Identifier: Apache-2.0
#include "documents/parser/process.h"

#include <errno.h>
#include <glib.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/spawn.h"
#include "base/work/work.h"

enum { STOP_CHECK_MS = 50, GREETING_MAX = 32, BUSY_MACHINE_FACTOR = 4 };

char *wf_parser_find(void)
{
    static const char *const places[] = {"watchfire", "../bin/watchfire"};
    g_autofree char *self = g_file_read_link("/proc/self/exe", NULL);
    g_autofree char *folder = self ? g_path_get_dirname(self) : NULL;

    for (size_t i = 0; folder && i < G_N_ELEMENTS(places); i++) {
        char *path = g_build_filename(folder, places[i], NULL);
        if (g_file_test(path, G_FILE_TEST_IS_REGULAR) && access(path, X_OK) == 0)
            return path;
        g_free(path);
    }
    return g_find_program_in_path("watchfire");
}

// The node's environment can hold secrets. The process gets only what locates libraries and time zones.
static char **environment(void)
{
    static const char *const inherited[] = {"LD_LIBRARY_PATH", "QEMU_LD_PREFIX", "TZDIR"};
    char **env = g_strdupv((char *[]){NULL});

    for (size_t i = 0; i < G_N_ELEMENTS(inherited); i++)
        if (g_getenv(inherited[i]))
            env = g_environ_setenv(env, inherited[i], g_getenv(inherited[i]), true);
    if (WF_PARSER_SANITIZED) // a sanitizer does not work with a limit on the address space
        env = g_environ_setenv(env, "ASAN_OPTIONS", "hard_rss_limit_mb=1024", true);
    return env;
}

static bool spawn(struct wf_parser *p, char *path)
{
    g_autofree char *kind = g_strdup(wf_document_limits(p->kind).kind);
    g_auto(GStrv) env = environment();
    char flag[] = WF_PARSER_FLAG;
    int ends[2];

    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0)
        return false;
    int errors = WF_PARSER_SANITIZED ? STDERR_FILENO : -1; // for a sanitizer's reports
    bool started = wf_spawn(&p->pid, (char *[]){path, flag, kind, NULL}, env,
                            (int[]){ends[1], -1, errors}) == 0;
    close(ends[1]);
    p->socket = ends[0];
    if (!started) {
        close(ends[0]);
        p->pid = 0;
    }
    return started;
}

// Returns true if the process had ended by itself, and not by an operator's or the OOM killer's signal.
static bool reap(struct wf_parser *p)
{
    int status = wf_child_kill(p->pid);

    close(p->socket);
    p->pid = 0;
    return !WIFSIGNALED(status) || (WTERMSIG(status) != SIGKILL && WTERMSIG(status) != SIGTERM);
}

void wf_parser_close(struct wf_parser *p)
{
    if (p->pid != 0)
        reap(p);
}

struct deadline {
    wf_mono_ns at, latest;
    struct timespec cpu; // that the process had used at the last check
};

static struct deadline deadline_for(unsigned cpu_ms)
{
    wf_mono_ns now = wf_clock_mono_ns();
    wf_mono_ns wait = (WF_PARSER_GRACE_MS + 2 * (wf_mono_ns)cpu_ms) * 1000000;

    return (struct deadline){.at = now + wait, .latest = now + BUSY_MACHINE_FACTOR * wait};
}

// A process that still uses the CPU is slowed by a busy machine, and not stuck. It gets more time.
static bool is_overdue(const struct wf_parser *p, struct deadline *d)
{
    wf_mono_ns now = wf_clock_mono_ns();
    struct timespec cpu;
    clockid_t cpu_clock;

    if (clock_getcpuclockid(p->pid, &cpu_clock) == 0 && clock_gettime(cpu_clock, &cpu) == 0 &&
        (cpu.tv_sec != d->cpu.tv_sec || cpu.tv_nsec != d->cpu.tv_nsec)) {
        d->cpu = cpu;
        d->at = MAX(d->at, now + (wf_mono_ns)WF_PARSER_GRACE_MS * 1000000);
    }
    return now > MIN(d->at, d->latest);
}

// Sends len bytes from `from`, or receives them into `to` if that is not NULL.
static bool transfer(const struct wf_parser *p, const uint8_t *from, uint8_t *to, size_t len,
                     struct deadline *deadline)
{
    for (size_t done = 0; done < len;) {
        wf_work_progress(); // a stuck process is not a hang of the node
        ssize_t n = to ? recv(p->socket, to + done, len - done, MSG_DONTWAIT)
                       : send(p->socket, from + done, len - done, MSG_DONTWAIT | MSG_NOSIGNAL);
        if (n > 0)
            done += (size_t)n;
        else if (n == 0 || errno != EAGAIN || (p->stop && *p->stop) || is_overdue(p, deadline))
            return false;
        else
            (void)poll(&(struct pollfd){p->socket, to ? POLLIN : POLLOUT, 0}, 1, STOP_CHECK_MS);
    }
    return true;
}

static bool receive_frame(const struct wf_parser *p, struct wf_buf *out, struct deadline *deadline)
{
    uint8_t head[sizeof(uint32_t)] = {0};
    struct wf_reader r = wf_reader_of(head, sizeof head);

    if (!transfer(p, NULL, head, sizeof head, deadline))
        return false;
    size_t len = wf_get_u32(&r);
    uint8_t *room = len > 0 ? wf_buf_reserve(out, len) : NULL;
    if (!room || !transfer(p, NULL, room, len, deadline))
        return false;
    wf_buf_commit(out, len);
    return true;
}

// Returns NULL, or what went wrong.
static const char *start(struct wf_parser *p)
{
    g_autofree char *path = p->program ? g_strdup(p->program) : wf_parser_find();
    WF_SCOPED_BUF(greeting, GREETING_MAX);

    if (!path)
        return "the watchfire binary is missing";
    if (!spawn(p, path))
        return "the watchfire binary cannot be started";
    struct deadline deadline = deadline_for(0);
    const char *text = receive_frame(p, &greeting, &deadline) ? wf_buf_text(&greeting) : "";
    p->unconfined = strcmp(text, WF_PARSER_UNCONFINED) == 0;
    if (p->unconfined || strcmp(text, WF_PARSER_CONFINED) == 0)
        return NULL;
    return reap(p) ? "the watchfire binary is too old, or exits at startup"
                   : "the watchfire binary does not respond";
}

enum wf_parse_outcome wf_parser_ask(struct wf_parser *p, struct wf_bytes request,
                                    struct wf_buf *response)
{
    uint8_t head[sizeof(uint32_t)];

    wf_buf_reset(response);
    p->failure = p->pid == 0 ? start(p) : NULL;
    if (p->failure)
        return WF_PARSE_NOT_STARTED;
    struct deadline deadline = deadline_for(wf_document_limits(p->kind).cpu_ms);
    wf_put_le(head, request.len, sizeof head);
    if (transfer(p, head, NULL, sizeof head, &deadline) &&
        transfer(p, request.data, NULL, request.len, &deadline) &&
        receive_frame(p, response, &deadline))
        return WF_PARSE_OK;
    bool too_complex = reap(p) || response->failed;
    p->failure = too_complex ? "the process crashed or exceeded a limit"
                             : "the process timed out or was killed";
    return too_complex ? WF_PARSE_TOO_COMPLEX : WF_PARSE_INTERRUPTED;
}
