// SPDX-License-Identifier: Apache-2.0
// The identity provider stops no pages by taking groups away.
#include "scim_rig.h"

#include <string.h>

#include "state/auth/demotions.h"

#define FEW  "access/demotions"
#define MANY "access/many-demotions"
#define IN_OPS                                                                                     \
    "'group_role':'ROLE_RESPONDER','groups':['ops'],'sent':{'groups_claim':'GROUPS_CLAIM_SENT'}"
#define IN_NONE      "'sent':{'groups_claim':'GROUPS_CLAIM_SENT'}"
#define REASON(name) WF__DEMOTION_REASON__##name
#define responds(u)  (role_of(u) == WF__ROLE__RESPONDER)
#define views(u)     (role_of(u) == WF__ROLE__VIEWER)

static Wf__DemotionReason reason_of(const char *user)
{
    struct wf_arena a;

    wf_arena_init_sure(&a);
    const Wf__Demotion *d = wf_demotion_read(&rig.w.s->db, &a, user);
    Wf__DemotionReason reason = d ? d->reason : REASON(UNSPECIFIED);
    wf_arena_free(&a);
    return reason;
}

// With the rig's five people, there are then nine responders.
static void four_join(void)
{
    user(1, "bo@example.org", true);
    user(2, "cy@example.org", true);
    user(3, "di@example.org", true);
    user(4, "eve@example.org", true);
    group(OPS, "ops", ",'added':[1,2,3,4]");
}

static void page_the_team(void)
{
    steps("{'teams':['sre'],'wait':'600s'}");
}

static bool is_paged(const char *user)
{
    static int alerts;
    char key[20], wanted[40];
    bool paged = false;

    while (next_message())
        continue;
    (void)snprintf(key, sizeof key, "k%d", ++alerts);
    (void)snprintf(wanted, sizeof wanted, " %s SMS ", user);
    fire(key);
    until((rig.w.now - rig.began) / 1000 + 120);
    for (const struct message *m; (m = next_message());)
        paged |= strstr(m->line, wanted) != NULL;
    return paged;
}

static void a_deleted_group_is_paged_until_an_admin_confirms(void **state)
{
    (void)state;
    four_join();
    contact("bo", "SMS", "");
    page_the_team();
    ok(NULL, "scim", TOKEN ",'id':%d,'deleted':true,'group':{}", OPS);
    assert_true(has_alert(MANY) && !has_alert(FEW) && !has_alert("access/deactivations"));
    assert_int_equal(recorded("made bo viewer"), 0);
    until(3 * HOUR);
    assert_true(is_paged("bo") && responds("eve") && in_team("eve"));
    assert_int_equal(ask("sam", "confirm_demotions", "'users':['bo']"), WF_PERMISSION_DENIED);
    assert_int_equal(ask("ada", "confirm_demotions", "'users':['bo','sam']"),
                     WF_FAILED_PRECONDITION);
    ok("ada", "confirm_demotions", "'users':['bo','cy','di']");
    assert_true(views("bo") && !in_team("bo") && in_team("eve") && has_alert(MANY));
    ok("ada", "confirm_demotions", "'users':['eve']");
    assert_true(views("eve") && !in_team("eve") && !has_alert(MANY));
}

static void removals_one_by_one_are_taken_back(void **state)
{
    (void)state;
    four_join();
    group(OPS, "ops", ",'removed':[1]");
    until(HOUR + 1);
    group(OPS, "ops", ",'removed':[2]");
    group(OPS, "ops", ",'removed':[3]");
    assert_true(views("cy") && !in_team("cy") && !has_alert(MANY) && !has_alert(FEW));
    group(OPS, "ops", ",'removed':[4]");
    assert_true(responds("cy") && in_team("cy") && responds("eve") && has_alert(MANY));
    assert_true(views("bo") && !in_team("bo"));
    group(OPS, "ops", ",'added':[2,3,4]");
    assert_true(!reason_of("cy") && !has_alert(MANY));
    group(OPS, "ops", ",'removed':[2]"); // the others no longer count
    assert_true(views("cy") && !in_team("cy"));
}

static void a_small_share_is_not_held(void **state)
{
    (void)state;
    four_join();
    for (int i = 0; i < 6; i++)
        ok("ada", "grant_role", "'name':'r%d','role':'ROLE_RESPONDER'", i);
    group(OPS, "ops", ",'removed':[1,2,3]"); // 3 of 15
    assert_true(views("di") && !has_alert(MANY));
    group(OPS, "ops", ",'removed':[4]");
    assert_true(responds("di") && has_alert(MANY));
}

static void deactivations_and_lost_groups_add_up(void **state)
{
    (void)state;
    four_join();
    user(1, "bo@example.org", false);
    group(OPS, "ops", ",'removed':[2]");
    user(3, "di@example.org", false);
    assert_true(responds("cy") && has_alert(MANY) && has_alert("access/deactivations"));
    until(2 * HOUR);
    assert_true(responds("bo") && is_deactivated("bo"));
    user(2, "cy@example.org", false);
    assert_false(has_alert(MANY));
}

