// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/spool_queue.h"

#include "check.h"
#include "proto/command.h"

enum { BATCH = 20 };

static struct wf_spool_queue queue;

static struct wf_ask *add(int request_case, const void *request)
{
    struct wf_command c;

    wf_command_by_node(&c, "fra", "", request_case, request);
    struct wf_ask *ask = wf_ask_command(&c, wf_ask_free, NULL);
    wf_spool_queue_add(&queue, ask);
    return ask;
}

static struct wf_ask *alerts(uint8_t sender, size_t n)
{
    Wf__IntakeItem item = WF__INTAKE_ITEM__INIT, *items[BATCH];
    Wf__IntakeCommand intake = WF__INTAKE_COMMAND__INIT;

    for (size_t i = 0; i < n; i++)
        items[i] = &item;
    intake.key_hash = (ProtobufCBinaryData){1, &sender};
    intake.items = items;
    intake.n_items = n;
    return add(WF__COMMAND__REQUEST_INTAKE, &intake);
}

static void next_is(struct wf_ask *ask)
{
    assert_ptr_equal(wf_spool_queue_next(&queue), ask);
    wf_ask_free(ask);
}

static void answers_and_single_alerts_pass_only_other_senders([[maybe_unused]] void **state)
{
    const Wf__AnswerCommand ack = WF__ANSWER_COMMAND__INIT;
    struct wf_ask *batch = alerts(1, BATCH), *resolve = alerts(1, 1), *single = alerts(2, 1);
    struct wf_ask *answer = add(WF__COMMAND__REQUEST_ANSWER, &ack);

    next_is(single);
    next_is(answer);
    next_is(batch);
    next_is(resolve);
    assert_null(wf_spool_queue_next(&queue));
}

static void a_stream_of_single_alerts_does_not_starve_a_batch([[maybe_unused]] void **state)
{
    struct wf_ask *batch = alerts(1, BATCH), *single = alerts(2, 1), *next;

    for (int i = 0; (next = wf_spool_queue_next(&queue)) != batch; i++) {
        assert_true(i < 1000);
        wf_ask_free(next);
        single = alerts(2, 1);
    }
    wf_ask_free(batch);
    next_is(single);
    assert_true(wf_spool_queue_is_empty(&queue));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(answers_and_single_alerts_pass_only_other_senders),
        cmocka_unit_test(a_stream_of_single_alerts_does_not_starve_a_batch),
    };
    wf_spool_queue_init(&queue);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_spool_queue_free(&queue);
    return failed;
}
