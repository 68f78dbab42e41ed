// SPDX-License-Identifier: Apache-2.0
// The report of on-call hours: against a count of every minute, and with interruptions.
#include "state/paging_rig.h"

#include <glib.h>
#include <stdlib.h>
#include <time.h>

#include "base/version.h"
#include "state/oncall/schedule_fixture.h"
#include "query/reports/report.h"

enum { MINUTE = 60, HOUR = 3600, DAY = 24 * HOUR };

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

// Finds the changes of the clock in steps of half an hour.
static int read_zone(const char *name, wf_unix_ms from, wf_unix_ms to, struct wf_zone *out,
                     struct wf_err *err)
{
    g_autoptr(GTimeZone) tz = g_time_zone_new_identifier(name);

    if (!tz)
        return wf_fail(err, WF_INVALID_ARGUMENT, "no such zone");
    out->n = 0;
    for (int64_t s = from / 1800000 * 1800; s <= to / 1000; s += 1800) {
        int interval = g_time_zone_find_interval(tz, G_TIME_TYPE_UNIVERSAL, s);
        int64_t offset = g_time_zone_get_offset(tz, interval) * 1000LL;
        if (out->n > 0 && out->parts[out->n - 1].offset == offset)
            continue;
        out->parts[out->n].from = s * 1000;
        out->parts[out->n++].offset = offset;
    }
    return WF_OK;
}

// Returns NULL after an error.
static const void *report(const ProtobufCMessage *request)
{
    const struct wf_report_ask ask = {"ada", rig.w.now, {never, NULL}, read_zone};
    ProtobufCMessage *response;

    return wf_state_report(rig.w.r, &ask, request, &response, &rig.w.err) == WF_OK ? response
                                                                                   : NULL;
}

// --- every minute ---------------------------------------------------------------------------------

enum { PEOPLE = 4, SCHEDULES = 3, ZONES = 5, KINDS = 4, RUN_DAYS = 45, RUN = RUN_DAYS * 24 * 60 };
static const char *const people[PEOPLE] = {"ricardo", "chris", "sam", "tia"};
static const char *const schedules[SCHEDULES] = {"a", "b", "c"};
// Lord Howe changes by half an hour, and Santiago at midnight.
static const char *const zones[ZONES] = {"Europe/Berlin", "America/New_York", "Australia/Lord_Howe",
                                         "America/Santiago", "Asia/Kathmandu"};

struct season {
    const char *begins, *start_date, *end_date;
    int first, last; // the same as month * 100 + day
};
static const struct season seasons[] = {
    {"2027-03-01T00:00:00Z", "2027-03-04", "2027-04-11", 304, 411},
    {"2027-09-28T00:00:00Z", "2027-10-01", "2027-11-09", 1001, 1109}};

struct wall_time {
    short date, weekday, minute; // month * 100 + day; 0 is Sunday; since midnight
};

static struct run {
    GRand *random;
    const struct season *season;
    wf_unix_ms began;
    struct wall_time wall[ZONES][RUN];
    int night_starts, night_ends, weekend_day; // the weekend is that day and Saturday
    int own_zone[PEOPLE];                      // -1: none
    int active;                                // the first so many people are users
    struct {
        uint64_t revision; // 0: it does not exist
        int zone, team;
    } schedule[SCHEDULES];
    signed char kind[PEOPLE][RUN]; // -1: not counted
} run;

static int pick(int n)
{
    return g_rand_int_range(run.random, 0, n);
}

// The C library's clocks, which share no code with the report's.
static void read_wall_clocks(const struct season *season)
{
    run.season = season;
    assert_int_equal(wf_rfc3339_parse(season->begins, &run.began), WF_OK);
    for (int z = 0; z < ZONES; z++) {
        setenv("TZ", zones[z], 1);
        tzset();
        for (int m = 0; m < RUN; m++) {
            struct tm tm;
            localtime_r(&(time_t){run.began / 1000 + m * 60LL}, &tm);
            run.wall[z][m] =
                (struct wall_time){(short)((tm.tm_mon + 1) * 100 + tm.tm_mday), (short)tm.tm_wday,
                                   (short)(tm.tm_hour * 60 + tm.tm_min)};
        }
    }
    unsetenv("TZ");
}

