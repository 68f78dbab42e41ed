// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "check.h"
#include "inbound/replies/slash.h"

#define FORM                                                                                       \
    "token=abc&channel_id=C1&channel_name=inc-a&user_id=U7&user_name=ada&command=%2Fwatchfire"     \
    "&text=page+db+a+%26lt%3B+b+%26amp%3Blt%3B"

static struct wf_arena arena;

static void each_chat_names_its_people_in_its_way(void **state)
{
    Wf__ChatCommand c = WF__CHAT_COMMAND__INIT, again = c;
    (void)state;
    assert_int_equal(wf_slash_read(&c, &arena, WF__CHANNEL__SLACK, FORM "&trigger_id=1", NULL),
                     WF_OK);
    assert_string_equal(c.member, "U7");
    assert_string_equal(c.text, "page db a < b &lt;");
    assert_string_equal(c.channel_name, "inc-a");
    assert_int_equal(
        wf_slash_read(&again, &arena, WF__CHANNEL__MATTERMOST, FORM "&trigger_id=2", NULL), WF_OK);
    assert_string_equal(again.member, "@ada");
    assert_string_equal(again.text, "page db a &lt; b &amp;lt;");
    assert_string_not_equal(c.id, again.id);
}

static void what_could_be_replayed_is_no_command(void **state)
{
    Wf__ChatCommand c = WF__CHAT_COMMAND__INIT;
    (void)state;
    assert_int_equal(wf_slash_read(&c, &arena, WF__CHANNEL__SLACK, FORM, NULL),
                     WF_INVALID_ARGUMENT);
}

static void only_the_whole_token_counts(void **state)
{
    (void)state;
    assert_true(wf_slash_has_token(&arena, FORM, "abc"));
    assert_false(wf_slash_has_token(&arena, FORM, "ab"));
    assert_false(wf_slash_has_token(&arena, FORM, "abcd"));
    assert_false(wf_slash_has_token(&arena, "token=abc%00d", "abc"));
    assert_false(wf_slash_has_token(&arena, "token=", ""));
}

static void an_answer_is_text(void **state)
{
    WF_SCOPED_BUF(out, 1000);
    (void)state;
    wf_slash_answer(&out, WF__CHANNEL__SLACK, "```<!channel>\n\"\\\033[2J\xe2\x80\xae", false,
                    NULL);
    assert_string_equal(wf_buf_text(&out), "{\"response_type\":\"ephemeral\",\"text\":\"```\\n"
                                           "'''&lt;!channel&gt;\\n\\\"\\\\ [2J \\n```\"}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_chat_names_its_people_in_its_way),
        cmocka_unit_test(what_could_be_replayed_is_no_command),
        cmocka_unit_test(only_the_whole_token_counts),
        cmocka_unit_test(an_answer_is_text),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
