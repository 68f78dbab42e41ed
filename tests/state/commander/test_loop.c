// SPDX-License-Identifier: Apache-2.0
// The commander's loop.
#include "paging_rig.h"

#include <string.h>

#include "base/version.h"

#define ONE  "'incident_id':'INC-1'"
#define HOUR 3600

static const Wf__GetPromptResponse *look(void)
{
    Wf__GetPromptRequest q = WF__GET_PROMPT_REQUEST__INIT;
    Google__Protobuf__Timestamp now;

    wf_timestamp_init(&now, rig.w.now);
    q.incident_id = INC;
    q.at = &now;
    return query(&rig.w, &q.base);
}

// At that time this is asked; "": nothing.
static void asked(int64_t s, const char *text)
{
    until(s);
    const Wf__Prompt *p = look()->prompt;
    assert_string_equal(p ? p->text : "", text);
}

static void begin(void)
{
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
}

static void six_questions_come_in_turn_and_each_answer_is_an_event(void **state)
{
    static const char *const questions[] = {
        "Does anybody need support?", "Does anybody need a break or sleep?",
        "Are customers informed?",    "Do we understand the whole impact?",
        "Is it time for a sitrep?",   "Does everybody have what they need?"};

    (void)state;
    begin();
    assert_true(wf_timestamp_ms(look()->next->asked_at) == rig.began + 300000);
    for (int i = 0; i < 7; i++) {
        uint64_t events = count_events(&rig.w);
        asked(300 * (i + 1) - 1, "");
        asked(300 * (i + 1), questions[i % 6]);
        ok("ricardo", "answer_prompt", ONE ",'kind':%d,'answer':'yes'", i % 6 + 1);
        assert_int_equal(count_events(&rig.w), events + 1);
        assert_string_equal(newest_event(&rig.w)->prompt->question, questions[i % 6]);
    }
    assert_int_equal(recorded("Ricardo answered \"Are customers informed?\": yes"), 1);
}

static void a_question_waits_and_comes_again_after_later(void **state)
{
    (void)state;
    begin();
    asked(2000, "Does anybody need support?");
    ok("ricardo", "answer_prompt", ONE ",'later':true");
    assert_true(newest_event(&rig.w)->prompt->later);
    asked(2299, "");
    asked(2300, "Does anybody need support?");
}

static void only_the_commander_answers_and_only_what_is_asked(void **state)
{
    (void)state;
    begin();
    ask("sam", "answer_prompt", ONE ",'answer':'no'");
    refused(&rig.w, "NOT_COMMANDER", "Ricardo commands");
    ask("ricardo", "answer_prompt", ONE);
    refused(&rig.w, "REQUIRED", "answer");
    ask("ricardo", "answer_prompt", ONE ",'answer':'no','command_epoch':2");
    refused(&rig.w, "STALE_EPOCH", "");
    ok("ricardo", "answer_prompt", ONE ",'kind':1,'answer':'no'");
    for (int kind = 1; kind <= 8; kind++) {
        if (kind == 2)
            continue;
        ask("ricardo", "answer_prompt", ONE ",'kind':%d,'answer':'no'", kind);
        refused(&rig.w, "NO_PROMPT", "not open");
    }
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    assert_true(!look()->prompt && !look()->next);
    ask("ricardo", "answer_prompt", ONE ",'answer':'no'");
    refused(&rig.w, "INCIDENT_RESOLVED", "");
}

static void a_sitrep_that_is_due_goes_first_until_it_is_posted(void **state)
{
    (void)state;
    begin();
    asked(HOUR - 241, "Does anybody need support?");
    asked(HOUR - 240, "Sitrep 1 is due in 4 min");
    ok("ricardo", "answer_prompt", ONE ",'kind':1,'answer':'it was being typed'");
    ok("ricardo", "answer_prompt", ONE ",'later':true");
    asked(HOUR + 59, "");
    asked(HOUR + 600, "Sitrep 1 is 10 min overdue");
    assert_int_equal(sitrep(&rig.w, "ricardo", "x"), WF_OK);
    asked(HOUR + 600, "Does anybody need a break or sleep?");
}

static void a_long_command_is_asked_to_hand_over(void **state)
{
    (void)state;
    begin();
    ok("ricardo", "set_loop", ONE ",'off':true");
    ok("ricardo", "post_sitrep",
       ONE ",'what_is_broken':'a','impact':'b','being_done':'c','who':'d','next_due_in':'86400s'");
    asked(8 * HOUR - 1201, "");
    asked(8 * HOUR - 1200, "In command for 7 h 40 min: hand over?");
    ok("ricardo", "answer_prompt", ONE ",'answer':'I am fine'");
    asked(9 * HOUR - 1201, "");
    asked(9 * HOUR, "In command for 9 h: hand over?");
    assert_int_equal(offer(&rig.w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "chris"), WF_OK);
    asked(9 * HOUR, "");
    assert_int_equal(accept_role(&rig.w, "chris", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    asked(16 * HOUR, "");
    asked(17 * HOUR, "In command for 8 h: hand over?");
}

static void the_interval_is_set(void **state)
{
    (void)state;
    begin();
    ask("ricardo", "set_loop", ONE ",'interval':'59s'");
    refused(&rig.w, "OUT_OF_RANGE", "interval");
    ask("ricardo", "set_loop", ONE);
    refused(&rig.w, "NOTHING_TO_CHANGE", "");
    ask("sam", "set_loop", ONE ",'off':true");
    refused(&rig.w, "NOT_COMMANDER", "");
    ok("ricardo", "set_loop", ONE ",'interval':'60s'");
    asked(60, "Does anybody need support?");
}

static void said(const char *begin)
{
    const struct message *m = next_message();

    assert_non_null(m);
    assert_memory_equal(m->line, begin, strlen(begin));
}

static void before_schema_9_the_channel_is_told_each_prompt_once(void **state)
{
    world_schema = 8;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    ok("ada", "create_provider",
       "'provider':{'name':'slack','channel':'CHANNEL_SLACK','incident_channels':['#a']}");
    begin();
    until(400);
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','title':'Still down'}");
    until(1000);
    ok("ricardo", "answer_prompt", ONE ",'answer':'no'");
    until(3400);
    said("0 #a New: ");
    said("1 #a @all: Ricardo is now");
    said("300 #a To Ricardo: Does anybody need support? (/watchfire answer INC-1 TEXT");
    said("400 #a Ricardo updated INC-1: title: Still down");
    said("1300 #a To Ricardo: Does anybody need a break");
    said("3360 #a To Ricardo: Sitrep 1 is due in 4 min");
    rig_close(state);
}

static void only_an_incident_with_groups_is_asked_about_them(void **state)
{
    (void)state;
    begin();
    asked(300, "Does anybody need support?");
    ok("ricardo", "offer_role", ONE ",'role':2,'group':'database','to':'sam'");
    asked(301, "Does a group need support?");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(six_questions_come_in_turn_and_each_answer_is_an_event),
        PAGING_TEST(a_question_waits_and_comes_again_after_later),
        PAGING_TEST(only_the_commander_answers_and_only_what_is_asked),
        PAGING_TEST(a_sitrep_that_is_due_goes_first_until_it_is_posted),
        PAGING_TEST(a_long_command_is_asked_to_hand_over),
        PAGING_TEST(the_interval_is_set),
        PAGING_TEST(only_an_incident_with_groups_is_asked_about_them),
        cmocka_unit_test(before_schema_9_the_channel_is_told_each_prompt_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
