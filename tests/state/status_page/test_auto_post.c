// SPDX-License-Identifier: Apache-2.0
// Only a recovery resolves the automatic post, and only a live alert causes it.
#include "site_rig.h"

#include "state/degraded/lost_time.h"

#define OPEN "1 level 3 'Potential platform errors' Prod: Investigating"
#define OVER "1 level 0 'Potential platform errors' Prod: Resolved Investigating"

static void post_outage(void)
{
    SITE(AUTO);
    fire("a");
    until(60);
    shown(OPEN);
}

static void silence(const char *more)
{
    ok("ada", "create_silence",
       "'silence':{'name':'q','service':'web','ends_at':'2012-06-30T05:18:00Z'%s}", more);
}

static void stays_open_until_resolved(const char *key)
{
    until(1000);
    shown(OPEN);
    intake("RESOLVE", key);
    until(1060);
    shown(OVER);
    recorded("nobody");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void a_silence_resolves_no_post(void **state)
{
    (void)state;
    post_outage();
    silence("");
    stays_open_until_resolved("a");
}

static void a_snooze_resolves_no_post(void **state)
{
    (void)state;
    post_outage();
    act("ada", "snooze", 1);
    stays_open_until_resolved("a");
}

static void removing_the_matchers_resolves_no_post(void **state)
{
    (void)state;
    post_outage();
    ok("ada", "update_site", "'site':{'name':'s'},'update_mask':'autoPost'");
    stays_open_until_resolved("a");
}

static void an_alert_that_fires_suppressed_keeps_the_post_open(void **state)
{
    (void)state;
    post_outage();
    silence("");
    intake("RESOLVE", "a");
    until(70);
    fire("b");
    stays_open_until_resolved("b");
}

static void a_shadow_alert_keeps_the_post_open(void **state)
{
    (void)state;
    post_outage();
    ok("ada", "update_service", "'service':{'name':'web','shadow':true}");
    fire("b");
    intake("RESOLVE", "a");
    stays_open_until_resolved("b");
}

static void a_silence_prevents_the_post_until_it_ends(void **state)
{
    (void)state;
    SITE(AUTO);
    fire("a");
    until(30);
    silence("");
    until(7259);
    shown("");
    until(7260);
    shown(OPEN);
    recorded("nobody");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void an_alert_silenced_before_the_outage_keeps_no_post_open(void **state)
{
    (void)state;
    SITE(AUTO);
    silence(",'matchers':['summary=old']");
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'old'}");
    until(100);
    shown("");
    fire("a");
    stays_open_until_resolved("a");
}

static void a_restored_alert_is_posted_once_it_fires_again(void **state)
{
    (void)state;
    SITE(AUTO);
    fire("a");
    assert_int_equal(wf_state_lose_time(rig.w.s, 2, NULL), WF_OK);
    stall_until(200);
    until(400);
    shown("");
    fire("a");
    stays_open_until_resolved("a");
}

static void a_restored_alert_is_not_posted_when_its_silence_ends(void **state)
{
    (void)state;
    SITE(AUTO);
    silence("");
    fire("a");
    assert_int_equal(wf_state_lose_time(rig.w.s, 2, NULL), WF_OK);
    stall_until(8000);
    until(9000);
    shown("");
    recorded("nobody");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void a_first_post_keeps_the_automatic_posts_components(void **state)
{
    (void)state;
    post_outage();
    ok("ricardo", "declare_incident", "'title':'Down','severity':1");
    POST(1, "UPDATE", "Still.", "");
    shown("1 level 3 'Disruption of Prod' Prod: Update Investigating");
    recorded("nobody");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_silence_resolves_no_post),
        PAGING_TEST(a_snooze_resolves_no_post),
        PAGING_TEST(removing_the_matchers_resolves_no_post),
        PAGING_TEST(an_alert_that_fires_suppressed_keeps_the_post_open),
        PAGING_TEST(a_shadow_alert_keeps_the_post_open),
        PAGING_TEST(a_silence_prevents_the_post_until_it_ends),
        PAGING_TEST(an_alert_silenced_before_the_outage_keeps_no_post_open),
        PAGING_TEST(a_restored_alert_is_posted_once_it_fires_again),
        PAGING_TEST(a_restored_alert_is_not_posted_when_its_silence_ends),
        PAGING_TEST(a_first_post_keeps_the_automatic_posts_components),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
