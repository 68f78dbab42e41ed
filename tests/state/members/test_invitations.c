// SPDX-License-Identifier: Apache-2.0
// Join tokens in the state machine.
#include "paging_rig.h"
#include "state/members/invitations.h"

#define OTHER "'AgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgI='"
#define GRU   "'name':'gru','region':'us','address':'gru:1'"

static int invite(const char *who, const char *token)
{
    return ask(who, "invite_member", "'request':{" GRU ",'ttl':'60s'},'token_hash':%s", token);
}

static int redeem(const char *token, const char *request)
{
    return ask(NULL, "redeem_invitation", GRU ",'token_hash':%s,'request_hash':%s", token, request);
}

static void gru_becomes(int role)
{
    ok(NULL, "members", "'incarnation':1,'configuration':%d,'members':[{" GRU ",'role':%d}]",
       10 + role, role);
}

static void count(void *n, const Wf__Member *m)
{
    assert_string_equal(m->region, "us");
    assert_string_equal(m->address, "gru:1");
    ++*(int *)n;
}

static int managed(void)
{
    int n = 0;
    wf_invited_each(rig.w.s, count, &n);
    return n;
}

static void only_the_same_request_may_use_a_token_again(void **state)
{
    (void)state;
    assert_int_equal(invite("ada", KEY), WF_OK);
    assert_int_equal(recorded("Ada invited node gru"), 1);
    assert_int_equal(managed(), 0);
    assert_int_equal(redeem(KEY, KEY), WF_OK);
    assert_int_equal(managed(), 1);
    assert_int_equal(redeem(KEY, OTHER), WF_ALREADY_EXISTS);
    assert_int_equal(invite("ada", OTHER), WF_ALREADY_EXISTS);
    until(100);
    gru_becomes(WF__MEMBER_ROLE__SPARE);
    assert_int_equal(redeem(KEY, KEY), WF_OK);
    gru_becomes(WF__MEMBER_ROLE__STANDBY);
    assert_int_equal(redeem(KEY, KEY), WF_ALREADY_EXISTS);
    ok("ada", "assign_member", "'name':'gru','role':'MEMBER_ROLE_STANDBY'");
    assert_int_equal(managed(), 0);
}

static void replaced_expired_and_cancelled_tokens_are_refused(void **state)
{
    (void)state;
    assert_int_equal(invite("sam", KEY), WF_PERMISSION_DENIED);
    assert_int_equal(invite("ada", KEY), WF_OK);
    assert_int_equal(invite("ada", OTHER), WF_OK);
    assert_int_equal(redeem(KEY, KEY), WF_UNAUTHENTICATED);
    until(61);
    assert_int_equal(redeem(OTHER, KEY), WF_UNAUTHENTICATED);
    assert_int_equal(invite("ada", KEY), WF_OK);
    ok("ada", "remove_member", "'name':'gru'");
    assert_int_equal(redeem(KEY, KEY), WF_UNAUTHENTICATED);
    assert_int_equal(managed(), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(only_the_same_request_may_use_a_token_again),
        PAGING_TEST(replaced_expired_and_cancelled_tokens_are_refused),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
