// SPDX-License-Identifier: Apache-2.0
// An edit takes effect at the next handoff. The rig's "ops" has bo on call for five more days, then cy.
#include "proto/time.h"
#include "shift_rig.h"
#include "watchfire/v1/account.pb-c.h"

static const Wf__Schedule *stored(const char *name)
{
    const Wf__GetScheduleResponse *r = must("Schedule/GetSchedule", TEXT("'name':'%s'", name));

    return r->schedule;
}

static void add_people(void)
{
    must("Access/GrantRole", "'name':'ed','role':'ROLE_RESPONDER'");
    must("Access/GrantRole", "'name':'fe','role':'ROLE_RESPONDER'");
}

// A weekly layer that is active from `from` until `until` each day, counted from the test's start.
static const char *part_time(const char *users, int64_t from, int64_t until)
{
    return TEXT("{'users':[%s],'unit':'TURN_UNIT_WEEK','firstHandover':'%s',"
                "'hours':[{'starts':'%s','ends':'%s'}]}",
                users, local_time(from - 2 * DAY_MS), local_time(from) + strlen("2027-01-01T"),
                local_time(until) + strlen("2027-01-01T"));
}

static void a_newcomer_becomes_the_secondary_at_the_handoff(void **state)
{
    (void)state;
    create("next", "'follows':'ops'");
    const char *with_di = edit("ops", "layers", weekly("'bo','di','cy'"));
    assert_null(strstr(summary(preview_call("Schedule/UpdateSchedule", with_di)), "IMMEDIATE"));
    const Wf__UpdateScheduleResponse *r = must("Schedule/UpdateSchedule", with_di);

    assert_string_equal(weeks("ops"), "bo di cy bo");
    assert_string_equal(weeks("next"), "cy cy bo di");
    assert_null(r->shift_report->schedules[0]->kept);
    const Wf__Shift *kept = r->shift_report->schedules[1]->kept;
    assert_string_equal(kept->users[0], "cy");
    assert_int_equal(wf_timestamp_ms(kept->ends_at), rig.began + 5 * DAY_MS);

    update("ops", "layers", weekly("'bo','ricardo','di','cy'"));
    must("Schedule/RenameSchedule", "'name':'next','newName':'second'");
    assert_string_equal(weeks("second"), "cy di cy bo");
    world_pass(rig.w, 5 * DAY_MS + HOUR_MS);
    assert_int_equal(stored("second")->n_kept_shifts, 0);
    assert_string_equal(weeks("second"), "cy di cy bo");
}

static void the_editor_can_ask_for_now_or_undo_the_edit(void **state)
{
    const char *only_now = "'schedule':{'name':'ops'},'immediately':true";

    (void)state;
    create("next", "'follows':'ops'");
    update_now("ops", "layers", weekly("'bo','di','cy'"));
    assert_string_equal(on_call("next", DAY_MS), "di");
    update("ops", "layers", weekly("'bo','cy','di'"));
    assert_string_equal(on_call("next", DAY_MS), "di");
    update("ops", "layers", weekly("'bo','di','cy'"));
    assert_int_equal(stored("next")->n_kept_shifts, 0);

    update("ops", "layers", weekly("'bo','cy','di'"));
    must("Schedule/UpdateSchedule", only_now);
    assert_string_equal(on_call("next", DAY_MS), "cy");
    refuses("Schedule/UpdateSchedule", only_now, "NOTHING_TO_CHANGE");

    update("next", "turnsAhead", "'turnsAhead':-1");
    assert_string_equal(weeks("next"), "cy bo cy di");
    must("Schedule/UpdateSchedule",
         TEXT("%s,'advanceLayer':1", edit("ops", "layers", weekly("'bo','cy','di'"))));
    assert_string_equal(weeks("ops"), "cy di bo cy");
    assert_string_equal(weeks("next"), "bo cy di bo");
}

static void removing_the_person_on_call_hands_off_at_once(void **state)
{
    (void)state;
    update("ops", "layers", weekly("'bo','cy','di','ricardo'"));
    create("next", "'follows':'ops'");
    update("ops", "layers", weekly("'bo','di','ricardo'"));
    assert_string_equal(weeks("next"), "di ricardo bo di");
    update("ops", "layers", weekly("'di','ricardo'"));
    assert_string_equal(weeks("ops"), "di ricardo di ricardo");
    assert_string_equal(weeks("next"), "ricardo di ricardo di"); // di is not her own backup
}

