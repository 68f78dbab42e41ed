// SPDX-License-Identifier: Apache-2.0
// A dry run stops at its time limit wherever it is. Otherwise the watchdog would abort the server.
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

// Returns the result of a dry run that deletes the route "r".
static int delete_route(struct counted_limit *counted)
{
    const struct wf_principal admin = {.name = "ricardo", .role = WF__ROLE__ADMIN};
    const struct wf_state_limit limit = {is_over, counted};
    const struct wf_dry_run_options options = {.who = &admin, .now = rig.began, .limit = &limit};
    const ProtobufCMessage *command = parse(
        &wf__command__descriptor,
        object("'caller':{'name':'ricardo','kind':'ACTOR_KIND_USER'},'deleteRoute':{'name':'r'}"));
    Wf__PreviewChangesResponse response = WF__PREVIEW_CHANGES_RESPONSE__INIT;
    struct wf_dry_run *run = NULL;
    const Wf__Result *result = NULL;
    struct wf_err err;
    int rc = wf_dry_run_open(&run, rig.w->api->reader, &options, &err);

    if (rc == WF_OK)
        rc = wf_dry_run_try(run, wf_arena_pack(&rig.arena, command), &result, &err);
    if (rc == WF_OK)
        rc = wf_dry_run_finish(run, &response, &err);
    if (rc == WF_OK)
        assert_true(response.unpageable);
    wf_dry_run_close(run);
    return rc;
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

#define TEST(name) cmocka_unit_test_setup_teardown(name, rig_open, rig_close)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_limit_is_checked_at_each_change_of_a_route),
        TEST(a_route_without_hours),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