static void create_teams(void)
{
    ok("ada", "create_team", "'team':{'name':'t0'}");
    ok("ada", "create_team", "'team':{'name':'t1'}");
    ok("ada", "create_holiday_calendar",
       "'holiday_calendar':{'name':'h','teams':['t0'],'holidays':[{'date':'03-14'},{'date':'10-03'}"
       ","
       "{'date':'2027-03-26','last_date':'2027-04-04'},{'date':'2027-10-31','last_date':'2027-11-"
       "01'}]}");
}

static int kind_at(int zone, int team, int m)
{
    struct wall_time t = run.wall[zone][m];
    bool holiday = t.date == 314 || t.date == 1003 || (t.date >= 326 && t.date <= 404) ||
                   t.date == 1031 || t.date == 1101;
    int into_night = (t.minute - run.night_starts + 1440) % 1440;

    if (t.date < run.season->first || t.date > run.season->last)
        return -1;
    if (team == 0 && holiday)
        return 3;
    if (t.weekday == 6 || t.weekday == run.weekend_day)
        return 2;
    return into_night < (run.night_ends - run.night_starts + 1440) % 1440;
}

static void note_minute(int schedule, const Wf__Shift *shift, int m)
{
    for (size_t u = 0; u < shift->n_users; u++)
        for (int p = 0; p < PEOPLE; p++) {
            int zone = run.own_zone[p] >= 0 ? run.own_zone[p] : run.schedule[schedule].zone;
            if (strcmp(shift->users[u], people[p]) == 0)
                run.kind[p][m] =
                    (signed char)MAX(run.kind[p][m], kind_at(zone, run.schedule[schedule].team, m));
        }
}

// Notes who would be paged in each minute, before anything changes again.
static void watch(int from, int until)
{
    Wf__GetShiftsRequest q = WF__GET_SHIFTS_REQUEST__INIT;
    Google__Protobuf__Timestamp starts, ends;

    wf_timestamp_init(q.starts_at = &starts, run.began + from * 60000LL);
    wf_timestamp_init(q.ends_at = &ends, run.began + until * 60000LL);
    for (int s = 0; s < SCHEDULES; s++) {
        q.schedule = schedules[s];
        const Wf__GetShiftsResponse *r = run.schedule[s].revision ? query(&rig.w, &q.base) : NULL;
        for (int m = from, i = 0; r && m < until; m++) {
            while (wf_timestamp_ms(r->shifts[i]->ends_at) <= run.began + m * 60000LL)
                assert_true((size_t)++i < r->n_shifts);
            note_minute(s, r->shifts[i], m);
        }
    }
}

struct random_layer {
    Wf__Layer m;
    Wf__Hours hours, *list;
    const char *users[3];
    char handover[20], starts[8], ends[8];
};

static Wf__Layer *random_layer(struct random_layer *l)
{
    wf__layer__init(&l->m);
    wf__hours__init(l->list = &l->hours);
    l->m.users = l->users;
    for (int n = 1 + pick(3); n > 0; n--)
        l->users[l->m.n_users++] = people[pick(run.active)];
    l->m.unit = pick(2) ? WF__TURN_UNIT__HOUR : WF__TURN_UNIT__DAY;
    l->m.length = 3 + (uint32_t)pick(5);
    l->m.joins = pick(2);
    snprintf(l->handover, sizeof l->handover, "2027-01-04T%02d:%02d", pick(24), pick(60));
    snprintf(l->starts, sizeof l->starts, "%02d:%02d", pick(24), pick(60));
    snprintf(l->ends, sizeof l->ends, "%02d:%02d", pick(24), pick(60));
    l->m.first_handover = l->handover;
    l->hours.starts = l->starts;
    l->hours.ends = l->ends;
    l->m.hours = &l->list;
    l->m.n_hours = (size_t)pick(2);
    return &l->m;
}

