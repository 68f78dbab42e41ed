// SPDX-License-Identifier: Apache-2.0
// On-call schedules as JSON, with the time zones of the system. The time is the clock's.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/jobs/jobs.h"
#include "api/services/schedule.h"
#include "base/clock.h"
#include "base/limits/schedules.h"
#include "check.h"
#include "world_call.h"

static const char *call(struct world *w, const char *method, const char *body, int expected)
{
    char path[64];
    int status;
    snprintf(path, sizeof path, "ScheduleService/%s", method);
    const char *text = world_text(w, path, NULL, body, &status);
    if (status != expected)
        fail_msg("%s: %d %s", method, status, text);
    return text;
}

#define RULES                                                                                      \
    "\"timeZone\":\"Europe/Prague\",\"layers\":[{\"users\":[\"ricardo\"],\"unit\":"                \
    "\"TURN_UNIT_WEEK\",\"firstHandover\":\"2026-01-05T09:00\""

static void a_schedule_from_beginning_to_end(void **state)
{
    (void)state;
    struct world *w = world_new();
    assert_has(call(w, "CreateSchedule",
                    "{\"schedule\":{\"name\":\"ops\"," RULES "}]},\"dryRun\":true}", 200),
               "\"manager\":\"ricardo\"");
    call(w, "GetSchedule", "{\"name\":\"ops\"}", 404);
    const char *made =
        call(w, "CreateSchedule", "{\"schedule\":{\"name\":\"ops\"," RULES "}]}}", 200);
    assert_null(strstr(made, "gaps"));
    const char *now = call(w, "GetOnCall", "{}", 200);
    assert_has(now, "\"schedule\":\"ops\"");
    assert_has(now, "\"users\":[\"ricardo\"]");
    // Hours at night leave the days open, and the answer says so.
    const char *changed =
        call(w, "UpdateSchedule",
             "{\"schedule\":{\"name\":\"ops\"," RULES
             ",\"hours\":[{\"starts\":\"22:00\",\"ends\":\"06:00\"}]}]},\"updateMask\":\"layers\"}",
             200);
    assert_has(changed, "\"gaps\":[{\"startsAt\":");
    const char *part = call(w, "GetShifts", "{\"schedule\":\"ops\"}", 200);
    assert_has(part, "\"layers\":[{\"shifts\":[{");
    assert_has(part, "\"shifts\":[{");
    call(w, "DeleteSchedule", "{\"name\":\"ops\"}", 200);
    assert_has(call(w, "GetOnCall", "{\"schedule\":\"ops\"}", 404), "UNKNOWN_NAME");
    assert_has(call(w, "GetOnCall", "{}", 200), "{\"read\"");
    world_free(w);
}

static void who_is_on_call_stays_on_call(void **state)
{
    char body[1024];
    (void)state;
    struct world *w = world_new();
    for (int i = 0; i < 2; i++) {
        snprintf(body, sizeof body, "{\"name\":\"%s\",\"role\":\"ROLE_RESPONDER\"}",
                 i ? "chris" : "ada");
        int status;
        world_text(w, "AccessService/GrantRole", NULL, body, &status);
        assert_int_equal(status, 200);
    }
    // Turns of a year: none changes while this runs, but at New Year.
    const char *schedule = "{\"schedule\":{\"name\":\"ops\",\"timeZone\":\"UTC\",\"layers\":[{"
                           "\"users\":[%s],\"unit\":\"TURN_UNIT_MONTH\",\"length\":12,"
                           "\"firstHandover\":\"2010-01-01T00:00\"}]}}";
    snprintf(body, sizeof body, schedule, "\"ricardo\",\"ada\",\"chris\"");
    call(w, "CreateSchedule", body, 200);
    char before[256], after[256];
    snprintf(before, sizeof before, "%s", strstr(call(w, "GetOnCall", "{}", 200), "\"users\""));
    *strchr(before, ']') = '\0';
    // The one who is not on call, and not next, leaves.
    const char *three[] = {"ricardo", "ada", "chris"};
    int on = strstr(before, "ada") ? 1 : strstr(before, "chris") ? 2 : 0, gone = (on + 2) % 3;
    char users[128] = "";
    for (int i = 0; i < 3; i++)
        if (i != gone)
            sprintf(users + strlen(users), "%s\"%s\"", *users ? "," : "", three[i]);
    snprintf(body, sizeof body, schedule, users);
    call(w, "UpdateSchedule", body, 200);
    snprintf(after, sizeof after, "%s", strstr(call(w, "GetOnCall", "{}", 200), "\"users\""));
    *strchr(after, ']') = '\0';
    assert_string_equal(after, before);
    world_free(w);
}

