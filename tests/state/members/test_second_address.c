// SPDX-License-Identifier: Apache-2.0
// The second addresses of members.
#include "paging_rig.h"
#include "state/members/second_address.h"
#include "state/degraded/alone.h"

#define FRA "{'name':'fra','region':'eu','address':'10.0.0.1:1','role':3}"
#define GRU "'name':'gru','region':'us','address':'10.0.0.2:1'"

static int set(const char *who, const char *name, const char *address)
{
    return ask(who, "set_second_address", "'name':'%s','second_address':'%s'", name, address);
}

static int invite(const char *address)
{
    return ask("ada", "invite_member",
               "'request':{" GRU ",'second_address':'%s'},'token_hash':" KEY, address);
}

static void gru_is_member(bool is)
{
    static int configuration = 100;
    ok(NULL, "members", "'incarnation':1,'configuration':%d,'members':[" FRA "%s]", ++configuration,
       is ? ",{" GRU ",'role':3}" : "");
}

// Asserts which addresses fra polls without a quorum.
static void assert_polled(const char *expected)
{
    const char *addresses[WF_MEMBER_ADDRESSES];
    char list[200] = "";
    size_t n = wf_state_others(rig.w.r, "fra", addresses), length = 0;

    for (size_t i = 0; i < n; i++)
        length += (size_t)snprintf(list + length, sizeof list - length, "%s%s", i > 0 ? " " : "",
                                   addresses[i]);
    assert_string_equal(list, expected);
}

static void an_admin_sets_replaces_and_removes_it(void **state)
{
    (void)state;
    gru_is_member(true);
    assert_int_equal(set("sam", "gru", "gru.test:1"), WF_PERMISSION_DENIED);
    assert_int_equal(set("ada", "fra", "fra.test:1"), WF_OK);
    assert_int_equal(set("ada", "gru", "gru.test:1"), WF_OK);
    assert_polled("10.0.0.2:1 gru.test:1");
    assert_int_equal(set("ada", "gru", "[2001:db8::2]:443"), WF_OK);
    assert_polled("10.0.0.2:1 [2001:db8::2]:443");
    assert_int_equal(set("ada", "gru", ""), WF_OK);
    assert_polled("10.0.0.2:1");
    assert_int_equal(recorded("set the second address of node gru"), 2);
    assert_int_equal(recorded("removed the second address of node gru"), 1);
}

static void a_bad_address_changes_nothing(void **state)
{
    static const char *const bad[] = {"gru.test",    "gru.test:0",     "https://gru.test:1",
                                      "0.0.0.0:1",   "[::]:1",         "10.0.0.2:1",
                                      "gru.test/:1", "ada@gru.test:1", "gru.test,sin.test:1"};
    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_int_equal(invite(bad[i]), WF_INVALID_ARGUMENT);
    gru_is_member(true);
    assert_int_equal(set("ada", "gru", "gru.test:1"), WF_OK);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_int_equal(set("ada", "gru", bad[i]), WF_INVALID_ARGUMENT);
    assert_int_equal(set("ada", "sin", "sin.test:1"), WF_NOT_FOUND);
    assert_int_equal(set("ada", "gru", "10.0.0.1:1"), WF_INVALID_ARGUMENT);
    refused(&rig.w, "BAD_ADDRESS", "an address of the server fra");
    assert_int_equal(set("ada", "fra", "GRU.test:1"), WF_INVALID_ARGUMENT);
    assert_polled("10.0.0.2:1 gru.test:1");
}

static void an_invitation_gives_it_until_the_member_is_removed(void **state)
{
    (void)state;
    gru_is_member(false);
    assert_int_equal(invite("old.test:1"), WF_OK);
    assert_int_equal(invite("gru.test:1"), WF_OK);
    assert_polled("");
    gru_is_member(true);
    assert_polled("10.0.0.2:1 gru.test:1");
    gru_is_member(false);
    struct wf_arena arena;
    wf_arena_init_sure(&arena);
    assert_string_equal(wf_state_second_address(rig.w.r, &arena, "gru"), "");
    wf_arena_free(&arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_admin_sets_replaces_and_removes_it),
        PAGING_TEST(a_bad_address_changes_nothing),
        PAGING_TEST(an_invitation_gives_it_until_the_member_is_removed),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
