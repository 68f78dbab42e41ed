// SPDX-License-Identifier: Apache-2.0
// A command that is refused twice keeps its first refusal.
#include "world.h"

#include "state/core/refuse.h"

static void refuse_field(struct wf_op *op)
{
    wf_refuse_field(op, WF_WHY_REQUIRED, "title", 0, "title is missing");
}

static void refuse_command(struct wf_op *op)
{
    wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_INCIDENT, "there is no such incident");
}

static void assert_first_stays(void (*first)(struct wf_op *), void (*second)(struct wf_op *),
                               enum wf_code code, const char *message)
{
    struct world w;

    world_open(&w);
    struct wf_op op = {.s = w.s,
                       .arena = &w.s->arena,
                       .within = "",
                       .result = WF__RESULT__INIT,
                       .detail = WF__ERROR_DETAIL__INIT};
    first(&op);
    second(&op);
    assert_int_equal(op.result.code, code);
    assert_int_equal(op.result.n_messages, 1);
    assert_string_equal(op.result.messages[0], message);
    world_close(&w);
}

static void the_first_refusal_stays(void **state)
{
    (void)state;
    assert_first_stays(refuse_field, refuse_command, WF_INVALID_ARGUMENT, "title is missing");
    assert_first_stays(refuse_command, refuse_field, WF_NOT_FOUND, "there is no such incident");
    assert_first_stays(refuse_command, refuse_command, WF_NOT_FOUND, "there is no such incident");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_first_refusal_stays)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
