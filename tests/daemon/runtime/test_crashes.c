// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/crashes.h"

#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "check.h"
#include "daemon/runtime/node_dir.h"
#include "daemon/runtime/parking.h"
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

// The signal names process 1 as its sender.
static void *watchdog(void *nothing)
{
    siginfo_t info = {.si_signo = SIGABRT, .si_code = SI_QUEUE};
    info.si_pid = 1;
    assert_int_equal(syscall(SYS_rt_tgsigqueueinfo, getpid(), gettid(), SIGABRT, &info), 0);
    usleep(1); // a sanitizer may hold it back until here
    return nothing;
}

// Starts a node that ends so in an entry. Returns the minutes that it was parked before; 60: for good.
static unsigned parked_minutes(const char *dir, void *(*end)(void *))
{
    struct wf_parking p = {0};
    unsigned looks = 0;
    sigaction(SIGABRT, &(struct sigaction){.sa_handler = survive}, NULL);
    wf_parking_open(&p, dir, 6);
    while (p.parked && looks < 60 * 120 && !wf_parking_is_over(&p))
        looks++;
    wf_crashes_applying(7);
    if (!p.parked)
        end(NULL);
    wf_parking_close(&p);
    return looks / 120;
}

static void a_node_that_only_hung_tries_again(void **state)
{
    struct testcert_dir d = testcert_new();
    (void)state;
    testcert_file(&d, "crashes", "");
    assert_int_equal(parked_minutes(d.path, watchdog), 0);
    assert_int_equal(parked_minutes(d.path, watchdog), 0);
    assert_int_equal(parked_minutes(d.path, crash), 10);
    assert_int_equal(parked_minutes(d.path, crash), 0);
    assert_int_equal(parked_minutes(d.path, crash), 10);
    assert_int_equal(parked_minutes(d.path, crash), 0);
    assert_int_equal(parked_minutes(d.path, crash), 60);
    testcert_remove(&d);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_entry_is_blamed_only_for_its_thread_and_in_its_log),
        cmocka_unit_test(a_node_that_only_hung_tries_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
