// SPDX-License-Identifier: Apache-2.0
#include "base/assert.h"

#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/telemetry/stderr.h"
#include "check.h"

// Requires that a process with this stderr aborts.
static void fail_into(int fd)
{
    int status;
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
        signal(SIGABRT, SIG_DFL);
        alarm(60);
        dup2(fd, STDERR_FILENO);
        wf_stderr_start();
        WF_ASSERT(fd < 0);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT);
}

static void its_line_names_the_file_without_a_path(void **state)
{
    char line[400] = "";
    int ends[2];
    (void)state;
    assert_int_equal(pipe(ends), 0);
    fail_into(ends[1]);
    assert_true(read(ends[0], line, sizeof line - 1) > 0);
    assert_non_null(strstr(line, "assertion failed: fd < 0\" at=test_assert.c:"));
}

static void it_ends_the_process_although_stderr_blocks(void **state)
{
    int ends[2];
    (void)state;
    assert_int_equal(pipe2(ends, O_NONBLOCK), 0);
    while (write(ends[1], "x", 1) == 1)
        continue;
    fcntl(ends[1], F_SETFL, 0);
    fail_into(ends[1]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(its_line_names_the_file_without_a_path),
        cmocka_unit_test(it_ends_the_process_although_stderr_blocks),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
