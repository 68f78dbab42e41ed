// SPDX-License-Identifier: Apache-2.0
// Schedules that follow another. The rig's "ops" has bo on call for five more days, then cy.
#include <stdlib.h>
#include <string.h>

#include "api/jobs/jobs.h"
#include "base/limits/schedules.h"
#include "shift_rig.h"
#include "watchfire/v1/schedule.pb-c.h"

static Wf__UpdateScheduleResponse *convert(const char *name)
{
    return must("Schedule/UpdateSchedule",
                TEXT("%s,'matchTurns':true", edit(name, "follows", "'follows':'ops'")));
}

static void edits_of_the_primary_reach_its_followers(void **state)
{
    (void)state;
    create("next", "'follows':'ops'");
    create("last", "'follows':'ops','turnsAhead':-1");
    assert_string_equal(weeks("next"), "cy bo cy bo");
    const Wf__GetScheduleResponse *before = must("Schedule/GetSchedule", "'name':'next'");
    world_pass(rig.w, HOUR_MS);

    const char *with_di =
        TEXT("%s,'immediately':true", edit("ops", "layers", weekly("'bo','di','cy'")));
    const Wf__UpdateScheduleResponse *dry =
        must("Schedule/UpdateSchedule", TEXT("%s,'dryRun':true", with_di));
    assert_int_equal(dry->shift_report->n_schedules, 3);
    assert_has(summary(preview_call("Schedule/UpdateSchedule", with_di)), "IMMEDIATE_HANDOFF next");
    assert_string_equal(weeks("next"), "cy bo cy bo");

    must("Schedule/UpdateSchedule", with_di);
    assert_string_equal(weeks("ops"), "bo di cy bo");
    assert_string_equal(weeks("next"), "di cy bo di");
    assert_string_equal(weeks("last"), "cy bo di cy");
    assert_string_equal(on_call("next", HOUR_MS / 2), "cy"); // the past stays
    const Wf__GetScheduleResponse *after = must("Schedule/GetSchedule", "'name':'next'");
    assert_int_equal(after->schedule->revision, before->schedule->revision);

    update("ops", "layers", weekly("'di','cy'"));
    assert_string_equal(weeks("ops"), "di cy di cy");
    assert_string_equal(weeks("next"), "cy di cy di");
}

static void empty_turns_temporary_rules_and_zones_are_followed(void **state)
{
    (void)state;
    must("Schedule/CreateSchedule",
         "'schedule':{'name':'next','timeZone':'Asia/Tokyo','follows':'ops'}");
    update("ops", "layers", weekly("'bo','','cy','di'"));
    assert_string_equal(weeks("next"), "cy - di bo");
    assert_string_equal(on_call("next", 5 * DAY_MS - 60000), "cy");
    update("ops", "temporary",
           TEXT("'temporary':{'startsAt':'%s','endsAt':'%s',%s}", timestamp(7 * DAY_MS),
                timestamp(9 * DAY_MS), weekly("'di','cy'")));
    assert_string_equal(weeks("ops"), "bo cy cy di");
    assert_string_equal(weeks("next"), "cy di di bo");

    assert_int_equal(update("next", "follows", "'follows':''")->shift_report->n_schedules, 0);
    update("ops", "layers", weekly("'bo'"));
    assert_string_equal(weeks("next"), "cy di di bo");
}

static void a_pair_is_converted_without_changing_a_shift(void **state)
{
    static const struct {
        const char *name, *users;
        int turns;
    } pairs[] = {{"a", "'cy','di','ricardo','bo'", 1},
                 {"b", "'di','ricardo','bo','cy'", 2},
                 {"c", "'ricardo','bo','cy','di'", -1}};

    (void)state;
    update("ops", "layers", weekly("'bo','cy','di','ricardo'"));
    for (size_t i = 0; i < G_N_ELEMENTS(pairs); i++) {
        create(pairs[i].name, weekly(pairs[i].users));
        const Wf__UpdateScheduleResponse *r = convert(pairs[i].name);
        assert_int_equal(r->schedule->turns_ahead, pairs[i].turns);
        assert_int_equal(r->schedule->n_layers + r->shift_report->n_schedules, 0);
    }
    create("broken", weekly("'di','bo','cy','ricardo'"));
    assert_int_equal(convert("broken")->schedule->turns_ahead, 2); // di stays on call
    create("same", weekly("'bo','cy','di','ricardo'"));
    assert_int_equal(convert("same")->schedule->turns_ahead, 1);
}

static void what_a_follower_cannot_do(void **state)
{
    const char *method = "Schedule/UpdateSchedule";

    (void)state;
    create("next", "'follows':'ops'");
    create("own", weekly("'di'"));
    refuses(method, edit("next", "layers", weekly("'di'")), "change them in ops");
    refuses(method, TEXT("%s,'advanceLayer':1", edit("next", "layers", weekly("'di'"))),
            "advance ops");
    refuses(method, edit("own", "follows", "'follows':'next'"), "next follows ops itself");
    refuses(method, edit("ops", "follows", "'follows':'own'"), "while next follows it");
    refuses(method, edit("own", "follows", "'follows':'own'"), "cannot follow itself");
    refuses(method, edit("own", "follows", "'follows':'opps'"), "there is no schedule");
    refuses(method, edit("own", "turnsAhead", "'turnsAhead':1"), "needs follows");
    refuses(method, edit("next", "turnsAhead", "'turnsAhead':-2147483648"), "from -63 to 63");
    update("next", "follows", "'follows':'own'");
    for (int i = 0; i < 8; i++)
        create(TEXT("f%d", i), "'follows':'ops'");
    refuses(method, edit("next", "follows", "'follows':'ops'"), "maximum of 8 followers");
    update("f0", "turnsAhead", "'turnsAhead':-1");
}

