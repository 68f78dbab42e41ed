// SPDX-License-Identifier: Apache-2.0
// A swap holds or ends as a whole, and an override that changes nothing says so.
// In "ops", sam has hours 0 to 8, tia 8 to 16, and chris 16 to 24. tia and chris take notices.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "proto/time.h"
#include "state/core/resources/things.h"
#include "state/paging.h"
#include "query/wording/delivery_wording.h"
#include "watchfire/v1/schedule.pb-c.h"
#include "watchfire/v1/shift.pb-c.h"

#define CASE(name) static void name(void **state __attribute__((unused)))
#define PLAN       "'plan':{'time_zones':'2026a','revision':%d,'starts':%d,'ends':%d,'layers':[%s]"
#define USUAL      "{'minutes':[480,480,480],'users':[1,2,3]}"

static const int64_t HOUR = 3600;

static wf_unix_ms ms_at(int hour)
{
    return rig.began / 60000 * 60000 + hour * HOUR * 1000;
}

static const char *at(int hour)
{
    static char texts[4][WF_RFC3339_SIZE];
    static unsigned next;
    return wf_rfc3339(ms_at(hour), texts[next++ % 4]);
}

static void begin(void)
{
    int first = (int)(rig.began / 60000);

    (void)ask("tia", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
              contact("tia", "NTFY", ""));
    (void)ask("chris", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
              contact("chris", "NTFY", ""));
    ok("ada", "create_schedule",
       "'schedule':{'name':'ops','time_zone':'UTC','layers':[{'users':['sam','tia','chris'],"
       "'unit':1,'first_handover':'2012-01-01T00:18'}]}}," PLAN,
       0, first, first + 1440, USUAL);
    skip_shift_news();
}

// The layer gets those turns, in which 1 is sam, 2 tia, 3 chris and 4 ricardo.
static void edit_with(const char *turns, const char *more)
{
    static int edits;
    int first = (int)(rig.began / 60000);

    ok("ada", "update_schedule",
       "%s'update_mask':'layers','schedule':{'name':'ops','layers':[{'name':'%d','users':['sam',"
       "'tia','chris','ricardo'],'unit':1,'first_handover':'2012-01-01T00:18'}]}}," PLAN,
       more, ++edits, (int)wf_thing_revision(&rig.w.s->db, &wf_kind_schedule, "ops"), first,
       first + 1440, turns);
}
#define edit(turns) edit_with(turns, "")

// Returns the nth override or request, or NULL.
static const Wf__Override *entry(size_t n)
{
    Wf__GetShiftsRequest q = WF__GET_SHIFTS_REQUEST__INIT;
    Google__Protobuf__Timestamp starts, ends;

    wf_timestamp_init(&starts, ms_at(0));
    wf_timestamp_init(&ends, ms_at(24));
    q.schedule = "ops";
    q.starts_at = &starts;
    q.ends_at = &ends;
    const Wf__GetShiftsResponse *r = query(&rig.w, &q.base);
    assert_non_null(r);
    return n < r->n_overrides ? r->overrides[n] : NULL;
}

static const Wf__LaneShift *shift_at(int hour)
{
    Wf__GetTeamTimelineRequest q = WF__GET_TEAM_TIMELINE_REQUEST__INIT;
    Google__Protobuf__Timestamp starts, ends;

    wf_timestamp_init(&starts, ms_at(hour));
    wf_timestamp_init(&ends, ms_at(hour) + 1);
    q.starts_at = &starts;
    q.ends_at = &ends;
    const Wf__GetTeamTimelineResponse *r = query(&rig.w, &q.base);
    assert_non_null(r);
    return r->lanes[0]->shifts[0];
}

static void on_call(int hour, const char *user)
{
    const Wf__LaneShift *s = shift_at(hour);

    assert_string_equal(s->n_users > 0 ? s->users[0] : "", user);
}

