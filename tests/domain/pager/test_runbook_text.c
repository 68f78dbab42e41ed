// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "domain/pager/runbook_text.h"

static void front_matter_is_hidden_and_prose_is_not(void **state)
{
    static const char *const hidden[] = {"---\ntitle: Disk\ntags:\n  - a\n- b\n\n# c\n---\n\nText",
                                         "+++\ntitle = 'Disk'\n[menu]\n+++\nText",
                                         "--- \nweight: 2\n...\nText"};
    static const char *const kept[] = {"---\nNote: careful\nCall Sam first\n---\nText",
                                       "---\n# Steps\n- one\n---\nText",
                                       "---\ntitle: Disk\nText",
                                       "---\ntitle: Disk\n---",
                                       "Text\n---\na: b\n---\nText",
                                       "---\n",
                                       ""};

    (void)state;
    for (size_t i = 0; i < sizeof hidden / sizeof *hidden; i++)
        assert_string_equal(wf_runbook_content(hidden[i]), "Text");
    for (size_t i = 0; i < sizeof kept / sizeof *kept; i++)
        assert_string_equal(wf_runbook_content(kept[i]), kept[i]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(front_matter_is_hidden_and_prose_is_not),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
