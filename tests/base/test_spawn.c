// SPDX-License-Identifier: Apache-2.0
#include "base/spawn.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

#include "check.h"

static bool is_set(void *flag)
{
    return *(bool *)flag;
}

static int run_shell(char *script, bool over, int *status)
{
    char sh[] = "/bin/sh", dash_c[] = "-c";
    pid_t pid = 0;
    assert_int_equal(
        wf_spawn(&pid, (char *[]){sh, dash_c, script, NULL}, environ, (int[]){-1, -1, -1}), 0);
    return wf_child_wait(pid, is_set, &over, status);
}

static void a_child_inherits_no_descriptor(void **state)
{
    char script[64];
    int status = -1, fd = fcntl(STDERR_FILENO, F_DUPFD, 100);
    (void)state;
    assert_true(fd >= 0);
    snprintf(script, sizeof script, "test -e /proc/self/fd/2 && test ! -e /proc/self/fd/%d", fd);
    assert_int_equal(run_shell(script, false, &status), 0);
    assert_int_equal(status, 0);
    close(fd);
}

static void a_child_inherits_no_blocked_signal(void **state)
{
    char script[] = "kill -TERM $$";
    sigset_t term, before;
    int status = 0;
    (void)state;
    sigemptyset(&term);
    sigaddset(&term, SIGTERM);
    pthread_sigmask(SIG_BLOCK, &term, &before);
    assert_int_equal(run_shell(script, false, &status), 0);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    assert_int_equal(WTERMSIG(status), SIGTERM);
}

static void a_late_child_is_killed(void **state)
{
    char script[] = "exec sleep 1000";
    int status = 0;
    (void)state;
    assert_int_equal(run_shell(script, true, &status), ETIMEDOUT);
    assert_int_equal(WTERMSIG(status), SIGKILL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_child_inherits_no_descriptor),
        cmocka_unit_test(a_child_inherits_no_blocked_signal),
        cmocka_unit_test(a_late_child_is_killed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