// Takes all messages of the next two minutes, and returns who got one with that passage: "chris tia ".
static const char *told(const char *passage)
{
    static char users[200];
    const Wf__Delivery *d;

    *users = '\0';
    until((rig.w.now - rig.began) / 1000 + 120);
    for (const struct message *m; (m = next_message());) {
        assert_int_equal(wf_state_delivery(rig.w.r, m->page, &d, NULL), WF_OK);
        d = wf_state_word_delivery(rig.w.r, d, (struct wf_time_zone){0}, rig.w.now);
        print_message("%s: %s\n", d->page->user, d->page->text);
        if (strstr(d->page->text, passage))
            (void)snprintf(users + strlen(users), sizeof users - strlen(users), "%s ",
                           d->page->user);
    }
    return users;
}

static void both_told(const char *passage)
{
    const char *users = told(passage);

    assert_int_equal(strlen(users), strlen("chris tia "));
    assert_non_null(strstr(users, "chris"));
}

// chris takes hours 8 to 16, and tia 16 to 24.
static void swap(void)
{
    begin();
    ok("tia", "offer_shift",
       "'schedule':'ops','to':'chris','starts_at':'%s','ends_at':'%s','in_return':{'starts_at':"
       "'%s','ends_at':'%s'}",
       at(8), at(16), at(16), at(24));
    ok("chris", "accept_shift", "'id':'%s'", entry(0)->id);
    assert_string_equal(told("accepted your swap"), "tia ");
}

static int offer_swap(const char *to, int from, int until)
{
    return ask(
        "tia", "offer_shift",
        "'schedule':'ops','to':'%s','starts_at':'%s','ends_at':'%s','in_return':{'starts_at':"
        "'%s','ends_at':'%s'}",
        to, at(8), at(16), at(from), at(until));
}

CASE(a_swap_that_nobody_could_accept_is_refused_at_once)
{
    begin();
    assert_int_equal(offer_swap("chris", 15, 24), WF_INVALID_ARGUMENT);
    refused(&rig.w, "OUT_OF_RANGE", "the two periods overlap");
    assert_int_equal(offer_swap("sam", 16, 24), WF_FAILED_PRECONDITION);
    refused(&rig.w, "NOT_ON_CALL", "sam has no shift in the period in return");
    ok("ada", "create_override",
       "'override':{'schedule':'ops','user':'sam','instead_of':'chris','starts_at':'%s','ends_at':'"
       "%s'}",
       at(22), at(24));
    assert_int_equal(offer_swap("chris", 16, 24), WF_FAILED_PRECONDITION);
    refused(&rig.w, "NOT_ON_CALL", "chris has already given away a part");
    assert_int_equal(offer_swap("chris", 16, 22), WF_OK);
    assert_string_equal(told("to swap"), "chris ");
}

CASE(everyone_who_was_asked_hears_of_a_cancellation)
{
    begin();
    ok("tia", "offer_shift", "'schedule':'ops','starts_at':'%s','ends_at':'%s'", at(8), at(16));
    assert_string_equal(told("to cover"), "chris ");
    ok("ada", "delete_override", "'id':'%s'", entry(0)->id);
    both_told("cancelled a cover request");
}

static size_t swaps_ended_by_last_edit(void)
{
    Wf__UpdateScheduleResponse *r = wf__update_schedule_response__unpack(
        NULL, rig.w.result->response.len, rig.w.result->response.data);
    const Wf__ScheduleImpact *impact = r->shift_report->schedules[0];
    size_t n = 0;

    for (size_t i = 0; i < impact->n_overrides; i++)
        n += (size_t)impact->overrides[i]->swap_ends;
    wf__update_schedule_response__free_unpacked(r, NULL);
    return n;
}

// --- edits --------------------------------------------------------------------------------------

#define CHRIS_LOSES_HIS "{'minutes':[480,480,480],'users':[1,2,4]}"

CASE(both_halves_have_the_whole_swap)
{
    char first[32], second[32];

    swap();
    (void)snprintf(first, sizeof first, "%s", entry(0)->id);
    (void)snprintf(second, sizeof second, "%s", entry(1)->id);
    assert_string_equal(entry(0)->swap->id, first);
    assert_string_equal(entry(0)->swap->other_half, second);
    assert_string_equal(entry(1)->swap->id, first);
    assert_int_equal(wf_timestamp_ms(entry(1)->in_return->starts_at), ms_at(8));
    assert_int_equal(entry(1)->swap->agreed->seconds, 8 * HOUR);
}

