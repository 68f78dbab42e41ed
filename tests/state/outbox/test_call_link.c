// SPDX-License-Identifier: Apache-2.0
// Whoever answers a phone call gets its link quietly, unless another contact method has one.
#include "paging_rig.h"

#include <string.h>

#define LOW    "{'urgency':'URGENCY_LOW'}"
#define CALLED "sam NTFY You were called for ALT-1: down"

// Returns the page of the call. The push has these rules.
static unsigned sam_is_called(const char *push_rules)
{
    contact("sam", "VOICE", "");
    contact("sam", "NTFY", push_rules);
    steps(STEP("sam", 3600));
    fire("a");
    return got("0 sam VOICE ALT-1")->page;
}

static void press(unsigned page, Wf__Answer answer)
{
    ok(NULL, "answer", "'page':%u,'answer':%d", page, answer);
}

static void a_key_press_brings_a_link_that_answers_the_call(void **state)
{
    (void)state;
    press(sam_is_called(LOW), WF__ANSWER__ACKNOWLEDGE);
    until(10);
    press(got("1 " CALLED)->page, WF__ANSWER__RESOLVE);
    assert_string_equal(alert(1)->resolved_by, "sam");
    until(100);
}

static const char *picked_up(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "voice") == 0 ? "DELIVERED" : "SENT";
}

static void picking_up_is_enough_and_a_key_adds_no_second_link(void **state)
{
    (void)state;
    rig.outcome = picked_up;
    unsigned call = sam_is_called(LOW);
    until(10);
    got("1 " CALLED);
    press(call, WF__ANSWER__ACKNOWLEDGE);
    until(100);
}

static void a_call_that_nobody_answers_brings_none(void **state)
{
    (void)state;
    sam_is_called(LOW);
    act("sam", "acknowledge", 1);
    until(100);
    assert_null(next_message());
}

static void a_page_on_another_method_has_the_link_already(void **state)
{
    (void)state;
    contact("sam", "VOICE", "");
    contact("sam", "SMS", "");
    contact("sam", "NTFY", LOW);
    steps(STEP("sam", 3600));
    fire("a");
    unsigned call = got("0 sam VOICE ALT-1")->page;
    got("0 sam SMS ALT-1");
    press(call, WF__ANSWER__ACKNOWLEDGE);
    until(100);
}

static void a_delayed_rule_that_never_fired_has_no_link(void **state)
{
    (void)state;
    contact("sam", "VOICE", "");
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("sam", "NTFY", AFTER(300)));
    steps(STEP("sam", 3600));
    fire("a");
    press(got("0 sam VOICE ALT-1")->page, WF__ANSWER__ACKNOWLEDGE);
    until(400);
    got("1 " CALLED);
}

static void resolving_in_the_call_needs_no_link(void **state)
{
    (void)state;
    press(sam_is_called(LOW), WF__ANSWER__RESOLVE);
    until(100);
    assert_null(next_message());
}

static void the_second_call_for_an_alert_repeats_no_link(void **state)
{
    (void)state;
    press(sam_is_called(LOW), WF__ANSWER__ACKNOWLEDGE);
    until(1810); // the acknowledgement has expired
    got("1 " CALLED);
    press(got("1800 sam VOICE ALT-1")->page, WF__ANSWER__ACKNOWLEDGE);
    until(1900);
}

static void the_link_ends_with_its_own_contact_method(void **state)
{
    (void)state;
    contact("sam", "VOICE", "");
    int push = contact("sam", "NTFY", LOW);
    steps(STEP("sam", 3600));
    fire("a");
    press(got("0 sam VOICE ALT-1")->page, WF__ANSWER__ACKNOWLEDGE);
    until(10);
    unsigned link = got("1 " CALLED)->page;
    ok("sam", "delete_contact", "'contact_id':'con-%d'", push);
    assert_int_equal(ask(NULL, "answer", "'page':%u,'answer':%d", link, WF__ANSWER__RESOLVE),
                     WF_FAILED_PRECONDITION);
}

static int open_at_schema_7(void **state)
{
    int newest = world_schema;

    world_schema = 7;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

static void before_the_migration_no_link_follows(void **state)
{
    (void)state;
    press(sam_is_called(LOW), WF__ANSWER__ACKNOWLEDGE);
    until(100);
    assert_null(next_message());
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_key_press_brings_a_link_that_answers_the_call),
        PAGING_TEST(picking_up_is_enough_and_a_key_adds_no_second_link),
        PAGING_TEST(a_call_that_nobody_answers_brings_none),
        PAGING_TEST(a_page_on_another_method_has_the_link_already),
        PAGING_TEST(a_delayed_rule_that_never_fired_has_no_link),
        PAGING_TEST(resolving_in_the_call_needs_no_link),
        PAGING_TEST(the_second_call_for_an_alert_repeats_no_link),
        PAGING_TEST(the_link_ends_with_its_own_contact_method),
        cmocka_unit_test_setup_teardown(before_the_migration_no_link_follows, open_at_schema_7,
                                        rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
