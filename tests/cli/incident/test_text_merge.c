// SPDX-License-Identifier: Apache-2.0
// The merge of two people's changes. tests/web/test_postmortem_merge.mjs checks the console's.
#include "check.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "cli/incident/text_merge.h"

static void changes_of_different_paragraphs_are_both_kept(void **state)
{
    static const char *const cases[][4] = {
        // base, mine, theirs, merged
        {"A\n\nB\n\nC", "A1\n\nB\n\nC", "A\n\nB\n\nC2", "A1\n\nB\n\nC2"},
        {"- A\n- B", "- A1\n- B", "- A\n- B2", "- A1\n- B2"},
        {"A", "A\n\nMine", "A\n\nTheirs", "A\n\nTheirs\n\nMine"},
        {"A\n\nB", "A\n\nB\n\nMine", "A\n\nB2", "A\n\nB2\n\nMine"},
        {"A\n\nB\n\nC", "A\n\nC", "A\n\nB\n\nC2", "A\n\nC2"},
        {"A\n\nB\n\nC", "A1\n\nB\n\nC1", "A1\n\nB2\n\nC", "A1\n\nB2\n\nC1"},
        {"T\n=======\n\nB", "T1\n=======\n\nB", "T\n=======\n\nB2", "T1\n=======\n\nB2"},
        {"", "Mine", "Theirs", "Theirs\n\nMine"},
    };

    (void)state;
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *merged = wf_text_merge(cases[i][0], cases[i][1], cases[i][2]);
        assert_string_equal(merged, cases[i][3]);
        assert_false(wf_text_has_conflict(merged));
    }
}

static void a_conflict_has_both_texts(void **state)
{
    g_autofree char *merged = wf_text_merge("A\n\nB", "A1\n\nB1", "A\n\nB2");

    (void)state;
    assert_string_equal(merged,
                        "A1\n\n<<<<<<< your text\nB1\n=======\nB2\n>>>>>>> saved by someone else");
    assert_true(wf_text_has_conflict(merged));
}

static void without_diff3_nothing_is_lost(void **state)
{
    g_autofree char *path = g_strdup(getenv("PATH"));

    (void)state;
    setenv("PATH", "/nonexistent", 1);
    g_autofree char *merged = wf_text_merge("A\n\nB", "A1\n\nB", "A\n\nB2");
    setenv("PATH", path, 1);
    assert_true(wf_text_has_conflict(merged) && strstr(merged, "A1") && strstr(merged, "B2"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(changes_of_different_paragraphs_are_both_kept),
        cmocka_unit_test(a_conflict_has_both_texts),
        cmocka_unit_test(without_diff3_nothing_is_lost),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
