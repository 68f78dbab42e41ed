// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include "base/version.h"

#define CREDENTIALS "set_probe_credentials", "'name':'shop','parts':['AQID'],'description':'basic'"
#define SHOP        "create_probe", "'probe':{'name':'shop','url':'https://shop/','authenticated':true}"

static const char *stored(void)
{
    Wf__GetProbeRequest q = WF__GET_PROBE_REQUEST__INIT;
    q.name = "shop";
    return ((Wf__GetProbeResponse *)query(&rig.w, &q.base))->probe->condition->credentials;
}

static void a_change_that_could_disclose_them_must_ask_to_delete_them(void **state)
{
    static const char *const edits[] = {"'url':'https://shop/echo'",
                                        "'address':'other'",
                                        "'method':'TRACE'",
                                        "'headers':['Host: other']",
                                        "'send':'echo'",
                                        "'ca':'BEGIN CERTIFICATE'",
                                        "'insecure':true"};
    (void)state;
    ok("sam", SHOP);
    for (size_t i = 0; i < sizeof edits / sizeof *edits; i++) {
        ok("sam", CREDENTIALS);
        ok("sam", "update_probe", "'probe':{'name':'shop','every':'%zus'}", i + 1);
        assert_string_equal(stored(), "basic");
        ask("ada", "update_probe", "'probe':{'name':'shop',%s}", edits[i]);
        refused(&rig.w, "CREDENTIALS_NEEDED", "--delete-credentials");
        assert_string_equal(stored(), "basic");
        ok("ada", "update_probe", "'probe':{'name':'shop',%s},'delete_credentials':true", edits[i]);
        assert_string_equal(stored(), "");
    }
    ok("ada", "update_probe", "'probe':{'name':'shop','url':'https://other/'}"); // none are left
}

static void safe_changes_keep_them(void **state)
{
    (void)state;
    ok("sam", "create_probe", "'probe':{'name':'shop','url':'http://shop/a','insecure':true}");
    ok("sam", CREDENTIALS);
    ok("sam", "update_probe", "'probe':{'name':'shop','url':'https://shop/a'}");
    ok("sam", "update_probe", "'probe':{'name':'shop'},'update_mask':'insecure'");
    ok("sam", "update_probe", "'probe':{'name':'shop','headers':['User-Agent: a','Cookie: b=c']}");
    assert_string_equal(stored(), "basic");
    ask("sam", "update_probe", "'probe':{'name':'shop','url':'http://shop/a'}");
    refused(&rig.w, "CREDENTIALS_NEEDED", "");
}

static void a_file_that_omits_them_does_not_delete_them(void **state)
{
    (void)state;
    ok("sam", SHOP);
    ok("sam", CREDENTIALS);
    for (int asks = 0; asks <= 1; asks++) {
        ok("sam", "stage_changes",
           "'name':'%d','changes':[{'change':{'delete_credentials':%s,'config':{"
           "'action':'CONFIG_ACTION_UPDATED','probe':{'name':'shop','url':'https://shop/',"
           "'manager':'sam'}}}}]",
           asks, asks ? "true" : "false");
        assert_int_equal(ask("sam", "apply_changes", "'name':'%d','staged':1", asks),
                         asks ? WF_OK : WF_FAILED_PRECONDITION);
        assert_string_equal(stored(), asks ? "" : "basic");
    }
}

static void before_the_migration_any_change_deletes_them(void **state)
{
    world_schema = WF_SCHEMA_9;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    ok("sam", SHOP);
    ok("sam", CREDENTIALS);
    ok("sam", "update_probe", "'probe':{'name':'shop','headers':['User-Agent: a']}");
    assert_string_equal(stored(), "");
    rig_close(state);
}

static void a_new_probe_inherits_no_credentials(void **state)
{
    (void)state;
    ok("sam", SHOP);
    ok("sam", CREDENTIALS);
    ok("sam", "delete_probe", "'name':'shop'");
    ok("tia", SHOP);
    assert_string_equal(stored(), "");
}

static void only_the_manager_sets_credentials_on_the_revision_seen(void **state)
{
    (void)state;
    ok("sam", SHOP);
    assert_int_equal(ask("tia", CREDENTIALS), WF_PERMISSION_DENIED);
    assert_int_equal(ask("sam", CREDENTIALS ",'revision':1"), WF_ABORTED);
    assert_string_equal(stored(), "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_change_that_could_disclose_them_must_ask_to_delete_them),
        PAGING_TEST(safe_changes_keep_them),
        PAGING_TEST(a_file_that_omits_them_does_not_delete_them),
        cmocka_unit_test(before_the_migration_any_change_deletes_them),
        PAGING_TEST(a_new_probe_inherits_no_credentials),
        PAGING_TEST(only_the_manager_sets_credentials_on_the_revision_seen),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
