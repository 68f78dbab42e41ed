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

static void repeat_after_revoking(const char *certificate)
{
    assert_int_equal(invite("ada", KEY), WF_OK);
    assert_int_equal(redeem(KEY, KEY), WF_OK);
    gru_becomes(WF__MEMBER_ROLE__SPARE);
    ok("ada", "revoke_certificate", "'kind':'ACTOR_KIND_NODE','name':'other'");
    assert_int_equal(redeem(KEY, KEY), WF_OK);
    ok("ada", "revoke_certificate", "%s", certificate);
    assert_int_equal(redeem(KEY, KEY), WF_ALREADY_EXISTS);
}

static void a_spare_revoked_by_name_cannot_repeat_its_join(void **state)
{
    (void)state;
    repeat_after_revoking("'kind':'ACTOR_KIND_NODE','name':'gru'");
}

static void a_spare_revoked_by_serial_number_cannot_repeat_its_join(void **state)
{
    (void)state;
    repeat_after_revoking("'serial':'b7'");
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

static void a_token_ends_with_its_creators_access(void **state)
{
    (void)state;
    static const struct {
        bool by_token;
        const char *command, *request;
    } cases[] = {
        {true, "revoke_token", "'id':'tok-1'"},
        {false, "grant_role", "'name':'sam','role':'ROLE_COMMANDER'"},
        {false, "revoke_role", "'name':'sam'"},
        {false, "revoke_certificate", "'serial':'3f'"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        ok("ada", "grant_role", "'name':'sam','role':'ROLE_ADMIN'");
        if (cases[i].by_token)
            ok("sam", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
        rig.w.token = cases[i].by_token;
        rig.w.serial = cases[i].by_token ? NULL : "3f";
        assert_int_equal(invite("sam", KEY), WF_OK);
        ok("ada", cases[i].command, "%s", cases[i].request);
        assert_int_equal(redeem(KEY, KEY), WF_UNAUTHENTICATED);
    }
    ok("ada", "create_token", "'secret_hash':" KEY ",'request':{'name':'t'}");
    rig.w.token = rig.w.s->meta.tokens;
    assert_int_equal(invite("ada", KEY), WF_OK);
    assert_int_equal(redeem(KEY, KEY), WF_OK);
}

#define RIO "'name':'rio','region':'us','address':'GRU:1'"

static void two_tokens_for_one_address_admit_one_node(void **state)
{
    (void)state;
    const char *rio = RIO ",'token_hash':" OTHER ",'request_hash':" OTHER;
    ok("ada", "invite_member", "'request':{" RIO "},'token_hash':" OTHER);
    assert_int_equal(invite("ada", KEY), WF_OK);
    assert_int_equal(redeem(KEY, KEY), WF_OK);
    assert_int_equal(ask(NULL, "redeem_invitation", "%s", rio), WF_ALREADY_EXISTS);
    gru_becomes(WF__MEMBER_ROLE__STANDBY);
    assert_int_equal(ask(NULL, "redeem_invitation", "%s", rio), WF_ALREADY_EXISTS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(only_the_same_request_may_use_a_token_again),
        PAGING_TEST(a_spare_revoked_by_name_cannot_repeat_its_join),
        PAGING_TEST(a_spare_revoked_by_serial_number_cannot_repeat_its_join),
        PAGING_TEST(replaced_expired_and_cancelled_tokens_are_refused),
        PAGING_TEST(a_token_ends_with_its_creators_access),
        PAGING_TEST(two_tokens_for_one_address_admit_one_node),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
