// SPDX-License-Identifier: Apache-2.0
// A program that is tied to the node ends with it, and so do its children.
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "delivery/notify/program.h"

static char sh[] = "/bin/sh", dash_c[] = "-c", path[] = "PATH=/usr/bin:/bin";
static char *env[] = {path, NULL};

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

// Kills this process as soon as the program has made the file.
static bool die_at(void *file)
{
    if (access(file, F_OK) == 0)
        raise(SIGKILL);
    return false;
}

static void a_tied_program_ends_as_any_other(void **state)
{
    char script[] = "exit 3";
    (void)state;
    struct wf_dispatch_end end =
        wf_exec_run_tied((char *[]){sh, dash_c, script, NULL}, env, never, NULL);
    assert_null(end.failure);
    assert_int_equal(end.status, 3);
}

static void a_tied_program_and_its_child_die_with_the_node(void **state)
{
    char dir[] = "/tmp/watchfire-program-XXXXXX", file[64];
    char script[] = "sleep 30 & : >\"$0\"; exec sleep 30";
    int status, killed = 0;
    (void)state;
    assert_non_null(mkdtemp(dir));
    snprintf(file, sizeof file, "%s/begun", dir);
    assert_int_equal(prctl(PR_SET_CHILD_SUBREAPER, 1), 0);
    if (fork() == 0) {
        (void)wf_exec_run_tied((char *[]){sh, dash_c, script, file, NULL}, env, die_at, file);
        _exit(0);
    }
    while (wait(&status) > 0)
        killed += WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL;
    unlink(file);
    rmdir(dir);
    assert_int_equal(killed, 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_tied_program_ends_as_any_other),
        cmocka_unit_test(a_tied_program_and_its_child_die_with_the_node),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