static void a_swap_holds_when_the_other_person_is_removed(void **state)
{
    (void)state;
    add_people();
    update("ops", "layers", weekly("'bo','cy','di','ed'"));
    create("next", "'follows':'ops'");
    const char *bo = add_token("bo", "RESPONDER", ""), *di = add_token("di", "RESPONDER", "");
    rig.token = bo;
    const Wf__OfferShiftResponse *swap =
        must("Schedule/OfferShift",
             TEXT("'schedule':'ops','to':'di','endsAt':'%s','inReturn':{'startsAt':'%s',"
                  "'endsAt':'%s'}",
                  timestamp(5 * DAY_MS), timestamp(12 * DAY_MS), timestamp(19 * DAY_MS)));
    rig.token = di;
    must("Schedule/AcceptShift", TEXT("'id':'%s'", swap->override->id));
    rig.token = NULL;
    cover("ricardo", "cy", 6 * DAY_MS, 7 * DAY_MS);

    update("ops", "layers", weekly("'cy','di','ed','fe'"));
    assert_string_equal(weeks("ops"), "di cy bo ed");
    assert_string_equal(weeks("next"), "cy di ed fe");
    assert_string_equal(on_call("ops", 6 * DAY_MS), "ricardo");

    update("ops", "layers", weekly("'cy','di','ed'")); // fe has the hidden turn
    assert_string_equal(weeks("ops"), "di cy bo ed");
}

static void a_removed_person_does_not_come_back_from_cover(void **state)
{
    (void)state;
    cover("ricardo", "bo", 0, 2 * DAY_MS);
    update("ops", "layers", weekly("'cy','di'"));
    assert_string_equal(on_call("ops", DAY_MS), "ricardo");
    assert_string_equal(on_call("ops", 3 * DAY_MS), "cy");
}

static void a_restart_or_a_new_layer_waits(void **state)
{
    const char *later = TEXT("'layers':[{'users':['di','bo'],'unit':'TURN_UNIT_WEEK',"
                             "'firstHandover':'%s'}]",
                             local_time(2 * DAY_MS));

    (void)state;
    update("ops", "layers", later);
    assert_string_equal(on_call("ops", DAY_MS), "bo");
    assert_string_equal(on_call("ops", 3 * DAY_MS), "di");

    create("day", weekly("'bo','cy'"));
    const char *both = weekly("'bo','cy'");
    update("day", "layers",
           TEXT("%.*s,%s]", (int)strlen(both) - 1, both,
                part_time("'di','ricardo'", -HOUR_MS, HOUR_MS)));
    assert_string_equal(weeks("day"), "bo ricardo di ricardo");
}

static void a_part_time_turn_is_kept_as_a_whole(void **state)
{
    (void)state;
    add_people();
    update_now("ops", "layers", TEXT("'layers':[%s]", part_time("'bo','cy'", -HOUR_MS, HOUR_MS)));
    create("next", "'follows':'ops'");
    update("ops", "layers", TEXT("'layers':[%s]", part_time("'bo','di','cy'", -HOUR_MS, HOUR_MS)));
    assert_string_equal(weeks("next"), "cy cy bo di");
    assert_string_equal(on_call("next", DAY_MS / 2), "-");

    world_pass(rig.w, DAY_MS / 2);
    update("ops", "layers",
           TEXT("'layers':[%s]", part_time("'bo','di','cy','ed'", -HOUR_MS, HOUR_MS)));
    assert_string_equal(on_call("next", DAY_MS), "cy");
}

static void hours_with_nobody_are_filled_at_once(void **state)
{
    (void)state;
    create("empty", weekly("'','cy'"));
    update("empty", "layers", weekly("'di','cy'"));
    assert_string_not_equal(on_call("empty", HOUR_MS), "-");

    create("next", "'follows':'ops'");
    must("Access/GrantRole", "'name':'cy','role':'ROLE_VIEWER'");
    update("ops", "layers", weekly("'bo','di'"));
    assert_string_equal(on_call("next", HOUR_MS), "di");
}

static void dates_in_the_edit_count(void **state)
{
    (void)state;
    update("ops", "temporary",
           TEXT("'temporary':{'startsAt':'%s','endsAt':'%s',%s}", timestamp(0),
                timestamp(9 * DAY_MS), weekly("'di','cy'")));
    assert_string_equal(on_call("ops", HOUR_MS), "di");
    update("ops", "temporary", "'displayName':''");
    assert_string_equal(on_call("ops", HOUR_MS), "bo");
}

static void those_who_stay_keep_a_shared_shift(void **state)
{
    const char *first = weekly("'bo','cy'");
    const char *pair =
        "%.*s,{'users':[%s],'joins':true,'unit':'TURN_UNIT_WEEK','firstHandover':'%s'}]";

    (void)state;
    add_people();
    update("ops", "layers",
           TEXT(pair, (int)strlen(first) - 1, first, "'di','ed'", local_time(-2 * DAY_MS)));
    assert_string_equal(weeks("ops"), "bo cy+ed bo+di cy+ed");
    must("Schedule/UpdateSchedule", "'schedule':{'name':'ops'},'immediately':true");
    update("ops", "layers",
           TEXT(pair, (int)strlen(first) - 1, first, "'ed','fe'", local_time(-2 * DAY_MS)));
    assert_string_equal(on_call("ops", HOUR_MS), "bo+ed");
}

