// SPDX-License-Identifier: Apache-2.0
#include "base/telemetry/stderr.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "base/limits.h"
#include "check.h"

enum { LINE = 1000, KEPT = WF_LOG_KEPT_BYTES / LINE };

static void a_reader_that_stands_still_stops_nobody(void **state)
{
    static char line[LINE], got[LINE];
    int ends[2], before = dup(STDERR_FILENO);
    unsigned long dropped = 0, put = 0, arrived = 0;
    (void)state;
    memset(line, 'x', LINE - 1);
    line[LINE - 1] = '\n';
    assert_int_equal(pipe(ends), 0);
    assert_true(fcntl(ends[1], F_SETPIPE_SZ, 4096) > 0 && wf_stderr_start());
    dup2(ends[1], STDERR_FILENO);
    for (; put < 2 * KEPT; put++)
        dropped += wf_stderr_put(line, LINE);
    // The reader goes on. The first line that has room again hears how many had none.
    fcntl(ends[0], F_SETFL, O_NONBLOCK);
    for (; dropped == 0; put++) {
        arrived += read(ends[0], got, LINE) == LINE;
        dropped = wf_stderr_put(line, LINE);
    }
    fcntl(ends[0], F_SETFL, 0);
    while (arrived < put - dropped && read(ends[0], got, LINE) == LINE)
        arrived++;
    dup2(before, STDERR_FILENO);
    assert_true(dropped >= KEPT / 2);
    assert_int_equal(arrived + dropped, put);
    assert_memory_equal(got, line, LINE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_reader_that_stands_still_stops_nobody)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
