// SPDX-License-Identifier: Apache-2.0
// Swaps and unanswered alerts follow the same rules, whether an admin, the identity provider or the files remove a user.
#include "leaving_rig.h"

#include "state/alerts/alerts.h"
#include "state/core/db/schema.h"
#include "watchfire/v1/shift.pb-c.h"

// --- the three ways to leave ---

static void by_admin(const char *user)
{
    ok("ada", "revoke_role", "'name':'%s','successor':'ricardo'", user);
}

static void by_provider(const char *user)
{
    deactivate(user);
    wait_for(HOUR);
}

static void by_files(const char *user)
{
    ok("ada", "stage_changes",
       "'name':'a','changes':[{'change':{'listed':true,'config':{'user':{'name':'%s'}}}}]", user);
    ok("ada", "apply_changes", "'name':'a','staged':1");
    ok("ada", "stage_changes",
       "'name':'b','changes':[{'change':{'config':{'action':3,'user':{'name':'%s'}}}}]", user);
    ok("ada", "apply_changes", "'name':'b','staged':1");
}

static void (*const ways[])(const char *user) = {by_admin, by_provider, by_files};

static void in_each_way(void (*story)(void (*leave)(const char *user)), size_t first)
{
    for (size_t i = first; i < sizeof ways / sizeof *ways; i++) {
        print_message("way %zu\n", i);
        rig_discard();
        rig_open_in_memory();
        story(ways[i]);
    }
}

// --- swaps ---

static void swap_with_successor(void (*leave)(const char *user))
{
    team("pay", "ricardo", "'sam','tia','chris'");
    rotation("pay");
    swap_shifts();
    leave("tia");
    assert_string_equal(shifts_in("ops"), "sam ricardo chris sam ");
    assert_int_equal(COUNT("overrides"), 0);
}

CASE(a_swap_ends)
{
    in_each_way(swap_with_successor, 0);
}

// chris used to work both shifts.
static void swap_without_successor(void (*leave)(const char *user))
{
    rotation("");
    swap_shifts();
    leave("tia");
    assert_string_equal(shifts_in("ops"), "sam - chris sam ");
    assert_int_equal(COUNT("overrides"), 0);
}

CASE(a_swap_ends_if_nobody_takes_over)
{
    in_each_way(swap_without_successor, 1);
}

// --- unanswered alerts ---

static void page_sam(const char *first_step)
{
    contact("sam", "SMS", "");
    contact("chris", "SMS", "");
    contact("ricardo", "SMS", "");
    team("pay", "ricardo", "'sam','tia'");
    rotation("pay");
    steps(wf_arena_printf(&arena, "{%s,'wait':'7200s'}," STEP("chris", 7200), first_step));
    fire("k");
    assert_string_equal(pages(), "sam SMS ALT-1;");
}

// During the hour after a deactivation, the alert does not wait for sam.
static void alert_through(const char *first_step, void (*leave)(const char *user))
{
    page_sam(first_step);
    leave("sam");
    wait_for(60);
    assert_string_equal(pages(), leave == by_provider ? "chris SMS ALT-1;ricardo SMS ALT-1;"
                                                      : "ricardo SMS ALT-1;");
    assert_int_equal(alert(1)->step, leave == by_provider ? 2 : 1);
    assert_string_equal(wf_alert_person(alert(1), "ricardo")->reason->succeeds, "sam");
}

static void alert_through_schedule(void (*leave)(const char *user))
{
    alert_through("'schedules':['ops']", leave);
}

static void alert_by_name(void (*leave)(const char *user))
{
    alert_through("'users':['sam']", leave);
}

CASE(an_unanswered_alert_pages_the_successor)
{
    in_each_way(alert_through_schedule, 0);
    in_each_way(alert_by_name, 0);
}

CASE(the_alert_keeps_its_wait)
{
    page_sam("'schedules':['ops']");
    until(HOUR);
    by_admin("sam");
    until(2 * HOUR - 1);
    assert_string_equal(pages(), "ricardo SMS ALT-1;");
    until(2 * HOUR);
    assert_string_equal(pages(), "chris SMS ALT-1;");
}

CASE(a_successor_who_has_the_alert_is_not_paged_again)
{
    page_sam("'schedules':['ops']");
    until(2 * HOUR);
    assert_string_equal(pages(), "chris SMS ALT-1;");
    ok("ada", "revoke_role", "'name':'sam','successor':'chris'");
    assert_string_equal(pages(), "");
}

