// SPDX-License-Identifier: Apache-2.0
#include "daemon/crashes.h"

#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#include "check.h"
#include "daemon/node_dir.h"
#include "testcert.h"

static void survive(int number)
{
    (void)number;
}

static void *crash(void *nothing)
{
    raise(SIGABRT);
    return nothing;
}

static struct wf_crashes start(const char *path)
{
    sigaction(SIGABRT, &(struct sigaction){.sa_handler = survive}, NULL);
    return wf_crashes_open(path);
}

static void an_entry_is_blamed_only_for_its_thread_and_in_its_log(void **state)
{
    struct testcert_dir d = testcert_new();
    struct wf_node_dir dir;
    struct wf_err err;
    pthread_t other;
    char path[WF_DIR_PATH_MAX];
    (void)state;
    snprintf(path, sizeof path, "%s", testcert_file(&d, "crashes", ""));
    start(path);
    wf_crashes_applying(7);
    assert_int_equal(pthread_create(&other, NULL, crash, NULL), 0);
    pthread_join(other, NULL);
    assert_int_equal(start(path).at_index, 0);
    crash(NULL);
    assert_int_equal(start(path).at_index, 1);

    assert_int_equal(wf_node_dir_open(&dir, d.path, &err), WF_OK); // as a restore does
    assert_int_equal(start(path).at_index, 0);
    wf_node_dir_close(&dir);
    rmdir(dir.state);
    rmdir(dir.images);
    testcert_remove(&d);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_entry_is_blamed_only_for_its_thread_and_in_its_log),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
