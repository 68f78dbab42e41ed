// SPDX-License-Identifier: Apache-2.0
// A write does not overtake what its server has spooled without a quorum.
#include <string.h>

#include "api/core/context.h"
#include "base/limits/spool.h"
#include "check.h"
#include "delivery/degraded/gasp.h"
#include "proto/arena.h"
#include "world_call.h"

#define DECLARE "IncidentService/DeclareIncident", NULL, "{\"title\":\"Outage\"}"

static struct world *world;
static struct wf_gasp *gasp;
static struct wf_metrics *metrics;
static wf_unix_ms now;

static void store_nowhere(void *ctx, struct wf_bytes record)
{
    (void)ctx;
    (void)record;
}

static void clear_nothing(void *ctx)
{
    (void)ctx;
}

static void pass_with_quorum(int64_t ms)
{
    wf_gasp_beat(gasp, &(struct wf_gasp_moment){.now = now += ms, .quorum = true});
}

// The server starts with one item on its disk, and finds a quorum.
static int set_up(void **state)
{
    Wf__SpoolItem item = WF__SPOOL_ITEM__INIT;
    uint8_t packed[64];

    (void)state;
    world = world_new();
    metrics = wf_metrics_new();
    now = wf_clock_unix_ms();
    const struct wf_gasp_options options = {.sender = {.loop = world->loop,
                                                       .reader = world->api->reader,
                                                       .metrics = metrics,
                                                       .node = "fra-1"},
                                            .region = "fra",
                                            .late_ms = WF_GASP_MS,
                                            .store = store_nowhere,
                                            .clear = clear_nothing};
    world->api->o.gasp = gasp = wf_gasp_new(&options, now);
    world->api->o.spool = &world->port; // no test sends it anything
    item.id = WF_PROVISIONAL;
    item.at_ms = now;
    item.region = "fra";
    wf_gasp_load(gasp, (struct wf_bytes){packed, wf__spool_item__pack(&item, packed)});
    pass_with_quorum(1000);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    world->api->o.gasp = NULL;
    world->api->o.spool = NULL;
    wf_gasp_free(gasp);
    wf_metrics_free(metrics);
    world_free(world);
    return 0;
}

static int status_of(const char *method, const char *token, const char *body)
{
    int status;

    world_text(world, method, token, body, &status);
    return status;
}

static void a_write_is_retried_until_the_spool_is_merged(void **state)
{
    struct wf_gasp_way way = {.own = true};
    unsigned proposed = world->proposed;
    int status;

    (void)state;
    assert_non_null(strstr(world_text(world, DECLARE, &status), "BEHIND"));
    assert_int_equal(status, 503);
    assert_int_equal(world->proposed, proposed);
    assert_non_null(wf_gasp_offer(gasp, &way));
    wf_gasp_answered(gasp, &way, WF_GASP_WELL);
    assert_int_equal(status_of(DECLARE), 200);
}

static void a_spool_that_the_cluster_refuses_holds_no_write_for_long(void **state)
{
    (void)state;
    pass_with_quorum(10000);
    assert_true(wf_gasp_holds(gasp));
    assert_int_equal(status_of(DECLARE), 200);
}

static void alerts_and_revocations_are_not_held(void **state)
{
    unsigned proposed = world->proposed;

    (void)state;
    status_of("AlertService/TriggerAlert", NULL, "{\"service\":\"web\"}");
    status_of("AccessService/RevokeRole", NULL, "{\"name\":\"ana\"}");
    assert_int_equal(world->proposed, proposed + 2);
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_write_is_retried_until_the_spool_is_merged),
        CASE(a_spool_that_the_cluster_refuses_holds_no_write_for_long),
        CASE(alerts_and_revocations_are_not_held),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
