// SPDX-License-Identifier: Apache-2.0
#include "base/telemetry/recent_log.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

static void only_known_fields_keep_their_values(void **state)
{
    WF_SCOPED_BUF(out, WF_RECENT_LOG_BYTES + 1);
    (void)state;
    wf_recent_log_add(WF_LOG_WARN, "T", "failed",
                      (const char *const[]){"page", "7", "why", "+15551230100", "new", "x", NULL});
    wf_recent_log_add(WF_LOG_WARN, "T", "lost",
                      (const char *const[]){"why", "reset", "peer", "iad-1", NULL});
    wf_recent_log_add(WF_LOG_DEBUG, "T", "noise", (const char *const[]){NULL});
    wf_recent_log_read(&out);
    assert_string_equal(wf_buf_text(&out),
                        "time=T level=warn msg=failed page=7 why=(omitted) new=(omitted)\n"
                        "time=T level=warn msg=lost why=reset peer=iad-1\n");
}

static void a_full_buffer_drops_the_oldest_whole_lines(void **state)
{
    WF_SCOPED_BUF(out, WF_RECENT_LOG_BYTES + 1);
    (void)state;
    for (int i = 0; i <= 30000; i++)
        wf_recent_log_add(WF_LOG_INFO, "T", "m", (const char *const[]){"index", wf_log_i(i), NULL});
    wf_recent_log_read(&out);
    assert_in_range(out.len, WF_RECENT_LOG_BYTES / 3, WF_RECENT_LOG_BYTES);
    assert_memory_equal(out.data, "time=T ", 7);
    assert_null(strstr(wf_buf_text(&out), "index=0\n"));
    assert_non_null(strstr(wf_buf_text(&out), "index=30000\n"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_known_fields_keep_their_values),
        cmocka_unit_test(a_full_buffer_drops_the_oldest_whole_lines),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
