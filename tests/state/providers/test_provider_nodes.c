// SPDX-License-Identifier: Apache-2.0
// Which node sends through a modem, and what happens when none can.
#include "paging_rig.h"

#include "state/core/machine.h"

static void use_modem(const char *nodes)
{
    steps(STEP("sam", 86400));
    contact("sam", "SMS", "");
    contact("sam", "NTFY", AFTER(7200));
    ok("ada", "update_provider",
       "'provider':{'name':'sms','vendor':'VENDOR_GAMMU','nodes':[%s]},"
       "'update_mask':'vendor,nodes,sender'",
       nodes);
}

static void mark_down(const char *node)
{
    ok(NULL, "liveness", "'members':[{'name':'%s','health':'MEMBER_HEALTH_DOWN'}]", node);
}

static void a_second_modem_takes_over(void **state)
{
    (void)state;
    use_modem("'iad','syd'");
    mark_down("iad");
    fire("a");
    assert_string_equal(got("0 sam SMS ALT-1")->way, "syd sms");
}

static void the_next_contact_method_does_not_wait_for_a_node_that_is_down(void **state)
{
    (void)state;
    use_modem("'syd'");
    mark_down("syd");
    fire("a");
    got("0 sam NTFY ALT-1");
    assert_string_equal(got("0 sam SMS ALT-1")->way, "syd sms");
}

static void a_modem_whose_node_has_left_is_skipped_and_can_be_disabled(void **state)
{
    (void)state;
    use_modem("'syd'");
    wf_db_run(&rig.w.s->db, "DELETE FROM members WHERE name = 'syd'", "");
    fire("a");
    got("0 sam NTFY ALT-1");
    assert_int_equal(recorded("no provider is left"), 1);
    ok("ada", "update_provider",
       "'provider':{'name':'sms','disabled':true},'update_mask':'disabled'");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_second_modem_takes_over),
        PAGING_TEST(the_next_contact_method_does_not_wait_for_a_node_that_is_down),
        PAGING_TEST(a_modem_whose_node_has_left_is_skipped_and_can_be_disabled),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
