// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "domain/pager/delivery/contact.h"

static void addresses_carry_nothing_else(void **state)
{
    (void)state;
    assert_null(wf_contact_fault(WF__CHANNEL__SMS, "+15551230100"));
    assert_null(wf_contact_fault(WF__CHANNEL__EMAIL, "o'neil+page@mail.example.com"));
    assert_null(wf_contact_fault(WF__CHANNEL__SLACK, "#ops"));
    assert_non_null(wf_contact_fault(WF__CHANNEL__SMS, "015551230100"));
    assert_non_null(wf_contact_fault(WF__CHANNEL__VOICE, "+1555&To=1"));
    assert_non_null(wf_contact_fault(WF__CHANNEL__EMAIL, "a@b.c>,<d@e.f"));
    assert_non_null(wf_contact_fault(WF__CHANNEL__EMAIL, "ada@"));
    assert_non_null(wf_contact_fault(WF__CHANNEL__NTFY, "../admin"));
    assert_non_null(wf_contact_fault(WF__CHANNEL__EXEC, "--help"));
}

static void an_endpoint_has_one_host(void **state)
{
    (void)state;
    assert_int_equal(wf_push_origin("https://fcm.googleapis.com/fcm/send/a:b-c_d"), 26);
    assert_int_equal(wf_push_origin("https://[::1]:8443/w/?token=a%2Bb"), 18);
    assert_int_equal(wf_push_origin("http://push.example/a"), 0);
    assert_int_equal(wf_push_origin("https://push.example"), 0);
    assert_int_equal(wf_push_origin("https:///10.0.0.1/a"), 0);
    assert_int_equal(wf_push_origin("https://push.example:1@10.0.0.1/a"), 0);
    assert_int_equal(wf_push_origin("https://push.example\\@10.0.0.1/a"), 0);
    assert_int_equal(wf_push_origin("https://push.example/a b"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(addresses_carry_nothing_else),
        cmocka_unit_test(an_endpoint_has_one_host),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
