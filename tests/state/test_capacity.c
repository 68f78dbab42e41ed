// SPDX-License-Identifier: Apache-2.0
// The limits that schema 3 raises, and paging at those limits.
#include "paging_rig.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "base/version.h"

static int open_schema_2(void **state)
{
    world_schema = WF_SCHEMA_2;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static int add_user(int number)
{
    g_autofree char *name = g_strdup_printf("u%d", number);
    return set_user(&rig.w, "ada", name, WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER);
}

static void add_responders(int n)
{
    for (int i = 0; i < n; i++) {
        g_autofree char *name = g_strdup_printf("u%d", i);
        assert_int_equal(add_user(i), WF_OK);
        contact(name, "NTFY", "");
    }
}

static int add_team(const char *name, int first, int n)
{
    g_autoptr(GString) members = g_string_new("");
    for (int i = 0; i < n; i++)
        g_string_append_printf(members, "%s'u%d'", i ? "," : "", first + i);
    return ask("ada", "create_team", "'team':{'name':'%s','members':[%s]}", name, members->str);
}

static int add_route(int n)
{
    return ask("ada", "create_route",
               "'route':{'name':'r%03d','service':'web','to_service':'db','matchers':['app=a%d']}",
               n, n);
}

// Takes all messages, and counts their recipients.
static unsigned count_paged(void)
{
    g_autoptr(GHashTable) users = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (const struct message *m; (m = next_message());) {
        const char *user = strchr(m->line, ' ') + 1;
        assert_true(g_hash_table_add(users, g_strndup(user, strcspn(user, " "))));
    }
    return g_hash_table_size(users);
}

static void every_member_of_the_largest_team_is_paged(void **state)
{
    (void)state;
    add_responders(1000);
    contact("sam", "SMS", "");
    add_team("all", 0, 1001);
    refused(&rig.w, "TOO_MANY", "1001 names, at most 1000");
    assert_int_equal(add_team("all", 0, 1000), WF_OK);
    steps("{'teams':['all'],'users':['u999'],'wait':'60s'}," STEP("sam", 3000));
    fire("a");
    until(30);
    assert_int_equal(count_paged(), 1000);
    until(60);
    got("60 sam SMS ALT-1");
    assert_int_equal(alert(1)->n_people, 1001);
    act("u998", "acknowledge", 1);
    assert_string_equal(alert(1)->acknowledged_by, "u998");
}

static void people_beyond_the_limit_of_an_alert_are_logged(void **state)
{
    (void)state;
    for (int i = 0; i < 1600; i++)
        assert_int_equal(add_user(i), WF_OK);
    contact("u1499", "NTFY", "");
    assert_int_equal(add_team("a", 0, 1000), WF_OK);
    assert_int_equal(add_team("b", 600, 1000), WF_OK);
    steps("{'teams':['a','b']}");
    fire("a");
    until(1);
    got("0 u1499 NTFY ALT-1");
    assert_int_equal(recorded("cannot reach"), 1);
    assert_int_equal(recorded("only the first 1500 people"), 1);
}

static void the_last_route_is_reached(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 3000));
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    for (int i = 1; i <= 256; i++)
        assert_int_equal(add_route(i), WF_OK);
    ok("ada", "trigger_alert",
       "'service':'web','signal':{'summary':'down','labels':[{'name':'app','value':'a256'}]}");
    got("0 sam SMS ALT-1");
    assert_string_equal(alert(1)->service, "db");
}

static void a_cluster_holds_10000_users(void **state)
{
    int n = 0;

    (void)state;
    while (add_user(n) == WF_OK)
        n++;
    refused(&rig.w, "TOO_MANY", "limit of 10000 users");
    assert_in_range(n, 9990, 9999);
}

static void schema_2_keeps_its_counts(void **state)
{
    int n = 0;

    (void)state;
    while (add_user(n) == WF_OK)
        n++;
    assert_in_range(n, 990, 999);
    add_team("all", 0, 65);
    refused(&rig.w, "TOO_MANY", "65 names, at most 64");
    ok("ada", "create_service", "'service':{'name':'db'}");
    for (n = 2; ask("sam", "create_service", "'service':{'name':'s%d'}", n) == WF_OK;)
        n++;
    assert_int_equal(n, 202);
    while (ask("ada", "create_service", "'service':{'name':'s%d'}", n) == WF_OK)
        n++;
    assert_int_equal(n, 1000);
    for (n = 0; add_route(n) == WF_OK;)
        n++;
    assert_int_equal(n, 64);
    for (n = 1;
         ask("ada", "create_routing_key", "'service':'web','secret_hash':'%042dA='", n) == WF_OK;)
        n++;
    assert_int_equal(n, 20);
    ask("ada", "create_schedule",
        "'schedule':{'name':'s','time_zone':'UTC','layers':[{},{},{},{},{},{},{},{},{}]}");
    refused(&rig.w, "TOO_MANY", "9 layers, at most 8");
}

static void schema_2_pages_100_people(void **state)
{
    (void)state;
    add_responders(120);
    assert_int_equal(add_team("a", 0, 60), WF_OK);
    assert_int_equal(add_team("b", 60, 60), WF_OK);
    steps("{'teams':['a','b']}");
    fire("a");
    until(30);
    assert_int_equal(count_paged(), 100);
    assert_int_equal(recorded("only the first 100 people"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(every_member_of_the_largest_team_is_paged),
        PAGING_TEST(people_beyond_the_limit_of_an_alert_are_logged),
        PAGING_TEST(the_last_route_is_reached),
        PAGING_TEST(a_cluster_holds_10000_users),
        cmocka_unit_test_setup_teardown(schema_2_keeps_its_counts, open_schema_2, rig_close),
        cmocka_unit_test_setup_teardown(schema_2_pages_100_people, open_schema_2, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