static void save_schedule(int i)
{
    static struct made made;
    struct random_layer layers[2];
    Wf__Layer *list[] = {random_layer(&layers[0]), random_layer(&layers[1])};
    Wf__Schedule s = WF__SCHEDULE__INIT;
    Wf__UpdateScheduleRequest update = WF__UPDATE_SCHEDULE_REQUEST__INIT;
    Wf__GetScheduleRequest get = WF__GET_SCHEDULE_REQUEST__INIT;

    get.name = s.name = schedules[i];
    s.time_zone = zones[run.schedule[i].zone = pick(ZONES)];
    s.owner_team = (run.schedule[i].team = pick(2)) ? "t1" : "t0";
    s.layers = list;
    s.n_layers = 1 + (size_t)pick(2);
    update.schedule = &s;
    rig.w.plan = plan(&made, &s, run.schedule[i].revision, rig.w.now, rig.w.now + DAYS(60));
    assert_int_equal(run.schedule[i].revision ? world_do(&rig.w, "ada", &update.base)
                                              : create(&rig.w, "ada", &s),
                     WF_OK);
    run.schedule[i].revision =
        ((Wf__GetScheduleResponse *)query(&rig.w, &get.base))->schedule->revision;
}

static void delete_schedule(int i)
{
    ok("ada", "delete_schedule", "'name':'%s'", schedules[i]);
    run.schedule[i].revision = 0;
}

static void remove_person(void)
{
    ok("ada", "revoke_role", "'name':'%s'", people[--run.active]);
}

static void change_something(void)
{
    int what = pick(20), s = pick(SCHEDULES), p = pick(run.active), zone = pick(ZONES + 1) - 1;
    char end[WF_RFC3339_SIZE];

    if (what < 6 || !run.schedule[s].revision) {
        save_schedule(s);
    } else if (what < 8) {
        delete_schedule(s);
    } else if (what < 11 && zone != run.own_zone[p]) {
        ok("ada", "update_user", "'user':{'name':'%s','time_zone':'%s'},'update_mask':'timeZone'",
           people[p], zone < 0 ? "" : zones[zone]);
        run.own_zone[p] = zone;
    } else if (what == 11 && run.active == PEOPLE) {
        remove_person();
    } else { // it is refused if it would change nothing
        ask("ada", "create_override", "'override':{'schedule':'%s','user':'%s','ends_at':'%s'}",
            schedules[s], people[p], wf_rfc3339(rig.w.now + (1 + pick(3000)) * 60000LL, end));
    }
}

static void compare(unsigned seed)
{
    Wf__GetOnCallHoursRequest q = WF__GET_ON_CALL_HOURS_REQUEST__INIT;
    Wf__HoursRules rules = WF__HOURS_RULES__INIT;
    Wf__Weekday weekend[] = {WF__WEEKDAY__SATURDAY,
                             run.weekend_day ? WF__WEEKDAY__FRIDAY : WF__WEEKDAY__SUNDAY};
    g_autofree char *starts =
        g_strdup_printf("%02d:%02d", run.night_starts / 60, run.night_starts % 60);
    g_autofree char *ends = g_strdup_printf("%02d:%02d", run.night_ends / 60, run.night_ends % 60);

    rules.night_starts = starts;
    rules.night_ends = ends;
    rules.weekend = weekend;
    rules.n_weekend = 2;
    q.rules = &rules;
    q.start_date = run.season->start_date;
    q.end_date = run.season->end_date;
    const Wf__GetOnCallHoursResponse *r = report(&q.base);
    assert_non_null(r);
    assert_true(wf_duration_ms(r->total->total) > DAYS(10));
    for (int p = 0; p < PEOPLE; p++) {
        const Wf__PersonHours none = WF__PERSON_HOURS__INIT, *found = &none;
        int64_t minutes[KINDS + 1] = {0};
        for (int m = 0; m < RUN; m++)
            minutes[run.kind[p][m] + 1]++;
        for (size_t i = 0; i < r->n_people; i++)
            found = strcmp(r->people[i]->user, people[p]) == 0 ? r->people[i] : found;
        const Google__Protobuf__Duration *got[] = {found->weekday, found->night, found->weekend,
                                                   found->holiday};
        for (int k = 0; k < KINDS; k++)
            if (wf_duration_ms(got[k]) != minutes[k + 1] * 60000)
                fail_msg("seed %u: %s has %ld ms of kind %d, but was counted %ld minutes", seed,
                         people[p], wf_duration_ms(got[k]), k, minutes[k + 1]);
        assert_int_equal(wf_duration_ms(found->total), (RUN - minutes[0]) * 60000);
    }
}

