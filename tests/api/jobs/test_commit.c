// SPDX-License-Identifier: Apache-2.0
// A job's command reaches the cluster or else the spool, and its callback runs exactly once.
#include "api/jobs/commit.h"

#include "api/core/visit.h"
#include "base/limits/intake.h"
#include "check.h"
#include "world.h"

enum { SENDER = 7 };

static unsigned calls, results, spooled;

static void done(void *ctx, const Wf__Result *result, struct wf_arena *arena)
{
    (void)arena;
    assert_int_equal(*(int *)ctx, 42);
    calls++;
    results += result != NULL;
}

static void press(struct world *w)
{
    Wf__AnswerCommand answer = WF__ANSWER_COMMAND__INIT;
    static int ctx;
    ctx = 42;
    calls = results = spooled = 0;
    answer.page = 1;
    answer.answer = WF__ANSWER__ACKNOWLEDGE;
    wf_commit_or_spool(w->api, &(struct wf_commit){WF__COMMAND__REQUEST_ANSWER, &answer, NULL,
                                                   SENDER, done, &ctx, sizeof ctx});
    ctx = 0;
}

static void the_worker_is_busy_until_the_result_arrives(void **state)
{
    struct world *w = world_new();
    (void)state;
    press(w);
    assert_int_equal(calls, 0);
    assert_false(wf_api_idle(w->api));
    world_turn(w);
    assert_int_equal(calls, 1);
    assert_int_equal(results, 1);
    assert_true(wf_api_idle(w->api));
    world_free(w);
}

static void a_full_port_fails_at_once(void **state)
{
    struct world *w = world_new();
    (void)state;
    world_fill(w, true);
    press(w);
    assert_int_equal(calls, 1);
    assert_int_equal(results, 0);
    world_fill(w, false);
    assert_true(wf_api_idle(w->api));
    world_free(w);
}

static void a_sender_has_only_its_share_of_the_reserve(void **state)
{
    struct world *w = world_new();
    (void)state;
    w->disk_low = true;
    press(w);
    world_turn(w);
    assert_int_equal(results, 1);
    for (size_t bytes = WF_VISIT_RESERVE; bytes > 0;)
        if (!wf_visits_reserve(w->api->visits, WF_RESERVE_ANSWERS, SENDER, bytes))
            bytes /= 2;
    press(w);
    world_turn(w);
    assert_int_equal(calls, 1);
    assert_int_equal(results, 0);
    world_free(w);
}

static void take(void *ctx, struct wf_ask *ask)
{
    (void)ctx;
    spooled++;
    wf_ask_set_result(ask, (struct wf_bytes){0});
    wf_hub_answer(ask);
}

static void no_wakeup(void *ctx)
{
    (void)ctx;
}

static void the_spool_takes_what_the_cluster_fails(void **state)
{
    struct world *w = world_new();
    struct wf_hub hub;
    struct wf_port spool;
    (void)state;
    assert_int_equal(wf_hub_init(&hub, 1, no_wakeup, NULL), WF_OK);
    hub.take = take;
    assert_int_equal(wf_port_open(&spool, &hub, no_wakeup, NULL), WF_OK);
    w->failing = "NO_LEADER";
    w->failing_code = WF_UNAVAILABLE;
    press(w);
    w->api->o.spool = &spool; // only now, because the world has no degraded mode to ask first
    world_turn(w);
    assert_int_equal(calls, 0);
    wf_port_send(&spool);
    wf_hub_receive(&hub);
    wf_hub_send(&hub);
    wf_port_receive(&spool);
    assert_int_equal(spooled, 1);
    assert_int_equal(calls, 1);
    assert_int_equal(results, 1);
    w->api->o.spool = NULL;
    wf_port_close(&spool);
    wf_hub_destroy(&hub);
    world_free(w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_worker_is_busy_until_the_result_arrives),
        cmocka_unit_test(a_full_port_fails_at_once),
        cmocka_unit_test(a_sender_has_only_its_share_of_the_reserve),
        cmocka_unit_test(the_spool_takes_what_the_cluster_fails),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
