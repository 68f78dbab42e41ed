// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <pthread.h>

#include "cluster/replication/io/bell.h"

enum { RINGS = 20000 };

struct door {
    uv_loop_t loop;
    struct wf_bell bell;
    atomic_uint rung;
    unsigned heard;
    bool stopped;
};

static void on_stopped(void *ctx)
{
    ((struct door *)ctx)->stopped = true;
}

static void count(void *ctx)
{
    ((struct door *)ctx)->heard++;
}

static void open_door(struct door *d, void (*heard)(void *ctx))
{
    *d = (struct door){0};
    assert_int_equal(uv_loop_init(&d->loop), 0);
    assert_int_equal(wf_bell_open(&d->bell, &d->loop, heard, d, NULL), WF_OK);
}

static void close_door(struct door *d)
{
    assert_true(d->stopped);
    wf_bell_close(&d->bell);
    assert_int_equal(uv_loop_close(&d->loop), 0);
}

static void rings_of_one_turn_are_heard_once_and_none_after_the_stop(void **state)
{
    struct door d;

    (void)state;
    open_door(&d, count);
    wf_bell_ring(&d.bell);
    wf_bell_ring(&d.bell);
    uv_run(&d.loop, UV_RUN_NOWAIT);
    uv_run(&d.loop, UV_RUN_NOWAIT);
    assert_int_equal(d.heard, 1);
    wf_bell_stop(&d.bell, on_stopped);
    wf_bell_ring(&d.bell);
    uv_run(&d.loop, UV_RUN_DEFAULT);
    assert_int_equal(d.heard, 1);
    close_door(&d);
}

static void stop_at_the_last(void *ctx)
{
    struct door *d = ctx;

    if (d->rung == 2 * RINGS)
        wf_bell_stop(&d->bell, on_stopped);
}

static void *ring(void *ctx)
{
    struct door *d = ctx;

    for (int i = 0; i < RINGS; i++) {
        d->rung++;
        wf_bell_ring(&d->bell);
    }
    return NULL;
}

// The loop would wait for ever if a ring were lost.
static void the_last_ring_of_many_threads_is_heard(void **state)
{
    struct door d;
    pthread_t threads[2];

    (void)state;
    open_door(&d, stop_at_the_last);
    for (int i = 0; i < 2; i++)
        assert_int_equal(pthread_create(&threads[i], NULL, ring, &d), 0);
    uv_run(&d.loop, UV_RUN_DEFAULT);
    for (int i = 0; i < 2; i++)
        pthread_join(threads[i], NULL);
    close_door(&d);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rings_of_one_turn_are_heard_once_and_none_after_the_stop),
        cmocka_unit_test(the_last_ring_of_many_threads_is_heard),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