static void run_seed(unsigned seed)
{
    run.random = g_rand_new_with_seed(seed);
    run.active = PEOPLE;
    run.night_starts = seed % 3 ? 22 * 60 : 60 + pick(120); // the clocks change in between
    run.night_ends = seed % 3 ? 7 * 60 : 190 + pick(600);
    run.weekend_day = seed % 5 ? 0 : 5;
    memset(run.own_zone, -1, sizeof run.own_zone);
    memset(run.schedule, 0, sizeof run.schedule);
    memset(run.kind, -1, sizeof run.kind);
    rig_open_in_memory();
    rig.w.now = run.began;
    create_teams();
    save_schedule(0);
    for (int m = 0, next; m < RUN; m = next) {
        rig.w.now = run.began + m * 60000LL;
        change_something();
        next = m + 1 + pick(2000);
        next = MIN(next, RUN);
        watch(m, next);
    }
    rig.w.now = run.began + RUN * 60000LL;
    compare(seed);
    // Much later the old shifts are pruned, and then the schedules and a person are gone.
    rig.w.now += DAYS(500);
    for (int s = 0; s < SCHEDULES; s++)
        save_schedule(s);
    compare(seed);
    for (int s = 0; s < SCHEDULES; s++)
        delete_schedule(s);
    remove_person();
    compare(seed);
    rig_discard();
    g_rand_free(run.random);
}

// WF_SEEDS sets the number of seeds for each season.
static void hours_equal_a_count_of_every_minute(void **state)
{
    unsigned seeds = getenv("WF_SEEDS") ? (unsigned)strtoul(getenv("WF_SEEDS"), NULL, 10) : 8;

    (void)state;
    for (unsigned season = 0; season < 2; season++) {
        read_wall_clocks(&seasons[season]);
        for (unsigned i = 0; i < seeds; i++)
            run_seed(2 * i + season);
    }
}

// --- examples -------------------------------------------------------------------------------------

// The rig begins on Saturday 30 June 2012 at 03:18 UTC.
#define HOURS_REPORT(...)                                                                          \
    ({                                                                                             \
        Wf__GetOnCallHoursRequest q = WF__GET_ON_CALL_HOURS_REQUEST__INIT;                         \
        q.start_date = "2012-06-30";                                                               \
        q.end_date = "2012-07-31";                                                                 \
        __VA_ARGS__;                                                                               \
        (const Wf__GetOnCallHoursResponse *)report(&q.base);                                       \
    })

static const char *interruptions_of(const char *user, const char *token)
{
    static char text[400];
    Wf__ListInterruptionsRequest q = WF__LIST_INTERRUPTIONS_REQUEST__INIT;
    int len = 0;

    q.start_date = "2012-06-30";
    q.end_date = "2012-07-31";
    q.user = user;
    q.page_size = 2;
    q.page_token = token;
    const Wf__ListInterruptionsResponse *r = report(&q.base);
    for (size_t i = 0; r && i < r->n_interruptions; i++) {
        const Wf__Interruption *row = r->interruptions[i];
        len += snprintf(text + len, sizeof text - (size_t)len, "%s %s%s x%u '%s' %d; ",
                        row->local_time, row->wake_up ? "woken " : "", row->alert_id, row->alerts,
                        row->summary, (int)(wf_duration_ms(row->acknowledged_in) / 1000));
    }
    snprintf(text + len, sizeof text - (size_t)len, "%s", r ? r->next_page_token : rig.w.err.msg);
    return text;
}

// The alert pages sam, who acknowledges it after 30 s and resolves it.
static void page_at(int64_t s, int number)
{
    until(s);
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'Down'}");
    assert_non_null(next_message());
    until(s + 30);
    act("sam", "acknowledge", number);
    act("sam", "resolve", number);
}

// sam is on call alone, from now on.
static void create_ops(const char *team)
{
    struct ops o;

    fill(&o)->layer.first_handover = "2012-06-25T09:00";
    o.layer.users = (const char *[]){"sam"};
    o.layer.n_users = 1;
    o.m.display_name = "Operations";
    o.m.owner_team = team;
    assert_int_equal(create(&rig.w, "ada", &o.m), WF_OK);
}