static void a_layer_keeps_its_turns_when_others_come_and_go(void **state)
{
#define YEARLY(a, b)                                                                               \
    "{\"users\":[\"" a "\",\"" b "\"],\"unit\":\"TURN_UNIT_MONTH\",\"length\":12,"                 \
    "\"firstHandover\":\"2010-01-01T00:00\"}"
#define OPS(layers) "{\"schedule\":{\"name\":\"ops\",\"timeZone\":\"UTC\",\"layers\":[" layers "]}}"
    const char *both = OPS(YEARLY("ricardo", "chris") "," YEARLY("chris", "ricardo"));
    (void)state;
    struct world *w = world_new();
    world_text(w, "AccessService/GrantRole", NULL,
               "{\"name\":\"chris\",\"role\":\"ROLE_RESPONDER\"}", NULL);
    call(w, "CreateSchedule", both, 200);
    assert_null(strstr(call(w, "UpdateSchedule", OPS(YEARLY("chris", "ricardo")), 200), "moved"));
    assert_null(strstr(call(w, "UpdateSchedule", both, 200), "moved"));
    world_free(w);
}

static void temporary_rules_replace_all(void **state)
{
    char body[1024], from[WF_RFC3339_SIZE], until[WF_RFC3339_SIZE];
    wf_unix_ms now = wf_clock_unix_ms() / 60000 * 60000;
    (void)state;
    struct world *w = world_new();
    call(w, "CreateSchedule", "{\"schedule\":{\"name\":\"ops\"," RULES "}]}}", 200);
    snprintf(
        body, sizeof body,
        "{\"schedule\":{\"name\":\"ops\",\"temporary\":{\"startsAt\":\"%s\",\"endsAt\":\"%s\"}}}",
        wf_rfc3339(now + 3600000, from), wf_rfc3339(now + 7200000, until));
    const char *gaps =
        strstr(call(w, "UpdateSchedule", body, 200), "\"gaps\""); // nobody is in them
    assert_non_null(gaps);
    assert_has(gaps, from);
    assert_has(gaps, until);
    assert_null(strstr(call(w, "UpdateSchedule",
                            "{\"schedule\":{\"name\":\"ops\"},\"updateMask\":\"temporary\"}", 200),
                       "gaps")); // and the others are back
    world_free(w);
}

static void zone_user_and_time_are_refused_at_once(void **state)
{
    (void)state;
    struct world *w = world_new();
    const char *said = call(w, "CreateSchedule",
                            "{\"schedule\":{\"name\":\"ops\",\"timeZone\":\"Europe/Atlantis\","
                            "\"layers\":[{\"users\":[\"nobody\"],\"firstHandover\":\"soon\"}]}}",
                            400);
    assert_has(said, "UNKNOWN_TIME_ZONE");
    assert_has(said, "BAD_RULE");
    assert_has(said, "schedule.layers.users");
    world_free(w);
}

static void what_cannot_be_planned(void **state)
{
    (void)state;
    struct world *w = world_new();
    assert_has(call(w, "CreateSchedule",
                    "{\"schedule\":{\"name\":\"ops\",\"timeZone\":\"Europe/Atlantis\"}}", 400),
               "UNKNOWN_TIME_ZONE");
    assert_has(call(w, "CreateSchedule",
                    "{\"schedule\":{\"name\":\"ops\",\"timeZone\":\"UTC\",\"layers\":[{\"users\":"
                    "[\"ricardo\"]}]}}",
                    400),
               "BAD_RULE");
    assert_has(
        call(w, "UpdateSchedule", "{\"schedule\":{\"name\":\"ops\",\"timeZone\":\"UTC\"}}", 404),
        "UNKNOWN_NAME");
    assert_has(call(w, "UpdateSchedule", "{}", 400), "REQUIRED");
    world_free(w);
}

// Turns of an hour for a year fit into a command; those of two layers are refused by name.
static void there_are_only_so_many_hand_overs(void **state)
{
#define HOURLY                                                                                     \
    "{\"users\":[\"ricardo\",\"chris\"],\"unit\":\"TURN_UNIT_HOUR\",\"firstHandover\":"            \
    "\"2026-01-05T09:00\"}"
#define SCHEDULE(layers)                                                                           \
    "{\"schedule\":{\"name\":\"ops\",\"timeZone\":\"Europe/Prague\",\"layers\":[" layers "]}}"
    (void)state;
    struct world *w = world_new();
    world_text(w, "AccessService/GrantRole", NULL,
               "{\"name\":\"chris\",\"role\":\"ROLE_RESPONDER\"}", NULL);
    assert_has(call(w, "CreateSchedule", SCHEDULE(HOURLY "," HOURLY), 400), "TOO_MANY");
    call(w, "CreateSchedule", SCHEDULE(HOURLY), 200);
    assert_has(call(w, "GetOnCall", "{}", 200), "\"next\":[");
    // More than an answer shows: it says where it ends.
    char until[WF_RFC3339_SIZE], body[128];
    wf_rfc3339((wf_clock_unix_ms() / 1000 + 60 * 86400) * 1000, until);
    snprintf(body, sizeof body, "{\"schedule\":\"ops\",\"endsAt\":\"%s\"}", until);
    struct wf_exchange *ex = world_call(w, "ScheduleService/GetShifts", NULL, body);
    assert_int_equal(ex->status, 200);
    assert_null(strstr(fake_text(ex), until));
    fake_close(ex, WF_OK);
    world_free(w);
}

