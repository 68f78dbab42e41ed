// SPDX-License-Identifier: Apache-2.0
// A dry run stops at its time limit wherever it is. Otherwise the watchdog would abort the server.
// It examines only what the changes can affect.
#include "preview_rig.h"
#include "query/preview/dry_run.h"

enum { WINDOWS = 8, DAYS = 365 };

// A limit that is reached at a certain check, instead of a certain time.
struct counted_limit {
    unsigned checks, allowed;
};

static bool is_over(void *ctx)
{
    struct counted_limit *limit = ctx;

    return ++limit->checks > limit->allowed;
}

// Returns the result of a dry run of the command's request, which must leave some alerts without a page.
static int try_loss(struct counted_limit *counted, const char *request)
{
    const struct wf_principal admin = {.name = "ricardo", .role = WF__ROLE__ADMIN};
    const struct wf_state_limit limit = {is_over, counted};
    const struct wf_dry_run_options options = {.who = &admin, .now = rig.began, .limit = &limit};
    const ProtobufCMessage *command =
        parse(&wf__command__descriptor,
              object(TEXT("'caller':{'name':'ricardo','kind':'ACTOR_KIND_USER'},%s", request)));
    Wf__PreviewChangesResponse response = WF__PREVIEW_CHANGES_RESPONSE__INIT;
    struct wf_dry_run *run = NULL;
    const Wf__Result *result = NULL;
    struct wf_err err;
    int rc = wf_dry_run_open(&run, rig.w->api->reader, &options, &err);

    if (rc == WF_OK)
        rc = wf_dry_run_try(run, wf_arena_pack(&rig.arena, command), &result, &err);
    if (rc == WF_OK)
        rc = wf_dry_run_finish(run, &response, &err);
    if (rc == WF_OK && !response.unpageable)
        fail_msg("%s: %s", request, result->n_messages > 0 ? result->messages[0] : "no loss");
    wf_dry_run_close(run);
    return rc;
}

static int delete_route(struct counted_limit *counted)
{
    return try_loss(counted, "'deleteRoute':{'name':'r'}");
}

// Only the route gets the alerts of "inbox" to anybody.
static void add_route(int windows)
{
    const char *hours = "";

    for (int i = 0; i < windows; i++)
        hours = TEXT("%s%s{'starts':'%02d:00','ends':'%02d:30'}", hours, i ? "," : "", i, i);
    must("Service/CreateService", "'service':{'name':'inbox'}");
    must("Route/CreateRoute",
         TEXT("'route':{'name':'r','service':'inbox','toService':'shop','timeZone':'UTC',"
              "'hours':[%s]}",
              hours));
}

// Returns how often an unlimited dry run checks its limit.
static unsigned count_checks(void)
{
    struct counted_limit limit = {.allowed = UINT_MAX};

    assert_int_equal(delete_route(&limit), WF_OK);
    return limit.checks;
}

static void stop_everywhere(void)
{
    unsigned checks = count_checks();

    for (unsigned allowed = 0; allowed < checks; allowed += 1 + checks / 40)
        assert_int_equal(delete_route(&(struct counted_limit){.allowed = allowed}),
                         WF_DEADLINE_EXCEEDED);
}

static void the_limit_is_checked_at_each_change_of_a_route(void **state)
{
    enum { PASSES = 2 }; // one finds the cause, and at least one more the loss

    (void)state;
    add_route(WINDOWS);
    assert_in_range(count_checks(), PASSES * 2 * WINDOWS * DAYS, UINT_MAX);
    stop_everywhere();
}

static void a_route_without_hours(void **state)
{
    (void)state;
    add_route(0);
    stop_everywhere();
}

// Adds a person with a team, a schedule, a policy and a service of their own, which depends on "shop".
static void add_department(int number)
{
    const char *name = TEXT("other-%d", number);

    must("Access/GrantRole", TEXT("'name':'%s','role':'ROLE_RESPONDER'", name));
    must("Team/CreateTeam", TEXT("'team':{'name':'%s','members':['%s']}", name, name));
    must("Schedule/CreateSchedule",
         TEXT("'schedule':{'name':'%s','timeZone':'UTC','layers':[{'users':['%s'],"
              "'unit':'TURN_UNIT_WEEK','firstHandover':'%s'}]}",
              name, name, local_time(-DAY_MS)));
    must("Policy/CreatePolicy",
         TEXT("'policy':{'name':'%s','steps':[{'schedules':['%s']}]}", name, name));
    must("Service/CreateService",
         TEXT("'service':{'name':'%s','policy':'%s','dependsOn':['shop']}", name, name));
    must("Heartbeat/CreateHeartbeat",
         TEXT("'heartbeat':{'name':'%s','service':'%s','every':'86400s'}", name, name));
}

// The limit is checked for each item that is surveyed or compared.
static void everyday_changes_do_not_examine_other_departments(void **)
{
    const Wf__ListContactsResponse *of_bo = must("Contact/ListContacts", "'user':'bo'");
    const char *const requests[] = {
        "'updateService':{'service':{'name':'shop'},'updateMask':'policy'}",
        "'updatePolicy':{'policy':{'name':'ops'},'updateMask':'steps'}",
        "'revokeRole':{'name':'bo','successor':'mute'}",
        TEXT("'deleteContact':{'contactId':'%s'}", of_bo->contacts[0]->id),
        TEXT("'createOverride':{'override':{'schedule':'ops','user':'mute','startsAt':'%s',"
             "'endsAt':'%s'}}",
             timestamp(DAY_MS), timestamp(2 * DAY_MS))};
    struct counted_limit alone[G_N_ELEMENTS(requests)];

    must("Access/GrantRole", "'name':'mute','role':'ROLE_RESPONDER'");
    for (size_t i = 0; i < G_N_ELEMENTS(requests); i++) {
        alone[i] = (struct counted_limit){.allowed = UINT_MAX};
        assert_int_equal(try_loss(&alone[i], requests[i]), WF_OK);
    }
    for (int i = 0; i < 3; i++)
        add_department(i);
    for (size_t i = 0; i < G_N_ELEMENTS(requests); i++)
        if (try_loss(&(struct counted_limit){.allowed = alone[i].checks}, requests[i]) != WF_OK)
            fail_msg("this examines more now: %s", requests[i]);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rig_open, rig_close)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_limit_is_checked_at_each_change_of_a_route),
        TEST(a_route_without_hours),
        TEST(everyday_changes_do_not_examine_other_departments),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
