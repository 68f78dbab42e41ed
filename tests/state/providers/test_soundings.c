// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"
#include "base/limits/probes.h"
#include "proto/command.h"
#include "state/paging.h"

#define FINDS(node, state) finds(node, WF__SOUNDING_STATE__##state)

static void finds(const char *node, Wf__SoundingState state)
{
    Wf__SoundingCommand found = WF__SOUNDING_COMMAND__INIT;
    WF_SCOPED_BUF(packed, 1024);
    struct wf_command c;
    found.provider = "push";
    found.state = state;
    wf_command_by_node(&c, node, "", WF__COMMAND__REQUEST_SOUNDING, &found);
    wf_command_append(&c, &packed);
    assert_int_equal(world_apply(&rig.w, packed.data, packed.len), WF_OK);
}

static void goes(int to, const char *way)
{
    ok("sam", "test_contact", "'contact_id':'con-%d'", to);
    assert_string_equal(next_message()->way, way);
}

static void the_table_orders_nodes_and_providers(void **state)
{
    int sam = contact("sam", "NTFY", "");
    (void)state;
    ok("ada", "create_provider", "'provider':{'name':'second','channel':'CHANNEL_NTFY','rank':1}");
    FINDS("stranger", FAILING);
    FINDS("syd", GOOD);
    goes(sam, "fra push");
    FINDS("fra", FAILING);
    goes(sam, "syd push");
    FINDS("iad", REFUSED);
    goes(sam, "fra second");
    until(3 * WF_SOUNDING_MS / 1000 + 1);
    goes(sam, "fra push");
    FINDS("fra", FAILING);
    ok("ada", "update_provider",
       "'provider':{'name':'push','unprobed':true},'updateMask':'unprobed'");
    FINDS("iad", FAILING);
    goes(sam, "fra push");
}

static void the_table_holds_no_page_back(void **state)
{
    int sam = contact("sam", "NTFY", "");
    (void)state;
    FINDS("fra", REFUSED);
    FINDS("iad", REFUSED);
    FINDS("syd", REFUSED);
    goes(sam, "fra push");
    assert_int_equal(wf_state_next_sounding(rig.w.r, "fra", "")->state,
                     WF__SOUNDING_STATE__UNKNOWN);
    assert_int_equal(wf_state_next_sounding(rig.w.r, "iad", "")->state,
                     WF__SOUNDING_STATE__REFUSED);
}

static void a_node_that_is_down_gets_no_attempt_for_its_old_success(void **state)
{
    int sam = contact("sam", "NTFY", "");
    (void)state;
    FINDS("fra", FAILING);
    FINDS("syd", GOOD);
    ok(NULL, "liveness", "'members':[{'name':'syd','health':'MEMBER_HEALTH_DOWN'}]");
    goes(sam, "fra push");
}

// The heartbeat to the outside asks for this.
static void a_row_that_waits_is_not_settled(void **state)
{
    (void)state;
    FINDS("fra", GOOD);
    assert_false(wf_state_settled(rig.w.r, rig.began + 3600 * 1000));
    until(3600);
    assert_true(wf_state_settled(rig.w.r, rig.w.now));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_table_orders_nodes_and_providers),
        PAGING_TEST(the_table_holds_no_page_back),
        PAGING_TEST(a_node_that_is_down_gets_no_attempt_for_its_old_success),
        PAGING_TEST(a_row_that_waits_is_not_settled),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
