// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <glib.h>

#include "base/version.h"

#define HASH "'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA='"

// Returns the newest key.
static const Wf__RoutingKey *key(void)
{
    Wf__ListRoutingKeysRequest q = WF__LIST_ROUTING_KEYS_REQUEST__INIT;
    return ((Wf__ListRoutingKeysResponse *)query(&rig.w, &q.base))->keys[0];
}

static void create(const char *scopes)
{
    ok("ada", "create_routing_key", "'service':'web','secret_hash':" HASH ",'scopes':[%s]", scopes);
}

static int set_scopes(const char *scopes, const char *more)
{
    g_autofree char *id = g_strdup(key()->id);
    return ask("ada", "update_routing_key", "'key':{'id':'%s','scopes':[%s]}%s", id, scopes, more);
}

static int send_item(const char *action, const char *name)
{
    return ask(NULL, "intake",
               "'key_hash':" HASH ",'items':[{'action':'INTAKE_ACTION_%s',"
               "'signal':{'key':'%s','summary':'text'}}]",
               action, name);
}

static int add_note(void)
{
    return ask(NULL, "alert_edit",
               "'key_hash':" HASH
               ",'alias':'disk','edit':'ALERT_EDIT_NOTE','note':'text','signal':{}");
}

static void open_alert_and_heartbeat(void)
{
    ok("ada", "create_heartbeat", "'heartbeat':{'name':'job','service':'web','every':'3600s'}");
    fire("disk");
    assert_true(recorded("pages nobody") > 0);
}

static void a_deploy_key_only_reports_changes(void **state)
{
    static const char *const actions[] = {"TRIGGER", "ACKNOWLEDGE", "RESOLVE",     "UPDATE",
                                          "RENEW",   "PING",        "PING_FAILED", "PING_STARTED"};
    (void)state;
    open_alert_and_heartbeat();
    create("'changes:write'");
    for (size_t i = 0; i < G_N_ELEMENTS(actions); i++) {
        send_item(actions[i], *actions[i] == 'P' ? "job" : "disk");
        refused(&rig.w, "OUT_OF_SCOPE", "add the scope alerts:send");
    }
    add_note();
    refused(&rig.w, "OUT_OF_SCOPE", "is a key for deploys");
    assert_int_equal(send_item("CHANGE", ""), WF_OK);
    assert_null(alert(1)->resolved_at);
}

static void other_scopes_give_only_what_they_name(void **state)
{
    (void)state;
    open_alert_and_heartbeat();
    create("'changes:write','heartbeats:ping'");
    assert_int_equal(send_item("PING", "job"), WF_OK);
    assert_int_equal(send_item("RESOLVE", "disk"), WF_PERMISSION_DENIED);
    assert_int_equal(set_scopes("'changes:write','alerts:send'", ""), WF_OK);
    assert_false(key()->scope_added);
    assert_int_equal(add_note(), WF_OK);
    assert_int_equal(send_item("RESOLVE", "disk"), WF_OK);
}

static void a_key_that_gets_the_scope_for_deploys_keeps_sending(void **state)
{
    (void)state;
    open_alert_and_heartbeat();
    create("");
    assert_int_equal(set_scopes("'changes:write'", ""), WF_OK);
    assert_true(key()->scope_added);
    assert_int_equal(send_item("TRIGGER", "disk"), WF_OK);

    assert_int_equal(set_scopes("'changes:write','oncall:read'", ",'keep_added_scope':true"),
                     WF_OK);
    assert_true(key()->scope_added);
    assert_int_equal(send_item("TRIGGER", "disk"), WF_OK);

    assert_int_equal(set_scopes("'changes:write','oncall:read'", ""), WF_OK);
    assert_false(key()->scope_added);
    assert_int_equal(send_item("TRIGGER", "disk"), WF_PERMISSION_DENIED);
}

static void the_migration_keeps_senders_working(void **state)
{
    world_schema = WF_SCHEMA_9;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    open_alert_and_heartbeat();
    create("'changes:write'");
    assert_int_equal(send_item("TRIGGER", "disk"), WF_OK);
    assert_int_equal(add_note(), WF_OK);
    assert_int_equal(key()->n_scopes, 1);
    assert_int_equal(set_scopes("'alerts:send'", ""), WF_INVALID_ARGUMENT);

    ok(NULL, "migrate", "'schema':10");
    assert_true(key()->scope_added);
    assert_string_equal(key()->scopes[1], "alerts:send");
    assert_int_equal(send_item("PING", "job"), WF_OK);
    assert_int_equal(add_note(), WF_OK);

    assert_int_equal(set_scopes("'changes:write','alerts:send'", ""), WF_OK); // confirms it
    assert_false(key()->scope_added);
    assert_int_equal(send_item("RESOLVE", "disk"), WF_OK);
    rig_close(state);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_deploy_key_only_reports_changes),
        PAGING_TEST(other_scopes_give_only_what_they_name),
        PAGING_TEST(a_key_that_gets_the_scope_for_deploys_keeps_sending),
        cmocka_unit_test(the_migration_keeps_senders_working),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