static void pages_join_into_interruptions_that_outlast_retention(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 3600));
    ok("sam", "update_user", "'user':{'name':'sam','time_zone':'Europe/Prague'}");
    page_at(0, 1);
    page_at(15 * MINUTE, 2);
    page_at(30 * MINUTE + 1, 3);
    until(2 * HOUR);
    create_ops("");
    page_at(6 * HOUR, 4);
    assert_string_equal(interruptions_of("sam", ""),
                        "2012-06-30 05:18 woken ALT-1 x2 'Down' 30; "
                        "2012-06-30 05:48 woken ALT-3 x1 'Down' 30; 1341028081000");
    assert_string_equal(interruptions_of("sam", "1341028081000"),
                        "2012-06-30 11:18 ALT-4 x1 'Down' 30; ");
    assert_string_equal(interruptions_of("nobody", ""), "there is no user \"nobody\"");
    const char *ops = "ops";
    assert_int_equal(HOURS_REPORT(q.schedules = &ops, q.n_schedules = 1)->total->interruptions, 1);

    ok("ada", "set_retention", "'days':8");
    until(12 * DAY);
    assert_string_equal(interruptions_of("sam", ""),
                        "2012-06-30 05:18 woken ALT-1 x2 '' 0; "
                        "2012-06-30 05:48 woken ALT-3 x1 '' 0; 1341028081000");
    const Wf__GetOnCallHoursResponse *r = HOURS_REPORT(q.user = "sam");
    assert_int_equal(r->total->interruptions, 3);
    assert_int_equal(r->total->wake_ups, 2);
    assert_non_null(r->counted_until);
    assert_null(r->upgraded_at);
}

// From schema 9, an index finds the pages of a schedule's people.
static void a_schedules_interruptions_are_the_same_with_the_index(void **state)
{
    const char *ops = "ops";

    (void)state;
    world_schema = 8;
    rig_open_in_memory();
    world_schema = WF_SCHEMA_VERSION;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 3600));
    create_ops("");
    ok("ada", "create_override",
       "'override':{'schedule':'ops','user':'tia','starts_at':'2012-06-30T12:00:00Z',"
       "'ends_at':'2012-06-30T13:00:00Z'}");
    page_at(HOUR, 1);
    page_at(HOUR + 10 * MINUTE, 2);
    page_at(3 * HOUR, 3);
    until(DAY);
    for (int migrated = 0; migrated < 2; migrated++) {
        if (migrated)
            ok(NULL, "migrate", "'schema':9");
        const Wf__GetOnCallHoursResponse *r = HOURS_REPORT(q.schedules = &ops, q.n_schedules = 1);
        assert_int_equal(r->n_people, 2);
        assert_int_equal(r->total->interruptions, 2);
    }
    rig_discard();
}

static void the_time_before_the_upgrade_has_what_the_release_kept(void **state)
{
    (void)state;
    world_schema = 3;
    rig_open_in_memory();
    world_schema = WF_SCHEMA_VERSION;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 3600));
    create_ops("");
    page_at(0, 1);
    until(DAY);
    assert_int_equal(wf_duration_ms(HOURS_REPORT(q.user = "")->total->weekend), DAYS(1));
    ok(NULL, "migrate", "'schema':4");
    page_at(DAY + HOUR, 2);
    until(2 * DAY);
    assert_string_equal(interruptions_of("sam", ""), "2012-06-30 03:18 woken ALT-1 x1 'Down' 30; "
                                                     "2012-07-01 04:18 woken ALT-2 x1 'Down' 30; ");
    const Wf__GetOnCallHoursResponse *r = HOURS_REPORT(q.user = "");
    assert_int_equal(wf_duration_ms(r->total->total), DAYS(2));
    assert_int_equal(wf_timestamp_ms(r->upgraded_at), rig.began + DAYS(1));
    assert_null(HOURS_REPORT(q.start_date = "2012-07-03")->upgraded_at);
    rig_discard();
}

