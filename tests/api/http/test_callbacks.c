// SPDX-License-Identifier: Apache-2.0
// What Twilio tells us: receipts and texts. Keys in a call are behaviour 22.
#include <stdio.h>
#include <string.h>

#include "check.h"
#include "outside.h"

static char path[200];
#define AT(...)                 snprintf(path, sizeof path, __VA_ARGS__)
#define twilio(w, secret, form) outside_twilio(w, path, secret, form)

static const char *proof(struct world *w)
{
    return outside_call(w, "AlertService/ProveAlert", "{'alertId':'ALT-1'}");
}

static void a_receipt_is_on_the_record(void **state)
{
    struct world *w = *state;
    const char *token = outside_page(w, "CHANNEL_SMS");
    AT("/twilio/status/%s/2", token);
    outside_expect(w, twilio(w, "token", "MessageStatus=delivered"), 403, "is wrong");
    AT("/twilio/status/%s/1", token);
    outside_expect(w, twilio(w, "guess", "MessageStatus=delivered"), 403, "is wrong");
    outside_expect(w, outside_send(w, fake_new("POST", path, 11), ""), 403, "is wrong");
    outside_expect(w, twilio(w, "token", "MessageStatus=sent"), 200, "<Response/>");
    assert_int_equal(w->proposed, 0);
    outside_expect(w, twilio(w, "token", "MessageStatus=delivered"), 200, "<Response/>");
    assert_has(proof(w), "PAGER_ACTION_DELIVERED");
}

static void a_text_acknowledges(void **state)
{
    static const char form[] = "Body=ack&From=%2B15551230100&MessageSid=SM1";
    struct world *w = *state;
    outside_page(w, "CHANNEL_SMS");
    AT("/twilio/sms/other");
    outside_expect(w, twilio(w, "token", form), 403, "is wrong");
    AT("/twilio/sms/twilio");
    outside_expect(w, twilio(w, "token", form), 200, "<Response/>");
    assert_has(proof(w), "ALERT_STATE_ACKNOWLEDGED");
    outside_call(w, "ProviderService/SetProviderSecret", "{'name':'twilio'}");
    outside_expect(w, twilio(w, "", form), 403, "is wrong");
}

// Presses 6 at a node that has yet to apply that call, and checks what the caller hears.
static void press_behind(struct world *w, const char *method, const char *body, const char *words)
{
    char name[80];
    snprintf(name, sizeof name, "/watchfire.v1.ProviderService/%s", method);
    struct wf_exchange *call = fake_new("POST", name, 20);
    fake_header(call, "content-type", "application/json");
    assert_true(fake_run(w->rpc, call, body, strlen(body)));
    outside_expect(w, twilio(w, "token", "Digits=6"), 200, words);
    assert_int_equal(call->status, 200);
    fake_close(call, WF_OK);
}

static void a_key_names_the_provider_and_secret_that_have_signed(void **state)
{
    struct world *w = *state;
    AT("/twilio/key/%s", outside_page(w, "CHANNEL_VOICE"));
    press_behind(w, "SetProviderSecret", "{\"name\":\"twilio\",\"secret\":\"new\"}",
                 "Nothing was done: the provider twilio has another secret");
    outside_call(w, "ProviderService/SetProviderSecret", "{'name':'twilio','secret':'token'}");
    press_behind(w, "SetProviderSecret", "{\"name\":\"twilio\",\"secret\":\"token\"}",
                 "ALT-1 is resolved");
    press_behind(w, "DeleteProvider", "{\"name\":\"twilio\"}", "twilio is deleted");
}

static void a_disabled_provider_signs_nothing(void **state)
{
    struct world *w = *state;
    AT("/twilio/key/%s", outside_page(w, "CHANNEL_VOICE"));
    outside_call(w, "ProviderService/UpdateProvider",
                 "{'provider':{'name':'twilio','disabled':true}}");
    outside_expect(w, twilio(w, "token", "Digits=6"), 403, "is enabled");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_receipt_is_on_the_record, outside_make, outside_end),
        cmocka_unit_test_setup_teardown(a_text_acknowledges, outside_make, outside_end),
        cmocka_unit_test_setup_teardown(a_key_names_the_provider_and_secret_that_have_signed,
                                        outside_make, outside_end),
        cmocka_unit_test_setup_teardown(a_disabled_provider_signs_nothing, outside_make,
                                        outside_end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