CASE(an_alert_that_a_colleague_has_answered_stays_quiet)
{
    page_sam("'schedules':['ops']");
    act("tia", "acknowledge", 1);
    by_admin("sam");
    assert_string_equal(pages(), "");
}

CASE(the_preview_lists_the_unanswered_alert)
{
    page_sam("'schedules':['ops']");
    ok("ada", "revoke_role",
       "'name':'sam','successor':'ada','shifts_successor':'ricardo','dry_run':true");
    const Wf__RevokeRoleResponse *r = response(&wf__revoke_role_response__descriptor);
    assert_int_equal(r->alert_count, 1);
    assert_true(r->alerts[0]->unanswered);
    assert_string_equal(r->alerts[0]->pages[0], "ricardo");
    assert_string_equal(pages(), "");
}

CASE(a_storm_is_passed_on_in_several_commands)
{
    enum { ALERTS = 520 };

    page_sam("'schedules':['ops']");
    for (int i = 1; i < ALERTS; i++)
        fire(wf_arena_printf(&arena, "k%d", i));
    wait_for(1);
    by_admin("sam");
    assert_true(
        ((const Wf__RevokeRoleResponse *)response(&wf__revoke_role_response__descriptor))->more);
    by_admin("sam");
    assert_int_equal(state_of("sam"), STATE(OFFBOARDED));
    assert_int_equal(COUNT("paged WHERE user = 'ricardo'"), ALERTS);
}

CASE(old_logs_keep_the_swap_and_skip_the_successor)
{
    int current = world_schema;

    world_schema = WF_SCHEMA_9;
    rig_discard();
    rig_open_in_memory();
    rotation("");
    swap_shifts();
    by_provider("tia");
    assert_string_equal(shifts_in("ops"), "sam chris chris sam ");
    rig_discard();
    rig_open_in_memory();
    world_schema = current;
    page_sam("'schedules':['ops']");
    by_admin("sam");
    assert_string_equal(pages(), "chris SMS ALT-1;");
}

// --- who is shown on call ---

static const char *who(const char *about)
{
    static unsigned id;

    ok(NULL, "chat", "'provider':'slack','member':'Ua','id':'%u','text':'who %s'", ++id, about);
    return answered();
}

CASE(a_deactivated_user_is_marked_wherever_they_are_on_call)
{
    Wf__GetOnCallRequest on_call = WF__GET_ON_CALL_REQUEST__INIT;
    Wf__GetHandoffRequest handoff = WF__GET_HANDOFF_REQUEST__INIT;

    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    contact("ada", "SLACK", "");
    page_sam("'schedules':['ops']");
    assert_null(strstr(who("ops"), "deactivated"));
    deactivate("sam");
    assert_non_null(strstr(who("ops"), "On call in ops: sam (deactivated: not paged)"));
    assert_non_null(strstr(who("pay"), "sam (deactivated: not paged)"));
    assert_non_null(strstr(who("web"), "Step 1: sam (deactivated: not paged)"));

    on_call.at = handoff.at = wf_arena_time(&arena, rig.w.now);
    const Wf__OnCall *now =
        ((const Wf__GetOnCallResponse *)query(&rig.w, &on_call.base))->on_call[0];
    assert_int_equal(now->n_deactivated, 1);
    assert_string_equal(now->deactivated[0], "sam");
    handoff.schedule = "ops";
    const Wf__Handoff *h = ((const Wf__GetHandoffResponse *)query(&rig.w, &handoff.base))->handoff;
    assert_int_equal(h->n_deactivated, 1);

    deactivate("tia");
    assert_int_equal(deactivate("chris"), STATE(HELD)); // all three are paged again
    assert_null(strstr(who("ops"), "not paged"));
}

static int open_in_memory(void **state)
{
    (void)state;
    rig_open_in_memory();
    return 0;
}
#define STORIES(name) cmocka_unit_test_setup_teardown(name, open_in_memory, close_rig)

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORIES(a_swap_ends),
        STORIES(a_swap_ends_if_nobody_takes_over),
        STORIES(an_unanswered_alert_pages_the_successor),
        TEST(the_alert_keeps_its_wait),
        TEST(a_successor_who_has_the_alert_is_not_paged_again),
        TEST(an_alert_that_a_colleague_has_answered_stays_quiet),
        TEST(the_preview_lists_the_unanswered_alert),
        STORIES(a_storm_is_passed_on_in_several_commands),
        STORIES(old_logs_keep_the_swap_and_skip_the_successor),
        TEST(a_deactivated_user_is_marked_wherever_they_are_on_call),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
