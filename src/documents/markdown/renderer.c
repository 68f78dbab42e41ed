// SPDX-License-Identifier: Apache-2.0
#include "documents/markdown/renderer.h"

#include <poll.h>
#include <pthread.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/stat.h>

#include "base/telemetry/log.h"
#include "base/work/set_aside.h"
#include "base/work/task.h"
#include "documents/markdown/cache.h"
#include "documents/markdown/rendering.h"
#include "documents/parser/process.h"

enum {
    BINARY_CHECK_MS = 1000,
    RETEST_MS = 5000, // while the parser is broken
    RETRY_INTERRUPTED_MS = 60 * 1000,
    RETRY_TOO_COMPLEX_MS = 24 * 3600 * 1000,
};

static int wakeups = -1; // an eventfd; timed waits on a condition end at once under libfaketime
static _Atomic(const char *) failure;
static atomic_bool unconfined, must_forget;

static wf_mono_ns after_ms(unsigned ms)
{
    return wf_clock_mono_ns() + (wf_mono_ns)ms * 1000000;
}

static void wake(void)
{
    (void)eventfd_write(wakeups, 1);
}

// *out is NULL after a failure, and if the response does not pass the checks.
static enum wf_parse_outcome render(struct wf_parser *p, const char *text, GBytes **out)
{
    size_t len = strlen(text);
    WF_SCOPED_BUF(response, WF_RENDERING_MAX(len));
    enum wf_parse_outcome outcome =
        wf_parser_ask(p, (struct wf_bytes){(const uint8_t *)text, len}, &response);

    *out = outcome == WF_PARSE_OK ? wf_rendering_take(&response, len) : NULL;
    return outcome;
}

static void set_failure(const char *why)
{
    if (why && !failure)
        wf_log(WF_LOG_WARN, "the parser process does not work: run `watchfire doctor`", "why", why,
               NULL);
    if (!why && failure) {
        wf_log(WF_LOG_INFO, "the parser process works again", NULL);
        wf_markdown_cache_clear(); // the texts may not have caused their failures
    }
    wf_markdown_cache_accept(why ? NULL : wake);
    failure = why;
}

static void test_parser(void)
{
    struct wf_parser p = {.kind = WF_DOCUMENT_MARKDOWN};
    g_autoptr(GBytes) rendering = NULL;

    if (render(&p, "*test*", &rendering) == WF_PARSE_OK &&
        (!rendering || !strstr(wf_rendering_html(rendering), "<em>test</em>")))
        p.failure = "the process returns wrong results";
    wf_parser_close(&p);
    unconfined = !p.failure && p.unconfined;
    set_failure(p.failure);
}

static struct wf_work work_of(const char *text)
{
    char hash[9];

    g_snprintf(hash, sizeof hash, "%08x", g_str_hash(text));
    return wf_work_of(WF_WORK_MARKDOWN, "", hash, 0);
}

// Each turn has a new process, so that a text cannot influence or read the texts of another reader.
// Returns false after a failure.
static bool take_turn(struct wf_markdown_queue *q)
{
    struct wf_parser p = {.kind = WF_DOCUMENT_MARKDOWN};
    wf_mono_ns until = UINT64_MAX;
    bool ok = true;

    while (ok && wf_clock_mono_ns() < until) {
        const char *text = wf_markdown_cache_next(q);
        GBytes *rendering = NULL;
        if (!text)
            break;
        const struct wf_work work = work_of(text);
        if (wf_is_set_aside(&work)) {
            wf_markdown_cache_put(q, NULL, after_ms(RETRY_INTERRUPTED_MS));
            break;
        }
        WF_WORKING_WITHIN(&work, WF_HANG_THREAD);
        enum wf_parse_outcome outcome = render(&p, text, &rendering);
        bool lasting = outcome == WF_PARSE_OK || outcome == WF_PARSE_TOO_COMPLEX;
        ok = rendering != NULL;
        wf_markdown_cache_put(q, rendering,
                              after_ms(lasting ? RETRY_TOO_COMPLEX_MS : RETRY_INTERRUPTED_MS));
        if (until == UINT64_MAX) // starting the process does not count
            until = after_ms(WF_MARKDOWN_TURN_MS);
    }
    wf_parser_close(&p);
    return ok;
}

static bool binary_has_changed(struct stat *known)
{
    g_autofree char *path = wf_parser_find();
    struct stat before = *known;

    if (!path || stat(path, known) != 0)
        *known = (struct stat){0};
    return known->st_ino != before.st_ino || known->st_size != before.st_size ||
           known->st_mtime != before.st_mtime;
}

static void *run(void *unused)
{
    struct stat binary = {0};
    wf_mono_ns test_at = 0;
    eventfd_t count;

    pthread_setname_np(pthread_self(), "markdown");
    for (;;) {
        if (atomic_exchange(&must_forget, false))
            wf_markdown_cache_clear();
        if (binary_has_changed(&binary) || wf_clock_mono_ns() >= test_at) {
            test_parser();
            test_at = failure ? after_ms(RETEST_MS) : UINT64_MAX;
        }
        struct wf_markdown_queue *q = wf_markdown_cache_turn();
        if (q && !take_turn(q))
            test_at = 0;
        if (!q && poll(&(struct pollfd){wakeups, POLLIN, 0}, 1, BINARY_CHECK_MS) > 0)
            (void)eventfd_read(wakeups, &count);
    }
    return unused;
}

void wf_markdown_renderer_start(void)
{
    wakeups = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    wf_markdown_cache_accept(wake);
    if (wakeups < 0 || wf_task_detach(run, NULL) != 0)
        set_failure("the server was out of threads or file descriptors at startup");
}

void wf_markdown_renderer_forget(void)
{
    must_forget = true;
    wake();
}

struct wf_parser_health wf_parser_health(void)
{
    return (struct wf_parser_health){failure, unconfined};
}