CASE(an_edit_that_voids_one_half_ends_both_for_good)
{
    swap();
    edit_with(CHRIS_LOSES_HIS, "'dry_run':true,");
    assert_int_equal(swaps_ended_by_last_edit(), 1);
    assert_string_equal(told(""), "");
    on_call(9, "chris");
    edit(CHRIS_LOSES_HIS);
    assert_null(entry(0));
    on_call(9, "tia");
    both_told("has ended: the rotation or another override has changed");
    edit(USUAL);
    on_call(17, "chris");
    assert_string_equal(told("put you on call"), "chris ");
}

CASE(a_half_that_shrinks_ends_the_swap)
{
    swap();
    edit("{'minutes':[480,240,240,480],'users':[1,2,4,3]}");
    assert_null(entry(0));
    on_call(17, "chris");
    both_told("no longer replaces");
}

CASE(a_handoff_that_moves_a_little_ends_no_swap)
{
    swap();
    edit_with("{'minutes':[510,480,450],'users':[1,2,3]}", "'dry_run':true,");
    assert_int_equal(swaps_ended_by_last_edit(), 0);
    edit("{'minutes':[510,480,450],'users':[1,2,3]}");
    on_call(9, "chris");
    on_call(17, "tia");
    assert_string_equal(told("has ended"), "");
}

CASE(a_half_that_is_being_worked_stays)
{
    swap();
    until(9 * HOUR);
    edit_with(CHRIS_LOSES_HIS, "'dry_run':true,");
    assert_int_equal(swaps_ended_by_last_edit(), 1);
    edit(CHRIS_LOSES_HIS);
    on_call(10, "chris");
    assert_null(entry(0)->swap);
    assert_null(entry(1));
    both_told("stays on call for");
}

CASE(a_running_half_that_is_voided_ends_the_other)
{
    swap();
    until(9 * HOUR);
    edit_with("{'minutes':[480,480,480],'users':[1,4,3]}", "'immediately':true,");
    on_call(17, "chris");
    assert_null(entry(0));
    both_told("has ended");
}

CASE(a_half_that_was_worked_is_not_repaid)
{
    swap();
    until(17 * HOUR);
    edit(CHRIS_LOSES_HIS);
    on_call(9, "chris");
    on_call(18, "ricardo");
    both_told("has already worked");
}

CASE(hours_that_are_passed_on_end_no_swap)
{
    swap();
    ok("ada", "create_override",
       "'override':{'schedule':'ops','user':'ricardo','instead_of':'chris','starts_at':'%s',"
       "'ends_at':'%s'}",
       at(8), at(16));
    assert_int_equal(entry(0)->no_effect, WF__NO_EFFECT__UNSPECIFIED);
    assert_string_equal(entry(0)->passed_on_to[0], "ricardo");
    on_call(17, "tia");
    assert_string_equal(told("has ended"), "");
}

// --- cancelling and leaving ---------------------------------------------------------------------

CASE(the_swaps_id_cancels_what_is_left)
{
    swap();
    until(17 * HOUR);
    ok("tia", "delete_override", "'id':'%s'", entry(1)->swap->id);
    on_call(18, "chris");
    assert_null(entry(0)->swap);
    assert_string_equal(told("The other shift of the swap has ended"), "chris ");
}

CASE(a_lost_role_ends_the_swap)
{
    swap();
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_VIEWER'");
    assert_null(entry(0));
    on_call(9, "tia");
    assert_non_null(strstr(told("can no longer be on call"), "tia"));
}

CASE(an_offboarding_ends_a_swap_that_has_not_begun)
{
    swap();
    ok("ada", "revoke_role", "'name':'chris','successor':'ricardo'");
    assert_null(entry(0));
    on_call(9, "tia");
    on_call(17, "ricardo");
    assert_non_null(strstr(told("can no longer be on call"), "tia"));
}

