// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/checkpoint.h"

#include <stdio.h>
#include <sys/stat.h>

#include "check.h"

static void tick(struct wf_state *s, int times)
{
    for (int i = 0; i < times; i++) {
        struct wf_bytes command = wf_state_tick(s), result;
        struct wf_state_batch batch = {
            .index = wf_state_applied(s) + 1, .term = 1, .time = 1, .commands = &command, .n = 1};
        assert_int_equal(wf_state_apply(s, &batch, &result, NULL), WF_OK);
    }
}

// Looks once, and returns whether that made a checkpoint.
static bool look(struct wf_checkpoint *c, struct wf_state *s)
{
    c->done_ms = uv_now(c->loop); // time is never the reason
    wf_checkpoint_look(c, s);
    bool began = c->running;
    uv_run(c->loop, UV_RUN_DEFAULT);
    return began;
}

static off_t wal_size(const struct wf_checkpoint *c)
{
    struct stat st;
    assert_int_equal(stat(c->wal, &st), 0);
    return st.st_size;
}

static void short_commands_that_write_many_pages_do_not_fill_the_wal(void **state)
{
    char dir[] = "/tmp/watchfire-checkpoint-XXXXXX", clean[64];
    struct wf_metrics *metrics = wf_metrics_new();
    struct wf_checkpoint c;
    struct wf_state *s;
    uv_loop_t loop;
    (void)state;
    assert_non_null(mkdtemp(dir));
    assert_int_equal(wf_state_open(&s, dir, NULL), WF_OK);
    assert_int_equal(uv_loop_init(&loop), 0);
    wf_checkpoint_init(&c, &loop, dir, metrics);

    tick(s, 10);
    assert_false(look(&c, s));
    tick(s, 1100);
    assert_true(look(&c, s));
    off_t size = wal_size(&c);
    tick(s, 100);
    assert_false(look(&c, s));
    assert_int_equal(wal_size(&c), size); // it is used again from its start

    assert_int_equal(uv_loop_close(&loop), 0);
    wf_state_close(s);
    wf_metrics_free(metrics);
    snprintf(clean, sizeof clean, "rm -r %s", dir);
    assert_int_equal(system(clean), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(short_commands_that_write_many_pages_do_not_fill_the_wal),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
