// SPDX-License-Identifier: Apache-2.0
// Whoever was paged with "Watchfire needs you" hears when the trouble is over.
#include <string.h>

#include "gasp_rig.h"
#include "state/core/db/marks.h"

#define OVER " The page \"Watchfire needs you\" from 03:18 UTC is over."

static void add_operator(void)
{
    ok("ada", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("ada", "NTFY", AFTER(0)));
}

static void lose_the_quorum(void)
{
    add_operator();
    nodes[FRA].dead = nodes[IAD].dead = true;
    nodes[SYD].survivors = 1;
    run(60);
}

static void set_health(const char *node, Wf__MemberHealth health)
{
    wf_mark_set(&rig.w.s->db, WF_MARK_MEMBER, node, "health", health);
}

static void the_operator_gets_one_all_clear(void **state)
{
    (void)state;
    lose_the_quorum();
    gasped(42, SYD, "Watchfire needs you");
    heal();
    run(4000);
    got("81 ada NTFY All clear: Watchfire has a quorum, and works again." OVER);
}

static void a_page_that_never_left_needs_none(void **state)
{
    (void)state;
    nodes[SYD].mute = true;
    lose_the_quorum();
    heal();
    run(400);
    assert_true(recorded("was not reached") > 0);
    got("nothing");
}

static void it_waits_while_the_quorum_is_lost_again(void **state)
{
    (void)state;
    lose_the_quorum();
    gasped(42, SYD, "Watchfire needs you");
    heal();
    run(70);
    nodes[SYD].quorum = ticks = false;
    run(200);
    gasped(112, SYD, "Watchfire needs you");
    stall_until(200);
    heal();
    run(400);
    got("221 ada NTFY All clear: Watchfire has a quorum, and works again." OVER);
}

static void a_crashed_server_must_be_back(void **state)
{
    (void)state;
    add_operator();
    set_health("fra", WF__MEMBER_HEALTH__DOWN);
    ok(NULL, "distress", "'text':'Watchfire needs you','poison':true");
    got("0 ada NTFY Watchfire needs you");
    until(300);
    got("nothing");
    set_health("fra", WF__MEMBER_HEALTH__UP);
    until(400);
    got("320 ada NTFY All clear: fra works again." OVER);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(the_operator_gets_one_all_clear),
        CASE(a_page_that_never_left_needs_none),
        CASE(it_waits_while_the_quorum_is_lost_again),
        CASE(a_crashed_server_must_be_back),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
