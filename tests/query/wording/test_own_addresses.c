// SPDX-License-Identifier: Apache-2.0
// Which email addresses a filtered message keeps, because they are the company's own.
#include "state/paging_rig.h"

#include "query/wording/filtered.h"
#include "state/core/queries/reader.h"

static const char *filtered(const char *text)
{
    Wf__AnswerResult reply = WF__ANSWER_RESULT__INIT;

    reply.text = text;
    const Wf__AnswerResult *out = wf_state_filtered(rig.w.r, &rig.w.r->arena, &reply.base);
    return out->text;
}

static void a_login_address_makes_its_domain_the_companys(void **)
{
    assert_string_equal(filtered("ops@acme.example"), "[hidden]@acme.example");
    ok("ada", "set_login_email", "'user':'sam','email':'sam@Acme.example'");
    assert_string_equal(filtered("ops@acme.example ups@eu.acme.example jo@shop.example"),
                        "ops@acme.example ups@eu.acme.example [hidden]@shop.example");
}

static void a_public_mail_service_is_not_the_companys(void **)
{
    ok("ada", "set_login_email", "'user':'sam','email':'sam@gmail.com'");
    assert_string_equal(filtered("Sam@gmail.com jo@gmail.com"), "Sam@gmail.com [hidden]@gmail.com");
}

static void single_sign_on_and_the_email_provider_name_domains(void **)
{
    ok("ada", "set_oidc",
       "'oidc':{'issuer':'https://id.example','client_id':'c','suffix':'@acme.example'}");
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://mail.example',"
       "'sender':'pager@acme-ops.example'}");
    assert_string_equal(filtered("a@acme.example b@acme-ops.example c@id.example"),
                        "a@acme.example b@acme-ops.example [hidden]@id.example");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_login_address_makes_its_domain_the_companys),
        PAGING_TEST(a_public_mail_service_is_not_the_companys),
        PAGING_TEST(single_sign_on_and_the_email_provider_name_domains),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