CASE(a_successor_inherits_what_is_owed)
{
    swap();
    until(9 * HOUR);
    ok("ada", "revoke_role", "'name':'tia','successor':'ricardo'");
    on_call(10, "chris");
    on_call(17, "ricardo");
    assert_string_equal(told("has ended"), "");
}

CASE(a_deleted_schedule_ends_its_swaps)
{
    swap();
    ok("ada", "delete_schedule", "'name':'ops'");
    both_told("the schedule was deleted");
}

// --- other overrides ----------------------------------------------------------------------------

CASE(an_override_without_effect_is_marked_until_it_applies_again)
{
    begin();
    ok("ada", "create_override",
       "'override':{'schedule':'ops','user':'ricardo','instead_of':'chris','starts_at':'%s',"
       "'ends_at':'%s'}",
       at(16), at(24));
    assert_int_equal(entry(0)->no_effect, WF__NO_EFFECT__UNSPECIFIED);
    edit(CHRIS_LOSES_HIS); // gives ricardo those hours anyway
    assert_int_equal(entry(0)->no_effect, WF__NO_EFFECT__NO_SHIFT);
    assert_int_equal(wf_timestamp_ms(entry(0)->no_effect_from), ms_at(16));
    assert_int_equal(shift_at(17)->origin, WF__SHIFT_ORIGIN__ROTATION);
    edit(USUAL);
    assert_int_equal(entry(0)->no_effect, WF__NO_EFFECT__UNSPECIFIED);
    assert_int_equal(shift_at(17)->origin, WF__SHIFT_ORIGIN__OVERRIDE);
    ok("ada", "grant_role", "'name':'ricardo','role':'ROLE_VIEWER'");
    assert_int_equal(entry(0)->no_effect, WF__NO_EFFECT__UNAVAILABLE);
    assert_string_equal(told("put you on call"), "chris ");
}

static void cover(const char *user, const char *instead_of, int from, int until)
{
    ok("ada", "create_override",
       "'override':{'schedule':'ops','user':'%s','instead_of':'%s','starts_at':'%s','ends_at':'%s'"
       "}",
       user, instead_of, at(from), at(until));
    (void)told("");
}

CASE(an_offboarding_revives_no_override)
{
    begin();
    cover("chris", "sam", 8, 16);
    ok("ada", "revoke_role", "'name':'sam','successor':'tia'");
    on_call(9, "tia");
    assert_null(entry(0));
    assert_string_equal(told("took you off call"), "");
}

CASE(cover_for_a_leaver_spares_the_successors_shift_before_it)
{
    begin();
    cover("ricardo", "tia", 4, 20);
    ok("ada", "revoke_role", "'name':'tia','successor':'sam'");
    on_call(5, "sam");
    on_call(9, "ricardo");
}

CASE(cover_for_a_leaver_ends_at_the_successors_shift)
{
    begin();
    edit("{'minutes':[480,480,480],'users':[1,2,1]}");
    cover("chris", "sam", 1, 24);
    ok("ada", "revoke_role", "'name':'sam','successor':'tia'");
    on_call(2, "chris");
    on_call(9, "tia");
    on_call(17, "tia");
    assert_string_equal(told("took you off call"), "chris ");
}

CASE(an_offboarding_keeps_the_order_of_overrides)
{
    begin();
    cover("chris", "sam", 1, 7);
    cover("ricardo", "chris", 2, 4);
    ok("ada", "revoke_role", "'name':'sam','successor':'ada'");
    on_call(3, "ricardo");
    on_call(5, "chris");
}

// --- time off, and who is asked -----------------------------------------------------------------

CASE(people_are_told_of_time_off_that_somebody_else_enters)
{
    begin();
    ok("ada", "request_time_off", "'user':'tia','starts_at':'%s','ends_at':'%s'", at(1), at(2));
    int64_t id = wf_db_int(&rig.w.s->db, 0, "SELECT id FROM time_off", "");
    assert_string_equal(told("added time off for you"), "tia ");
    ok("ada", "request_time_off", "'user':'tia','starts_at':'%s','ends_at':'%s'", at(1), at(2));
    ok("tia", "request_time_off", "'starts_at':'%s','ends_at':'%s'", at(1), at(3));
    assert_string_equal(told(""), "");
    ok("ada", "request_time_off", "'id':'off-%d','starts_at':'%s','ends_at':'%s'", (int)id, at(8),
       at(16));
    assert_string_equal(told("Cover was requested"), "tia ");
    ok("ada", "delete_time_off", "'id':'off-%d'", (int)id);
    assert_string_equal(told("deleted your time off"), "tia ");
}

