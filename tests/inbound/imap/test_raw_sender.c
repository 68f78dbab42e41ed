// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "check.h"
#include "inbound/imap/mime.h"

static void the_sender_is_found_without_the_parser(void **state)
{
    static const char *const cases[][2] = {
        {"From: ups@a.test\r\n\r\n", "ups@a.test"},
        {"To: b@b.test\r\nfrom:\r\n UPS@A.test (Power)\r\nCc: <c@c.test>\r\n", "ups@a.test"},
        {"From: \"<ups@a.test>\" (<ups@a.test>)\n\t<news@b.test>\n", "news@b.test"},
        {"From: ups@a.test <news@b.test>\n", "news@b.test"},
        {"Subject: \xff\n From: ups@a.test\nFrom: N\xe9ws <news@b.test>\n", "news@b.test"},
        {"From: root\nTo: <ups@a.test>\n", ""},
        {"Subject: x\r\n\r\nFrom: ups@a.test\r\n", ""},
        {"", ""},
    };
    struct wf_arena a;
    (void)state;
    wf_arena_init_sure(&a);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct wf_bytes raw = {(const uint8_t *)cases[i][0], strlen(cases[i][0])};
        assert_string_equal(wf_mime_raw_sender(&a, raw), cases[i][1]);
    }
    wf_arena_free(&a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_sender_is_found_without_the_parser)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
