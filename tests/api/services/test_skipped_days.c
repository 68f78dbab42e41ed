// SPDX-License-Identifier: Apache-2.0
// Days that a schedule skips on purpose are no gaps.
#include <string.h>

#include "proto/time.h"
#include "shift_rig.h"
#include "watchfire/v1/shift.pb-c.h"

// A daily layer that skips the day after tomorrow's turn.
static const char *daily(const char *users)
{
    static const char *const days[] = {"THURSDAY", "FRIDAY",  "SATURDAY", "SUNDAY",
                                       "MONDAY",   "TUESDAY", "WEDNESDAY"};

    return TEXT("{'users':[%s],'unit':'TURN_UNIT_DAY','firstHandover':'%s','skipDays':"
                "['WEEKDAY_%s']}",
                users, local_time(0), days[(rig.began / DAY_MS + 2) % 7]);
}

static const Wf__OnCall *ahead(int64_t ms)
{
    const Wf__GetOnCallResponse *r = must(
        "Schedule/GetOnCall", TEXT("'schedule':'days','aheadFor':'bo','at':'%s'", timestamp(ms)));

    return r->on_call[0];
}

static bool has_gap_risk(void)
{
    const Wf__ListRisksResponse *r = must("Schedule/ListRisks", "'pageSize':100");

    for (size_t i = 0; i < r->n_risks; i++)
        if (r->risks[i]->kind == WF__RISK_KIND__GAP &&
            strcmp(r->risks[i]->where, "schedule days") == 0)
            return true;
    return false;
}

static void a_skipped_day_is_no_gap(void **state)
{
    (void)state;
    assert_int_equal(create("days", TEXT("'layers':[%s]", daily("'bo','cy'")))->n_gaps, 0);
    assert_int_equal(ahead(HOUR_MS)->n_gaps + ahead(HOUR_MS)->n_paging_gaps, 0);
    assert_false(ahead(HOUR_MS)->skipped);
    assert_true(ahead(2 * DAY_MS)->skipped);
    assert_false(has_gap_risk());
    const Wf__GetShiftsResponse *r = must("Schedule/GetShifts", "'schedule':'days'");
    assert_true(r->shifts[2]->skipped && r->shifts[2]->n_users == 0);
    create("next", "'follows':'days'");
    const Wf__GetTeamTimelineResponse *t = must("Shift/GetTeamTimeline", "'schedule':'next'");
    assert_true(t->lanes[0]->shifts[2]->skipped && !t->lanes[0]->shifts[1]->skipped);
}

static void a_gap_beside_a_skipped_day_stays_one(void **state)
{
    (void)state;
    const Wf__CreateScheduleResponse *r =
        create("days", TEXT("'layers':[%s]", daily("'bo','','cy','di','bo','cy'")));

    assert_int_equal(r->n_gaps, 10);
    assert_int_equal(wf_timestamp_ms(r->gaps[0]->starts_at), rig.began + DAY_MS);
    assert_int_equal(wf_timestamp_ms(r->gaps[0]->ends_at), rig.began + 2 * DAY_MS);
    assert_int_equal(wf_timestamp_ms(ahead(HOUR_MS)->paging_gaps[0]->ends_at),
                     rig.began + 2 * DAY_MS);
    assert_true(has_gap_risk());
}

static void a_day_that_another_layer_should_cover_is_a_gap(void **state)
{
    (void)state;
    create("days",
           TEXT("'layers':[{'users':['di'],'unit':'TURN_UNIT_WEEK','firstHandover':'%s'},%s]",
                local_time(0), daily("'bo','cy'")));
    must("Access/GrantRole", "'name':'di','role':'ROLE_VIEWER'");
    assert_int_equal(ahead(HOUR_MS)->n_gaps, 2);
}

static void a_skipped_day_on_which_a_policy_pages_nobody_is_a_risk(void **state)
{
    (void)state;
    create("days", TEXT("'layers':[%s]", daily("'bo','cy'")));
    must("Policy/CreatePolicy",
         "'policy':{'name':'two','steps':[{'schedules':['days']},{'schedules':['ops']}]}");
    assert_false(has_gap_risk());
    must("Policy/CreatePolicy", "'policy':{'name':'one','steps':[{'schedules':['days']}]}");
    assert_true(has_gap_risk());
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_skipped_day_is_no_gap),
        TEST(a_gap_beside_a_skipped_day_stays_one),
        TEST(a_day_that_another_layer_should_cover_is_a_gap),
        TEST(a_skipped_day_on_which_a_policy_pages_nobody_is_a_risk),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
