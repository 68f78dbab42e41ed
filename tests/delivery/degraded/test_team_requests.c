// SPDX-License-Identifier: Apache-2.0
// A server without a quorum pages a team by the cluster's rules.
#include <string.h>

#include "gasp_rig.h"

static void sam_is_paged_for_the_team(void)
{
    int now = (int)(rig.w.now / 60000);

    ok("ada", "create_team", "'team':{'name':'db','members':['sam','tia']}");
    ok("ada", "create_schedule",
       "'schedule':{'name':'dba','owner_team':'db','time_zone':'UTC','layers':[{'users':['sam'],"
       "'unit':3,'first_handover':'2012-01-02T09:00'}]}},'plan':{'time_zones':'a','starts':%d,"
       "'ends':%d,'layers':[{'minutes':[57600],'users':[1]}]",
       now, now + 57600);
    for (int i = 0; i < NODES; i++) {
        nodes[i].cut = true;
        nodes[i].survivors = 1;
    }
    run(10);
    AT(SYD);
    ok("ricardo", "call_people", "'targets':['db'],'why':'Help'");
}

// Takes the messages that the servers have sent, and counts those with the passage.
static int count_sent(const char *passage)
{
    int n = 0;

    for (; n_seen < n_sent; n_seen++)
        n += strstr(sent[n_seen].text, passage) != NULL;
    return n;
}

static void the_rest_of_the_team_is_paged_after_five_minutes(void **state)
{
    (void)state;
    sam_is_paged_for_the_team();
    run(300);
    assert_int_equal(count_sent("Help"), 1);
    run(340);
    assert_int_equal(count_sent("member of team db"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(the_rest_of_the_team_is_paged_after_five_minutes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
