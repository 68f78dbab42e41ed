// SPDX-License-Identifier: Apache-2.0
// A user is told when their login email address changes, whichever way it does.
#include "state/paging_rig.h"

#include <string.h>

#include "base/version.h"
#include "query/wording/delivery_wording.h"
#include "state/paging.h"

#define SET(address) ok("ada", "set_login_email", "'user':'sam','email':'" address "'")

static int open_with_email(void **state)
{
    int rc = rig_open(state);

    ok("ada", "create_provider",
       "'provider':{'name':'m','channel':'CHANNEL_EMAIL','url':'smtp://m','sender':'s@s.example'}");
    SET("sam@acme.example");
    return rc;
}

static int open_at_schema_9(void **state)
{
    world_schema = WF_SCHEMA_9;
    int rc = open_with_email(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

// Takes the next message, which must have that passage. Returns it as it is sent.
static const Wf__Delivery *told(const char *passage)
{
    const struct message *m = next_message();
    const Wf__Delivery *d;

    assert_non_null(m);
    assert_int_equal(wf_state_delivery(rig.w.r, m->page, &d, NULL), WF_OK);
    d = wf_state_word_delivery(rig.w.r, d, (struct wf_time_zone){0}, rig.w.now);
    if (!strstr(d->page->text, passage))
        fail_msg("the notice is: %s", d->page->text);
    return d;
}

static void the_old_address_and_quiet_contact_methods_are_told(void **)
{
    contact("sam", "VOICE", AFTER(0));
    contact("sam", "SMS", AFTER(0));
    contact("sam", "NTFY", "{'urgency':'URGENCY_LOW'}");
    SET("thief@gmail.com");
    const Wf__Delivery *d = told(" changed your login email address to thief@gmail.com. If you");
    assert_string_equal(d->address, "sam@acme.example");
    assert_string_equal(d->notice->subject, "Your Watchfire login address was changed");
    assert_int_equal(told("to thief@gmail.com")->page->channel, WF__CHANNEL__NTFY);
    assert_int_equal(recorded("thief@") + recorded("sam@acme"), 0);
}

static void a_removal_is_announced_too(void **)
{
    SET("");
    assert_string_equal(told(" removed your login email address.")->address, "sam@acme.example");
}

static void an_invitation_to_another_address_is_announced(void **)
{
    ok("ada", "invite_user",
       "'secret_hash':" KEY ",'request':{'name':'sam','email':'x@y.example'}");
    assert_string_equal(told("to x@y.example")->address, "sam@acme.example");
}

static void apply_is_announced(void **)
{
    ok("ada", "stage_changes",
       "'name':'file','changes':[{'change':{'contacts':{'name':'sam','login_email':'x@y.example'}}}"
       "]");
    ok("ada", "apply_changes", "'name':'file','staged':1");
    assert_string_equal(told("to x@y.example")->address, "sam@acme.example");
}

static void provision(const char *address, bool create, bool active)
{
    ok(NULL, "scim",
       "'token_hash':" KEY ",'id':1,'create':%s,'user':{'user_name':'%s','emails':['%s'],"
       "'json':'{}','active':%s}",
       create ? "true" : "false", address, address, active ? "true" : "false");
}

static void scim_cannot_hide_a_change_behind_a_deactivation(void **)
{
    ok("ada", "create_scim_token", "'secret_hash':" KEY);
    provision("sam@acme.example", true, true);
    provision("sam@acme.example", false, false);
    provision("x@y.example", false, false);
    assert_string_equal(told("SCIM changed your login email address to x@y.example")->address,
                        "sam@acme.example");
}

// The rig fails if a message is left.
static void the_same_address_and_a_closed_account_are_not_announced(void **)
{
    SET("Sam@acme.example");
    ok("ada", "revoke_role", "'name':'sam'");
}

static void nothing_is_sent_before_the_migration(void **)
{
    SET("x@y.example");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, open_with_email, rig_close)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_old_address_and_quiet_contact_methods_are_told),
        TEST(a_removal_is_announced_too),
        TEST(an_invitation_to_another_address_is_announced),
        TEST(apply_is_announced),
        TEST(scim_cannot_hide_a_change_behind_a_deactivation),
        TEST(the_same_address_and_a_closed_account_are_not_announced),
        cmocka_unit_test_setup_teardown(nothing_is_sent_before_the_migration, open_at_schema_9,
                                        rig_close),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
