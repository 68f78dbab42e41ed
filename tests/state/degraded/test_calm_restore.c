// SPDX-License-Identifier: Apache-2.0
// Overdue work after a restore or downtime.
#include <string.h>

#include "state/status_page/site_rig.h"
#include "state/degraded/lost_time.h"

static void begin_escalation(void)
{
    contact("sam", "NTFY", AFTER(0));
    contact("tia", "NTFY", AFTER(0));
    contact("ricardo", "NTFY", AFTER(0));
    steps(STEP("sam", 100) "," STEP("tia", 100) "," STEP("ricardo", 9000));
    fire("a");
    got("0 sam NTFY ALT-1");
}

static void an_overdue_escalation_pages_one_step_and_waits(void **state)
{
    (void)state;
    begin_escalation();
    stall_until(1000);
    until(1200);
    assert_non_null(strstr(next_message()->line, "tia"));
    got("1100 ricardo NTFY ALT-1");
}

static void a_short_delay_shifts_no_later_step(void **state)
{
    (void)state;
    begin_escalation();
    stall_until(108);
    until(300);
    assert_non_null(strstr(next_message()->line, "tia"));
    got("200 ricardo NTFY ALT-1");
}

static const char *not_reached(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return "UNREACHABLE";
}

static void queue_updates_and_restore(void)
{
    rig.sends_outbound = true;
    rig.outcome = not_reached;
    POST(1, "INVESTIGATING", "We are looking into it.", "");
    POST(1, "UPDATE", "We have found the cause.", "");
    POST(1, "UPDATE", "We are deploying a fix.", "");
    TURN(1, "RESOLVED");
    until(3);
    while (next_message())
        continue;
    rig.outcome = NULL;
    assert_int_equal(wf_state_lose_time(rig.w.s, 2, NULL), WF_OK);
    stall_until(1000);
    until(1100);
    recorded("ALT-");
    recorded("INC-");
}

static void assert_one_labelled_message(void)
{
    const struct message *m = next_message();

    assert_non_null(m);
    assert_non_null(strstr(m->way, "repeat"));
    got("nothing");
}

static void a_subscriber_gets_only_the_newest_queued_update(void **state)
{
    (void)state;
    open_to_subscribers();
    ADD("a@x.example", "");
    queue_updates_and_restore();
    assert_one_labelled_message();
}

static void a_stakeholder_gets_only_the_newest_queued_update(void **state)
{
    (void)state;
    ok("sam", "create_stakeholder", "'stakeholder':{'name':'staff','emails':['a@x.example']}");
    open_to_subscribers();
    queue_updates_and_restore();
    assert_one_labelled_message();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_overdue_escalation_pages_one_step_and_waits),
        PAGING_TEST(a_short_delay_shifts_no_later_step),
        PAGING_TEST(a_subscriber_gets_only_the_newest_queued_update),
        PAGING_TEST(a_stakeholder_gets_only_the_newest_queued_update),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
