// SPDX-License-Identifier: Apache-2.0
// An alert for two responders that arrives without a quorum.
#include "gasp_rig.h"

static void both_alerts_are_paged_once_and_merged(void **state)
{
    (void)state;
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("tia", 86400) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
    ok("ada", "create_route", "'route':{'name':'r','service':'web','to_label':'responder'}");
    AT(SYD);
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_TRIGGER','signal':{'key':'a',"
       "'labels':[{'name':'responder','value':'web','more_values':['db']}]}}]");
    run(50);
    gasped(33, FRA, "sam");
    const char *id = gasped(33, FRA, "tia");
    AT(IAD);
    ok("tia", "acknowledge_alert", "'alert_id':'%s'", id);
    heal();
    run(90);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    assert_string_equal(alert(2)->acknowledged_by, "tia");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(both_alerts_are_paged_once_and_merged),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
