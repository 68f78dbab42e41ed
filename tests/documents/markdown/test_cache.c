// SPDX-License-Identifier: Apache-2.0
// The cache and its queues. The test takes the place of the thread that renders.
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/limits/parser.h"
#include "documents/markdown/cache.h"
#include "documents/markdown/wait.h"

enum { ADA = 1, BO = 2, LARGE = 60000 };

static void wake(void)
{
}

static int reset(void **state)
{
    (void)state;
    wf_markdown_cache_clear();
    wf_markdown_cache_accept(wake);
    return 0;
}

static bool must_wait(struct wf_markdown_wait *w, uint64_t reader, const char *text)
{
    wf_markdown_begin(w, reader);
    wf_markdown_request(text);
    wf_markdown_postpone();
    return wf_markdown_end();
}

static bool is_missing(uint64_t reader, const char *text)
{
    return must_wait(&(struct wf_markdown_wait){0}, reader, text);
}

// A size of 0 is a failure.
static void render_next(const char *expected, size_t size, wf_mono_ns retry_at)
{
    struct wf_markdown_queue *q = wf_markdown_cache_turn();

    assert_string_equal(wf_markdown_cache_next(q), expected);
    wf_markdown_cache_put(q, size ? g_bytes_new_take(g_malloc0(size), size) : NULL, retry_at);
    wf_markdown_cache_next(q);
}

static void renders_a_text_once(void **state)
{
    struct wf_markdown_wait w = {.deadline = UINT64_MAX};
    (void)state;

    assert_true(must_wait(&w, ADA, "a"));
    assert_true(is_missing(ADA, "a") && is_missing(BO, "a"));
    assert_false(wf_markdown_ready(&w));
    render_next("a", 2, 0);
    assert_true(wf_markdown_ready(&w));
    assert_null(wf_markdown_cache_next(wf_markdown_cache_turn()));
    assert_null(wf_markdown_cache_turn());
    assert_false(is_missing(BO, "a"));
}

static void remembers_failures_for_a_time(void **state)
{
    (void)state;
    assert_true(is_missing(ADA, "a") && is_missing(ADA, "b"));
    render_next("a", 0, UINT64_MAX);
    render_next("b", 0, 1);
    assert_false(is_missing(ADA, "a"));
    assert_true(is_missing(ADA, "b"));
}

static void readers_take_turns(void **state)
{
    (void)state;
    assert_true(is_missing(ADA, "a") && is_missing(ADA, "b"));
    render_next("a", 2, 0);
    assert_true(is_missing(BO, "c"));
    render_next("c", 2, 0);
    render_next("b", 2, 0);
}

static void a_full_queue_leaves_room_for_others(void **state)
{
    size_t queued = 0;
    (void)state;

    for (int i = 0; i < 300; i++) {
        g_autofree char *text = g_strdup_printf("%*d", LARGE, i);
        queued += is_missing(ADA, text) ? LARGE : 0;
    }
    assert_in_range(queued, LARGE, WF_MARKDOWN_QUEUE_BYTES);
    assert_true(is_missing(BO, "a"));
}

static void previews_evict_only_previews(void **state)
{
    (void)state;
    assert_true(is_missing(ADA, "runbook"));
    render_next("runbook", 2, 0);
    for (int i = 0; i < 40; i++) {
        g_autofree char *text = g_strdup_printf("%d", i);
        assert_true(must_wait(&(struct wf_markdown_wait){.api_call = true}, BO, text));
        render_next(text, 1 << 20, 0);
    }
    assert_false(is_missing(ADA, "runbook") || is_missing(ADA, "39"));
    assert_true(is_missing(ADA, "0"));
}

static void waiting_ends(void **state)
{
    struct wf_markdown_wait late = {0}, w = {.deadline = UINT64_MAX};
    (void)state;

    assert_true(must_wait(&late, ADA, "a") && must_wait(&w, ADA, "a"));
    late.deadline = 1;
    assert_true(wf_markdown_ready(&late));
    assert_false(must_wait(&late, ADA, "a"));
    wf_markdown_cache_accept(NULL);
    assert_true(wf_markdown_ready(&w));
    assert_false(must_wait(&w, ADA, "a"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(renders_a_text_once, reset),
        cmocka_unit_test_setup(remembers_failures_for_a_time, reset),
        cmocka_unit_test_setup(readers_take_turns, reset),
        cmocka_unit_test_setup(a_full_queue_leaves_room_for_others, reset),
        cmocka_unit_test_setup(previews_evict_only_previews, reset),
        cmocka_unit_test_setup(waiting_ends, reset),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