static void somebody_on_call_loses_only_the_higher_role(void **state)
{
    (void)state;
    four_join();
    group(LEADS, "leads", ",'added':[1]");
    group(OPS, "ops", ",'removed':[1]");
    contact("bo", "SMS", "");
    steps(STEP("bo", 600));
    group(LEADS, "leads", ",'removed':[1]");
    assert_true(responds("bo") && reason_of("bo") == REASON(ON_CALL) && has_alert(FEW));
    assert_true(is_paged("bo"));
    ok("ada", "confirm_demotions", "'users':['bo']");
    assert_true(views("bo") && !has_alert(FEW));
    assert_true(sign_on(1, "bo", NO_CLAIM) && views("bo") && !has_alert(FEW));
}

static void a_refused_login_stops_no_pages(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    int session = sign_on(1, "sam", IN_OPS);
    assert_true(sign_on(2, "tia", IN_OPS));
    assert_false(sign_on(1, "sam", IN_NONE) || sign_on(2, "tia", IN_NONE) || works(session));
    assert_true(responds("sam") && has_alert(FEW) && views("tia"));
    assert_true(sign_on(1, "sam", IN_OPS) && !reason_of("sam") && !has_alert(FEW));
}

static void nor_does_a_login_with_the_default_role(void **state)
{
    (void)state;
    ok("ada", "set_oidc", "'oidc':{" OIDC MAPPING ",'default_role':'ROLE_VIEWER'}");
    steps(STEP("sam", 600));
    assert_true(sign_on(1, "sam", IN_LEADS) && sign_on(2, "tia", IN_OPS) &&
                sign_on(3, "chris", IN_OPS));
    assert_true(sign_on(1, "sam", IN_NONE) && responds("sam") && has_alert(FEW));
    assert_true(sign_on(2, "tia", IN_NONE) && views("tia") && !in_team("tia"));
    assert_true(sign_on(3, "chris", IN_NONE) && responds("chris") && has_alert(MANY));
    assert_true(responds("tia") && in_team("tia") && !has_alert(FEW));
    assert_true(sign_on(2, "tia", IN_NONE) && responds("tia") && in_team("tia"));
}

static void a_team_that_gets_pages_keeps_its_last_member(void **state)
{
    (void)state;
    user(1, "bo@example.org", true);
    user(2, "cy@example.org", true);
    group(OPS, "ops", ",'added':[1]");
    page_the_team();
    group(OPS, "ops", ",'replace_members':true,'added':[2]");
    assert_true(views("bo") && !in_team("bo") && !has_alert(FEW));
    group(OPS, "ops", ",'removed':[2]");
    assert_true(responds("cy") && in_team("cy") && has_alert(FEW));
    assert_int_equal(reason_of("cy"), REASON(LAST_MEMBER));
}

static void an_admins_change_ends_the_wait(void **state)
{
    (void)state;
    four_join();
    steps(STEP("bo", 60) "," STEP("cy", 60));
    group(OPS, "ops", ",'removed':[1,2]");
    ok("ada", "grant_role", "'name':'bo','role':'ROLE_RESPONDER'");
    assert_true(!reason_of("bo") && has_alert(FEW));
    ok("ada", "revoke_role", "'name':'cy'");
    assert_false(has_alert(FEW));
    group(OPS, "ops", ",'removed':[3]");
    group(OPS, "ops", ",'removed':[4]");
    assert_true(has_alert(MANY));
    ok("ada", "set_oidc", "'oidc':{" OIDC "}");
    assert_true(!has_alert(MANY) && responds("eve") && !in_team("eve"));
}

static void the_guard_gives_no_team_to_whom_an_admin_has_made_a_viewer(void **state)
{
    (void)state;
    four_join();
    group(OPS, "ops", ",'removed':[1]");
    ok("ada", "grant_role", "'name':'bo','role':'ROLE_VIEWER'");
    group(OPS, "ops", ",'removed':[2]");
    group(OPS, "ops", ",'removed':[3,4]");
    assert_true(has_alert(MANY) && responds("cy") && in_team("cy"));
    assert_true(views("bo") && !in_team("bo") && !reason_of("bo"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_deleted_group_is_paged_until_an_admin_confirms),
        TEST(removals_one_by_one_are_taken_back),
        TEST(a_small_share_is_not_held),
        TEST(deactivations_and_lost_groups_add_up),
        TEST(somebody_on_call_loses_only_the_higher_role),
        TEST(a_refused_login_stops_no_pages),
        TEST(nor_does_a_login_with_the_default_role),
        TEST(a_team_that_gets_pages_keeps_its_last_member),
        TEST(an_admins_change_ends_the_wait),
        TEST(the_guard_gives_no_team_to_whom_an_admin_has_made_a_viewer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
