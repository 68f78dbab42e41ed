// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <string.h>

#include "state/paging.h"

#define P256DH                                                                                     \
    "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"
#define KEYS "'p256dh':'" P256DH "','auth':'BTBZMqHH6r4Tts7J_aSIgg'"
#define GOOD "{'endpoint':'https://push.example/secret'," KEYS "}"

static int add(const char *channel, const char *subscription)
{
    return ask("sam", "create_contact",
               "'code':123456,'request':{'contact':{'channel':'CHANNEL_%s','address':'phone'},"
               "'subscription':%s}",
               channel, subscription);
}

static int provider(const char *sender)
{
    return ask("ada", "create_provider",
               "'provider':{'name':'browsers','channel':'CHANNEL_WEB_PUSH','sender':'%s'}", sender);
}

// Returns the number of sam's verified device.
static int device(void)
{
    assert_int_equal(provider("ops@example.org"), WF_OK);
    int number = (int)wf_state_last_seq(rig.w.s) + 1;
    assert_int_equal(add("WEB_PUSH", GOOD), WF_OK);
    assert_non_null(strstr(next_message()->line, "Your code is 123456"));
    ok("sam", "verify_contact", "'contact_id':'con-%d','code':'123456'", number);
    return number;
}

static void what_is_no_subscription_is_refused(void **state)
{
    (void)state;
    assert_int_equal(provider(""), WF_INVALID_ARGUMENT);
    assert_int_equal(provider("ops@example.org"), WF_OK);
    assert_int_equal(add("NTFY", GOOD), WF_INVALID_ARGUMENT);
    assert_int_equal(add("WEB_PUSH", "null"), WF_INVALID_ARGUMENT);
    assert_int_equal(add("WEB_PUSH", "{}"), WF_INVALID_ARGUMENT);
    assert_int_equal(add("WEB_PUSH", "{'endpoint':'https://push.example/a'}"), WF_INVALID_ARGUMENT);
    assert_int_equal(add("WEB_PUSH", "{'endpoint':'http://push.example/a'," KEYS "}"),
                     WF_INVALID_ARGUMENT);
}

static bool first_page_has_a_subscription(void)
{
    const Wf__Delivery *d;
    struct wf_err err;
    assert_int_equal(wf_state_delivery(rig.w.r, 1, &d, &err), WF_OK);
    return d->subscription != NULL;
}

static void a_subscription_goes_with_its_contact(void **state)
{
    (void)state;
    int number = device();
    assert_true(first_page_has_a_subscription());
    ok("sam", "delete_contact", "'contact_id':'con-%d'", number);
    assert_false(first_page_has_a_subscription());
}

static const char *browsers_are_gone(const char *node, const char *name)
{
    (void)node;
    return strcmp(name, "browsers") == 0 ? "REFUSED','gone':true,'detail':'HTTP 410" : "SENT";
}

static void one_that_has_ended_is_not_asked_again(void **state)
{
    (void)state;
    device();
    contact("sam", "SMS", AFTER(3600));
    steps(STEP("sam", 86400));
    rig.outcome = browsers_are_gone;
    fire("a");
    got("0 sam WEB_PUSH ALT-1");
    got("0 sam SMS ALT-1");
    assert_int_equal(recorded("HTTP 410"), 1);
    assert_int_equal(recorded("no provider is left to try"), 1);
    assert_int_equal(recorded("The end of its subscription disabled"), 1);
    until(60);
    fire("b");
    until(120);
    got("60 sam SMS ALT-2"); // and not in an hour
    assert_int_equal(recorded("moved up"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(what_is_no_subscription_is_refused),
        PAGING_TEST(a_subscription_goes_with_its_contact),
        PAGING_TEST(one_that_has_ended_is_not_asked_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
