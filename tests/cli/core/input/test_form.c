// SPDX-License-Identifier: Apache-2.0
// Short forms: what is shown can be typed, and mistakes are named.
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/input/form.h"
#include "watchfire/v1/alert.pb-c.h"
#include "watchfire/v1/policy.pb-c.h"

#define STEP (&wf__policy_step__descriptor)
#define RULE (&wf__contact_rule__descriptor)

// The text as it is shown after it was read, or the error.
static const char *again(const ProtobufCMessageDescriptor *type, const char *text)
{
    static struct wf_err err;
    ProtobufCMessage *msg = protobuf_c_message_unpack(type, NULL, 0, (const uint8_t *)"");
    struct wf_buf shown;
    wf_buf_init(&shown, 200);
    if (wf_cli_form_read(msg, text, &err) == WF_OK) {
        wf_cli_form_write(&shown, msg);
        snprintf(err.msg, sizeof err.msg, "%.*s", (int)shown.len, (const char *)shown.data);
    }
    wf_buf_free(&shown);
    protobuf_c_message_free_unpacked(msg, NULL);
    return err.msg;
}

static void what_is_shown_can_be_typed(void **state)
{
    (void)state;
    const char *all = "schedule:ops,team:db,owner:db,ada,bo 90s round-robin everybody";
    assert_string_equal(again(STEP, all), all);
    assert_string_equal(again(STEP, " user:ada, schedule:ops  120 "), "schedule:ops,ada 2h");
    assert_string_equal(again(STEP, "ada"), "ada");
    assert_string_equal(again(STEP, "manager:db"), "owner:db");
    assert_string_equal(again(RULE, "high 5"), "high 5m");
    assert_string_equal(again(STEP, "ada , bo 1 h 30 min everybody"), "ada,bo 90m everybody");
    assert_string_equal(again(RULE, "high 0 min"), "high");
    assert_string_equal(again(RULE, "low"), "low");
    assert_string_equal(again(&wf__label__descriptor, "q=a=b,c"), "q=a=b,c");
}

static void mistakes_are_named(void **state)
{
    (void)state;
    assert_non_null(strstr(again(STEP, "ada bo"), "\"bo\" is not a valid step"));
    assert_non_null(strstr(again(STEP, "ada 5m 6m"), "\"6m\" is not a valid step"));
    assert_non_null(strstr(again(STEP, "ada 5x"), "\"5x\" is not a time"));
    assert_non_null(strstr(again(STEP, "group:db"), "\"group:db\" is not one of"));
    assert_non_null(strstr(again(STEP, "team:"), "is not one of"));
    assert_non_null(strstr(again(STEP, "ada,"), "is not one of"));
    assert_non_null(strstr(again(STEP, ""), "is not one of"));
    assert_non_null(strstr(again(RULE, "5m"), "is not one of: high, low"));
    assert_non_null(strstr(again(&wf__label__descriptor, "q"), "is not NAME=VALUE"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_shown_can_be_typed),
        cmocka_unit_test(mistakes_are_named),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