static const char *on_call_in_march(struct world *w, int day, const char *time)
{
    char now[WF_RFC3339_SIZE], body[128];
    wf_rfc3339(wf_clock_unix_ms(), now);
    int year = atoi(now) + (strncmp(now + strlen("2026-"), "03", 2) >= 0);
    snprintf(body, sizeof body, "{\"at\":\"%d-03-%02dT%s:00Z\"}", year, day, time);
    const char *text = call(w, "GetOnCall", body, 200);
    return strstr(text, "\"users\":[\"chris\"]") ? "chris" : "ricardo";
}

// New York changes its clocks by 14 March, and Prague from 25 March on.
static void a_layer_follows_its_own_clock(void **state)
{
#define AMERICA(zone)                                                                              \
    "{\"schedule\":{\"name\":\"ops\"," RULES                                                       \
    "},{\"users\":[\"chris\"],\"unit\":\"TURN_UNIT_DAY\","                                         \
    "\"firstHandover\":\"2026-01-05T09:00\",\"hours\":[{\"starts\":\"09:00\",\"ends\":\"17:00\"}]" \
    ","                                                                                            \
    "\"timeZone\":\"" zone "\"}]}}"
    (void)state;
    struct world *w = world_new();
    world_text(w, "AccessService/GrantRole", NULL,
               "{\"name\":\"chris\",\"role\":\"ROLE_RESPONDER\"}", NULL);
    assert_has(call(w, "CreateSchedule", AMERICA("America/Gotham"), 400), "UNKNOWN_TIME_ZONE");
    call(w, "CreateSchedule", AMERICA("America/New_York"), 200);
    assert_string_equal(on_call_in_march(w, 5, "13:30"), "ricardo");
    assert_string_equal(on_call_in_march(w, 5, "14:00"), "chris");
    assert_string_equal(on_call_in_march(w, 20, "12:59"), "ricardo");
    assert_string_equal(on_call_in_march(w, 20, "13:00"), "chris");
    assert_string_equal(on_call_in_march(w, 20, "21:00"), "ricardo");
    call(w, "UpdateSchedule", AMERICA(""), 200);
    assert_string_equal(on_call_in_march(w, 20, "08:00"), "chris");
    world_free(w);
}

static void the_pager_is_had_at_once(void **state)
{
    (void)state;
    struct world *w = world_new();
    int status;
    world_text(w, "AccessService/GrantRole", NULL,
               "{\"name\":\"chris\",\"role\":\"ROLE_RESPONDER\"}", &status);
    call(w, "CreateSchedule",
         "{\"schedule\":{\"name\":\"ops\",\"timeZone\":\"UTC\",\"layers\":[{\"users\":[\"chris\"],"
         "\"unit\":\"TURN_UNIT_DAY\",\"firstHandover\":\"2026-01-05T09:00\"}]}}",
         200);
    assert_has(call(w, "GetOnCall", "{}", 200), "\"users\":[\"chris\"]");
    assert_has(call(w, "TakePager", "{}", 200), "\"insteadOf\":\"chris\"");
    assert_has(call(w, "GetOnCall", "{}", 200), "\"users\":[\"ricardo\"]");
    world_free(w);
}

static void the_leader_adds_a_day_each_day(void **state)
{
    const int64_t day = 86400000;
    char body[256], at[WF_RFC3339_SIZE];
    (void)state;
    struct world *w = world_new();
    w->view->leading = false; // it looks each second, and then seldom
    call(w, "CreateSchedule", "{\"schedule\":{\"name\":\"ops\"," RULES "}]}}", 200);
    snprintf(body, sizeof body, "{\"at\":\"%s\"}",
             wf_rfc3339(wf_clock_unix_ms() + WF_SHIFTS_DAYS * day + day / 2, at));
    assert_null(strstr(call(w, "GetOnCall", body, 200), "ricardo"));
    world_pass(w, day);
    unsigned proposed = w->proposed;
    void *job = calloc(1, wf_plans_job.size);
    wf_plans_job.tick(w->api, job);
    world_turn(w);
    assert_int_equal(w->proposed, proposed);
    w->view->leading = true;
    wf_plans_job.tick(w->api, job);
    world_turn(w);
    assert_int_equal(w->proposed, proposed + 1);
    assert_has(call(w, "GetOnCall", body, 200), "ricardo");
    wf_plans_job.tick(w->api, job); // there is nothing more to do
    world_turn(w);
    assert_int_equal(w->proposed, proposed + 1);
    free(job);
    world_free(w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_schedule_from_beginning_to_end),
        cmocka_unit_test(who_is_on_call_stays_on_call),
        cmocka_unit_test(a_layer_keeps_its_turns_when_others_come_and_go),
        cmocka_unit_test(temporary_rules_replace_all),
        cmocka_unit_test(a_layer_follows_its_own_clock),
        cmocka_unit_test(what_cannot_be_planned),
        cmocka_unit_test(zone_user_and_time_are_refused_at_once),
        cmocka_unit_test(there_are_only_so_many_hand_overs),
        cmocka_unit_test(the_pager_is_had_at_once),
        cmocka_unit_test(the_leader_adds_a_day_each_day),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
