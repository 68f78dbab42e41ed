// SPDX-License-Identifier: Apache-2.0
// Without a quorum, an acknowledgement holds and ends as it does in the cluster.
#include "gasp_rig.h"

static void in_incident_without_quorum(void)
{
    ok("ada", "update_service", "'service':{'name':'web','ack_timeout':'80s'}");
    fire("a");
    got("0 sam NTFY ALT-1");
    ok("chris", "declare_incident", "'alert_id':'ALT-1'");
    heal();
    run(70);
    ticks = nodes[SYD].quorum = false;
    nodes[FRA].dead = nodes[IAD].dead = true;
    nodes[SYD].survivors = 1;
}

static void an_incident_holds_it(void **state)
{
    (void)state;
    in_incident_without_quorum();
    run(160);
    heal();
    run(200);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
}

static void a_worse_alert_pages_once(void **state)
{
    (void)state;
    in_incident_without_quorum();
    AT(SYD);
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_TRIGGER',"
       "'signal':{'key':'a','summary':'down','severity':'ALERT_SEVERITY_CRITICAL'}}]");
    run(80);
    gasped(75, SYD, "sam");
    heal();
    run(160);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(an_incident_holds_it),
        CASE(a_worse_alert_pages_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
