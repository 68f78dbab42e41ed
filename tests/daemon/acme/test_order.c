// SPDX-License-Identifier: Apache-2.0
// Responses that pebble does not give. tests/system/setup/acme.py has the successful orders.
#include "check.h"

#include <openssl/x509v3.h>

#include "daemon/acme/crypto.h"
#include "script.h"

#define DIRECTORY  "200 {'newNonce':'n','newAccount':'a','newOrder':'o'}\n"
#define ORDERED    DIRECTORY "201 {}\n201 {'authorizations':['z']}\n"
#define AUTHORIZED ORDERED "200 {'status':'valid'}\n"
#define FINALIZED  AUTHORIZED "200 {'status':'ready','finalize':'f'}\n200 {}\n"

static void fails_with(const char *script, const char *message)
{
    struct wf_err err;
    assert_int_not_equal(script_run(script, strlen(script), &err), WF_OK);
    assert_string_equal(err.msg, message);
}

static void errors_name_their_cause(void **state)
{
    (void)state;
    fails_with("200 <html>", "the URL is not an ACME directory");
    fails_with(DIRECTORY "429 {'detail':'slow down'}", "the CA answered HTTP 429: slow down");
    fails_with(DIRECTORY "201 {}\n201 []", "the CA's response has no order or authorization URL");
    fails_with(ORDERED "200 {'challenges':[{'type':'dns-01','token':'t'}]}",
               "the CA's response has no tls-alpn-01 challenge");
    fails_with(FINALIZED "200 {'status':'invalid','error':{'detail':'CAA'}}",
               "the order failed: CAA");
    fails_with(FINALIZED "200 {'status':'processing'}",
               "the CA did not complete the order in time");
}

static void a_download_is_retried_and_checked(void **state)
{
    (void)state;
    fails_with(FINALIZED "503\n200 {'status':'valid','certificate':'c'}\n502\n200 <html>",
               "the certificate is not a PEM chain");
}

static void the_challenge_has_the_name_as_it_was_ordered(void **state)
{
    (void)state;
    struct wf_keypair pair = wf_acme_challenge_certificate("Page.Example.test", "token.thumbprint");
    GENERAL_NAMES *names = X509_get_ext_d2i(pair.leaf, NID_subject_alt_name, NULL, NULL);

    assert_int_equal(sk_GENERAL_NAME_num(names), 1);
    assert_string_equal(ASN1_STRING_get0_data(sk_GENERAL_NAME_value(names, 0)->d.dNSName),
                        "page.example.test");
    GENERAL_NAMES_free(names);
    wf_keypair_clear(&pair);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_challenge_has_the_name_as_it_was_ordered),
        cmocka_unit_test(errors_name_their_cause),
        cmocka_unit_test(a_download_is_retried_and_checked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
