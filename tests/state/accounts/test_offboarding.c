// SPDX-License-Identifier: Apache-2.0
// What removing a user does to incidents, subscriptions and the resources of teams.
#include "paging_rig.h"

#include <string.h>

#include "state/core/resources/things.h"
#include "state/incident/incident.h"

#define COUNT(from) wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM " from, "")

static struct wf_arena arena;

static const Wf__Incident *stored(void)
{
    return wf_incident_read(&rig.w.s->db, &arena, 1, false);
}

static const void *find(const struct wf_kind *k, const char *name)
{
    return wf_thing_find(&rig.w.s->db, &arena, k, name);
}

static void roles_offers_and_tasks_go_to_the_successor(void **state)
{
    (void)state;
    ok("ricardo", "declare_incident", "'title':'Down','severity':3");
    ok("ricardo", "offer_role", "'incident_id':'INC-1','role':'INCIDENT_ROLE_SCRIBE','to':'sam'");
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'a','owner':'sam'");
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'b','owner':'sam'");
    ok("ada", "revoke_role", "'name':'sam','successor':'tia','dry_run':true");
    assert_string_equal(stored()->roles[1]->offer->to, "sam");
    ok("ada", "revoke_role", "'name':'sam','successor':'tia'");
    assert_string_equal(stored()->roles[1]->offer->to, "tia");
    assert_int_equal(COUNT("tasks WHERE owner = 'tia'"), 2);
    ok("ada", "revoke_role", "'name':'ricardo','successor':'chris'");
    assert_string_equal(stored()->commander, "chris");
    assert_true(stored()->roles[0]->awaited);
    assert_string_equal(stored()->roles[1]->offer->by, "chris");
}

static void command_goes_only_to_somebody_who_may_command(void **state)
{
    (void)state;
    ok("ada", "set_command_role", "'role':'ROLE_COMMANDER'");
    ok("ricardo", "declare_incident", "'title':'Down','severity':3");
    ok("ada", "revoke_role", "'name':'ricardo','successor':'sam','shifts_successor':'chris'");
    assert_string_equal(stored()->commander, "chris");
    ok("ada", "revoke_role", "'name':'chris','successor':'sam'");
    assert_string_equal(stored()->commander, "chris");
}

static void a_compromised_user_loses_their_subscriptions(void **state)
{
    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://m.example',"
       "'sender':'w@example.org'}");
    ok("ada", "create_site",
       "'site':{'name':'s','url':'https://s.example','groups':['Prod'],'mail_provider':'mail'}");
    ok("ada", "set_login_email", "'user':'sam','email':'sam@example.org'");
    ok("ada", "create_subscriber", "'subscriber':{'address':'Sam@example.org'}");
    ok("ada", "create_subscriber", "'subscriber':{'address':'all@example.org'}");
    ok("ada", "create_stakeholder", "'stakeholder':{'name':'own','emails':['sam@example.org']}");
    ok("ada", "create_stakeholder",
       "'stakeholder':{'name':'both','emails':['SAM@example.org','all@example.org']}");
    ok("ada", "revoke_role", "'name':'sam'");
    const Wf__Stakeholder *both = find(&wf_kind_stakeholder, "both");
    assert_int_equal(both->n_emails, 1);
    assert_string_equal(both->emails[0], "all@example.org");
    assert_null(find(&wf_kind_stakeholder, "own"));
    assert_int_equal(COUNT("subscribers"), 1);
}

static void a_team_keeps_its_resources(void **state)
{
    (void)state;
    ok("ada", "create_team", "'team':{'name':'t','members':['sam']}");
    ok("ada", "create_service", "'service':{'name':'a','manager':'sam','owner_team':'t'}");
    ok("ada", "create_service", "'service':{'name':'b','manager':'sam'}");
    ok("ada", "revoke_role", "'name':'sam','successor':'tia'");
    assert_string_equal(((const Wf__Service *)find(&wf_kind_service, "a"))->manager, "");
    assert_string_equal(((const Wf__Service *)find(&wf_kind_service, "b"))->manager, "tia");
}

static void a_team_without_an_owner_leaves_the_pages_to_the_successor(void **state)
{
    (void)state;
    ok("ada", "create_team", "'team':{'name':'t'}");
    ok("ada", "update_team", "'team':{'name':'t'},'update_mask':'manager'");
    ok("ada", "create_service", "'service':{'name':'a','manager':'sam','owner_team':'t'}");
    ok("ada", "revoke_role", "'name':'sam','successor':'tia'");
    assert_string_equal(((const Wf__Service *)find(&wf_kind_service, "a"))->manager, "tia");
}

static void a_service_account_has_no_mailbox(void **state)
{
    (void)state;
    ok("ada", "set_oidc",
       "'oidc':{'issuer':'https://id.example','client_id':'c','suffix':'@example.org'}");
    ok("ada", "grant_role", "'name':'billing','kind':'ACTOR_KIND_SERVICE','role':'ROLE_VIEWER'");
    ok("ada", "create_stakeholder", "'stakeholder':{'name':'f','emails':['billing@example.org']}");
    ok("ada", "revoke_role", "'name':'billing'");
    assert_non_null(find(&wf_kind_stakeholder, "f"));
}

// Nobody has a contact method in these tests.
static int close_rig(void **state)
{
    recorded("obody");
    recorded("tia");
    recorded("sam");
    return rig_close(state);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rig_open, close_rig)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(roles_offers_and_tasks_go_to_the_successor),
        TEST(command_goes_only_to_somebody_who_may_command),
        TEST(a_compromised_user_loses_their_subscriptions),
        TEST(a_team_keeps_its_resources),
        TEST(a_team_without_an_owner_leaves_the_pages_to_the_successor),
        TEST(a_service_account_has_no_mailbox),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
