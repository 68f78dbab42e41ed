// SPDX-License-Identifier: Apache-2.0
// Dry runs say whom a change of an escalation policy pages at once.
#include "preview_rig.h"

static void trigger(void)
{
    must("Alert/TriggerAlert", "'service':'shop','signal':{'summary':'down'}");
}

static Wf__PreviewChangesResponse *edit(const char *steps)
{
    return preview_call("Policy/UpdatePolicy", TEXT("'policy':{'name':'ops','steps':[%s]}", steps));
}

static void an_edit_names_the_new_people_of_due_steps(void **state)
{
    (void)state;
    trigger();
    expect(edit("{'schedules':['ops'],'wait':'60s'}"), "RULES_CHANGED ops");
    expect(edit("{'schedules':['ops']},{'users':['di']}"),
           "RESPONDERS_CHANGED ops, RULES_CHANGED ops");
    const Wf__PreviewChangesResponse *r = edit("{'schedules':['ops'],'users':['di']}");
    expect(r, "OPEN_ALERTS_PAGE ops!, RESPONDERS_CHANGED ops, RULES_CHANGED ops");
    assert_string_equal(r->consequences[0]->description,
                        "An open alert (ALT-1) will page di immediately: they are new in a step of "
                        "escalation policy ops that is already due.");
    must("Alert/AcknowledgeAlert", "'alertId':'ALT-1'");
    expect(edit("{'schedules':['ops'],'users':['di']}"),
           "RESPONDERS_CHANGED ops, RULES_CHANGED ops");
}

static void another_policy_names_its_first_step(void **state)
{
    (void)state;
    trigger();
    trigger();
    must("Policy/CreatePolicy",
         "'policy':{'name':'db','steps':[{'users':['di']},{'users':['cy']}]}");
    const Wf__PreviewChangesResponse *r =
        preview_call("Service/UpdateService", "'service':{'name':'shop','policy':'db'}");
    expect(r, "OPEN_ALERTS_RESTART shop!, RULES_CHANGED shop");
    assert_string_equal(r->consequences[0]->description,
                        "2 open alerts (such as ALT-1, ALT-2) will start again at step 1 and page "
                        "di immediately, because of the change to service shop.");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(an_edit_names_the_new_people_of_due_steps, rig_open,
                                        rig_close),
        cmocka_unit_test_setup_teardown(another_policy_names_its_first_step, rig_open, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
