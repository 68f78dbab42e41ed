// SPDX-License-Identifier: Apache-2.0
// Holiday calendars with support hours and routes, and what repeats monthly. Time starts on Saturday,
// 2012-06-30, at 05:18 in Prague.
#include <stdio.h>
#include <string.h>

#include "base/limits/schedules.h"
#include "state/status_page/site_rig.h"

enum { HOUR = 3600, DAY = 24 * HOUR, MIDNIGHT = -5 * HOUR - 18 * 60 };
#define JULY(day, hour) (MIDNIGHT + (day)*DAY + (hour)*HOUR)

// Ends a request, and adds the offsets that an API worker would.
#define IN_PRAGUE                                                                                  \
    "'time_zone':'Europe/Prague'}},'clock':{'name':'Europe/"                                       \
    "Prague','time_zones':'2012b','starts':[0],'offsets':[7200]"
#define DAYTIME  "[{'starts':'06:00','ends':'18:00'}]"
#define CALENDAR "'holiday_calendar':{'name':'cz','teams':['ops'],'holidays':[%s]}"

static void team_with(const char *holidays)
{
    ok("ada", "create_team", "'team':{'name':'ops','members':['sam']}");
    ok("ada", "update_service", "'service':{'name':'web','team':'ops'}");
    ok("sam", "create_holiday_calendar", CALENDAR, holidays);
}

static void got_at(int64_t s, const char *what)
{
    char line[100];

    snprintf(line, sizeof line, "%d %s", (int)s, what);
    got(line);
}

static void support_hours_wait_for_the_end_of_the_teams_holidays(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    team_with("{'date':'06-30'},{'date':'2012-07-01','last_date':'2012-08-20'}");
    ok("ada", "update_service",
       "'service':{'name':'web','team_holidays':true,'support_hours':" DAYTIME "," IN_PRAGUE);
    fire("a");
    got("0 sam NTFY ALT-1"); // with low urgency
    until(JULY(52, 7));      // 21 August
    got_at(JULY(52, 6), "sam NTFY ALT-1");
}

static void removing_a_holiday_pages_for_the_alerts_that_wait(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    team_with("{'date':'2012-06-30'}");
    ok("ada", "update_service",
       "'service':{'name':'web','team_holidays':true,'support_hours':" DAYTIME "," IN_PRAGUE);
    fire("a");
    got("0 sam NTFY ALT-1"); // with low urgency
    until(JULY(0, 12));
    assert_null(next_message());
    ok("sam", "delete_holiday_calendar", "'name':'cz'");
    until(JULY(0, 13));
    got_at(JULY(0, 12), "sam NTFY ALT-1");
}

static void a_calendar_that_a_team_only_owns_delays_no_page(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    team_with("");
    ok("ada", "update_service",
       "'service':{'name':'web','team_holidays':true,'support_hours':" DAYTIME "," IN_PRAGUE);
    for (int i = 0; i < WF_TEAM_CALENDARS_MAX; i++)
        ok("tia", "create_holiday_calendar",
           "'holiday_calendar':{'name':'c%d','owner_team':'ops','holidays':[{'date':'06-30'}]}", i);
    ok("sam", "update_holiday_calendar", CALENDAR, "{'date':'12-25'}");
    until(JULY(0, 12));
    fire("a");
    got_at(JULY(0, 12), "sam NTFY ALT-1");
}

static void a_route_follows_the_holidays_only_if_it_asks_to(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 86400));
    team_with("{'date':'2012-06-30'}");
    ok("ada", "create_policy", "'policy':{'name':'night','steps':[" STEP("tia", 86400) "]}");
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','policy':'night','outside_hours':true,'hours':" DAYTIME
       "," IN_PRAGUE);
    until(JULY(0, 12));
    fire("a");
    got_at(JULY(0, 12), "sam NTFY ALT-1");
    ok("ada", "update_route", "'route':{'name':'r','team_holidays':true}");
    fire("b");
    got_at(JULY(0, 12), "tia NTFY ALT-2");
}

static void only_a_team_chooses_its_holidays(void **state)
{
    static const char *const bad[] = {"{'date':'2012-02-30'}", "{'date':'24.12.2012'}",
                                      "{'date':'2012-07-02','last_date':'2012-07-01'}",
                                      "{'date':'2012-07-02','last_date':'07-03'}",
                                      "{'date':'01-01','last_date':'12-31'}"};
    (void)state;
    team_with("");
    assert_int_equal(
        ask("tia", "create_holiday_calendar", "'holiday_calendar':{'name':'x','teams':['ops']}"),
        WF_PERMISSION_DENIED);
    assert_int_equal(ask("ada", "delete_team", "'name':'ops'"), WF_FAILED_PRECONDITION);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        assert_int_equal(ask("sam", "update_holiday_calendar", CALENDAR, bad[i]),
                         WF_INVALID_ARGUMENT);
        blamed(&rig.w, 0, "holiday_calendar.holidays", 0);
    }
    ok("ada", "update_team", "'team':{'name':'ops','members':['tia']}");
    assert_int_equal(ask("sam", "update_holiday_calendar", CALENDAR, "{'date':'12-25'}"),
                     WF_PERMISSION_DENIED);
    for (int i = 1; i <= WF_TEAM_CALENDARS_MAX; i++)
        assert_int_equal(ask("tia", "create_holiday_calendar",
                             "'holiday_calendar':{'name':'c%d','teams':['ops']}", i),
                         i < WF_TEAM_CALENDARS_MAX ? WF_OK : WF_INVALID_ARGUMENT);
    ask("ada", "update_service", "'service':{'name':'web','team_holidays':true}");
    blamed(&rig.w, 0, "service.team_holidays", 0);
}

