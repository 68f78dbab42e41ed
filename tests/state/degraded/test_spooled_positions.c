// SPDX-License-Identifier: Apache-2.0
// Which positions from a spool count in a cluster that has kept working.
#include "paging_rig.h"
#include "proto/time.h"
#include "state/core/machine.h"

#define AT_S(s) ((long long)rig.began + (s)*1000LL)

static long long next_id = 10000000000;

static void merge_item(int at, const char *content)
{
    ok(NULL, "spool",
       "'items':[{'id':%lld,'at_ms':%lld,'region':'syd','good_at':'18446744073709551615',%s}]",
       ++next_id, AT_S(at), content);
}

// The node's alert is in a step that began then, and lasts 600 s. more: further fields.
static void merge_position(int step, int began, const char *more)
{
    merge_item(began, wf_arena_printf(
                          &rig.w.s->arena,
                          "'positions':[{'alert':1,'step':%d,'began_ms':%lld,'ends_ms':%lld%s}]",
                          step, AT_S(began), AT_S(began + 600), more));
}

static void expect_position(unsigned step, int ends)
{
    assert_int_equal(alert(1)->step, step);
    assert_int_equal(wf_timestamp_ms(alert(1)->escalates_at), AT_S(ends));
}

static void page_sam(void)
{
    contact("sam", "NTFY", AFTER(0));
    contact("tia", "NTFY", AFTER(3000));
    contact("chris", "NTFY", AFTER(3000));
    steps(STEP("sam", 600) "," STEP("tia", 600) "," STEP("chris", 600));
    fire("a");
    got("0 sam NTFY ALT-1");
    until(300);
}

static void a_step_that_has_reached_somebody_moves_the_alert(void **state)
{
    (void)state;
    page_sam();
    merge_position(2, 120, ",'reached':true");
    expect_position(2, 720);
}

static void failures_of_a_node_without_network_do_not(void **state)
{
    (void)state;
    page_sam();
    merge_position(2, 120, "");
    merge_position(3, 240, "");
    expect_position(1, 600);
}

static void a_node_that_is_behind_changes_nothing(void **state)
{
    (void)state;
    page_sam();
    until(700);
    merge_position(1, 200, ",'reached':true");
    merge_position(2, 650, ",'reached':true");
    expect_position(2, 1200);
}

static void an_acknowledgement_stands(void **state)
{
    (void)state;
    page_sam();
    act("sam", "acknowledge", 1);
    merge_position(2, 120, ",'reached':true");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
}

static void so_does_a_restart_that_the_node_has_missed(void **state)
{
    (void)state;
    page_sam();
    act("sam", "acknowledge", 1);
    act("sam", "unacknowledge", 1);
    got("300 sam NTFY ALT-1");
    until(400);
    merge_position(3, 350, ",'reached':true");
    expect_position(1, 900);
}

static void and_a_reassignment(void **state)
{
    (void)state;
    page_sam();
    ok("sam", "reassign_alert", "'alert_id':'ALT-1','targets':['chris']");
    merge_position(3, 240, ",'reached':true");
    expect_position(1, 600);
}

static void impossible_positions_change_nothing(void **state)
{
    (void)state;
    page_sam();
    merge_item(200, "'positions':[{},{'alert':7,'step':2,'began_ms':5},"
                    "{'alert':1,'step':2,'began_ms':-1,'reached':true},"
                    "{'alert':1,'step':2,'began_ms':9,'ends_ms':8,'reached':true}]");
    expect_position(1, 600);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_step_that_has_reached_somebody_moves_the_alert),
        PAGING_TEST(failures_of_a_node_without_network_do_not),
        PAGING_TEST(a_node_that_is_behind_changes_nothing),
        PAGING_TEST(an_acknowledgement_stands),
        PAGING_TEST(so_does_a_restart_that_the_node_has_missed),
        PAGING_TEST(and_a_reassignment),
        PAGING_TEST(impossible_positions_change_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
