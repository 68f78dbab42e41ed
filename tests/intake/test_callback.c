// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "check.h"
#include "intake/callback.h"

static struct wf_arena arena;
static struct wf_callback c;

static int form(const char *text)
{
    return wf_callback_read(&c, &arena, (struct wf_bytes){(const uint8_t *)text, strlen(text)},
                            NULL);
}

static void twilios_own_example_is_signed(void **state)
{
    static const char url[] = "https://mycompany.com/myapp.php?foo=1&bar=2",
                      with_port[] = "https://mycompany.com:8443/myapp.php?foo=1&bar=2",
                      signature[] = "RSOYDt4T1cUTdK1PDd93/VVr8B8=";
    (void)state;
    form("Digits=1234&To=%2B18005551212&From=%2B14158675309&Caller=%2B14158675309"
         "&CallSid=CA1234567890ABCDE");
    assert_true(wf_callback_signed(&c, url, "12345", signature));
    assert_true(wf_callback_signed(&c, with_port, "12345", signature));
    assert_false(wf_callback_signed(&c, url, "12346", signature));
    assert_false(wf_callback_signed(&c, url, "12345", ""));
    assert_false(wf_callback_signed(&c, "https://mycompany.com/myapp.php", "12345", signature));
    c.fields[0].value[0] ^= 1;
    assert_false(wf_callback_signed(&c, url, "12345", signature));
}

static void a_form_has_limits(void **state)
{
    char many[WF_FORM_FIELDS_MAX + 1] = "";
    (void)state;
    memset(many, '&', WF_FORM_FIELDS_MAX);
    assert_int_equal(form(many), WF_INVALID_ARGUMENT);
    assert_int_equal(form(many + 1), WF_OK);
    assert_int_equal(form("a=%00"), WF_INVALID_ARGUMENT);
    assert_int_equal(form("a=%4"), WF_INVALID_ARGUMENT);
    assert_int_equal(form("Body=1+%ff%C3%A9"), WF_OK);
    assert_string_equal(wf_callback_field(&c, "Body", 4), "1 ?");
}

static void only_an_end_is_an_outcome(void **state)
{
    Wf__OutcomeCommand o = WF__OUTCOME_COMMAND__INIT;
    (void)state;
    form("MessageStatus=sent");
    assert_false(wf_callback_outcome(&c, &o));
    form("CallStatus=completed");
    assert_true(wf_callback_outcome(&c, &o) && o.outcome == WF__OUTCOME__DELIVERED);
    form("MessageStatus=undelivered&ErrorCode=30003");
    assert_true(wf_callback_outcome(&c, &o) && o.outcome == WF__OUTCOME__REFUSED);
    assert_string_equal(o.detail, "the provider says undelivered (Twilio's error 30003)");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(twilios_own_example_is_signed),
        cmocka_unit_test(a_form_has_limits),
        cmocka_unit_test(only_an_end_is_an_outcome),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