static void a_successor_takes_a_kept_shift(void **state)
{
    (void)state;
    create("next", "'follows':'ops'");
    update("ops", "layers", weekly("'bo','di','cy'"));
    must("Access/RevokeRole", "'name':'cy','successor':'ricardo'");
    assert_string_equal(on_call("next", HOUR_MS), "ricardo");

    const Wf__RestoreUserResponse *r = must("Account/RestoreUser", "'name':'cy'");
    assert_string_equal(on_call("next", HOUR_MS), "cy");
    assert_int_equal(r->shift_report->n_schedules, 2);
    for (size_t i = 0; i < r->shift_report->n_schedules; i++)
        assert_null(r->shift_report->schedules[i]->kept); // the undo waits for nothing
}

static void a_successor_is_not_kept_as_their_own_backup(void **state)
{
    // An offboarding goes through the schedules in the order of their names.
    static const char *const cases[][3] = {
        {"next", "bo", "cy"}, {"next", "cy", "bo"}, {"second", "bo", "cy"}, {"second", "cy", "bo"}};

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *follower = cases[i][0], *leaver = cases[i][1], *successor = cases[i][2];
        rig_open(state);
        create(follower, "'follows':'ops'");
        update("ops", "layers", weekly("'bo','di','cy'"));
        assert_string_equal(on_call(follower, HOUR_MS), "cy");
        must("Access/RevokeRole", TEXT("'name':'%s','successor':'%s'", leaver, successor));
        assert_string_equal(on_call("ops", HOUR_MS), successor);
        assert_string_equal(on_call(follower, HOUR_MS), "di");
        assert_int_equal(stored(follower)->n_kept_shifts, 0);
        rig_close(state);
    }
}

static void a_change_set_waits_too(void **state)
{
    const char *change = "'name':'s','changes':[{'immediately':%s,'config':{'action':"
                         "'CONFIG_ACTION_UPDATED','schedule':{'name':'ops','timeZone':'UTC',%s}}}]";

    (void)state;
    create("next", "'follows':'ops'");
    must("Config/StageChanges", TEXT(change, "false", weekly("'bo','di','cy'")));
    must("Config/ApplyChanges", "'name':'s','staged':1");
    assert_string_equal(weeks("next"), "cy cy bo di");
    must("Config/StageChanges", TEXT(change, "false", weekly("'bo','cy','di'")));
    must("Config/ApplyChanges", "'name':'s','staged':1");
    must("Config/StageChanges", TEXT(change, "false", weekly("'bo','di','cy'"))); // the same people
    must("Config/ApplyChanges", "'name':'s','staged':1");
    assert_string_equal(weeks("next"), "cy cy bo di");
    must("Config/StageChanges", TEXT(change, "true", weekly("'bo','ricardo','cy'")));
    must("Config/ApplyChanges", "'name':'s','staged':1");
    assert_string_equal(weeks("next"), "ricardo cy bo ricardo");
}

static void before_schema_10_an_edit_does_not_wait(void **state)
{
    rig_open_at(9);
    create("next", "'follows':'ops'");
    cover("ricardo", "bo", 0, 5 * DAY_MS);
    update("ops", "layers", weekly("'bo','di','cy'"));
    assert_string_equal(on_call("next", HOUR_MS), "di");
    update("ops", "layers", weekly("'di','cy'"));
    assert_string_equal(weeks("ops"), "di cy di cy");
    rig_close(state);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_newcomer_becomes_the_secondary_at_the_handoff),
        TEST(the_editor_can_ask_for_now_or_undo_the_edit),
        TEST(removing_the_person_on_call_hands_off_at_once),
        TEST(a_swap_holds_when_the_other_person_is_removed),
        TEST(a_removed_person_does_not_come_back_from_cover),
        TEST(a_restart_or_a_new_layer_waits),
        TEST(a_part_time_turn_is_kept_as_a_whole),
        TEST(hours_with_nobody_are_filled_at_once),
        TEST(dates_in_the_edit_count),
        TEST(those_who_stay_keep_a_shared_shift),
        TEST(a_successor_takes_a_kept_shift),
        cmocka_unit_test(a_successor_is_not_kept_as_their_own_backup),
        TEST(a_change_set_waits_too),
        cmocka_unit_test(before_schema_10_an_edit_does_not_wait),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
