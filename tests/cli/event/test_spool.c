// SPDX-License-Identifier: Apache-2.0
// The spool keeps its order and its bound, also with many writers.
#include "check.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/event/spool.h"
#include "testcert.h"

static struct testcert_dir dir;
static struct wf_spool spool;

static int set_up(void **state)
{
    (void)state;
    dir = testcert_new();
    return wf_spool_open(&spool, dir.path, NULL);
}

static int tear_down(void **state)
{
    (void)state;
    wf_spool_close(&spool);
    testcert_remove(&dir);
    return 0;
}

static char event_at(size_t i)
{
    struct wf_buf text;
    wf_buf_init(&text, 100);
    assert_int_equal(wf_spool_read(&spool, i, &text, NULL), WF_OK);
    char c = (char)text.data[0];
    wf_buf_free(&text);
    return c;
}

static void a_full_spool_takes_more_when_one_has_left(void **state)
{
    (void)state;
    struct stat st;
    assert_int_equal(wf_spool_add(&spool, "a", 2, NULL), WF_OK);
    assert_int_equal(wf_spool_add(&spool, "b", 2, NULL), WF_OK);
    assert_int_equal(wf_spool_add(&spool, "c", 2, NULL), WF_RESOURCE_EXHAUSTED);
    assert_int_equal(wf_spool_list(&spool, NULL), WF_OK);
    assert_int_equal(wf_spool_remove(&spool, 0, true, NULL), WF_OK);
    assert_int_equal(wf_spool_add(&spool, "d", 2, NULL), WF_OK);
    assert_int_equal(wf_spool_list(&spool, NULL), WF_OK);
    assert_int_equal(spool.n, 2);
    assert_int_equal(event_at(0), 'b');
    assert_int_equal(event_at(1), 'd');
    assert_int_equal(fstatat(spool.fd, "refused", &st, 0), 0);
    assert_int_equal(st.st_mode & 0777, 0600); // it holds a routing key
}

static void many_add_and_one_sends(void **state)
{
    (void)state;
    assert_true(wf_spool_claim(&spool));
    for (int i = 0; i < 4; i++) {
        if (fork() != 0)
            continue;
        struct wf_spool own;
        bool ok = wf_spool_open(&own, dir.path, NULL) == WF_OK && !wf_spool_claim(&own);
        for (int k = 0; k < 10; k++)
            ok = ok && wf_spool_add(&own, "e", 100, NULL) == WF_OK;
        _exit(!ok);
    }
    for (int status; wait(&status) > 0;)
        assert_int_equal(status, 0);
    assert_int_equal(wf_spool_list(&spool, NULL), WF_OK);
    assert_int_equal(spool.n, 40);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_full_spool_takes_more_when_one_has_left, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(many_add_and_one_sends, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
