// SPDX-License-Identifier: Apache-2.0
// People whom a cut-off node has paged hear at the merge that the alert needed nobody.
#include <string.h>

#include "gasp_rig.h"
#include "state/paging.h"

static struct node *const syd = &nodes[SYD];

// The nodes of the rig share one state, and syd copies it ten seconds after a change. So the tests act at
// second 98, just before the step that pages tia.
static void cut_off_syd_until_the_second_step(void)
{
    int64_t push =
        wf_db_int(&rig.w.s->db, 0, "SELECT min(id) FROM contacts WHERE user = 'tia'", "");
    ok("tia", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'", (int)push);
    heal();
    syd->quorum = false;
    syd->cut = true;
    syd->survivors = 1;
    run(98);
    while (next_message())
        continue;
}

static void reconnect_syd(void)
{
    syd->cut = false;
    heal();
    run(140);
}

static void assert_told(const char *words)
{
    const struct message *m = next_message();
    assert_non_null(m);
    if (!strstr(m->line, "tia NTFY") || !strstr(m->line, words))
        fail_msg("%s", m->line);
}

static void ghost_page(const char *verb)
{
    fire("a");
    cut_off_syd_until_the_second_step();
    ok("sam", verb, "'alert_id':'ALT-1'");
    run(105);
    gasped(103, SYD, "tia");
}

static void the_person_hears_that_the_alert_was_resolved(void **state)
{
    (void)state;
    ghost_page("resolve_alert");
    reconnect_syd();
    assert_told("ALT-1 was resolved by sam at");
}

static void the_person_hears_that_the_alert_was_acknowledged(void **state)
{
    (void)state;
    ghost_page("acknowledge_alert");
    reconnect_syd();
    assert_told("ALT-1 was acknowledged by sam at");
}

static void two_alerts_give_one_notice(void **state)
{
    (void)state;
    fire("a");
    fire("b");
    heal();
    run(70); // past the rate limit of the first step
    cut_off_syd_until_the_second_step();
    act("sam", "resolve", 1);
    act("sam", "resolve", 2);
    run(105);
    gasped(103, SYD, "tia");
    reconnect_syd();
    assert_told("ALT-1 was resolved by sam at");
    const Wf__Delivery *d;
    assert_int_equal(
        wf_state_delivery(rig.w.r,
                          (uint64_t)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM pages", ""), &d,
                          NULL),
        WF_OK);
    assert_int_equal(d->page->facts->number, 1);
    assert_string_equal(d->page->facts->user, "sam");
}

static void a_page_that_never_left_gives_no_notice(void **state)
{
    (void)state;
    syd->mute = true;
    fire("a");
    cut_off_syd_until_the_second_step();
    act("sam", "resolve", 1);
    run(105);
    reconnect_syd();
    assert_true(recorded("was not reached") > 0);
    got("nothing");
}

static void an_alert_that_pages_again_gives_no_notice(void **state)
{
    (void)state;
    fire("a");
    cut_off_syd_until_the_second_step();
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'60s'");
    run(105);
    gasped(103, SYD, "tia");
    syd->dead = true;
    run(170);
    while (next_message())
        continue;
    syd->dead = syd->cut = false;
    heal();
    run(190);
    got("nothing");
}

static int set_up_schema_7(void **state)
{
    world_schema = WF_SCHEMA_7;
    int rc = set_up(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void schema_7_sends_no_notice(void **state)
{
    (void)state;
    ghost_page("resolve_alert");
    reconnect_syd();
    got("nothing");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(the_person_hears_that_the_alert_was_resolved),
        CASE(the_person_hears_that_the_alert_was_acknowledged),
        CASE(two_alerts_give_one_notice),
        CASE(a_page_that_never_left_gives_no_notice),
        CASE(an_alert_that_pages_again_gives_no_notice),
        cmocka_unit_test_setup_teardown(schema_7_sends_no_notice, set_up_schema_7, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
