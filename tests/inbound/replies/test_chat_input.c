// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "check.h"
#include "domain/pager/delivery/chat_command.h"
#include "inbound/replies/chat_input.h"
#include "inbound/replies/slash.h"

static struct wf_arena arena;
static struct wf_chat_input in;

// JSON with ' for ".
static char *json(const char *text)
{
    char *copy = wf_arena_text(&arena, text);
    for (char *p = copy; (p = strchr(p, '\''));)
        *p = '"';
    return copy;
}

static struct wf_bytes json_bytes(const char *text)
{
    return (struct wf_bytes){(const uint8_t *)json(text), strlen(text)};
}

static int read_from(Wf__Channel chat, const char *text)
{
    return wf_chat_input_read(&in, &arena, chat, json(text), NULL);
}

static void typed(const char *text)
{
    const char *payload = wf_arena_printf(
        &arena, "{'command':'/watchfire','user_id':'U1','trigger_id':'1','text':'%s'}", text);
    assert_int_equal(read_from(WF__CHANNEL__SLACK, payload), WF_OK);
}

static const char *value(const char *name)
{
    return wf_chat_value(in.command.values, in.command.n_values, name);
}

static void a_status_update_needs_its_kind_and_a_colon(void **state)
{
    (void)state;
    typed("update INC-4 Identified next 30m anyway:  Down: see <@U2|ada>");
    assert_string_equal(value("kind"), "Identified");
    assert_string_equal(value("next"), "30m");
    assert_string_equal(value("anyway"), "yes");
    assert_string_equal(value("body"), "Down: see @ada");
    const char *const drafts[] = {"severity 2", "Investigating errors: more soon", "next 30m: x",
                                  "progress next: x", "resolved"};
    for (size_t i = 0; i < sizeof drafts / sizeof *drafts; i++) {
        typed(wf_arena_printf(&arena, "update %s", drafts[i]));
        assert_string_equal(value("kind"), "");
        assert_string_equal(value("body"), drafts[i]);
    }
    typed("updates progress: x");
    assert_int_equal(in.command.n_values, 0);
}

static void slacks_markup_becomes_text(void **state)
{
    (void)state;
    assert_string_equal(
        wf_slack_text(&arena,
                      "<!here> <#C1|ops> <http://a.example|a.example> <https://b.example|the "
                      "graph> <https://c.example/?a&amp;b> <@U1|ada> &lt;b&gt; <"),
        "@here #ops a.example the graph (https://b.example) https://c.example/?a&b <@U1|ada> <b> "
        "<");
}

static const char *form_id(const char *view, const char *trigger, const char *title)
{
    const char *payload = wf_arena_printf(
        &arena,
        "{'type':'view_submission','trigger_id':'%s','user':{'id':'U1'},'view':{'id':'%s',"
        "'callback_id':'declare','state':{'values':{'title':{'value':{'value':'%s'}},"
        "'services':{'value':{'selected_options':[{'value':'a'},{'value':'b'}]}}}}}}",
        trigger, view, title);
    assert_int_equal(read_from(WF__CHANNEL__SLACK, payload), WF_OK);
    assert_int_equal(in.command.n_values, 3);
    return in.command.id;
}

static void a_form_that_is_submitted_again_has_the_same_id(void **state)
{
    (void)state;
    const char *first = form_id("V1", "1", "Down");
    assert_string_equal(form_id("V1", "2", "Down"), first);
    assert_string_not_equal(form_id("V1", "1", "Slow"), first);
    assert_string_not_equal(form_id("V2", "1", "Down"), first);
}