static void holidays_are_listed_by_day(void **state)
{
    Wf__ListHolidaysRequest q = WF__LIST_HOLIDAYS_REQUEST__INIT;
    Wf__GetHolidayCalendarRequest get = WF__GET_HOLIDAY_CALENDAR_REQUEST__INIT;
    WF_SCOPED_BUF(days, 1000);
    char token[20] = "";

    (void)state;
    team_with(
        "{'date':'12-31','last_date':'01-01','name':'New Year'},{'date':'02-29'},"
        "{'date':'2013-03-31','last_date':'2013-04-01','name':'Easter'},{'date':'2012-04-09'}");
    ok("ada", "create_holiday_calendar",
       "'holiday_calendar':{'name':'unused','holidays':[{'date':'08-08'}]}");
    q.page_size = 3;
    q.page_token = token;
    do {
        const Wf__ListHolidaysResponse *r = query(&rig.w, &q.base);
        for (size_t i = 0; i < r->n_days; i++)
            wf_buf_printf(&days, "%s %s, ", r->days[i]->date, r->days[i]->name);
        snprintf(token, sizeof token, "%s", r->next_page_token);
    } while (*token);
    assert_string_equal(
        wf_buf_text(&days),
        "2012-12-31 New Year, 2013-01-01 New Year, 2013-03-31 Easter, 2013-04-01 Easter, ");
    get.name = "cz";
    const Wf__GetHolidayCalendarResponse *r = query(&rig.w, &get.base);
    assert_int_equal(r->holiday_calendar->condition->last_year, 2013);
}

static void a_monthly_silence_holds_alerts_on_its_day(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("sam", "create_silence",
       "'silence':{'name':'s','service':'web','monthly':'second tuesday',"
       "'hours':[{'starts':'22:00','ends':'02:00'}]," IN_PRAGUE);
    static const int days[] = {3, 10, 17, 38, 45}; // Tuesdays; 45 is 14 August
    for (int i = 0; i < 5; i++) {
        char line[40];
        until(JULY(days[i], 23));
        fire("a");
        until(JULY(days[i], 27));
        snprintf(line, sizeof line, "sam NTFY ALT-%d", i + 1);
        got_at(JULY(days[i], days[i] == 10 || days[i] == 45 ? 26 : 23), line);
        act("sam", "resolve", i + 1);
    }
    ask("sam", "update_silence", "'silence':{'name':'s','monthly':'fifth tuesday'}");
    blamed(&rig.w, 0, "silence.monthly", 0);
    ask("sam", "update_silence",
        "'silence':{'name':'s','hours':[{'weekdays':['WEEKDAY_MONDAY']}]}");
    blamed(&rig.w, 0, "silence.hours", 0);
    ask("sam", "create_silence", "'silence':{'name':'t','service':'web','monthly':'day 1'}");
    assert_false(rig.w.result->code == WF_OK);
}

static void monthly_maintenance_is_announced_a_week_ahead(void **state)
{
    Wf__GetMaintenanceRequest get = WF__GET_MAINTENANCE_REQUEST__INIT;

    (void)state;
    SITE("");
    ok("chris", "create_maintenance",
       "'maintenance':{'name':'m','display_name':'Patches','body':'Slow.','groups':['Dev'],"
       "'monthly':'second tuesday','ends_at':'2012-09-01T00:00:00Z',"
       "'hours':[{'starts':'22:00','ends':'02:00'}]," IN_PRAGUE);
    until(JULY(3, 22) - 1);
    shown("");
    until(JULY(3, 22));
    shown("1 level 1 'Patches' Dev: Scheduled");
    until(JULY(10, 22));
    shown("1 level 2 'Patches' Dev: In progress Scheduled");
#define DONE "level 0 'Patches' Dev: Completed In progress Scheduled"
    until(JULY(20, 0));
    shown("1 " DONE);
    get.name = "m";
    const Wf__GetMaintenanceResponse *r = query(&rig.w, &get.base);
    assert_int_equal(wf_timestamp_ms(r->maintenance->condition->starts_at),
                     rig.began + JULY(45, 22) * 1000LL);
    until(JULY(39, 0));
    shown("2 level 1 'Patches' Dev: Scheduled | 1 " DONE);
    ok("chris", "update_maintenance", "'maintenance':{'name':'m','monthly':'day 25'}");
#define MOVED "2 level 0 'Patches' Dev: Cancelled Scheduled | 1 " DONE
    shown(MOVED);
    until(JULY(90, 0));
    shown("3 " DONE " | " MOVED);
    assert_int_equal(recorded("is over, and is deleted"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(support_hours_wait_for_the_end_of_the_teams_holidays),
        PAGING_TEST(removing_a_holiday_pages_for_the_alerts_that_wait),
        PAGING_TEST(a_calendar_that_a_team_only_owns_delays_no_page),
        PAGING_TEST(a_route_follows_the_holidays_only_if_it_asks_to),
        PAGING_TEST(only_a_team_chooses_its_holidays),
        PAGING_TEST(holidays_are_listed_by_day),
        PAGING_TEST(a_monthly_silence_holds_alerts_on_its_day),
        PAGING_TEST(monthly_maintenance_is_announced_a_week_ahead),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
