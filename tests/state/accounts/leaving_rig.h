// SPDX-License-Identifier: Apache-2.0
// A rotation for the tests of leaving. In "ops", sam has days 0 to 5, tia 5 to 10, chris 10 to 15 and sam 15 to 20.
#ifndef WF_TESTS_LEAVING_RIG_H
#define WF_TESTS_LEAVING_RIG_H

#include <stdio.h>
#include <string.h>

#include "deactivation_rig.h"
#include "state/core/resources/things.h"
#include "state/oncall/overrides.h"
#include "state/oncall/shifts.h"

#define CASE(name)  static void name(void **state __attribute__((unused)))
#define TEST(name)  cmocka_unit_test_setup_teardown(name, rig_open, close_rig)
#define COUNT(from) wf_db_int(DB, 0, "SELECT count(*) FROM " from, "")
#define LAYER       "'unit':2,'length':5,'first_handover':'2012-01-01T00:00'"
#define PLAN        "'plan':{'time_zones':'a','revision':%d,'starts':%d,'ends':%d,'layers':[%s]"
#define USUAL_TURNS "{'minutes':[7200,7200,7200,7200],'users':[1,2,3,1]}"

enum { DAY = 24 * HOUR };

static inline int first_minute(void)
{
    return (int)(rig.began / 60000);
}

static inline wf_unix_ms ms_at(int day)
{
    return first_minute() * INT64_C(60000) + day * INT64_C(1000) * DAY;
}

static inline const char *at(int day)
{
    return wf_rfc3339(ms_at(day), wf_arena_alloc(&arena, WF_RFC3339_SIZE));
}

static inline void rotation(const char *team)
{
    ok("ada", "create_schedule",
       "'schedule':{'name':'ops','owner_team':'%s','time_zone':'UTC','layers':[{'users':['sam',"
       "'tia','chris']," LAYER "}]}}," PLAN,
       team, 0, first_minute(), first_minute() + 20 * 1440, USUAL_TURNS);
}

// Returns who is on call in the middle of each five days: "sam tia chris sam ". Nobody is "-".
static inline const char *shifts_in(const char *schedule)
{
    const char *names = "";

    for (int day = 2; day < 20; day += 5) {
        const struct wf_shifts_asked q = {.from = ms_at(day), .until = ms_at(day) + 1, .max = 1};
        Wf__Shift **shifts;
        assert_int_equal(wf_shifts_find(DB, &arena, schedule, &q, &shifts), 1);
        names = wf_arena_printf(&arena, "%s%s ", names,
                                shifts[0]->n_users > 0 ? shifts[0]->users[0] : "-");
    }
    return names;
}

static inline const char *newest_override(void)
{
    return wf_arena_printf(&arena, "ovr-%lld",
                           (long long)wf_db_int(DB, 0, "SELECT max(id) FROM overrides", ""));
}

// chris takes days 5 to 10, and tia 10 to 15.
static inline void swap_shifts(void)
{
    ok("tia", "offer_shift",
       "'schedule':'ops','to':'chris','starts_at':'%s','ends_at':'%s','in_return':{'starts_at':"
       "'%s','ends_at':'%s'}",
       at(5), at(10), at(10), at(15));
    ok("chris", "accept_shift", "'id':'%s'", newest_override());
}

static inline void team(const char *name, const char *owner, const char *members)
{
    ok("ada", "create_team", "'team':{'name':'%s','manager':'%s','members':[%s]}", name, owner,
       members);
}

static inline const void *response(const ProtobufCMessageDescriptor *type)
{
    return wf_arena_unpack(&arena, type, rig.w.result->response.len, rig.w.result->response.data);
}

static inline void wait_for(int64_t seconds)
{
    until((rig.w.now - rig.began) / 1000 + seconds);
}

// Takes all messages that have been sent, and returns those about alerts: "sam SMS ALT-1;".
static inline const char *pages(void)
{
    const char *all = "";

    wait_for(0);
    for (const struct message *m; (m = next_message());) {
        char user[64], channel[16], alert[16];
        if (sscanf(m->line, "%*s %63s %15s ALT-%15[0-9]", user, channel, alert) == 3)
            all = wf_arena_printf(&arena, "%s%s %s ALT-%s;", all, user, channel, alert);
    }
    return all;
}

// Each test checks the messages that it is about.
static inline int close_rig(void **state)
{
    (void)state;
    rig_discard();
    return 0;
}

#endif