static void buttons_are_answers_or_commands(void **state)
{
    (void)state;
    assert_int_equal(read_from(WF__CHANNEL__SLACK, "{'actions':[{'name':'ack','value':'T'}]}"),
                     WF_OK);
    assert_true(in.source == WF_CHAT_ALERT_BUTTON && !in.ignores_response);
    assert_int_equal(read_from(WF__CHANNEL__SLACK, "{'actions':[{'action_id':'resolve'}]}"), WF_OK);
    assert_true(in.answer == WF__ANSWER__RESOLVE && in.ignores_response);
    assert_int_equal(read_from(WF__CHANNEL__MATTERMOST,
                               "{'user_name':'ada','trigger_id':'1','context':{'command':"
                               "'offer INC-1 ic','selected_option':'bob','value':'P'}}"),
                     WF_OK);
    assert_string_equal(in.command.text, "offer INC-1 ic bob");
    assert_string_equal(in.command_in_proof, "offer INC-1 ic");
    assert_int_equal(read_from(WF__CHANNEL__SLACK,
                               "{'trigger_id':'1','actions':[{'action_id':'x','value':'a'}]}"),
                     WF_INVALID_ARGUMENT);
}

static void a_post_is_quoted_only_in_its_own_channel(void **state)
{
    struct wf_bytes post = json_bytes(
        "{'channel_id':'c1','user_id':'u1','create_at':1341040500000,'message':'It is back'}");
    Wf__ChatCommand *c = &in.command;
    const char *link;
    (void)state;
    typed("note INC-1 https://chat.example/t/pl/abcdefghijklmnopqrstuvwxyz and more");
    assert_null(wf_linked_post(&arena, c, &link));
    typed("note INC-1 https://chat.example/t/pl/abcdefghijklmnopqrstuvwxyz");
    assert_string_equal(wf_linked_post(&arena, c, &link), "abcdefghijklmnopqrstuvwxyz");
    c->channel_id = "c2";
    assert_null(wf_post_author(&arena, c, post));
    c->channel_id = "c1";
    assert_string_equal(wf_post_author(&arena, c, post), "u1");
    wf_quote_post(&arena, c, "LINK", post, json_bytes("{'username':'ada'}"));
    assert_string_equal(wf_mentions_replace(&arena, value("text"), NULL, NULL),
                        "@ada wrote in Mattermost at 07:15 UTC: It is back\n\nLINK");
}

static void a_form_gives_its_subject_people_and_times(void **state)
{
    (void)state;
    assert_int_equal(
        read_from(
            WF__CHANNEL__SLACK,
            "{'type':'view_submission','user':{'id':'U1'},'view':{'id':'V1','callback_id':'cover',"
            "'private_metadata':'ops "
            "home','state':{'values':{'person':{'value':{'selected_user':'U2'}},"
            "'from':{'value':{'selected_date_time':1800000000}},'until':{'value':{'selected_date_"
            "time':null}}}}}}"),
        WF_OK);
    assert_string_equal(in.command.text, "cover ops");
    assert_true(in.from_home);
    assert_string_equal(value("person"), "<@U2>");
    assert_string_equal(value("from"), "1800000000");
    assert_string_equal(value("until"), "");
}

static void only_the_home_tab_is_a_command_among_events(void **state)
{
    (void)state;
    read_from(
        WF__CHANNEL__SLACK,
        "{'type':'event_callback','event':{'type':'app_home_opened','tab':'home','user':'U1'}}");
    assert_int_equal(in.source, WF_CHAT_HOME);
    assert_string_equal(in.command.member, "U1");
    read_from(WF__CHANNEL__SLACK, "{'type':'event_callback','event':{'type':'app_home_opened','tab'"
                                  ":'messages','user':'U1'}}");
    assert_int_equal(in.source, WF_CHAT_EVENT);
}

static void several_mentions_stay_separate_words(void **state)
{
    (void)state;
    typed("page <@U2|cy><@U3|di>\u00a0<@U4> <@U5|ed>, the replica is gone");
    assert_string_equal(in.command.text,
                        "page <@U2|cy> <@U3|di> <@U4> <@U5|ed>, the replica is gone");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_form_gives_its_subject_people_and_times),
        cmocka_unit_test(only_the_home_tab_is_a_command_among_events),
        cmocka_unit_test(a_status_update_needs_its_kind_and_a_colon),
        cmocka_unit_test(slacks_markup_becomes_text),
        cmocka_unit_test(several_mentions_stay_separate_words),
        cmocka_unit_test(a_form_that_is_submitted_again_has_the_same_id),
        cmocka_unit_test(buttons_are_answers_or_commands),
        cmocka_unit_test(a_post_is_quoted_only_in_its_own_channel),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
