// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <string.h>

#include "base/arena.h"

static void memory_is_aligned_and_apart(void **state)
{
    struct wf_arena a;
    uint8_t *last = NULL;

    (void)state;
    wf_arena_init(&a, 1024 * 1024);
    for (size_t n = 0; n < 300; n++) {
        uint8_t *p = wf_arena_alloc(&a, n);
        assert_non_null(p);
        assert_int_equal((uintptr_t)p % _Alignof(max_align_t), 0);
        memset(p, (int)n, n);
        if (n > 1)
            assert_int_equal(last[n - 2], (uint8_t)(n - 1));
        last = p;
        const char *text = wf_arena_copy(&a, "abcdef", n % 6); // leaves the next one to be aligned
        assert_int_equal(strlen(text), n % 6);
    }
    wf_arena_reset(&a);
}

static void there_is_no_more_than_max(void **state)
{
    struct wf_arena a;
    size_t got = 0;

    (void)state;
    wf_arena_init(&a, 100000);
    while (wf_arena_alloc(&a, 1000))
        got += 1000;
    assert_true(got > 80000 && got <= 100000 + WF_ARENA_FIRST);
    assert_null(wf_arena_alloc(&a, SIZE_MAX));
    assert_null(wf_arena_calloc(&a, SIZE_MAX / 2, 3));
    wf_arena_reset(&a);
    assert_non_null(wf_arena_alloc(&a, 50000)); // usable again
    wf_arena_reset(&a);
}

static void steps_are_taken_back(void **state)
{
    struct wf_arena a;

    (void)state;
    wf_arena_init_sure(&a);
    char *kept = wf_arena_text(&a, "kept");
    for (int i = 0; i < 100; i++) {
        struct wf_arena_mark mark = wf_arena_here(&a);
        void *p = wf_arena_alloc(&a, 100);
        assert_non_null(wf_arena_alloc(&a, 100000));
        wf_arena_back(&a, mark);
        assert_ptr_equal(wf_arena_alloc(&a, 100), p);
        wf_arena_back(&a, mark);
    }
    assert_int_equal(a.total, 128 * 1024);
    assert_string_equal(kept, "kept");
    wf_arena_reset(&a);
    assert_ptr_equal(wf_arena_alloc(&a, 1), kept); // its own block again
    wf_arena_free(&a);
}

static void texts(void **state)
{
    struct wf_arena a;

    (void)state;
    wf_arena_init(&a, 8192);
    assert_string_equal(wf_arena_cut(&a, "na\xc3\xafve", 3), "na");
    assert_string_equal(wf_arena_cut(&a, "na\xc3\xafve", 100), "na\xc3\xafve");
    assert_string_equal(wf_arena_printf(&a, "%d %s", 7, "of nine"), "7 of nine");
    for (int n = 0; n < 5000; n++) { // up to the end of a block, and beyond
        struct wf_arena_mark mark = wf_arena_here(&a);
        const char *text = wf_arena_printf(&a, "%*s", n, ""), *next = wf_arena_text(&a, "x");
        assert_int_equal(strlen(text), n);
        assert_true(next || n >= 4096);
        wf_arena_back(&a, mark);
    }
    assert_null(wf_arena_printf(&a, "%*s", 9000, ""));
    char **list = wf_arena_grow(&a, NULL, 0, wf_arena_text(&a, "a"));
    list = wf_arena_grow(&a, list, 1, wf_arena_text(&a, "b"));
    assert_string_equal(list[0], "a");
    assert_string_equal(list[1], "b");
    wf_arena_reset(&a);
}

static char items[10000];

static char **append_items(struct wf_arena *a, char **list, size_t from, size_t until)
{
    for (size_t n = from; n < until; n++)
        list = wf_arena_grow(a, list, n, &items[n]);
    return list;
}

static void assert_items(char **list, size_t n)
{
    for (size_t i = 0; i < n; i++)
        assert_ptr_equal(list[i], &items[i]);
}

static void lists_need_memory_in_proportion_to_their_length(void **state)
{
    struct wf_arena a;
    char **lists[2] = {NULL, NULL};

    (void)state;
    wf_arena_init_sure(&a);
    for (size_t n = 0; n < sizeof items; n++) {
        for (int k = 0; k < 2; k++)
            lists[k] = append_items(&a, lists[k], n, n + 1);
        struct wf_arena_mark mark = wf_arena_here(&a);
        append_items(&a, NULL, 0, 40);
        wf_arena_back(&a, mark);
    }
    assert_items(lists[0], sizeof items);
    assert_items(lists[1], sizeof items);
    assert_in_range(a.total, 0, 2 * sizeof items * 8 * sizeof(void *));
    wf_arena_free(&a);
}

static void appending_changes_no_other_list(void **state)
{
    struct wf_arena a;
    char other;

    (void)state;
    wf_arena_init_sure(&a);
    for (size_t n = 1; n < 80; n++) {
        char **list = append_items(&a, NULL, 0, n), **longer = append_items(&a, list, n, n + 1);
        char **branch = wf_arena_grow(&a, list, n, &other);
        char **shorter = wf_arena_grow(&a, longer, n - 1, &other);
        assert_items(longer, n + 1);
        assert_items(branch, n);
        assert_ptr_equal(branch[n], &other);
        assert_ptr_equal(shorter[n - 1], &other);

        char **foreign = wf_arena_alloc(&a, (n + 1) * sizeof *foreign);
        memcpy(foreign, longer, (n + 1) * sizeof *foreign);
        assert_items(wf_arena_grow(&a, foreign, n, &other), n);
        assert_items(foreign, n + 1);
    }
    wf_arena_free(&a);
}

static void a_freed_list_is_forgotten(void **state)
{
    enum { N = 20 };
    struct wf_arena a;

    (void)state;
    wf_arena_init_sure(&a);
    char **freed = append_items(&a, NULL, 0, N);
    wf_arena_reset(&a);
    char **reused = wf_arena_alloc(&a, 8192);
    assert_in_range(freed - reused, 0, 8192 / sizeof *reused - N - 1);
    freed[N] = NULL;
    assert_ptr_not_equal(append_items(&a, freed, N, N + 1), freed);
    assert_null(freed[N]);
    wf_arena_free(&a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(memory_is_aligned_and_apart),
        cmocka_unit_test(there_is_no_more_than_max),
        cmocka_unit_test(steps_are_taken_back),
        cmocka_unit_test(texts),
        cmocka_unit_test(lists_need_memory_in_proportion_to_their_length),
        cmocka_unit_test(appending_changes_no_other_list),
        cmocka_unit_test(a_freed_list_is_forgotten),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
