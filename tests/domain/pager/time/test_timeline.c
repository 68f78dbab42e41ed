// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/timeline.h"

#include "check.h"

enum { ADA = 1, CHRIS = 2, SAM = 4 };

// Steps as pairs of a time and who is on call.
static void fill(struct wf_timeline *t, size_t n, const int (*steps)[2])
{
    *t = (struct wf_timeline){0};
    for (size_t i = 0; i < n; i++)
        wf_timeline_set(t, steps[i][0], (wf_people)steps[i][1]);
}
#define FILL(t, ...)                                                                               \
    fill(t, sizeof((const int[][2]){__VA_ARGS__}) / sizeof(int[2]), (const int[][2]){__VA_ARGS__})

static void is(const struct wf_timeline *t, const char *expected)
{
    static const char names[] = "-acbs"; // by the set as a number
    char text[64] = "";

    for (int at = 0; at < 20; at++) {
        const struct wf_step *s = wf_timeline_at(t, at);
        text[at] = names[s ? (int)s->who : 0];
    }
    assert_string_equal(text, expected);
    for (size_t i = 1; i < t->n; i++)
        assert_true(t->steps[i - 1].at < t->steps[i].at);
}

static void steps_follow_each_other(void **state)
{
    struct wf_timeline t;

    (void)state;
    FILL(&t, {2, ADA}, {5, CHRIS}, {5, 0}, {7, 0}, {9, SAM}, {12, ADA}, {12, SAM});
    is(&t, "--aaa----sssssssssss");
    assert_int_equal(t.n, 3); // what changes nothing is no step
    expect_abort(wf_timeline_set(&t, 8, ADA));
    wf_timeline_free(&t);
}

static void layers_stack(void **state)
{
    struct wf_timeline below, above, out = {0};

    (void)state;
    FILL(&below, {2, ADA}, {10, 0}, {15, ADA});
    FILL(&above, {0, 0}, {5, CHRIS}, {12, 0});
    wf_timeline_stack(&out, &below, &above, WF_REPLACES);
    is(&out, "--aaaccccccc---aaaaa");
    wf_timeline_free(&out);
    wf_timeline_stack(&out, &below, &above, WF_JOINS);
    is(&out, "--aaabbbbbcc---aaaaa");
    wf_timeline_free(&out);
    wf_timeline_stack(&out, &below, &above, WF_WITHIN);
    is(&out, "-----aaaaa----------");
    wf_timeline_free(&out);
    wf_timeline_free(&below);
    wf_timeline_free(&above);
}

static void an_override_counts_in_exactly_its_hours(void **state)
{
    struct wf_timeline t;

    (void)state;
    FILL(&t, {2, ADA}, {10, 0});
    wf_timeline_override(&t, 0, 4, ADA, CHRIS); // only where ada was
    is(&t, "--ccaaaaaa----------");
    wf_timeline_override(&t, 8, 12, 0, CHRIS);
    is(&t, "--ccaaaabbcc--------");
    wf_timeline_override(&t, 7, 9, ADA, 0);
    is(&t, "--ccaaa-cbcc--------");
    wf_timeline_override(&t, 15, 18, CHRIS, SAM); // chris is not there
    is(&t, "--ccaaa-cbcc--------");
    wf_timeline_keep(&t, CHRIS);
    is(&t, "--cc----cccc--------");
    wf_timeline_free(&t);
    wf_timeline_override(&t, 3, 5, 0, SAM);
    is(&t, "---ss---------------");
    wf_timeline_free(&t);
}

static void gaps(void **state)
{
    struct wf_timeline t;
    wf_unix_ms from = 0, until;

    (void)state;
    FILL(&t, {2, ADA}, {5, 0}, {7, CHRIS}, {12, 0});
    assert_true(wf_timeline_gap(&t, 20, &from, &until));
    assert_true(from == 0 && until == 2);
    from = until;
    assert_true(wf_timeline_gap(&t, 20, &from, &until));
    assert_true(from == 5 && until == 7);
    from = 6; // in the middle of it
    assert_true(wf_timeline_gap(&t, 20, &from, &until));
    assert_true(from == 6 && until == 7);
    from = until;
    assert_true(wf_timeline_gap(&t, 20, &from, &until));
    assert_true(from == 12 && until == 20);
    from = until;
    assert_false(wf_timeline_gap(&t, 20, &from, &until));
    from = 8;
    assert_false(wf_timeline_gap(&t, 11, &from, &until));
    wf_timeline_free(&t);
    from = 3;
    assert_true(wf_timeline_gap(&t, 20, &from, &until)); // nobody ever
    assert_true(from == 3 && until == 20);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(steps_follow_each_other),
        cmocka_unit_test(layers_stack),
        cmocka_unit_test(an_override_counts_in_exactly_its_hours),
        cmocka_unit_test(gaps),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
