// SPDX-License-Identifier: Apache-2.0
// A shell script plays the parser process.
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <glib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "documents/parser/process.h"

// The script uses a little CPU time each second, as on a busy machine, and responds after the usual deadline.
static void a_slowed_process_gets_more_time(void **state)
{
    unsigned cpu_ms = wf_document_limits(WF_DOCUMENT_MARKDOWN).cpu_ms;
    g_autofree char *script = g_strdup_printf("#!/bin/sh\n"
                                              "printf '\\%03zo\\0\\0\\0%%s' '%s' >&0\n"
                                              "for second in $(seq %u); do sleep 1; done\n"
                                              "printf '\\2\\0\\0\\0ok' >&0\n"
                                              "exec cat\n",
                                              strlen(WF_PARSER_CONFINED), WF_PARSER_CONFINED,
                                              (WF_PARSER_GRACE_MS + 2 * cpu_ms) / 1000 + 1);
    g_autofree char *path = NULL;
    WF_SCOPED_BUF(response, 16);

    (void)state;
    close(g_file_open_tmp(NULL, &path, NULL));
    assert_true(g_file_set_contents(path, script, -1, NULL));
    assert_int_equal(chmod(path, S_IRWXU), 0);
    struct wf_parser p = {.kind = WF_DOCUMENT_MARKDOWN, .program = path};
    enum wf_parse_outcome outcome =
        wf_parser_ask(&p, (struct wf_bytes){(const uint8_t *)"a", 1}, &response);
    wf_parser_close(&p);
    unlink(path);
    assert_int_equal(outcome, WF_PARSE_OK);
    assert_string_equal(wf_buf_text(&response), "ok");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_slowed_process_gets_more_time)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
