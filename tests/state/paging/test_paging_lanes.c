// SPDX-License-Identifier: Apache-2.0
// Drills, tests and offers of roles use none of a real alert's rate limit.
#include "paging_rig.h"

static void page_sam(void)
{
    contact("sam", "VOICE", "");
    steps(STEP("sam", 86400));
}

static void start_drill(const char *cues)
{
    ok("ricardo", "start_drill",
       "'scenario':{'name':'f','title':'Down','cues':[%s]},'participants':['sam']", cues);
}

static void test_alert(void)
{
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'Test','test':true}");
}

static void a_drill_uses_up_no_window(void **state)
{
    (void)state;
    page_sam();
    start_drill("{'alert':'a'},{'at':'60s','alert':'b'},{'at':'120s','alert':'c'},{'at':'125s','"
                "alert':'d'}");
    until(130);
    fire("a");
    until(140);
    fire("b");
    until(300);
    got("0 sam VOICE ALT-1");
    got("60 sam VOICE ALT-2");
    got("120 sam VOICE ALT-3");
    got("130 sam VOICE ALT-5");
    got("190 sam VOICE ALT-6");
}

static void a_test_delays_no_alert_and_waits_for_alerts(void **state)
{
    (void)state;
    page_sam();
    test_alert();
    until(5);
    test_alert();
    until(10);
    fire("a");
    until(80);
    got("0 sam VOICE ALT-1");
    got("10 sam VOICE ALT-3");
    got("70 sam VOICE ALT-2");
}

static void an_offer_waits_only_for_other_offers(void **state)
{
    (void)state;
    page_sam();
    ok("ricardo", "declare_incident", "'title':'Down','severity':3");
    fire("a");
    until(5);
    fire("b");
    until(10);
    assert_int_equal(offer(&rig.w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "sam"), WF_OK);
    until(20);
    assert_int_equal(offer(&rig.w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "sam"), WF_OK);
    until(80);
    got("0 sam VOICE ALT-1");
    got("10 sam VOICE ALT-3");
    got("60 sam VOICE ALT-2");
    got("70 sam VOICE ALT-4");
}

static void a_notice_about_a_test_delays_none_about_an_alert(void **state)
{
    (void)state;
    int phone = contact("sam", "NTFY", "");
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'", phone);
    steps(STEP("sam", 86400));
    test_alert();
    fire("a");
    got("0 sam NTFY ALT-1");
    got("0 sam NTFY ALT-2");
    act("ada", "resolve", 1);
    until(10);
    assert_non_null(next_message());
    act("ada", "acknowledge", 2);
    until(20);
    assert_non_null(next_message());
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_drill_uses_up_no_window),
        PAGING_TEST(a_test_delays_no_alert_and_waits_for_alerts),
        PAGING_TEST(an_offer_waits_only_for_other_offers),
        PAGING_TEST(a_notice_about_a_test_delays_none_about_an_alert),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
