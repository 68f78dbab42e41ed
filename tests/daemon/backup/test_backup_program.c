// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_program.h"

#include <stdio.h>
#include <string.h>

#include "check.h"

static char path[] = "/tmp/wf-program-XXXXXX";

static int run(const char *program, int64_t ms, struct wf_err *err)
{
    return wf_backup_program_run(program, path, "a name", ms, err);
}

static void it_gets_the_file_and_its_name(void **state)
{
    struct wf_err err;
    (void)state;
    assert_int_equal(
        run("test \"$(cat)\" = content && test \"$WATCHFIRE_BACKUP\" = 'a name'", 60000, &err),
        WF_OK);
}

static void anything_but_0_is_a_failure(void **state)
{
    struct wf_err err;
    (void)state;
    assert_int_equal(run("exit 3", 60000, &err), WF_UNAVAILABLE);
    assert_non_null(strstr(err.msg, "exit code 3"));
    assert_int_equal(run("kill -9 $$", 60000, &err), WF_UNAVAILABLE);
    assert_non_null(strstr(err.msg, "signal 9"));
    assert_int_equal(run("watchfire-has-no-such-program 2>/dev/null", 60000, &err), WF_UNAVAILABLE);
}

// With its children: the pipe closes only when all of them are gone.
static void one_that_hangs_is_ended(void **state)
{
    struct wf_err err;
    int ends[2];
    char program[100], byte;
    (void)state;
    assert_int_equal(pipe(ends), 0);
    snprintf(program, sizeof program, "exec 3>/proc/$PPID/fd/%d; sleep 1000 & sleep 1000", ends[1]);
    assert_int_equal(run(program, 500, &err), WF_DEADLINE_EXCEEDED);
    close(ends[1]);
    assert_int_equal(read(ends[0], &byte, 1), 0);
    close(ends[0]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_gets_the_file_and_its_name),
        cmocka_unit_test(anything_but_0_is_a_failure),
        cmocka_unit_test(one_that_hangs_is_ended),
    };
    int fd = mkstemp(path);
    if (fd < 0 || write(fd, "content", 7) != 7)
        return 1;
    close(fd);
    int rc = cmocka_run_group_tests(tests, NULL, NULL);
    unlink(path);
    return rc;
}