CASE(the_owner_of_a_teams_schedule_finds_its_requests)
{
    Wf__ListCoverRequestsRequest q = WF__LIST_COVER_REQUESTS_REQUEST__INIT;

    begin();
    ok("ada", "create_team", "'team':{'name':'core','manager':'ricardo','members':['ricardo']}");
    ok("ada", "update_schedule",
       "'schedule':{'name':'ops','owner_team':'core'},'update_mask':'ownerTeam,manager'");
    ok("tia", "offer_shift", "'schedule':'ops','starts_at':'%s','ends_at':'%s'", at(8), at(16));
    q.user = "ricardo";
    assert_int_equal(((Wf__ListCoverRequestsResponse *)query(&rig.w, &q.base))->n_requests, 1);
    assert_string_equal(told("asks someone"), "chris ");
}

// --- swaps from schema 8 ------------------------------------------------------------------------

static int open_at_schema_8(void **state)
{
    int newest = world_schema;

    world_schema = 8;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}
#define OLD_TEST(name) cmocka_unit_test_setup_teardown(name, open_at_schema_8, rig_close)

CASE(a_stored_swap_ends_as_a_whole)
{
    swap();
    ok(NULL, "migrate", "'schema':9");
    assert_string_equal(told(""), "");
    assert_non_null(entry(1)->swap);
    edit("{'minutes':[480,240,240,480],'users':[1,2,4,3]}");
    assert_null(entry(0));
    both_told("has ended");
}

CASE(a_swap_that_was_one_sided_ends_at_the_upgrade)
{
    swap();
    edit(CHRIS_LOSES_HIS);
    on_call(9, "chris");
    assert_string_equal(told(""), "");
    ok(NULL, "migrate", "'schema':9");
    both_told("has ended");
    on_call(9, "tia");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_swap_that_nobody_could_accept_is_refused_at_once),
        PAGING_TEST(everyone_who_was_asked_hears_of_a_cancellation),
        PAGING_TEST(both_halves_have_the_whole_swap),
        PAGING_TEST(an_edit_that_voids_one_half_ends_both_for_good),
        PAGING_TEST(a_half_that_shrinks_ends_the_swap),
        PAGING_TEST(a_handoff_that_moves_a_little_ends_no_swap),
        PAGING_TEST(a_half_that_is_being_worked_stays),
        PAGING_TEST(a_running_half_that_is_voided_ends_the_other),
        PAGING_TEST(a_half_that_was_worked_is_not_repaid),
        PAGING_TEST(hours_that_are_passed_on_end_no_swap),
        PAGING_TEST(the_swaps_id_cancels_what_is_left),
        PAGING_TEST(a_lost_role_ends_the_swap),
        PAGING_TEST(an_offboarding_ends_a_swap_that_has_not_begun),
        PAGING_TEST(a_successor_inherits_what_is_owed),
        PAGING_TEST(an_offboarding_revives_no_override),
        PAGING_TEST(cover_for_a_leaver_spares_the_successors_shift_before_it),
        PAGING_TEST(cover_for_a_leaver_ends_at_the_successors_shift),
        PAGING_TEST(an_offboarding_keeps_the_order_of_overrides),
        PAGING_TEST(a_deleted_schedule_ends_its_swaps),
        PAGING_TEST(an_override_without_effect_is_marked_until_it_applies_again),
        PAGING_TEST(people_are_told_of_time_off_that_somebody_else_enters),
        PAGING_TEST(the_owner_of_a_teams_schedule_finds_its_requests),
        OLD_TEST(a_stored_swap_ends_as_a_whole),
        OLD_TEST(a_swap_that_was_one_sided_ends_at_the_upgrade),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