static void the_owner_of_a_primary_can_detach_a_follower(void **state)
{
    const char *method = "Schedule/UpdateSchedule";
    const char *bo = add_token("bo", "RESPONDER", ""), *cy = add_token("cy", "RESPONDER", "");
    const char *di = add_token("di", "RESPONDER", "");

    (void)state;
    rig.token = bo;
    create("own", weekly("'bo','cy','di'"));
    rig.token = cy;
    create("a", "'follows':'own'");
    create("b", "'follows':'own','turnsAhead':-1");
    rig.token = di;
    refuses(method, edit("a", "follows", "'follows':''"), "NOT_MANAGER");
    refuses("Schedule/DeleteSchedule", "'name':'own'", "NOT_MANAGER");
    rig.token = bo;
    refuses(method, edit("a", "follows,layers", weekly("'bo'")), "NOT_MANAGER");
    refuses(method, edit("a", "follows,manager", "'manager':'bo'"), "NOT_MANAGER");
    refuses(method, edit("a", "follows", "'follows':'ops'"), "NOT_MANAGER");
    refuses("Schedule/DeleteSchedule", "'name':'a'", "NOT_MANAGER");
    assert_string_equal(update("a", "follows", "'follows':''")->schedule->manager, "cy");
    assert_string_equal(weeks("a"), "cy di bo cy");

    must("Policy/CreatePolicy", "'policy':{'name':'p','steps':[{'schedules':['own']}]}");
    refuses("Schedule/DeleteSchedule", "'name':'own'", "policy p");
    must("Policy/DeletePolicy", "'name':'p'");
    refuses("Schedule/DeleteSchedule", "'name':'own','revision':1", "STALE_REVISION");
    const Wf__DeleteScheduleResponse *r = must("Schedule/DeleteSchedule", "'name':'own'");
    assert_int_equal(r->n_detached_followers, 1);
    assert_string_equal(weeks("b"), "di bo cy di");
    rig.token = cy;
    update("b", "layers", weekly("'di','cy'"));
    assert_string_equal(weeks("b"), "di cy di cy");
}

static void a_follower_survives_renaming_and_offboarding(void **state)
{
    (void)state;
    create("next", "'follows':'ops'");
    must("Schedule/RenameSchedule", "'name':'ops','newName':'first'");
    must("Schedule/RenameSchedule", "'name':'next','newName':'second'");
    must("Access/RevokeRole", "'name':'cy','successor':'di'");
    assert_string_equal(weeks("first"), "bo di bo di");
    assert_string_equal(weeks("second"), "di bo di bo");
    update("first", "layers", weekly("'bo','di','ricardo'"));
    assert_string_equal(weeks("second"), "di ricardo bo di");
}

static void a_person_who_is_listed_twice_is_not_their_own_backup(void **state)
{
    (void)state;
    create("next", "'follows':'ops'");
    create("last", "'follows':'ops','turnsAhead':-1");
    create("round", "'follows':'ops','turnsAhead':4");
    update_now("ops", "layers", weekly("'bo','cy','cy','di'"));
    assert_string_equal(weeks("ops"), "bo cy cy di");
    assert_string_equal(weeks("next"), "cy di di bo");
    assert_string_equal(weeks("last"), "di bo bo cy");
    assert_string_equal(weeks("round"), "cy di di bo");
    update("ops", "layers", weekly("'bo','bo'"));
    assert_string_equal(weeks("next"), "bo bo bo bo");
}

// An offboarding transfers the schedules in the order of their names.
static void a_successor_is_not_their_own_backup(void **state)
{
    (void)state;
    update("ops", "layers", weekly("'bo','cy','di','ricardo'"));
    create("before", "'follows':'ops'");
    create("second", "'follows':'ops'");
    must("Access/RevokeRole", "'name':'cy','successor':'di'");
    assert_string_equal(weeks("ops"), "bo di di ricardo");
    assert_string_equal(weeks("before"), "di ricardo ricardo bo");
    assert_string_equal(weeks("second"), "di ricardo ricardo bo");
}

static void a_follower_is_extended_with_its_primary(void **state)
{
    const int64_t beyond = WF_SHIFTS_DAYS * DAY_MS + DAY_MS / 2;
    void *job = calloc(1, wf_plans_job.size);

    (void)state;
    rig.w->view->leading = false;
    create("next", "'follows':'ops'");
    create("gone", weekly("'di'"));
    create("left", "'follows':'gone'");
    must("Schedule/DeleteSchedule", "'name':'gone'");
    assert_string_equal(on_call("next", beyond), "-");
    world_pass(rig.w, DAY_MS);
    rig.w->view->leading = true;
    for (int i = 0; i < 2; i++) { // one schedule at a time
        wf_plans_job.tick(rig.w->api, job);
        world_turn(rig.w);
    }
    assert_string_equal(on_call("next", beyond),
                        strcmp(on_call("ops", beyond), "bo") == 0 ? "cy" : "bo");
    assert_string_equal(on_call("left", beyond), "di");
    free(job);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(edits_of_the_primary_reach_its_followers),
        TEST(empty_turns_temporary_rules_and_zones_are_followed),
        TEST(a_pair_is_converted_without_changing_a_shift),
        TEST(what_a_follower_cannot_do),
        TEST(the_owner_of_a_primary_can_detach_a_follower),
        TEST(a_follower_survives_renaming_and_offboarding),
        TEST(a_person_who_is_listed_twice_is_not_their_own_backup),
        TEST(a_successor_is_not_their_own_backup),
        TEST(a_follower_is_extended_with_its_primary),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
