// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "pager/contact.h"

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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(addresses_carry_nothing_else),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
