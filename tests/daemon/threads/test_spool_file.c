// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/spool_file.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "check.h"

static char path[64], found[100];
static _Atomic unsigned wakes;

static void each(void *ctx, struct wf_bytes record)
{
    (void)ctx;
    strncat(found, (const char *)record.data, record.len);
}

static void woken(void *ctx)
{
    (void)ctx;
    wakes++;
}

static struct wf_spool_file *open_with(const char *records)
{
    *found = 0;
    struct wf_spool_file *f = wf_spool_file_open(path, each, woken, NULL);
    assert_string_equal(found, records);
    return f;
}

// True if the record is synced.
static bool add(struct wf_spool_file *f, const char *text)
{
    unsigned before = wakes;
    uint64_t n = wf_spool_file_add(f, (struct wf_bytes){(const uint8_t *)text, strlen(text)});
    while (wakes == before)
        usleep(100);
    return wf_spool_file_synced(f) == n;
}

static void records_outlive_damage_and_failures_until_they_are_cleared(void **state)
{
    (void)state;
    struct rlimit usual;
    int fd = mkstemp(strcpy(path, "/tmp/wf-spool-XXXXXX"));
    struct wf_spool_file *f = open_with("");
    assert_true(add(f, "a") && add(f, "b") && add(f, "c") && add(f, "a torn one"));
    wf_spool_file_close(f);
    assert_int_equal(pwrite(fd, "x", 1, 25) + pwrite(fd, "x", 1, 55), 2);
    f = open_with("ac");
    signal(SIGXFSZ, SIG_IGN);
    getrlimit(RLIMIT_FSIZE, &usual);
    setrlimit(RLIMIT_FSIZE, &(struct rlimit){1, usual.rlim_max});
    bool synced = add(f, "d");
    setrlimit(RLIMIT_FSIZE, &usual);
    assert_true(!synced && add(f, "e"));
    wf_spool_file_close(f);
    f = open_with("acde");
    wf_spool_file_clear(f);
    add(f, "f");
    wf_spool_file_close(f);
    wf_spool_file_close(open_with("f"));
    close(fd);
    unlink(path);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(records_outlive_damage_and_failures_until_they_are_cleared),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