static void a_deleted_schedule_keeps_its_team_and_name(void **state)
{
    const char *team = "t0", *other = "t1", *misspelt = "opps";

    (void)state;
    create_teams();
    create_ops("");
    until(DAY);
    ok("ada", "update_schedule", "'schedule':{'name':'ops','owner_team':'t0'}");
    ok("ada", "update_holiday_calendar",
       "'holiday_calendar':{'name':'h','holidays':[{'date':'06-30'}]}");
    until(2 * DAY);
    ok("ada", "delete_schedule", "'name':'ops'");
    until(3 * DAY);
    const Wf__GetOnCallHoursResponse *r =
        HOURS_REPORT(q.teams = &team, q.n_teams = 1, q.csv = true);
    assert_string_equal(strchr(r->csv, '\n') + 1,
                        "sam,sam,UTC,2012-06-30,2012-07-31,0.00,3.30,24.00,20.70,48.00,0,0\n");
    assert_string_equal(r->schedules[0]->display_name, "Operations");
    assert_true(r->schedules[0]->deleted);
    assert_string_equal(r->holidays[0]->date, "2012-06-30");
    assert_int_equal(HOURS_REPORT(q.teams = &other, q.n_teams = 1)->n_people, 0);
    assert_null(HOURS_REPORT(q.schedules = &misspelt, q.n_schedules = 1));
    assert_null(HOURS_REPORT(q.end_date = "2013-07-31"));
    assert_null(HOURS_REPORT(q.end_date = "2012-06-29"));
    assert_null(HOURS_REPORT(q.start_date = "30/06/2012"));
}

static void a_later_owner_team_does_not_change_the_past(void **state)
{
    (void)state;
    create_teams();
    ok("ada", "update_holiday_calendar",
       "'holiday_calendar':{'name':'h','holidays':[{'date':'07-05'}]}");
    create_ops("t1");
    until(HOUR);
    ok("ada", "update_schedule",
       "'schedule':{'name':'ops','manager':'ada'},'update_mask':'manager,ownerTeam'");
    until(7 * DAY);
    ok("ada", "update_schedule", "'schedule':{'name':'ops','owner_team':'t0'}");
    assert_int_equal(wf_duration_ms(HOURS_REPORT(q.user = "")->total->holiday), 0);
    assert_int_equal(wf_duration_ms(HOURS_REPORT(q.start_date = "2012-07-05")->total->holiday), 0);
}

static void names_stay_text_in_spreadsheets(void **state)
{
    static const char *const names[][2] = {
        {"=1+1", "'=1+1"},         {"@sam", "'@sam"},
        {"007", "'007"},           {"Stolt, Sam", "\"Stolt, Sam\""},
        {"Sam;-2", "\"Sam;'-2\""}, {"Sam \\\"S\\\"", "\"Sam \"\"S\"\"\""},
        {"Zoë-Ann", "Zoë-Ann"}};
    (void)state;
    create_ops("");
    until(HOUR);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        g_autofree char *cells = g_strdup_printf("\nsam,%s,UTC,", names[i][1]);
        ok("sam", "update_user", "'user':{'name':'sam','display_name':'%s'}", names[i][0]);
        assert_non_null(strstr(HOURS_REPORT(q.csv = true)->csv, cells));
    }
}

static void pages_on_a_holiday_are_after_hours(void **state)
{
    Wf__GetPagerReportRequest q = WF__GET_PAGER_REPORT_REQUEST__INIT;

    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 3600));
    create_teams();
    ok("ada", "update_service", "'service':{'name':'web','team':'t0'}");
    page_at(2 * DAY + 8 * HOUR, 1); // Monday, 11:18
    assert_int_equal(((const Wf__GetPagerReportResponse *)report(&q.base))->total->after_hours, 0);
    ok("ada", "update_holiday_calendar",
       "'holiday_calendar':{'name':'h','holidays':[{'date':'07-02'}]}");
    assert_int_equal(((const Wf__GetPagerReportResponse *)report(&q.base))->total->after_hours, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hours_equal_a_count_of_every_minute),
        PAGING_TEST(pages_join_into_interruptions_that_outlast_retention),
        cmocka_unit_test(a_schedules_interruptions_are_the_same_with_the_index),
        cmocka_unit_test(the_time_before_the_upgrade_has_what_the_release_kept),
        PAGING_TEST(a_deleted_schedule_keeps_its_team_and_name),
        PAGING_TEST(a_later_owner_team_does_not_change_the_past),
        PAGING_TEST(names_stay_text_in_spreadsheets),
        PAGING_TEST(pages_on_a_holiday_are_after_hours),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
