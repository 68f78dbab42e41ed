// SPDX-License-Identifier: Apache-2.0
// Rules in local time, compared with a walk in steps of 30 seconds that reads the clock on the wall
// through another library (glibc): a day around each change of each clock of the world in ten years.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "api/core/zones.h"
#include "check.h"
#include "domain/pager/time/rota.h"

enum { HOUR = 3600, DAY = 24 * HOUR, STEP = 30 };
static const int64_t BEGIN = 1577836800, END = 1893456000; // 2020 to 2030

static int64_t shown(time_t t)
{
    struct tm tm;
    localtime_r(&t, &tm);
    return t + tm.tm_gmtoff;
}

struct compared {
    unsigned changes, zones;
    uint64_t steps;
};

// Hand-overs each hour, each day at 02:30, and hours from 01:45 to 02:15.
static void write_layers(Wf__Layer layers[3], Wf__Hours *hours)
{
    static const char *users[] = {"ada", "chris", "ricardo"};
    static Wf__Hours *list[1];
    for (int i = 0; i < 3; i++) {
        wf__layer__init(&layers[i]);
        layers[i].users = users;
        layers[i].n_users = 3;
        layers[i].unit = i == 0 ? WF__TURN_UNIT__HOUR : WF__TURN_UNIT__DAY;
        layers[i].first_handover = i == 1 ? "2010-01-01T02:30" : "2010-01-01T00:00";
    }
    wf__hours__init(hours);
    hours->starts = "01:45";
    hours->ends = "02:15";
    list[0] = hours;
    layers[2].hours = list;
    layers[2].n_hours = 1;
}

// Who has the turn if the clock has shown at most that so far.
static wf_people expected(int layer, int64_t latest)
{
    int64_t since = latest - 1262304000; // 2010-01-01T00:00
    if (layer == 0)
        return WF_PERSON(since / HOUR % 3);
    if (layer == 1)
        return WF_PERSON((since - 9000) / DAY % 3);
    return since % DAY >= 6300 && since % DAY < 8100 ? WF_PERSON(since / DAY % 3) : 0;
}

static void walk(const char *name, const struct wf_zone *zone, int64_t from, int64_t until,
                 struct compared *c)
{
    struct wf_timeline lines[3] = {{0}};
    Wf__Layer layers[3];
    Wf__Hours hours;
    int64_t latest = shown(from);
    write_layers(layers, &hours);
    for (int i = 0; i < 3; i++)
        wf_rota_turns(&layers[i], zone, from * 1000, until * 1000, &lines[i]);
    for (int64_t t = from; t < until; t += STEP, c->steps++) {
        int64_t now = shown(t);
        latest = now > latest ? now : latest;
        for (int i = 0; i < 3; i++)
            if (wf_timeline_at(&lines[i], t * 1000)->who != expected(i, latest))
                fail_msg("%s, layer %d, at %lld", name, i, (long long)t);
    }
    for (int i = 0; i < 3; i++)
        wf_timeline_free(&lines[i]);
}

static void compare(const char *name, int64_t begin, int64_t end, struct compared *c)
{
    struct wf_zone zone;
    struct wf_err err;
    setenv("TZ", name, 1);
    tzset();
    int rc = wf_zone_read(name, begin * 1000, end * 1000, &zone, &err);
    if (rc != WF_OK)
        fail_msg("%s: %s", name, err.msg);
    assert_int_equal(zone.parts[0].offset, (shown(begin) - begin) * 1000);
    c->zones++;
    for (int64_t t = begin; t < end; t += DAY) // no change is overlooked
        assert_int_equal(wf_zone_shows(&zone, t * 1000), shown(t) * 1000);
    for (unsigned i = 1; i < zone.n; i++, c->changes++) {
        int64_t at = zone.parts[i].from / 1000;
        walk(name, &zone, at - DAY / 2, at + DAY / 2, c);
    }
}

static void turns_follow_the_clocks_of_the_world(void **state)
{
    struct compared c = {0};
    char line[256], name[64];
    (void)state;
    FILE *f = fopen("/usr/share/zoneinfo/tzdata.zi", "r");
    assert_non_null(f);
    while (fgets(line, sizeof line, f))
        if (sscanf(line, "Z %63s", name) == 1 && strchr(name, '/'))
            compare(name, BEGIN, END, &c);
    fclose(f);
    print_message("%u zones, %u changes, %llu steps\n", c.zones, c.changes,
                  (unsigned long long)c.steps);
    assert_true(c.zones > 300 && c.changes > 1000);
}

// Samoa and Tokelau went over to the other side of the date line, and had no 30 December 2011.
static void a_day_that_is_left_out(void **state)
{
    struct compared c = {0};
    (void)state;
    compare("Pacific/Apia", 1312156800, 1338508800, &c);
    compare("Pacific/Fakaofo", 1312156800, 1338508800, &c);
    assert_int_equal(c.changes, 4);
}

static void what_is_no_place(void **state)
{
    static const char *const names[] = {
        "",
        "Europe/Atlantis",
        "europe/prague",
        "Europe",
        "CET",
        "EST5EDT4",
        "leapseconds",
        "right/Europe/Prague",
        "../../etc/passwd",
        "/etc/passwd",
        "Europe/Prague ",
    };
    struct wf_zone zone;
    struct wf_err err;
    char version[WF_ZONES_VERSION_SIZE];
    (void)state;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        assert_int_equal(wf_zone_read(names[i], 0, 1, &zone, &err), WF_INVALID_ARGUMENT);
        assert_string_equal(err.reason, "UNKNOWN_TIME_ZONE");
    }
    assert_int_equal(wf_zone_read("UTC", 0, 1, &zone, &err), WF_OK);
    assert_int_equal(wf_zones_version(version, &err), WF_OK);
    assert_true(strcmp(version, "2020") > 0 && strcmp(version, "2100") < 0);
    setenv("TZDIR", "/nowhere", 1);
    assert_int_equal(wf_zones_version(version, &err), WF_UNAVAILABLE);
    assert_non_null(strstr(err.msg, "install tzdata"));
    unsetenv("TZDIR");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(turns_follow_the_clocks_of_the_world),
        cmocka_unit_test(a_day_that_is_left_out),
        cmocka_unit_test(what_is_no_place),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
