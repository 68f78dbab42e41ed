// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "domain/pager/delivery/reply.h"

static void means(const char *text, int answer, int64_t number, bool code)
{
    struct wf_sms_reply r = wf_reply_parse(text);

    if (r.kind != WF_REPLY_ANSWER || (int)r.answer != answer || r.number != number ||
        r.code != code)
        fail_msg("\"%s\" was misunderstood", text);
}

static void b19_what_people_type(void **state)
{
    (void)state;
    means("ack198", WF__ANSWER__ACKNOWLEDGE, 198, false);
    means("1a", WF__ANSWER__ACKNOWLEDGE, 1, true);
    means("1 A ", WF__ANSWER__ACKNOWLEDGE, 1, true);
    means("'1c'", WF__ANSWER__RESOLVE, 1, true);
    means("\xe2\x80\x9c"
          "12e\xe2\x80\x9d",
          WF__ANSWER__ESCALATE, 12, true);
    means("Close 4", WF__ANSWER__RESOLVE, 4, false);
    means("ALT-4 ack", WF__ANSWER__ACKNOWLEDGE, 4, false);
    means("ACK.", WF__ANSWER__ACKNOWLEDGE, 0, false);
    assert_int_equal(wf_reply_parse("Stop").kind, WF_REPLY_STOP);
}

static void nothing_is_guessed(void **state)
{
    (void)state;
    static const char *const texts[] = {"",
                                        "4",
                                        "do not close 4",
                                        "ack close",
                                        "1 2 a",
                                        "0a",
                                        "cancel 4",
                                        "ack 99999999999999999999999",
                                        "acknowledgeacknowledgeacknowledge"};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        assert_int_equal(wf_reply_parse(texts[i]).kind, WF_REPLY_NONSENSE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(b19_what_people_type),
        cmocka_unit_test(nothing_is_guessed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
