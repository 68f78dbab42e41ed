// SPDX-License-Identifier: Apache-2.0
// What Twilio tells us: receipts, keys in a call (behaviour 22), and texts.
#include <openssl/hmac.h>
#include <stdio.h>
#include <string.h>

#include "check.h"
#include "outside.h"

static char path[200];
#define AT(...) snprintf(path, sizeof path, __VA_ARGS__)

// Posts to path. The form is sorted, and its only escape is %2B.
static struct wf_exchange *twilio(struct world *w, const char *secret, const char *form)
{
    struct wf_exchange *ex = fake_new("POST", path, 11);
    char text[400], *end = stpcpy(stpcpy(text, OUTSIDE_URL), path);
    uint8_t mac[20], signature[29];
    for (const char *p = form; *p; p += *p == '%' ? 3 : 1)
        if (!strchr("&=", *p))
            *end++ = *p == '%' ? '+' : *p;
    HMAC(EVP_sha1(), secret, (int)strlen(secret), (uint8_t *)text, (size_t)(end - text), mac, NULL);
    EVP_EncodeBlock(signature, mac, sizeof mac);
    fake_header(ex, "x-twilio-signature", (char *)signature);
    return outside_send(w, ex, form);
}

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

static void four_acknowledges_and_six_closes(void **state)
{
    struct world *w = *state;
    AT("/twilio/key/%s", outside_page(w, "CHANNEL_VOICE"));
    outside_expect(w, twilio(w, "guess", "Digits=4"), 403, "is wrong");
    world_fill(w, true);
    outside_expect(w, twilio(w, "token", "Digits=4"), 200, "Press the key again");
    world_fill(w, false);
    outside_expect(w, twilio(w, "token", "Digits=4"), 200, "acknowledged");
    assert_has(proof(w), "ALERT_STATE_ACKNOWLEDGED");
    outside_expect(w, twilio(w, "token", "Digits=6"), 200, "resolved");
    assert_has(proof(w), "ALERT_STATE_RESOLVED");
}

static void leaving_is_behind_a_menu(void **state)
{
    struct world *w = *state;
    AT("/twilio/key/%s", outside_page(w, "CHANNEL_VOICE"));
    outside_expect(w, twilio(w, "token", "Digits=3"), 200, "disk &lt;full&gt;");
    outside_expect(w, twilio(w, "token", "Digits=1"), 200, "?menu=leave\"><Say>To get no more");
    strcat(path, "?menu=leave");
    outside_expect(w, twilio(w, "token", "Digits=1"), 200, "Press 4");
    assert_int_equal(w->proposed, 0);
    outside_expect(w, twilio(w, "token", "Digits=3"), 200, "Goodbye");
    assert_has(outside_call(w, "ContactService/ListContacts", "{}"), "\"disabled\":true");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_receipt_is_on_the_record, outside_make, outside_end),
        cmocka_unit_test_setup_teardown(a_text_acknowledges, outside_make, outside_end),
        cmocka_unit_test_setup_teardown(four_acknowledges_and_six_closes, outside_make,
                                        outside_end),
        cmocka_unit_test_setup_teardown(leaving_is_behind_a_menu, outside_make, outside_end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
